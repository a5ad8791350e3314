"""Calls a task's handler and converts its return value or exception into an `Outcome` for each job.

With middleware, resources or a batch, each job has its own stack of context managers: its telemetry, then the
middleware. The stacks are entered in the order of the jobs, the handler is called once, and each stack is exited, in
reverse order, with its own job's exception. A batch handler runs outside the context of those stacks, whose variables
would belong to an arbitrary job. Other handlers are called directly, which is several times cheaper.
"""

from __future__ import annotations

import asyncio
import decimal
import inspect
import logging
from collections.abc import Coroutine, Iterable, Mapping, Sequence, Set, Sized
from contextlib import AbstractAsyncContextManager, AsyncExitStack
from contextvars import Context, copy_context
from types import AsyncGeneratorType, CoroutineType, GeneratorType
from typing import Any, SupportsIndex, TypeVar

from telha_queue.config import CONTROL_KINDS, HARD_PAYLOAD_BYTES
from telha_queue.worker.execution.event_loop import LoopThread
from telha_queue.worker.execution.forks import ForkBoundary
from telha_queue.worker.execution.outcome import CANCELLED, DONE, Done, Failed, Outcome, failure_of, limit_result_size
from telha_queue.worker.hooks import Hooks, Lifespan, Manager, create_manager
from telha_queue.worker.job import Job
from telha_queue.worker.logs import current_job
from telha_queue.worker.monitoring.telemetry import Telemetry, is_observed
from telha_queue.worker.retry_classification import ErrorRules, Permanent, Released, classify_exception
from telha_queue.worker.task import AnyTask
from telha_queue.worker.typed import TypedCodec

T = TypeVar("T")

log = logging.getLogger("telha_queue.worker")

_UNSTARTED_TYPES = frozenset([CoroutineType, GeneratorType, AsyncGeneratorType])
_NULL = Done(b"null")
"""Most tasks return None, and share this outcome."""


class _Attempt:
    """One job's part in a call of its handler."""

    __slots__ = ("arguments", "error", "is_error_shared", "job", "stack", "value")

    def __init__(self, job: Job) -> None:
        self.job = job
        self.stack = AsyncExitStack()
        self.arguments: dict[str, Any] = {}
        self.value: object = None
        self.error: BaseException | None = None
        self.is_error_shared = False
        """The handler raised `error` for several jobs, so this one may not be at fault."""


