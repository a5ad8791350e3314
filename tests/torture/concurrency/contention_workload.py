"""The producer, worker and reaper threads of the `contention` harness."""

from __future__ import annotations

from itertools import count
from random import Random
from threading import Event
from typing import Any

from telha_queue import JobRecord, JobSpec, JobState, Lease, Queue, Scope
from telha_queue.testing import ManualClock
from tests.torture.concurrency.history import Recorder
from tests.torture.concurrency.job_model import Policy

SCOPES = (Scope.named("acme"), Scope.SYSTEM, Scope.named("other"))
TTL_US = 1_000_000
POLICY = Policy(max_attempts=4, base_us=1_000_000, factor=2, cap_us=4_000_000)
MAX_STALE_LEASES = 64
BATCH_JOBS = 50
OPERATIONS = ("complete", "complete late", "extend", "stats", "checkpoint", "release", "fail", "fail_permanently")
WEIGHTS = (45, 10, 12, 5, 5, 8, 13, 2)


class Progress:
    """Counts completions across threads, and sets `done` after the last one."""

    def __init__(self, jobs: int) -> None:
        self.jobs = jobs
        self.completed = count(1)
        self.done = Event()

    def count_completion(self) -> None:
        if next(self.completed) == self.jobs:
            self.done.set()


class Worker:
    """Leases jobs and applies random operations, with both valid and stale leases."""

    def __init__(self, queue: Queue, logical_clock: count[int], rng: Random, name: str, progress: Progress) -> None:
        self.queue = queue
        self.recorder = Recorder(queue, logical_clock)
        self.rng = rng
        self.name = name
        self.progress = progress
        self.stale: list[JobRecord] = []

    def run(self) -> None:
        while not self.progress.done.is_set():
            self.step()

    def step(self) -> None:
        jobs = self.recorder.lease(self._lease, self.name, TTL_US)
        for job in jobs:
            self._work(job)
        if self.stale and (not jobs or self.rng.random() < 0.1):
            self._act(self.stale[self.rng.randrange(len(self.stale))])

    def _lease(self) -> JobRecord | list[JobRecord] | None:
        variant = self.rng.randrange(8)
        options: dict[str, Any] = {"worker_id": self.name, "lease_ttl_secs": TTL_US / 1_000_000}
        if variant == 0:
            return self.queue.lease_next_any(**options)
        if variant == 1:
            return self.queue.lease_many(self.rng.choice((None, *SCOPES)), self.rng.randint(1, 5), **options)
        return self.queue.lease_next(self.rng.choice(SCOPES), **options)

    def _work(self, job: JobRecord) -> None:
        for _ in range(self.rng.choice((1, 1, 1, 2, 4))):
            if self.rng.random() < 0.06:  # simulate a stall: keep the lease and use it later
                self.stale = [*self.stale[-MAX_STALE_LEASES:], job]
                return
            if not self._act(job):
                return

    def _act(self, job: JobRecord) -> bool:
        """Apply one random operation, and return whether the lease is still held."""
        worker, generation = job.worker_id, job.lease_generation
        if worker is None:
            return False
        lease = Lease(job.scope, job.job_id, worker, generation)
        queue, operation = self.queue, self.rng.choices(OPERATIONS, WEIGHTS)[0]
        calls = {
            "complete": lambda: queue.complete(lease),
            "complete late": lambda: queue.complete(lease, late="accept_if_unclaimed"),
            "extend": lambda: queue.extend(lease),
            "stats": lambda: queue.stats(lease, "half way"),
            "checkpoint": lambda: queue.checkpoint(lease, b"half way"),
            "release": lambda: queue.release(lease),
            "fail": lambda: queue.fail(lease, "error"),
            "fail_permanently": lambda: queue.fail(lease, "error", retryable=False),
        }
        after = self.recorder.record(operation, job, calls[operation], worker, generation, TTL_US)
        if after is None:
            return False
        if after.state == JobState.COMPLETED:
            self.progress.count_completion()
        if after.state == JobState.DEAD:
            self.recorder.record("retry", job, lambda: queue.retry(lease.scope, lease.job_id))
        return after.state == JobState.LEASED


class Producer:
    """Enqueues the jobs in batches while the workers are already running."""

    def __init__(self, queue: Queue, logical_clock: count[int], jobs: int) -> None:
        self.queue = queue
        self.recorder = Recorder(queue, logical_clock)
        self.jobs = jobs

    def run(self) -> None:
        for start in range(0, self.jobs, BATCH_JOBS):
            specs = [JobSpec("x", priority=n % 3) for n in range(min(BATCH_JOBS, self.jobs - start))]
            scope = SCOPES[start // BATCH_JOBS % len(SCOPES)]
            self.recorder.enqueue(lambda scope=scope, specs=specs: self.queue.enqueue_many(scope, specs))


class Ticker:
    """Advances the clock, reaps expired leases, and retries the jobs that die as a result."""

    def __init__(
        self, queue: Queue, logical_clock: count[int], clock: ManualClock, step_us: int, progress: Progress
    ) -> None:
        self.queue = queue
        self.recorder = Recorder(queue, logical_clock)
        self.clock = clock
        self.step_us = step_us
        self.progress = progress

    def run(self) -> None:
        while not self.progress.done.is_set():
            self.step()

    def step(self) -> None:
        self.clock.advance_us(self.step_us)
        for dead in self.recorder.reap(self.clock).dead_jobs:
            job = self.queue.get(dead.scope, dead.job_id)
            self.recorder.record("retry", job, lambda job=job: self.queue.retry(job.scope, job.job_id))
