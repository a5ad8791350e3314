"""Calls a task's handler and converts its return value or exception into an `Outcome` for each job.

Each job has its own stack of context managers: its telemetry, then the middleware. A single job's handler is called
inside that stack, or directly if it would be empty. In a batch, the stacks are entered in the order of the jobs, the
handler is called once, and each stack is exited, in reverse order, with its own job's exception. A batch handler runs
outside the context of those stacks, whose variables would belong to an arbitrary job.
"""

from __future__ import annotations

import asyncio
import decimal
import inspect
import logging
from collections.abc import Coroutine, Sequence
from contextlib import AbstractAsyncContextManager, AbstractContextManager
from contextvars import Context, copy_context
from types import AsyncGeneratorType, CoroutineType, GeneratorType
from typing import Any, TypeVar

from telha_queue._internal._worker import Ending
from telha_queue._internal.warn_once import WarnOnce
from telha_queue.config import HARD_PAYLOAD_BYTES
from telha_queue.facade.running_jobs import running
from telha_queue.tasks.codecs.typed import TypedCodec
from telha_queue.tasks.forks import ForkBoundary
from telha_queue.tasks.job import Job
from telha_queue.tasks.outcome import CANCELLED, DONE, Done, Failed, Outcome, failure_of, limit_result_size
from telha_queue.tasks.retry_classification import ErrorRules, Released, classify_exception
from telha_queue.tasks.task import AnyTask
from telha_queue.worker.execution.after_middleware import finish_blocks, has_unfinished_block
from telha_queue.worker.execution.batch_call import Attempt, fail_remaining, retry_if_shared, run_batch_handler
from telha_queue.worker.execution.event_loop import LoopThread
from telha_queue.worker.hooks import (
    Hooks,
    Lifespan,
    Middleware,
    create_manager,
    is_async_manager,
    with_django_middleware,
)
from telha_queue.worker.monitoring.telemetry import Telemetry, is_observed

T = TypeVar("T")

log = logging.getLogger("telha_queue.worker")

_UNSTARTED_TYPES = frozenset([CoroutineType, GeneratorType, AsyncGeneratorType])
_NULL = Done(b"null")
"""Most tasks return None, and share this outcome."""
_NO_VALUE = object()
"""Replaces the value of a handler that did not return, when middleware has suppressed the exception."""
_LOST_BEFORE_START = "the lease ended before the handler started"
_IGNORED_VALUE = (
    "job %s (%s): the handler's return value is ignored after completing(), so the job has no result; "
    "store one with completing(value=...)"
)


