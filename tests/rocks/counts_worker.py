"""The child process that test_counts.py kills. Its threads run rounds of random operations.

Between rounds it compares the cached counts with a scan and prints `consistent`. A mismatch ends the process.
"""

from __future__ import annotations

import os
import random
import sys
import threading
import traceback
from collections.abc import Callable
from contextlib import suppress

from telha_queue import JobRecord, JobSpec, JobState, Queue, QueueConfig, Scope, Unique
from telha_queue.bulk import JobFilter
from telha_queue.errors import InvalidTransition, JobNotFound, LeaseConflict, UniqueConflict
from tests.stats_checks import assert_stats_match

SCOPES = (Scope.SYSTEM, Scope.named("acme"), Scope.named("other"))
KINDS = ("mail", "ingest:md", "ingest:pdf")
THREADS = 4
STEPS = 60
"""Operations per thread and round."""
FINISHED_STATES = (JobState.COMPLETED, JobState.DEAD)


class NothingToLease(Exception):
    """Every job is leased, delayed or paused."""


EXPECTED_ERRORS = (LeaseConflict, InvalidTransition, JobNotFound, UniqueConflict, NothingToLease)
"""Raised when another thread changes the job first."""


class Worker:
    """One thread's random operations."""

    def __init__(self, queue: Queue, seed: str) -> None:
        self.queue = queue
        self.random = random.Random(seed)
        self.actions: list[Callable[[], object]] = [
            self.enqueue, self.enqueue, self.enqueue_many, self.enqueue_unique, self.enqueue_dependent, self.chain,
            self.complete, self.complete, self.fail, self.release, self.complete_many, self.retry, self.cancel,
            self.reschedule, self.archive, self.purge, self.pause, self.resume, self.bulk, queue.reap_expired,
            queue.counts,
        ]  # fmt: skip

    def work(self) -> None:
        for _ in range(STEPS):
            with suppress(*EXPECTED_ERRORS):
                self.random.choice(self.actions)()

    def sample_jobs(self, state: JobState, archived: bool = False) -> list[JobRecord]:
        return self.queue.list(self.scope(), state=state, limit=4, archived=archived)

    def scope(self) -> Scope:
        return self.random.choice(SCOPES)

    def kind(self) -> str:
        return self.random.choice(KINDS)

    def lease(self) -> JobRecord:
        ttl_secs = self.random.choice((0.001, 300))
        lease = self.queue.lease_next(self.scope(), worker_id="w", lease_ttl_secs=ttl_secs)
        if lease is None:
            raise NothingToLease
        return lease

    def enqueue(self) -> None:
        payload = bytes(self.random.choice((3, 5000)))
        expires_secs = self.random.choice((None, 0.001))
        self.queue.enqueue(self.scope(), self.kind(), payload, idempotency_key=self.key(), expires_secs=expires_secs)

    def key(self) -> str:
        return f"{self.random.random()}"

    def enqueue_many(self) -> None:
        self.queue.enqueue_many(self.scope(), [JobSpec(self.kind()) for _ in range(self.random.randrange(1, 20))])

    def enqueue_unique(self) -> None:
        policy = self.random.choice(("return", "replace", "coalesce"))
        self.queue.enqueue(self.scope(), self.kind(), unique=Unique(self.random.choice("ab"), "done", policy))

    def enqueue_dependent(self) -> None:
        dependencies = self.sample_jobs(self.random.choice((JobState.PENDING, JobState.LEASED, JobState.DEAD)))
        policy = self.random.choice(("hold", "cancel"))
        if dependencies:
            self.queue.enqueue(dependencies[0].scope, self.kind(), depends_on=dependencies, dependency_policy=policy)

    def chain(self) -> None:
        lease = self.lease()
        with self.queue.transaction() as tx:
            tx.enqueue(self.scope(), self.kind())
            tx.complete(lease)

    def complete(self) -> None:
        self.queue.complete(self.lease(), result=bytes(self.random.choice((3, 5000))))

    def fail(self) -> None:
        self.queue.fail(self.lease(), "boom", retryable=self.random.random() < 0.3)

    def release(self) -> None:
        self.queue.release(self.lease())

    def complete_many(self) -> None:
        leases = self.queue.lease_many(None, 9, worker_id="w")
        self.queue.complete_many(leases, atomic=self.random.random() < 0.5)

    def retry(self) -> None:
        for job in self.sample_jobs(JobState.DEAD, archived=self.random.random() < 0.5):
            self.queue.retry(job.scope, job.job_id)

    def cancel(self) -> None:
        for job in self.sample_jobs(self.random.choice((JobState.PENDING, JobState.LEASED))):
            self.queue.cancel(job.scope, job.job_id)

    def reschedule(self) -> None:
        for job in self.sample_jobs(JobState.PENDING):
            self.queue.reschedule(job.scope, job.job_id, priority=self.random.randrange(256))

    def archive(self) -> None:
        for job in self.sample_jobs(self.random.choice(FINISHED_STATES)):
            self.queue.archive(job.scope, [job.job_id, job.job_id], actor="alice")

    def purge(self) -> None:
        for job in self.sample_jobs(self.random.choice(FINISHED_STATES), archived=self.random.random() < 0.5):
            self.queue.purge(job.scope, [job.job_id])

    def pause(self) -> None:
        self.queue.pause(self.scope(), self.kind())

    def resume(self) -> None:
        for pause in self.queue.paused():
            self.queue.resume(pause.scope, pause.kind)

    def bulk(self) -> None:
        action = self.random.choice(("retry", "cancel", "archive", "purge"))
        self.queue.bulk(action, JobFilter(self.scope(), kinds=self.kind()), actor="alice", limit=20)


def main(path: str, durability: str, seed: str) -> None:
    config = QueueConfig(durability=durability, memtable_bytes=65536, backoff_base_secs=0, max_attempts=3,
                         archive_after_secs=0.05, purge_after_secs=0.5)  # fmt: skip
    queue = Queue.open(path, config)
    rng = random.Random(seed)
    for round_number in range(sys.maxsize):
        workers = [Worker(queue, f"{seed}.{round_number}.{n}") for n in range(THREADS)]
        threads = [threading.Thread(target=exit_on_error, args=(worker.work,)) for worker in workers]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        exit_on_error(assert_stats_match, queue)
        os.write(1, b"consistent\n")
        if rng.random() < 0.3:  # exercise loading and then updating the counts saved by a clean close
            queue.close()
            queue = Queue.open(path, config)


def exit_on_error(action: Callable[..., object], *args: object) -> None:
    """Call `action`, and exit the process immediately if it raises."""
    try:
        action(*args)
    except BaseException:  # noqa: BLE001  # the parent must see every failure
        traceback.print_exc()
        os._exit(1)


if __name__ == "__main__":
    main(*sys.argv[1:])
