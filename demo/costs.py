"""Measure the handlers' time and the queue's own cost separately."""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TypeVar

from telha_queue import JobRecord, JobState, Queue, QueueConfig

MIN_REPLAYED_JOBS = 2000
"""Smaller runs are repeated, so that warm-up does not dominate the measurement."""

T = TypeVar("T")
R = TypeVar("R")


def timed(handler: Callable[[T], R], cpu_secs: list[float]) -> Callable[[T], R]:
    """Wrap a handler to append each call's CPU time to `cpu_secs`. Elapsed time would include waits for the GIL."""

    def run(argument: T) -> R:
        started = time.thread_time()
        try:
            return handler(argument)
        finally:
            cpu_secs.append(time.thread_time() - started)

    return run


def queue_secs_per_job(jobs: Sequence[JobRecord], config: QueueConfig, folder: Path) -> float:
    """Replay the jobs without handlers in a temporary queue in `folder`; return the elapsed seconds per job."""
    replayed = [(job.scope, job.kind, job.payload) for job in jobs] * (1 + MIN_REPLAYED_JOBS // len(jobs))
    with TemporaryDirectory(prefix="telha-demo-", dir=folder) as path, Queue.open(path, config) as queue:
        started = time.perf_counter()
        for scope, kind, payload in replayed:
            queue.enqueue(scope, kind, payload)
        while (lease := queue.lease_next_any(worker_id="replay")) is not None:
            queue.complete(lease)
        secs = time.perf_counter() - started
        assert queue.counts()[JobState.COMPLETED] == len(replayed)
    return secs / len(replayed)
