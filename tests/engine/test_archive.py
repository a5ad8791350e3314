"""Retention: finished jobs are archived and later purged by age. Unfinished jobs are unaffected."""

from __future__ import annotations

import pytest
from finished_jobs import ACME, LARGE, OTHER, completed, dead, run_retention

from telha_queue.errors import InvalidTransition, JobNotFound, LeaseConflict
from telha_queue.job import JobSpec, JobState, Lease
from tests.stats_checks import assert_stats_match

pytestmark = pytest.mark.quick

HOUR = 3600
RETENTION = {"archive_after_secs": HOUR, "purge_after_secs": 10 * HOUR}


@pytest.fixture
def queue(make_queue):
    """A queue that archives after one hour and purges after ten."""
    return make_queue(max_attempts=1, **RETENTION)


def test_finished_job_is_archived_exactly_at_configured_age(queue, clock):
    assert_stats_match(queue)  # loads the counts, which are maintained incrementally from here on
    cancelled = queue.cancel(ACME, queue.enqueue(ACME, "x").job_id)
    jobs = [completed(queue), dead(queue, OTHER), cancelled]
    clock.advance_us(HOUR * 1_000_000 - 1)
    assert run_retention(queue) == (0, 0)
    assert not any(queue.find(job.job_id).is_archived for job in jobs)
    clock.advance_us(1)
    assert run_retention(queue) == (3, 0)
    assert run_retention(queue) == (0, 0)
    assert [queue.find(job.job_id).is_archived for job in jobs] == [True] * 3
    assert sum(queue.counts().values()) == 0
    assert_stats_match(queue)


def test_archive_age_is_measured_from_finish_time(queue, clock):
    queue.enqueue(ACME, "slow")
    clock.advance(secs=20 * HOUR)
    queue.complete(queue.lease_next(ACME, worker_id="w"))
    assert run_retention(queue) == (0, 0)
    clock.advance(secs=HOUR)
    assert run_retention(queue) == (1, 0)


def test_pending_and_leased_jobs_are_never_archived(queue, clock):
    waiting = queue.enqueue(ACME, "a")
    running = queue.enqueue(ACME, "b")
    lease = queue.lease_next(ACME, "b", worker_id="w", lease_ttl_secs=1000 * HOUR)
    clock.advance(secs=100 * HOUR)
    assert run_retention(queue) == (0, 0)
    assert queue.get(ACME, waiting.job_id).state == JobState.PENDING
    assert queue.complete(lease).job_id == running.job_id


def test_archived_job_reads_back_unchanged(queue, clock):
    job = completed(queue, payload=LARGE, result=LARGE[::-1], idempotency_key="k")
    clock.advance(secs=HOUR)
    assert run_retention(queue) == (1, 0)
    for found in (
        queue.get(ACME, job.job_id),
        queue.find(job.job_id),
        queue.wait(ACME, job.job_id, 0),
        queue.enqueue(ACME, "embed", LARGE, idempotency_key="k"),
        queue.enqueue_many(ACME, [JobSpec("embed", LARGE, idempotency_key="k")])[0],
    ):
        assert (found, found.is_archived) == (job, True)
        assert (found.payload, found.result, found.events) == (LARGE, LARGE[::-1], job.events)
    with pytest.raises(JobNotFound):
        queue.get(OTHER, job.job_id)
    assert queue.find_leased_any(job.job_id) is None


def test_retry_restores_archived_job(queue, clock):
    job = dead(queue, payload=LARGE, headers={"a": "b"}, idempotency_key="k", priority=3)
    clock.advance(secs=HOUR)
    assert run_retention(queue) == (1, 0)
    again = queue.retry(ACME, job.job_id)
    assert (again.state, again.is_archived) == (JobState.PENDING, False)
    assert (again.payload, again.headers) == (LARGE, {"a": "b"})
    assert again.events[:-1] == job.events
    assert queue.list() == [again]
    assert queue.list(archived=True) == []
    lease = queue.lease_next_any(worker_id="w")
    assert (lease.job_id, lease.lease_generation) == (job.job_id, job.lease_generation + 1)
    assert queue.complete(lease).priority == 3
    clock.advance(secs=HOUR)
    assert run_retention(queue) == (1, 0)


def test_retry_in_rejected_transaction_leaves_job_archived(queue, clock):
    job, done = dead(queue, kind="a"), completed(queue, kind="b")
    clock.advance(secs=HOUR)
    assert run_retention(queue) == (2, 0)
    with pytest.raises(InvalidTransition):
        retry_in_transaction(queue, job, done)
    assert queue.find(job.job_id).is_archived
    with queue.transaction() as tx:
        tx.retry(ACME, job.job_id)
    assert not queue.find(job.job_id).is_archived


def retry_in_transaction(queue, *jobs):
    with queue.transaction() as tx:
        for job in jobs:
            tx.retry(ACME, job.job_id)