class _Column(list[Any]):
    """A list that a batch handler receives. It notices being reordered, even if the handler then pops its items."""

    def __init__(self, items: Iterable[Any] = ()) -> None:
        super().__init__(items)
        self._original_ids = [*map(id, self)]
        self._was_reordered = False

    def is_reordered(self) -> bool:
        ids = [*map(id, self)]
        return self._was_reordered or (ids != self._original_ids and sorted(ids) == sorted(self._original_ids))

    def pop(self, index: SupportsIndex = -1) -> Any:
        if len(self) == len(self._original_ids):
            self._was_reordered = self.is_reordered()
        return super().pop(index)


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

    def call(self, task: AnyTask, jobs: Sequence[Job]) -> list[Outcome]:
        """Run a synchronous handler in the calling thread, and return one outcome per job.

        Control jobs bypass the middleware, whose error could end a schedule or lose a signal.
        """
        if (self._has_hooks and task.kind not in CONTROL_KINDS) or task.limits.batch is not None:
            return _run_without_loop(self._call_in_stacks(task, jobs), job_context())
        return [job_context().run(self._call_directly, task, jobs[0])]

    async def call_async(self, task: AnyTask, jobs: Sequence[Job]) -> list[Outcome]:
        """Like `call`, for an async handler. Cancellation unwinds the middleware and is not propagated."""
        if self._has_hooks or task.limits.batch is not None:
            return await self._call_in_stacks(task, jobs)
        [job] = jobs
        current_job.set(job.record)  # no reset needed: the context belongs to this asyncio task and the tasks it starts
        try:
            if is_observed():
                with self.telemetry.attempt(job):
                    value = await task.run(job)
            else:
                value = await task.run(job)
        except BaseException as error:  # noqa: BLE001  # even SystemExit must end only the attempt, not the loop
            self._boundary.check(error)
            return [self._outcome(task, job, error=error)]
        self._boundary.check()
        return [self._outcome(task, job, value)]

    def _call_directly(self, task: AnyTask, job: Job) -> Outcome:
        current_job.set(job.record)
        try:
            if is_observed():
                with self.telemetry.attempt(job):
                    value = _drained(task, task.run(job))
            else:
                value = _drained(task, task.run(job))
        except BaseException as error:  # noqa: BLE001  # even SystemExit must end only the attempt, not the thread
            self._boundary.check(error)
            return self._outcome(task, job, error=error)
        self._boundary.check()
        return self._outcome(task, job, value)

    async def _call_in_stacks(self, task: AnyTask, jobs: Sequence[Job]) -> list[Outcome]:
        attempts = [_Attempt(job) for job in jobs]
        batch_context = None if task.limits.batch is None else job_context()
        try:
            for attempt in attempts:
                await self._enter(task, attempt)
            lost = [attempt for attempt in attempts if attempt.job.lost]  # middleware may have waited for a long time
            _fail(lost, Released("the lease ended before the handler started"))
            run = _run_handler(task, [attempt for attempt in attempts if attempt.error is None])
            if batch_context is not None and is_observed():
                run = self._observe_batch(run)
            if batch_context is None:
                await run
            elif task.limits.is_async:
                await asyncio.create_task(run, context=batch_context)
            else:
                _run_without_loop(run, batch_context)
        except BaseException as error:  # noqa: BLE001  # even SystemExit must end only the attempts
            self._boundary.check(error)
            _fail(attempts, error)
        with self._boundary:  # middleware may fork too
            return [_spare(attempt, await self._exit(task, attempt)) for attempt in reversed(attempts)][::-1]

    async def _observe_batch(self, run: Coroutine[Any, Any, None]) -> None:
        with self.telemetry.attempt(None):
            await run

    async def _enter(self, task: AnyTask, attempt: _Attempt) -> None:
        """Enter the job's middleware and decode its payload. An error keeps only this job from the handler."""
        job = attempt.job
        job.resources = self.lifespan.resources
        current_job.set(job.record)
        try:
            if is_observed():
                attempt.stack.enter_context(self.telemetry.attempt(job))
            for middleware in self._middleware:
                await self._push(attempt.stack, create_manager(middleware, job), task.limits.is_async)
            if task.limits.batch is not None:
                _ = job.payload  # a large payload is loaded lazily, which can fail
                attempt.arguments = task._arguments(job)
        except Exception as error:  # noqa: BLE001  # user code
            attempt.error = error

    async def _push(self, stack: AsyncExitStack, manager: Manager, is_on_loop: bool) -> None:
        if not isinstance(manager, AbstractAsyncContextManager):
            stack.enter_context(manager)
        elif is_on_loop:
            await stack.enter_async_context(manager)
        else:
            stack.enter_context(self._loop.enter(lambda: manager))

    async def _exit(self, task: AnyTask, attempt: _Attempt) -> Outcome:
        """Exit the job's middleware, which may replace or suppress its exception, and classify what remains."""
        current_job.set(attempt.job.record)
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
        """Convert the value or exception that has passed through a job's middleware. Hooks play no part in this."""
        if error is not None:
            self.telemetry.set_error(job, error)
            if isinstance(error, asyncio.CancelledError) and (task.limits.is_async or task.limits.batch is not None):
                return CANCELLED
            return classify_exception(error, self._rules)
        # An awaited handler has run, whatever it returns. That says nothing about the items of a batch.
        if type(value) in _UNSTARTED_TYPES and (not task.limits.is_async or task.limits.batch is not None):
            return _unstarted_failure(value)
        if not task.keeps_result or job._released is not None:
            return DONE
        try:
            result = task.encoded(value)
        except BaseException as rejection:  # noqa: BLE001  # the codec and the value are user code
            return failure_of(rejection, retryable=False).prefixed("the return value cannot be stored: ")
        return _NULL if result == _NULL.result else limit_result_size(Done(result), HARD_PAYLOAD_BYTES)


