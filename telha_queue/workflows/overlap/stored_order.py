"""Lets the tasks of a replay end in the order in which their last steps were stored."""

from __future__ import annotations

import asyncio
from asyncio import sleep  # by name, because users' tests patch `asyncio.sleep`
from collections.abc import Awaitable, Coroutine
from contextlib import suppress
from contextvars import ContextVar
from dataclasses import dataclass
from heapq import heappop, heappush
from math import inf
from typing import Any, TypeVar

from telha_queue.workflows.steps import Step

T = TypeVar("T")


@dataclass(slots=True)
class _Place:
    """A task's place in the order. The tasks that it creates share the object, so their steps count too."""

    number: int = 0
    """Zero if the task may end at once."""
    was_cancelled: bool = False
    """Whether the replay has cancelled one of its calls, because an error once did."""


_place: ContextVar[_Place | None] = ContextVar("telha_stored_order_place", default=None)


class StoredOrder:
    """Sorts the tasks whose functions end in one iteration of the event loop, as those of a replay do.

    `asyncio.as_completed` then yields them as it did when their steps ran. Only the end of a task is delayed, so its
    code runs as early as without this class. It is used only for the tasks that the workflow's own task creates,
    because a branch may hold a lock while it awaits its own.
    """

    def __init__(self, stall_secs: float) -> None:
        self._stall_secs = stall_secs
        self._waiting: list[tuple[int, int, asyncio.Future[None]]] = []
        """A heap. The id of a future precedes it, because futures cannot be compared."""
        self._error_numbers: set[int] = set()
        self._is_wake_scheduled = False

    def record(self, step: Step) -> None:
        """Record a step that the current task has taken, begun or stored.

        A step's error is not delayed, because it must cancel the siblings of its task before they begin more steps.
        """
        if (place := _place.get()) is not None:
            is_stored_value = step.ended_at is not None and step.exception is None
            place.number = max(place.number, step.number) if is_stored_value and step.overlaps else 0

    def record_cancellation(self) -> None:
        """Record that the replay is cancelling a call of the current task ahead of the error that is the cause."""
        if (place := _place.get()) is not None:
            place.was_cancelled = True

    def wrap(self, coroutine: Coroutine[Any, Any, T]) -> Coroutine[Any, Any, T]:
        """Return a coroutine for a new task, which passes on the outcome of this one in the task's turn."""
        wrapper = self._run(coroutine)
        for name in ("__name__", "__qualname__"):  # tracing libraries name a task after its coroutine
            setattr(wrapper, name, getattr(coroutine, name, type(coroutine).__name__))
        return wrapper

    async def _run(self, coroutine: Coroutine[Any, Any, T]) -> T:
        _place.set(place := _Place())
        try:
            value = await coroutine
        except asyncio.CancelledError:
            if place.was_cancelled:
                await self._wait_for_cancellation()
            raise
        except Exception:
            await self._wait_to_end(place)
            raise
        await self._wait_to_end(place)
        return value

    async def _wait_to_end(self, place: _Place) -> None:
        if place.number:
            with suppress(asyncio.CancelledError):  # the function has ended, so it is too late to cancel it
                await self.wait_for_turn(place.number)

    async def _wait_for_cancellation(self) -> None:
        """Wait up to `stall_secs` for the error to cancel the task, so that its awaiter is not cancelled earlier."""
        if (task := asyncio.current_task()) is not None and not task.cancelling():
            await sleep(self._stall_secs)

    async def wait_for_turn(self, number: int) -> None:
        """Return after the callers of this iteration that have lower numbers."""
        future = asyncio.get_running_loop().create_future()
        heappush(self._waiting, (number, id(future), future))
        self._schedule_wake()
        await future

    async def hold_back_after(self, number: int, raising: Awaitable[None]) -> None:
        """Hold back the turns that follow a stored error, which takes several iterations to raise."""
        self._error_numbers.add(number)
        try:
            await raising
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
