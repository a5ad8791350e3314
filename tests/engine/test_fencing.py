"""Fencing: only the current lease is accepted, and a rejected operation changes nothing."""

from __future__ import annotations

import pickle
from uuid import UUID

import pytest

from telha_queue.errors import JobNotFound, LeaseConflict
from telha_queue.job import JobSpec, JobState, Lease
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
OTHER = Scope.named("other")

FENCED_OPERATIONS = {
    "extend": lambda queue, lease: queue.extend(lease),
    "extend_any": lambda queue, lease: queue.extend_any(lease.job_id, lease.worker_id, lease.lease_generation),
    "checkpoint": lambda queue, lease: queue.checkpoint(lease, b"stale"),
    "durable checkpoint": lambda queue, lease: queue.checkpoint(lease, b"stale", durable=True),
    "progress": lambda queue, lease: queue.progress(lease, 0.5, "stale"),
    "stats": lambda queue, lease: queue.stats(lease, "stale"),
    "complete": lambda queue, lease: queue.complete(lease),
    "complete with a result": lambda queue, lease: queue.complete(lease, result=b"stale"),
    "complete with a long result": lambda queue, lease: queue.complete(lease, result=b"s" * 5000),
    "fail": lambda queue, lease: queue.fail(lease, "stale"),
    "fail permanently": lambda queue, lease: queue.fail(lease, "stale", retryable=False),
    "release": lambda queue, lease: queue.release(lease),
    "reclaim": lambda queue, lease: queue.reclaim(lease),
}


def token(lease, **changes):
    """Build a Lease token from a record, with optional field overrides."""
    return Lease(lease.scope, lease.job_id, lease.worker_id, lease.lease_generation)._replace(**changes)


def stale_wrong_worker(queue, clock, lease):
    return token(lease, worker_id="thief")


def stale_older_generation(queue, clock, lease):
    queue.release(lease)
    queue.lease_next(ACME, worker_id=lease.worker_id)
    return token(lease)


def stale_future_generation(queue, clock, lease):
    return token(lease, lease_generation=lease.lease_generation + 1)


def stale_generation_zero(queue, clock, lease):
    return token(lease, lease_generation=0)


def stale_completed(queue, clock, lease):
    queue.complete(lease)
    return token(lease)


def stale_released(queue, clock, lease):
    queue.release(lease)
    return token(lease)


def stale_failed(queue, clock, lease):
    queue.fail(lease, "error")
    return token(lease)


def stale_dead(queue, clock, lease):
    queue.fail(lease, "error", retryable=False)
    return token(lease)


def stale_reaped(queue, clock, lease):
    clock.set_us(lease.lease_deadline)
    assert queue.reap_expired().reclaimed == 1
    return token(lease)


def stale_reaped_then_leased(queue, clock, lease):
    stale_reaped(queue, clock, lease)
    clock.advance(secs=10)
    assert queue.lease_next(ACME, worker_id="successor").job_id == lease.job_id
    return token(lease)


def stale_reaped_then_leased_by_same_worker(queue, clock, lease):
    stale_reaped(queue, clock, lease)
    clock.advance(secs=10)
    assert queue.lease_next(ACME, worker_id=lease.worker_id).job_id == lease.job_id
    return token(lease)


def stale_retried(queue, clock, lease):
    stale_dead(queue, clock, lease)
    queue.retry(ACME, lease.job_id)
    return token(lease)


def stale_retried_then_leased_by_same_worker(queue, clock, lease):
    stale_retried(queue, clock, lease)
    queue.lease_next(ACME, worker_id=lease.worker_id)
    return token(lease)


STALE_LEASES = [function for name, function in list(globals().items()) if name.startswith("stale_")]


