"""Tests for the benchmark of what features cost."""

import tempfile
from pathlib import Path

import pytest

from bench.features import CASES
from bench.load import Options

pytest.importorskip("psycopg")

from bench.features.__main__ import measure


@pytest.mark.matrix
@pytest.mark.parametrize(
    ("engine", "name"), [*(("directory", name) for name in CASES), ("postgres", "gather"), ("server", "steps")]
)
def test_backlog_drains(engine, name):
    measure(engine, name, Options(True, Path(tempfile.gettempdir())))  # raises if the workers stall
