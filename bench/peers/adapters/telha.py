"""The adapter for telha-queue, against which the peers are compared."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from itertools import count
from pathlib import Path

from bench.peers.protocol import LEASE_SECS, Client, Durability, Lease, Peer, PeerFailed, Settings
from telha_queue import JobSpec, JobState, Queue, QueueConfig, Scope, build_info

SCOPE = Scope.named("peers")
KIND = "job"


class Telha(Peer):
    name = "telha-queue"
    batches = True
    settings = Settings(sync='`durability="sync"`', os='`durability="os"`')
    batch_method = "`enqueue_many`, `lease_many`, `complete_many`"
    caveats = "leases are durable and fenced; every job has an event trail; completed jobs stay in the store"

    def version(self) -> str:
        info = build_info()
        return f"{info['telha_queue']}, {info['rocksdb_mode']} RocksDB {info['rocksdb']}"

    @contextmanager
    def open(self, directory: Path, durability: Durability) -> Iterator[Callable[[], Client]]:
        config = QueueConfig(durability=durability.value, lease_ttl_secs=LEASE_SECS)
        with Queue.open(directory / "queue", config) as queue:
            workers = count()
            yield lambda: TelhaClient(queue, f"worker-{next(workers)}")


class TelhaClient(Client):
    def __init__(self, queue: Queue, worker: str) -> None:
        self.queue = queue
        self.worker = worker

    def enqueue(self, payloads: Sequence[bytes]) -> None:
        if len(payloads) == 1:
            self.queue.enqueue(SCOPE, KIND, payloads[0])
        else:
            self.queue.enqueue_many(SCOPE, [JobSpec(KIND, payload) for payload in payloads])

    def lease(self, n: int) -> Sequence[Lease]:
        if n == 1:
            job = self.queue.lease_next(SCOPE, worker_id=self.worker)
            return [(job, job.payload)] if job is not None else []
        return [(job, job.payload) for job in self.queue.lease_many(SCOPE, n, worker_id=self.worker)]

    def complete(self, leases: Sequence[Lease]) -> None:
        if len(leases) == 1:
            self.queue.complete(leases[0][0])
        else:
            for outcome in self.queue.complete_many([job for job, _ in leases]):
                if isinstance(outcome, Exception):
                    raise PeerFailed(f"complete_many: {outcome}")

    def remaining(self) -> int:
        counts = self.queue.counts(SCOPE)
        return counts.get(JobState.PENDING, 0) + counts.get(JobState.LEASED, 0)