@pytest.mark.parametrize("make_stale", STALE_LEASES, ids=lambda function: function.__name__)
def test_every_operation_rejects_stale_lease(queue, clock, assert_rejected, make_stale):
    queue.enqueue(ACME, "embed", b"payload")
    lease = queue.lease_next(ACME, worker_id="w1")
    queue.checkpoint(lease, b"kept")
    stale = make_stale(queue, clock, lease)
    current = queue.get(ACME, lease.job_id)
    for operation, call in FENCED_OPERATIONS.items():
        with assert_rejected(queue, LeaseConflict, case=operation) as caught:
            call(queue, stale)
        conflict = caught.value
        assert (conflict.job_id, conflict.presented) == (lease.job_id, stale.lease_generation)
        assert (conflict.held, conflict.state) == (current.lease_generation, current.state)
        assert conflict.holder == pickle.loads(pickle.dumps(conflict)).holder == current.worker_id
        assert str(conflict).endswith(f"; the job is leased by {current.worker_id!r}") == bool(current.worker_id)


def test_conflict_in_a_batch_names_the_holder(queue):
    queue.enqueue_many(ACME, [JobSpec("embed")] * 2)
    taken, released = queue.lease_many(ACME, 2, worker_id="w1")
    queue.release(taken)
    holder = queue.lease_next(ACME, worker_id="máquina-2").worker_id
    queue.release(released)
    assert [conflict.holder for conflict in queue.complete_many([taken, released])] == [holder, None]


def test_lease_with_wrong_scope_raises_not_found(queue, assert_rejected):
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    foreign = token(lease, scope=OTHER)
    for operation, call in FENCED_OPERATIONS.items():
        if operation == "extend_any":
            continue  # takes no scope
        with assert_rejected(queue, JobNotFound, case=operation) as caught:
            call(queue, foreign)
        assert caught.value.job_id == lease.job_id
    assert queue.extend_any(lease.job_id, "w", 1).scope == ACME


def test_lease_for_unknown_job_raises_not_found(queue, assert_rejected):
    queue.enqueue(ACME, "embed")
    for operation, call in FENCED_OPERATIONS.items():
        with assert_rejected(queue, JobNotFound, case=operation):
            call(queue, Lease(ACME, UUID(int=7), "w", 1))


def test_expired_lease_is_accepted_until_reaped(queue, clock):
    for call in FENCED_OPERATIONS.values():
        queue.enqueue(ACME, "embed")
        lease = queue.lease_next(ACME, worker_id="w")
        clock.set_us(lease.lease_deadline + 1)
        assert call(queue, lease).job_id == lease.job_id


def test_lease_token_is_equivalent_to_record(queue):
    for call in FENCED_OPERATIONS.values():
        queue.enqueue(ACME, "embed")
        lease = queue.lease_next(ACME, worker_id="w")
        assert call(queue, token(lease)).job_id == lease.job_id


def test_lease_stays_valid_after_heartbeats(queue):
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    queue.extend(lease)
    queue.checkpoint(lease, b"1")
    queue.stats(lease, "half")
    assert queue.complete(lease).state == JobState.COMPLETED


def test_generation_is_monotonic(queue, clock):
    job = queue.enqueue(ACME, "embed", max_attempts=2)
    generations = [job.lease_generation]
    for _ in range(4):
        lease = queue.lease_next(ACME, worker_id="w")
        generations.append(lease.lease_generation)
        generations.append(queue.release(lease).lease_generation)
        lease = queue.lease_next(ACME, worker_id="w")
        generations.append(queue.fail(lease, "error").lease_generation)
        clock.advance(secs=3600)
        lease = queue.lease_next(ACME, worker_id="w")
        clock.set_us(lease.lease_deadline)
        assert queue.reap_expired().dead == 1
        generations.append(queue.retry(ACME, job.job_id).lease_generation)
    assert generations == sorted(generations)
    assert generations[-1] == 12


def test_generation_survives_restart(queue, reopen, assert_rejected):
    queue.enqueue(ACME, "embed")
    stale = token(queue.lease_next(ACME, worker_id="w"))
    queue.release(stale)
    queue = reopen(queue)
    with assert_rejected(queue, LeaseConflict):
        queue.complete(stale)
    assert queue.lease_next(ACME, worker_id="w").lease_generation == 2
