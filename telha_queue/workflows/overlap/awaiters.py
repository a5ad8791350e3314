"""Finds what awaits a task, and whether its exception has been read.

With `return_exceptions=True`, only this distinguishes the task that reacts to an error from a sibling that has waited
for a semaphore. asyncio has no public interface for this on every supported version, so this module uses private
names of futures, task groups and callbacks. Without those, it finds no awaiter and no unread exception.
"""

from __future__ import annotations

import asyncio
from collections.abc import Container, Iterator
from contextlib import suppress
from functools import partial
from itertools import chain, filterfalse
from typing import Any

from telha_queue.workflows.overlap.calls import branch_turns
from telha_queue.workflows.overlap.tasks import ObservedTask, exception_of, is_wait_callback

Route = tuple[asyncio.Future[Any], ...]
_MODULES_WITH_CLOSURES = ("asyncio.tasks", "anyio._backends._asyncio")
"""The modules that define the callbacks of `gather`, `shield`, `wait` and anyio's task group."""


def with_awaiters(future: asyncio.Future[Any], creators: Container[object]) -> list[asyncio.Future[Any]]:
    """Return a future, then the task or future that awaits it, then what awaits that one, and so on.

    `asyncio.wait` passes on no outcome, so it counts only in one of `creators`, or where reads are not observed.
    """

    def awaiters(awaited: asyncio.Future[Any]) -> Iterator[asyncio.Future[Any]]:
        for callback in _callbacks_of(awaited):
            is_wait = is_wait_callback(callback)
            is_sibling = is_wait and not any(route[-1] in creators for route in routes_from(callback))
            if not (is_sibling and isinstance(awaited, ObservedTask)):
                yield from _futures_of(callback)

    path = [future]
    while found := next((each for each in awaiters(path[-1]) if not each.done() and each not in path), None):
        path.append(found)
    return path


def current_with_awaiters(creators: Container[object]) -> list[asyncio.Future[Any]]:
    """Like `with_awaiters`, for the current task. Within an integration, continue with its caller."""
    task, turns = asyncio.current_task(), branch_turns.get()
    caller = None if turns is None else turns.caller()
    return [each for start in (task, caller) if start is not None for each in with_awaiters(start, creators)]


def routes_from(callback: object) -> Iterator[Route]:
    """Yield each sequence of futures, such as those of nested `gather` calls, through which a callback passes a value.

    It ends with the task that receives the value, or else with a future that nothing awaits yet.
    """
    pending: list[Route] = [(each,) for each in _futures_of(callback)]
    seen = set()
    while pending:
        last = (route := pending.pop())[-1]
        if last in seen:
            continue
        seen.add(last)
        callbacks = () if isinstance(last, asyncio.Task) else filterfalse(is_wait_callback, _callbacks_of(last))
        following = [each for each in chain(*map(_futures_of, callbacks)) if not each.done() and each not in route]
        pending += [(*route, each) for each in following]
        if not following:
            yield route


def has_ended(callback: object) -> bool:
    """Whether a future that a callback would set has already ended."""
    return any(each.done() for each in _futures_of(callback))


def has_unread_exception(future: asyncio.Future[Any]) -> bool:
    """Whether a future has ended with an exception that nothing has retrieved. Does not retrieve it."""
    return getattr(future, "_log_traceback", False)


def is_withholding(carrier: object) -> bool:
    """Whether a future has failed and has yet to be awaited, or the block of a `TaskGroup` has yet to end."""
    if isinstance(carrier, asyncio.Future):
        return has_unread_exception(carrier)
    return not getattr(carrier, "_exiting", True)


def has_failed(future: asyncio.Future[Any]) -> bool:
    """Whether a future has ended with an exception. Unless the private attribute is missing, it stays unread."""
    return has_unread_exception(future) or exception_of(future) is not None


def _callbacks_of(future: asyncio.Future[Any]) -> Iterator[object]:
    return (callback for callback, _context in getattr(future, "_callbacks", None) or ())


def _futures_of(callback: object) -> Iterator[asyncio.Future[Any]]:
    for each in _referents(callback):
        # A task group has this future once its block has ended.
        if isinstance(found := getattr(each, "_on_completed_fut", each), asyncio.Future):
            yield found


def _referents(callback: object) -> Iterator[object]:
    """Yield what a callback of asyncio or anyio refers to. Inspecting a user's objects could run their code."""
    if isinstance(bound_to := getattr(callback, "__self__", None), (asyncio.Task, asyncio.TaskGroup)):
        yield bound_to
    elif isinstance(callback, partial) and getattr(callback.func, "__module__", None) in _MODULES_WITH_CLOSURES:
        yield from callback.args  # `wait_for`
    elif getattr(callback, "__module__", None) in _MODULES_WITH_CLOSURES:
        for cell in getattr(callback, "__closure__", None) or ():
            with suppress(ValueError):  # not yet assigned
                if not isinstance(cell.cell_contents, asyncio.Task):  # Python 3.14 adds the caller, waiting or not
                    yield cell.cell_contents
