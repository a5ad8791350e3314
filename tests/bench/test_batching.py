"""Tests for the comparison with other task queues. BENCH_PEERS_PYTHON may name another interpreter that has them."""

from __future__ import annotations

import math
import os
import sys
import zlib
from contextlib import nullcontext
from pathlib import Path

import pytest

from bench import graphile
from bench.batching import BULK, DRAIN, SERVER_CPU, WORKLOADS, comparison, corpus, memory, systems
from bench.ledger import Ledger
from bench.load import Options
from bench.peers.protocol import PeerFailed
from bench.programs import Programs
from bench.published import ROOT
from bench.turns import take_turns

OPTIONS = Options(True, Path("/tmp"))  # short enough for a socket's path


@pytest.mark.parametrize(
    ("case", "name"), [(case, name) for case, names in comparison.BACKLOGS.items() for name in names], ids=str
)
def test_system_runs_every_task(case, name, request, require_redis):
    system = systems.SYSTEMS[name]
    python = os.environ.get("BENCH_PEERS_PYTHON")
    if system.is_peer and not python:
        pytest.importorskip(system.app)
        require_redis()
    postgres = request.getfixturevalue("postgres") if case.store == systems.POSTGRES else None
    figures = systems.measure(system, case, 20, OPTIONS, python or sys.executable, postgres)
    assert all(figures[each] > 0 for each in WORKLOADS[case.workload].figures if each != BULK or not system.is_peer)


@pytest.mark.skipif(not graphile.PACKAGE.exists(), reason="make bench-graphile installs Graphile Worker")
def test_graphile_runs_every_task(postgres):
    system = graphile.QUEUES[graphile.GRAPHILE]
    figures = systems.measure(system, graphile.CASE, 20, OPTIONS, postgres=postgres)
    assert min(figures[DRAIN], figures[SERVER_CPU]) > 0


@pytest.mark.quick
@pytest.mark.parametrize(("runs", "message"), [([0, 2], "1 did not run"), ([0, 1, 1, 2], "and 2 ran once")])
def test_lost_or_repeated_task_is_an_error(tmp_path, runs, message):
    ledger = Ledger.create(tmp_path / "ledger", 3)
    for number in runs:
        Ledger(tmp_path / "ledger").record(number)
    with pytest.raises(PeerFailed, match=message):
        ledger.times()


@pytest.mark.quick
def test_task_that_ran_in_two_processes_is_an_error(tmp_path):
    ledger, *parts = (Ledger.create(tmp_path / name, 2) for name in "abc")
    for number, part in enumerate(parts):
        part.record(number)
        ledger.add(part)
    assert min(ledger.times()) > 0
    ledger.add(parts[0])
    with pytest.raises(PeerFailed, match="0 did not run and 1 ran once"):
        ledger.times()


def test_documents_are_fixed_and_compress_like_english():
    documents = corpus.documents()
    assert zlib.crc32("".join(documents).encode()) == 0x318EFFA4
    for text in documents:
        assert (len(text), text.isascii()) == (20_000, False)
        assert 0.33 < len(zlib.compress(text.encode())) / len(text) < 0.45


def test_memory_growth_includes_a_large_payload():
    growth = memory.run(OPTIONS)
    assert min(growth["1 MiB"][setting] - small for setting, small in growth["small"].items()) > 2**19


def test_checkout_does_not_hide_an_installed_package(tmp_path, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    (tmp_path / "probe.py").write_text("import bench.ledger, json, sys; print(json.dumps(sys.path))")
    before_standard_library = Programs(tmp_path).call("probe")[:2]
    assert {Path(entry).resolve() for entry in before_standard_library} == {tmp_path.resolve()}


@pytest.mark.quick
@pytest.mark.parametrize(("secs", "is_equal"), [(0.6, False), (0.9, True), (1.1, True), (1.6, False)])
def test_unequal_interpreters_are_refused(secs, is_equal):
    with nullcontext() if is_equal else pytest.raises(PeerFailed, match="equally optimized"):
        comparison.check_interpreters({"ours": {"secs": 1}, "peers": {"secs": secs}})


@pytest.mark.quick
@pytest.mark.parametrize(("limit_secs", "order"), [(-1, "abc"), (math.inf, "abcbcacab")])
def test_order_rotates_and_time_limit_skips_only_whole_rounds(limit_secs, order):
    turns = []
    take_turns({"case": "abc"}, lambda _, name: turns.append(name), 3, limit_secs)
    assert "".join(turns) == order
