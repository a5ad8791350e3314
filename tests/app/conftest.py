"""An `App` at each kind of location."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from telha_queue import App, Queue
from telha_queue.server import Server, ServerSettings
from tests.conftest import FAST_CONFIG
from tests.owners import end_owners


@pytest.fixture
def served_directory(tmpfs_path: Path) -> Iterator[Path]:
    directory = tmpfs_path / "served"
    with Queue.open(directory, FAST_CONFIG) as queue, Server(queue, directory, ServerSettings(http=None)):
        yield directory


@pytest.fixture(params=["directory", "server", "postgresql"])
def live_app(request: pytest.FixtureRequest, tmpfs_path: Path) -> Iterator[App]:
    """An app whose queue is not yet open."""
    with ExitStack() as stack:
        if request.param == "directory":
            stack.callback(end_owners, tmpfs_path)
            app = App(tmpfs_path / "jobs", config=FAST_CONFIG)
        elif request.param == "server":
            app = App(f"unix:{request.getfixturevalue('served_directory')}/telha.sock")
        else:
            app = App(request.getfixturevalue("postgres_url"))
        stack.callback(app.close)
        yield app


@pytest.fixture
def app(tmpfs_path: Path) -> Iterator[App]:
    """An app for `testing`. The test fails if it opens the directory."""
    yield App(tmpfs_path / "jobs")
    end_owners(tmpfs_path)
    assert not (tmpfs_path / "jobs").exists()
