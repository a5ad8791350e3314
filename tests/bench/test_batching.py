"""Tests for the benchmark against batching queues. BENCH_PEERS_PYTHON may name another interpreter that has them."""

from __future__ import annotations

import math
import os
import sys
from contextlib import nullcontext
from pathlib import Path

import pytest

from bench.batching import BULK_TASKS, comparison, memory, systems
from bench.load import Options
from bench.peers.protocol import PeerFailed
from bench.programs import Programs

OPTIONS = Options(True, Path("/tmp"))  # short enough for a socket's path


@pytest.mark.matrix
@pytest.mark.parametrize("workload", BULK_TASKS)
@pytest.mark.parametrize(
    ("store", "system"),
    [
        pytest.param(store, system, id=f"{store}-{system.app}-{system.handler}")
        for store in ("sync", systems.POSTGRES)
        for system in systems.STORES[store]
    ],
)
def test_system_runs_every_task(store, system, workload, request, require_redis):
    python = os.environ.get("BENCH_PEERS_PYTHON")
    if system.is_peer and not python:
        pytest.importorskip(system.app)
        require_redis()
    postgres = request.getfixturevalue("postgres") if store == systems.POSTGRES else None
    rates = systems.measure(system, store, workload, OPTIONS, python or sys.executable, postgres)
    assert list(rates) == ["single enqueue", "bulk enqueue", "drain"]
    assert min(rates.values()) > 0


@pytest.mark.matrix
@pytest.mark.parametrize("workload", [systems.WITH_HOOKS, systems.WITH_REAPING])
def test_variant_of_a_workload_runs_every_task(workload):
    rates = systems.measure(systems.STORES["sync"][0], "sync", workload, OPTIONS, sys.executable, None)
    assert rates["drain"] > 0


@pytest.mark.matrix
def test_memory_growth_includes_a_large_payload():
    growth = memory.run(OPTIONS)
    assert min(growth["1 MiB"][setting] - small for setting, small in growth["small"].items()) > 2**19


def test_checkout_does_not_hide_an_installed_package(tmp_path, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(systems.ROOT))
    (tmp_path / "probe.py").write_text("import bench.ledger, json, sys; print(json.dumps(sys.path))")
    before_standard_library = Programs(tmp_path).call("probe")[:2]
    assert {Path(entry).resolve() for entry in before_standard_library} == {tmp_path.resolve()}


@pytest.mark.parametrize(("secs", "is_equal"), [(0.6, False), (0.9, True), (1.1, True), (1.6, False)])
def test_unequal_interpreters_are_refused(secs, is_equal):
    with nullcontext() if is_equal else pytest.raises(PeerFailed, match="equally optimized"):
        comparison.check_interpreters({"ours": {"secs": 1}, "peers": {"secs": secs}})


@pytest.mark.parametrize(("deadline", "rounds"), [(0, 1), (math.inf, 3)])
def test_deadline_skips_only_whole_rounds(deadline, rounds, tmp_path, monkeypatch):
    monkeypatch.setattr("tests.postgres.servers.Server", lambda *_, **__: nullcontext())
    monkeypatch.setattr(comparison, "measure", lambda *_: {"drain": 7})
    rates = comparison.run(Options(False, tmp_path), sys.executable, deadline)
    assert [each for row in rates.values() for each in row.values()] == [[7] * rounds] * 28
