"""The worker's state for one job, from the lease until the outcome is written."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Sequence
from contextlib import suppress
from typing import Self

from telha_queue._internal._worker import Phase, RunningJobBase
from telha_queue._internal.locks import renew_in_forks
from telha_queue.errors import JobError, LeaseConflict
from telha_queue.facade.running_jobs import RevocableJob, confirm_lease
from telha_queue.job import JobRecord, LeaseStatus
from telha_queue.keeper import Held
from telha_queue.queue import Queue
from telha_queue.tasks.job import Job
from telha_queue.tasks.outcome import Outcome
from telha_queue.tasks.task import AnyTask
from telha_queue.worker.lanes import Share

log = logging.getLogger("telha_queue.worker")

WRITE_INTERVAL_SECS = 1.0
"""Minimum time between two progress writes for one job."""
_BACKGROUND_WAIT_SECS = 0.25
"""Long enough that a report is normally stored when its call returns, even if another thread writes it."""


class RunningJob(RunningJobBase, Job, RevocableJob):
    """A leased job with its task and execution state. It is also the `Job` that the handler receives.

    Its attributes must not refer back to it: a cycle would keep each payload in memory until a garbage collection.
    """

    __slots__ = ()

    task: AnyTask
    held: Held
    share: Share
    outcome: Outcome
    write_result: JobRecord | JobError | None

    def __copy__(self) -> Self:
        return self

    @property
    def jobs(self) -> Sequence[RunningJob]:
        """The jobs that share this slot: only this one, unless it is a `RunningBatch`."""
        return (self,)

    @property
    def is_waiting(self) -> bool:
        """True until the job is started or has an outcome."""
        return not (self.started_ns or self.has_outcome)

    @property
    def _is_running(self) -> bool:
        return self.phase is not Phase.FINISHING and not self._has_written_outcome

    def _confirm_lease(self) -> bool:
        return confirm_lease(self.queue, self.record)

    def end_lease(self, status: LeaseStatus) -> None:
        """Notify the handler that its lease has ended."""
        if status in ("cancelled", "missing"):  # a running job must be cancelled before it can be purged
            self.is_cancelled = True
        self.lost.set("cancelled" if status == "cancelled" else "lost")

    def _mark_lost(self) -> None:
        """Notify the handler of a lost lease, after reading why it ended."""
        if self.lost:
            return
        status: LeaseStatus = "lost"
        with suppress(JobError):
            [status] = self.queue.check_leases([self.record])
        self.end_lease(status)

    def _report_progress(self, update: tuple[float, str | None] | None) -> None:
        self.held.progress()
        self.has_progress, self.progressed_at = True, time.monotonic()
        if update is not None:
            self._progress_throttle().report(*update)

    def _progress_throttle(self) -> ProgressThrottle:
        if self._throttle is None:
            self._throttle = ProgressThrottle(self.queue, self.record)
        throttle: ProgressThrottle = self._throttle
        return throttle

    def _buffered_progress(self) -> tuple[float, str | None] | None:
        return self._progress_throttle().pending

    def _stop_waiting_for_progress(self) -> None:
        self._progress_throttle().writes_in_background = True

    def _flush_progress(self) -> None:
        if self._throttle is not None and not self._has_written_outcome:
            self._throttle.flush()


class ProgressThrottle:
    """Throttles the progress updates of one job. Thread-safe.

    Within the interval after a write, only the latest update is buffered. A failed write never fails the handler: the
    update stays buffered until the next `report` or `flush`.
    """

    __slots__ = (
        "_background", "_latest", "_lock", "_next_write_at", "_queue", "_record", "_settled", "writes_in_background",
    )  # fmt: skip

    def __init__(self, queue: Queue, record: JobRecord) -> None:
        self.writes_in_background = False
        """Whether `report` leaves its write to another thread, and waits for it only briefly."""
        self._queue = queue
        self._record = record
        self._lock = renew_in_forks(threading.Lock())
        """Held during a write."""
        self._latest: tuple[float, str | None] | None = None
        self._settled: tuple[float, str | None] | None = None
        """The last update that needs no further write."""
        self._next_write_at = 0.0
        self._background: threading.Thread | None = None

    @property
    def pending(self) -> tuple[float, str | None] | None:
        """The buffered update, if any. Does not block."""
        latest = self._latest
        return None if latest is self._settled else latest

    def report(self, fraction: float, text: str | None) -> None:
        """Write the update if the interval has passed; otherwise buffer it."""
        self._latest = fraction, text
        if not self.writes_in_background:
            self._write_if_due()
        elif time.monotonic() >= self._next_write_at and not (self._background and self._background.is_alive()):
            thread = self._background = threading.Thread(target=self._write_if_due, name="telha-progress", daemon=True)
            with suppress(RuntimeError):  # out of threads, so the update stays buffered
                thread.start()
                thread.join(_BACKGROUND_WAIT_SECS)

    def flush(self) -> None:
        """Write the buffered update, if any."""
        with self._lock:
            self._write()

    def _write_if_due(self) -> None:
        with self._lock:
            if time.monotonic() >= self._next_write_at:
                self._write()

    def _write(self) -> None:
        if (update := self.pending) is None:
            return
        self._next_write_at = time.monotonic() + WRITE_INTERVAL_SECS
        try:
            self._queue.progress(self._record, *update)
        except LeaseConflict:
            self._settled = update  # it can never be written; the handler finds out through `job.lost`
        except JobError as error:
            log.warning("job %s: could not write progress: %s", self._record.job_id, error)
        else:
            self._settled = update