class Invoker:
    """Runs the handlers of one process. Thread-safe. Without a `worker_id`, it records no tracing spans."""

    def __init__(self, hooks: Hooks, rules: ErrorRules, worker_id: str | None, loop: LoopThread) -> None:
        self._middleware = hooks.middleware
        self._has_hooks = not hooks.is_empty
        self._rules = rules
        self.telemetry = Telemetry(worker_id)
        self._loop = loop
        self._boundary = ForkBoundary()
        self.lifespan = Lifespan(hooks, loop)
        self._warnings = WarnOnce(log)

    def open(self) -> None:
        """Prepare a worker or a task process for its jobs. Idempotent. Raises ConfigError if a resource cannot open."""
        self.lifespan.open()
        self._middleware = with_django_middleware(self._middleware)  # a resource may have set Django up

    def call(self, task: AnyTask, jobs: Sequence[Job]) -> list[Outcome]:
        """Run a synchronous handler in the calling thread, and return one outcome per job."""
        if task.limits.batch is not None:
            outcomes = _run_without_loop(self._call_batch(task, jobs), job_context())
            return finish_blocks(jobs, outcomes, self._warnings)
        outcomes = [job_context().run(self._call_single, task, jobs[0])]
        return outcomes if jobs[0]._completion is None else finish_blocks(jobs, outcomes, self._warnings)

    async def call_async(self, task: AnyTask, jobs: Sequence[Job]) -> list[Outcome]:
        """Like `call`, for an async handler. Cancellation unwinds the middleware and is not propagated."""
        if task.limits.batch is not None:
            return await _finish_blocks_async(jobs, await self._call_batch(task, jobs), self._warnings)
        [job] = jobs
        running.set(job)  # no reset needed: the context belongs to this asyncio task and the tasks it starts
        if self._has_hooks:
            job._resources = self.lifespan.resources
        try:
            if self._middleware or is_observed():
                values = [_NO_VALUE]
                await self._run_in_stack_async(task, job, self._layers(task), values)
                value = values.pop()
            else:
                value = await task.run(job)
        except BaseException as error:  # noqa: BLE001  # even SystemExit must end only the attempt, not the loop
            self._boundary.check(error)
            outcomes = [self._outcome(task, job, error=error)]
        else:
            self._boundary.check()
            outcomes = [self._outcome(task, job, value)]
        return outcomes if job._completion is None else await _finish_blocks_async(jobs, outcomes, self._warnings)

    def _call_single(self, task: AnyTask, job: Job) -> Outcome:
        running.set(job)
        if self._has_hooks:
            job._resources = self.lifespan.resources
        try:
            if self._middleware or is_observed():
                values = [_NO_VALUE]
                self._run_in_stack(task, job, self._layers(task), values)
                value = values.pop()
            else:
                value = _drained(task, task.run(job))
        except BaseException as error:  # noqa: BLE001  # even SystemExit must end only the attempt, not the thread
            self._boundary.check(error)
            return self._outcome(task, job, error=error)
        self._boundary.check()
        return self._outcome(task, job, value)

    def _layers(self, task: AnyTask) -> tuple[Middleware, ...]:
        """Return the factories of a job's stack, outermost first."""
        # Control jobs bypass the middleware, whose error could end a schedule or lose a signal.
        middleware = () if task._is_internal else self._middleware
        return (self.telemetry.attempt, *middleware) if is_observed() else middleware

    def _run_in_stack(self, task: AnyTask, job: Job, layers: Sequence[Middleware], values: list[object]) -> None:
        """Call the handler inside `layers`, and append its value. An `ExitStack` would cost more than a short job.

        The value is not returned, because it still counts if one layer fails afterwards and another suppresses that.
        """
        if layers:
            manager = create_manager(layers[0], job)
            with self._blocking(manager) if is_async_manager(manager) else manager:
                self._run_in_stack(task, job, layers[1:], values)
            return
        if job._lost:
            self._skip_lost(task)
        with self._boundary:  # a child must not exit the middleware, which may commit the parent's transaction
            values.append(_drained(task, task.run(job)))

    async def _run_in_stack_async(
        self, task: AnyTask, job: Job, layers: Sequence[Middleware], values: list[object]
    ) -> None:
        if not layers:
            if job._lost:
                self._skip_lost(task)
            with self._boundary:
                values.append(await task.run(job))
        elif is_async_manager(manager := create_manager(layers[0], job)):
            async with manager:
                await self._run_in_stack_async(task, job, layers[1:], values)
        else:
            with manager:
                await self._run_in_stack_async(task, job, layers[1:], values)

    def _skip_lost(self, task: AnyTask) -> None:
        """Keep a lost job from its handler if it has passed through middleware, which may have waited for long."""
        if self._middleware and not task._is_internal:
            raise Released(_LOST_BEFORE_START)

    def _blocking(self, manager: AbstractAsyncContextManager[object]) -> AbstractContextManager[object]:
        """Adapt async middleware to a thread, which waits while the loop runs it."""
        return self._loop.enter(lambda: manager)

    async def _call_batch(self, task: AnyTask, jobs: Sequence[Job]) -> list[Outcome]:
        attempts = [Attempt(job) for job in jobs]
        batch_context = job_context()
        try:
            for attempt in attempts:
                await self._enter(task, attempt)
            lost = [attempt for attempt in attempts if attempt.job.lost]  # middleware may have waited for a long time
            fail_remaining(lost, Released(_LOST_BEFORE_START))
            run = run_batch_handler(task, [attempt for attempt in attempts if attempt.error is None])
            if is_observed():
                run = self._observe_batch(run)
            if task.limits.is_async:
                await asyncio.create_task(run, context=batch_context)
            else:
                _run_without_loop(run, batch_context)
        except BaseException as error:  # noqa: BLE001  # even SystemExit must end only the attempts
            self._boundary.check(error)
            fail_remaining(attempts, error)
        with self._boundary:  # middleware may fork too
            return [retry_if_shared(attempt, await self._exit(task, attempt)) for attempt in reversed(attempts)][::-1]

    async def _observe_batch(self, run: Coroutine[Any, Any, None]) -> None:
        with self.telemetry.attempt(None):
            await run

    async def _enter(self, task: AnyTask, attempt: Attempt) -> None:
        """Enter the job's middleware and decode its payload. An error keeps only this job from the handler."""
        job = attempt.job
        job.resources = self.lifespan.resources
        running.set(job)
        try:
            for layer in self._layers(task):
                if not is_async_manager(manager := create_manager(layer, job)):
                    attempt.stack.enter_context(manager)
                elif task.limits.is_async:
                    await attempt.stack.enter_async_context(manager)
                else:
                    attempt.stack.enter_context(self._blocking(manager))
            _ = job.payload  # a large payload is loaded lazily, which can fail
            attempt.arguments = task._arguments(job)
        except Exception as error:  # noqa: BLE001  # user code
            attempt.error = error

    async def _exit(self, task: AnyTask, attempt: Attempt) -> Outcome:
        """Exit the job's middleware, which may replace or suppress its exception, and classify what remains."""
        running.set(attempt.job)
        error, attempt.error = attempt.error, None  # its traceback refers to the attempt
        try:
            if error is None:
                await attempt.stack.aclose()
                return self._outcome(task, attempt.job, attempt.value)
            if await attempt.stack.__aexit__(type(error), error, error.__traceback__):
                return DONE
            return self._outcome(task, attempt.job, error=error)
        except BaseException as replacement:  # noqa: BLE001  # user code
            return self._outcome(task, attempt.job, error=replacement)
        finally:
            del error

    def _outcome(self, task: AnyTask, job: Job, value: object = None, error: BaseException | None = None) -> Outcome:
        """Convert the value or exception that has passed through a job's middleware."""
        if error is not None:
            self.telemetry.set_error(job, error)
            if task.limits.is_async and isinstance(error, asyncio.CancelledError):
                return CANCELLED
            return classify_exception(error, self._rules)
        # An awaited handler has run, whatever it returns. That says nothing about the items of a batch.
        if type(value) in _UNSTARTED_TYPES and (not task.limits.is_async or task.limits.batch is not None):
            return _unstarted_failure(value)
        if not task.keeps_result or value is _NO_VALUE:
            return DONE
        if job._has_written_outcome:
            if value is not None and job._completion is not None and not job._completion.has_value:
                log.error(_IGNORED_VALUE, job.job_id, task.kind)
            return DONE
        try:
            result = task.encoded(value)
        except Exception as rejection:  # noqa: BLE001  # the codec and the value are user code
            return failure_of(rejection, retryable=False).prefixed("the return value cannot be stored: ")
        except BaseException as interruption:  # noqa: BLE001  # SystemExit and its like say nothing about the value
            return self._outcome(task, job, error=interruption)
        return _NULL if result == _NULL.result else limit_result_size(Done(result), HARD_PAYLOAD_BYTES)


