"""Runs the health checks for a server's callers, and caches the dashboard's warnings."""

from __future__ import annotations

import threading
from collections.abc import Callable, Collection, Sequence

from telha_queue.doctor.checks import CHECKS, diagnose
from telha_queue.doctor.hosts import host_of
from telha_queue.doctor.results import WARNING, Result
from telha_queue.queue import Queue
from telha_queue.scope import Scope

CACHE_US = 10_000_000
_OVERVIEW_CHECKS = [name for name in CHECKS if name not in ("workers", "dead_jobs", "schedules")]
"""The dashboard shows the others' subjects itself, with links."""

Scopes = frozenset[Scope] | None


class Doctor:
    """The checks of one served queue. Thread-safe."""

    def __init__(self, queue: Queue, has_tokens: Callable[[], bool] = lambda: False) -> None:
        self._queue = queue
        self._has_tokens = has_tokens
        self.addresses: Callable[[], Sequence[str]] = lambda: ()
        """Returns the addresses that need no token while the queue has none."""
        self._lock = threading.Lock()
        self._cache: dict[Scopes, tuple[int, list[Result]]] = {}

    def diagnose(self, scopes: Scopes, names: Collection[str] = CHECKS) -> list[Result]:
        """Run the checks for a caller with these scopes."""
        return diagnose(host_of(self._queue, self._has_tokens, self.addresses()), scopes, names)

    def warnings(self, scopes: Scopes) -> list[Result]:
        """Return the overview's warnings, which may be `CACHE_US` old."""
        now_us = self._queue.now_us()
        with self._lock:
            self._cache = {key: entry for key, entry in self._cache.items() if now_us < entry[0]}
            entry = self._cache.get(scopes)
        if entry is None:  # without the lock, so that a slow database does not make requests wait in turn
            found = [result for result in self.diagnose(scopes, _OVERVIEW_CHECKS) if result.status == WARNING]
            with self._lock:
                entry = self._cache[scopes] = now_us + CACHE_US, found
        return entry[1]
