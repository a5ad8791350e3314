"""Tests for the workflow benchmarks."""

from __future__ import annotations

from pathlib import Path

import pytest

from bench.load import Options
from bench.peers.protocol import PeerFailed
from bench.workflows import comparison, gather, resumption, sleeping, stores, time_workflows
from bench.workflows.stores import DIRECTORY, POSTGRES

QUICK = Options(True, Path("/tmp"))  # short enough for a socket's path


def test_wrong_result_fails_the_run():
    with pytest.raises(PeerFailed, match="wrong result"):
        time_workflows(lambda number: lambda: number, 1, 1)


@pytest.mark.matrix
@pytest.mark.parametrize(("module", "rows"), [(comparison, 4), (sleeping, 5), (gather, 1), (resumption, 4)])
def test_benchmark_runs(module, rows):
    if module is comparison:
        pytest.importorskip("dbos", reason="the peers extra is not installed")
    assert len([*module.run(QUICK, DIRECTORY)]) == rows


@pytest.mark.matrix
@pytest.mark.usefixtures("postgres")
def test_dbos_without_fsync_is_rejected(monkeypatch):
    pytest.importorskip("dbos", reason="the peers extra is not installed")
    monkeypatch.setattr(stores, "SERVER_SETTINGS", {"fsync": "off"})
    with stores.empty_store(POSTGRES, QUICK) as store, pytest.raises(PeerFailed, match="SHOW fsync gives 'off'"):
        comparison.measure_dbos(store, QUICK)
