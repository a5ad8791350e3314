"""Latency from enqueue to a waiting thread's lease, relative to a plain condition-variable handoff."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable
from statistics import median

from bench.load import KIND, SCOPE, WORKER, Measurement, Options, format_secs, pause, temporary_queue

BLOCK_DELAY_SECS = 0.002
"""Delay that gives the waiting thread time to block."""


class Handoff:
    """A single-slot handoff between two Python threads."""

    def __init__(self) -> None:
        self._changed = threading.Condition()
        self._value: object = None

    def put(self) -> None:
        """Fill the slot and wake the waiting thread."""
        with self._changed:
            self._value = object()
            self._changed.notify()

    def take(self) -> object:
        """Block until the slot is filled, then empty it."""
        with self._changed:
            while self._value is None:
                self._changed.wait()
            value, self._value = self._value, None
            return value


def run(options: Options) -> list[Measurement]:
    """Alternate between the two handoffs. The waiter is not the main thread, which would also poll for Ctrl-C."""
    rounds = options.size(20, 8)
    queue_secs: list[float] = []
    handoff_secs: list[float] = []
    handoff = Handoff()
    with temporary_queue(options) as queue:
        for _ in range(rounds):
            handoff_secs += _latencies(handoff.put, handoff.take)
            queue_secs += _latencies(
                lambda: queue.enqueue(SCOPE, KIND), lambda: queue.lease_next(SCOPE, worker_id=WORKER, wait_secs=10)
            )
    ratio = median(queue_secs) / median(handoff_secs)
    detail = (
        f"{format_secs(median(queue_secs))} vs {format_secs(median(handoff_secs))} "
        f"(threading.Condition), medians of {len(queue_secs)}"
    )
    return [Measurement("wake-up: enqueue to lease returned in another thread", ratio, detail=detail)]


def _latencies(put: Callable[[], object], take: Callable[[], object], n: int = 50) -> list[float]:
    receive_times: list[float] = []
    waiting = threading.Semaphore(0)

    def waiter() -> None:
        for _ in range(n):
            waiting.release()
            assert take() is not None
            receive_times.append(time.perf_counter())

    thread = threading.Thread(target=waiter)
    thread.start()
    send_times = []
    for _ in range(n):
        waiting.acquire()
        pause(BLOCK_DELAY_SECS)
        send_times.append(time.perf_counter())
        put()
    thread.join()
    return [after - before for before, after in zip(send_times, receive_times, strict=True)]
