"""Finds the tasks that await another, and so receive its error.

With `return_exceptions=True`, only this distinguishes the task that reacts to an error from a sibling that has waited
for a semaphore. asyncio has no public interface for this on every supported version, so this module follows the
callbacks of futures through private attributes. Without those, it finds no task.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from contextlib import suppress
from functools import partial
from typing import Any

from telha_queue.workflows.overlap.calls import branch_turns

Awaiters = dict[asyncio.Task[Any], object]
"""Tasks, each with the future that it waits for."""


def awaiters_of(task: asyncio.Task[Any] | None) -> Awaiters:
    """Return the task that awaits this one, then the task that awaits that one, and so on."""
    path: list[object] = [task]
    while found := next((each for each in _notified_by(path[-1]) if _is_pending(each) and each not in path), None):
        path.append(found)
    return {each: awaited_by(each) for each in path[1:] if isinstance(each, asyncio.Task)}


def current_awaiters() -> Awaiters:
    """Return those of the current task and, within an integration, its caller and that one's awaiters."""
    task, turns = asyncio.current_task(), branch_turns.get()
    awaiters = awaiters_of(task)
    if turns is not None and (caller := turns.caller()) is not None and caller is not task:
        awaiters |= {caller: awaited_by(caller)} | awaiters_of(caller)
    return awaiters


def awaited_by(task: asyncio.Task[Any]) -> object:
    """Return the future that a task waits for, if any."""
    return getattr(task, "_fut_waiter", None)


def _is_pending(value: object) -> bool:
    return isinstance(value, asyncio.Future) and not value.done()


def _notified_by(future: object) -> Iterator[object]:
    """Yield the objects that a future's callbacks refer to."""
    for callback, _context in getattr(future, "_callbacks", None) or ():
        owner = getattr(callback, "__self__", None)
        yield getattr(owner, "_parent_task", owner)  # `TaskGroup`, `await`
        if isinstance(callback, partial):  # `wait_for`
            yield from callback.args
        elif getattr(callback, "__module__", None) == "asyncio.tasks":  # `gather`, `shield` and `wait`
            for cell in getattr(callback, "__closure__", None) or ():
                with suppress(ValueError):  # not yet assigned
                    yield cell.cell_contents
