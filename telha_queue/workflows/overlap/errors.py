"""Follows the errors of steps from task to task, to tell which of them the workflow has reacted to.

An error belongs to the task that called its step. When that task ends, the error passes to the task that was awaiting
it, or else to the task that created it and has collected its exception. A task also has the errors that its creator had
when creating it. A call of the flow *handles* the errors of its task. Any other task is a sibling, and handles nothing.
"""

from __future__ import annotations

import asyncio
import sys
from collections.abc import Container, Iterable
from contextvars import ContextVar
from dataclasses import dataclass
from itertools import count
from typing import Any
from weakref import ref

from telha_queue.workflows.overlap.awaiters import current_with_awaiters, exception_of, has_failed, has_unread_exception

_creators: ContextVar[tuple[ref[asyncio.Task[Any]], ...]] = ContextVar("telha_creators", default=())
"""The task that has created the current one, then its creator, and so on. It may begin with the current task."""
_received: ContextVar[frozenset[int]] = ContextVar("telha_received_errors", default=frozenset())
"""The keys of the errors that the current task has. The errors themselves would keep their run alive."""
_keys = count()


class Ending:
    """The exception with which a workflow fails, as the ids of the exceptions that it consists of."""

    def __init__(self, error: Exception, step_errors: Iterable[RaisedError]) -> None:
        self.all_parts = _parts_of(error)
        self.own_parts = _parts_of(error, {id(each.error) for each in step_errors})
        """Without the context of a step's error, which that step was handling."""


@dataclass(slots=True, eq=False)
class RaisedError:
    """A step's error that a branch has received."""

    error: Exception
    path: list[asyncio.Future[Any]]
    """Its task and what was awaiting that when it was raised, followed by the task's other creators."""
    awaited_length: int
    """How many of those are not merely creators."""

    @property
    def task(self) -> asyncio.Future[Any]:
        """The task that called the step."""
        return self.path[0]

    @property
    def holder(self) -> asyncio.Future[Any] | None:
        """The first on its path that is alive, or whose exception has yet to be collected."""
        return next((each for each in self.path if not each.done() or has_unread_exception(each)), None)

    def has_reached(self, task: asyncio.Future[Any]) -> bool:
        """Whether it has passed to a task that is now running."""
        if self.holder is not task:
            return False
        # Nothing shows whether a creator has looked at a task that has returned.
        position = self.path.index(task)
        return position < self.awaited_length or any(map(has_failed, self.path[:position]))

    def is_unhandled(self, ending: Ending, *, overlaps: bool) -> bool:
        """Whether its step must run again, now that the workflow fails."""
        if id(self.error) in ending.own_parts:
            return overlaps or self._has_ended(self.task)
        if id(self.error) in ending.all_parts:  # the workflow was reacting to it when it failed
            return False
        # `asyncio.gather` has dropped or returned it. A library may have caught it, and raised it in an awaiter.
        return overlaps and any(map(self._has_ended, self.path))

    def _has_ended(self, future: asyncio.Future[Any]) -> bool:
        """Whether a future has ended with this error."""
        return id(self.error) in _parts_of(exception_of(future))


class RaisedErrors(dict[int, RaisedError]):
    """The errors of one run that no call has handled, in the order in which they were raised.

    Any thread may clear it or copy its values. Only the event loop adds to it.
    """

    def __init__(self) -> None:
        self._expected: dict[asyncio.Future[Any], list[int]] = {}
        """The keys by each future on their paths, so that a call does not visit the errors of thousands of siblings."""

    def add(self, error: Exception) -> None:
        """Record an error that is being raised in the current task."""
        if not self:
            self._expected = {}
        awaited = dict.fromkeys(current_with_awaiters())
        creators = dict.fromkeys(task for each in _creators.get() if (task := each()) is not None)
        self[key := next(_keys)] = raised = RaisedError(error, [*(awaited | creators)], len(awaited))
        for future in raised.path:
            self._expected.setdefault(future, []).append(key)

    def before_new_task(self) -> None:
        """Let the task that the current one is creating inherit its errors and its creators."""
        if (task := _current_task()) is not None and ref(task) not in (creators := _creators.get())[:1]:
            _creators.set((ref(task), *(each for each in creators if each() is not None)))
        if self:
            self._receive()

    def handle(self) -> None:
        """Remove the errors of the current task, because it is calling the flow."""
        for key in self._receive().intersection(self):
            self.pop(key, None)

    def _receive(self) -> frozenset[int]:
        """Return the keys of the current task's errors, including that of its `except` or `finally` block."""
        arrived = set()
        if caught := _parts_of(sys.exception()):
            arrived = {key for key, each in self.copy().items() if id(each.error) in caught}
        if (task := _current_task()) is not None and (keys := self._expected.get(task)):
            expected = {key: each for key in keys if (each := self.get(key)) is not None}
            arrived.update(key for key, each in expected.items() if each.has_reached(task))
            keys[:] = [key for key in expected if key not in arrived]
        if arrived:
            _received.set(_received.get().intersection(self) | arrived)
        return _received.get()

    @property
    def is_any_elsewhere(self) -> bool:
        """Whether another task than the current one holds an error."""
        return any(each.holder not in (None, _current_task()) for each in self.copy().values())

    def collect(self) -> None:
        """Retrieve the exceptions of the tasks that the errors have ended, so that asyncio does not log them."""
        for each in self.copy().values():
            for future in each.path:
                exception_of(future)

    def clear(self) -> None:
        """Drop all errors, whose tracebacks refer to the run."""
        super().clear()
        self._expected = {}


def _current_task() -> asyncio.Task[Any] | None:
    try:
        return asyncio.current_task()
    except RuntimeError:  # in a thread
        return None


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
