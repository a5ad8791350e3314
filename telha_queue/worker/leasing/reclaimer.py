"""Reclaims the leases of dead workers on this machine, and lets them do the same for this one.

A lock file lacks the leases of a call in flight, so those of a worker with a generated id are also searched for by
holder. The store may commit that call long after the death, for example after a lock wait, so the search is repeated.
"""

from __future__ import annotations

import logging
import os
import threading
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import cache
from typing import BinaryIO
from uuid import UUID

from telha_queue._internal._facade import LeaseToken
from telha_queue._internal.skip_locked import skipping_locked
from telha_queue.config import MAX_CHECKED_LEASES
from telha_queue.errors import JobError, JobLocked, JobNotFound, LeaseConflict, PermissionDenied
from telha_queue.job import WORKER_DIED, DeadJob, JobRecord, JobState, Lease
from telha_queue.model.workflow_rows import Rows
from telha_queue.queue import MAX_LIST, Queue
from telha_queue.reaper import log_dead
from telha_queue.scope import Scope
from telha_queue.tasks.task import AnyTask
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.execution.stop_deadline import StopDeadline
from telha_queue.worker.leasing.lock_file import (
    DIRECTORY_VARIABLE,
    DeadWorker,
    LockDirectory,
    LockFile,
    Search,
    discard,
    read_dead_worker,
    schedule_search,
)
from telha_queue.worker.leasing.stop_reports import report_stop
from telha_queue.worker.reactions import guard_before_reclaim, reactions_of

log = logging.getLogger("telha_queue.worker")

INTERVAL_SECS = 1.0
_CAUSE_WAIT_SECS = 0.25
"""Time for a supervisor to record how its worker ended."""
_STOP_TIMEOUT_SECS = 1.0
_STOP_CHECK_SECS = 0.1

_Listing = Callable[[Search], list[Lease]]


