"""Limits concurrent blocking calls and streams, each of which occupies a thread or a connection."""

from __future__ import annotations

import threading
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager

from telha_queue.errors import TooBusy

_RESERVE_DIVISOR = 8


class WaitLimiter:
    """A fixed number of slots for blocking calls. Thread-safe.

    The last eighth is reserved for principals that hold fewer than an eighth, so no principal can take every slot.
    """

    def __init__(self, limit: int) -> None:
        self._limit = limit
        self._reserved = limit // _RESERVE_DIVISOR
        self._lock = threading.Lock()
        self._by_name: Counter[str] = Counter()

    @contextmanager
    def slot(self, name: str) -> Iterator[None]:
        """Hold a slot for the named principal. Raises TooBusy."""
        with self._lock:
            free = self._limit - self._by_name.total()
            if free <= 0 or (free <= self._reserved <= self._by_name[name]):
                raise TooBusy(f"{self._limit - free} calls are waiting, {self._by_name[name]} of them yours")
            self._by_name[name] += 1
        try:
            yield
        finally:
            with self._lock:
                self._by_name[name] -= 1
                if not self._by_name[name]:
                    del self._by_name[name]
