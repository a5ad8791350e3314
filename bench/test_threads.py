"""Throughput of eight threads relative to one. With `sync` durability, threads share fsyncs."""

from __future__ import annotations

from functools import partial
from statistics import median

import pytest

from bench import baseline
from bench.load import time_workload
from bench.workloads import threaded

pytest.importorskip("pytest_benchmark", reason="the bench extra is not installed")

THREADS = 8


@pytest.mark.timeout(1800)
@pytest.mark.parametrize(("durability", "jobs"), [("sync", 4000), ("os", 40_000)], ids=["sync", "os"])
def test_threads(benchmark, alternate, record, options, records, durability, jobs):
    payload, sizes = records
    n = options.size(jobs, jobs // 20)
    benchmark.group = f"{THREADS} threads, {n:,} jobs"
    timings = alternate(
        lambda: threaded(options, durability, THREADS, n, payload),
        lambda: time_workload(threaded(options, durability, 1, n, payload)),
    )
    baseline_secs = partial(baseline.wall_secs, options.folder, n, sizes, durability=durability, order="cycle")
    speedup = median(baseline_secs(threads=1) / baseline_secs(threads=THREADS) for _ in timings.subject)
    result = timings.throughput(f"{THREADS} threads vs 1, one at a time, {durability}", n, "x")
    record(result._replace(detail=f"baseline speedup {speedup:.2f} x"))
