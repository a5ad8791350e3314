"""Runs the blocking calls of one run of an async workflow, one at a time and in order.

Most steps need no thread, because the loop prepares their rows and those of all its workflows share a commit. For the
other calls, it uses the executor directly, because `run_in_executor` would add a future and a turn of the loop.
"""

from __future__ import annotations

import asyncio
from abc import abstractmethod
from collections import deque
from collections.abc import Callable
from concurrent.futures import Future
from contextvars import Context, copy_context
from functools import partial
from typing import Any, Generic, TypeVar

from telha_queue.facade.background import Request
from telha_queue.worker.execution.event_loop import LoopExecutor, default_executor

R = TypeVar("R")


class SharedWrite(Generic[R]):
    """A call whose only blocking part is an idempotent write."""

    __slots__ = ()

    @abstractmethod
    def __call__(self) -> R:
        """Make the whole call in this thread, even after `begin`."""

    @abstractmethod
    def begin(self) -> Request | None:
        """Submit the write to the queue's `Combiner`, or return None if the call needs a thread. Does not block."""

    @abstractmethod
    def finish(self) -> R:
        """Do what follows the commit. Does not block."""


class Writes:
    """Only the workflow's event loop may use it."""

    def __init__(self) -> None:
        self.pending: deque[tuple[Context, Callable[[], Any], asyncio.Future[Any]]] = deque()
        """The calls that have not ended. The first is running."""
        self._loop = asyncio.get_running_loop()
        self._running: Future[Any] | asyncio.Future[Any] | None = None
        self._shared_executor = default_executor(self._loop)
        self._own_executor: LoopExecutor | None = None

    def submit(self, blocking: Callable[[], R], *, overlaps: bool) -> asyncio.Future[R]:
        """Call a function after those submitted earlier, even if the returned future is cancelled.

        Overlapping steps may fill the workflow's executor, so the run then gets one of its own.
        """
        if overlaps:
            self._shared_executor = None
        result: asyncio.Future[R] = asyncio.Future(loop=self._loop)
        self.pending.append((copy_context(), blocking, result))
        if len(self.pending) == 1:
            self._start()
        return result

    def _start(self) -> None:
        if not isinstance(call := self.pending[0][1], SharedWrite):
            self._start_in_thread()
            return
        outside = Context()  # a replay makes no write, so its future and callback must not count as the workflow's
        try:
            request = outside.run(call.begin)
        except BaseException as error:  # noqa: BLE001  # the caller raises it
            self._running = asyncio.Future(loop=self._loop)
            self._loop.call_soon(self._on_ended, self._running, None, error, context=outside)
            return
        if request is None:
            self._start_in_thread()
        else:
            self._running = request.future
            request.future.add_done_callback(partial(self._on_shared_write, call, request), context=outside)

    def _on_shared_write(self, call: SharedWrite[Any], request: Request, write: object) -> None:
        if write is not self._running:  # it was abandoned
            return
        if request.outcome is None or isinstance(request.outcome, BaseException):
            self._start_in_thread()  # which waits for a lock, outlasts an outage, or raises the call's own error
            return
        try:
            value = call.finish()
        except BaseException as error:  # noqa: BLE001  # the caller raises it
            self._on_ended(write, None, error)
        else:
            self._on_ended(write, value, None)

    def _start_in_thread(self) -> None:
        if (executor := self._shared_executor or self._own_executor) is None:
            executor = self._own_executor = LoopExecutor(0)
        context, blocking, _ = self.pending[0]
        running = self._running = context.copy().run(executor.submit, context.run, blocking)  # it reads variables
        running.add_done_callback(partial(self._report, copy_context()))

    def _report(self, context: Context, write: Future[Any]) -> None:
        """Runs in the executor's thread."""
        if not (self._loop.is_closed() or write.cancelled()):
            value = write.result() if (error := write.exception()) is None else None
            self._loop.call_soon_threadsafe(self._on_ended, write, value, error, context=context)

    def _on_ended(self, write: object, value: object, error: BaseException | None) -> None:
        if write is not self._running:  # it was abandoned
            return
        (_, _, result), self._running = self.pending.popleft(), None
        if not result.cancelled():
            if error is None:
                result.set_result(value)
            else:
                result.set_exception(error)
        if self.pending:
            self._start()

    def abandon(self) -> None:
        """Drop the calls that have not begun, and stop waiting for the one that is running."""
        while self.pending:
            self.pending.pop()[2].cancel()
        if self._running is not None:
            self._running.cancel()  # lets the executor replace a thread that hangs
        if self._own_executor is not None:
            self._own_executor.shutdown()
        self._running = self._own_executor = None
