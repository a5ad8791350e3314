"""A minimal queue on a Python RocksDB binding. Records are JSON, and each lease scans from the first pending key."""

from __future__ import annotations

import json
import time
from base64 import b64decode, b64encode
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager
from importlib.metadata import version
from pathlib import Path
from uuid import uuid4

from bench.peers.protocol import LEASE_SECS, Client, Durability, Lease, Peer, Settings, expect

PENDING, LEASED, DONE = b"p", b"r", b"s"
PRIORITY = 128


class NaiveRocksDB(Peer):
    name = "naive queue on rocksdict"
    batches = True
    settings = Settings(
        sync="WAL, `WriteOptions.sync = True`, otherwise the binding's defaults",
        os="WAL, `WriteOptions.sync = False`",
    )
    batch_method = "50 jobs in one `WriteBatch`"
    caveats = (
        "written for this comparison; single-threaded, with no reaper. Keys are (state, priority, time, ID), and a "
        "transition is a delete and a put in one `WriteBatch`. Leases scan from the first key and slow down over time"
    )

    def version(self) -> str:
        return version("rocksdict")

    @contextmanager
    def open(self, directory: Path, durability: Durability) -> Iterator[Callable[[], Client]]:
        from rocksdict import Options, Rdict, WriteBatch, WriteOptions

        options = WriteOptions()
        options.sync = durability is Durability.SYNC
        with closing(Rdict(str(directory / "rocksdb"), Options(raw_mode=True))) as db:
            db.set_write_options(options)
            yield lambda: NaiveClient(db, lambda: WriteBatch(raw_mode=True))


class NaiveClient(Client):
    def __init__(self, db, new_batch: Callable) -> None:
        self.db = db
        self.new_batch = new_batch

    def enqueue(self, payloads: Sequence[bytes]) -> None:
        batch = self.new_batch()
        for payload in payloads:
            job_id = uuid4()
            record = {
                "id": str(job_id),
                "kind": "job",
                "payload": b64encode(payload).decode(),
                "attempts": 0,
                "worker": None,
                "deadline": None,
            }
            key = bytes([PRIORITY]) + time.time_ns().to_bytes(8, "big") + job_id.bytes
            batch.put(PENDING + key, json.dumps(record).encode())
        self.db.write(batch)

    def lease(self, n: int) -> Sequence[Lease]:
        leases: list[Lease] = []
        batch = self.new_batch()
        for key, value in self._scan(PENDING, n):
            record = json.loads(value)
            record.update(worker="worker", deadline=time.time() + LEASE_SECS)
            batch.delete(key)
            batch.put(LEASED + key[1:], json.dumps(record).encode())
            leases.append(((key[1:], record), b64decode(record["payload"])))
        if leases:
            self.db.write(batch)
        return leases

    def complete(self, leases: Sequence[Lease]) -> None:
        batch = self.new_batch()
        for (key, record), _ in leases:
            expect(self.db.get(LEASED + key) is not None, "the leased job was not found")
            batch.delete(LEASED + key)
            batch.put(DONE + key, json.dumps(record).encode())
        self.db.write(batch)

    def remaining(self) -> int:
        return sum(1 for state in (PENDING, LEASED) for _ in self._scan(state, 1_000_000))

    def _scan(self, state: bytes, n: int) -> Iterator[tuple[bytes, bytes]]:
        rows = self.db.iter()
        rows.seek(state)
        while n and rows.valid() and rows.key().startswith(state):
            yield rows.key(), rows.value()
            rows.next()
            n -= 1
