"""telha-queue for several processes: shared mode, and a server on a Unix socket."""

from __future__ import annotations

import os
import select
import signal
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from importlib import import_module
from pathlib import Path

from bench.peers.adapters.telha import Telha, TelhaClient
from bench.peers.protocol import LEASE_SECS, Client, Durability, expect, worker_name
from bench.peers.server import STOP_SECS, accepts, running
from telha_queue import Queue, QueueConfig, connect
from telha_queue._internal.process import pidfd_open
from telha_queue.shared.launch import describe


class TelhaShared(Telha):
    name = "telha-queue, `shared=True`"

    @contextmanager
    def open(self, directory: Path, durability: Durability) -> Iterator[Callable[[], Client]]:
        path, config = directory / "queue", QueueConfig(durability=durability.value, lease_ttl_secs=LEASE_SECS)
        with background_owner(path, config):
            yield lambda: ConnectedClient(Queue.open(path, config, shared=True), worker_name())


class TelhaServed(Telha):
    name = "telha-queue, `telha serve`"

    @contextmanager
    def open(self, directory: Path, durability: Durability) -> Iterator[Callable[[], Client]]:
        import_module("telha_queue.client.connecting")  # once, instead of in every forked client
        address = directory / "queue" / "telha.sock"
        command = ["env", f"TELHA_JOBS_DURABILITY={durability}", f"TELHA_JOBS_LEASE_TTL_SECS={LEASE_SECS}"]
        command += [sys.executable, "-m", "telha_queue.cli", "serve", "--create", "--http", "none", "--path", "queue"]
        with running(command, lambda: accepts(address), directory / "log"):
            yield lambda: ConnectedClient(connect(f"unix:{address}"), worker_name())


class ConnectedClient(TelhaClient):
    def close(self) -> None:
        self.queue.close()


@contextmanager
def background_owner(path: Path, config: QueueConfig | None = None) -> Iterator[int]:
    """Keep a background owner running and yield its pid. Stops it on exit, so that it cannot disturb later timings."""
    queue = Queue.open(path, config, shared=True)
    pid = describe(path).pid
    with open(pidfd_open(pid), "rb") as process:
        try:
            yield pid
        finally:
            queue.close()
            os.kill(pid, signal.SIGTERM)
            expect(bool(select.select([process], [], [], STOP_SECS)[0]), f"the owner, process {pid}, did not stop")
