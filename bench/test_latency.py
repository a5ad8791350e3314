"""Latency percentiles of enqueue + lease + complete. Each round is one job or one batch."""

from __future__ import annotations

from collections import Counter

import pytest

from bench.load import BATCH, fill, latency, temporary_queue
from bench.workloads import BACKLOG, describe, interleaved

pytest.importorskip("pytest_benchmark", reason="the bench extra is not installed")


@pytest.mark.timeout(1800)
@pytest.mark.benchmark(group="life-cycle latency")
@pytest.mark.parametrize("batch", [1, BATCH], ids=["single", "batch"])
@pytest.mark.parametrize(
    ("durability", "backlog"), [("os", 0), ("os", BACKLOG), ("sync", 0)], ids=["os", "backlog", "sync"]
)
def test_latency(benchmark, record, options, records, batch, durability, backlog):
    payload, _ = records
    backlog = options.size(backlog, backlog // 20)
    rounds = options.size(100_000 if (batch, durability) == (1, "os") else 10_000, 100)
    with temporary_queue(options, durability) as queue:
        fill(queue, backlog, payload=payload)
        benchmark.pedantic(interleaved(queue, batch, batch, payload), rounds=rounds, warmup_rounds=10)
    label = f"life-cycle latency, {describe(batch, durability, 'cycle', backlog)}"
    record(latency(label, Counter(benchmark.stats["data"])))
