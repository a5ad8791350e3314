"""Reports written outcomes to the counters, the log and telemetry."""

from __future__ import annotations

import logging
from collections.abc import Callable, Sequence
from contextlib import suppress
from traceback import format_list

from telha_queue.errors import LeaseConflict, PermissionDenied, StorageError, StoreClosed, Unauthenticated
from telha_queue.job import JobRecord
from telha_queue.tasks.outcome import Failed, Requeued, free_locals, is_fatal
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.leasing.stop_reports import report_stop
from telha_queue.worker.monitoring.failure_log import FailureLog
from telha_queue.worker.monitoring.log_stalls import TimedLogger, timed_log_call
from telha_queue.worker.monitoring.status import WorkerView
from telha_queue.worker.monitoring.telemetry import Telemetry

log = TimedLogger(logging.getLogger("telha_queue.worker"))


class OutcomeReporter:
    """Reports each batch of the `OutcomeWriter`, in the thread that wrote it."""

    def __init__(self, worker: WorkerView, telemetry: Telemetry, poll_soon: Callable[[], None]) -> None:
        self._worker = worker
        self._telemetry = telemetry
        self._poll_soon = poll_soon
        self.failures = FailureLog()
        self.on_outcome: Callable[[JobRecord, str], None] | None = None
        """Receives the stored record of every written outcome, and a timed-out handler's stack. It must not block."""

    def report(self, batch: Sequence[RunningJob]) -> None:
        """Report how each job has ended, then free what its errors refer to."""
        errors = self._telemetry.errors(batch) if self._telemetry.open else ()
        if self.on_outcome is not None:
            for job in batch:
                if isinstance(job.write_result, JobRecord):
                    with suppress(Exception), timed_log_call():  # a closed terminal must not stop the writer
                        stack = format_list(self._telemetry.of(job).stack)
                        self.on_outcome(job.write_result, "".join(stack))
        for job in self._worker.counters.add(batch):
            self._log_ending(job)
            self._worker.counters.add_ending(job)
            job.write_result = None  # the traceback of an error refers to the job
        if self._telemetry.open:
            for job in batch:
                self._telemetry.end(job, job.outcome)
        for error in errors:
            free_locals(error)

    def _log_ending(self, job: RunningJob) -> None:
        if isinstance(job.write_result, JobRecord):
            if isinstance(job.outcome, Failed):
                self._report_failure(job, job.write_result, job.outcome)
            elif isinstance(job.outcome, Requeued) and job.outcome.is_throttled:
                log.info("job %s (%s) is throttled for %g s", job.job_id, job.kind, job.outcome.delay_secs)
        elif isinstance(job.write_result, StorageError) and not isinstance(job.write_result, StoreClosed):
            log.error("job %s: could not write outcome: %s", job.record.job_id, job.write_result)
        elif isinstance(job.write_result, Exception):
            _report_rejection(job, job.write_result)
            if isinstance(job.write_result, (Unauthenticated, PermissionDenied)):
                self._poll_soon()  # the next lease shows whether the worker can continue

    def _report_failure(self, job: RunningJob, stored: JobRecord, failed: Failed) -> None:
        try:
            is_dead = is_fatal(stored.dead_reason)
            with self._telemetry.failing(job, failed, is_dead=is_dead) as failure, timed_log_call():
                self.failures.add(job, stored, *failure)
        except Exception:  # a report must not stop the writer
            log.exception("job %s (%s): could not report its failure", job.job_id, job.kind)


def _report_rejection(job: RunningJob, error: Exception) -> None:
    job._mark_lost()
    if isinstance(error, LeaseConflict) and job.lost.reason != "lost":
        report_stop(job.queue, job.record, job.record.lease_generation, is_workflow=job.task.limits.is_workflow)
    if job.lost.reason == "cancelled":
        when = "while it ran" if job.started_ns else "before it started"
        log.warning("job %s (%s) was cancelled %s", job.record.job_id, job.task.kind, when)
    else:
        reason = str(error).removeprefix(f"job {job.record.job_id}").lstrip(": ")
        log.warning("job %s: outcome rejected: %s", job.record.job_id, reason)
