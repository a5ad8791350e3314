"""Tests for the systems, the checks and the report of the web benchmark."""

from __future__ import annotations

import asyncio
from pathlib import Path
from unittest.mock import AsyncMock

import pytest

from bench.load import Options
from bench.peers.protocol import PeerFailed
from bench.web import callers, comparison
from bench.web.systems import DIRECTORY, PGQUEUER, POSTGRES, TASKIQ
from tests.postgres.programs import bin_directory


@pytest.mark.quick
def test_ratios_favor_high_rates_and_low_latencies():
    values = {DIRECTORY: 12, POSTGRES: 4, TASKIQ: 2, PGQUEUER: 1}
    rounds = {system: [dict.fromkeys(comparison.COMPARISONS, value)] for system, value in values.items()}
    rows = {row.label: (row.value, row.peer) for row in comparison.summarize(rounds)}
    assert rows["enqueue, 32 coroutines, directory"] == (6, "taskiq")
    assert rows["enqueue and result, 32 coroutines, PostgreSQL"] == (2, "taskiq")
    assert rows["FastAPI at 500 requests/s, p99, PostgreSQL"] == (0.25, "pgqueuer")


@pytest.mark.quick
@pytest.mark.parametrize(("workload", "message"), [("coroutines", "32 calls stored 0"), ("results", "wrong result")])
def test_lost_job_or_wrong_result_is_an_error(workload, message):
    app = AsyncMock(count_waiting=AsyncMock(return_value=0))
    with pytest.raises(PeerFailed, match=message):
        asyncio.run(callers.measure(app, 0, [workload]))


@pytest.mark.timeout(300)
def test_quick_run_measures_every_row(require_redis):
    require_redis()
    pytest.importorskip("pgqueuer")
    bin_directory()
    rounds = comparison.run(Options(True, Path("/tmp")))  # short enough for a socket's path
    assert min(row.value for row in comparison.summarize(rounds)) > 0
