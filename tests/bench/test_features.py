"""Tests for the benchmark of what features cost."""

import argparse
import math
import tempfile
from pathlib import Path

import pytest

from bench.features import CASES
from bench.load import Options

pytest.importorskip("psycopg")

from bench.features.__main__ import compare_slots, measure


@pytest.mark.parametrize(
    ("engine", "name"), [*(("directory", name) for name in CASES), ("postgres", "gather"), ("server", "steps")]
)
def test_backlog_drains(engine, name):
    measure(engine, name, Options(True, Path(tempfile.gettempdir())))  # raises if the workers stall


@pytest.mark.quick
def test_slots_are_compared_with_the_first_number(monkeypatch, capsys, tmp_path):
    monkeypatch.setattr("bench.features.__main__.measure", lambda engine, name, options, slots: 1000 + 10 * slots)
    monkeypatch.setattr("bench.conditions.other_load", lambda: 0)
    arguments = argparse.Namespace(
        options=Options(True, tmp_path), only=["gather"], slots=[20, 80], limit_secs=math.inf
    )
    assert compare_slots(arguments) == 0
    assert "| `gather`, PostgreSQL | 1,200 (1.00x) | 1,800 (1.50x) |" in capsys.readouterr().out
