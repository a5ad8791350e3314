"""The tasks that emit."""

from __future__ import annotations

import asyncio
import os
import time
from pathlib import Path
from statistics import median

from telha_queue import App, current_job


def burst(items: int) -> float:
    """Return the seconds per emit."""
    job, started = current_job(), time.perf_counter()
    for _ in range(items):
        job.emit(" token")
    return (time.perf_counter() - started) / items


async def burst_async(items: int) -> float:
    return burst(items)


async def paced(per_sec: int, secs: int) -> float:
    """Emit the time at a fixed rate, and return the seconds per emit. All processes share the monotonic clock."""
    job, started, costs = current_job(), time.monotonic(), []
    for number in range(per_sec * secs):
        await asyncio.sleep(started + number / per_sec - time.monotonic())
        job.emit(now := time.monotonic())
        costs.append(time.monotonic() - now)
    return median(costs)


class Emitters:
    """An `App` with default settings."""

    def __init__(self, location: Path | str) -> None:
        self.app = App(location)
        self.paced = self.app.task(output=float)(paced)
        self.bursts = {
            kind: self.app.task(kind, output=str, process=kind == "process")(function)
            for kind, function in (("thread", burst), ("coroutine", burst_async), ("process", burst))
        }


_served = Emitters(os.environ.get("BENCH_QUEUE", "queue"))
app, burst_in_process = _served.app, _served.bursts["process"]  # a task process imports the latter by name
