"""Transition cost with 1 MB vs 1 KB payloads. The costs should be similar: a large payload is written only once."""

from __future__ import annotations

import time
from itertools import pairwise
from statistics import median

from bench.load import (
    KIND,
    SCOPE,
    Measurement,
    Options,
    format_secs,
    lease,
    random_bytes,
    temporary_queue,
    wait_until_idle,
)
from telha_queue import Queue

LARGE, SMALL = 1_000_000, 1_000
OPERATIONS = ("lease", "extend", "checkpoint", "complete")


def run(options: Options) -> list[Measurement]:
    """Time lease, extend, checkpoint and complete for each job, alternating between the two payload sizes."""
    n = options.size(400, 100)
    with temporary_queue(options) as large, temporary_queue(options) as small:
        stores = ((large, random_bytes(LARGE)), (small, random_bytes(SMALL)))
        for queue, payload in stores:
            for _ in range(n):
                queue.enqueue(SCOPE, KIND, payload)
        wait_until_idle()
        times: tuple[list[list[float]], list[list[float]]] = ([], [])
        for _ in range(n):
            for (queue, _), column in zip(stores, times, strict=True):
                column.append(_time_transitions(queue))
    medians = [[median(samples) for samples in zip(*column, strict=True)] for column in times]
    ratio = sum(medians[0]) / sum(medians[1])
    parts = (f"{operation} {a / b:.2f}" for operation, a, b in zip(OPERATIONS, *medians, strict=True))
    detail = f"{format_secs(sum(medians[0]))} vs {format_secs(sum(medians[1]))}: {', '.join(parts)}"
    return [Measurement("transitions with a 1 MB vs 1 KB payload", ratio, 1.5, detail=detail)]


def _time_transitions(queue: Queue) -> list[float]:
    timestamps = [time.perf_counter()]
    job = lease(queue)
    timestamps.append(time.perf_counter())
    job = queue.extend(job)
    timestamps.append(time.perf_counter())
    job = queue.checkpoint(job, b"page 7")
    timestamps.append(time.perf_counter())
    queue.complete(job)
    timestamps.append(time.perf_counter())
    return [after - before for before, after in pairwise(timestamps)]
