"""`Transaction.extend`: a heartbeat that fences a transaction, and can reset the job's attempts."""

from __future__ import annotations

import pytest

from telha_queue.errors import InvalidArgument, LeaseConflict
from telha_queue.job import JobState
from telha_queue.scope import Scope
from telha_queue.server.throughput import ThroughputCounter

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


def lease_after_crash(queue):
    queue.enqueue(ACME, "flow", max_attempts=2)
    queue.fail(queue.lease_next(ACME, worker_id="w"), "killed", cause="crash", delay_secs=0)
    return queue.lease_next(ACME, worker_id="w", lease_ttl_secs=10)


def extend(queue, lease, **options):
    with queue.transaction() as tx:
        tx.put("steps", b"key", repr(options).encode())
        tx.extend(lease, **options)
    assert tx.jobs == [queue.find(lease.job_id)]
    return tx.jobs[0]


def test_extends_and_resets_in_one_merged_event(queue, clock):
    lease = lease_after_crash(queue)
    clock.advance(secs=1)
    job = extend(queue, lease)
    assert (job.attempts, job.crashes, job.lease_deadline) == (1, 1, clock() + 10_000_000)
    job = extend(queue, lease, lease_ttl_secs=50, resets_attempts=True)
    assert (job.attempts, job.crashes, job.lease_deadline) == (0, 0, clock() + 50_000_000)
    assert job.events[:-1] == lease.events
    assert (job.events[-1].transition, job.events[-1].count) == ("extended", 2)
    assert b"resets_attempts" in queue.data("steps").get(b"key")
    failed = queue.fail(lease, "again")  # the lease's own record still has the old count
    assert (failed.state, failed.attempts, failed.crashes) == (JobState.PENDING, 1, 0)
    assert failed.not_before == clock() + queue.config.backoff_base_secs * 1_000_000


def test_failure_is_counted_although_attempts_do_not_grow(queue):
    counter = ThroughputCounter()
    counter.watch(queue)
    lease = lease_after_crash(queue)
    with queue.transaction() as tx:
        tx.extend(lease, resets_attempts=True)
        tx.fail(lease, "again", delay_secs=0)
    extend(queue, queue.lease_next(ACME, worker_id="w"), resets_attempts=True)
    assert (lease.attempts, tx.jobs[1].attempts, counter.totals(ACME)) == (1, 1, (0, 2))


@pytest.mark.parametrize("resets_attempts", [True, False])
def test_stale_lease_writes_nothing(queue, assert_rejected, resets_attempts):
    stale = lease_after_crash(queue)
    queue.release(stale)
    queue.lease_next(ACME, worker_id="w")
    with assert_rejected(queue, LeaseConflict):
        extend(queue, stale, resets_attempts=resets_attempts)
    assert queue.data("steps").scan() == []


@pytest.mark.parametrize("options", [{"resets_attempts": 1}, {"lease_ttl_secs": -1}])
def test_invalid_arguments(queue, assert_rejected, options):
    lease = lease_after_crash(queue)
    with assert_rejected(queue, InvalidArgument):
        extend(queue, lease, **options)
