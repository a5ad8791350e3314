"""Locking and waiting for the memory engine."""

from __future__ import annotations

import threading
import time
from _signal import getsignal, signal  # type: ignore[import-not-found]  # 10x faster per call than `signal`
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from signal import SIGINT
from types import FrameType

from telha_queue._internal.locks import Condition
from telha_queue.errors import StoreClosed

_SIGNAL_CHECK_SECS = 0.05
"""Longest uninterrupted sleep of the main thread, the only thread that runs signal handlers."""


class Monitor:
    """A reentrant lock and the two counters that waiters watch. All scopes, kinds and jobs share them."""

    def __init__(self) -> None:
        self._condition = Condition()
        self._is_open = True
        self.ready_count = 0
        """Increases whenever a job becomes pending, even if it is delayed, or a limit may allow another lease."""
        self.finished_count = 0
        """Increases whenever a job becomes completed or dead."""

    @contextmanager
    def locked(self) -> Iterator[None]:
        """Hold the lock. Raises StoreClosed if the engine is closed."""
        with _defer_sigint(), self._condition:
            self._require_open()
            yield

    @contextmanager
    def closing(self) -> Iterator[None]:
        """Hold the lock, mark the engine closed and wake all waiters. Idempotent."""
        with _defer_sigint(), self._condition:
            self._is_open = False
            self._condition.notify_all()
            yield

    def wait_while(self, predicate: Callable[[], bool], timeout_us: int) -> None:
        """Block until `predicate` is false or the timeout expires. Raises StoreClosed."""
        deadline = time.monotonic() + timeout_us / 1_000_000
        is_main = threading.current_thread() is threading.main_thread()
        max_sleep_secs = _SIGNAL_CHECK_SECS if is_main else threading.TIMEOUT_MAX
        with self._condition:
            self._require_open()
            while predicate():
                remaining_secs = deadline - time.monotonic()
                if remaining_secs <= 0:
                    return
                self._condition.wait(min(remaining_secs, max_sleep_secs))
                self._require_open()

    def wake(self) -> None:
        """Wake all waiters. Allowed after close, because a manual clock may outlive the engine."""
        with self._condition:
            self.notify_ready()
            self.notify_finished()

    # The remaining methods require the lock.

    def notify_ready(self) -> None:
        self.ready_count += 1
        self._condition.notify_all()

    def notify_finished(self) -> None:
        self.finished_count += 1
        self._condition.notify_all()

    def _require_open(self) -> None:
        if not self._is_open:
            raise StoreClosed


@contextmanager
def _defer_sigint() -> Iterator[None]:
    """Delay the SIGINT handler until the block ends, so that Ctrl-C cannot leave an operation half applied.

    Compiled operations behave the same way, because Python runs handlers only between bytecodes.
    """
    handler = getsignal(SIGINT) if threading.current_thread() is threading.main_thread() else None
    if not callable(handler):
        yield
        return
    received: list[tuple[int, FrameType | None]] = []
    signal(SIGINT, lambda number, frame: received.append((number, frame)))
    try:
        yield
    finally:
        signal(SIGINT, handler)
        if received:
            handler(*received[0])
