"""Cancellation: the job is dead immediately, its lease is invalidated, and a race with completion has one winner."""

from __future__ import annotations

from uuid import UUID

import pytest

from telha_queue.errors import InvalidArgument, InvalidTransition, JobNotFound, LeaseConflict
from telha_queue.job import JobSpec, JobState, ReapReport
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
OTHER = Scope.named("other")


def test_cancel_marks_pending_job_dead_with_reason(queue, clock):
    job = queue.enqueue(ACME, "embed", b"x", delay_secs=60)
    clock.advance(secs=5)
    dead = queue.cancel(ACME, job.job_id, "a typo")
    assert (dead.state, dead.dead_reason, dead.attempts) == (JobState.DEAD, "cancelled", 0)
    assert dead.not_before == job.not_before  # for a retry
    assert dead.events[-1][:3] == (clock(), "cancelled", "a typo")
    assert queue.get(ACME, job.job_id) == dead
    clock.advance(secs=60)
    assert queue.lease_next(ACME, worker_id="w") is None


def test_cancel_without_reason_has_no_event_detail(queue):
    job = queue.enqueue(ACME, "embed")
    assert queue.cancel(ACME, job.job_id).events[-1].detail is None


def test_transaction_records_actor_like_direct_call(queue):
    direct, in_tx = queue.enqueue_many(ACME, [JobSpec("embed")] * 2)
    queue.cancel(ACME, direct.job_id, "a typo", actor="alice")
    queue.retry(ACME, direct.job_id, actor="bob")
    with queue.transaction() as tx:
        tx.cancel(ACME, in_tx.job_id, "a typo", actor="alice")
        tx.retry(ACME, in_tx.job_id, actor="bob")
    details = [[event.detail for event in queue.get(ACME, job.job_id).events[-2:]] for job in (direct, in_tx)]
    assert details == [["by alice: a typo", "by bob"]] * 2


def test_cancel_reason_is_truncated_to_4_kib(queue):
    job = queue.enqueue(ACME, "embed")
    detail = queue.cancel(ACME, job.job_id, "x" * 10_000).events[-1].detail
    assert 4000 < len(detail) <= 4096
    with pytest.raises(InvalidArgument):
        queue.cancel(ACME, job.job_id, None)


def test_cancelled_job_is_not_leased(queue):
    first, second = queue.enqueue(ACME, "embed"), queue.enqueue(ACME, "embed")
    queue.release(queue.lease_next(ACME, worker_id="w"))  # loads both jobs into the ready window
    queue.cancel(ACME, first.job_id)
    assert queue.lease_next(ACME, worker_id="w").job_id == second.job_id
    assert queue.lease_next_any(worker_id="w") is None


def test_cancel_invalidates_lease_for_every_operation(queue, assert_rejected):
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    dead = queue.cancel(ACME, lease.job_id, "no longer needed")
    assert (dead.state, dead.worker_id, dead.lease_deadline) == (JobState.DEAD, None, None)
    for operation in (
        lambda: queue.extend(lease),
        lambda: queue.checkpoint(lease, b"here"),
        lambda: queue.stats(lease, "line"),
        lambda: queue.fail(lease, "error"),
        lambda: queue.release(lease),
        lambda: queue.complete(lease),
        lambda: queue.complete(lease, late="accept_if_unclaimed"),
        lambda: queue.complete_and_lease(lease),
    ):
        with assert_rejected(queue, LeaseConflict) as caught:
            operation()
        assert (caught.value.state, caught.value.held) == (JobState.DEAD, lease.lease_generation)


def test_cancel_prevents_late_completion(queue, clock, assert_rejected):
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=1)
    clock.advance(secs=1)
    assert queue.reap_expired().reclaimed == 1
    assert queue.cancel(ACME, lease.job_id).reaped_worker_id is None
    with assert_rejected(queue, LeaseConflict):
        queue.complete(lease, late="accept_if_unclaimed")


def test_reaper_skips_cancelled_job(queue, clock):
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=1)
    dead = queue.cancel(ACME, lease.job_id)
    clock.advance(secs=3600)
    assert queue.reap_expired() == ReapReport(0, 0)
    assert queue.get(ACME, lease.job_id) == dead


