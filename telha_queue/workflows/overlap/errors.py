"""Follows the errors of steps from task to task, to tell which of them the workflow has reacted to.

An error is first *received* by the task that called its step. When that task ends, the error passes to the task that
was awaiting it, or else to its creator, once its exception has been retrieved. Any other task that *reads* the ended
task, by awaiting it or retrieving its outcome, receives the error too. A new task inherits what its creator, or the
done callback that creates it, has received. A call of the flow *handles* the errors that its task has received; other
tasks are siblings.

If the calling task is in an `except` block or has received an error, the call also *covers* the unread errors of its
other branches. The step of a covered error runs again only if the workflow fails with that error.
"""

from __future__ import annotations

import asyncio
import sys
from collections.abc import Container, Iterable
from contextlib import suppress
from contextvars import Context, ContextVar
from dataclasses import dataclass, field
from itertools import count
from typing import Any
from weakref import ref

from telha_queue.workflows.overlap.awaiters import (
    current_with_awaiters,
    has_ended,
    has_failed,
    has_unread_exception,
    is_withholding,
    routes_from,
)
from telha_queue.workflows.overlap.tasks import ObservedTask, current_task, error_of, exception_of

_creators: ContextVar[tuple[ref[asyncio.Task[Any]], ...]] = ContextVar("telha_creators", default=())
"""The task that has created the current one, then its creator, and so on. It may begin with the current task."""
_received: ContextVar[frozenset[int]] = ContextVar("telha_received_errors", default=frozenset())
"""The keys of the errors that the current task has received. The errors themselves would keep their run alive."""
_unread: ContextVar[frozenset[int]] = ContextVar("telha_unread_errors", default=frozenset())
"""The keys of the errors that the current task had yet to retrieve when it received another."""
_keys = count()
_OWN_OUTCOME = -1
"""Precedes every index in a path. A task that raises or returns an error has received it, by whatever means."""


@dataclass(slots=True)
class _Batch:
    """The tasks that one forwarder or task has read. All awaiters of a `gather` share one."""

    tasks: set[asyncio.Task[Any]]
    is_open: bool = True
    """Tasks may be added until one of its readers has received their errors."""


_Read = tuple[_Batch, tuple[object, ...]]
"""What was read, and the futures or the `TaskGroup` between that and its reader."""


class Ending:
    """The exception with which a workflow fails, as the ids of the exceptions that it consists of."""

    def __init__(self, error: Exception, step_errors: Iterable[RaisedError]) -> None:
        self.all_parts = _parts_of(error)
        self.own_parts = _parts_of(error, {id(each.error) for each in step_errors})
        """Like `all_parts`, but without the cause and context of a step's error."""


@dataclass(slots=True, eq=False)
class RaisedError:
    """The error of a step in a branch or a stretch."""

    error: Exception
    is_in_stretch: bool
    path: list[asyncio.Future[Any]]
    """Its task and what was awaiting that when it was raised, followed by the task's other creators."""
    first_creator: int
    """The index in `path` at which those creators begin."""
    readers: dict[object, int] = field(default_factory=dict)
    """Maps each direct or indirect reader of tasks in `path` to the lowest of their indexes, or to `_OWN_OUTCOME`."""
    is_covered: bool = False
    """Whether the workflow has reacted to another failure while this one was unread."""
    _holder_index: int = 0
    """Where the search for `holder` continues."""

    @property
    def task(self) -> asyncio.Future[Any]:
        """The task that called the step."""
        return self.path[0]

    @property
    def holder(self) -> asyncio.Future[Any]:
        """The first on its path that is running, or whose exception has yet to be retrieved; otherwise the last."""
        while self._holder_index + 1 < len(self.path) and self._has_passed(self._holder_index):
            self._holder_index += 1
        return self.path[self._holder_index]

    def _has_passed(self, index: int) -> bool:
        future = self.path[index]
        if not future.done() or has_unread_exception(future):
            return False
        if isinstance(future, ObservedTask) and index + 1 >= self.first_creator:
            return future.is_read or not has_failed(future)  # a callback that logs it tells a busy creator nothing
        return True

    @property
    def first_running(self) -> asyncio.Future[Any] | None:
        """Like `holder`, as if every exception had been retrieved."""
        return next((each for each in self.path if not each.done()), None)

    @property
    def may_be_unseen(self) -> bool:
        """Whether a task that nothing awaited has caught it and returned, so that its holder may not know of it."""
        index = self.path.index(self.holder)
        return index >= self.first_creator and not any(map(has_failed, self.path[:index]))

    def index_of(self, task: asyncio.Task[Any]) -> int:
        """Return what `readers` should hold for a reader of `task`."""
        return self.readers[task] if task in self.readers else self.path.index(task)

    def is_read_by(self, task: asyncio.Task[Any] | None) -> bool:
        """Whether `task` has read a task that precedes `holder` in `path`."""
        return task in self.readers and self.readers[task] < self.path.index(self.holder)

    def is_unhandled(self, ending: Ending, *, overlaps: bool) -> bool:
        """Whether its step must run again, now that the workflow fails."""
        if id(self.error) in ending.own_parts:
            return overlaps or self._has_ended(self.task)
        if id(self.error) in ending.all_parts or self.is_covered:  # the workflow has reacted, and failed otherwise
            return False
        # `asyncio.gather` has dropped or returned it. A library may have caught it, and raised it in an awaiter.
        return overlaps and any(map(self._has_ended, self.path))

    def _has_ended(self, future: asyncio.Future[Any]) -> bool:
        """Whether a future has ended with this error."""
        return id(self.error) in _parts_of(exception_of(future))


