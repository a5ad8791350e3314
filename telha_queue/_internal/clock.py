"""The queue's clock, which never goes backwards even if the wall clock does."""

from __future__ import annotations

import time
from collections.abc import Callable

from telha_queue._internal._facade import GuardedClock
from telha_queue.errors import StoreForked

__all__ = ["MAX_TIME_US", "Clock", "ForkedClock", "GuardedClock", "monotonic_us"]

Clock = Callable[[], int]
"""Returns microseconds since the Unix epoch."""

MAX_TIME_US = 2**63 - 1


def monotonic_us() -> int:
    """Return the monotonic clock in microseconds."""
    return time.monotonic_ns() // 1000


class ForkedClock(GuardedClock):
    """Replaces the clock in a forked child. Operations read the clock first, so they all raise StoreForked."""

    __slots__ = ()

    def __call__(self) -> int:
        raise StoreForked(
            "this process was forked from one that had a queue open; a queue belongs to one process unless it is "
            "opened with shared=True: open it that way, or run workers as threads"
        )
