"""The same task on each queue. A module is imported in a run's directory, and defines these coroutine functions.

- `connect()`, which also creates any tables;
- `send(number, text)`, which returns a handle, and `send_many(calls)`;
- `count_unfinished()` and `read_result(handle)`.

The peers' interpreter need not have telha-queue, so this module must not import it.
"""

from __future__ import annotations

import os
import random
import time
from array import array
from functools import cache
from pathlib import Path

from bench.ledger import Ledger

LOCATION, WORKLOAD = os.environ["BENCH_LOCATION"], os.environ["BENCH_WORKLOAD"]
HAS_RESULT = WORKLOAD == "document"
_random = random.Random(0)
EMBEDDING = list(array("f", (_random.gauss(0, 0.05) for _ in range(384))))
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
    return EMBEDDING if HAS_RESULT else None


async def handle_async(number: int, text: str) -> list[float] | None:
    return handle(number, text)
