"""`reclaim` has the effects of the reaper, and `check_leases` tells how each lease stands."""

from __future__ import annotations

from unittest.mock import Mock
from uuid import UUID

import pytest

from telha_queue import JobSpec, JobState, Scope, Unique
from telha_queue.config import MAX_CHECKED_LEASES
from telha_queue.errors import InvalidArgument, JobNotFound, LeaseConflict
from telha_queue.job import Lease
from telha_queue.model.transitions import TRAIL_EVENTS
from telha_queue.server.throughput import ThroughputCounter
from telha_queue.testing import memory_queue

pytestmark = pytest.mark.quick

ACME, OTHER = Scope.named("acme"), Scope.named("other")


def new_lease(queue, worker_id="w", **options):
    queue.enqueue(ACME, "job", **options)
    job = queue.lease_next(ACME, worker_id=worker_id)
    return Lease(ACME, job.job_id, job.worker_id, job.lease_generation)


def effects(queue, clock, options, *, is_early):
    """End a lease after one second, and return all that follows from it, without ids or absolute times."""
    start_us, after, counter = clock(), queue.keep_changes(), ThroughputCounter()
    counter.watch(queue)
    queue.set_limit("one", kinds="job", running=1)
    jobs = [queue.enqueue(ACME, "job", unique=Unique("key"), **options)]
    for policy in ("hold", "cancel", "proceed"):
        jobs.append(queue.enqueue(ACME, policy, depends_on=jobs[:1], dependency_policy=policy))
    lease = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=300 if is_early else 1)
    queue.checkpoint(lease, b"kept", durable=True)
    queue.enqueue(ACME, "job behind the limit")
    clock.advance(secs=1)
    if is_early:
        assert queue.reclaim(lease) == queue.get(ACME, lease.job_id)
    else:
        queue.reap_expired()
    jobs = [queue.get(ACME, job.job_id) for job in jobs]
    assert queue.fsck().is_clean
    return {
        "states": [(job.state, job.dead_reason, job.attempts, job.crashes, job.is_held) for job in jobs],
        "trail": [(event.at - start_us, event.transition, event.detail) for event in jobs[0].events],
        "backoff": jobs[0].not_before and jobs[0].not_before - start_us,
        "continuations": (jobs[0].continuation, jobs[0].durable_continuation),
        "feed": [(change.kind, change.state, change.transition) for change in queue.changes(after).changes],
        "counters": (queue.counts(), queue.ready_count(ACME), counter.totals(ACME)),
        "leasable": sorted(job.kind for job in queue.lease_many(ACME, 9, worker_id="next")),
        "key holder": queue.enqueue(ACME, "job", unique=Unique("key")).is_new,
        "late completion": queue.complete(lease, late="accept_if_unclaimed").state,
    }


@pytest.mark.parametrize(
    ("settings", "options", "state"),
    [
        ({}, {}, JobState.PENDING),
        ({}, {"max_attempts": 1}, JobState.DEAD),
        ({"max_crashes": 1}, {}, JobState.DEAD),
        ({}, {"expires_secs": 5}, JobState.DEAD),
    ],
    ids=["backoff", "attempts", "crashes", "expiry"],
)
def test_reclaim_equals_the_reaper(make_queue, clock, settings, options, state):
    reclaimed = effects(make_queue(**settings), clock, options, is_early=True)
    assert reclaimed == effects(make_queue(**settings), clock, options, is_early=False)
    assert reclaimed["states"][0][0] == state


@pytest.mark.parametrize("reason", ["limit", "dependency"])
def test_reclaim_wakes_a_waiting_worker(queue, assert_wakes, reason):
    lease = new_lease(queue, max_attempts=1)
    if reason == "limit":
        queue.set_limit("one", running=1)
        queue.enqueue(ACME, "next")
    else:
        queue.enqueue(ACME, "next", depends_on=[lease.job_id], dependency_policy="proceed")
    assert [job.kind for job in assert_wakes(ACME, "next", lambda: queue.reclaim(lease))] == ["next"]


