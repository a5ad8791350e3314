"""Tests for how benchmark results are computed."""

from __future__ import annotations

from collections import Counter

import pytest

from bench import sustained
from bench.load import PairedTimings, latency

pytestmark = pytest.mark.quick


def test_latency_percentiles():
    result = latency("calls", Counter({5: 1, 4: 9, 3: 1, 2: 489, 1: 500}))
    assert (result.value, result.detail) == (1e6, "p99 3.00 s, p99.9 4.00 s, max 5.00 s; 1,000 samples")


def test_throughput_is_median_of_paired_ratios():
    result = PairedTimings(subject=[2, 4, 10], base=[1, 3, 2]).throughput("jobs", 100, "x")
    assert (result.value, result.rates) == (0.5, [25, 50])


def test_sustained_summary_separates_growth_from_bursts():
    periods = [sustained.Period(120 - 10 * i, 1000 * i, 10**6 * (1 + i % 3)) for i in range(1, 11)]
    jobs_by_second = Counter({second: 70 if 25 <= second < 40 else 100 for second in range(600)})
    timings = sustained.Timings(Counter({0.001: 99, 0.09: 1}), 0.11, jobs_by_second)
    results = sustained.summarize(600, periods, timings, 350 * 10**6)
    assert [(result.value, result.passes) for result in results if "latency" not in result.label] == [
        (0.09, True),
        (0.11, True),
        (0.7, True),
        (0.2, True),
        (2.5, False),
        (1, True),
        (350, True),
    ]