class RaisedErrors(dict[int, RaisedError]):
    """The errors of one run that no call has handled, in the order in which they were raised.

    It is a dict so that every replayed step can test it without a Python call. Only the event loop adds errors, but any
    thread may remove them, so iterate over a `snapshot`.
    """

    def __init__(self) -> None:
        self._keys_by_future: dict[object, list[int]] = {}
        """The errors that may reach each future, so that a call does not visit those of thousands of siblings."""
        self._keys_by_error: dict[int, list[int]] = {}
        """By the id of the exception."""
        self._reads: dict[object, list[_Read]] = {}
        """The reads of each task that `RaisedError.readers` does not reflect yet."""
        self._batches: dict[object, _Batch] = {}
        """The latest of each forwarder or direct reader."""

    def snapshot(self) -> list[RaisedError]:
        """Return the errors."""
        return [*self.copy().values()]

    def add(self, error: Exception, *, is_in_stretch: bool) -> None:
        """Record an error that is being raised in the current task."""
        if not self:
            self.clear()  # the indexes would keep tasks alive
        creators = dict.fromkeys(current_creators())
        awaited = dict.fromkeys(current_with_awaiters(creators))
        self[key := next(_keys)] = raised = RaisedError(error, is_in_stretch, [*(awaited | creators)], len(awaited))
        self._keys_by_error.setdefault(id(error), []).append(key)
        for future in raised.path:
            self._keys_by_future.setdefault(future, []).append(key)

    def before_new_task(self, context: Context | None) -> None:
        """Let the task that the current one is creating inherit its errors and its creators."""
        if (task := current_task()) is not None and ref(task) not in (creators := _creators.get())[:1]:
            _creators.set((ref(task), *(each for each in creators if each() is not None)))
        if self:
            self._receive()
        if context is not None:
            with suppress(RuntimeError):  # it is the current one
                context.run(_creators.set, _creators.get())
                context.run(_received.set, _received.get())
                context.run(_unread.set, _unread.get())

    def on_read(self, task: asyncio.Task[Any], reader: asyncio.Task[Any] | None, forwarder: object = None) -> None:
        """Record a read of a task that an error may have reached."""
        if not self:
            return
        self._apply_reads(task)
        for key in self._keys_in_outcome(task):
            self._add_reader(key, task, _OWN_OUTCOME)
        if task not in self._keys_by_future:
            return
        source = forwarder or reader, has_ended(forwarder)  # the awaiters of a `gather` miss what it reads later
        if (batch := self._batches.get(source)) is not None and batch.is_open:
            batch.tasks.add(task)
            return
        batch = self._batches[source] = _Batch({task})
        routes = [(forwarder,)] if isinstance(forwarder, asyncio.TaskGroup) else [*routes_from(forwarder)]
        reads = set()
        for route in routes or [()]:
            carriers = tuple(each for each in route if not isinstance(each, asyncio.Task))
            # An `await` of a future that has ended cannot be observed, so `reader` counts even if it is not waiting.
            reads |= {(each, carriers) for each in {reader, *route} - {None, *carriers}}
        for each, carriers in reads:
            self._reads.setdefault(each, []).append((batch, carriers))

    def on_inspected(self, task: asyncio.Task[Any]) -> None:
        """Let the tasks that the running callback creates inherit the error with which `task` has ended."""
        _received.set(_received.get() | self._keys_in_outcome(task))

    def _keys_in_outcome(self, task: asyncio.Task[Any]) -> set[int]:
        """Return the keys of the errors that a task has raised or returned.

        Many steps can raise the same exception, so prefer those that are known to lead to the task.
        """
        if (error := error_of(task)) is None:
            return set()
        parts, expected = _parts_of(error), self._keys_by_future.get(task, ())
        known = {key: id(each.error) for key in expected if (each := self.get(key)) and id(each.error) in parts}
        return {*known, *self._keys_of(parts.difference(known.values()))}

    def _keys_of(self, exception_ids: Iterable[int]) -> set[int]:
        return {key for each in exception_ids for key in self._keys_by_error.get(each, ()) if key in self}

    def _apply_reads(self, reader: asyncio.Task[Any] | None) -> None:
        """Pass errors on to a reader, except those that are still withheld from it."""
        for batch, carriers in self._reads.pop(reader, ()):
            if any(map(is_withholding, carriers)):
                self._reads.setdefault(reader, []).append((batch, carriers))
                continue
            batch.is_open = False
            for task in batch.tasks:
                self._pass_on(task, reader)

    def _pass_on(self, task: asyncio.Task[Any], reader: object) -> None:
        for key in self._keys_by_future.get(task, ()):
            if (raised := self.get(key)) is not None:
                self._add_reader(key, reader, raised.index_of(task))

    def _add_reader(self, key: int, reader: object, index: int) -> None:
        if (raised := self.get(key)) is None:
            return
        if reader not in raised.readers and reader not in raised.path:
            self._keys_by_future.setdefault(reader, []).append(key)
        raised.readers[reader] = min(index, raised.readers.get(reader, index))

    def handle(self) -> None:
        """Remove the errors that the current task has received and cover its unread ones, as it calls the flow."""
        unseen = self._receive()
        for key in _received.get().intersection(self) | unseen:
            self.pop(key, None)
        for key in _unread.get():
            if (each := self.get(key)) is not None:
                each.is_covered = True

    def _receive(self) -> set[int]:
        """Add the errors that have reached the current task to `_received`.

        Returns the keys of held errors that it may not have seen. Its call handles them; new tasks do not inherit them.
        """
        if _received.get().issuperset(self):
            return set()
        task, caught = current_task(), _parts_of(sys.exception())
        arrived, unseen = self._keys_of(caught), set[int]()
        self._apply_reads(task)
        expected = {key: each for key in self._keys_by_future.pop(task, ()) if (each := self.get(key)) is not None}
        for key, each in expected.items():
            if each.is_read_by(task):
                arrived.add(key)
            elif each.holder is task:
                (unseen if each.may_be_unseen else arrived).add(key)
        if arrived or caught:  # a reaction to one failure may also undo what other failed tasks have done
            unread = {key for key, each in expected.items() if each.first_running is task} - unseen
            _unread.set(_unread.get().intersection(self) | unread)
            _received.set(_received.get().intersection(self) | arrived)
        if expected:
            self._keys_by_future[task] = [*expected]
        return unseen

    def clear(self) -> None:
        """Count all errors as handled, and mark their exceptions as retrieved."""
        for each in self.snapshot():
            for future in each.path if each.is_in_stretch else ():
                exception_of(future)  # the run may end before it awaits that task, which asyncio would log
        super().clear()
        self._keys_by_future, self._keys_by_error, self._reads, self._batches = {}, {}, {}, {}


def current_creators() -> list[asyncio.Task[Any]]:
    """Return the tasks of `_creators` that still exist."""
    return [task for each in _creators.get() if (task := each()) is not None]


def _parts_of(error: BaseException | None, leaves: Container[int] = ()) -> set[int]:
    """Return the ids of an exception, and of its members, causes and contexts, except for those of `leaves`."""
    pending, parts = [error], set()
    while pending:
        if (each := pending.pop()) is not None and id(each) not in parts:
            parts.add(id(each))
            if id(each) not in leaves:
                pending += each.__cause__, each.__context__
                pending += each.exceptions if isinstance(each, BaseExceptionGroup) else ()
    return parts
