"""Enqueue one run's tasks and time them: python -m bench.batching.producer APP.

It reads the file `texts`, creates `ready` when the workers may start, and writes its results to `figures`.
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
from statistics import median, quantiles
from types import ModuleType

from bench.batching import BULK, DELAYS, DRAIN, POLL_SECS, SINGLE
from bench.batching.apps import EMBEDDING, HAS_RESULT, JOINED, WORKLOAD, started
from bench.peers.protocol import expect

WARM_UP_CALLS = 12
"""Not timed, because they connect and prepare statements."""
SINGLE_SECS = 0.5
BULK_TASKS = 100 if WORKLOAD.has_documents else 500
GAP_SECS = 0.01


async def measure(app: ModuleType) -> dict[str, float]:
    texts = json.loads(Path("texts").read_text())
    calls = list(zip(range(len(started)), cycle(texts)))
    if hasattr(app, "connect"):
        await app.connect()
    jobs = [await app.send(*call) for call in calls[:WARM_UP_CALLS]]
    if WORKLOAD.figures == DELAYS:
        return await _delays(app, calls[WARM_UP_CALLS:])
    rates = await _enqueue(app, calls[WARM_UP_CALLS:])
    Path("ready").touch()
    finished_at = await _wait_for_outcomes(app)
    if HAS_RESULT:
        expect(list(await app.read_result(jobs[0])) == EMBEDDING, "the stored result is wrong")
    joined_at = max(map(float, JOINED.read_text().split()))  # the second worker may take much longer to start
    drain_secs = finished_at - joined_at
    return rates | {DRAIN: sum(each >= joined_at for each in started.times()) / drain_secs, "ms": 1000 * drain_secs}


async def _enqueue(app: ModuleType, calls: list[tuple[int, str]]) -> dict[str, float]:
    """Enqueue up to a quarter of the tasks singly and the rest in bulk, or all singly if there is no bulk call."""
    has_bulk_call = hasattr(app, "send_many")
    single_start = time.monotonic()
    for singles, call in enumerate(calls, 1):
        await app.send(*call)
        if has_bulk_call and (singles >= len(calls) / 4 or time.monotonic() - single_start > SINGLE_SECS):
            break
    bulk_start = time.monotonic()
    rates = {SINGLE: singles / (bulk_start - single_start)}
    if has_bulk_call:
        for offset in range(singles, len(calls), BULK_TASKS):
            await app.send_many(calls[offset : offset + BULK_TASKS])
        rates[BULK] = (len(calls) - singles) / (time.monotonic() - bulk_start)
    return rates


async def _delays(app: ModuleType, calls: list[tuple[int, str]]) -> dict[str, float]:
    """Send tasks to idle workers, and time each from the call to its handler."""
    Path("ready").touch()
    while not JOINED.exists():
        await asyncio.sleep(POLL_SECS)
    sent = []
    for call in calls:
        sent.append(time.monotonic())
        await app.send(*call)
        await asyncio.sleep(GAP_SECS)
    await _wait_for_outcomes(app)
    delays_us = [1e6 * (start - call) for call, start in zip(sent, started.times()[WARM_UP_CALLS:], strict=True)]
    del delays_us[: len(delays_us) // 2]  # meanwhile, the second process starts and runs its first task
    return {"p50": median(delays_us), "p99": quantiles(delays_us, n=100, method="inclusive")[-1]}


async def _wait_for_outcomes(app: ModuleType) -> float:
    """Return when the store had every outcome. Counting is slow in some stores, so the last count is not timed."""
    if hasattr(app, "wait_for_outcomes"):
        return await app.wait_for_outcomes()
    while True:
        if started.is_complete():
            if not hasattr(app, "count_unfinished"):
                return max(started.times()) + WORKLOAD.sleep_secs + POLL_SECS
            asked_at = time.monotonic()
            if not await app.count_unfinished():
                return asked_at
        await asyncio.sleep(POLL_SECS)


def main(app_name: str) -> None:
    app = import_module(app_name)
    run_loop = getattr(app, "run_loop", asyncio.run)
    Path("figures").write_text(json.dumps(run_loop(measure(app))))


if __name__ == "__main__":
    main(sys.argv[1])
    os._exit(0)  # ardiq can crash while the interpreter shuts down
