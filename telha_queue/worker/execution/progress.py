"""Buffers the progress of a running job. The `Reporter` writes it when it is due, or else the job's end does."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Sequence

from telha_queue._internal.locks import renew_in_forks
from telha_queue.errors import JobError, JobLocked, JobNotFound, LeaseConflict, StoreClosed
from telha_queue.job import JobRecord
from telha_queue.queue import Queue
from telha_queue.tasks.reporter import EARLY_SECS, Writing, existing_reporter, write_together
from telha_queue.transaction import WriteSet, progress_update

log = logging.getLogger("telha_queue.worker")

WRITE_INTERVAL_SECS = 1.0
"""Minimum time between two progress writes for one job."""
DELAY_SECS = 0.05
"""A report waits this long, so that a short job writes only its last."""
_OVERLAP_SECS = 0.1
"""How long the last reports wait for writes of earlier ones, which could otherwise overtake them."""

Update = tuple[float, str | None]


class ProgressBuffer:
    """The latest progress of one job. Thread-safe. A failed write never fails the handler, and is repeated."""

    __slots__ = (
        "_is_closed", "_is_failing", "_is_scheduled", "_latest", "_lock", "_next_write_at", "_record", "_settled",
        "is_held_up", "queue",
    )  # fmt: skip

    def __init__(self, queue: Queue, record: JobRecord) -> None:
        self.queue = queue
        self.is_held_up = False
        """Whether `write_last` has found the job locked, or an earlier report still on its way."""
        self._record = record
        self._lock = renew_in_forks(threading.Lock())
        """Held during a write."""
        self._latest: Update | None = None
        self._settled: Update | None = None
        """The last update that needs no further write."""
        self._next_write_at = 0.0
        self._is_scheduled = self._is_closed = False
        self._is_failing = False
        """Whether an error has been logged since the last write that succeeded."""

    @property
    def pending(self) -> Update | None:
        """The buffered update, if any. Does not block."""
        latest = self._latest
        return None if latest is self._settled else latest

    def report(self, update: Update) -> None:
        """Buffer an update. Blocks only in a fork of the handler, which may exit at any time and so writes at once."""
        self._latest = update
        if not self._schedule() and time.monotonic() >= self._next_write_at:
            self.flush()

    def _schedule(self) -> bool:
        """Returns False in a process that runs no worker."""
        if (reporter := existing_reporter(self.queue)) is None:
            return False
        if not (self._is_scheduled or self._is_closed):
            self._is_scheduled = True
            reporter.schedule(self, max(time.monotonic() + DELAY_SECS, self._next_write_at + EARLY_SECS))
        return True

    def close(self) -> None:
        """Schedule no further write. Does not block."""
        self._is_closed = True
        if self._is_scheduled and (reporter := existing_reporter(self.queue)) is not None:
            reporter.cancel(self)

    def flush(self) -> None:
        """Write the buffered update, if any, in this thread. Waits if the job is locked."""
        with self._lock:
            if (update := self.pending) is not None:
                try:
                    self.queue.progress(self._record, *update)
                except JobError as error:
                    self._on_written(update, error)
                else:
                    self._on_written(update, None)

    def writing(self, wait_until: float | None = None) -> Writing:
        """See `Buffer`. The write for the job's end passes a monotonic time until which to wait for an earlier one."""
        self._is_scheduled = False  # first, so that a concurrent report is either written here or scheduled
        if self._lock.acquire(blocking=False) or (wait_until and self._lock.acquire(timeout=_secs_until(wait_until))):
            try:
                error = None
                if (update := self.pending) is not None:
                    error = yield WriteSet([progress_update(self._record, *update)], {}, [], [])
                    self._on_written(update, error)
                is_held_up = isinstance(error, JobLocked)
            finally:
                self._lock.release()
        else:
            is_held_up = self.pending is not None
        if wait_until:
            self.is_held_up = is_held_up
        elif self.pending is not None:
            self._schedule()

    def _on_written(self, update: Update, error: BaseException | None) -> None:
        self._next_write_at = time.monotonic() + WRITE_INTERVAL_SECS
        if error is None or isinstance(error, (LeaseConflict, JobNotFound, StoreClosed)):
            self._settled = update  # the handler learns of a lost lease through `job.lost`
            self._is_failing = False
        elif not (self._is_failing or isinstance(error, JobLocked)):
            self._is_failing = True
            log.warning("job %s: could not write progress: %s", self._record.job_id, error)


def write_last(buffers: Sequence[ProgressBuffer]) -> None:
    """Write the updates of jobs whose outcomes follow, and set each `is_held_up`."""
    wait_until = time.monotonic() + _OVERLAP_SECS
    write_together(buffers[0].queue, [buffer.writing(wait_until) for buffer in buffers])


def _secs_until(monotonic_time: float) -> float:
    return max(monotonic_time - time.monotonic(), 0)
