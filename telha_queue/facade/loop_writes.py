"""Lets an event loop await the owner's reply to a write itself, which saves waking a thread and being woken by it.

The loop only reads a result that has fully arrived. In every other case, such as an error, a lost or slow owner or a
cancelled caller, it hands the write over to the background thread, which may block and resend.
"""

from __future__ import annotations

import asyncio
import os
import weakref
from contextlib import suppress
from threading import get_ident
from typing import TYPE_CHECKING, Generic

from telha_queue.facade.background import Background, R, wake
from telha_queue.queue import Queue

if TYPE_CHECKING:
    from telha_queue._internal._pool import BegunWrite


class LoopWrites(Generic[R]):
    """The writes that event loops are waiting for, at most one in each thread."""

    def __init__(self, queue: Queue, thread: Background[R]) -> None:
        self._thread = thread
        self._pid = os.getpid()
        # By thread, because only its own thread may change a loop.
        self._requests: dict[int, R] = {}
        self._watches: dict[int, tuple[int, asyncio.TimerHandle]] = {}
        finish = weakref.WeakMethod(self._finish_before_closing)  # the queue must not keep the thread alive
        queue._before_close.add(lambda: (method := finish()) and method())

    async def wait(self, request: R, write: BegunWrite, patience_secs: float) -> None:
        """Wait until a request, whose write has begun, is answered."""
        self.hand_over()
        thread = get_ident()
        self._requests[thread] = request
        try:
            await asyncio.sleep(0)  # a series of calls must let other tasks run
            while self._requests.get(thread) is request:
                if write.has_result():
                    self._finish(write)
                elif write.is_worth_polling:  # watching the socket costs several turns of the loop
                    await asyncio.sleep(0)
                else:
                    self._watch(write, patience_secs)
                    break
            await request.future
        finally:
            if self._requests.get(get_ident()) is request:
                self.hand_over()

    def hand_over(self) -> bool:
        """Pass this thread's write to the background thread. Return False if there is none."""
        if not self._requests or (request := self._take()) is None:
            return False
        self._thread.submit(request)
        return True

    def _watch(self, write: BegunWrite, patience_secs: float) -> None:
        loop, descriptor = asyncio.get_running_loop(), write.channel.fileno()
        if write.is_sent:
            with suppress(NotImplementedError, OSError, ValueError):
                loop.add_reader(descriptor, self._read, write)
                self._watches[get_ident()] = descriptor, loop.call_later(patience_secs, self.hand_over)
                return
        self.hand_over()

    def _read(self, write: BegunWrite) -> None:
        if write.has_result():
            self._finish(write)
        else:
            self.hand_over()

    def _finish(self, write: BegunWrite) -> None:
        if (request := self._take()) is not None:
            try:
                request.outcome = write.finish()
            except BaseException as error:  # noqa: BLE001  # the caller raises it
                request.outcome = error
            request.is_open = False
            wake(request.future)

    def _take(self) -> R | None:
        request = self._requests.pop(get_ident(), None)
        if request is None or os.getpid() != self._pid:  # a forked child shares its parent's socket and selector
            return None
        if watch := self._watches.pop(get_ident(), None):
            descriptor, timer = watch
            timer.cancel()
            request.future.get_loop().remove_reader(descriptor)
        return request

    def _finish_before_closing(self) -> None:
        """The connection pool waits only for the calls of other threads."""
        if self.hand_over():
            self._thread.drain()
