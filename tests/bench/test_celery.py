"""Tests for the systems and the report of the Celery benchmark."""

from __future__ import annotations

from pathlib import Path

import pytest

from bench import celery
from bench.batching.systems import Case, measure
from bench.load import Options
from bench.report import format_line


@pytest.mark.parametrize("case", [Case("small", "os"), Case("small with results", "sync")], ids=str)
@pytest.mark.parametrize("name", celery.BROKERS)
def test_system_runs_every_task(name, case, require_redis, monkeypatch):
    if name == "Redis":
        require_redis()
    monkeypatch.setenv("CELERY_BROKER_URL", "memory://")  # must be ignored
    assert measure(celery.BROKERS[name], case, 20, Options(True, Path("/tmp")))["drain"] > 0


@pytest.mark.quick
def test_result_is_ratio_of_medians(monkeypatch, tmp_path):
    rates = {True: [200, 800, 300], False: [100, 200, 600]}
    monkeypatch.setattr(celery, "CASES", {Case("small with results", "os"): celery.BROKERS})
    monkeypatch.setattr(
        celery, "measure", lambda system, *_: {"drain": rates[system.is_peer].pop(), "single enqueue": 1}
    )
    row, _ = celery.run(Options(False, tmp_path))
    assert format_line(row) == "consuming, os, with results, vs Redis: 0.67 x  [200/s vs 300/s; rounds 0.25 to 2.00]"
