"""Training workload for profile-guided optimization of RocksDB and the engine module; compile.sh runs it.

The compiler treats what this workload seldom does as rare, so it imitates production traffic, not a benchmark.
Everything runs in this process, because a profile is written only at a normal exit.
"""

import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress
from itertools import product
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from uuid import UUID

from telha_queue import JobRecord, JobSpec, JobState, Queue, QueueConfig, Scope
from telha_queue.errors import JobNotFound
from telha_queue.shared.owner import take_over
from telha_queue.shared.service import Service

KINDS = ["email", "thumbnail", "invoice"]
LIMITED_KIND = "completion"
TEXT = json.dumps([{"id": i, "token": Random(i).randbytes(9).hex(), "state": "new"} for i in range(1000)]).encode()
# Weights by size. Above 4 KiB, a payload or result is stored outside its record.
SIZES = {0: 5, 40: 25, 120: 35, 400: 25, 1500: 9, 12_000: 1}
DOCUMENT_BYTES, VECTOR_BYTES = 20_000, 8000
# Small buffers and short retention bring about the flushes, compactions, SST reads and purges of a long-lived queue.
CONFIG = QueueConfig(
    memtable_bytes=8 << 20, block_cache_bytes=2 << 20, window_jobs=1024, archive_after_secs=1, purge_after_secs=2
)
ROUNDS = {"os": 480, "group": 40, "sync": 80}
BACKLOG_PER_ROUND = 30
REAP_ROUNDS = 40
# The share of rounds before limits are set. Any limit replaces the ready windows for all jobs.
UNLIMITED_SHARE = 0.5


