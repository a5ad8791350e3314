"""The threads in which one listener's requests use the queue, so that storage never blocks its event loop.

Starlette's `run_in_threadpool` takes about eight turns of the loop for a call, which costs more than reading a job.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from contextlib import suppress
from contextvars import copy_context
from functools import partial
from typing import Any, TypeVar

from starlette.requests import Request

from telha_queue.facade.background import wake
from telha_queue.worker.execution.thread_pool import ThreadPool

T = TypeVar("T")

MAX_THREADS = 40
"""Further calls wait for a thread, which bounds the memory that requests use for their work."""


class _Call:
    def __init__(self, work: Callable[[], Any]) -> None:
        self._work = work
        self.ended: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self.value: Any = None
        self.error: BaseException | None = None

    def run(self) -> None:
        if self.ended.cancelled():
            return
        try:
            self.value = self._work()
        except BaseException as error:  # noqa: BLE001  # the request raises it
            self.error = error
        del self._work  # the request may end before this thread has dropped the call
        with suppress(RuntimeError):  # the loop is closed
            self.ended.get_loop().call_soon_threadsafe(wake, self.ended)


class RequestThreads:
    """Available as `app.state.threads`. The threads are daemons, so a hung call cannot delay the server's exit."""

    def __init__(self) -> None:
        self._pool = ThreadPool("telha-http", MAX_THREADS, _Call.run)

    async def run(self, function: Callable[..., T], /, *args: Any, **kwargs: Any) -> T:
        """Call a function in a thread, with a copy of the context. Cancellation skips a call that has not started."""
        call = _Call(partial(copy_context().run, function, *args, **kwargs))
        try:
            self._pool.submit(call)
            await call.ended
            if call.error is not None:
                raise call.error
            value: T = call.value
            return value
        finally:
            call.ended.cancel()  # if no thread could start, a later one must not run the call
            call.value = call.error = None  # the error's traceback refers to the call

    def close(self) -> None:
        """End each thread once it is idle."""
        self._pool.stop()


def threads_of(request: Request) -> RequestThreads:
    """Return the threads of the request's listener."""
    threads: RequestThreads = request.app.state.threads
    return threads
