"""Tests for how benchmark results are computed and published."""

from __future__ import annotations

import shutil
from collections import Counter
from pathlib import Path

import pytest

from bench import report, sustained
from bench.load import Measurement, PairedTimings, latency


@pytest.fixture
def page(tmp_path, monkeypatch):
    for name in ("PAGE", "PLOT", "RESULTS"):
        monkeypatch.setattr(report, name, Path(shutil.copy(getattr(report, name), tmp_path)))
    monkeypatch.setattr(report, "describe_run", lambda _: "commit abc1234")
    return report.PAGE


def table_rows(page):
    return [line for line in page.read_text().splitlines() if line.startswith("|")]


def test_partial_run_keeps_other_rows(page):
    expected = ["| new | 2.00 x | none |  |  |" if row.startswith("| wake-up") else row for row in table_rows(page)]
    before = report.read()
    report.write({"wakeup": [Measurement("new", 2, None)]}, list(before), "9")
    assert table_rows(page) == expected
    assert before["flat"]["run"] in page.read_text()
    assert "- wakeup: commit abc1234" in page.read_text()


def test_missing_results_leave_page_unchanged(page):
    before = page.read_text()
    report.RESULTS.unlink()
    with pytest.raises(SystemExit, match="git restore"):
        report.write({"wakeup": [Measurement("new", 2, 1)]}, ["flat", "wakeup"], "9")
    assert page.read_text() == before


def test_latency_percentiles():
    result = latency("calls", Counter({5: 1, 4: 9, 3: 1, 2: 489, 1: 500}))
    assert (result.value, result.detail) == (1e6, "p99 3.00 s, p99.9 4.00 s, max 5.00 s; 1,000 samples")


def test_throughput_is_median_of_paired_ratios():
    result = PairedTimings(subject=[2, 4, 10], base=[1, 3, 2]).throughput("jobs", 100, 0.6, "x")
    assert (result.value, result.passes, result.detail) == (0.5, False, "25 vs 50 jobs/s")


def test_sustained_summary_separates_growth_from_bursts():
    periods = [sustained.Period(120 - 10 * i, 1000 * i, 10**6 * (1 + i % 3)) for i in range(1, 11)]
    jobs_by_second = Counter({second: 70 if 25 <= second < 40 else 100 for second in range(600)})
    timings = sustained.Timings(Counter({0.001: 99, 0.09: 1}), 0.11, jobs_by_second)
    results = sustained.summarize(600, periods, timings, 350 * 10**6)
    assert [(result.value, result.passes) for result in results if result.target is not None] == [
        (0.09, True),
        (0.11, False),
        (0.7, False),
        (0.2, False),
        (2.5, False),
        (1, True),
        (350, True),
    ]
