"""Synchronization primitives that an exception from a signal handler, such as KeyboardInterrupt, cannot leave locked.

`threading.Condition` takes and releases its lock in Python methods, where such an exception can arrive between the lock
and the `with` block. The interpreter leaves no such gap around a lock's own methods.
"""

from __future__ import annotations

import threading
from operator import attrgetter
from typing import TYPE_CHECKING


class Condition(threading.Condition):
    """A condition variable that the application's main thread may use."""

    if not TYPE_CHECKING:
        __enter__ = property(attrgetter("_lock.__enter__"))
        __exit__ = property(attrgetter("_lock.__exit__"))


def new_event() -> threading.Event:
    """Return an event that the application's main thread may use."""
    event = threading.Event()
    vars(event)["_cond"] = Condition()
    return event
