"""Rescheduling: changing the priority or due time of a pending job."""

from __future__ import annotations

import threading
from uuid import UUID

import pytest

from telha_queue.errors import InvalidArgument, InvalidTransition, JobNotFound, LeaseConflict
from telha_queue.job import JobSpec, JobState
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
OTHER = Scope.named("other")


def lease_payloads(queue, **options):
    """Lease every ready job and return the payloads in lease order."""
    found = []
    while lease := queue.lease_next(ACME, worker_id="w", **options):
        found.append(lease.payload)
    return found


def fill(queue, *payloads, **options):
    return {payload: queue.enqueue(ACME, "embed", payload, **options).job_id for payload in payloads}


def warm_windows(queue):
    """Load all jobs into the ready windows."""
    queue.release(queue.lease_next(ACME, worker_id="w"))
    queue.release(queue.lease_next_any(worker_id="w"))


def test_new_priority_keeps_original_age(queue):
    first = fill(queue, b"a", b"b", b"c", priority=5)
    last = fill(queue, b"d", b"e", priority=9)
    warm_windows(queue)
    moved = queue.reschedule(ACME, first[b"b"], priority=9)
    assert (moved.priority, moved.state) == (9, JobState.PENDING)
    assert moved.events[-1][1:3] == ("rescheduled", "priority 9")
    queue.reschedule(ACME, last[b"e"], priority=0)
    assert lease_payloads(queue) == [b"e", b"a", b"c", b"b", b"d"]


def test_job_is_found_by_id_after_priority_change(queue, reopen):
    job = queue.enqueue(ACME, "embed", b"p" * 5000, idempotency_key="once")
    for priority in (5, 255, 0, 0, 128):
        moved = queue.reschedule(ACME, job.job_id, priority=priority)
        assert queue.get(ACME, job.job_id) == queue.find(job.job_id) == moved
        assert queue.enqueue(ACME, "embed", b"p" * 5000, idempotency_key="once") == moved
        assert queue.list() == [moved]
        assert moved.payload == b"p" * 5000
    moved = queue.reschedule(ACME, job.job_id, priority=3)
    queue = reopen(queue)
    assert queue.find(job.job_id) == moved
    assert queue.lease_next(ACME, worker_id="w").priority == 3


def test_not_before_can_move_later_or_earlier(queue, clock):
    job = fill(queue, b"x", delay_secs=60)[b"x"]
    assert lease_payloads(queue) == []
    later = queue.reschedule(ACME, job, delay_secs=120)
    assert (later.not_before, later.events[-1].detail) == (clock() + 120_000_000, "due in 120 s")
    clock.advance(secs=60)
    assert lease_payloads(queue) == []
    assert queue.reschedule(ACME, job, not_before=clock() + 500_000).events[-1].detail == "due in 0.5 s"
    clock.advance(secs=0.5)
    assert lease_payloads(queue) == [b"x"]


@pytest.mark.parametrize("options", [{"delay_secs": 0}, {"not_before": 0}])
def test_delayed_job_can_be_made_due_now(queue, options):
    job = fill(queue, b"x", delay_secs=60)[b"x"]
    assert lease_payloads(queue) == []
    now = queue.reschedule(ACME, job, **options)
    assert (now.not_before, now.events[-1].detail) == (None, "due now")
    assert lease_payloads(queue) == [b"x"]


def test_ready_job_can_be_delayed(queue, clock):
    jobs = fill(queue, b"a", b"b")
    warm_windows(queue)
    queue.reschedule(ACME, jobs[b"a"], delay_secs=10)
    assert lease_payloads(queue) == [b"b"]
    clock.advance(secs=10)
    assert lease_payloads(queue) == [b"a"]


def test_priority_and_delay_change_is_one_event(queue, clock):
    jobs = fill(queue, b"a", b"b")
    moved = queue.reschedule(ACME, jobs[b"b"], priority=1, delay_secs=2.5)
    assert moved.events[-1] == (clock(), "rescheduled", "priority 1, due in 2.5 s", 1, None)
    clock.advance(secs=2.5)
    assert lease_payloads(queue) == [b"b", b"a"]


def test_priority_change_keeps_not_before(queue, clock):
    jobs = fill(queue, b"a", b"b", delay_secs=10)
    assert lease_payloads(queue) == []
    assert queue.reschedule(ACME, jobs[b"b"], priority=1).not_before == clock() + 10_000_000
    assert lease_payloads(queue) == []
    clock.advance(secs=10)
    assert lease_payloads(queue) == [b"b", b"a"]


@pytest.mark.parametrize("state", [JobState.LEASED, JobState.COMPLETED, JobState.DEAD])
def test_reschedule_requires_pending_job(queue, assert_rejected, state):
    job = queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    if state == JobState.COMPLETED:
        queue.complete(lease)
    if state == JobState.DEAD:
        queue.cancel(ACME, job.job_id)
    with assert_rejected(queue, InvalidTransition) as caught:
        queue.reschedule(ACME, job.job_id, priority=1)
    assert (caught.value.verb, caught.value.state) == ("reschedule", state)


