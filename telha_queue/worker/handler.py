"""Calls a task's handler and converts its return value or exception into an `Outcome`."""

from __future__ import annotations

import asyncio
import decimal
import inspect
from contextvars import Context, copy_context

from telha_queue.config import HARD_PAYLOAD_BYTES
from telha_queue.worker import tracing
from telha_queue.worker.job import Job
from telha_queue.worker.logs import current_job
from telha_queue.worker.outcome import Done, Failed, Outcome, format_error, limit_result_size
from telha_queue.worker.retry_classification import ErrorRules, classify_exception
from telha_queue.worker.task import AnyTask

DONE = Done()
"""The outcome of a handler that returned and keeps no result."""
CANCELLED = Failed("the handler was cancelled")


def job_context() -> Context:
    """Return a copy of the current context, so that the context variables set by one job do not reach the next."""
    context = copy_context()
    if context:  # the decimal context is changed in place, so it needs its own copy
        context.run(lambda: decimal.setcontext(decimal.getcontext().copy()))
    return context


def call(task: AnyTask, job: Job, rules: ErrorRules, worker_id: str | None) -> Outcome:
    """Run a synchronous handler. Child processes pass no `worker_id` because the parent records the tracing span."""
    return job_context().run(_call, task, job, rules, worker_id)


def _call(task: AnyTask, job: Job, rules: ErrorRules, worker_id: str | None) -> Outcome:
    current_job.set(job.record)
    try:
        with tracing.span(job.record, worker_id):
            result = task.run(job)
    except BaseException as error:  # noqa: BLE001  # even SystemExit must end only the attempt, not the thread
        return classify_exception(error, rules)
    if result is None and not task.keeps_result:
        return DONE
    return outcome_of_return(task, result)


def outcome_of_return(task: AnyTask, result: object) -> Outcome:
    """Build the outcome of a handler that returned, rejecting a value that shows that its body never ran."""
    if inspect.iscoroutine(result):
        result.close()
        return Failed("the function returned a coroutine: declare the task itself with async def", retryable=False)
    if inspect.isgenerator(result) or inspect.isasyncgen(result):
        return Failed("the function returned a generator, which nobody runs", retryable=False)
    return _outcome_from_value(task, result)


async def call_async(task: AnyTask, job: Job, rules: ErrorRules, worker_id: str) -> Outcome:
    """Run an async handler. CancelledError propagates."""
    current_job.set(job.record)  # no reset needed: the context belongs to this asyncio task and the tasks it starts
    try:
        with tracing.span(job.record, worker_id):
            result = await task.run(job)
    except asyncio.CancelledError:
        raise
    except BaseException as error:  # noqa: BLE001  # even SystemExit must end only the attempt, not the loop
        return classify_exception(error, rules)
    return _outcome_from_value(task, result)


def _outcome_from_value(task: AnyTask, value: object) -> Outcome:
    """Build the outcome of a handler that returned, encoding the value if the task has `keeps_result`."""
    if not task.keeps_result:
        return DONE
    try:
        result = task.encoded(value)
    except Exception as error:  # noqa: BLE001  # the codec and the value are user code
        return Failed(f"what the function returned cannot be kept: {format_error(error)}", retryable=False)
    return limit_result_size(Done(result), HARD_PAYLOAD_BYTES)
