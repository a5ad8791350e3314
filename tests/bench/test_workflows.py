"""Tests for the workflow benchmarks. BENCH_PEERS_PYTHON may name another interpreter that has the peers."""

from __future__ import annotations

import os
import sys
from pathlib import Path
from unittest.mock import Mock

import pytest

from bench.load import Options
from bench.peers.protocol import PeerFailed
from bench.workflows import WORKLOADS, bodies, comparison, gather, resumption, sleeping, systems, workloads
from bench.workflows.apps import Client
from bench.workflows.stores import DIRECTORY, POSTGRES

QUICK = Options(True, Path("/tmp"))  # short enough for a socket's path
PEERS_PYTHON = os.environ.get("BENCH_PEERS_PYTHON", sys.executable)


def measure(engine, name):
    installed, _ = comparison.find_installed([name], QUICK, PEERS_PYTHON)
    if not installed:
        pytest.skip(f"{name} is not installed")
    return systems.measure(engine, name, WORKLOADS, QUICK, PEERS_PYTHON)


@pytest.mark.parametrize("workload", WORKLOADS)
def test_wrong_result_fails_the_run(workload):
    with pytest.raises(PeerFailed, match="wrong result"):
        workloads.BY_NAME[workload](Mock(Client), workloads.QUICK)


@pytest.mark.parametrize(
    ("name", "body", "function"), [("agent", bodies.agent, bodies.think), ("chat", bodies.chat, bodies.reply)]
)
def test_step_rate_omits_the_sleeps(name, body, function, monkeypatch):
    elapsed = []

    def step(argument):
        elapsed.append(0.001)
        return function(argument)

    monkeypatch.setattr(workloads, "perf_counter", lambda: sum(elapsed))
    client = Mock(Client, call=lambda _, turns: body(turns, step, elapsed.append))
    assert workloads.BY_NAME[name](client, workloads.QUICK) == pytest.approx(1000)


@pytest.mark.parametrize("needs", [{"packages": ("absent",)}, {"packages": ("pytest",), "program": "absent"}])
def test_missing_peer_is_skipped(needs, monkeypatch, capsys):
    monkeypatch.setitem(systems.SYSTEMS, "dbos", systems.SYSTEMS["dbos"]._replace(**needs))
    monkeypatch.setitem(systems.SYSTEMS, "unhinged", systems.SYSTEMS["unhinged"]._replace(packages=("pytest",)))
    monkeypatch.setattr(comparison, "measure", lambda *_, **__: {"steps": 7})
    assert comparison.run([DIRECTORY, POSTGRES], ["dbos", "unhinged", "linger"], ["steps"], QUICK, sys.executable) == {
        "rounds": {DIRECTORY: {"unhinged": [{"steps": 7}]}},
        "failures": [],
        "skipped": ["DBOS"],
        "software": [f"pytest {pytest.__version__}"],
    }
    assert "lacks absent;" in capsys.readouterr().err


@pytest.mark.matrix
@pytest.mark.parametrize(
    ("engine", "name"), [(engine, name) for name, system in systems.SYSTEMS.items() for engine in system.stores]
)
def test_system_runs_its_workloads(engine, name, request):
    if engine == POSTGRES:
        request.getfixturevalue("postgres")  # skips the test without PostgreSQL
    assert tuple(measure(engine, name)) == systems.SYSTEMS[name].workloads


@pytest.mark.matrix
@pytest.mark.parametrize(("module", "rows"), [(sleeping, 5), (gather, 1), (resumption, 4)])
def test_benchmark_runs(module, rows):
    assert len([*module.run(QUICK, DIRECTORY)]) == rows


@pytest.mark.matrix
@pytest.mark.usefixtures("postgres")
@pytest.mark.parametrize("name", ["dbos", "absurd"])
def test_peer_without_fsync_is_rejected(name, monkeypatch):
    monkeypatch.setattr(systems, "POSTGRES_SETTINGS", {"fsync": "off"})
    with pytest.raises(PeerFailed, match="SHOW fsync gives 'off'"):
        measure(POSTGRES, name)
