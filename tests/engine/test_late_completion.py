"""Completing a reaped lease is opt-in, and is rejected once the job has been leased again."""

from __future__ import annotations

import pytest

from telha_queue.errors import InvalidArgument, LeaseConflict
from telha_queue.job import JobState, Lease
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
LATE = "accept_if_unclaimed"


def reaped_lease(queue, clock, **job):
    """Return a lease that the reaper has reclaimed."""
    queue.enqueue(ACME, "embed", b"x", **job)
    lease = queue.lease_next(ACME, worker_id="slow", lease_ttl_secs=1)
    clock.advance(secs=1)
    queue.reap_expired()
    return lease


def test_late_completion_is_rejected_by_default(queue, clock, assert_rejected):
    lease = reaped_lease(queue, clock)
    with assert_rejected(queue, LeaseConflict):
        queue.complete(lease)
    with assert_rejected(queue, LeaseConflict):
        queue.complete(lease, late="refuse")


def test_late_completion_is_accepted_if_unclaimed(queue, clock):
    lease = reaped_lease(queue, clock)
    done = queue.complete(lease, late=LATE)
    assert (done.state, done.lease_generation, done.attempts) == (JobState.COMPLETED, 1, 1)
    assert (done.not_before, done.worker_id, done.reaped_worker_id) == (None, None, None)
    assert done.events[-1][:3] == (clock(), "completed", "late")
    clock.advance(secs=3600)
    assert queue.lease_next(ACME, worker_id="w") is None
    assert queue.counts()[JobState.COMPLETED] == 1


def test_late_completion_is_accepted_if_reaper_marked_job_dead(queue, clock):
    lease = reaped_lease(queue, clock, max_attempts=1)
    assert queue.get(ACME, lease.job_id).state == JobState.DEAD
    done = queue.complete(lease, late=LATE)
    assert (done.state, done.dead_reason) == (JobState.COMPLETED, None)


def test_late_completion_is_rejected_after_new_lease(queue, clock, assert_rejected):
    lease = reaped_lease(queue, clock)
    clock.advance(secs=10)
    successor = queue.lease_next(ACME, worker_id="quick")
    with assert_rejected(queue, LeaseConflict):
        queue.complete(lease, late=LATE)
    queue.release(successor)
    with assert_rejected(queue, LeaseConflict):
        queue.complete(lease, late=LATE)


def test_late_completion_is_rejected_after_new_lease_is_reaped(queue, clock, assert_rejected):
    lease = reaped_lease(queue, clock)
    clock.advance(secs=10)
    successor = queue.lease_next(ACME, worker_id="slow", lease_ttl_secs=1)
    clock.advance(secs=1)
    queue.reap_expired()
    with assert_rejected(queue, LeaseConflict):
        queue.complete(lease, late=LATE)
    assert queue.complete(successor, late=LATE).state == JobState.COMPLETED


def test_late_completion_requires_reaped_worker_and_generation(queue, clock, assert_rejected):
    lease = reaped_lease(queue, clock)
    for mismatched in (Lease(ACME, lease.job_id, "other", 1), Lease(ACME, lease.job_id, "slow", 2)):
        with assert_rejected(queue, LeaseConflict):
            queue.complete(mismatched, late=LATE)


@pytest.mark.parametrize("end", ["complete", "release", "fail", "die"])
def test_late_completion_is_rejected_if_holder_ended_lease(queue, assert_rejected, end):
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    {
        "complete": queue.complete,
        "release": queue.release,
        "fail": lambda job: queue.fail(job, "error"),
        "die": lambda job: queue.fail(job, "error", retryable=False),
    }[end](lease)
    with assert_rejected(queue, LeaseConflict):
        queue.complete(lease, late=LATE)


def test_late_completion_is_rejected_after_retry(queue, clock, assert_rejected):
    lease = reaped_lease(queue, clock, max_attempts=1)
    queue.retry(ACME, lease.job_id)
    with assert_rejected(queue, LeaseConflict):
        queue.complete(lease, late=LATE)


def test_late_completion_succeeds_only_once(queue, clock, assert_rejected):
    lease = reaped_lease(queue, clock)
    queue.complete(lease, late=LATE)
    with assert_rejected(queue, LeaseConflict):
        queue.complete(lease, late=LATE)


def test_reaped_lease_is_rejected_by_other_operations(queue, clock, assert_rejected):
    lease = reaped_lease(queue, clock)
    for operation in (
        queue.extend,
        queue.release,
        lambda job: queue.fail(job, "error"),
        lambda job: queue.stats(job, "x"),
    ):
        with assert_rejected(queue, LeaseConflict):
            operation(lease)


def test_complete_many_supports_late_completion(queue, clock):
    late, lost = reaped_lease(queue, clock), reaped_lease(queue, clock, priority=0)
    clock.advance(secs=10)
    assert queue.lease_next(ACME, worker_id="quick").job_id == lost.job_id
    assert all(isinstance(rejection, LeaseConflict) for rejection in queue.complete_many([late, lost]))
    done, rejection = queue.complete_many([late, lost], late=LATE)
    assert (done.state, done.events[-1].detail) == (JobState.COMPLETED, "late")
    assert isinstance(rejection, LeaseConflict)


def test_late_option_does_not_affect_active_lease(queue):
    queue.enqueue(ACME, "embed")
    done = queue.complete(queue.lease_next(ACME, worker_id="w"), late=LATE)
    assert done.events[-1][1:3] == ("completed", None)


@pytest.mark.parametrize("late", [True, None, "", "accept", b"refuse", 1])
def test_invalid_late_option_is_rejected(queue, assert_rejected, late):
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    with assert_rejected(queue, InvalidArgument):
        queue.complete(lease, late=late)
