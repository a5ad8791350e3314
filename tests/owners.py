"""Finds and ends the background owners that a test has started."""

from __future__ import annotations

import os
import select
import signal
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import pytest

from telha_queue._internal.process import pidfd_open

_MODULE = b"telha_queue.shared.owner"
_EXIT_TIMEOUT_MS = 20_000


def owner_pids(directory: str | os.PathLike[str]) -> list[int]:
    """Return the live background owners that were started for `directory` or for a queue below it."""
    root, pids = Path(directory).resolve(), []
    for name in filter(str.isdigit, os.listdir("/proc")):
        with suppress(OSError, ValueError):
            *_, module, path, _ = Path("/proc", name, "cmdline").read_bytes().split(b"\0")
            if module == _MODULE and Path(os.fsdecode(path)).is_relative_to(root):
                pids.append(int(name))
    return pids


def wait_exit(pid: int, signal_number: int = 0) -> None:
    """Optionally signal a process, then wait until it has exited. It need not be a child."""
    with suppress(ProcessLookupError):
        pidfd = pidfd_open(pid)
        try:
            os.kill(pid, signal_number)
            poll = select.poll()
            poll.register(pidfd, select.POLLIN)
            assert poll.poll(_EXIT_TIMEOUT_MS), f"process {pid} did not exit"
        finally:
            os.close(pidfd)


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