class Tenant:
    """The producers, workers and operators of one scope."""

    def __init__(self, queue: Queue, number: int) -> None:
        self.queue = queue
        self.scope = Scope.named(f"tenant-{number}")
        self.worker = f"worker-{number}"
        self.random = Random(number)
        self.kinds = KINDS if number % 3 == 2 else None
        self.has_results = number % 2 == 1
        self.blobs = [self._new_blob() for _ in range(1000)]
        self.old_ids: list[UUID] = []

    def _new_blob(self) -> bytes:
        (size,) = self.random.choices(list(SIZES), list(SIZES.values()))
        start = self.random.randrange(len(TEXT) // 2)
        return TEXT[start : start + self.random.randint(size // 2, size)]

    def _result(self) -> bytes | None:
        return self.random.choice(self.blobs) if self.has_results else None

    def _specs(self, count: int) -> list[JobSpec]:
        kind, priority = self.random.choice(KINDS), self.random.choice((128, 128, 128, 10, 200))
        return [JobSpec(kind, payload, priority) for payload in self.random.choices(self.blobs, k=count)]

    def _lease(self, count: int, kinds: list[str] | None) -> list[JobRecord]:
        return self.queue.lease_many(self.scope, count, kinds, worker_id=self.worker)

    def produce(self, count: int) -> None:
        """Enqueue a batch."""
        self.queue.enqueue_many(self.scope, self._specs(count))

    def work_singly(self, count: int) -> None:
        """Enqueue and complete jobs one at a time."""
        for spec in self._specs(count):
            job = self.queue.enqueue(self.scope, spec.kind, spec.payload, priority=spec.priority)
        self.old_ids.append(job.job_id)
        lease = None
        for _ in range(count):
            lease = lease or self.queue.lease_next(self.scope, self.kinds, worker_id=self.worker)
            assert lease is not None
            if self.random.random() < 0.25:
                lease = self.queue.complete_and_lease(lease, self.kinds)
            else:
                self.queue.complete(lease, result=self._result())
                lease = None
        if lease is not None:
            self.queue.release(lease)

    def work_in_batches(self, count: int) -> None:
        """Enqueue and complete two batches, the second as a `Worker` does."""
        self.produce(count)
        self.queue.complete_many(self._lease(count, self.kinds))
        self.produce(count)
        leases = self._lease(count // 2, self.kinds)
        for n in (count // 2, 0):
            results = [self._result() for _ in leases]
            _, leases = self.queue.finish_many(
                leases, results, scope=self.scope, n=n, kinds=self.kinds, worker_id=self.worker
            )

    def work_ahead(self, count: int, result: bytes | None) -> None:
        """Read and complete jobs as a `Worker` does while they are short."""
        leases = self._lease(4, self.kinds)
        while leases:
            assert all(len(lease.payload) == lease.payload_bytes for lease in leases)
            count -= len(leases)
            n = min(count, 4)
            _, leases = self.queue.finish_many(
                leases,
                [result] * len(leases),
                scope=self.scope,
                n=n,
                kinds=self.kinds,
                worker_id=self.worker,
                prefetch=count - n,
                prefetch_bytes=4 << 20,
                prefetch_kinds=KINDS,
            )

    def work_on_documents(self, count: int) -> None:
        """Run jobs with large payloads and results, enqueued singly and in a batch."""
        documents = [TEXT[start : start + DOCUMENT_BYTES] for start in range(count)]
        for document in documents[: count // 4]:
            job = self.queue.enqueue(self.scope, KINDS[0], document, priority=0)
        self.queue.enqueue_many(self.scope, [JobSpec(KINDS[0], document, 0) for document in documents[count // 4 :]])
        self.work_ahead(count, TEXT[:VECTOR_BYTES])
        with suppress(JobNotFound):  # purged
            _ = self.queue.get(self.scope, job.job_id).result

    def work_under_limits(self) -> None:
        """Run jobs with keys, headers and costs under a concurrency limit and a budget."""
        for payload in self.random.choices(self.blobs, k=4):
            key, group = self.random.randbytes(8).hex(), f"user-{self.random.randrange(20)}"
            self.queue.enqueue(
                self.scope, LIMITED_KIND, payload, idempotency_key=key, headers={"request": key}, group=group, cost=900
            )
        for lease in self._lease(4, [LIMITED_KIND]):
            self.queue.complete(self.queue.report_cost(lease, 700), result=self._result())

    def work_in_transactions(self, count: int) -> None:
        """Report progress, store a row and complete each job with a successor, as handlers and workflows do."""
        self.produce(count)
        for lease in self._lease(count, self.kinds):
            self.queue.progress(lease, 0.5)
            with self.queue.transaction() as tx:
                tx.extend(lease)
                tx.put("pages", lease.job_id.bytes, self.random.choice(self.blobs))
            with self.queue.transaction() as tx:
                tx.complete(lease, result=self._result())
                tx.enqueue_many(self.scope, self._specs(1))
        self.queue.complete_many(self._lease(count, self.kinds))

    def recover(self) -> None:
        """Renew, checkpoint and fail a job, and schedule and cancel another."""
        for lease in self._lease(1, self.kinds):
            self.queue.fail(self.queue.checkpoint(self.queue.extend(lease), b"page 2"), "timed out", delay_secs=0)
        job = self.queue.enqueue(self.scope, KINDS[0], self.blobs[0], delay_secs=3600)
        self.queue.cancel(self.scope, job.job_id)

    def inspect(self) -> None:
        """Read old jobs, lists and counts."""
        for job_id in self.random.choices(self.old_ids, k=8):
            try:
                self.queue.get(self.scope, job_id)
            except JobNotFound:  # purged
                continue
        self.queue.list(self.scope, state=self.random.choice(list(JobState)), limit=10)
        self.queue.counts(self.scope)

    def run(self, rounds: int) -> None:
        """Mix all of the above."""
        for i in range(rounds):
            self.work_singly(self.random.randint(10, 50))
            self.work_in_batches(self.random.choice((4, 16, 32, 100)))
            if i % 4 == 0:
                self.work_under_limits()
                self.work_in_transactions(8)
                self.recover()
                self.inspect()
            if i % 8 == 0:
                self.produce(200)
                self.work_ahead(200, self._result())
            if i % 20 == 0:
                self.work_on_documents(120)


@contextmanager
def open_queue(path: Path, config: QueueConfig, is_shared: bool) -> Iterator[tuple[Queue, Queue]]:
    """Yield the queue's owner and its client, which are the same unless it is shared."""
    if not is_shared:
        with Queue.open(path, config) as queue:
            yield queue, queue
        return
    with take_over(path, config) as owner, closing(Service(owner, path, role="server")) as service:
        service.open()
        with Queue.open(path, shared=True) as client:
            yield owner, client


def train(path: Path, durability: str, is_shared: bool, rounds: int) -> None:
    """Run four tenants, two of them with a backlog. They take turns, unless concurrent calls would share an fsync."""
    config = CONFIG.replace(durability=durability)
    with (
        open_queue(path, config, is_shared) as (owner, client),
        ThreadPoolExecutor(1 if durability == "os" else 4) as pool,
    ):
        tenants = [Tenant(client, number) for number in range(4)]
        for tenant, _ in product(tenants[:2], range(rounds)):
            tenant.produce(BACKLOG_PER_ROUND)
        for done in range(0, rounds, REAP_ROUNDS):
            if done >= rounds * UNLIMITED_SHARE:
                client.set_limit("users", kinds=LIMITED_KIND, by="group", running=2)
                client.set_limit("budget", kinds=LIMITED_KIND, by="scope", rate=(6000, 60), cost_rate=(5_000_000, 60))
            for future in [pool.submit(tenant.run, min(REAP_ROUNDS, rounds - done)) for tenant in tenants]:
                future.result()
            owner.reap_expired()
    Queue.open(path, config).close()  # recovery


def main() -> None:
    """Train in every durability mode, embedded and through the shared service, which adds a receipt to each write."""
    for (durability, rounds), is_shared in product(ROUNDS.items(), (False, True)):
        with TemporaryDirectory(prefix="telha-train-") as name:
            train(Path(name, "queue"), durability, is_shared, rounds // 2 if is_shared else rounds)


if __name__ == "__main__":
    main()