def test_archived_job_rejects_same_operations_as_finished_job(queue, clock, assert_rejected):
    job = completed(queue)
    lease = Lease(ACME, job.job_id, "w", 1)
    clock.advance(secs=HOUR)
    assert run_retention(queue) == (1, 0)
    for operation in (queue.complete, queue.extend, queue.release):
        with assert_rejected(queue, LeaseConflict):
            operation(lease)
    with assert_rejected(queue, InvalidTransition):
        queue.retry(ACME, job.job_id)
    with assert_rejected(queue, InvalidTransition):
        queue.cancel(ACME, job.job_id)
    with assert_rejected(queue, InvalidTransition):
        queue.reschedule(ACME, job.job_id, priority=1)
    assert queue.find(job.job_id).is_archived


def test_late_completion_restores_archived_job(queue, clock):
    queue.enqueue(ACME, "a")
    lease = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=1)
    clock.advance(secs=1)
    assert queue.reap_expired().dead == 1
    clock.advance(secs=HOUR)
    assert run_retention(queue) == (1, 0)
    done = queue.complete(lease, late="accept_if_unclaimed", result=b"r")
    assert (done.state, done.is_archived, queue.counts()[JobState.COMPLETED]) == (JobState.COMPLETED, False, 1)
    assert queue.list(archived=True) == []


def test_archive_listing_is_separate_ordered_and_paginated(queue, clock):
    jobs = [completed(queue, scope, kind) for scope in (OTHER, ACME) for kind in ("a", "b", "a")]
    jobs += [dead(queue, ACME, "a", priority=1)]
    clock.advance(secs=HOUR)
    live = completed(queue)
    assert run_retention(queue) == (7, 0)
    ordered = sorted(jobs, key=lambda job: job.key)
    assert queue.list(archived=True) == ordered
    assert queue.list() == [live]
    assert queue.list(ACME, archived=True, state=JobState.DEAD) == [jobs[6]]
    assert queue.list(OTHER, archived=True, kinds="b") == [jobs[1]]
    assert queue.list(archived=True, limit=3, after=ordered[2]) == ordered[3:6]
    assert all(job.is_archived for job in queue.list(archived=True))
    assert queue.archived_estimate() == 7


def test_scope_with_only_archived_jobs_is_listed(queue, clock):
    completed(queue, OTHER)
    clock.advance(secs=HOUR)
    assert run_retention(queue) == (1, 0)
    assert [scope.name for scope in queue.scopes()] == ["other"]
    queue.enqueue(ACME, "a")
    assert queue.scopes() == sorted((ACME, OTHER), key=lambda scope: scope.key)


def test_job_and_its_rows_are_purged_at_configured_age(queue, clock):
    job = completed(queue, payload=LARGE, result=LARGE, idempotency_key="k", expires_secs=100 * HOUR)
    clock.advance(secs=HOUR)
    assert run_retention(queue) == (1, 0)
    snapshot = queue.find(job.job_id)
    clock.advance_us(9 * HOUR * 1_000_000 - 1)
    assert run_retention(queue) == (0, 0)
    clock.advance_us(1)
    assert run_retention(queue) == (0, 1)
    for operation in (queue.get, queue.retry, queue.cancel):
        with pytest.raises(JobNotFound):
            operation(ACME, job.job_id)
    for field in ("payload", "result"):  # stored in separate rows and loaded lazily
        with pytest.raises(JobNotFound):
            getattr(snapshot, field)
    assert (queue.list(), queue.list(archived=True), queue.scopes()) == ([], [], [])
    assert queue.enqueue(ACME, "embed", idempotency_key="k").job_id != job.job_id
    assert queue.fsck().is_clean


def test_purge_works_with_archiving_disabled(make_queue, clock):
    queue = make_queue(max_attempts=1, **(RETENTION | {"archive_after_secs": 0}))
    completed(queue)
    clock.advance(secs=10 * HOUR)
    assert run_retention(queue) == (0, 1)
    assert queue.scopes() == []


def test_job_past_purge_age_skips_archive(queue, clock):
    completed(queue)
    clock.advance(secs=10 * HOUR)
    assert run_retention(queue) == (0, 1)


def test_retention_is_disabled_by_default(make_queue, clock):
    queue = make_queue()
    job = completed(queue)
    clock.advance(secs=5 * 365 * 24 * HOUR)
    assert run_retention(queue) == (0, 0)
    assert not queue.find(job.job_id).is_archived


def test_staggered_jobs_are_archived_as_each_comes_due(queue, clock):
    for _ in range(5):
        completed(queue)
        clock.advance(secs=HOUR / 4)
        queue.reap_expired()
    archived_counts = []
    for _ in range(4):
        clock.advance(secs=HOUR / 4)
        archived_counts.append(run_retention(queue)[0])
    assert archived_counts == [1, 1, 1, 0]  # two were due within the first hour and a quarter
