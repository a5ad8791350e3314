"""Tests for the commit and the machine load that a benchmark records."""

from __future__ import annotations

import subprocess
from itertools import accumulate

import pytest

from bench import conditions
from bench.render.text import BUSY

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("cores", "is_busy"),
    [([0.04] * 9, False), ([2] * 3 + [0.04] * 6, False), ([1] * 9, True)],
    ids=["idle", "burst", "busy"],
)
def test_machine_is_busy_only_under_lasting_load(cores, is_busy, monkeypatch):
    readings = accumulate(secs for each in cores for secs in (0, each * conditions.SAMPLE_SECS))
    monkeypatch.setattr(conditions, "_cpu_secs", readings.__next__)
    monkeypatch.setattr(conditions, "pause", lambda _: None)
    monkeypatch.setattr("os.getloadavg", lambda: (9, 9, 9))  # left by the previous benchmark
    assert (BUSY in conditions.describe_run("RocksDB")) == is_busy


def test_published_results_do_not_mark_the_commit_as_changed(tmp_path):
    outputs, source = ["bench/results/web.md", "docs/reference/performance.md", "README.md"], "bench/load.py"
    for name in (*outputs, source):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).touch()
    for command in ("init", "add .", "-c user.name=test -c user.email=test@example.com commit --no-gpg-sign -m first"):
        subprocess.run(["git", *command.split()], cwd=tmp_path, capture_output=True, check=True)
    for name in outputs:
        (tmp_path / name).write_text("new")
    commit = conditions.commit(tmp_path)
    assert len(bytes.fromhex(commit)) == 4
    (tmp_path / source).write_text("new")
    assert conditions.commit(tmp_path) == f"{commit}+"
