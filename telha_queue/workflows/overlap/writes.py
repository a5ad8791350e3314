"""Runs the blocking calls of one run of an async workflow in a thread, one at a time and in order.

It uses the executor directly, because `run_in_executor` would add a future and a turn of the event loop to each step.
"""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Callable
from concurrent.futures import Future
from contextvars import Context, copy_context
from functools import partial
from typing import Any, TypeVar

from telha_queue.worker.execution.event_loop import LoopExecutor, default_executor

R = TypeVar("R")


class Writes:
    """Only one event loop at a time may use it. A thread of the workflow may run steps in a loop of its own."""

    def __init__(self) -> None:
        self.pending: deque[tuple[Callable[[], Any], asyncio.Future[Any], Callable[[], None]]] = deque()
        """The calls that have not ended. The first is running."""
        self._loop = asyncio.get_running_loop()
        self._running: Future[Any] | None = None
        self._shared_executor = default_executor(self._loop)
        self._own_executor: LoopExecutor | None = None

    def submit(
        self, blocking: Callable[[], R], after_write: Callable[[], None], *, overlaps: bool
    ) -> asyncio.Future[R]:
        """Call a function after those submitted earlier, even if the returned future is cancelled.

        `after_write` is then called on the caller's loop. Overlapping steps, or threads with their own loops, may fill
        the workflow's executor, so the run then gets one of its own.
        """
        loop = asyncio.get_running_loop()
        if overlaps or loop is not self._loop:
            self._shared_executor = None
        result = loop.create_future()
        self.pending.append((partial(copy_context().run, blocking), result, after_write))
        if len(self.pending) == 1:
            self._start()
        return result

    def _start(self) -> None:
        if (executor := self._shared_executor or self._own_executor) is None:
            executor = self._own_executor = LoopExecutor(0)
        blocking, result, _ = self.pending[0]
        self._running = executor.submit(blocking)
        self._running.add_done_callback(partial(self._report, result.get_loop(), copy_context()))

    def _report(self, loop: asyncio.AbstractEventLoop, context: Context, write: Future[Any]) -> None:
        """Runs in the executor's thread."""
        if loop.is_closed():
            loop = self._loop
        if not loop.is_closed():
            loop.call_soon_threadsafe(self._on_ended, write, context=context)

    def _on_ended(self, write: Future[Any]) -> None:
        if write is not self._running:  # it was abandoned
            return
        (_, result, after_write), self._running = self.pending.popleft(), None
        if not result.cancelled():
            if (error := write.exception()) is None:
                result.set_result(write.result())
            else:
                result.set_exception(error)
        if self.pending:
            self._start()
        after_write()

    def abandon(self) -> None:
        """Drop the calls that have not begun, and stop waiting for the one that is running."""
        while self.pending:
            self.pending.pop()[1].cancel()
        if self._running is not None:
            self._running.cancel()  # lets the executor replace a thread that hangs
        if self._own_executor is not None:
            self._own_executor.shutdown()
        self._running = self._own_executor = None
