"""Follows the errors of steps from task to task, to tell which of them the workflow has reacted to."""

from __future__ import annotations

import asyncio
from collections.abc import Container
from dataclasses import dataclass
from typing import Any

from telha_queue.workflows.overlap.awaiters import Awaiters, awaited_by


@dataclass(slots=True, eq=False)
class RaisedError:
    """A step's error that a branch has received. A sibling's next step does not show that it was handled."""

    error: Exception
    task: asyncio.Task[Any] | None
    awaiters: Awaiters
    """Those of its task when it was raised."""
    has_successors: bool = False
    """Whether a branch has begun that may be a reaction to it."""

    @property
    def holder(self) -> asyncio.Task[Any] | None:
        """The task that has it or gets it next, if known: the first of its task and the awaiters that is alive."""
        return next((each for each in (self.task, *self.awaiters) if each is not None and not each.done()), None)

    @property
    def has_arrived(self) -> bool:
        """Whether its holder is an awaiter that has since resumed."""
        holder = self.holder
        return holder is not None and holder in self.awaiters and awaited_by(holder) is not self.awaiters[holder]

    def is_unhandled(self, ending: Exception, step_errors: Container[int], *, overlaps: bool) -> bool:
        """Whether its step must run again, given the exception with which the workflow fails."""
        if self.is_part_of(ending, step_errors):
            return overlaps or self._has_ended(self.task)
        if self.is_part_of(ending) or self.has_successors:  # the workflow was reacting to it when it failed
            return False
        # `asyncio.gather` has dropped or returned it. A library may have caught it, and raised it in an awaiter.
        return overlaps and any(map(self._has_ended, (self.task, *self.awaiters)))

    def _has_ended(self, task: asyncio.Task[Any] | None) -> bool:
        """Whether a task has ended with this error."""
        return task is not None and task.done() and not task.cancelled() and self.is_part_of(task.exception())

    def is_part_of(self, other: BaseException | None, step_errors: Container[int] = ()) -> bool:
        """Whether an exception is this error, or has it among its members, causes and contexts.

        `step_errors` has the ids of errors whose context does not count, since their steps were handling it.
        """
        pending, seen = [other], set()
        while pending:
            if (each := pending.pop()) is self.error:
                return True
            if each is not None and id(each) not in seen and id(each) not in step_errors:
                seen.add(id(each))
                pending += each.__cause__, each.__context__
                pending += each.exceptions if isinstance(each, BaseExceptionGroup) else ()
        return False


class AwaitedErrors:
    """Indexes errors by their awaiters, so that a call does not visit those of thousands of siblings."""

    def __init__(self) -> None:
        self._by_task: dict[object, dict[object, list[RaisedError]]] = {}
        """Then by the future that the task was waiting for."""

    def add(self, error: RaisedError) -> None:
        for task, future in error.awaiters.items():
            self._by_task.setdefault(task, {}).setdefault(future, []).append(error)

    def take(self, task: asyncio.Task[Any]) -> set[RaisedError]:
        """Remove and return the errors that a task has received, before it began its current wait, if any."""
        received: set[RaisedError] = set()
        by_future, waits_for = self._by_task.get(task, {}), awaited_by(task)
        for future in [each for each in by_future if waits_for is None or each is not waits_for]:
            errors = by_future.pop(future)
            received.update(each for each in errors if each.holder is task)
            if on_their_way := [each for each in errors if each not in received]:
                by_future[future] = on_their_way
        return received

    def clear(self) -> None:
        """Drop the errors, whose tracebacks refer to the run."""
        self._by_task.clear()
