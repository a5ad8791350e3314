"""Tests for the systems and the summaries of the task benchmarks."""

from __future__ import annotations

from pathlib import Path

import pytest

from bench.load import Options
from bench.peers.rounds import scratch_directory
from bench.tasks import app_overhead, comparison, memory, overhead, systems
from bench.tasks.systems import PEERS, SUBJECT, Scenario

TASKIQ, DRAMATIQ, *_, HUEY = PEERS
TASKS = 20


def measure(system, scenario):
    with scratch_directory(Path("/tmp")) as directory:  # short enough for a socket's path
        return systems.measure(system, scenario, TASKS, directory)


@pytest.mark.matrix
@pytest.mark.parametrize(
    ("system", "scenario"),
    [
        pytest.param(system, each.scenario, id=f"{system.name}, {name}")
        for name, each in comparison.COMPARISONS.items()
        for system in (SUBJECT, *PEERS)
        if each.scenario.applies_to(system)
    ],
)
def test_system_runs_every_task(system, scenario, monkeypatch, require_redis):
    if system is not SUBJECT:
        require_redis()
    monkeypatch.setenv("CELERY_BROKER_URL", "memory://")  # must be ignored
    assert min(measure(system, scenario).values()) > 0


@pytest.mark.matrix
def test_backlog_may_exceed_the_timed_calls(monkeypatch):
    monkeypatch.setattr(systems, "TIMED_CALLS", TASKS // 2)
    assert min(measure(SUBJECT, Scenario("no-op")).values()) > 0


@pytest.mark.matrix
@pytest.mark.parametrize(("benchmark_module", "rows"), [(overhead, 6), (app_overhead, 2), (memory, 1)])
def test_benchmark_reports_its_rows(benchmark_module, rows, tmp_path):
    assert sum(row.value > 0 for row in benchmark_module.run(Options(True, tmp_path))) == rows


def test_every_peer_is_compared_round_by_round():
    rates = {SUBJECT: [900, 400, 600], TASKIQ: [100, 100, 300], DRAMATIQ: [50, 50, 50], HUEY: [900, 900, 900]}
    rounds = {system: [{"enqueueing": 1, "working": rate} for rate in each] for system, each in rates.items()}
    rows = [row for row in comparison.summarize("no-op, sync", rounds) if row.label.endswith("working")]
    assert {row.peer: row.value for row in rows} == {"taskiq": 4, "Dramatiq": 12, "Huey": 600 / 900}


@pytest.mark.parametrize(
    ("samples", "is_level"),
    [([20] * 5 + [50, 52] * 48, True), ([50 + step / 10 for step in range(100)], False)],
    ids=["warm-up", "leak"],
)
def test_memory_check_separates_a_leak_from_the_warm_up(samples, is_level):
    assert memory.summarize(100, samples).passes == is_level
