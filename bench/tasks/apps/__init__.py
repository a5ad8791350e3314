"""The same task in each task queue. A module defines it and `send(number)`, and is imported in a run's directory."""

from __future__ import annotations

import asyncio
import os
import time
from pathlib import Path

from bench.ledger import Ledger
from bench.tasks import ASYNC_CONCURRENCY, HANDLER_SECS

HANDLER = os.environ["BENCH_HANDLER"]
IS_ASYNC, IS_BUSY = HANDLER == "async", HANDLER == "busy"
CONCURRENCY = ASYNC_CONCURRENCY if IS_ASYNC else 16
"""For the peers whose default is below that of telha-queue."""
MAX_CONNECTIONS = 2 * ASYNC_CONCURRENCY
SOCKET = Path("socket").resolve()
started = Ledger(Path("started"))


def handle(number: int, document: str) -> None:
    started.record(number)
    if IS_BUSY:
        end = time.thread_time() + HANDLER_SECS[HANDLER]
        while time.thread_time() < end:
            pass


async def handle_async(number: int, document: str) -> None:
    handle(number, document)
    if IS_ASYNC:
        await asyncio.sleep(HANDLER_SECS[HANDLER])
