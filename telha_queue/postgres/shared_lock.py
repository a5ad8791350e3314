"""Holds the lock of a blocking psycopg connection for the async calls that are using it."""

from __future__ import annotations

import threading
from typing import Any
from weakref import WeakKeyDictionary

import psycopg


class SharedLock:
    """The first call to join takes the connection's lock, and the last to leave releases it, in any thread."""

    def __init__(self, lock: threading.Lock) -> None:
        self.turn = threading.Lock()
        """Held by the call that is running statements."""
        self._lock = lock
        self._mutex = threading.Lock()
        self._calls: set[object] = set()

    @staticmethod
    def of(connection: psycopg.Connection[Any]) -> SharedLock:
        """Return a connection's instance."""
        return _locks.setdefault(connection, SharedLock(connection.lock))

    def try_join(self, call: object) -> bool:
        """Add a call, unless the application holds the lock. Does not block."""
        with self._mutex:
            if not self._calls and not self._lock.acquire(blocking=False):
                return False
            self._calls.add(call)
            return True

    def leave(self, call: object) -> None:
        """Remove a call. Idempotent."""
        with self._mutex:
            if self._calls == {call}:
                self._lock.release()
            self._calls.discard(call)


_locks: WeakKeyDictionary[psycopg.Connection[Any], SharedLock] = WeakKeyDictionary()
