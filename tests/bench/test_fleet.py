"""Tests for the benchmark of fleets on PostgreSQL."""

import tempfile
from pathlib import Path

import pytest

from bench.load import Options

pytest.importorskip("psycopg")

from bench.fleet.__main__ import measure


def test_both_loads_run_through_the_delay():
    fleet = measure(2, Options(True, Path(tempfile.gettempdir())))  # the server's user cannot enter tmp_path
    assert fleet["round_trip_ms"] >= 1
    assert min(*fleet["quiet"].values(), *fleet["backlog"].values()) > 0
