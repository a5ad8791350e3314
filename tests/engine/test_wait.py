"""Queue.wait: blocks until a job finishes or the timeout expires, and never misses a wakeup."""

from __future__ import annotations

import threading
import time
from concurrent.futures import Future, ThreadPoolExecutor
from uuid import UUID

import pytest
from wait_spy import LONG_SECS, SOON_SECS, WaitSpy, assert_interruptible

from telha_queue.errors import JobNotFound, NotEnded, StoreClosed
from telha_queue.job import JobSpec, JobState
from telha_queue.queue import Queue
from telha_queue.scope import SCOPE_BYTES, Scope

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
def lease(queue):
    """A leased job with max_attempts=1."""
    queue.enqueue(ACME, "embed", max_attempts=1)
    return queue.lease_next(ACME, worker_id="w")


@pytest.fixture
def start_waiter(queue, spy):
    """start_waiter(job): call Queue.wait in a thread, wait until it blocks, and return its Future."""
    pool = ThreadPoolExecutor(32)

    def start(job) -> Future:
        future = pool.submit(queue.wait, ACME, job.job_id, LONG_SECS)
        assert spy.blocked.acquire(timeout=SOON_SECS)
        return future

    yield start
    queue.close()
    pool.shutdown()


def reap(queue, clock, lease):
    clock.set_us(lease.lease_deadline)
    assert queue.reap_expired().dead == 1


TERMINAL_OPERATIONS = {
    "complete": (lambda queue, clock, lease: queue.complete(lease, result=b"r" * 5000), JobState.COMPLETED),
    "complete_many": (lambda queue, clock, lease: queue.complete_many([lease]), JobState.COMPLETED),
    "complete_and_lease": (lambda queue, clock, lease: queue.complete_and_lease(lease), JobState.COMPLETED),
    "fail": (lambda queue, clock, lease: queue.fail(lease, "error"), JobState.DEAD),
    "fail_many": (lambda queue, clock, lease: queue.fail_many([(lease, "error")]), JobState.DEAD),
    "reap": (reap, JobState.DEAD),
    "cancel": (lambda queue, clock, lease: queue.cancel(ACME, lease.job_id), JobState.DEAD),
}


@pytest.mark.parametrize(("end", "state"), TERMINAL_OPERATIONS.values(), ids=TERMINAL_OPERATIONS)
def test_every_terminal_transition_wakes_waiter(queue, clock, lease, start_waiter, end, state):
    future = start_waiter(lease)
    end(queue, clock, lease)
    job = future.result(SOON_SECS)
    assert (job.job_id, job.state) == (lease.job_id, state)
    assert job == queue.get(ACME, lease.job_id)


@pytest.mark.parametrize(("end", "state"), TERMINAL_OPERATIONS.values(), ids=TERMINAL_OPERATIONS)
def test_wait_returns_finished_job_immediately(queue, clock, lease, spy, end, state):
    end(queue, clock, lease)
    assert queue.wait(ACME, lease.job_id, LONG_SECS).state == state
    assert spy.timeouts_us == []


def test_wait_returns_dead_job_with_reason(queue, lease):
    queue.fail(lease, "boom")
    job = queue.wait(ACME, lease.job_id, 0)
    assert (job.state, job.dead_reason, job.last_error) == (JobState.DEAD, "attempts", "boom")


def test_finished_among_reports_finished_and_missing_jobs_by_index(queue, lease):
    done, pending = queue.complete(lease, result=b"vector"), queue.enqueue(ACME, "embed")
    in_another_scope = [Scope.named("other").key + job.key[SCOPE_BYTES:] for job in (done, pending)]
    keys = [pending.key, lease.key, *in_another_scope]
    assert queue._engine.finished_among(keys) == {1: done, 2: None, 3: None}
    assert queue._engine.finished_among([lease.key] * 2)[1].result == b"vector"


def test_late_completion_wakes_waiter(queue, clock, start_waiter):
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    clock.set_us(lease.lease_deadline)
    assert queue.reap_expired().reclaimed == 1
    future = start_waiter(lease)
    queue.complete(lease, late="accept_if_unclaimed")
    assert future.result(SOON_SECS).state == JobState.COMPLETED


def test_completion_wakes_all_waiters(queue, lease, start_waiter):
    futures = [start_waiter(lease) for _ in range(8)]
    queue.complete(lease)
    assert {future.result(SOON_SECS).state for future in futures} == {JobState.COMPLETED}


def test_wait_ignores_other_jobs_and_non_terminal_transitions(queue, spy, start_waiter):
    queue.enqueue_many(ACME, [JobSpec("embed")] * 300)
    awaited, *others = queue.lease_many(ACME, 300, worker_id="w")
    future = start_waiter(awaited)
    queue.complete_many(others)  # some share a wakeup bucket with the awaited job
    queue.extend(awaited)
    queue.progress(awaited, 0.5)
    queue.release(awaited)
    awaited = queue.lease_next(ACME, worker_id="w")
    assert not future.done()
    queue.complete(awaited)
    assert future.result(SOON_SECS).job_id == awaited.job_id