async def _finish_blocks_async(jobs: Sequence[Job], outcomes: list[Outcome], warnings: WarnOnce) -> list[Outcome]:
    """Call `finish_blocks` in a thread, because it may wait for a connection that another coroutine holds."""
    if not any(map(has_unfinished_block, jobs)):
        return outcomes
    try:
        return await asyncio.to_thread(finish_blocks, jobs, outcomes, warnings)
    except asyncio.CancelledError:
        return [CANCELLED] * len(jobs)


def log_ignored_error(job: Job, outcome: Outcome) -> None:
    """Log the exception, if any, of a handler that has already committed `Job.completing` or `Job.releasing`."""
    is_released = job._ending is Ending.RELEASED
    if isinstance(outcome, Done) or (outcome is CANCELLED and is_released):
        return
    action, error = "releasing" if is_released else "completing", getattr(outcome, "error", "Released")
    log.error("job %s (%s): handler raised after %s the job: %s", job.job_id, job.kind, action, error)


def job_context() -> Context:
    """Return a copy of the current context, so that the context variables set by one job do not reach the next."""
    context = copy_context()
    if context:  # the decimal context is changed in place, so it needs its own copy
        context.run(lambda: decimal.setcontext(decimal.getcontext().copy()))
    return context


def _drained(task: AnyTask, value: Any) -> Any:
    """Run a returned generator as part of the handler, if the result is annotated as iterable."""
    if type(value) is not GeneratorType or not task.keeps_result:
        return value
    codec = getattr(task, "codec", None)
    return list(value) if isinstance(codec, TypedCodec) and codec.result_format.has_iterables else value


def _unstarted_failure(value: object) -> Failed:
    """Reject a returned coroutine or generator, which shows that the function's body never ran."""
    if inspect.iscoroutine(value):
        value.close()
        return Failed("the function returned a coroutine: declare the task itself with async def", retryable=False)
    return Failed("the function returned a generator, so its body did not run", retryable=False)


def _run_without_loop(coroutine: Coroutine[Any, Any, T], context: Context) -> T:
    """Run a coroutine that never suspends, which lets synchronous tasks share the code of asynchronous ones."""
    try:
        context.run(coroutine.send, None)
    except StopIteration as finished:
        value: T = finished.value
        return value
    raise AssertionError("the call of a synchronous task must not suspend")
