"""Passes the arguments of several jobs to a batch handler, and matches its results or exception to the jobs."""

from __future__ import annotations

import inspect
from collections.abc import Iterable, Mapping, Sequence, Set, Sized
from contextlib import AsyncExitStack
from typing import Any, SupportsIndex

from telha_queue.facade.running_jobs import RunningBatch, running
from telha_queue.tasks.forks import ForkBoundary
from telha_queue.tasks.job import Job
from telha_queue.tasks.outcome import Failed, Outcome
from telha_queue.tasks.retry_classification import Permanent
from telha_queue.tasks.task import AnyTask


class Attempt:
    """One job's part in a call of a batch handler."""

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


async def run_batch_handler(task: AnyTask, attempts: Sequence[Attempt]) -> None:
    """Call the handler, unless there is no job, and store each job's value or error."""
    if not attempts:
        return
    running.set(RunningBatch(attempt.job for attempt in attempts))
    defaults = task._default_arguments
    rows = [defaults | attempt.arguments if defaults else attempt.arguments for attempt in attempts]
    columns = {name: _Column(row[name] for row in rows) for name in rows[0]}
    jobs = _Column(attempt.job for attempt in attempts)
    try:
        with ForkBoundary():  # a child must not exit the middleware, which may commit the parent's transaction
            returned = task.function(jobs, **columns)
            if task.limits.is_async:
                returned = await returned
    except BaseException as error:  # noqa: BLE001  # SystemExit would stop the loop, and StopIteration change its type
        for attempt in attempts:
            attempt.error, attempt.is_error_shared = error, len(attempts) > 1
        return
    if returned is not None:
        try:
            items = _check_items(returned, len(attempts))
            if _depends_on_order(task, items) and any(column.is_reordered() for column in (jobs, *columns.values())):
                raise Permanent(
                    "the batch handler reordered one of its lists in place, so its results cannot be matched to its "
                    "jobs; sort a copy, and return the results in the order received"
                )
            _store_items(attempts, items)
        except Exception as error:  # noqa: BLE001  # the value's methods are user code
            fail_remaining(attempts, error)


def _depends_on_order(task: AnyTask, items: list[object]) -> bool:
    """Whether the jobs' outcomes differ. A class among the items may be an exception."""
    is_used = task.keeps_result or any(isinstance(item, (BaseException, type)) for item in items)
    return is_used and any(item is not items[0] for item in items)


def retry_if_shared(attempt: Attempt, outcome: Outcome) -> Outcome:
    """Retry a job at once, in a smaller batch, if its permanent error may have been caused by another job."""
    may_retry = attempt.is_error_shared and attempt.job.attempt != attempt.job.record.max_attempts
    if may_retry and isinstance(outcome, Failed) and not outcome.retryable:
        return outcome._replace(retryable=True, delay_secs=0)
    return outcome


def fail_remaining(attempts: Sequence[Attempt], error: BaseException) -> None:
    """Give `error` to each job that has none yet."""
    for attempt in attempts:
        if attempt.error is None:
            attempt.error = error


def _store_items(attempts: Sequence[Attempt], items: Sequence[object]) -> None:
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