def test_reclaim_ignores_the_grace_period_and_counts_once(make_queue, clock, assert_rejected):
    queue = make_queue(lease_grace_secs=60)
    lease = new_lease(queue)
    job = queue.reclaim(lease)
    for operation in (queue.reclaim, queue.extend, queue.complete):
        with assert_rejected(queue, LeaseConflict):
            operation(lease)
    clock.advance(secs=3600)
    assert (queue.reap_expired().reclaimed, queue.get(ACME, job.job_id)) == (0, job)


def test_invalid_arguments_change_nothing(queue, assert_rejected):
    lease = new_lease(queue)
    for bad in (None, "lease", lease.job_id, lease._replace(lease_generation=-1), lease._replace(worker_id=5)):
        with assert_rejected(queue, InvalidArgument):
            queue.reclaim(bad)
        with pytest.raises(InvalidArgument):
            queue.check_leases([lease, bad])
    for bad in (None, lease, [lease] * (MAX_CHECKED_LEASES + 1)):
        with pytest.raises(InvalidArgument):
            queue.check_leases(bad)
    with assert_rejected(queue, JobNotFound):
        queue.reclaim(lease._replace(scope=OTHER))


def test_only_the_exact_lease_is_held_or_cancelled(queue, clock, rows):
    lease = new_lease(queue)
    lost = [lease._replace(worker_id="v"), lease._replace(lease_generation=0), lease._replace(lease_generation=2)]
    missing = [lease._replace(scope=OTHER), lease._replace(job_id=UUID(int=1))]
    others = ["lost"] * 3 + ["missing"] * 2
    clock.advance(secs=3600)  # a lease is valid until it is reaped
    before = rows(queue)
    assert queue.check_leases(iter([*lost, *missing, lease])) == [*others, "held"]
    assert (queue.check_leases([]), rows(queue)) == ([], before)
    queue.cancel(ACME, lease.job_id)
    queue.archive(ACME, [lease.job_id])
    assert queue.check_leases([*lost, *missing, lease]) == [*others, "cancelled"]
    queue.purge(ACME, [lease.job_id])
    assert queue.check_leases([lease]) == ["missing"]


def test_status_survives_later_leases_and_cancellations(make_queue):
    queue, leases = make_queue(backoff_base_secs=0), []
    job = queue.enqueue(ACME, "job")
    for end in (queue.release, None, queue.reclaim, lambda lease: queue.fail(lease, "error")):
        leases.append(queue.lease_next(ACME, worker_id="w"))
        if end is not None:
            end(leases[-1])
        queue.cancel(ACME, job.job_id)
        queue.retry(ACME, job.job_id)
    leases.append(queue.lease_next(ACME, worker_id="w"))
    assert queue.check_leases(leases) == ["lost", "cancelled", "lost", "lost", "held"]
    queue.complete(leases[-1])
    assert queue.check_leases(leases[-1:]) == ["lost"]


def test_cancellation_is_found_in_a_trimmed_trail(queue):
    lease = new_lease(queue)
    for _ in range(TRAIL_EVENTS):
        queue.stats(lease, "working")
    assert "leased" not in [event.transition for event in queue.cancel(ACME, lease.job_id).events]
    assert queue.check_leases([lease]) == ["cancelled"]


def test_repeated_lease_costs_one_record(clock, monkeypatch):
    queue = memory_queue(clock=clock)
    lease = new_lease(queue)
    monkeypatch.setattr(queue._engine, "get", get := Mock(wraps=queue._engine.get))
    assert queue.check_leases([lease, lease._replace(worker_id="v")] * 50) == ["held", "lost"] * 50
    assert get.call_count == 1


def test_largest_check_keeps_its_order(queue):
    queue.enqueue_many(ACME, [JobSpec("job")] * 4)
    _, cancelled, done, purged = leases = queue.lease_many(ACME, 4, worker_id="w" * 100)
    queue.cancel(ACME, cancelled.job_id)
    queue.complete_many([done, purged])
    queue.purge(ACME, [purged.job_id])
    repeats = MAX_CHECKED_LEASES // 4
    assert queue.check_leases(leases * repeats) == ["held", "cancelled", "lost", "missing"] * repeats
