"""Keeps a job's slot under the queue's `running` and `ordered` limits for as long as its handler runs.

The slot belongs to the lease. When a timeout or shutdown decides the outcome of such a job, the outcome is therefore
withheld, and the lease renewed, until the handler has returned. The same applies to a lost lease, because the queue
reserves the slot of a cancelled job until its outcome is reported.
"""

from __future__ import annotations

import logging
import threading
from collections.abc import Callable
from contextlib import suppress

from telha_queue._internal._worker import Ending, Phase
from telha_queue.errors import JobError, StorageError
from telha_queue.facade.throttling import LimitSpec, record_limit_key
from telha_queue.queue import Queue
from telha_queue.tasks.outcome import Outcome
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.leasing.lease_monitor import LeaseMonitor
from telha_queue.worker.leasing.outcome_writer import OutcomeWriter

log = logging.getLogger("telha_queue.worker")

_STOP_READ_SECS = 0.4
_STOP_READ_INTERVAL_SECS = 0.25


class LimitedOutcomes:
    """The withheld outcomes of one worker. Thread-safe. `hold_secs` bounds the wait for a hung handler."""

    def __init__(self, queue: Queue, monitor: LeaseMonitor, writer: OutcomeWriter, hold_secs: float) -> None:
        self._queue = queue
        self._monitor = monitor
        self._writer = writer
        self._hold_secs = hold_secs
        self.jobs: dict[RunningJob, Outcome] = {}
        self._is_stopping = False
        self._has_read = threading.Event()
        self._has_stopped = threading.Event()
        self._last_limits: list[LimitSpec] | None = None

    def begin_stop(self, on_answer: Callable[[], None]) -> None:
        """Read the limits in the background until `end_stop`, so that `put` no longer blocks on the queue.

        The reads also show whether the queue answers while the handlers run.
        """

        def read() -> None:
            while True:
                with suppress(StorageError):
                    self._last_limits = self._read_limits()
                    on_answer()
                self._has_read.set()
                if self._has_stopped.wait(_STOP_READ_INTERVAL_SECS):
                    return

        self._is_stopping = True
        try:
            threading.Thread(target=read, name="telha-limits", daemon=True).start()
        except RuntimeError:  # out of threads, or Python 3.12 at exit
            self._has_read.set()

    def await_limits(self) -> None:
        """Wait briefly for the first read of `begin_stop`."""
        self._has_read.wait(_STOP_READ_SECS)

    def end_stop(self) -> None:
        self._has_stopped.set()

    def put(self, holder: RunningJob, outcomes: dict[RunningJob, Outcome]) -> None:
        """Submit the claimed outcomes of a holder's jobs, or withhold them if the handler occupies a limit."""
        running = [
            job
            for job in outcomes
            if job.started_ns and job.phase is not Phase.STARTING and job._ending is not Ending.RELEASED
        ]
        limited = self._limited(running) if running else []
        for job, outcome in outcomes.items():
            if job not in limited:
                self._writer.put(job, outcome)
                continue
            self._monitor.set_timeouts(job, self._hold_secs, None)
            self.jobs[job] = outcome
            if holder.phase is Phase.FINISHING:  # the handler has returned meanwhile
                self.submit(job)

    def submit(self, job: RunningJob) -> bool:
        """Submit a job's withheld outcome. Returns False if it has none."""
        outcome = self.jobs.pop(job, None)
        if outcome is not None:
            self._writer.put(job, outcome)
        return outcome is not None

    def give_up(self, job: RunningJob) -> None:
        """Submit a job's withheld outcome, if any, although its handler has not returned."""
        are_limits_unknown = self._is_stopping and self._last_limits is None
        if self.submit(job) and not are_limits_unknown and job._ending is not Ending.RELEASED:
            log.error(
                "job %s (%s): freeing its slot under a running or ordered limit, although its handler still runs",
                job.record.job_id, job.task.kind,
            )  # fmt: skip

    def _limited(self, jobs: list[RunningJob]) -> list[RunningJob]:
        try:
            limits = self._last_limits if self._is_stopping else self._read_limits()
        except StorageError:
            limits = None
        if limits is None:  # withholding is the safe choice
            return jobs
        return [job for job in jobs if any(record_limit_key(limit, job.record) for limit in limits)]

    def _read_limits(self) -> list[LimitSpec] | None:
        """Return the limits that have slots, or None if the queue refuses to list them. Raises StorageError."""
        try:
            return [limit for limit in self._queue._limit_specs() if limit.running is not None or limit.ordered]
        except StorageError:
            raise
        except JobError:
            return None