@pytest.mark.parametrize("end", ["complete", "fail", "cancel"])
def test_cancel_rejects_finished_job(queue, assert_rejected, end):
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    if end == "complete":
        ended = queue.complete(lease)
    else:
        ended = queue.fail(lease, "no", retryable=False) if end == "fail" else queue.cancel(ACME, lease.job_id)
    with assert_rejected(queue, InvalidTransition) as caught:
        queue.cancel(ACME, lease.job_id, "too late")
    assert (caught.value.verb, caught.value.state) == ("cancel", ended.state)
    assert "cannot cancel a job that is" in str(caught.value)


def test_cancelled_job_can_be_retried(queue):
    job = queue.enqueue(ACME, "embed", max_attempts=2)
    queue.lease_next(ACME, worker_id="w")
    queue.cancel(ACME, job.job_id)
    again = queue.retry(ACME, job.job_id)
    assert (again.state, again.dead_reason, again.attempts) == (JobState.PENDING, None, 0)
    lease = queue.lease_next(ACME, worker_id="w")
    assert (lease.job_id, lease.lease_generation) == (job.job_id, 2)
    assert queue.complete(lease).state == JobState.COMPLETED


def test_cancel_rejects_unknown_job_and_wrong_scope(queue, assert_rejected):
    job = queue.enqueue(ACME, "embed")
    for scope, job_id in ((OTHER, job.job_id), (Scope.SYSTEM, job.job_id), (ACME, UUID(int=1))):
        with assert_rejected(queue, JobNotFound):
            queue.cancel(scope, job_id)


def test_cancelled_job_keeps_idempotency_key(queue):
    job = queue.enqueue(ACME, "embed", idempotency_key="once")
    dead = queue.cancel(ACME, job.job_id)
    assert queue.enqueue(ACME, "embed", idempotency_key="once") == dead


def test_cancellation_survives_restart(queue, reopen):
    job = queue.enqueue(ACME, "embed")
    dead = queue.cancel(ACME, job.job_id, "enough")
    queue = reopen(queue)
    assert queue.get(ACME, job.job_id) == dead
    assert queue.lease_next(ACME, worker_id="w") is None


def test_cancel_racing_complete_has_one_winner(queue, run_concurrently):
    jobs = 400
    queue.enqueue_many(ACME, [JobSpec("embed")] * jobs)
    leases = queue.lease_many(ACME, jobs, worker_id="w")

    def complete():
        return {lease.job_id: succeeds(lambda lease=lease: queue.complete(lease), LeaseConflict) for lease in leases}

    def cancel():
        return {
            lease.job_id: succeeds(lambda lease=lease: queue.cancel(ACME, lease.job_id), InvalidTransition)
            for lease in reversed(leases)
        }

    completed, cancelled = run_concurrently(complete, cancel)
    for lease in leases:
        job = queue.get(ACME, lease.job_id)
        outcome = completed[lease.job_id], cancelled[lease.job_id], job.state, job.dead_reason
        assert outcome in ((True, False, JobState.COMPLETED, None), (False, True, JobState.DEAD, "cancelled"))
        assert job.events[-1].transition == ("completed" if completed[lease.job_id] else "cancelled")


def test_cancel_racing_workers_finishes_each_job_once(queue, run_concurrently):
    jobs = [job.job_id for job in queue.enqueue_many(ACME, [JobSpec("embed")] * 300)]

    def work():
        done = set()
        while lease := queue.lease_next(ACME, worker_id="w"):
            if succeeds(lambda lease=lease: queue.complete(lease), LeaseConflict):
                done.add(lease.job_id)
        return done

    def cancel():
        return {job for job in jobs if succeeds(lambda job=job: queue.cancel(ACME, job), InvalidTransition)}

    *done, cancelled = run_concurrently(work, work, cancel)
    assert sorted([*done[0], *done[1], *cancelled]) == jobs
    counts = queue.counts()
    assert (counts[JobState.DEAD], counts[JobState.COMPLETED]) == (len(cancelled), len(jobs) - len(cancelled))


def succeeds(operation, error_type):
    """Run the operation; return False if it raises `error_type`."""
    try:
        operation()
    except error_type:
        return False
    return True
