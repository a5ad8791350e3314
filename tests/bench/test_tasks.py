"""Tests for the benchmarks of a worker's overhead and memory."""

from __future__ import annotations

import pytest

from bench.load import Options
from bench.tasks import app_overhead, memory, overhead


@pytest.mark.parametrize(("benchmark_module", "rows"), [(overhead, 6), (app_overhead, 2), (memory, 1)])
def test_benchmark_reports_its_rows(benchmark_module, rows, tmp_path):
    assert sum(row.value > 0 for row in benchmark_module.run(Options(True, tmp_path))) == rows


@pytest.mark.quick
@pytest.mark.parametrize(
    ("samples", "is_level"),
    [([20] * 5 + [50, 52] * 48, True), ([50 + step / 10 for step in range(100)], False)],
    ids=["warm-up", "leak"],
)
def test_memory_check_separates_a_leak_from_the_warm_up(samples, is_level):
    assert memory.summarize(100, samples).passes == is_level
