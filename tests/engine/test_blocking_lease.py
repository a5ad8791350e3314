"""Blocking leases: a waiter wakes whenever a matching job becomes ready and tolerates unrelated wakeups."""

from __future__ import annotations

import time
from concurrent.futures import Future, ThreadPoolExecutor
from itertools import count

import pytest
from wait_spy import LONG_SECS, SOON_SECS, WaitSpy, assert_interruptible

from telha_queue.errors import StoreClosed
from telha_queue.job import Exact, JobSpec, JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.testing import START_US

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
OTHER = Scope.named("other")


@pytest.fixture
def spy(engine):
    return WaitSpy(engine)


@pytest.fixture
def queue(spy, clock):
    return Queue(spy, None, clock)


@pytest.fixture
def start_waiter(queue, spy):
    """start_waiter(call): run the call in a thread, wait until it blocks, and return its Future."""
    pool = ThreadPoolExecutor(32)

    def start(call) -> Future:
        future = pool.submit(call)
        assert spy.blocked.acquire(timeout=SOON_SECS)
        return future

    yield start
    queue.close()
    pool.shutdown()


def lease(queue, kinds=None, scope=ACME, worker_id="waiter"):
    return lambda: queue.lease_next(scope, kinds, worker_id=worker_id, wait_secs=LONG_SECS)


def test_ready_job_is_leased_without_waiting(queue):
    job = queue.enqueue(ACME, "embed")
    assert lease(queue)().job_id == job.job_id


def test_zero_wait_returns_immediately(queue):
    assert queue.lease_next(ACME, worker_id="w", wait_secs=0.0) is None


def test_blocking_lease_times_out(queue):
    started = time.monotonic()
    assert queue.lease_next(ACME, worker_id="w", wait_secs=0.05) is None
    assert queue.lease_next_any(worker_id="w", wait_secs=0.05) is None
    assert queue.lease_many(ACME, 5, worker_id="w", wait_secs=0.05) == []
    assert 0.15 <= time.monotonic() - started < SOON_SECS


def test_enqueue_wakes_waiter(queue, start_waiter):
    future = start_waiter(lease(queue))
    job = queue.enqueue(ACME, "embed")
    assert future.result(SOON_SECS).job_id == job.job_id


def test_enqueue_many_wakes_one_waiter_per_job(queue, start_waiter):
    futures = [start_waiter(lease(queue)) for _ in range(5)]
    jobs = queue.enqueue_many(ACME, [JobSpec("embed")] * 5)
    assert {future.result(SOON_SECS).job_id for future in futures} == {job.job_id for job in jobs}


def test_lease_next_any_is_woken_by_every_scope(queue, start_waiter):
    for scope in (ACME, Scope.SYSTEM):
        future = start_waiter(lambda: queue.lease_next_any(worker_id="w", wait_secs=LONG_SECS))
        job = queue.enqueue(scope, "embed")
        assert future.result(SOON_SECS).job_id == job.job_id


def test_blocking_lease_many_returns_partial_batch(queue, start_waiter):
    future = start_waiter(lambda: queue.lease_many(ACME, 10, worker_id="w", wait_secs=LONG_SECS))
    jobs = queue.enqueue_many(ACME, [JobSpec("embed")] * 3)
    assert [job.job_id for job in future.result(SOON_SECS)] == [job.job_id for job in jobs]


def test_delayed_job_wakes_waiter_when_due(queue, clock, start_waiter):
    job = queue.enqueue(ACME, "embed", delay_secs=3600)
    future = start_waiter(lease(queue))
    clock.advance(secs=3600)
    assert future.result(SOON_SECS).job_id == job.job_id


def test_delayed_job_wakes_waiter_on_system_clock(engine):
    queue = Queue(engine)
    job = queue.enqueue(ACME, "embed", delay_secs=0.05)
    started = time.monotonic()
    assert lease(queue)().job_id == job.job_id
    assert time.monotonic() - started < SOON_SECS


def test_earlier_delayed_job_shortens_wait(engine):
    queue = Queue(WaitSpy(engine))
    queue.enqueue(ACME, "embed", delay_secs=3600)
    with ThreadPoolExecutor(1) as pool:
        future = pool.submit(lease(queue))
        assert queue._engine.blocked.acquire(timeout=SOON_SECS)
        job = queue.enqueue(ACME, "embed", delay_secs=0.05)
        assert future.result(SOON_SECS).job_id == job.job_id


