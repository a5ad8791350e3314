"""The worker's state for one job, from the lease until the outcome is written."""

from __future__ import annotations

import time
from collections.abc import Sequence
from contextlib import suppress
from typing import Self

from telha_queue._internal._worker import Phase, RunningJobBase
from telha_queue.errors import JobError
from telha_queue.facade.running_jobs import RevocableJob, confirm_lease
from telha_queue.job import JobRecord, LeaseStatus
from telha_queue.keeper import Held
from telha_queue.tasks.job import Job
from telha_queue.tasks.outcome import Outcome
from telha_queue.tasks.task import AnyTask
from telha_queue.worker.execution.progress import ProgressBuffer
from telha_queue.worker.lanes import Share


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
            self._progress_buffer().report(update)

    def _progress_buffer(self) -> ProgressBuffer:
        if self._progress is None:
            self._progress = ProgressBuffer(self.queue, self.record)
        buffer: ProgressBuffer = self._progress
        return buffer

    def _buffered_progress(self) -> tuple[float, str | None] | None:
        return None if self._progress is None else self._progress_buffer().pending

    def _flush_progress(self) -> None:
        if self._progress is not None and not self._has_written_outcome:
            self._progress.flush()
