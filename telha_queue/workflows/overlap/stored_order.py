"""Hands the stored values of overlapping steps to their branches in the order in which the steps ended."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from heapq import heappop, heappush

_PAUSE_ITERATIONS = 3
"""Of the event loop, after each value: for its branch to end, to wake the task that awaits it, and for that to call."""


class StoredOrder:
    """The calls that have taken a stored step and have yet to return it. The lowest number returns first.

    It never waits for a step that no call has taken, because a deploy may have removed that call, or its branch may
    need a lock that a waiting one holds.
    """

    def __init__(self, on_empty: Callable[[], None]) -> None:
        self._on_empty = on_empty
        self._waiting: list[tuple[int, int, asyncio.Future[None]]] = []
        self.is_busy = False
        """Whether a call is waiting, or the workflow may still be reacting to the last value."""

    async def turn(self, number: int, *, is_next: bool) -> None:
        """Wait until the calls with lower numbers have returned. `is_next` means that no such call is yet to come."""
        loop = asyncio.get_running_loop()
        if is_next and not self.is_busy:  # a later branch must not run first, since it may rely on this value
            self.is_busy = True
            loop.call_soon(self._advance, loop, _PAUSE_ITERATIONS - 1)
            return
        future = loop.create_future()
        heappush(self._waiting, (number, id(future), future))
        if not self.is_busy:
            self.is_busy = True
            loop.call_soon(self._advance, loop, 0)
        await future

    def _advance(self, loop: asyncio.AbstractEventLoop, pause: int) -> None:
        if pause:
            loop.call_soon(self._advance, loop, pause - 1)
        elif self._waiting:
            *_, future = heappop(self._waiting)
            if not future.done():  # otherwise its task has been cancelled
                future.set_result(None)
            loop.call_soon(self._advance, loop, _PAUSE_ITERATIONS - 1)
        else:
            self.is_busy = False
            self._on_empty()
