"""Fences, which tie a transaction to a lease without rewriting the job."""

from __future__ import annotations

import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import JobNotFound, LeaseConflict

ACME = Scope.named("acme")
TTL_SECS = 100


def write(queue, value, *leases):
    with queue.transaction() as tx:
        for lease in leases:
            tx._fence(lease)
        tx.put("steps", b"key", value)
    return tx.jobs


def fenced_lease(queue):
    """Return a large job whose next fence is only checked."""
    queue.enqueue(ACME, "flow", b"p" * 4000)
    lease = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=TTL_SECS)
    queue.checkpoint(lease, b"c" * 4000, durable=True)
    write(queue, b"first", lease)
    return queue.find(lease.job_id)


@pytest.mark.quick
def test_fence_neither_writes_nor_returns_the_job(queue, clock):
    lease, other = fenced_lease(queue), fenced_lease(queue)
    assert lease.events[-1].transition == "extended"  # an export looks for it
    clock.advance(1)
    results = write(queue, b"second", lease, other)
    assert queue.data("steps").get(b"key") == b"second"
    assert [(job.key, len(job.value) < 200) for job in results] == [(lease.key, True), (other.key, True)]
    assert queue.find(lease.job_id) == lease
    assert queue.fail(lease, "again").durable_continuation == b"c" * 4000


def test_fence_renews_a_lease_that_has_used_a_tenth_of_its_ttl(queue, clock):
    lease = fenced_lease(queue)
    clock.advance(TTL_SECS / 10)
    write(queue, b"second", lease)
    assert queue.find(lease.job_id).lease_deadline == clock() + TTL_SECS * 1_000_000


def test_later_operations_of_the_transaction_see_the_whole_job(queue):
    lease = fenced_lease(queue)
    with queue.transaction() as tx:
        tx._fence(lease)
        tx.enqueue(ACME, "next", depends_on=[lease.job_id])
        tx.release(lease)
    job = queue.find(lease.job_id)
    assert (job.state, job.payload, job.durable_continuation) == (JobState.PENDING, b"p" * 4000, b"c" * 4000)
    assert job.has_dependents


@pytest.mark.parametrize("loss", ["cancelled", "purged", "reclaimed", "leased again"])
def test_lost_lease_stores_nothing(queue, loss):
    held, lost = fenced_lease(queue), fenced_lease(queue)
    if loss in ("cancelled", "purged"):
        queue.cancel(ACME, lost.job_id)
    if loss == "purged":
        queue.purge(ACME, [lost.job_id])
    elif loss == "reclaimed":
        queue.reclaim(lost)
    elif loss == "leased again":
        queue.release(lost)
        queue.lease_next(ACME, worker_id="w", lease_ttl_secs=TTL_SECS)
    with pytest.raises(JobNotFound if loss == "purged" else LeaseConflict):
        write(queue, b"second", held, lost)
    assert queue.data("steps").get(b"key") == b"first"