def test_job_due_between_poll_and_sleep_is_not_missed(engine):
    seconds = count(START_US, 1_000_000)
    queue = Queue(engine, None, lambda: next(seconds))  # each clock read advances one second
    job = queue.enqueue(ACME, "embed", delay_secs=1.5)
    started = time.monotonic()
    assert queue.lease_next(ACME, worker_id="waiter", wait_secs=SOON_SECS).job_id == job.job_id
    assert time.monotonic() - started < SOON_SECS / 2


def test_retry_wakes_waiter(queue, start_waiter):
    queue.enqueue(ACME, "embed")
    dead = queue.fail(queue.lease_next(ACME, worker_id="w"), "error", retryable=False)
    future = start_waiter(lease(queue))
    queue.retry(ACME, dead.job_id)
    assert future.result(SOON_SECS).job_id == dead.job_id


def test_release_wakes_waiter(queue, start_waiter):
    queue.enqueue(ACME, "embed")
    leased = queue.lease_next(ACME, worker_id="w")
    future = start_waiter(lease(queue))
    queue.release(leased)
    assert future.result(SOON_SECS).lease_generation == 2


@pytest.mark.parametrize("operation", ["fail", "reap"])
def test_failed_or_reaped_job_wakes_waiter_after_backoff(queue, clock, start_waiter, operation):
    queue.enqueue(ACME, "embed")
    leased = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=1)
    future = start_waiter(lease(queue))
    if operation == "fail":
        queue.fail(leased, "error")
    else:
        clock.advance(secs=1)
        queue.reap_expired()
    assert queue.get(ACME, leased.job_id).state == JobState.PENDING
    clock.advance(secs=10)
    assert future.result(SOON_SECS).lease_generation == 2


def test_reap_without_backoff_wakes_waiter_immediately(engines, clock):
    config = Queue(engines.open()).config.replace(backoff_base_secs=0)
    queue = Queue(WaitSpy(engines.open(config)), config, clock)
    queue.enqueue(ACME, "embed")
    queue.lease_next(ACME, worker_id="w", lease_ttl_secs=1)
    with ThreadPoolExecutor(1) as pool:
        future = pool.submit(lease(queue))
        assert queue._engine.blocked.acquire(timeout=SOON_SECS)
        clock.advance(secs=1)
        assert queue._engine.blocked.acquire(timeout=SOON_SECS)  # advancing the clock caused a spurious wakeup
        assert queue.reap_expired().reclaimed == 1
        assert future.result(SOON_SECS).lease_generation == 2


def test_waiter_ignores_non_matching_jobs(queue, spy, start_waiter):
    future = start_waiter(lease(queue, Exact("embed")))
    queue.enqueue(ACME, "embedding")
    queue.enqueue(OTHER, "embed")
    queue.enqueue(ACME, "embed", delay_secs=3600)
    assert not future.done()
    job = queue.enqueue(ACME, "embed")
    assert future.result(SOON_SECS).job_id == job.job_id


def test_non_matching_waiter_does_not_consume_wakeup(queue, start_waiter):
    non_matching = [start_waiter(lease(queue, "other")) for _ in range(8)]
    matching = start_waiter(lease(queue, "embed"))
    non_matching += [start_waiter(lease(queue, "other")) for _ in range(8)]
    job = queue.enqueue(ACME, "embed")
    assert matching.result(SOON_SECS).job_id == job.job_id
    assert not any(future.done() for future in non_matching)
    queue.enqueue_many(ACME, [JobSpec("other")] * 16)
    assert len({future.result(SOON_SECS).job_id for future in non_matching}) == 16


def test_close_interrupts_blocking_leases(queue, start_waiter):
    futures = [start_waiter(lease(queue, scope=scope)) for scope in (ACME, OTHER)]
    futures.append(start_waiter(lambda: queue.lease_next_any("embed", worker_id="w", wait_secs=LONG_SECS)))
    queue.close()
    for future in futures:
        with pytest.raises(StoreClosed):
            future.result(SOON_SECS)


def test_wait_ready_returns_immediately_for_stale_ticket(engine, queue):
    ticket = engine.ready_ticket(ACME.key)
    queue.enqueue(ACME, "embed")
    assert engine.ready_ticket(ACME.key) > ticket
    started = time.monotonic()
    engine.wait_ready(ACME.key, None, ticket, LONG_SECS * 1_000_000)
    engine.wake()
    engine.wait_ready(None, None, 0, LONG_SECS * 1_000_000)
    assert time.monotonic() - started < SOON_SECS


def test_sigint_interrupts_blocking_lease(queue, spy):
    assert_interruptible(spy, lease(queue))
    assert queue.lease_next(ACME, worker_id="w") is None
