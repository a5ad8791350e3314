"""The rows of the jobs that an engine has leased, so that fenced operations need no read."""

from __future__ import annotations

import threading
from collections.abc import Iterable

from telha_queue.engines.postgres.rows import Row

MAX_BYTES = 32 * 1024 * 1024
_ROW_OVERHEAD_BYTES = 1024


class LeaseCache:
    """A bounded, thread-safe cache. A row may be out of date: every write checks the version."""

    def __init__(self, max_bytes: int = MAX_BYTES) -> None:
        self.rows: dict[bytes, Row] = {}
        """The rows by id, least recently stored first. Lookups need no lock."""
        self._lock = threading.RLock()  # a signal handler may use the queue
        self._max_bytes = max_bytes
        self._added_bytes = 0

    def update(self, leased: Iterable[Row], ended: Iterable[bytes] = ()) -> None:
        """Store the leased rows and forget the jobs whose ids are in `ended`."""
        with self._lock:
            rows = self.rows
            for job_id in ended:
                rows.pop(job_id, None)
            for row in leased:
                rows.pop(row.id, None)
                rows[row.id] = row
                self._added_bytes += row.size + _ROW_OVERHEAD_BYTES
            if self._added_bytes > self._max_bytes // 2:
                self._evict()

    def _evict(self) -> None:
        """Keep the newest rows that fit in half of the limit. The other half is for rows added until the next call."""
        self._added_bytes = kept_bytes = 0
        for row in reversed(list(self.rows.values())):
            kept_bytes += row.size + _ROW_OVERHEAD_BYTES
            if kept_bytes > self._max_bytes // 2:
                self.rows.pop(row.id, None)
