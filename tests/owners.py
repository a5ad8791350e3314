"""Finds and ends the background owners that a test has started."""

from __future__ import annotations

import os
import signal
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import pytest

from tests.polling import wait_until
from tests.processes import command_lines, has_exited

_MODULE = "telha_queue.shared.owner"


def owner_pids(directory: str | os.PathLike[str]) -> list[int]:
    """Return the live background owners that were started for `directory` or for a queue below it."""
    root = Path(directory).resolve()
    paths = {pid: line.partition(f" {_MODULE} ")[2] for pid, line in command_lines().items()}
    return [pid for pid, path in paths.items() if path and Path(path).is_relative_to(root)]


def wait_exit(pid: int, signal_number: int = 0) -> None:
    """Optionally signal a process, then wait until it has exited. It need not be a child."""
    with suppress(ProcessLookupError):
        os.kill(pid, signal_number)
    wait_until(lambda: has_exited(pid), poll_secs=0.001)


def kill_owner(directory: str | os.PathLike[str]) -> int:
    """Kill the only owner of a queue, wait until it has exited, and return its pid."""
    [pid] = owner_pids(directory)
    wait_exit(pid, signal.SIGKILL)
    return pid


def end_owners(directory: str | os.PathLike[str]) -> None:
    """Kill every process in `owner_pids`. Close their clients first, or those start new owners."""
    for pid in owner_pids(directory):
        wait_exit(pid, signal.SIGKILL)


@pytest.fixture
def shared_path(tmp_path: Path) -> Iterator[Path]:
    """A path for a new queue. All owners below `tmp_path` are ended after the test."""
    yield tmp_path / "queue"
    end_owners(tmp_path)
