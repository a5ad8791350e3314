"""Lets the branches of a replay end in the order in which their last steps were stored."""

from __future__ import annotations

import asyncio
from collections.abc import Coroutine
from contextlib import suppress
from operator import itemgetter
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
        self._waiting: list[tuple[int, asyncio.Future[None]]] = []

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
        loop = asyncio.get_running_loop()
        if not self._waiting:
            loop.call_soon(self._wake)
        future = loop.create_future()
        self._waiting.append((number, future))
        await future

    def _wake(self) -> None:
        waiting, self._waiting = self._waiting, []
        for _, future in sorted(waiting, key=itemgetter(0)):
            if not future.done():  # otherwise its task has been cancelled
                future.set_result(None)
