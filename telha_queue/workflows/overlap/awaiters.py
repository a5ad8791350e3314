"""Finds what awaits a task, and whether its exception has been read.

With `return_exceptions=True`, only this distinguishes the task that reacts to an error from a sibling that has waited
for a semaphore. asyncio has no public interface for this on every supported version, so this module uses private
attributes of futures. Without those, it finds no awaiter and no unread exception.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from contextlib import suppress
from functools import partial
from typing import Any

from telha_queue.workflows.overlap.calls import branch_turns
from telha_queue.workflows.overlap.tasks import exception_of

_MODULES_WITH_CLOSURES = ("asyncio.tasks", "anyio._backends._asyncio")
"""The modules that define the callbacks of `gather`, `shield`, `wait` and anyio's task group."""


def with_awaiters(future: asyncio.Future[Any]) -> list[asyncio.Future[Any]]:
    """Return a future, then the task or future that awaits it, then what awaits that one, and so on."""
    path = [future]
    while found := next((each for each in _notified_by(path[-1]) if not each.done() and each not in path), None):
        path.append(found)
    return path


def current_with_awaiters() -> list[asyncio.Future[Any]]:
    """Like `with_awaiters`, for the current task. Within an integration, continue with its caller."""
    task, turns = asyncio.current_task(), branch_turns.get()
    caller = None if turns is None else turns.caller()
    return [each for start in (task, caller) if start is not None for each in with_awaiters(start)]


def intermediate_futures(callback: object) -> tuple[asyncio.Future[Any], ...]:
    """Return the futures through which a done callback passes an outcome to a task, such as that of a `gather`."""
    path: list[asyncio.Future[Any]] = []
    found = [each for each in _futures_of(callback) if not isinstance(each, asyncio.Task)]
    while found and not any(isinstance(each, asyncio.Task) for each in found):
        path.append(found[0])
        found = [each for each in _notified_by(found[0]) if not each.done() and each not in path]
    return tuple(path)


def has_unread_exception(future: asyncio.Future[Any]) -> bool:
    """Whether a future has ended with an exception that nothing has retrieved. Does not retrieve it."""
    return getattr(future, "_log_traceback", False)


def has_failed(future: asyncio.Future[Any]) -> bool:
    """Whether a future has ended with an exception. Unless the private attribute is missing, it stays unread."""
    return has_unread_exception(future) or exception_of(future) is not None


def _notified_by(future: asyncio.Future[Any]) -> Iterator[asyncio.Future[Any]]:
    """Yield the futures that a future's callbacks refer to."""
    for callback, _context in getattr(future, "_callbacks", None) or ():
        yield from _futures_of(callback)


def _futures_of(callback: object) -> Iterator[asyncio.Future[Any]]:
    for each in _referents(callback):
        # A task group has this future once its block has ended.
        if isinstance(found := getattr(each, "_on_completed_fut", each), asyncio.Future):
            yield found


def _referents(callback: object) -> Iterator[object]:
    yield getattr(callback, "__self__", None)  # `await` and `TaskGroup`
    if isinstance(callback, partial):  # `wait_for`
        yield from callback.args
    elif getattr(callback, "__module__", None) in _MODULES_WITH_CLOSURES:
        for cell in getattr(callback, "__closure__", None) or ():
            with suppress(ValueError):  # not yet assigned
                yield cell.cell_contents
