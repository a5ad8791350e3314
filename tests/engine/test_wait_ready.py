"""Queue.wait_ready, used by worker loops: take a ticket, poll, then block until a job may be ready."""

from __future__ import annotations

import threading
import time

import pytest
from wait_spy import LONG_SECS, SOON_SECS, WaitSpy

from telha_queue.errors import InvalidArgument, InvalidScope, StoreClosed
from telha_queue.job import Exact
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.testing import START_US

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
OTHER = Scope.named("other")


@pytest.fixture
def spy(engine):
    return WaitSpy(engine)


class SilentClock:
    """A manual clock that, unlike ManualClock, does not wake waiters when it advances."""

    def __init__(self):
        self.now_us = START_US

    def __call__(self):
        return self.now_us

    def advance(self, us):
        self.now_us += us


@pytest.fixture
def silent_clock():
    return SilentClock()


@pytest.fixture
def queue(spy, silent_clock):
    return Queue(spy, None, silent_clock)


@pytest.fixture
def assert_wakes(queue, spy):
    """assert_wakes(cause): assert that `cause` unblocks a waiter; return any StoreClosed errors the waiter got."""

    def run(cause, scope=ACME, kinds=None):
        ticket = queue.ready_ticket(scope)
        failures = []

        def wait():
            try:
                queue.wait_ready(scope, kinds, ticket, LONG_SECS)
            except StoreClosed as closed:
                failures.append(closed)

        waiter = threading.Thread(target=wait, daemon=True)
        waiter.start()
        assert spy.blocked.acquire(timeout=SOON_SECS)
        cause()
        waiter.join(SOON_SECS)
        assert not waiter.is_alive()
        return failures

    return run


def elapsed_secs(call):
    started = time.monotonic()
    call()
    return time.monotonic() - started


def test_enqueue_wakes_scoped_and_unscoped_waiters(queue, assert_wakes):
    assert assert_wakes(lambda: queue.enqueue(ACME, "embed")) == []
    assert assert_wakes(lambda: queue.enqueue(ACME, "embed"), scope=None, kinds="em") == []
    assert assert_wakes(lambda: queue.enqueue(ACME, "embed"), kinds=Exact("embed")) == []


def test_wake_unblocks_any_waiter(queue, assert_wakes):
    assert assert_wakes(queue.wake) == []
    assert assert_wakes(queue.wake, scope=None, kinds="nothing") == []


def test_close_interrupts_wait_ready(queue, spy, assert_wakes):
    # On PostgreSQL, the first wait returns as soon as the listener has connected, which would race with the closing.
    queue.wait_ready(ACME, None, queue.ready_ticket(ACME), 0.2)
    assert spy.blocked.acquire(blocking=False)
    assert [type(failure) for failure in assert_wakes(queue.close)] == [StoreClosed]
    for call in (lambda: queue.ready_ticket(ACME), lambda: queue.wait_ready(ACME, None, 0, 0)):
        with pytest.raises(StoreClosed):
            call()
    queue.wake()


def test_wakeup_after_ticket_is_not_missed(queue):
    for cause in (lambda: queue.enqueue(ACME, "embed"), queue.wake):
        ticket = queue.ready_ticket(ACME)
        cause()
        assert queue.ready_ticket(ACME) > ticket
        assert elapsed_secs(lambda ticket=ticket: queue.wait_ready(ACME, None, ticket, LONG_SECS)) < SOON_SECS


def test_wait_ready_times_out(queue):
    waits_secs = (elapsed_secs(lambda: queue.wait_ready(ACME, None, queue.ready_ticket(ACME), 0.05)) for _ in range(5))
    assert any(0.05 <= secs < SOON_SECS for secs in waits_secs)  # a wait may return spuriously


def test_wait_ready_is_bounded_by_next_due_time(queue, spy, silent_clock):
    queue.enqueue(OTHER, "embed", delay_secs=0.001)
    queue.enqueue(ACME, "embed", delay_secs=0.05)
    ticket = queue.ready_ticket(ACME)
    silent_clock.advance(us=20_000)
    queue.wait_ready(ACME, None, ticket, LONG_SECS)
    assert spy.timeouts_us == [30_000]


def test_next_due_is_relative_to_ticket_time(queue, silent_clock):
    assert queue.next_due(ACME, None, queue.ready_ticket(ACME)) is None
    for secs in (5, 3):
        queue.enqueue(ACME, "embed", delay_secs=secs)
    ticket = queue.ready_ticket(ACME)
    silent_clock.advance(us=4_000_000)
    assert queue.next_due(ACME, None, ticket) == START_US + 3_000_000
    assert queue.next_due(ACME, "other", ticket) is None


@pytest.mark.parametrize("scope", [ACME, None], ids=["one scope", "any scope"])
def test_job_due_after_poll_is_not_missed(queue, silent_clock, scope):
    queue.enqueue(ACME, "embed", delay_secs=1)
    ticket = queue.ready_ticket(scope)
    assert queue.lease_many(scope, 1, worker_id="w") == []
    silent_clock.advance(us=1_000_000)
    assert elapsed_secs(lambda: queue.wait_ready(scope, None, ticket, LONG_SECS)) < SOON_SECS
    assert len(queue.lease_many(scope, 1, worker_id="w")) == 1


@pytest.mark.parametrize("scope", [ACME, None], ids=["one scope", "any scope"])
def test_job_promoted_by_another_poll_is_not_missed(queue, silent_clock, scope):
    for _ in range(2):
        queue.enqueue(ACME, "embed", delay_secs=1)
    ticket = queue.ready_ticket(scope)
    assert queue.lease_many(scope, 1, worker_id="w") == []
    silent_clock.advance(us=1_000_000)
    assert len(queue.lease_many(scope, 1, worker_id="another")) == 1
    assert elapsed_secs(lambda: queue.wait_ready(scope, None, ticket, LONG_SECS)) < SOON_SECS
    assert len(queue.lease_many(scope, 1, worker_id="w")) == 1


def test_wait_ready_rejects_invalid_arguments(queue):
    for bad in (-1, 2**127, True, 1.0, None, "1"):
        with pytest.raises(InvalidArgument):
            queue.wait_ready(ACME, None, bad, 0)
    for bad in (-1, float("nan"), True, None):
        with pytest.raises(InvalidArgument):
            queue.wait_ready(ACME, None, 0, bad)
    with pytest.raises(InvalidArgument):
        queue.wait_ready(ACME, 5, 0, 0)
    for call in (queue.ready_ticket, lambda bad: queue.wait_ready(bad, None, 0, 0)):
        with pytest.raises(InvalidScope):
            call("acme")


@pytest.mark.parametrize("method", ["next_due", "wait_ready"])
def test_ticket_from_the_future_does_not_advance_the_clock(queue, method):
    queue.set_limit("slots", by="scope", running=5)
    queue.enqueue(ACME, "embed", delay_secs=60)
    expiring = queue.enqueue(OTHER, "embed", expires_secs=60)
    ticket = queue.ready_ticket(ACME) + (3_600_000_000 << 64)
    if method == "next_due":
        assert queue.next_due(ACME, None, ticket) == START_US + 60_000_000
    else:
        queue.wait_ready(ACME, None, ticket, 0)
    assert [job.job_id for job in queue.lease_many(None, 2, worker_id="w")] == [expiring.job_id]
