"""Queue time is monotonic, and extreme timestamps do not overflow."""

from __future__ import annotations

import pytest

from telha_queue.errors import LeaseConflict
from telha_queue.job import Exact, JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.testing import START_US, ManualClock

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
HOUR_US = 3_600_000_000
MAX_TIME_US = 2**63 - 1


def test_clock_rollback_preserves_lease_order(queue, clock):
    jobs = []
    for step_us in (0, -HOUR_US, -24 * HOUR_US, 5, HOUR_US):
        clock.set_us(clock() + step_us)
        jobs.append(queue.enqueue(ACME, "embed"))
    created = [job.created_at for job in jobs]
    assert created == sorted(set(created))
    assert [queue.lease_next(ACME, worker_id="w").job_id for _ in jobs] == [job.job_id for job in jobs]


def test_clock_rollback_keeps_lease_expired(queue, clock):
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    clock.set_us(lease.lease_deadline)
    queue.counts()
    assert queue.lease_next(ACME, worker_id="w") is None  # makes the queue read the clock
    clock.advance_us(-HOUR_US)
    assert queue.reap_expired().reclaimed == 1


def test_clock_rollback_keeps_delayed_job_due(queue, clock):
    job = queue.enqueue(ACME, "embed", delay_secs=60)
    other = queue.enqueue(ACME, "embed", priority=0)
    clock.advance(secs=60)
    assert queue.lease_next(ACME, worker_id="w").job_id == other.job_id
    clock.advance_us(-HOUR_US)
    assert queue.lease_next(ACME, worker_id="w").job_id == job.job_id


def test_clock_rollback_does_not_reap_twice(queue, clock):
    queue.enqueue(ACME, "embed")
    clock.set_us(queue.lease_next(ACME, worker_id="w").lease_deadline)
    assert queue.reap_expired().reclaimed == 1
    clock.advance_us(-HOUR_US)
    assert queue.reap_expired().reclaimed == 0
    assert queue.lease_next(ACME, worker_id="w") is None
    clock.set_us(START_US + 300_000_000 + 10_000_000)
    lease = queue.lease_next(ACME, worker_id="w")
    assert lease.lease_deadline == clock() + 300_000_000
    assert queue.reap_expired().reclaimed == 0


def test_clock_rollback_keeps_trail_ordered(queue, clock):
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    clock.advance_us(-HOUR_US)
    queue.extend(lease)
    job = queue.complete(lease)
    assert [event.at for event in job.events] == [START_US] * 4


def test_operations_work_with_frozen_clock(queue):
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    assert queue.extend(lease).lease_deadline == lease.lease_deadline
    assert queue.reap_expired().reclaimed == 0
    assert queue.fail(lease, "error").not_before == START_US + 10_000_000


def test_forward_clock_jump_expires_and_fences_leases(queue, clock, assert_rejected):
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    clock.advance(secs=10 * 365 * 24 * 3600)
    assert queue.reap_expired().reclaimed == 1
    with assert_rejected(queue, LeaseConflict):
        queue.complete(lease)


def test_clock_rollback_while_closed_resumes_from_latest_timestamp(queue, clock, reopen):
    first = queue.enqueue(ACME, "embed")
    clock.advance(secs=100)
    lease = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=60)
    clock.set_us(START_US - 24 * HOUR_US)
    queue = reopen(queue)
    second = queue.enqueue(ACME, "embed")
    assert second.created_at > first.created_at
    assert second.events[0].at >= lease.events[-1].at
    clock.set_us(lease.lease_deadline)
    assert queue.reap_expired().reclaimed == 1


def test_created_at_increases_across_restart_with_frozen_clock(queue, reopen):
    created = [queue.enqueue(ACME, "embed").created_at for _ in range(50)]
    queue = reopen(queue)
    created += [queue.enqueue(ACME, "embed").created_at for _ in range(50)]
    assert created == list(range(START_US, START_US + 100))


def run_life_cycle(queue):
    """Run one job through every life-cycle operation."""
    job = queue.enqueue(ACME, "embed", max_attempts=2)
    lease = queue.lease_next(ACME, worker_id="w")
    queue.extend(lease)
    queue.checkpoint(lease, b"x")
    queue.stats(lease, "line")
    queue.release(lease)
    lease = queue.lease_next(ACME, worker_id="w")
    failed = queue.fail(lease, "error", retryable=False)
    queue.retry(ACME, job.job_id)
    queue.reap_expired()
    return failed, queue.complete(queue.lease_next(ACME, worker_id="w"))


@pytest.mark.parametrize("start_us", [0, 1, 999, START_US])
def test_life_cycle_works_at_early_timestamps(engine, start_us):
    clock = ManualClock(start_us)
    queue = Queue(engine, None, clock)
    _, done = run_life_cycle(queue)
    assert (done.state, done.created_at) == (JobState.COMPLETED, max(start_us, 1))
    assert {event.at for event in done.events} == {start_us}


def test_life_cycle_works_at_max_timestamp(engine):
    queue = Queue(engine, None, ManualClock(MAX_TIME_US))
    failed, done = run_life_cycle(queue)
    assert (failed.not_before, done.state) == (None, JobState.COMPLETED)
    assert done.created_at == MAX_TIME_US


def test_deadline_and_not_before_saturate_at_max_timestamp(engine, clock):
    queue = Queue(engine, None, clock)
    queue.enqueue(ACME, "embed")
    clock.set_us(MAX_TIME_US - 5)
    lease = queue.lease_next(ACME, worker_id="w")
    assert lease.lease_deadline == MAX_TIME_US
    assert queue.extend(lease).lease_deadline == MAX_TIME_US
    assert queue.fail(lease, "error").not_before == MAX_TIME_US
    assert queue.lease_next(ACME, worker_id="w") is None
    clock.set_us(MAX_TIME_US)
    assert queue.lease_next(ACME, worker_id="w").lease_deadline == MAX_TIME_US
    assert queue.reap_expired().reclaimed == 1


def test_jobs_enqueued_at_max_timestamp_do_not_collide(engine):
    queue = Queue(engine, None, ManualClock(MAX_TIME_US))
    jobs = {queue.enqueue(ACME, "embed").job_id for _ in range(3)}
    assert {queue.lease_next(ACME, worker_id="w").job_id for _ in range(3)} == jobs


@pytest.mark.parametrize("kinds", [None, "embed", Exact("embed")], ids=["all", "prefix", "exact"])
def test_oldest_ready_at_max_timestamp(engine, clock, kinds):
    queue = Queue(engine, None, clock)
    job = queue.enqueue(ACME, "embed")
    clock.set_us(MAX_TIME_US)
    assert queue.oldest_ready(ACME, kinds) == job.created_at
    queue.lease_next(ACME, worker_id="w")
    assert queue.oldest_ready(ACME, kinds) is None


def test_last_seen_tracks_latest_job_timestamp(engine, clock):
    assert engine.last_seen_us() == 0
    queue = Queue(engine, None, clock)
    clock.advance(secs=5)
    queue.enqueue(ACME, "embed")
    assert engine.last_seen_us() == clock()
    clock.advance(secs=5)
    lease = queue.lease_next(ACME, worker_id="w")
    queue.complete(lease)
    assert engine.last_seen_us() == clock()
