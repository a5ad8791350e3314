"""Chained jobs: successors are enqueued atomically with the completion."""

from __future__ import annotations

import pytest

from telha_queue.errors import InvalidArgument, LeaseConflict
from telha_queue.job import JobSpec, JobState, Lease
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
SUCCESSORS = [JobSpec("embed", b"page 1"), JobSpec("embed", b"page 2", idempotency_key="page 2", delay_secs=5)]


def lease_new_job(queue):
    queue.enqueue(ACME, "sync:drive")
    return queue.lease_next(ACME, worker_id="w")


@pytest.mark.parametrize("use_token", [False, True])
def test_successors_are_enqueued_with_completion(queue, clock, use_token):
    lease = lease_new_job(queue)
    token = Lease(lease.scope, lease.job_id, lease.worker_id, lease.lease_generation) if use_token else lease
    done = queue.complete(token, then=SUCCESSORS)
    assert (done.job_id, done.state) == (lease.job_id, JobState.COMPLETED)
    first, second = queue.list(ACME, state=JobState.PENDING)
    assert [(job.kind, job.payload, job.not_before) for job in (first, second)] == [
        ("embed", b"page 1", None),
        ("embed", b"page 2", clock() + 5_000_000),
    ]
    assert queue.lease_next(ACME, worker_id="w").job_id == first.job_id


def test_enqueue_chained_returns_successors(queue):
    lease = lease_new_job(queue)
    successors = queue.enqueue_chained(lease, SUCCESSORS)
    assert [job.payload for job in successors] == [b"page 1", b"page 2"]
    assert queue.list(ACME, state=JobState.PENDING) == successors
    assert queue.get(ACME, lease.job_id).state == JobState.COMPLETED


def test_stale_lease_enqueues_no_successors(queue, assert_rejected):
    lease = lease_new_job(queue)
    queue.release(lease, delay_secs=60)
    with assert_rejected(queue, LeaseConflict):
        queue.complete(lease, then=SUCCESSORS)
    with assert_rejected(queue, LeaseConflict):
        queue.enqueue_chained(lease, SUCCESSORS)


def test_invalid_successor_leaves_job_leased(queue, assert_rejected):
    lease = lease_new_job(queue)
    for then in ([JobSpec("")], SUCCESSORS[0], ["embed"], 7, [*SUCCESSORS, None], 0, None, False, ""):
        with assert_rejected(queue, InvalidArgument):
            queue.complete(lease, then=then)
        with assert_rejected(queue, InvalidArgument):
            queue.enqueue_chained(lease, then)
    assert queue.complete(lease, then=[]).state == JobState.COMPLETED


def test_successor_is_deduplicated_by_idempotency_key(queue):
    earlier = queue.enqueue(ACME, "embed", b"page 2", idempotency_key="page 2", priority=255)
    first, second = queue.enqueue_chained(lease_new_job(queue), SUCCESSORS)
    assert second == earlier
    assert queue.list(ACME, state=JobState.PENDING) == [first, earlier]


def test_late_completion_enqueues_successors_once(queue, clock):
    lease = lease_new_job(queue)
    clock.advance(secs=301)
    assert queue.reap_expired().reclaimed == 1
    with pytest.raises(LeaseConflict):
        queue.complete(lease, then=SUCCESSORS)
    queue.complete(lease, late="accept_if_unclaimed", then=SUCCESSORS)
    with pytest.raises(LeaseConflict):
        queue.complete(lease, late="accept_if_unclaimed", then=SUCCESSORS)
    assert len(queue.list(ACME, state=JobState.PENDING)) == 2


def test_multi_step_chain(queue):
    queue.enqueue(ACME, "step", b"3")
    while lease := queue.lease_next(ACME, worker_id="w"):
        remaining = int(lease.payload) - 1
        queue.complete(lease, then=[JobSpec("step", str(remaining).encode())] if remaining else [])
    assert [job.payload for job in queue.list(ACME, state=JobState.COMPLETED)] == [b"3", b"2", b"1"]
