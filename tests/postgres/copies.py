"""Fixtures for the tests of `telha copy`."""

import shutil

import pytest

from telha_queue import Queue, connect
from telha_queue.testing import START_US, ManualClock
from tests.compat.stored_queue import CONFIG, STORED


def open_queue(location, clock=None):
    clock = clock or ManualClock(START_US)
    return connect(location, clock=clock) if isinstance(location, str) else Queue.open(location, CONFIG, clock)


@pytest.fixture
def stored(tmp_path):
    """A directory that uses every stored feature."""
    return shutil.copytree(STORED / "format_1/queue", tmp_path / "stored")


@pytest.fixture(params=["to_postgres", "to_directory"])
def ends(request, tmp_path, postgres_url):
    """A source and a target, neither of which exists yet."""
    return (tmp_path / "queue", postgres_url)[:: 1 if request.param == "to_postgres" else -1]
