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
    """Only the workflow's event loop may use it."""

    def __init__(self) -> None:
        self.pending: deque[tuple[Callable[[], Any], asyncio.Future[Any]]] = deque()
        """The calls that have not ended. The first is running."""
        self._loop = asyncio.get_running_loop()
        self._running: Future[Any] | None = None
        self._shared_executor = default_executor(self._loop)
        self._own_executor: LoopExecutor | None = None

    def submit(self, blocking: Callable[[], R], *, overlaps: bool) -> asyncio.Future[R]:
        """Call a function after those submitted earlier, even if the returned future is cancelled.

        Overlapping steps may fill the workflow's executor, so the run then gets one of its own.
        """
        if overlaps:
            self._shared_executor = None
        result: asyncio.Future[R] = asyncio.Future(loop=self._loop)
        self.pending.append((partial(copy_context().run, blocking), result))
        if len(self.pending) == 1:
            self._start()
        return result

    def _start(self) -> None:
        if (executor := self._shared_executor or self._own_executor) is None:
            executor = self._own_executor = LoopExecutor(0)
        blocking, _ = self.pending[0]
        self._running = executor.submit(blocking)
        self._running.add_done_callback(partial(self._report, copy_context()))

    def _report(self, context: Context, write: Future[Any]) -> None:
        """Runs in the executor's thread."""
        if not self._loop.is_closed():
            self._loop.call_soon_threadsafe(self._on_ended, write, context=context)

    def _on_ended(self, write: Future[Any]) -> None:
        if write is not self._running:  # it was abandoned
            return
        (_, result), self._running = self.pending.popleft(), None
        if not result.cancelled():
            if (error := write.exception()) is None:
                result.set_result(write.result())
            else:
                result.set_exception(error)
        if self.pending:
            self._start()

    def abandon(self) -> None:
        """Drop the calls that have not begun, and stop waiting for the one that is running."""
        while self.pending:
            self.pending.pop()[1].cancel()
        if self._running is not None:
            self._running.cancel()  # lets the executor replace a thread that hangs
        if self._own_executor is not None:
            self._own_executor.shutdown()
        self._running = self._own_executor = None
