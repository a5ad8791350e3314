"""Compares a large queue with empty ones. A location is a directory or a PostgreSQL URL.

A lease's cost is the mean duration of `lease_many` after a short warm-up. The three queues alternate for 1.5 s, without
fsync. An empty queue gets its jobs just before each lease. An empty poll finds only blocked jobs. The large queue is
reopened first and, on PostgreSQL, vacuumed.

Extra memory compares the peak resident size of new processes that open a queue, run up to 1,000 jobs and call
`ready_count`. It excludes the PostgreSQL server. The first lease and the ready count are timed once, in that process.
"""

from __future__ import annotations

import time
from collections.abc import Iterator
from statistics import mean, median
from typing import NamedTuple

from bench.both_engines import alternate, open_queue
from bench.limits.scenarios import CONFIG, Scenario
from bench.load import BATCH, Measurement, format_secs, memory_bytes, time_call, wait_until_idle

LEASES = {"lease of 1": 1, f"lease of {BATCH}": BATCH, "empty poll": 0}
MAX_EXTRA_MB = 100


class Footprint(NamedTuple):
    """What a new process needs to work on a queue."""

    first_lease_secs: float
    ready_count_secs: float
    peak_mb: float


def build(location: str, scenario: Scenario, size: int) -> None:
    """Create a queue with the scenario's limit, and fill it unless `size` is 0."""
    with open_queue(location, scenario.config) as queue:
        scenario.set_limit(queue)
        if size:
            scenario.fill(queue, size)


def footprint(location: str, scenario: Scenario, is_filled: bool) -> Footprint:
    """Open a queue, run up to 1,000 jobs and count the ready ones. Call it in a new process."""
    started = time.perf_counter()
    with open_queue(location, scenario.config) as queue:
        lease = scenario.timer(queue, 1, is_filled=is_filled)
        lease()
        first_lease_secs = time.perf_counter() - started
        alternate([lease], 0.5, 1000)
        return Footprint(first_lease_secs, time_call(queue.ready_count), memory_bytes("VmHWM") / 1e6)


def compare_footprints(large: Footprint, empty: Footprint) -> Iterator[Measurement]:
    detail = f"peak {large.peak_mb:.0f} vs {empty.peak_mb:.0f} MB"
    yield Measurement("extra memory", large.peak_mb - empty.peak_mb, MAX_EXTRA_MB, unit="MB", detail=detail)
    yield Measurement("open to first lease", large.first_lease_secs * 1000, unit="ms")
    yield Measurement("ready count", large.ready_count_secs * 1000, unit="ms")


def compare_leases(scenario: Scenario, large: str, empty: str, unlimited: str, secs: float) -> Iterator[Measurement]:
    """Time each type of lease in the three queues for `secs`. The ratio of means includes rare slow calls."""
    with (
        open_queue(large, scenario.config) as subject,
        open_queue(empty, scenario.config) as base,
        open_queue(unlimited, CONFIG) as plain,
    ):
        wait_until_idle()
        for name, jobs in LEASES.items():
            if not jobs and not scenario.is_saturated:
                continue
            timers = [scenario.timer(queue, jobs, is_filled=queue is subject) for queue in (subject, base, plain)]
            alternate(timers, secs / 10, 100)  # `footprint` reports the first lease
            ours, theirs, without = alternate(timers, secs, 50_000)
            detail = (
                f"{format_secs(mean(ours))} vs {format_secs(mean(theirs))} over {len(ours):,} leases; "
                f"ratio of medians {median(ours) / median(theirs):.2f}; {mean(ours) / mean(without):.2f} x unlimited"
            )
            yield Measurement(name, mean(ours) / mean(theirs), scenario.max_ratio, detail=detail)
