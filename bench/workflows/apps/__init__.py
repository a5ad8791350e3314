"""The compared systems' applications.

Each defines the workflows `steps`, `children`, `signal`, `agent` and `chat`, which take one integer, and a function
`connect` that returns a `Client`. Clients connect one at a time, so the first can create a schema.

A peer that can run workflows in its client also has a second set-up. Its module then runs as the worker, which creates
the schema and the file `WORKER_READY`.
"""

import os
import threading
from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping
from typing import Any

from bench.peers.protocol import expect

SIGNAL = "go"
WAIT_SECS = 120
SETTLE_SECS = 1
WORKER_READY = "worker.ready"
DURABLE_POSTGRES = {"SHOW fsync": "on", "SHOW synchronous_commit": "on"}


class Client(ABC):
    @abstractmethod
    def start(self, workflow: str, argument: int) -> Any:
        """Start a workflow, and return a handle."""

    @abstractmethod
    def result(self, handle: Any) -> Any:
        """Wait for a workflow's result."""

    @abstractmethod
    def signal(self, handle: Any, value: int) -> None:
        """Send SIGNAL to a workflow."""

    def call(self, workflow: str, argument: int) -> Any:
        """Run one workflow to its result, in the system's fastest way."""
        return self.result(self.start(workflow, argument))

    def settle(self, workflows: int) -> None:
        """Let the workflows that have just been started reach their wait."""
        threading.Event().wait(SETTLE_SECS)


def has_worker() -> bool:
    """Return whether this process belongs to a peer's set-up with its own worker."""
    return os.environ["BENCH_VARIANT"].endswith("-worker")


def check_durability(execute: Callable[[str], Any], settings: Mapping[str, object] = DURABLE_POSTGRES) -> None:
    """Check on a peer's own connection that its commits are fsynced."""
    for query, required in settings.items():
        [value] = execute(query).fetchone()
        expect(value == required, f"{query} gives {value!r}, but equal durability needs {required!r}")
