"""The event loop that async handlers share in tests."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Coroutine
from concurrent.futures import Future
from contextlib import suppress
from contextvars import copy_context
from typing import Any, TypeVar

from telha_queue.tasks.forks import ForkBoundary
from telha_queue.worker.execution.event_loop import LoopThread

T = TypeVar("T")

_MAX_NESTED_JOBS = 1000  # sizes the default executor, whose threads start on demand


class InlineLoop(LoopThread):
    """Runs in the caller of `run`, so that handlers can use a test's thread-bound fixtures.

    The same loop moves to a thread of its own once an async resource or middleware needs it between those calls.
    """

    def __init__(self) -> None:
        super().__init__(_MAX_NESTED_JOBS)
        self._runner = asyncio.Runner(loop_factory=super()._open_loop)
        self._turn_lock = threading.RLock()
        self._guests: list[Future[Any]] | None = None
        """While a caller runs the loop, the coroutines of other threads, which it must finish too."""

    def schedule(self, coroutine: Coroutine[Any, Any, T]) -> Future[T]:
        with self._turn_lock:
            if self._guests is None:
                return super().schedule(coroutine)
            self._guests.append(future := asyncio.run_coroutine_threadsafe(coroutine, self._open_loop()))
            return future

    def run(self, coroutine: Coroutine[Any, Any, T]) -> T:
        """Run a coroutine in a copy of the current context. Thread-safe, for handlers that wait for other jobs."""
        with self._turn_lock:
            future = self.schedule(coroutine) if self.is_started or self._guests is not None else None
            if future is None:
                self._open_loop()
                self._guests = []
        if future is None:
            return self._run_here(coroutine)
        try:
            return future.result()
        finally:
            future.cancel()  # after Ctrl-C

    def stop(self) -> None:
        """Close the loop. The calling thread must not be running another one."""
        if self.is_started:
            super().stop()
        else:
            self._runner.close()

    def _run_here(self, coroutine: Coroutine[Any, Any, T]) -> T:
        try:
            task, boundary = self._open_loop().create_task(coroutine, context=copy_context()), ForkBoundary()
            while not task.done():
                # A subtask's SystemExit leaves the loop, which must go on to raise it in the handler.
                with suppress(SystemExit), boundary:
                    self._runner.run(_interruptibly(task))
            result = task.result()
            while guest := self._next_guest():
                self._runner.run(asyncio.wait([asyncio.wrap_future(guest, loop=self._open_loop())]))
        except BaseException:
            while guest := self._next_guest():
                guest.cancel()
            raise
        return result

    def _next_guest(self) -> Future[Any] | None:
        """Remove a guest. If there is none, leave the loop to the next caller."""
        with self._turn_lock:
            if self._guests:
                return self._guests.pop()
            self._guests = None
            return None

    def _open_loop(self) -> asyncio.AbstractEventLoop:
        return self._runner.get_loop()


async def _interruptibly(task: asyncio.Task[Any]) -> None:
    """The runner delivers Ctrl-C as a cancellation, which must end the run rather than only the attempt.

    The handler gets a task of its own, because a failed `TaskGroup` can leave its task marked as cancelling.
    """
    await task
    if (current := asyncio.current_task()) is not None and current.cancelling():
        raise asyncio.CancelledError
