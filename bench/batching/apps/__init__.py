"""The same task on each queue. A module is imported in a run's directory, and defines these coroutine functions.

- `send(number, text)`, which returns a handle for `read_result(handle)` if results are stored;
- optionally `connect()`, which also creates any tables, `send_many(calls)` and `count_unfinished()`;
- `wait_for_outcomes()` if its workers cannot write to `started`. It fills it, and returns the drain's end time.

The peers' interpreter need not have telha-queue, so this module must not import it.
"""

from __future__ import annotations

import asyncio
import os
import random
import time
from array import array
from functools import cache
from pathlib import Path

from bench.batching import WORKLOADS
from bench.ledger import Ledger

LOCATION, VARIANT = os.environ["BENCH_LOCATION"], os.environ["BENCH_VARIANT"]
WORKLOAD = WORKLOADS[os.environ["BENCH_WORKLOAD"]]
HAS_RESULT = WORKLOAD.has_result
CONCURRENCY = 16
"""For the peers whose default is below that of telha-queue."""
_random = random.Random(0)
EMBEDDING = list(array("f", (_random.gauss(0, 0.05) for _ in range(384 if WORKLOAD.has_documents else 1))))
"""Single-precision values, as a model returns them."""
JOINED = Path("joined")
started = Ledger(Path("started"))


@cache
def _join() -> None:
    """Note when this worker process runs its first task."""
    with JOINED.open("a") as file:
        print(time.monotonic(), file=file)


def handle(number: int, text: str) -> list[float] | None:
    _join()
    started.record(number)
    if WORKLOAD.cpu_secs:
        end = time.thread_time() + WORKLOAD.cpu_secs
        while time.thread_time() < end:
            pass
    return EMBEDDING if HAS_RESULT else None


async def handle_async(number: int, text: str) -> list[float] | None:
    result = handle(number, text)
    if WORKLOAD.sleep_secs:
        await asyncio.sleep(WORKLOAD.sleep_secs)
    return result
