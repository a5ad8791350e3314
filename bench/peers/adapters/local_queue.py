"""localqueue: a multi-process queue on SQLite with a Rust core. Each client opens the database itself."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from importlib.metadata import version
from pathlib import Path
from types import SimpleNamespace

from bench.peers.protocol import LEASE_SECS, Client, Durability, Lease, Peer, Settings


class LocalQueue(Peer):
    name = "localqueue"
    batches = True
    settings = Settings(sync="`DURABLE` (`synchronous=FULL`)", os="`RELAXED` (`synchronous=NORMAL`)")
    batch_method = "`put_many`; no batch `get` or `ack`"
    caveats = "no priorities; its weakest durability still fsyncs at each WAL checkpoint"

    def version(self) -> str:
        return version("localqueue")

    @contextmanager
    def open(self, directory: Path, durability: Durability) -> Iterator[Callable[[], Client]]:
        LocalQueueClient(directory, durability).close()  # creates the schema
        yield lambda: LocalQueueClient(directory, durability)


class LocalQueueClient(Client):
    def __init__(self, directory: Path, durability: Durability) -> None:
        from localqueue import DeliveryPolicy, DurabilityMode, Empty, SimpleQueue

        self.until_empty = suppress(Empty)
        self.queue = SimpleQueue(
            str(directory),
            delivery=DeliveryPolicy(lease_seconds=LEASE_SECS),
            durability=DurabilityMode.DURABLE if durability is Durability.SYNC else DurabilityMode.RELAXED,
            serializer=SimpleNamespace(dumps=bytes, loads=bytes),  # the default is JSON
        )

    def enqueue(self, payloads: Sequence[bytes]) -> None:
        if len(payloads) == 1:
            self.queue.put(payloads[0])
        else:
            self.queue.put_many(list(payloads))

    def lease(self, n: int) -> Sequence[Lease]:
        leases: list[Lease] = []
        with self.until_empty:
            for _ in range(n):
                job = self.queue.get(block=False)
                leases.append((job, job.data))
        return leases

    def complete(self, leases: Sequence[Lease]) -> None:
        for job, _ in leases:
            self.queue.ack(job)

    def remaining(self) -> int:
        stats = self.queue.stats()
        return stats["ready"] + stats["processing"]

    def close(self) -> None:
        self.queue.close()
