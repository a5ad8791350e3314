"""A deterministic worker for tests, which runs due jobs sequentially in the calling thread.

It classifies outcomes with the same code as `Worker` and can simulate a worker crash. It starts a background thread
only for async resources, and for async middleware around a synchronous handler.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from contextlib import ExitStack
from datetime import timedelta

from telha_queue._internal._facade import token
from telha_queue._internal._worker import Ending
from telha_queue._internal.skip_locked import skipping_locked
from telha_queue.config import SCHEDULE_KIND
from telha_queue.engines.lease_status import status_of
from telha_queue.errors import ConfigError, JobNotFound, LeaseConflict
from telha_queue.facade.running_jobs import running
from telha_queue.job import Exact, JobRecord
from telha_queue.queue import Queue
from telha_queue.schedules.periodic import HANDOVER, PeriodicScheduler
from telha_queue.schedules.stored_schedules import schedule_task
from telha_queue.scope import Scope
from telha_queue.tasks.backoff import with_backoff
from telha_queue.tasks.job import Job
from telha_queue.tasks.outcome import (
    REJECTIONS,
    Done,
    Failed,
    Outcome,
    Requeued,
    limit_result_size,
    rejection_failure,
)
from telha_queue.tasks.retry_classification import ErrorRules
from telha_queue.tasks.task import AnyTask
from telha_queue.worker.execution.batch_collector import batch_size
from telha_queue.worker.execution.inline_loop import InlineLoop
from telha_queue.worker.execution.invoker import Invoker, job_context, log_ignored_error
from telha_queue.worker.hooks import Lifespan, Middleware, ResourceFactory, validate_hooks
from telha_queue.worker.leasing.external_commits import (
    adopt_completion,
    complete_deferred,
    store_reports,
    unless_committed,
)
from telha_queue.worker.leasing.lease_recovery import LeaseRecovery
from telha_queue.worker.leasing.outcome_writer import requeue, to_failure
from telha_queue.worker.leasing.stop_reports import report_stop
from telha_queue.worker.policy import exhausted_outcome, resolve_policy
from telha_queue.worker.postponed import PostponedJobs
from telha_queue.worker.reactions import add_guards, store_failure, with_guard

CRASH_POINTS = ("leased", "handled", "settled")
"""Where a crash can be simulated: before the handler, after the handler, and after the outcome is written."""


class WorkerLost(BaseException):
    """A simulated worker crash. A leased job stays leased until it is reaped."""


def run_due(
    queue: Queue,
    tasks: Iterable[AnyTask],
    *,
    scope: Scope | None = None,
    rules: ErrorRules | None = None,
    worker_id: str = "test",
    lost_at: str | None = None,
    lost_after: int = 0,
    middleware: Iterable[Middleware] = (),
    lifespan: Mapping[str, ResourceFactory] | None = None,
    lease_grace_secs: float | timedelta | None = None,
    late: str | None = None,
    preset: str | None = None,
    stored_schedules: bool = False,
    _loop: InlineLoop | None = None,
    _kept_open: Lifespan | None = None,
) -> list[JobRecord]:
    """Run all due jobs of `tasks`, including jobs that the handlers enqueue, until none is left.

    Returns the resulting records in execution order. Also schedules the next tick of each periodic task. Task timeouts
    and `on_cancel` are not enforced. If `lost_at` is "leased", "handled" or "settled", raises WorkerLost at that point
    once `lost_after` jobs have run.

    The other arguments are those of `Worker`. Resources and the event loop stay open until the call ends. A batch takes
    the jobs that are due, without waiting for more. Raises JobLocked if a handler leaves the transaction of
    `Job.completing` open.
    """
    if lost_at is not None and lost_at not in CRASH_POINTS:
        raise ConfigError(f"lost_at must be one of {', '.join(CRASH_POINTS)}, not {lost_at!r}")
    policy = resolve_policy(preset, rules=rules, lease_grace_secs=lease_grace_secs, late=late)
    by_kind = {task.kind: policy.apply(task) for task in with_guard([*tasks])}
    if stored_schedules:
        by_kind[SCHEDULE_KIND] = schedule_task()
    loop = _loop or InlineLoop()
    invoker = Invoker(validate_hooks(middleware, lifespan), policy.rules, worker_id, loop)
    scheduler = PeriodicScheduler(queue, list(by_kind.values()), scope)
    postponed = PostponedJobs(queue, scope, list(by_kind.values()))
    ttl_secs = policy.lease_ttl_secs(None, queue.config)
    results: list[JobRecord] = []

    def lease(count: int, kinds: Iterable[str]) -> list[JobRecord]:
        return list(queue.lease_many(scope, count, [*map(Exact, kinds)], worker_id=worker_id, lease_ttl_secs=ttl_secs))

    def lease_next() -> list[JobRecord]:
        while not (records := lease(1, by_kind)) and postponed.enqueue():
            pass
        return records

    def maybe_crash(point: str) -> None:
        if point == lost_at and len(results) >= lost_after:
            raise WorkerLost(point)

    def hand_over(record: JobRecord) -> None:
        """Release a tick of another schedule once this run is over, so that the next run finds it due."""
        results.append(_write_outcome(Job(record, queue, by_kind[record.kind]), Requeued()))

    with ExitStack() as cleanup:
        cleanup.callback(running.reset, running.set(None))  # a handler that waits here does not make these enqueues
        if _loop is None:
            cleanup.callback(loop.stop)
        if _kept_open is None:
            cleanup.callback(invoker.lifespan.close)
        else:
            invoker.lifespan = _kept_open
        invoker.lifespan.open()
        if policy.recovers_leases:
            LeaseRecovery(queue, scope, by_kind.values()).recover()
        scheduler.schedule_next()
        while records := lease_next():
            task = by_kind[records[0].kind]
            size = batch_size(task, records[0], queue.config)
            for record in lease(size - 1, [task.kind]) if size > 1 else ():
                if len(records) < (smaller := min(size, batch_size(task, record, queue.config))):
                    size = smaller
                    records.append(record)
                else:
                    queue.release(record)
            if task.limits.on_dead is not None:
                add_guards(Job(record, queue, task) for record in records)
            maybe_crash("leased")
            skips = {record.job_id: scheduler.prepare(record) or exhausted_outcome(task, record) for record in records}
            jobs = [Job(each, queue, task) for each in records if not skips[each.job_id]]
            handled = zip(jobs, _run_handler(invoker, loop, task, jobs) if jobs else (), strict=True)
            maybe_crash("handled")
            for record in records:
                if (skip := skips[record.job_id]) is HANDOVER:
                    cleanup.callback(hand_over, record)
                    continue
                result = _settle(Job(record, queue, task), skip) if skip else _settle_handled(invoker, *next(handled))
                maybe_crash("settled")
                results.append(result)
    return results


def _run_handler(invoker: Invoker, loop: InlineLoop, task: AnyTask, jobs: Sequence[Job]) -> list[Outcome]:
    if not task.limits.is_async:
        return invoker.call(task, jobs)
    return job_context().run(loop.run, invoker.call_async(task, jobs))


def _settle_handled(invoker: Invoker, job: Job, outcome: Outcome) -> JobRecord:
    if job._ending is Ending.WRITTEN:
        outcome = unless_committed(outcome)
        stored = skipping_locked(_settle, job, with_backoff(outcome, job))  # no other thread would end the transaction
        invoker.telemetry.end(job, Done() if job.is_completed else outcome)
        return stored
    if job._ending is Ending.DEFERRED:
        log_ignored_error(job, outcome)
        invoker.telemetry.end(job, Done())
        return skipping_locked(_settle_deferred, job)
    if (committed := job._ending_record) is None:
        if job._task.output is not None and job.lost:  # as in a worker, it must not complete late
            outcome = Requeued()
        invoker.telemetry.end(job, limit_result_size(outcome, job.queue.config.max_payload_bytes))
        return _settle(job, with_backoff(outcome, job))
    invoker.telemetry.end(job, Done())
    log_ignored_error(job, outcome)
    return committed


def _settle_deferred(job: Job) -> JobRecord:
    try:
        return complete_deferred(job)
    except (LeaseConflict, *REJECTIONS) as error:  # after a conflict, the failure is rejected too
        return _write_outcome(job, rejection_failure(Done(), error))


def _settle(job: Job, outcome: Outcome) -> JobRecord:
    try:
        return _write_outcome(job, limit_result_size(outcome, job.queue.config.max_payload_bytes))
    except REJECTIONS as error:
        return _write_outcome(job, rejection_failure(outcome, error))


def _write_outcome(job: Job, outcome: Outcome) -> JobRecord:
    """Write the outcome and return the updated record, or the current record if the lease was lost."""
    queue, record, limits = job.queue, job.record, job._task.limits
    try:
        if isinstance(outcome, Done):
            return queue.complete(record, result=outcome.result, late=limits.late)
        if isinstance(outcome, Failed):
            store_reports(job)
            return store_failure(queue, limits.on_dead, to_failure(job, outcome))
        return requeue(queue, record, outcome)
    except LeaseConflict as conflict:
        adopt_completion(job, outcome, conflict)
        stored = queue.get(record.scope, record.job_id)
        if status_of(token(record), stored) == "cancelled":
            report_stop(queue, record, record.lease_generation, is_workflow=limits.is_workflow)
        return stored
    except JobNotFound:  # cancelled and purged, as by a change to a stored schedule
        return record
