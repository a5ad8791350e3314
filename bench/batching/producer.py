"""Enqueue one run's backlog and time its draining: python -m bench.batching.producer APP.

It reads the file `texts`, creates `enqueued` when the workers may start, and writes tasks per second to `rates`.
"""

from __future__ import annotations

import asyncio
import json
import os
import sys
import time
from importlib import import_module
from itertools import cycle
from pathlib import Path
from types import ModuleType

from bench.batching import BULK_TASKS
from bench.batching.apps import EMBEDDING, HAS_RESULT, JOINED, WORKLOAD, started
from bench.peers.protocol import expect

WARM_UP_CALLS = 12
"""Not timed, because they connect and prepare statements."""
SINGLE_SECS = 0.3
POLL_SECS = 0.005


async def measure(app: ModuleType) -> dict[str, float]:
    texts = json.loads(Path("texts").read_text())
    calls = list(zip(range(len(started)), cycle(texts)))
    await app.connect()
    jobs = [await app.send(*call) for call in calls[:WARM_UP_CALLS]]
    rates = await _enqueue(app, calls[WARM_UP_CALLS:])
    Path("enqueued").touch()
    finished_at = await _wait_for_outcomes(app)
    if HAS_RESULT:
        expect(list(await app.read_result(jobs[0])) == EMBEDDING, "the stored result is wrong")
    joined_at = max(map(float, JOINED.read_text().split()))  # the second worker may take much longer to start
    return rates | {"drain": sum(each >= joined_at for each in started.times()) / (finished_at - joined_at)}


async def _enqueue(app: ModuleType, calls: list[tuple[int, str]]) -> dict[str, float]:
    """Enqueue up to a quarter of the tasks singly, and the rest in bulk."""
    singles, single_start = 0, time.monotonic()
    for call in calls[: len(calls) // 4]:
        await app.send(*call)
        singles += 1
        if time.monotonic() - single_start > SINGLE_SECS:
            break
    size, bulk_start = BULK_TASKS[WORKLOAD], time.monotonic()
    for offset in range(singles, len(calls), size):
        await app.send_many(calls[offset : offset + size])
    return {
        "single enqueue": singles / (bulk_start - single_start),
        "bulk enqueue": (len(calls) - singles) / (time.monotonic() - bulk_start),
    }


async def _wait_for_outcomes(app: ModuleType) -> float:
    """Return when the store had every outcome. Counting is slow in some stores, so the last count is not timed."""
    while True:
        if started.is_complete():
            asked_at = time.monotonic()
            if not await app.count_unfinished():
                return asked_at
        await asyncio.sleep(POLL_SECS)


def main(app_name: str) -> None:
    app = import_module(app_name)
    run_loop = getattr(app, "run_loop", asyncio.run)
    Path("rates").write_text(json.dumps(run_loop(measure(app))))


if __name__ == "__main__":
    main(sys.argv[1])
    os._exit(0)  # ardiq can crash while the interpreter shuts down