def log_ignored_error(job: Job, outcome: Outcome) -> None:
    """Log the exception, if any, of a handler that has already committed `Job.completing` or `Job.releasing`."""
    if isinstance(outcome, Done) or (outcome is CANCELLED and not job.is_completed):
        return
    action, error = "completing" if job.is_completed else "releasing", getattr(outcome, "error", "Released")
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


async def _run_handler(task: AnyTask, attempts: Sequence[_Attempt]) -> None:
    """Call the handler, unless there is no job, and store each job's value or error."""
    if not attempts:
        return
    first = attempts[0]
    current_job.set(first.job.record if len(attempts) == 1 else None)
    is_batch = task.limits.batch is not None
    columns = {name: _Column(attempt.arguments[name] for attempt in attempts) for name in first.arguments}
    jobs = _Column(attempt.job for attempt in attempts)
    try:
        with ForkBoundary():  # a child must not exit the middleware, which may commit the parent's transaction
            returned = task.function(jobs, **columns) if is_batch else _drained(task, task.run(first.job))
            if task.limits.is_async:
                returned = await returned
    except BaseException as error:  # noqa: BLE001  # SystemExit would stop the loop, and StopIteration change its type
        for attempt in attempts:
            attempt.error, attempt.is_error_shared = error, len(attempts) > 1
        return
    if not is_batch:
        first.value = returned
    elif returned is not None:
        try:
            items = _check_items(returned, len(attempts))
            if _depends_on_order(task, items) and any(column.is_reordered() for column in (jobs, *columns.values())):
                raise Permanent(
                    "the batch handler reordered one of its lists in place, so its results cannot be matched to its "
                    "jobs; sort a copy, and return the results in the order received"
                )
            _store_items(attempts, items)
        except Exception as error:  # noqa: BLE001  # the value's methods are user code
            _fail(attempts, error)


def _depends_on_order(task: AnyTask, items: list[object]) -> bool:
    """Whether the jobs' outcomes differ. A class among the items may be an exception."""
    is_used = task.keeps_result or any(isinstance(item, (BaseException, type)) for item in items)
    return is_used and any(item is not items[0] for item in items)


def _spare(attempt: _Attempt, outcome: Outcome) -> Outcome:
    """Retry a job at once, in a smaller batch, if its permanent error may have been caused by another job."""
    may_retry = attempt.is_error_shared and attempt.job.attempt != attempt.job.record.max_attempts
    if may_retry and isinstance(outcome, Failed) and not outcome.retryable:
        return outcome._replace(retryable=True, delay_secs=0)
    return outcome


def _fail(attempts: Sequence[_Attempt], error: BaseException) -> None:
    for attempt in attempts:
        if attempt.error is None:
            attempt.error = error


def _store_items(attempts: Sequence[_Attempt], items: Sequence[object]) -> None:
    for attempt, item in zip(attempts, items, strict=True):
        if isinstance(item, BaseException):
            attempt.error = item
        elif isinstance(item, type) and issubclass(item, BaseException):  # as in a raise statement
            attempt.error = _instantiate(item)
        else:
            attempt.value = item


def _instantiate(error_class: type[BaseException]) -> BaseException:
    try:
        return error_class()
    except TypeError as error:  # it needs arguments
        return error


def _check_items(returned: Any, count: int) -> list[object]:
    """Return the items of a batch handler's return value, which may be any sequence, including a NumPy array."""
    if inspect.iscoroutine(returned):
        returned.close()
    if not isinstance(returned, Sized) or isinstance(returned, (str, bytes, bytearray, Mapping, Set)):
        problem = type(returned).__name__
    elif len(returned) != count:
        problem = f"{len(returned)} items for {count} jobs"
    else:
        return list(returned)  # type: ignore[call-overload, no-any-return]
    raise Permanent(f"a batch handler must return None or a list with one result or exception per job, not {problem}")
