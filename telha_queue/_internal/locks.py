"""Synchronization primitives that an exception from a signal handler, such as KeyboardInterrupt, cannot leave locked.

`threading.Condition` takes and releases its lock in Python methods, where such an exception can arrive between the lock
and the `with` block. The interpreter leaves no such gap around a lock's own methods.
"""

from __future__ import annotations

import threading
from collections.abc import Callable
from operator import attrgetter
from typing import TYPE_CHECKING


class Condition(threading.Condition):
    """A condition variable that the application's main thread may use."""

    if not TYPE_CHECKING:
        __enter__ = property(attrgetter("_lock.__enter__"))
        __exit__ = property(attrgetter("_lock.__exit__"))


def call_locked(lock: threading.Lock, timeout_secs: float, function: Callable[[], object]) -> None:
    """Call a function under a lock, unless the lock is not free in time."""
    acquired: list[bool] = []
    try:
        # One native call both takes the lock and records that, so no signal handler can run in between.
        acquired.extend(map(lock.acquire, [timeout_secs > 0], [timeout_secs or -1]))
        if acquired[0]:
            function()
    finally:
        if acquired == [True]:
            lock.release()


def new_event() -> threading.Event:
    """Return an event that the application's main thread may use."""
    event = threading.Event()
    if hasattr(event, "_cond"):  # gevent's replacement has no lock
        event._cond = Condition()
    return event
