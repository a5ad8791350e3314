"""Follows the errors of steps from task to task, to tell which of them the workflow has reacted to.

An error belongs to the task that called its step. When that task ends, the error passes to the task that was awaiting
it, or else to the task that created it and has collected its exception. A task also has the errors that its creator had
when creating it. A call of the flow *handles* the errors of its task. Any other task is a sibling, and handles nothing.

An error can outlive its stretch, in a task that the workflow awaits only after further steps of its own.
"""

from __future__ import annotations

import asyncio
import sys
from collections.abc import Container, Iterable
from contextlib import suppress
from contextvars import Context, ContextVar
from dataclasses import dataclass
from itertools import count
from typing import Any
from weakref import ref

from telha_queue.workflows.overlap.awaiters import current_with_awaiters, exception_of, has_failed, has_unread_exception
from telha_queue.workflows.overlap.calls import running_call

_creators: ContextVar[tuple[ref[asyncio.Task[Any]], ...]] = ContextVar("telha_creators", default=())
"""The task that has created the current one, then its creator, and so on. It may begin with the current task."""
_received: ContextVar[frozenset[int]] = ContextVar("telha_received_errors", default=frozenset())
"""The keys of the errors that the current task has. The errors themselves would keep their run alive."""
_keys = count()
_KeysByTask = dict[object, list[int]]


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
    overlaps: bool
    path: list[asyncio.Future[Any]]
    """Its task and what was awaiting that when it was raised, followed by the task's other creators."""
    awaited_length: int
    """How many of those are not merely creators."""
    has_outlived_stretch: bool = False
    _position: int = 0

    @property
    def task(self) -> asyncio.Future[Any]:
        """The task that called the step."""
        return self.path[0]

    @property
    def holder(self) -> asyncio.Future[Any]:
        """The first on its path that is alive, or whose exception has yet to be collected; otherwise the last."""
        path, position = self.path, self._position
        while not has_unread_exception(path[position]) and path[position].done() and position + 1 < len(path):
            self._position = position = position + 1
        return path[position]

    @property
    def receiver(self) -> asyncio.Future[Any] | None:
        """The first on its path that is alive."""
        return next((each for each in self.path if not each.done()), None)

    def may_be_unseen(self, holder: asyncio.Future[Any]) -> bool:
        """Whether nothing shows that its holder has looked at it, because a task that was not awaited has caught it."""
        position = self.path.index(holder)
        return position >= self.awaited_length and not any(map(has_failed, self.path[:position]))

    def is_unhandled(self, ending: Ending) -> bool:
        """Whether its step must run again, now that the workflow fails."""
        if id(self.error) in ending.own_parts:
            return self.overlaps or self._has_ended(self.task)
        if id(self.error) in ending.all_parts:  # the workflow was reacting to it when it failed
            return False
        if self.has_outlived_stretch and has_unread_exception(self.holder):  # the workflow may never await that task
            return False
        # `asyncio.gather` has dropped or returned it. A library may have caught it, and raised it in an awaiter.
        return self.overlaps and any(map(self._has_ended, self.path))

    def _has_ended(self, future: asyncio.Future[Any]) -> bool:
        """Whether a future has ended with this error."""
        return id(self.error) in _parts_of(exception_of(future))


class RaisedErrors(dict[int, RaisedError]):
    """The errors of one run that no call has handled, in the order in which they were raised.

    Any thread may remove errors, so a loop over them needs a copy. Only the event loop adds them.
    """

    def __init__(self) -> None:
        self.own_task: asyncio.Task[Any] | None = None
        self._expected: _KeysByTask = {}
        """By each future on their paths, so that a call does not visit the errors of thousands of siblings."""
        self._unseen: _KeysByTask = {}
        """Those that a task holds, but does not pass on to new tasks. See `may_be_unseen`."""

    def add(self, error: Exception, *, overlaps: bool) -> None:
        """Record an error that is being raised in the current task."""
        if not self:
            self._expected, self._unseen = {}, {}
        awaited = dict.fromkeys(current_with_awaiters())
        creators = dict.fromkeys(task for each in _creators.get() if (task := each()) is not None)
        self[key := next(_keys)] = raised = RaisedError(error, overlaps, [*(awaited | creators)], len(awaited))
        for future in raised.path:
            self._expected.setdefault(future, []).append(key)

    def before_new_task(self, context: Context | None) -> None:
        """Let the task that the current one is creating inherit its errors and its creators."""
        if running_call.get() is not None:  # the tasks of a step's function call no step
            return
        if (task := _current_task()) is not None and ref(task) not in (creators := _creators.get())[:1]:
            _creators.set((ref(task), *(each for each in creators if each() is not None)))
        if self:
            self._receive()
        if context is not None:
            with suppress(RuntimeError):  # it is the current one
                context.run(_creators.set, _creators.get())
                context.run(_received.set, _received.get())

    def handle(self) -> None:
        """Remove the errors of the current task, because it is calling the flow."""
        self._receive()
        for key in _received.get().intersection(self).union(self._unseen.pop(_current_task(), ())):
            self.pop(key, None)

    def _receive(self) -> None:
        """Add the errors that have reached the current task to `_received`."""
        if _received.get().issuperset(self):
            return
        task, arrived = _current_task(), set()
        if caught := _parts_of(sys.exception()):
            arrived = {key for key, each in self.copy().items() if id(each.error) in caught}
        expected = {key: each for key in self._expected.pop(task, ()) if (each := self.get(key)) is not None}
        for key in [key for key, each in expected.items() if each.holder is task]:
            if task is not None and expected.pop(key).may_be_unseen(task):
                self._unseen.setdefault(task, []).append(key)
            else:
                arrived.add(key)
        if arrived or caught:  # a reaction to one failure may also undo what the other failed tasks have done
            arrived.update(key for key, each in expected.items() if each.receiver is task)
            _received.set(_received.get().intersection(self) | arrived)
        if expected:
            self._expected[task] = [*expected]

    def on_going_on(self) -> None:
        """Remove all errors but those that have yet to leave a task whose steps overlapped."""
        for key, each in self.copy().items():
            if each.overlaps and each.holder is not self.own_task:
                each.has_outlived_stretch = True
            else:
                self.pop(key, None)

    def close(self) -> None:
        """Drop all errors, whose tracebacks refer to the run."""
        for each in self.copy().values():
            for future in each.path if each.overlaps else ():
                exception_of(future)  # a later run may await that task, so asyncio must not log it
        self.clear()
        self.own_task, self._expected, self._unseen = None, {}, {}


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
