"""Lets the branches of a replay end in the order in which their last steps were stored."""

from __future__ import annotations

import asyncio
from collections.abc import Coroutine, Iterator
from contextlib import contextmanager, suppress
from heapq import heappop, heappush
from math import inf
from typing import Any, TypeVar
from weakref import WeakKeyDictionary

T = TypeVar("T")


class StoredOrder:
    """Sorts the tasks whose functions return in one iteration of the event loop, as those of a replay do.

    `asyncio.as_completed` then yields them as it did when their steps ran. Only the end of a task is delayed, so the
    code of the branches runs in the order of their calls, and no task waits while it holds a lock.
    """

    def __init__(self) -> None:
        self._last_numbers: WeakKeyDictionary[asyncio.Task[Any], int] = WeakKeyDictionary()
        self._waiting: list[tuple[int, int, asyncio.Future[None]]] = []
        """A heap. The id of a future precedes it, because futures cannot be compared."""
        self._error_numbers: set[int] = set()
        self._is_wake_scheduled = False

    def record(self, task: asyncio.Task[Any], number: int) -> None:
        """Record that a task has taken the stored step with this number."""
        self._last_numbers[task] = number

    async def run(self, coroutine: Coroutine[Any, Any, T]) -> T:
        """Run the function of the current task, and return its value in the task's turn."""
        value = await coroutine
        task = asyncio.current_task()
        if task is not None and task in self._last_numbers:
            with suppress(asyncio.CancelledError):  # the function has returned, so it is too late to cancel it
                await self.turn(self._last_numbers[task])
        return value

    async def turn(self, number: int) -> None:
        """Return after the callers of this iteration that have lower numbers."""
        future = asyncio.get_running_loop().create_future()
        heappush(self._waiting, (number, id(future), future))
        self._schedule_wake()
        await future

    @contextmanager
    def raising(self, number: int) -> Iterator[None]:
        """Hold back the turns that follow a stored error, which takes several iterations to raise."""
        self._error_numbers.add(number)
        try:
            yield
        finally:
            self._error_numbers.discard(number)
            self._schedule_wake()

    def _schedule_wake(self) -> None:
        if self._waiting and not self._is_wake_scheduled:
            self._is_wake_scheduled = True
            self._waiting[0][-1].get_loop().call_soon(self._wake)

    def _wake(self) -> None:
        self._is_wake_scheduled = False
        first_error = min(self._error_numbers, default=inf)
        while self._waiting and self._waiting[0][0] < first_error:
            *_, future = heappop(self._waiting)
            if not future.done():  # otherwise its task has been cancelled
                future.set_result(None)
