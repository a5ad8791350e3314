"""Notifies handlers of cancellations, which a lease renewal would reveal only after a third of the TTL."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Sequence
from contextlib import suppress

from telha_queue._internal._worker import Phase
from telha_queue.config import MAX_CHECKED_LEASES
from telha_queue.errors import JobError
from telha_queue.queue import Queue
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.slots import Slots

INTERVAL_SECS = 0.5
MIN_RUN_SECS = 0.4
"""Shorter jobs cause no read."""


class CancellationWatcher:
    """A thread that checks the leases of all running jobs in one read. `interrupt` stops a holder's handler."""

    def __init__(self, queue: Queue, slots: Slots, interrupt: Callable[[RunningJob], None]) -> None:
        self._queue = queue
        self._slots = slots
        self._interrupt = interrupt
        self._stopping = threading.Event()
        self._thread = threading.Thread(target=self._run, name="telha-cancellations", daemon=True)

    def start(self) -> None:
        with suppress(RuntimeError):  # out of threads; renewals still set `job.lost`
            self._thread.start()

    def stop(self) -> None:
        """End the thread, without waiting."""
        self._stopping.set()

    def _run(self) -> None:
        while not self._stopping.wait(INTERVAL_SECS):
            with suppress(JobError, MemoryError):  # the poller reports outages
                self._check()

    def _check(self) -> None:
        holders = [holder for holder in self._slots.running() if holder.phase is not Phase.FINISHING]
        jobs = [job for holder in holders for job in _unfinished(holder) if _needs_check(job)]
        if jobs:
            self._read(sorted(jobs, key=lambda job: job.checked_at)[:MAX_CHECKED_LEASES])
        for holder in holders:
            if holder.task.limits.on_cancel == "interrupt" and not holder.is_interrupted:
                unfinished = _unfinished(holder)
                if unfinished and all(job.is_cancelled for job in unfinished):
                    self._interrupt(holder)

    def _read(self, jobs: Sequence[RunningJob]) -> None:
        now, now_us = time.monotonic(), self._queue._now_us()
        statuses = self._queue.check_leases([job.record for job in jobs])
        for job, status in zip(jobs, statuses, strict=True):
            job.checked_at = now
            if status == "held":
                job._confirmed_us = now_us
            # "lost" is left to the renewal, because the handler may have just finished the job itself.
            if status == "cancelled" or (status == "missing" and _unfinished(job)):
                job.end_lease(status)


def _needs_check(job: RunningJob) -> bool:
    # A lease also counts as "lost" if the reason could not be read, which must not prevent the interruption.
    is_known = job.is_cancelled if job.task.limits.on_cancel == "interrupt" else job.lost
    return bool(job.started_ns) and not is_known and job.running_secs() >= MIN_RUN_SECS


def _unfinished(holder: RunningJob) -> list[RunningJob]:
    return [job for job in holder.jobs if not job._has_written_outcome and job.phase is not Phase.FINISHING]
