"""A default `App` against other task queues. bench/results/batching.md describes the method."""

from pathlib import Path
from typing import NamedTuple

LIMIT_SECS = 60
POLL_SECS = 0.005
ASYNC_CONCURRENCY = 500
"""Slots per process for a handler that sleeps."""
NODE_MODULES = Path(__file__).resolve().parents[2] / "build" / "node-peers" / "node_modules"
"""`make bench-graphile` installs Graphile Worker there."""
SINGLE, BULK, DRAIN = "single enqueue", "bulk enqueue", "drain"
DELAYS = ("p50", "p99")
"""These figures are in microseconds, and the others in tasks per second."""
SERVER_CPU = "server CPU"
"""The microseconds that PostgreSQL spends on each task of a drain."""


class Workload(NamedTuple):
    figures: tuple[str, ...] = (SINGLE, BULK, DRAIN)
    has_documents: bool = False
    has_result: bool = False
    reaper_interval_secs: float | None = None
    cpu_secs: float = 0
    sleep_secs: float = 0


WORKLOADS = {
    "small": Workload(),
    "small, half the backlog": Workload((DRAIN,)),
    "small with results": Workload(has_result=True),
    "document": Workload(has_documents=True, has_result=True),
    "document with reaping": Workload((DRAIN,), has_documents=True, has_result=True, reaper_interval_secs=0.25),
    "1 ms of CPU": Workload((DRAIN,), cpu_secs=0.001),
    "50 ms of waiting": Workload((DRAIN,), sleep_secs=0.05),
    "delay to start": Workload(DELAYS),
}