class Reclaimer:
    """Owns the worker's lock file, and a thread that looks for those of dead workers. Does nothing before `open`."""

    def __init__(
        self,
        queue: Queue,
        reclaims_others: bool,
        on_reclaimed: Callable[[JobRecord], None] | None,
        tasks: Sequence[AnyTask] = (),
    ) -> None:
        self._queue = queue
        self._reactions = reactions_of(tasks)
        self._reclaims_others = reclaims_others
        self._on_reclaimed = on_reclaimed
        self._directory: LockDirectory | None = None
        self.lock_file: LockFile | None = None
        self._stopping = threading.Event()
        self._has_made_pass = threading.Event()
        self._thread = threading.Thread(target=self._run, name="telha-reclaimer", daemon=True)

    def open(self, worker_id: str, all_jobs: Callable[[], Sequence[RunningJob]], search: Search | None) -> None:
        """Create the lock file, if that is possible. `search` must be None unless the worker id was generated."""
        try:
            self._directory = LockDirectory.open(self._queue)
            if self._directory is not None:
                self.lock_file = LockFile(self._directory, worker_id, all_jobs, search)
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

    def await_first_pass(self, timeout_secs: float) -> None:
        """Wait for the pass that reclaims the leases of workers that died before this one started, or for `stop`.

        `stop` does not set `_has_made_pass`: it may run in a signal handler that interrupted that event's `wait`.
        """
        deadline = time.monotonic() + timeout_secs
        while self._thread.is_alive() and not (self._has_made_pass.is_set() or self._stopping.is_set()):
            if (remaining_secs := deadline - time.monotonic()) <= 0:
                return
            self._has_made_pass.wait(min(remaining_secs, _STOP_CHECK_SECS))

    def stop(self, deadline: StopDeadline, *, has_leases: bool) -> None:
        """End the thread. A worker that has leases keeps its lock, because their handlers may still be running."""
        self._stopping.set()
        if self.lock_file is not None and not has_leases:
            self.lock_file.remove()
        deadline.join(self._thread, _STOP_TIMEOUT_SECS)

    def _run(self) -> None:
        assert self._directory is not None
        try:
            with suppress(OSError, MemoryError):  # even a worker that stops at once makes one pass
                self._reclaim_all(self._directory)
        finally:
            self._has_made_pass.set()
        with suppress(OSError):  # after that pass, since a worker may have died a week after its last lease
            self._directory.remove_stale()
        while not self._stopping.wait(INTERVAL_SECS):
            with suppress(OSError, MemoryError):
                self._reclaim_all(self._directory)

    def _reclaim_all(self, directory: LockDirectory) -> None:
        list_leases = cache(self._list_leases)  # workers often die together
        for count, file in enumerate(directory.unlocked_files()):
            if not count:
                self._stopping.wait(_CAUSE_WAIT_SECS)
            with suppress(JobError):  # the file remains for the next pass, and the poller reports outages
                try:
                    self._reclaim_file(directory, file, list_leases)
                except (PermissionDenied, ValueError) as error:  # a ValueError means damage
                    discard(file, str(error))

    def _reclaim_file(self, directory: LockDirectory, file: BinaryIO, list_leases: _Listing) -> None:
        if (worker := read_dead_worker(file)) is None:
            discard(file, "it is damaged or a copy")
        elif worker.search is None or (found := self._find(worker.search, worker.worker_id, list_leases)) is None:
            skipping_locked(self._reclaim, worker, worker.leases)
            os.unlink(file.name)
        else:
            if found and directory.has_live_namesake(file, worker.worker_id):
                found = []
            skipping_locked(self._reclaim, worker, [*dict.fromkeys(worker.leases + found)])
            schedule_search(file)

    def _find(self, search: Search, holder: str, list_leases: _Listing) -> list[Lease] | None:
        """Return the leases of a dead worker, or None if the token cannot read."""
        try:
            leases = self._held_leases(search, holder)
            if leases is None:
                leases = list_leases(search)
        except PermissionDenied:
            return None
        except JobError as error:  # it must not delay the leases in the file, and the search is repeated
            log.debug("could not search for the leases of a dead worker: %s", error)
            return []
        # A server prefixes a holder with its token's name. It does the same to these, which fences other tokens'.
        return [lease._replace(worker_id=holder) for lease in leases if lease.worker_id.endswith(holder)]

    def _held_leases(self, search: Search, holder: str) -> list[Lease] | None:
        """Have the process that stores the jobs select them. Returns None if it is this one."""
        engine = self._queue._engine
        if engine.capabilities.remote or engine.capabilities.networked:
            tokens = engine.held_leases(None if search.scope is None else search.scope.key, holder)
            return [*map(_lease_of, tokens)]
        return None

    def _list_leases(self, search: Search) -> list[Lease]:
        """Return the leases of all holders."""
        leases: list[Lease] = []
        after = None
        while page := self._queue.list(search.scope, state=JobState.LEASED, limit=MAX_LIST, after=after):
            leases += (Lease(job.scope, job.job_id, job.worker_id or "", job.lease_generation) for job in page)
            after = page[-1]
        return leases

    def _reclaim(self, worker: DeadWorker, candidates: list[Lease]) -> None:
        """Raises JobLocked if any job remains for the next pass."""
        cause = f" ({worker.cause})" if worker.cause else ""
        count, locked = 0, 0
        for first in range(0, len(candidates), MAX_CHECKED_LEASES):
            leases = candidates[first : first + MAX_CHECKED_LEASES]
            for lease, status in zip(leases, self._queue.check_leases(leases), strict=True):
                try:
                    if status == "cancelled":
                        self._end_cancelled(lease)
                    elif status == "held":
                        self._end_lease(lease, WORKER_DIED + cause)
                        count += 1
                except JobLocked:
                    locked += 1
                except (LeaseConflict, JobNotFound):
                    pass
        if count:
            log.warning("worker %s died%s; reclaimed %d of its jobs", worker.worker_id, cause, count)
        if locked:
            raise JobLocked

    def _end_cancelled(self, lease: Lease) -> None:
        """Do what the worker would have done when the handler returned."""
        with suppress(LeaseConflict):
            self._queue.release(lease)  # rejected, but it frees the job's slot under a limit
        with suppress(PermissionDenied):
            job = self._queue.get(lease.scope, lease.job_id)
            rows = Rows(self._queue, lease.scope, lease.job_id)
            report_stop(self._queue, job, lease.lease_generation, is_workflow=any(rows.scan(rows.steps, page_rows=1)))

    def _end_lease(self, lease: Lease, note: str) -> None:
        noted = self._queue.stats(lease, note)
        if (reaction := self._reactions.get(noted.kind)) is not None:
            guard_before_reclaim(self._queue, noted, reaction)
        job = self._queue.reclaim(lease)
        if job.dead_reason is not None:
            log_dead(DeadJob(job.scope, job.job_id, job.kind, job.attempts, lease.worker_id, job.dead_reason))
        elif self._on_reclaimed is not None:
            self._on_reclaimed(job)


def _lease_of(token: LeaseToken) -> Lease:
    assert token.scope is not None
    return Lease(Scope(token.scope), UUID(bytes=token.job_id), token.worker_id, token.lease_generation)