@pytest.mark.parametrize("state", [JobState.PENDING, JobState.LEASED])
def test_wait_timeout_reports_last_state(queue, state):
    job = queue.enqueue(ACME, "embed")
    if state == JobState.LEASED:
        queue.lease_next(ACME, worker_id="w")
    started = time.monotonic()
    for secs in (0, 0.05):
        with pytest.raises(NotEnded) as caught:
            queue.wait(ACME, job.job_id, secs)
        assert (caught.value.job_id, caught.value.state, caught.value.waited_secs) == (job.job_id, state, secs)
    assert 0.05 <= time.monotonic() - started < SOON_SECS


def test_wait_timeout_uses_real_time(queue, clock, lease, spy, start_waiter):
    future = start_waiter(lease)
    clock.advance(secs=10 * LONG_SECS)  # causes a spurious wakeup
    assert spy.blocked.acquire(timeout=SOON_SECS)
    assert not future.done()
    queue.complete(lease)
    assert future.result(SOON_SECS).state == JobState.COMPLETED


def test_wait_rejects_unknown_job_and_wrong_scope(queue, lease):
    for scope, job_id in ((ACME, UUID(int=7)), (OTHER, lease.job_id)):
        with pytest.raises(JobNotFound):
            queue.wait(scope, job_id, LONG_SECS)


def test_close_interrupts_wait(queue, lease, start_waiter):
    futures = [start_waiter(lease) for _ in range(3)]
    queue.close()
    for future in futures:
        with pytest.raises(StoreClosed):
            future.result(SOON_SECS)


def test_wait_survives_reopen(queue, lease, spy, start_waiter):
    future = start_waiter(lease)
    queue.reopen()
    queue.complete(lease)
    assert future.result(SOON_SECS).state == JobState.COMPLETED


def test_completion_between_poll_and_sleep_is_not_missed(engine, clock):
    class CompletingSpy(WaitSpy):
        """Completes the job after the waiter has polled and before it blocks."""

        def wait_finished(self, *arguments):
            plain.complete(lease)
            super().wait_finished(*arguments)

    plain, queue = Queue(engine, None, clock), Queue(CompletingSpy(engine), None, clock)
    plain.enqueue(ACME, "embed")
    lease = plain.lease_next(ACME, worker_id="w")
    started = time.monotonic()
    assert queue.wait(ACME, lease.job_id, LONG_SECS).state == JobState.COMPLETED
    assert time.monotonic() - started < SOON_SECS


def test_wait_continues_if_dead_job_is_retried_before_next_poll(engine, clock):
    class RetryingSpy(WaitSpy):
        """Fails the job to wake the waiter, then retries it before the waiter polls again."""

        def wait_finished(self, *arguments):
            dead = queue.fail(queue.lease_next(ACME, worker_id="w"), "error", retryable=False)
            super().wait_finished(*arguments)
            queue.retry(ACME, dead.job_id)

    spy = RetryingSpy(engine)
    queue = Queue(engine, None, clock)
    job = queue.enqueue(ACME, "embed")
    with pytest.raises(NotEnded) as caught:
        Queue(spy, None, clock).wait(ACME, job.job_id, 1)
    assert caught.value.state == JobState.PENDING
    assert len(spy.timeouts_us) > 1


def test_no_lost_wakeup_on_completion(engine, clock):
    queue = Queue(engine, None, clock)
    jobs = queue.enqueue_many(ACME, [JobSpec("embed")] * 400)
    barrier = threading.Barrier(8)

    def work():
        barrier.wait()
        while (lease := queue.lease_next(ACME, worker_id="w")) is not None:
            queue.complete(lease)

    def wait(awaited):
        barrier.wait()
        return [queue.wait(ACME, job.job_id, LONG_SECS).state for job in awaited]

    started = time.monotonic()
    with ThreadPoolExecutor(8) as pool:
        waiters = [pool.submit(wait, jobs[first::6]) for first in range(6)]
        workers = [pool.submit(work) for _ in range(2)]
        states = [state for future in waiters for state in future.result(LONG_SECS)]
        assert [future.result(LONG_SECS) for future in workers] == [None, None]
    assert states == [JobState.COMPLETED] * 400
    assert time.monotonic() - started < LONG_SECS


def test_sigint_interrupts_wait(queue, lease, spy):
    assert_interruptible(spy, lambda: queue.wait(ACME, lease.job_id, LONG_SECS))
    assert queue.get(ACME, lease.job_id).state == JobState.LEASED
