"""Limits how often a handler's progress is written to the queue."""

from __future__ import annotations

import logging
import threading
import time

from telha_queue.errors import JobError, LeaseConflict
from telha_queue.job import JobRecord
from telha_queue.queue import Queue

log = logging.getLogger("telha_queue.worker")

WRITE_INTERVAL_SECS = 1.0
"""Minimum time between two progress writes for one job."""


class ProgressThrottle:
    """Throttles the progress updates of one job. Thread-safe.

    Within the interval after a write, only the latest update is buffered. A failed write never fails the handler: the
    update stays buffered until the next `report` or `flush`.
    """

    __slots__ = ("_lock", "_next_write_at", "_pending", "_queue", "_record")

    def __init__(self, queue: Queue, record: JobRecord) -> None:
        self._queue = queue
        self._record = record
        self._lock = threading.Lock()
        self._pending: tuple[float, str | None] | None = None
        self._next_write_at = 0.0

    def report(self, fraction: float, text: str | None) -> None:
        """Write the update if the interval has passed; otherwise buffer it."""
        with self._lock:
            self._pending = fraction, text
            if time.monotonic() >= self._next_write_at:
                self._write(*self._pending)

    def flush(self) -> None:
        """Write the buffered update, if any."""
        with self._lock:
            if self._pending is not None:
                self._write(*self._pending)

    def _write(self, fraction: float, text: str | None) -> None:
        self._next_write_at = time.monotonic() + WRITE_INTERVAL_SECS
        try:
            self._queue.progress(self._record, fraction, text)
        except LeaseConflict:
            self._pending = None  # it can never be written; the handler finds out through `job.lost`
        except JobError as error:
            log.warning("job %s: could not write progress: %s", self._record.job_id, error)
        else:
            self._pending = None
