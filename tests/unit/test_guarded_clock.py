"""GuardedClock never goes backwards and is safe to read from a signal handler."""

from __future__ import annotations

import signal
import threading
import time

import pytest

from telha_queue._internal.clock import GuardedClock
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.testing import START_US, ManualClock, memory_queue

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


class SignallingLock:
    """A lock wrapper that raises SIGUSR1 just after the first acquisition."""

    def __init__(self, lock):
        self._lock = lock
        self._armed = True

    def __enter__(self):
        self._lock.__enter__()
        if self._armed:
            self._armed = False
            signal.raise_signal(signal.SIGUSR1)

    def __exit__(self, *error):
        self._lock.__exit__(*error)


@pytest.fixture
def on_signal():
    """on_signal(number, call): install `call` as a signal handler for the duration of the test."""
    previous_handlers = {}

    def install(number, call):
        previous_handlers[number] = signal.signal(number, lambda *_: call())

    yield install
    for number, handler in previous_handlers.items():
        signal.signal(number, handler)


def test_clock_is_reentrant_from_signal_handler(on_signal):
    def signalling_clock():
        reading = manual()
        if not readings:
            signal.raise_signal(signal.SIGUSR1)
        return reading

    readings = []
    manual = ManualClock()
    guarded = GuardedClock(signalling_clock)
    on_signal(signal.SIGUSR1, lambda: (readings.append(None), manual.advance(secs=1), readings.append(guarded())))
    readings.append(guarded())
    assert readings[1:] == [START_US + 1_000_000] * 2  # The interrupted call's older reading is discarded.


def test_advance_to_never_goes_backwards():
    guarded = GuardedClock(ManualClock())
    assert guarded.advance_to(START_US + 9) == START_US + 9
    assert guarded.advance_to(START_US + 5) == START_US + 9


def test_signal_handler_can_enqueue_during_clock_read(on_signal):
    def signalling_clock():
        if not jobs:
            signal.raise_signal(signal.SIGUSR1)
        return START_US

    jobs = []
    queue = memory_queue(clock=signalling_clock)
    on_signal(signal.SIGUSR1, lambda: jobs.append(None) or jobs.append(queue.enqueue(ACME, "from the handler")))
    queue.enqueue(ACME, "embed")
    assert sorted(job.kind for job in queue.list(ACME)) == ["embed", "from the handler"]


def test_signal_handler_can_close_queue_during_start_reaper(on_signal):
    queue = memory_queue()
    queue._reaper_lock = SignallingLock(queue._reaper_lock)
    on_signal(signal.SIGUSR1, queue.close)
    reaper = queue.start_reaper()
    assert not reaper.wait_pass(beyond=0, timeout_secs=20)
    queue.close()


def test_clock_is_monotonic_under_frequent_signals(on_signal):
    guarded = GuardedClock()
    readings = []
    on_signal(signal.SIGALRM, lambda: readings.append(guarded()))
    signal.setitimer(signal.ITIMER_REAL, 1e-4, 1e-4)
    try:
        until_ns = time.monotonic_ns() + 200_000_000
        while time.monotonic_ns() < until_ns:
            reading = guarded()  # A handler may run between this call and the append.
            readings.append(reading)
            assert readings[-1] <= guarded()
    finally:
        signal.setitimer(signal.ITIMER_REAL, 0)
    assert guarded() >= max(readings)


def test_sub_microsecond_intervals_accumulate():
    now_ns = time.monotonic_ns()
    guarded = GuardedClock(start_us=START_US)
    started_us = guarded.at(0, now_ns + 10**9)  # The offset covers the time elapsed since construction.
    for _ in range(10_000):
        now_ns += 500
        guarded.at(0, now_ns + 10**9)
    assert guarded.at(0, now_ns + 10**9) == started_us + 5_000


def test_clock_saturates_at_max_time():
    guarded = GuardedClock(start_us=2**63 - 5)
    assert guarded.at(0, time.monotonic_ns() + 2**62) == 2**63 - 1
    assert guarded.at(0, 2**63 - 1) == 2**63 - 1


@pytest.mark.parametrize("bad", [5, "clock", START_US])
def test_queue_rejects_non_callable_clock(bad):
    with pytest.raises(TypeError, match="clock must be a callable that returns microseconds, not"):
        memory_queue(clock=bad)
    with pytest.raises(TypeError, match="clock must be a callable"):
        Queue.open("/nowhere", clock=bad)


def test_queue_rejects_wrong_engine_or_config_type(tmp_path):
    for path in ("queue", b"queue", tmp_path):
        with pytest.raises(TypeError, match=r"use Queue.open\(path\)"):
            Queue(path)
    for config in ({"durability": "os"}, "os", 5):
        directory = tmp_path / "queue"
        with pytest.raises(TypeError, match=f"config must be a QueueConfig, not {type(config).__name__}"):
            Queue.open(directory, config)
        assert not directory.exists()


def test_advance_to_does_not_add_idle_time():
    guarded = GuardedClock()
    threading.Event().wait(0.02)
    target_us = time.time_ns() // 1000 + 10**9
    started_ns = time.monotonic_ns()
    now_us = guarded.advance_to(target_us)
    assert target_us <= now_us <= target_us + (time.monotonic_ns() - started_ns) // 1000 + 1
