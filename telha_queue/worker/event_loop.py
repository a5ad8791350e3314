"""The asyncio event loop for `async def` handlers, run in a dedicated thread.

The worker never waits for the loop, so a handler that blocks it delays only other async handlers.
"""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Callable, Coroutine
from contextvars import Context
from typing import Any, Generic, TypeVar

from telha_queue.worker.loop_executor import LoopExecutor

T = TypeVar("T")

CANCEL_TIMEOUT_SECS = 5.0
"""A handler that is still running this long after cancellation is considered hung."""


class EventLoop:
    """An event loop that starts on first use. Thread-safe; may also be called from the loop's own thread."""

    def __init__(self, concurrency: int) -> None:
        self._executor = LoopExecutor(concurrency)
        self._lock = threading.Lock()
        self._loop: asyncio.AbstractEventLoop | None = None
        self._is_stopped = False
        self._tasks: set[asyncio.Task[Any]] = set()
        """Strong references; asyncio keeps only weak ones."""

    @property
    def hung_threads(self) -> int:
        """Number of `asyncio.to_thread` calls that are still running CANCEL_TIMEOUT_SECS after cancellation."""
        return self._executor.count_hung(CANCEL_TIMEOUT_SECS)

    @property
    def is_stuck(self) -> bool:
        """True if so many of those calls are hung that no more threads are replaced."""
        return self.hung_threads >= self._executor.max_threads

    def start(
        self,
        handler: Callable[[], Coroutine[Any, Any, T]],
        on_done: Callable[[T | None], None],
        on_hang: Callable[[], None],
    ) -> Callable[[], object]:
        """Schedule a handler and return a thread-safe function that cancels it.

        `on_done` receives the handler's result, or None if it was cancelled. `on_hang` is called if the handler is
        still running CANCEL_TIMEOUT_SECS after cancellation. Both callbacks run on the loop.
        """
        invocation = _Invocation(handler, on_done, on_hang)
        loop = self._ensure_started()
        loop.call_soon_threadsafe(self._spawn, loop, invocation)
        return lambda: loop.call_soon_threadsafe(invocation.cancel)

    def stop(self) -> None:
        """Cancel all handlers and stop the loop. Does not wait, because a handler may be blocking the loop."""
        with self._lock:
            loop, self._is_stopped = self._loop, True
        if loop is not None:
            loop.call_soon_threadsafe(self._shutdown, loop)

    def _spawn(self, loop: asyncio.AbstractEventLoop, invocation: _Invocation[Any]) -> None:
        task = invocation.task = loop.create_task(invocation.handler(), context=Context())
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        task.add_done_callback(invocation.finish)

    def _shutdown(self, loop: asyncio.AbstractEventLoop) -> None:
        for task in list(self._tasks):
            task.cancel()
        loop.call_later(CANCEL_TIMEOUT_SECS if self._tasks else 0, loop.stop)

    def _ensure_started(self) -> asyncio.AbstractEventLoop:
        with self._lock:
            if self._loop is None:
                if self._is_stopped:
                    raise RuntimeError("the worker has stopped")
                self._loop = asyncio.new_event_loop()
                self._loop.set_default_executor(self._executor)  # closing the loop shuts it down
                threading.Thread(target=self._run, args=(self._loop,), name="telha-loop", daemon=True).start()
            return self._loop

    def _run(self, loop: asyncio.AbstractEventLoop) -> None:
        asyncio.set_event_loop(loop)
        try:
            loop.run_forever()
        finally:
            loop.close()


class _Invocation(Generic[T]):
    """One invocation of a handler. Its methods must be called on the loop."""

    def __init__(
        self,
        handler: Callable[[], Coroutine[Any, Any, T]],
        on_done: Callable[[T | None], None],
        on_hang: Callable[[], None],
    ) -> None:
        self.handler = handler
        self._on_done = on_done
        self._on_hang = on_hang
        self.task: asyncio.Task[T] | None = None

    def finish(self, task: asyncio.Task[T]) -> None:
        """Report the result. As a done callback, this runs even if the task was cancelled before it started."""
        has_result = not task.cancelled() and task.exception() is None
        self._on_done(task.result() if has_result else None)

    def cancel(self) -> None:
        if self.task is not None and not self.task.done():
            self.task.cancel()
            asyncio.get_running_loop().call_later(CANCEL_TIMEOUT_SECS, self._check_hung)

    def _check_hung(self) -> None:
        if self.task is not None and not self.task.done():
            self._on_hang()
