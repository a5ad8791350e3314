"""Reclaims the leases of dead workers on this machine, and lets them do the same for this one."""

from __future__ import annotations

import logging
import os
import threading
from collections.abc import Callable, Sequence
from contextlib import suppress

from telha_queue._internal.skip_locked import skipping_locked
from telha_queue.config import MAX_CHECKED_LEASES
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import JobError, JobLocked, JobNotFound, LeaseConflict, PermissionDenied, UnsupportedByEngine
from telha_queue.job import DeadJob, JobRecord, Lease
from telha_queue.queue import Queue
from telha_queue.reaper import log_dead
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.execution.stop_deadline import StopDeadline
from telha_queue.worker.leasing.lock_file import (
    DIRECTORY_VARIABLE,
    DeadWorker,
    LockDirectory,
    LockFile,
    read_dead_worker,
)
from telha_queue.worker.leasing.stop_reports import report_stop

log = logging.getLogger("telha_queue.worker")

INTERVAL_SECS = 1.0
_CAUSE_WAIT_SECS = 0.25
"""Time for a supervisor to record how its worker ended."""
_STOP_TIMEOUT_SECS = 1.0


class Reclaimer:
    """Owns the worker's lock file, and a thread that looks for those of dead workers. Does nothing before `open`."""

    def __init__(self, queue: Queue, reclaims_others: bool, on_reclaimed: Callable[[JobRecord], None] | None) -> None:
        self._queue = queue
        self._reclaims_others = reclaims_others
        self._on_reclaimed = on_reclaimed
        self._directory: LockDirectory | None = None
        self.lock_file: LockFile | None = None
        self._stopping = threading.Event()
        self._thread = threading.Thread(target=self._run, name="telha-reclaimer", daemon=True)

    def open(self, worker_id: str, all_jobs: Callable[[], Sequence[RunningJob]]) -> None:
        """Create the lock file, if that is possible."""
        try:
            self._directory = LockDirectory.open(self._queue)
            if self._directory is not None:
                self.lock_file = LockFile(self._directory, worker_id, all_jobs)
        except OSError as error:
            log.warning(
                "worker %s has no lock file, so after a crash its jobs wait for their leases to expire: %s; "
                "outside the queue directory, %s chooses the location",
                worker_id, error, DIRECTORY_VARIABLE,
            )  # fmt: skip

    def note_leased(self, jobs: Sequence[RunningJob]) -> None:
        if self.lock_file is not None:
            self.lock_file.add(jobs)

    def start(self) -> None:
        if self._directory is not None and self._reclaims_others:
            with suppress(RuntimeError):  # out of threads; the reaper remains
                self._thread.start()

    def stop(self, deadline: StopDeadline, *, has_leases: bool) -> None:
        """End the thread. A worker that has leases keeps its lock, because their handlers may still be running."""
        self._stopping.set()
        if self.lock_file is not None and not has_leases:
            self.lock_file.remove()
        deadline.join(self._thread, _STOP_TIMEOUT_SECS)

    def _run(self) -> None:
        assert self._directory is not None
        with suppress(OSError):
            self._directory.remove_stale()
        while True:  # even a worker that stops at once makes one pass
            with suppress(OSError, MemoryError):
                self._reclaim_all(self._directory)
            if self._stopping.wait(INTERVAL_SECS):
                return

    def _reclaim_all(self, directory: LockDirectory) -> None:
        for count, file in enumerate(directory.unlocked_files()):
            if not count:
                self._stopping.wait(_CAUSE_WAIT_SECS)
            with suppress(JobError):  # the file remains for the next pass, and the poller reports outages
                if (worker := read_dead_worker(file)) is not None:
                    # With an older server or owner, or a damaged file, the leases wait for their deadlines.
                    with suppress(UnsupportedByEngine, PermissionDenied, ValueError):
                        skipping_locked(self._reclaim, worker)
                os.unlink(file.name)

    def _reclaim(self, worker: DeadWorker) -> None:
        """Raises JobLocked if any job remains for the next pass."""
        death = f"died ({worker.cause})" if worker.cause else "died"
        count, locked = 0, 0
        for first in range(0, len(worker.leases), MAX_CHECKED_LEASES):
            leases = worker.leases[first : first + MAX_CHECKED_LEASES]
            for lease, status in zip(leases, self._queue.check_leases(leases), strict=True):
                try:
                    if status == "cancelled":
                        self._end_cancelled(lease)
                    elif status == "held":
                        self._end_lease(lease, f"the worker {death}")
                        count += 1
                except JobLocked:
                    locked += 1
                except (LeaseConflict, JobNotFound):
                    pass
        if count:
            log.warning("worker %s %s; reclaimed %d of its jobs", worker.worker_id, death, count)
        if locked:
            raise JobLocked

    def _end_cancelled(self, lease: Lease) -> None:
        """Do what the worker would have done when the handler returned."""
        with suppress(LeaseConflict):
            self._queue.release(lease)  # rejected, but it frees the job's slot under a limit
        with suppress(PermissionDenied):
            job = self._queue.get(lease.scope, lease.job_id)
            is_workflow = self._queue.data(STEPS_FAMILY).scan(lease.scope.key + lease.job_id.bytes + b"s", limit=1)
            report_stop(self._queue, job, lease.lease_generation, is_workflow=bool(is_workflow))

    def _end_lease(self, lease: Lease, note: str) -> None:
        self._queue.stats(lease, note)
        job = self._queue.reclaim(lease)
        if job.dead_reason is not None:
            log_dead(DeadJob(job.scope, job.job_id, job.kind, job.attempts, lease.worker_id, job.dead_reason))
        elif self._on_reclaimed is not None:
            self._on_reclaimed(job)
