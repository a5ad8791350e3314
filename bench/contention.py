"""Throughput of eight threads relative to one. Each thread enqueues, leases and completes one job at a time."""

from __future__ import annotations

import tempfile
import threading
import time
from pathlib import Path
from statistics import median

from bench import baseline
from bench.load import KIND, SCOPE, Measurement, Options, payload_for_records, temporary_queue
from telha_queue import Queue

THREADS = 8


def run(options: Options) -> list[Measurement]:
    """Measure the speedup of the queue and of the baseline with `os` and with `sync`, where threads share fsyncs."""
    payload, sizes = payload_for_records(options)
    return [
        _measure(options, "sync", 3.0, options.size(4000, 800), payload, sizes),
        _measure(options, "os", 1.0, options.size(40_000, 4000), payload, sizes),
    ]


def _measure(
    options: Options, durability: str, target: float, n: int, payload: bytes, sizes: tuple[int, int, int]
) -> Measurement:
    speedups, rates, baseline_speedups = [], [], []
    for _ in range(options.size(7, 5)):
        single = cycle_rate(options, durability, 1, n, payload)
        threaded = cycle_rate(options, durability, THREADS, n, payload)
        speedups.append(threaded / single)
        rates.append((single, threaded))
        baseline_single = _baseline_rate(options, durability, 1, n, sizes)
        baseline_speedups.append(_baseline_rate(options, durability, THREADS, n, sizes) / baseline_single)
    single, threaded = (median(column) for column in zip(*rates, strict=True))
    detail = f"{threaded:,.0f} vs {single:,.0f} jobs/s; baseline speedup {median(baseline_speedups):.2f} x"
    return Measurement(
        f"{THREADS} threads vs 1, one at a time, {durability}", median(speedups), target, True, "x", detail
    )


def cycle_rate(options: Options, durability: str, threads: int, n: int, payload: bytes) -> float:
    """Return the jobs per second of `threads` threads that enqueue, lease and complete `n` jobs in total."""
    with temporary_queue(options, durability) as queue:
        start = threading.Barrier(threads + 1)
        workers = [
            threading.Thread(target=_work, args=(queue, start, n // threads, payload, f"worker-{i}"))
            for i in range(threads)
        ]
        for worker in workers:
            worker.start()
        start.wait()
        started = time.perf_counter()
        for worker in workers:
            worker.join()
        return n / (time.perf_counter() - started)


def _work(queue: Queue, start: threading.Barrier, n: int, payload: bytes, worker_id: str) -> None:
    start.wait()
    for _ in range(n):
        queue.enqueue(SCOPE, KIND, payload)
        queue.complete(queue.lease_next(SCOPE, worker_id=worker_id))  # type: ignore[arg-type]


def _baseline_rate(options: Options, durability: str, threads: int, n: int, sizes: tuple[int, int, int]) -> float:
    with tempfile.TemporaryDirectory(dir=options.folder) as path:
        result = baseline.run(Path(path) / "baseline", n, sizes, threads=threads, durability=durability, order="cycle")
    return result["cycle"]["jobs_per_s"]
