"""Waits for results from asyncio, with a fixed number of threads however many callers wait."""

from __future__ import annotations

import asyncio
import os
import random
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import TypeVar

from telha_queue.errors import NotEnded

R = TypeVar("R")

_BLOCKING_THREADS, _POLLING_THREADS = 8, 2
_BLOCK_SECS = 0.5
"""A blocking call cannot be interrupted, so this bounds how long it outlives a cancelled wait."""
_MIN_POLL_SECS = 0.05
_POLLS_PER_SEC = 1000


class Waiters:
    """The first few waiters block a thread each and see a result at once. The others poll, at a bounded total rate.

    The threads are separate from the event loop's default executor, and each process has its own.
    """

    def __init__(self) -> None:
        self._pools: dict[int, _Pool] = {}

    async def wait(self, result: Callable[[float], R], timeout_secs: float) -> R:
        """Call `result` with short timeouts until it does not raise NotEnded, or `timeout_secs` have passed."""
        pool = self._pools.get(os.getpid()) or self._pools.setdefault(os.getpid(), _Pool())
        deadline, waiter = time.monotonic() + timeout_secs, object()
        pool.waiters.add(waiter)
        try:
            while True:
                remaining_secs = max(deadline - time.monotonic(), 0)
                blocks = pool.blocking.acquire(blocking=False)
                call = pool.threads.submit(result, min(remaining_secs, _BLOCK_SECS) if blocks else 0)
                if blocks:
                    call.add_done_callback(lambda _: pool.blocking.release())
                try:
                    return await asyncio.wrap_future(call)
                except NotEnded as error:
                    if remaining_secs == 0:
                        raise NotEnded(error.job_id, state=error.state, waited_secs=timeout_secs) from None
                if not blocks:
                    await asyncio.sleep(min(pool.poll_interval_secs(), deadline - time.monotonic()))
        finally:
            pool.waiters.discard(waiter)


class _Pool:
    def __init__(self) -> None:
        self.threads = ThreadPoolExecutor(_BLOCKING_THREADS + _POLLING_THREADS, "telha-result")
        self.blocking = threading.Semaphore(_BLOCKING_THREADS)
        self.waiters: set[object] = set()

    def poll_interval_secs(self) -> float:
        """Random, to spread the polls of waiters that started together."""
        return max(_MIN_POLL_SECS, len(self.waiters) / _POLLS_PER_SEC) * random.uniform(0.5, 1.5)
