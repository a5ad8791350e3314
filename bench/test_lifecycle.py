"""Throughput of enqueue + lease + complete from Python, relative to the baseline (bare RocksDB)."""

from __future__ import annotations

import pytest

from bench import baseline
from bench.load import BATCH
from bench.workloads import BACKLOG, describe, life_cycle

pytest.importorskip("pytest_benchmark", reason="the bench extra is not installed")

CASES = {
    "single-phases": (1, "os", "phases", 0, 100_000),
    "single-interleaved": (1, "os", "cycle", 0, 100_000),
    "batch-phases": (BATCH, "os", "phases", 0, 100_000),
    "batch-interleaved": (BATCH, "os", "cycle", 0, 100_000),
    "single-backlog": (1, "os", "cycle", BACKLOG, 200_000),
    "batch-backlog": (BATCH, "os", "cycle", BACKLOG, 200_000),
    "single-sync": (1, "sync", "cycle", 0, 2000),
    "batch-sync": (BATCH, "sync", "cycle", 0, 50_000),
}


@pytest.mark.timeout(1800)
@pytest.mark.parametrize(("batch", "durability", "order", "backlog", "jobs"), CASES.values(), ids=CASES)
def test_life_cycle(benchmark, alternate, record, options, records, batch, durability, order, backlog, jobs):
    payload, sizes = records
    n = options.size(jobs, jobs // 20)
    benchmark.group = f"life cycle of {n:,} jobs"
    plan = {"batch": batch, "durability": durability, "order": order, "backlog": options.size(backlog, backlog // 20)}
    timings = alternate(
        lambda: life_cycle(options, n, payload, **plan), lambda: baseline.wall_secs(options.folder, n, sizes, **plan)
    )
    record(timings.throughput(f"enqueue + lease + complete, {describe(**plan)}", n, "of baseline"))
