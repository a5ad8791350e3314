"""litequeue: put, pop and done on one SQLite connection."""

from __future__ import annotations

from base64 import b64decode, b64encode
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager, nullcontext
from importlib.metadata import version
from pathlib import Path

from bench.peers.protocol import Client, Durability, Lease, Peer, Settings, expect

SYNCHRONOUS = {Durability.SYNC: "FULL", Durability.OS: "OFF"}


class LiteQueue(Peer):
    name = "litequeue"
    batches = True
    settings = Settings(
        sync="WAL, `synchronous=FULL` (set by the harness; the library sets NORMAL)",
        os="WAL, `synchronous=OFF` (set by the harness)",
    )
    batch_method = "50 `put` or `done` calls per `transaction()`; no batch `pop`"
    caveats = "no lease deadline; finished jobs stay in the table. It stores only text, so payloads are in Base64"

    def version(self) -> str:
        import sqlite3

        return f"{version('litequeue')}, SQLite {sqlite3.sqlite_version}"

    @contextmanager
    def open(self, directory: Path, durability: Durability) -> Iterator[Callable[[], Client]]:
        import litequeue

        with closing(litequeue.LiteQueue(directory / "litequeue.db")) as queue:
            queue.conn.execute(f"PRAGMA synchronous = {SYNCHRONOUS[durability]}")
            yield lambda: LiteQueueClient(queue)


class LiteQueueClient(Client):
    def __init__(self, queue) -> None:
        self.queue = queue

    def enqueue(self, payloads: Sequence[bytes]) -> None:
        with self._batch_transaction(len(payloads)):
            for payload in payloads:
                self.queue.put(b64encode(payload).decode())

    def lease(self, n: int) -> Sequence[Lease]:
        leases: list[Lease] = []
        while len(leases) < n and (message := self.queue.pop()) is not None:
            leases.append((message, b64decode(message.data)))
        return leases

    def complete(self, leases: Sequence[Lease]) -> None:
        with self._batch_transaction(len(leases)):
            for message, _ in leases:
                expect(self.queue.done(message.message_id, claim_id=message.claim_id), "a lease was lost")

    def remaining(self) -> int:
        return self.queue.active_count()

    def _batch_transaction(self, n: int):
        return self.queue.transaction() if n > 1 else nullcontext()
