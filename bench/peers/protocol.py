"""The interface that each peer's adapter implements."""

from __future__ import annotations

import os
from abc import ABC, abstractmethod
from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager
from enum import StrEnum
from pathlib import Path
from typing import Any, ClassVar, NamedTuple

LEASE_SECS = 300  # long enough that no lease expires during a measurement
Lease = tuple[Any, bytes]  # (handle for `complete`, payload)


class Durability(StrEnum):
    """The durability modes being compared, named as in `QueueConfig.durability`."""

    SYNC = "sync"
    OS = "os"


class Settings(NamedTuple):
    """A peer's configuration in each durability mode, as shown in the report."""

    sync: str
    os: str


class PeerFailed(Exception):
    """A peer could not run or violated queue semantics, so it has no valid results."""


class Client(ABC):
    """One thread's connection to a server, or its handle to an embedded queue.

    Methods use the peer's single-job API for one job and its batch API for several.
    """

    @abstractmethod
    def enqueue(self, payloads: Sequence[bytes]) -> None: ...

    @abstractmethod
    def lease(self, n: int) -> Sequence[Lease]:
        """Lease up to `n` jobs and read their payloads. Return an empty sequence if none is ready."""

    @abstractmethod
    def complete(self, leases: Sequence[Lease]) -> None:
        """Acknowledge jobs. Raise PeerFailed if the peer reports a lost lease."""

    def work(self, n: int) -> int:
        """Do one turn of a worker's loop on up to `n` jobs, and return how many it completed."""
        if leases := self.lease(n):
            self.complete(leases)
        return len(leases)

    @abstractmethod
    def remaining(self) -> int:
        """Return the number of pending and leased jobs."""

    def close(self) -> None:  # noqa: B027  overriding is optional
        """Disconnect. An embedded queue is closed by its `Peer.open`."""


class Peer(ABC):
    """A queue implementation to measure; one row of the results table."""

    name: ClassVar[str]
    acknowledges: ClassVar[bool] = True  # has leases and acknowledgements
    batches: ClassVar[bool] = False
    is_server: ClassVar[bool] = False  # runs behind a Unix socket; also measured with concurrent clients
    settings: ClassVar[Settings]
    batch_method: ClassVar[str] = "none"
    caveats: ClassVar[str]  # differences in features and guarantees, for the report

    @abstractmethod
    def version(self) -> str:
        """Return the version, or raise PeerFailed if the peer is unavailable."""

    @abstractmethod
    def open(self, directory: Path, durability: Durability) -> AbstractContextManager[Callable[[], Client]]:
        """Start the peer in an empty directory and yield a client factory. Always stop the peer on exit."""


def expect(condition: bool, message: str) -> None:
    """Raise PeerFailed if the condition is false."""
    if not condition:
        raise PeerFailed(message)


def worker_name() -> str:
    """Return a new worker name, unique across processes."""
    return f"w-{os.urandom(4).hex()}"
