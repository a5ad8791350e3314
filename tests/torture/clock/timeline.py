"""Drives a queue from one thread while its clock jumps, and tracks what the queue's internal time must be.

That time is known exactly until a restart, which may forget timestamps at which nothing was stored. From then on it
lies between a lower and an upper bound until the clock passes both.
"""

from __future__ import annotations

from itertools import count
from pathlib import Path
from random import Random

from telha_queue import JobRecord, JobState, Lease, Queue, QueueConfig, Scope
from telha_queue.testing import ManualClock
from tests.torture.concurrency.history import Entry, Recorder, observe
from tests.torture.concurrency.job_model import MAX_TIME_US, Policy
from tests.torture.concurrency.linearizability import Checker
from tests.torture.crash.live_copy import copy_live_directory

ACME = Scope.named("acme")
TTL_US = 60_000_000
TTL_SECS = 60
POLICY = Policy(max_attempts=3, base_us=10_000_000, factor=4, cap_us=3_600_000_000)
CONFIG = QueueConfig(durability="os", memtable_bytes=256 * 1024, max_attempts=3, block_cache_bytes=0)


class Timeline:
    """A queue, the histories of its jobs, and the bounds on its internal time."""

    def __init__(self, folder: Path, start_us: int) -> None:
        self.folder = folder
        self.crashes = 0
        self.clock = ManualClock(start_us)
        self.low_us = self.high_us = 0
        self.queue = Queue.open(self._path(), CONFIG, self.clock)
        self.recorder = Recorder(self.queue, count())
        self.newest_us = -1
        self.leases: list[JobRecord] = []
        self.failures: list[str] = []

    def jump(self, to_us: int) -> None:
        """Set the clock, clamped to the valid range."""
        self.clock.set_us(min(max(to_us, 0), MAX_TIME_US))

    def restart(self, how: str) -> None:
        """Reopen the queue after a clean close or, for "crash", from a copy taken while it was open."""
        old = self._path()
        if how == "crash":
            self.crashes += 1
            copy_live_directory(old, self._path())
        self.queue.close()
        self.queue = self.recorder.queue = Queue.open(self._path(), CONFIG, self.clock)
        self.low_us = max((job.created_at for job in self.queue.list(limit=1000)), default=0)

    def perform(self, name: str, rng: Random) -> None:
        """Run and check one operation. Its method returns False if there was no job to apply it to."""
        before = self.low_us, self.high_us
        self.low_us, self.high_us = max(self.low_us, self.clock()), max(self.high_us, self.clock())
        if not getattr(self, f"_{name}")(rng):
            self.low_us, self.high_us = before  # the queue did not read the clock

    def finish(self) -> list[str]:
        """Close the queue, check each job's history against the state machine, and return all failures."""
        last = next(self.recorder.logical_clock)
        for job in self.queue.list(limit=1000):
            entry = Entry(last, last, "get", "", 0, 0, observe(job))
            self.recorder.entries.setdefault(job.key[42:], []).append(entry)
        self.queue.close()
        checker = Checker(POLICY, self.recorder.passes)
        return [*self.failures, *(failure for failure in map(checker.check, self.recorder.entries.values()) if failure)]

    def _enqueue(self, rng: Random) -> bool:
        for job in self.recorder.enqueue(lambda: [self.queue.enqueue(ACME, "x") for _ in range(rng.randint(1, 3))]):
            if not self.newest_us < job.created_at and job.created_at < MAX_TIME_US:
                self.failures.append(f"created_at {job.created_at} is not after the previous job's {self.newest_us}")
            self.newest_us = job.created_at
            self._check_time(job)
        return True

    def _lease(self, rng: Random) -> bool:
        waiting = self.queue.list(ACME, state=JobState.PENDING, limit=1000)
        jobs = self.recorder.lease(
            lambda: self.queue.lease_next(ACME, worker_id="w", lease_ttl_secs=TTL_SECS), "w", TTL_US
        )
        ready = [job.created_at for job in waiting if (job.not_before or 0) <= self.low_us]
        if ready and (not jobs or jobs[0].created_at > ready[0]):
            created = [job.created_at for job in jobs]
            self.failures.append(f"leased {created}, but {ready} were ready at {self.low_us}")
        for job in jobs:
            self._check_time(job)
        self.leases += jobs
        return True

    def _reap(self, rng: Random) -> bool:
        bounds = iter((self.low_us, self.high_us))
        self.recorder.reap(lambda: next(bounds))
        for job in self.queue.list(state=JobState.LEASED, limit=1000):
            if (job.lease_deadline or 0) <= self.low_us:
                self.failures.append(f"a lease that expired at {job.lease_deadline} was not reaped at {self.low_us}")
        return True

    def _retry(self, rng: Random) -> bool:
        dead = self.queue.list(state=JobState.DEAD, limit=1000)
        if dead:
            job = rng.choice(dead)
            self._check_time(self.recorder.record("retry", job, lambda: self.queue.retry(ACME, job.job_id)))
        return bool(dead)

    def _extend(self, rng: Random) -> bool:
        return self._on_lease("extend", rng)

    def _checkpoint(self, rng: Random) -> bool:
        return self._on_lease("checkpoint", rng)

    def _stats(self, rng: Random) -> bool:
        return self._on_lease("stats", rng)

    def _complete(self, rng: Random) -> bool:
        return self._on_lease("complete", rng)

    def _complete_late(self, rng: Random) -> bool:
        return self._on_lease("complete late", rng)

    def _fail(self, rng: Random) -> bool:
        return self._on_lease("fail", rng)

    def _fail_permanently(self, rng: Random) -> bool:
        return self._on_lease("fail_permanently", rng)

    def _release(self, rng: Random) -> bool:
        return self._on_lease("release", rng)

    def _on_lease(self, operation: str, rng: Random) -> bool:
        if not self.leases:
            return False
        job, queue = rng.choice(self.leases[-6:]), self.queue
        lease = Lease(job.scope, job.job_id, "w", job.lease_generation)
        calls = {
            "extend": lambda: queue.extend(lease),
            "checkpoint": lambda: queue.checkpoint(lease, b"here"),
            "stats": lambda: queue.stats(lease, "line"),
            "complete": lambda: queue.complete(lease),
            "complete late": lambda: queue.complete(lease, late="accept_if_unclaimed"),
            "fail": lambda: queue.fail(lease, "error"),
            "fail_permanently": lambda: queue.fail(lease, "error", retryable=False),
            "release": lambda: queue.release(lease),
        }
        self._check_time(self.recorder.record(operation, job, calls[operation], "w", lease.lease_generation, TTL_US))
        return True

    def _check_time(self, job: JobRecord | None) -> None:
        """The newest event must lie within the bounds, plus 1 us per job for breaking ties in created_at."""
        if job is None:
            return
        at_us = observe(job).at
        upper_us = max(self.high_us, self.newest_us)
        if not self.low_us <= at_us <= upper_us + len(self.recorder.entries):
            self.failures.append(f"event at {at_us}, but the queue's time was between {self.low_us} and {upper_us}")

    def _path(self) -> Path:
        return self.folder / f"queue{self.crashes}"
