"""A cache of recent replies by call id, which makes retries safe.

After a connection failure, a client cannot know whether its call ran, so it retries with the same id. The retry gets
the reply of the first attempt, waiting for it if necessary.
"""

from __future__ import annotations

import threading
import time
from collections import OrderedDict
from collections.abc import Callable
from typing import Any, NamedTuple

from telha_queue.errors import JobError, StorageError
from telha_queue.wire.status_codes import error_of, problem_of

MAX_ENTRIES = 10_000
MAX_BYTES = 64 * 1024 * 1024

CallId = tuple[str, str]
"""The principal's name and the client's call id."""


class _Entry(NamedTuple):
    """An encoded reply or error. Caching the exception itself would keep the request alive through its traceback."""

    reply: bytes
    problem: Any = None

    @property
    def size_bytes(self) -> int:
        """The size counted against MAX_BYTES."""
        return len(self.reply) + (0 if self.problem is None else self.problem.ByteSize())


class ReplyCache:
    """A bounded cache that evicts the oldest replies first. Thread-safe."""

    def __init__(self) -> None:
        self._changed = threading.Condition()
        self._in_flight: set[CallId] = set()
        self._entries: OrderedDict[CallId, tuple[float, _Entry]] = OrderedDict()
        """Each finished call's arrival time and result."""
        self._bytes = 0
        self._evicted_until = 0.0
        """The latest arrival time of any evicted call."""

    def run_once(self, call_id: CallId, first_attempt_at: float | None, execute: Callable[[], bytes]) -> bytes:
        """Run `execute` at most once per id, and return or raise the result of that run.

        For a retry, `first_attempt_at` is the monotonic time of the first attempt. Raises StorageError with outcome
        "unknown" if that attempt's reply may have been evicted.
        """
        arrived_at = time.monotonic()
        with self._changed:
            while call_id in self._in_flight:
                self._changed.wait()
            cached = self._entries.get(call_id)
            if cached is None:
                if first_attempt_at is not None and first_attempt_at <= self._evicted_until:
                    raise StorageError("the retry came too late to determine whether the call ran", outcome="unknown")
                self._in_flight.add(call_id)
        if cached is not None:
            _, entry = cached
            if entry.problem is not None:
                raise error_of(entry.problem)
            return entry.reply
        try:
            reply = execute()
        except BaseException as error:
            client_error = error if isinstance(error, JobError) else JobError("internal server error")
            self._store(call_id, arrived_at, _Entry(b"", problem_of(client_error)))
            raise
        self._store(call_id, arrived_at, _Entry(reply))
        return reply

    def forget(self, call_id: CallId) -> None:
        """Drop a reply that the client is known to have received."""
        with self._changed:
            _, entry = self._entries.pop(call_id, (0, None))
            if entry is not None:
                self._bytes -= entry.size_bytes

    def _store(self, call_id: CallId, arrived_at: float, entry: _Entry) -> None:
        """Store a result, wake retries that wait for it, and evict old entries."""
        with self._changed:
            self._in_flight.discard(call_id)
            self._changed.notify_all()
            self._entries[call_id] = arrived_at, entry
            self._bytes += entry.size_bytes
            while len(self._entries) > MAX_ENTRIES or self._bytes > MAX_BYTES:
                _, (arrived_at, oldest) = self._entries.popitem(last=False)
                self._evicted_until = max(self._evicted_until, arrived_at)
                self._bytes -= oldest.size_bytes
