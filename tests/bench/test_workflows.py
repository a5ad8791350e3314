"""Tests for the workflow benchmarks. BENCH_PEERS_PYTHON may name another interpreter that has the peers."""

from __future__ import annotations

import os
import sys
from pathlib import Path
from unittest.mock import Mock, call

import pytest

from bench.load import Options
from bench.peers.protocol import PeerFailed
from bench.workflows import (
    IN_CALLER,
    IN_WORKER,
    WORKLOADS,
    bodies,
    comparison,
    delays,
    first_word,
    gather,
    resumption,
    sleeping,
    systems,
    workloads,
)
from bench.workflows import __main__ as command
from bench.workflows.apps import Client
from bench.workflows.stores import DIRECTORY, POSTGRES

QUICK = Options(True, Path("/tmp"))  # short enough for a socket's path
PEERS_PYTHON = os.environ.get("BENCH_PEERS_PYTHON", sys.executable)


def measure(engine, name):
    installed, _ = comparison.find_installed({name: systems.SYSTEMS[name]}, QUICK, PEERS_PYTHON)
    if not installed:
        pytest.skip(f"{name} is not installed")
    return systems.measure(engine, name, WORKLOADS, QUICK, PEERS_PYTHON)


@pytest.mark.quick
@pytest.mark.parametrize("workload", workloads.BY_NAME)
def test_wrong_result_fails_the_run(workload):
    with pytest.raises(PeerFailed, match="wrong result"):
        workloads.BY_NAME[workload](Mock(Client), workloads.QUICK)


@pytest.mark.quick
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


@pytest.mark.quick
@pytest.mark.parametrize("workload", ["idle_latency", "idle_signal"])
def test_idle_samples_meet_each_phase_of_a_poll_and_omit_their_pauses(workload, monkeypatch):
    def wait_for_poll(result):
        elapsed.append(1 - sum(elapsed) % 1)
        return result

    elapsed = []
    monkeypatch.setattr(workloads, "perf_counter", lambda: sum(elapsed))
    monkeypatch.setattr(workloads, "_pause", elapsed.append)
    client = Mock(Client, start=lambda _, number: number)
    client.call = lambda _, number: wait_for_poll(number + bodies.STEPS)
    client.result = lambda number: wait_for_poll(number + workloads.SIGNAL_VALUE)
    assert workloads.BY_NAME[workload](client, workloads.Size(pause_secs=1)) == pytest.approx(500)


def test_delays_are_grouped_by_setup(monkeypatch):
    installed = ["def", "async", "unhinged", "unhinged-worker"]
    monkeypatch.setattr(comparison, "find_installed", lambda *_: (installed, ["unhinged 1"] * 2))
    monkeypatch.setattr(delays, "measure", lambda engine, name, *_: name)
    monkeypatch.setattr(first_word, "measure", lambda engine, _: engine)
    setups = {
        IN_WORKER: {
            "telha-queue, `def`": ["def"],
            "telha-queue, `async def`": ["async"],
            "unhinged": ["unhinged-worker"],
        },
        IN_CALLER: {"unhinged": ["unhinged"]},
    }
    assert delays.run([DIRECTORY], [*delays.COMPARED], QUICK, sys.executable) == {
        "rounds": {DIRECTORY: setups},
        "first_word": {DIRECTORY: [DIRECTORY]},
        "failures": [],
        "skipped": ["Restate"],
        "software": ["unhinged 1"],
    }


@pytest.mark.parametrize(
    ("arguments", "publishes"),
    [
        ("", True),
        ("--delays", True),
        ("--delays --quick", False),
        ("--delays --systems dbos-worker", False),
        ("--only gather", False),
    ],
)
def test_only_a_whole_run_publishes_the_delays(arguments, publishes, monkeypatch):
    results = {"rounds": {}, "first_word": {}, "failures": []}
    monkeypatch.setattr(sys, "argv", ["workflows", *arguments.split()])
    for name in "require_disk", "stop_on_sigterm", "record_conditions":
        monkeypatch.setattr(command.runner, name, lambda *_: None)
    monkeypatch.setattr(command, "_run_parts", parts := Mock(return_value=0))
    monkeypatch.setattr(command, "delay_tables", lambda _: [])
    monkeypatch.setattr(command.report, "publish", publish := Mock())
    monkeypatch.setattr(delays, "run", lambda *_: results | {"software": []})
    assert command.main() == 0
    assert parts.called == ("--delays" not in arguments)
    assert publish.call_args_list == [call("workflows", {"delays": results | {"run": None}})] * publishes


@pytest.mark.parametrize("arguments", ["--systems dbos-worker", "--delays --systems linger", "--delays --only gather"])
def test_selection_that_would_measure_nothing_is_rejected(arguments, monkeypatch, capsys):
    monkeypatch.setattr(sys, "argv", ["workflows", "--quick", *arguments.split()])
    monkeypatch.setattr(command.runner, "stop_on_sigterm", lambda: None)
    with pytest.raises(SystemExit):
        command.main()
    assert "--delays" in capsys.readouterr().err.splitlines()[-1]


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


@pytest.mark.parametrize(
    ("engine", "name"), [(engine, name) for name, system in systems.SYSTEMS.items() for engine in system.stores]
)
def test_system_runs_its_workloads(engine, name, request):
    if engine == POSTGRES:
        request.getfixturevalue("postgres")  # skips the test without PostgreSQL
    assert tuple(measure(engine, name)) == systems.SYSTEMS[name].workloads


@pytest.mark.parametrize(
    ("engine", "name"), [(engine, name) for name, system in delays.COMPARED.items() for engine in system.stores]
)
def test_system_has_delays(engine, name, request):
    if engine == POSTGRES:
        request.getfixturevalue("postgres")
    if not comparison.find_installed({name: delays.COMPARED[name]}, QUICK, PEERS_PYTHON)[0]:
        pytest.skip(f"{name} is not installed")
    assert tuple(delays.measure(engine, name, QUICK, PEERS_PYTHON)) == ("latency", "signal")


def test_first_word_follows_the_next_line():
    figures = first_word.measure(DIRECTORY, QUICK)
    assert [*figures] == ["suspended", "lingering"]
    assert all(0 < each["line"] < each["word"] for each in figures.values())


@pytest.mark.parametrize(("module", "rows"), [(sleeping, 5), (gather, 1), (resumption, 4)])
def test_benchmark_runs(module, rows):
    assert len([*module.run(QUICK, DIRECTORY)]) == rows


@pytest.mark.usefixtures("postgres")
@pytest.mark.parametrize("name", ["dbos", "absurd"])
def test_peer_without_fsync_is_rejected(name, monkeypatch):
    monkeypatch.setattr(systems, "POSTGRES_SETTINGS", {"fsync": "off"})
    with pytest.raises(PeerFailed, match="SHOW fsync gives 'off'"):
        measure(POSTGRES, name)
