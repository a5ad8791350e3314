"""The rows of the jobs that an engine has leased, so that fenced operations need no read."""

from __future__ import annotations

import threading
from collections import OrderedDict
from collections.abc import Iterable

from telha_queue.engines.postgres.rows import Row

MAX_BYTES = 32 * 1024 * 1024
_ROW_OVERHEAD_BYTES = 1024


class LeaseCache:
    """A bounded, thread-safe cache. A row may be out of date: every write checks the version."""

    def __init__(self, max_bytes: int = MAX_BYTES) -> None:
        self._lock = threading.Lock()
        self._rows: OrderedDict[bytes, tuple[Row, int]] = OrderedDict()
        self._free_bytes = max_bytes

    def get(self, job_id: bytes) -> Row | None:
        entry = self._rows.get(job_id)
        return None if entry is None else entry[0]

    def update(self, leased: Iterable[Row], ended: Iterable[bytes] = ()) -> None:
        """Store the leased rows and forget the jobs whose ids are in `ended`. Evicts the least recently stored."""
        with self._lock:
            for job_id in ended:
                self._discard(job_id)
            for row in leased:
                self._discard(row.id)
                size = len(row.job.value) + _ROW_OVERHEAD_BYTES
                if row.job.payload_bytes > size:  # a record retains a separately stored payload once it is loaded
                    size += row.job.payload_bytes
                self._rows[row.id] = row, size
                self._free_bytes -= size
            while self._free_bytes < 0 and self._rows:
                self._discard(next(iter(self._rows)))

    def _discard(self, job_id: bytes) -> None:
        entry = self._rows.pop(job_id, None)
        if entry is not None:
            self._free_bytes += entry[1]
