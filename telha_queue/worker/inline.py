"""A deterministic worker for tests, which runs due jobs sequentially in the calling thread.

It classifies outcomes with the same code as `Worker`, starts no background threads, and can simulate a worker crash.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterable
from contextlib import suppress

from telha_queue.errors import ConfigError, JobError, LeaseConflict
from telha_queue.job import Exact, JobRecord
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.worker import handler
from telha_queue.worker.job import Job
from telha_queue.worker.outcome import REJECTIONS, Done, Failed, Outcome, limit_result_size, rejection_failure
from telha_queue.worker.periodic import PeriodicScheduler
from telha_queue.worker.retry_classification import ErrorRules
from telha_queue.worker.task import AnyTask

CRASH_POINTS = ("leased", "handled", "settled")
"""Where a crash can be simulated: before the handler, after the handler, and after the outcome is written."""


class WorkerLost(BaseException):
    """A simulated worker crash. A leased job stays leased until it is reaped."""


class _InlineBackend:
    """`JobBackend` that calls the queue directly."""

    def __init__(self, queue: Queue, record: JobRecord) -> None:
        self.queue = queue
        self._record = record

    def checkpoint(self, continuation: bytes, durable: bool) -> None:
        self.queue.checkpoint(self._record, continuation, durable=durable)

    def stats(self, detail: str) -> None:
        self.queue.stats(self._record, detail)

    def progress(self, update: tuple[float, str | None] | None) -> None:
        if update is not None:  # not throttled, so tests do not depend on wall-clock time
            with suppress(JobError):
                self.queue.progress(self._record, *update)

    def flush_progress(self) -> None:
        pass


def run_due(
    queue: Queue,
    tasks: Iterable[AnyTask],
    *,
    scope: Scope | None = None,
    rules: ErrorRules | None = None,
    worker_id: str = "test",
    lost_at: str | None = None,
    lost_after: int = 0,
) -> list[JobRecord]:
    """Run all due jobs of `tasks`, including jobs that the handlers enqueue, until none is left.

    Returns the resulting records in execution order. Also schedules the next tick of each periodic task. Task timeouts
    are not enforced. If `lost_at` is "leased", "handled" or "settled", raises WorkerLost at that point once
    `lost_after` jobs have run.
    """
    if lost_at is not None and lost_at not in CRASH_POINTS:
        raise ConfigError(f"lost_at must be one of {', '.join(CRASH_POINTS)}, not {lost_at!r}")
    by_kind = {task.kind: task for task in tasks}
    scheduler = PeriodicScheduler(queue, list(by_kind.values()), scope)
    scheduler.schedule_next()
    results: list[JobRecord] = []

    def maybe_crash(point: str) -> None:
        if point == lost_at and len(results) >= lost_after:
            raise WorkerLost(point)

    kinds = tuple(map(Exact, by_kind))
    while records := queue.lease_many(scope, 1, kinds, worker_id=worker_id):
        record = records[0]
        maybe_crash("leased")
        outcome = scheduler.prepare(record)
        if outcome is None:
            outcome = _run_handler(queue, by_kind[record.kind], record, rules or ErrorRules(), worker_id)
        maybe_crash("handled")
        try:
            result = _write_outcome(queue, record, limit_result_size(outcome, queue.config.max_payload_bytes))
        except REJECTIONS as error:
            result = _write_outcome(queue, record, rejection_failure(outcome, error))
        maybe_crash("settled")
        results.append(result)
    return results


def _run_handler(queue: Queue, task: AnyTask, record: JobRecord, rules: ErrorRules, worker_id: str) -> Outcome:
    job = Job(record, _InlineBackend(queue, record))
    if task.limits.is_async:
        return handler.job_context().run(asyncio.run, handler.call_async(task, job, rules, worker_id))
    return handler.call(task, job, rules, worker_id)


def _write_outcome(queue: Queue, record: JobRecord, outcome: Outcome) -> JobRecord:
    """Write the outcome and return the updated record, or the current record if the lease was lost."""
    try:
        if isinstance(outcome, Done):
            return queue.complete(record, result=outcome.result)
        if isinstance(outcome, Failed):
            arguments = outcome._asdict()
            return queue.fail(record, arguments.pop("error"), **arguments)
        return queue.release(record, delay_secs=outcome.delay_secs)
    except LeaseConflict:
        return queue.get(record.scope, record.job_id)
