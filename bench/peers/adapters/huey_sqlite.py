"""Huey's SQLite storage layer, called directly to bypass the task registry and serializer."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from importlib.metadata import version
from pathlib import Path

from bench.peers.protocol import Client, Durability, Lease, Peer, Settings


class HueySqlite(Peer):
    name = "Huey on SQLite"
    acknowledges = False
    settings = Settings(
        sync="`SqliteHuey(fsync=True)`: WAL, `synchronous=FULL`",
        os="`SqliteHuey(fsync=False)`: WAL, `synchronous=OFF`",
    )
    caveats = (
        "no leases or acknowledgements. `dequeue` deletes the job: it takes two writes "
        "instead of three, and is lost if its worker crashes"
    )

    def version(self) -> str:
        import sqlite3

        return f"{version('huey')}, SQLite {sqlite3.sqlite_version}"

    @contextmanager
    def open(self, directory: Path, durability: Durability) -> Iterator[Callable[[], Client]]:
        from huey import SqliteHuey

        huey = SqliteHuey("jobs", filename=str(directory / "huey.db"), fsync=durability is Durability.SYNC)
        try:
            yield lambda: HueyClient(huey.storage)
        finally:
            huey.storage.close()


class HueyClient(Client):
    def __init__(self, storage) -> None:
        self.storage = storage

    def enqueue(self, payloads: Sequence[bytes]) -> None:
        for payload in payloads:
            self.storage.enqueue(payload)

    def lease(self, n: int) -> Sequence[Lease]:
        leases: list[Lease] = []
        while len(leases) < n and (payload := self.storage.dequeue()) is not None:
            leases.append((None, payload))
        return leases

    def complete(self, leases: Sequence[Lease]) -> None:
        """Do nothing: `dequeue` already deleted the job."""

    def remaining(self) -> int:
        return self.storage.queue_size()
