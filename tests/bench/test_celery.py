"""Tests for the systems, the checks and the report of the Celery benchmark."""

from __future__ import annotations

from pathlib import Path

import pytest

from bench.celery.__main__ import REDIS, SYSTEMS, TRANSPORT, summarize
from bench.celery.systems import Rates, Workload
from bench.ledger import Ledger
from bench.peers.protocol import Durability, PeerFailed
from bench.peers.rounds import scratch_directory
from bench.report import format_line


@pytest.mark.matrix
@pytest.mark.parametrize("workload", [Workload(Durability.OS, False), Workload(Durability.SYNC, True)], ids=str)
@pytest.mark.parametrize("name", SYSTEMS)
def test_system_runs_every_task(name, workload, require_redis):
    if name == REDIS:
        require_redis()
    with scratch_directory(Path("/tmp")) as directory:  # short enough for a socket's path
        assert min(SYSTEMS[name](directory, workload, 20)) > 0


@pytest.mark.parametrize(("runs", "message"), [([0, 2], "1 did not run"), ([0, 1, 1, 2], "and 2 ran once")])
def test_lost_or_repeated_task_is_an_error(tmp_path, runs, message):
    ledger = Ledger.create(tmp_path / "ledger", 3)
    for number in runs:
        Ledger(ledger.path).record(number)
    with pytest.raises(PeerFailed, match=message):
        ledger.rate()


def test_result_is_median_of_paired_ratios():
    rounds = {
        REDIS: [Rates(100, 200), Rates(100, 800), Rates(100, 300)],
        TRANSPORT: [Rates(150, 100), Rates(150, 200), Rates(150, 600)],
    }
    _, row = summarize(Workload(Durability.OS, True), rounds)
    assert format_line(row) == "consuming, os, with results, vs Redis: 0.50 x  [200/s vs 300/s; rounds 0.25 to 2.00]"
