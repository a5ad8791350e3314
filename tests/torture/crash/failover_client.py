"""A client process of the `failover` harness. It enqueues and works jobs without idempotency keys or error handling.

Each acknowledged transition is appended to a file as `<event> <payload> <job id>`. Payloads are unique. A second file
gets the facts that an `Observer` was told.
"""

from __future__ import annotations

import sys
from collections.abc import Iterable
from functools import partial
from pathlib import Path
from random import Random
from typing import TextIO

from telha_queue import Failure, JobRecord, JobSpec, Queue, QueueConfig, Scope, Unique
from tests.rocks.kill_worker import PREFETCH
from tests.torture.crash.observer import Observer

SCOPE = Scope.named("failover")
BATCH_JOBS = 5
PAYLOAD_BYTES = (300, 300, 300, 5000)
OBSERVED_SHARE = 0.1


class Client:
    """Chooses at random among the ways to enqueue, lease and finish a job."""

    def __init__(self, queue: Queue, name: str, ledger: TextIO, observer: Observer) -> None:
        self._queue, self._name, self._ledger, self._observer = queue, name, ledger, observer
        self._random = Random(name)

    def run(self, jobs: int) -> None:
        """Enqueue `jobs` jobs, and work until none is ready."""
        sizes = self._random.choices(PAYLOAD_BYTES, k=jobs)
        payloads = [f"{self._name}.{number}".encode().ljust(size) for number, size in enumerate(sizes)]
        while payloads:
            self._record("enqueued", self._enqueue(payloads))
            if self._random.random() < OBSERVED_SHARE:
                self._observer.prompt()
            self._work()
        while self._work():
            pass

    def _enqueue(self, payloads: list[bytes]) -> Iterable[object]:
        roll = self._random.random()
        if roll < 0.7:
            return [self._queue.enqueue(SCOPE, "job", payloads.pop())]
        if roll < 0.8:
            unique = Unique(payloads[-1].decode().strip(), on_conflict="raise")
            return [self._queue.enqueue(SCOPE, "job", payloads.pop(), unique=unique)]
        specs = [JobSpec("job", payloads.pop()) for _ in payloads[:BATCH_JOBS]]
        if roll < 0.9:
            return self._queue.enqueue_many(SCOPE, specs)
        with self._queue.transaction() as tx:
            tx.enqueue_many(SCOPE, specs)
        return tx.jobs

    def _work(self) -> bool:
        if self._random.random() < 0.2:
            jobs = self._queue.lease_many(SCOPE, BATCH_JOBS, worker_id=self._name)
            self._record("leased", jobs)
            following = self._finish_many(jobs) if self._random.random() < 0.7 else jobs
            self._record("completed", self._queue.complete_many(following))
            return bool(jobs)
        job = self._queue.lease_next(SCOPE, worker_id=self._name)
        has_worked = job is not None
        while job is not None:
            self._record("leased", [job])
            job = self._finish(job)
        return has_worked

    def _finish_many(self, jobs: list[JobRecord]) -> list[JobRecord]:
        """A failure that is due at once makes the lease a second write."""
        failed = [Failure(job, "error", delay_secs=0) for job in jobs[:1] if self._random.random() < 0.3]
        done = jobs[len(failed) :]
        outcomes, leased = self._queue.finish_many(
            done, [b"result"] * len(done), failed, scope=SCOPE, n=2, worker_id=self._name, **PREFETCH
        )
        self._record("completed", outcomes[: len(done)])
        self._record("failed", outcomes[len(done) :])
        self._record("leased", leased)
        return leased

    def _finish(self, job: JobRecord) -> JobRecord | None:
        roll = self._random.random()
        if roll < 0.05:
            self._record("failed", [self._queue.fail(job, "error", delay_secs=0)])
        elif roll < 0.1:
            self._record("released", [self._queue.release(job)])
        elif roll < 0.3:
            self._record("stats", [self._queue.stats(job, "detail")])
            following = self._queue.complete_and_lease(job)
            self._record("completed", [job])
            return following
        else:
            self._record("completed", [self._queue.complete(job)])
        return None

    def _record(self, event: str, jobs: Iterable[object]) -> None:
        for job in jobs:
            assert isinstance(job, JobRecord), job
            print(entry(event, job), file=self._ledger)


def entry(event: str, job: JobRecord) -> str:
    """Return the ledger line for one transition."""
    return f"{event} {job.payload.decode().strip()} {job.job_id}"


def main(path: str, durability: str, name: str, jobs: str, ledger_path: str) -> None:
    # No lease expires, so a lease whose reply was lost leaves its job unfinished.
    config = QueueConfig(durability=durability, lease_ttl_secs=3600, max_attempts=1000)
    with (
        Queue.open(path, config, shared=True) as queue,
        Path(ledger_path).open("w", buffering=1) as ledger,
        Path(ledger_path).with_suffix(".told").open("w") as told,
        Observer(queue, name, partial(print, file=told), may_defer=False).running() as observer,
    ):
        Client(queue, name, ledger, observer).run(int(jobs))


if __name__ == "__main__":
    main(*sys.argv[1:])
