"""Synchronization primitives that neither a fork nor an exception from a signal handler can leave locked.

`threading.Condition` takes and releases its lock in Python methods, where an exception such as KeyboardInterrupt can
arrive between the lock and the `with` block. The interpreter leaves no such gap around a lock's own methods, except in
Python 3.14, where every `with` statement has one.
"""

from __future__ import annotations

import functools
import threading
from collections.abc import Callable
from operator import attrgetter
from typing import TYPE_CHECKING, Any, TypeVar
from weakref import WeakSet

from telha_queue._internal.platform import after_fork

L = TypeVar("L")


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


_renewed: WeakSet[Any] = WeakSet()


def renew_in_forks(lock: L) -> L:
    """Have forked children find a lock free, and return it. Code that holds it must not fork."""
    _renewed.add(lock)
    return lock


def renew(lock: object) -> None:
    """In a new fork, free a lock that another thread may have held."""
    if (reinitialize := getattr(lock, "_at_fork_reinit", None)) is not None:  # a green lock may lack it
        reinitialize()


def _renew_all() -> None:
    for lock in list(_renewed):
        renew(lock)


after_fork(_renew_all)

if TYPE_CHECKING:
    from functools import cached_property as cached_property
else:

    class cached_property(functools.cached_property):  # noqa: N801  # replaces the standard one
        """Takes no lock, as from Python 3.12. That of 3.11 serves all instances, and a fork can inherit it held."""

        def __get__(self, instance: object, owner: type | None = None) -> Any:
            if instance is None:
                return self
            return vars(instance).setdefault(self.attrname, self.func(instance))
