"""Fixtures that prepare a queue directory and run `telha` in-process or as a subprocess."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner, Result

from telha_queue.cli.app import telha as command
from telha_queue.config import QueueConfig
from telha_queue.job import JobRecord
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.testing import ManualClock
from tests.owners import end_owners

ACME = Scope.named("acme")
COMMAND = [sys.executable, "-m", "telha_queue.cli"]


@pytest.fixture
def path(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """The queue directory, not yet created. TELHA_QUEUE_PATH points to it, and no other setting is inherited."""
    for variable in list(os.environ):
        if variable.startswith("TELHA_") or variable in ("NO_COLOR", "FORCE_COLOR"):
            monkeypatch.delenv(variable)
    directory = tmp_path / "queue"
    monkeypatch.setenv("TELHA_QUEUE_PATH", str(directory))
    monkeypatch.setenv("TELHA_ANONYMOUS", "1")
    yield directory
    end_owners(tmp_path)


@pytest.fixture
def open_queue(path: Path, clock: ManualClock) -> Callable[[], AbstractContextManager[Queue]]:
    """Open the queue on the manual clock. Leaving the block releases the directory for the command."""
    return lambda: Queue.open(path, QueueConfig(durability="os"), clock)


@pytest.fixture
def telha(path: Path) -> Callable[..., Result]:
    """Run the command in-process, as in telha("jobs", "list"). An uncaught exception fails the test."""

    def run(*args: object, stdin: bytes | None = None) -> Result:
        arguments = [str(arg) for arg in args]
        return CliRunner().invoke(command, arguments, prog_name="telha", input=stdin, catch_exceptions=False)

    return run


@pytest.fixture
def telha_process(path: Path) -> Iterator[Callable[..., subprocess.Popen[str]]]:
    """Start the command as a subprocess with piped output. It is killed at teardown."""
    processes: list[subprocess.Popen[str]] = []

    def start(*args: object, **options: Any) -> subprocess.Popen[str]:
        pipes = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True}
        process = subprocess.Popen([*COMMAND, *map(str, args)], **{**pipes, **options})
        processes.append(process)
        return process

    yield start
    for process in processes:
        process.kill()
        process.communicate()


@pytest.fixture
def make_dead_job(clock: ManualClock) -> Callable[..., JobRecord]:
    """Create a dead job by enqueuing, leasing and permanently failing it."""

    def kill(queue: Queue, error: str = "boom", *, kind: str = "ingest:md", scope: Scope = ACME) -> JobRecord:
        queue.enqueue(scope, kind)
        clock.advance(1.5)
        lease = queue.lease_next(scope, kind, worker_id="w1")
        assert lease is not None
        clock.advance(0.25)
        return queue.fail(lease, error, retryable=False)

    return kill
