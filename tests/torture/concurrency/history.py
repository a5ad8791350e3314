"""Records the calls that concurrent threads make on each job, and their results.

Each call takes a logical timestamp before and after, from a counter shared by all threads. That establishes whether two
calls overlapped, or which came first.
"""

from __future__ import annotations

from collections.abc import Callable
from itertools import count
from typing import NamedTuple

from telha_queue import JobRecord, Queue
from telha_queue.errors import InvalidTransition, LeaseConflict
from telha_queue.job import ReapReport


class Observation(NamedTuple):
    """The job state in a returned record."""

    state: int
    generation: int
    worker: str | None
    attempts: int
    crashes: int
    dead_reason: str | None
    deadline: int | None
    not_before: int | None
    events: int
    at: int
    """The time of the newest event, which is when the operation took effect."""


class Rejection(NamedTuple):
    """The job state in a rejection. `held` is the job's generation, if the error reports one."""

    state: int
    held: int | None


class Entry(NamedTuple):
    """One call as its caller saw it."""

    start: int
    end: int
    operation: str
    worker: str
    """The worker id passed to the call, or an empty string."""
    generation: int
    ttl_us: int
    result: Observation | Rejection

    def describe(self) -> str:
        caller = f" by {self.worker}, generation {self.generation}" if self.worker else ""
        return f"[{self.start}, {self.end}] {self.operation}{caller}: {self.result}"


class ReaperPass(NamedTuple):
    """One reaper pass: its logical start and end, the clock before and after, and how many leases it reaped."""

    start: int
    end: int
    low_us: int
    high_us: int
    reaped: int


class Recorder:
    """Records the calls of one thread. All recorders of a run share `logical_clock`."""

    def __init__(self, queue: Queue, logical_clock: count[int]) -> None:
        self.queue = queue
        self.logical_clock = logical_clock
        self.entries: dict[bytes, list[Entry]] = {}
        self.passes: list[ReaperPass] = []
        self.acknowledged = 0

    def lease(
        self, call: Callable[[], JobRecord | list[JobRecord] | None], worker: str, ttl_us: int
    ) -> list[JobRecord]:
        """Record a lease call and return the leased jobs."""
        start = next(self.logical_clock)
        result = call()
        end = next(self.logical_clock)
        jobs = result if isinstance(result, list) else [] if result is None else [result]
        for job in jobs:
            self._append(job.key[42:], Entry(start, end, "lease", worker, job.lease_generation, ttl_us, observe(job)))
        self.acknowledged += 1
        return jobs

    def record(
        self,
        operation: str,
        job: JobRecord,
        call: Callable[[], JobRecord],
        worker: str = "",
        generation: int = 0,
        ttl_us: int = 0,
    ) -> JobRecord | None:
        """Record a call on one job. Return the updated job, or None if the call was rejected."""
        result: Observation | Rejection
        start = next(self.logical_clock)
        try:
            after = call()
        except LeaseConflict as error:
            result, after = Rejection(error.state, error.held), None
        except InvalidTransition as error:
            result, after = Rejection(error.state, None), None
        end = next(self.logical_clock)
        if after is not None:
            result = observe(after)
            self.acknowledged += 1
        self._append(job.key[42:], Entry(start, end, operation, worker, generation, ttl_us, result))
        return after

    def enqueue(self, call: Callable[[], list[JobRecord]]) -> list[JobRecord]:
        """Record an enqueue call and return the new jobs."""
        start = next(self.logical_clock)
        jobs = call()
        end = next(self.logical_clock)
        for job in jobs:
            self._append(job.key[42:], Entry(start, end, "enqueue", "", 0, 0, observe(job)))
        self.acknowledged += 1
        return jobs

    def reap(self, clock: Callable[[], int]) -> ReapReport:
        """Run and record a reaper pass. Only one thread of a run may call this."""
        low_us, start = clock(), next(self.logical_clock)
        report = self.queue.reap_expired()
        self.passes.append(ReaperPass(start, next(self.logical_clock), low_us, clock(), report.reclaimed + report.dead))
        self.acknowledged += 1
        return report

    def _append(self, job_id: bytes, entry: Entry) -> None:
        self.entries.setdefault(job_id, []).append(entry)


def observe(job: JobRecord) -> Observation:
    last = job.events[-1]
    return Observation(
        int(job.state),
        job.lease_generation,
        job.worker_id,
        job.attempts,
        job.crashes,
        job.dead_reason,
        job.lease_deadline,
        job.not_before,
        len(job.events) + job.events_dropped,
        last.at if last.last_at is None else last.last_at,
    )


def merge_histories(recorders: list[Recorder]) -> dict[bytes, list[Entry]]:
    """Combine the recorders into one history per job id, sorted by start."""
    histories: dict[bytes, list[Entry]] = {}
    for recorder in recorders:
        for job_id, entries in recorder.entries.items():
            histories.setdefault(job_id, []).extend(entries)
    for entries in histories.values():
        entries.sort()
    return histories