def test_reschedule_rejects_unknown_job_and_wrong_scope(queue, assert_rejected):
    job = queue.enqueue(ACME, "embed")
    for scope, job_id in ((OTHER, job.job_id), (ACME, UUID(int=1))):
        with assert_rejected(queue, JobNotFound):
            queue.reschedule(scope, job_id, priority=1)


def test_reschedule_rejects_empty_or_conflicting_options(queue, clock, assert_rejected):
    job = queue.enqueue(ACME, "embed")
    for options in ({}, {"not_before": clock(), "delay_secs": 1}):
        with assert_rejected(queue, InvalidArgument):
            queue.reschedule(ACME, job.job_id, **options)


def test_stale_lease_is_rejected_after_priority_change(queue, assert_rejected):
    job = fill(queue, b"x")[b"x"]
    old = queue.lease_next(ACME, worker_id="w")
    queue.release(old)
    queue.reschedule(ACME, job, priority=1)
    lease = queue.lease_next(ACME, worker_id="w")
    with assert_rejected(queue, LeaseConflict):
        queue.complete(old)
    assert queue.extend(lease).lease_generation == 2
    assert queue.complete(lease).priority == 1


def test_reschedule_wakes_waiter(queue, run_concurrently):
    job = fill(queue, b"x", delay_secs=3600)[b"x"]

    def wait():
        return queue.lease_next(ACME, worker_id="w", wait_secs=20)

    lease, _ = run_concurrently(wait, lambda: queue.reschedule(ACME, job, delay_secs=0))
    assert lease.payload == b"x"


def test_job_stays_visible_during_concurrent_reschedules(queue, run_concurrently):
    job = queue.enqueue(ACME, "embed")
    stop = threading.Event()

    def move():
        for number in range(400):
            queue.reschedule(ACME, job.job_id, priority=number % 256)
        stop.set()

    def read():
        found = 0
        while not stop.is_set():
            assert queue.get(ACME, job.job_id).job_id == queue.find(job.job_id).job_id == job.job_id
            assert len(queue.list(ACME)) == 1
            found += 1
        return found

    run_concurrently(move, read, read)
    assert queue.get(ACME, job.job_id).priority == 399 % 256


@pytest.mark.parametrize("scenario", ["same delay", "due now", "after failure", "with other jobs"])
def test_deprioritized_delayed_job_is_leased_when_due(queue, clock, scenario):
    job = queue.enqueue(ACME, "embed", delay_secs=0 if scenario == "after failure" else 5)
    lease = queue.lease_next(ACME, worker_id="w")  # the ready window now tracks the delayed job
    if scenario == "after failure":
        queue.fail(lease, "error", delay_secs=5)
        assert queue.lease_next(ACME, worker_id="w") is None
    queue.reschedule(ACME, job.job_id, priority=200, delay_secs=0 if scenario == "due now" else None)
    others = (
        [queue.enqueue(ACME, "other", priority=190).job_id for _ in range(2)] if scenario == "with other jobs" else []
    )
    clock.advance(secs=6)
    leased = [lease.job_id for lease in queue.lease_many(ACME, 10, worker_id="w")]
    assert leased == [*others, job.job_id]


def test_deprioritized_delayed_jobs_are_leased_once_by_concurrent_workers(queue, clock, run_concurrently):
    jobs = [job.job_id for job in queue.enqueue_many(ACME, [JobSpec("embed", delay_secs=5)] * 50)]
    assert queue.lease_next(ACME, worker_id="w") is None
    for job in jobs:
        queue.reschedule(ACME, job, priority=200)
    clock.advance(secs=6)

    def work():
        leases = []
        while lease := queue.lease_next(ACME, worker_id="w"):
            leases.append(lease.job_id)
        return leases

    leased = run_concurrently(work, work, work)
    assert sorted([*leased[0], *leased[1], *leased[2], *lease_remaining(queue)]) == sorted(jobs)


def test_reschedule_racing_workers_leases_each_job_once(queue, run_concurrently):
    jobs = [job.job_id for job in queue.enqueue_many(ACME, [JobSpec("embed")] * 300)]

    def work():
        done = []
        while lease := queue.lease_next(ACME, worker_id="w"):
            done.append(queue.complete(lease).job_id)
        return done

    def move():
        moved = 0
        for number, job in enumerate(reversed(jobs)):
            try:
                queue.reschedule(ACME, job, priority=number % 7)
                moved += 1
            except InvalidTransition:
                pass
        return moved

    *done, moved = run_concurrently(work, work, move)
    assert sorted([*done[0], *done[1], *lease_remaining(queue)]) == jobs
    assert moved <= len(jobs)


def lease_remaining(queue):
    """Lease any jobs that were being moved when the workers last polled."""
    return [lease.job_id for lease in queue.lease_many(ACME, 1000, worker_id="w")]
