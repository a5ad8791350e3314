"""Benchmarks of durable workflows: against DBOS, while sleeping, and with many children."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from statistics import median

from bench.load import time_call
from bench.peers.protocol import expect

STEPS = 10
WARM_UP = 32
"""Enough to start every thread and connection."""
LIMIT_SECS = 900


def time_workflows(start: Callable[[int], Callable[[], int]], singles: int, many: int) -> dict[str, float]:
    """Return the seconds per workflow. `start` submits one, and returns a function that waits for its result."""

    def run(count: int) -> None:
        results = [wait() for wait in [start(number) for number in range(count)]]
        expect(results == [number + STEPS for number in range(count)], "a workflow returned a wrong result")

    run(WARM_UP)
    return {
        "one at a time": median(time_call(partial(run, 1)) for _ in range(singles)),
        "many at once": time_call(partial(run, many)) / many,
    }
