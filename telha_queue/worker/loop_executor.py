"""The event loop's default executor, which serves `asyncio.to_thread` and DNS lookups.

The standard one may have fewer threads than the worker has jobs, never replaces a hung thread, and waits for it at
interpreter exit.
"""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from functools import partial
from typing import Any, TypeVar

from telha_queue.worker.thread_pool import ThreadPool

T = TypeVar("T")


class LoopExecutor(ThreadPoolExecutor):  # asyncio accepts no other base class
    """Runs calls in daemon threads, and replaces the thread of a call that is cancelled while it runs. Thread-safe."""

    def __init__(self, concurrency: int) -> None:
        self.max_threads = concurrency + min(32, (os.cpu_count() or 1) + 4)
        """One per job, plus the size of the standard executor for handlers that make several calls at once."""
        super().__init__(self.max_threads)
        self._pool: ThreadPool[_Call] = ThreadPool("telha-loop-call", self.max_threads, _Call.run)
        self._cancelled_at: dict[Future[Any], float] = {}

    def submit(self, fn: Callable[..., T], /, *args: Any, **kwargs: Any) -> Future[T]:
        call = _Call(partial(fn, *args, **kwargs), self._abandon)
        self._pool.submit(call)
        return call

    def shutdown(self, wait: bool = True, *, cancel_futures: bool = False) -> None:
        """Ask the threads to exit. Never waits, because a call may be hung."""
        self._pool.stop()

    def count_hung(self, after_secs: float) -> int:
        """Return the number of calls that are still running `after_secs` after they were cancelled."""
        cutoff = time.monotonic() - after_secs
        return sum(cancelled_at <= cutoff for cancelled_at in self._cancelled_at.copy().values())

    def _abandon(self, call: _Call) -> None:
        self._cancelled_at[call] = time.monotonic()
        call.add_done_callback(lambda done: self._cancelled_at.pop(done, None))
        if self._pool.may_abandon():
            self._pool.abandon(call.thread_id)


class _Call(Future[Any]):
    """A future that reports an attempt to cancel it while it runs."""

    def __init__(self, function: Callable[[], object], on_late_cancel: Callable[[_Call], None]) -> None:
        super().__init__()
        self._function = function
        self._on_late_cancel = on_late_cancel
        self.thread_id = 0

    def run(self) -> None:
        self.thread_id = threading.get_ident()
        if self.set_running_or_notify_cancel():
            try:
                result = self._function()
            except BaseException as error:  # noqa: BLE001  # raised again in the awaiting coroutine
                self.set_exception(error)
            else:
                self.set_result(result)

    def cancel(self) -> bool:
        is_cancelled = super().cancel()
        if self.running():
            self._on_late_cancel(self)
        return is_cancelled
