"""Killing servers and clients under load loses no acknowledged job and grants no lease twice."""

from __future__ import annotations

import os
import subprocess
import sys
import threading
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from telha_queue import JobState, Queue, Scope, connect
from telha_queue.errors import LeaseConflict, StorageError
from tests.selection import scaled

ACME = Scope.named("acme")
KILLS = scaled(4)
JOBS_BETWEEN_KILLS = 60
SETTINGS = {
    "TELHA_JOBS_DURABILITY": "os",
    "TELHA_JOBS_LEASE_TTL_SECS": "1",
    "TELHA_JOBS_REAPER_INTERVAL_SECS": "0.2",
    "TELHA_JOBS_BACKOFF_BASE_SECS": "0",
    "TELHA_JOBS_MAX_ATTEMPTS": "1000",
}
LEASE_HOLDER_SCRIPT = """
import sys
from telha_queue import Scope, connect
with connect(sys.argv[1]) as queue:
    while jobs := queue.lease_many(Scope.named("acme"), 5, worker_id="victim", wait_secs=60):
        print("leased", flush=True)
        queue.complete(jobs[0])
"""


class Launcher:
    """Starts subprocesses and kills any that remain at teardown."""

    def __init__(self, stack: ExitStack, path: Path) -> None:
        self._stack = stack
        self._path = path
        self.address = f"unix:{path}/telha.sock"

    def start(self, *command: str) -> subprocess.Popen[str]:
        """Start a Python program and wait for its first line of output."""
        process = subprocess.Popen(
            [sys.executable, *command], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
            env={**os.environ, **SETTINGS},
        )  # fmt: skip
        self._stack.callback(process.communicate)
        self._stack.callback(process.kill)
        assert process.stdout is not None
        assert process.stdout.readline()
        return process

    def serve(self) -> subprocess.Popen[str]:
        """Start the server."""
        return self.start("-m", "telha_queue.cli", "serve", "--path", str(self._path), "--create", "--http", "none")


@pytest.fixture
def launcher(tmpfs_path: Path) -> Iterator[Launcher]:
    with ExitStack() as stack:
        yield Launcher(stack, tmpfs_path / "queue")


def retry_unknown_outcome(call: Callable[[], object]) -> object:
    """Repeat a call until its outcome is known."""
    while True:
        try:
            return call()
        except StorageError as error:
            if error.outcome != "unknown":
                raise


def test_kills_lose_no_jobs_and_duplicate_no_leases(
    launcher: Launcher, run_concurrently: Callable[..., list[object]]
) -> None:
    server = launcher.serve()
    stored = threading.Semaphore(0)
    done, produced = threading.Event(), threading.Event()
    keys: list[str] = []
    leases: Counter[tuple[object, int]] = Counter()

    def produce() -> None:
        with ExitStack() as stack:
            stack.callback(produced.set)  # the last enqueue can finish after `done` is set
            queue = stack.enter_context(connect(launcher.address))
            while not done.is_set():
                key = str(len(keys))
                retry_unknown_outcome(lambda key=key: queue.enqueue(ACME, "mail", idempotency_key=key))  # type: ignore[misc]
                keys.append(key)
                stored.release()

    def work(queue: Queue, worker_id: str) -> None:
        while not produced.is_set() or queue.counts(ACME)[JobState.COMPLETED] < len(keys):
            try:
                lease = queue.lease_next(ACME, worker_id=worker_id, wait_secs=0.1)
                if lease is not None:
                    leases[lease.job_id, lease.lease_generation] += 1
                    queue.complete(lease)
            except (StorageError, LeaseConflict):
                pass  # The job is retried when its lease expires.

    def consume(worker_id: str) -> None:
        with connect(launcher.address) as queue:
            work(queue, worker_id)

    def kill() -> None:
        running = server
        for _ in range(KILLS):
            client = launcher.start("-c", LEASE_HOLDER_SCRIPT, launcher.address)
            for _ in range(JOBS_BETWEEN_KILLS):
                stored.acquire()
            client.kill()
            running.kill()
            running.wait()
            running = launcher.serve()
        done.set()

    run_concurrently(produce, lambda: consume("w1"), lambda: consume("w2"), kill)
    assert max(leases.values()) == 1
    with connect(launcher.address) as queue:
        assert queue.counts(ACME) == {state: len(keys) * (state is JobState.COMPLETED) for state in JobState}
