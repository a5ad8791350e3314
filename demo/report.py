"""Print the demo's final report and verify its results."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from datetime import datetime
from textwrap import fill
from typing import NamedTuple
from uuid import UUID

from work import Ingestion

from telha_queue import JobRecord, JobState, Queue, build_info
from telha_queue.errors import LeaseConflict

PAGE_JOBS = 1000
LINE_CHARS = 100
STATES = [JobState.PENDING, JobState.LEASED, JobState.COMPLETED, JobState.DEAD]


class RunResult(NamedTuple):
    """Observations that the main thread collects during a run."""

    files: int
    secs: float
    handler_cpu_secs: float
    abandoned: list[JobRecord]
    """The leases of the worker that crashed."""
    conflict: LeaseConflict | None
    """The error raised when that worker tried to use a stale lease."""
    corrupt_job_id: UUID
    """The ID of the corrupt file's job."""
    dead: list[JobRecord]
    """The dead jobs that were retried."""


class Report:
    """Reads every job on construction, so it remains usable after the queue is closed."""

    def __init__(self, queue: Queue, result: RunResult, work: Ingestion) -> None:
        self._result = result
        self._work = work
        self._names = {scope: str(scope) for scope in queue.scopes()}  # scopes() includes the stored names
        self._counts = {name: queue.counts(scope) for scope, name in self._names.items()}
        self._jobs = {job.job_id: job for job in iter_jobs(queue)}
        self._events = Counter(event.transition for job in self._jobs.values() for event in job.events)
        self._kinds = Counter(job.kind.partition(":")[0] for job in self._jobs.values())
        self._reclaim_count = sum(self._was_reclaimed(lease) for lease in result.abandoned)

    @property
    def jobs(self) -> list[JobRecord]:
        return list(self._jobs.values())

    def print_costs(self, queue_secs_per_job: float) -> None:
        """Print the elapsed time, the cost per job of the handlers and of the queue, and the RocksDB build."""
        result, jobs, build = self._result, len(self._jobs), build_info()
        print(
            f"\n{jobs:,} jobs in {result.secs:.1f} s, including the waits for retries and lease expiry."
            f"\n  Handlers: {result.handler_cpu_secs / jobs * 1e6:7,.0f} µs of CPU time per job"
            f"\n  Queue:    {queue_secs_per_job * 1e6:7,.0f} µs per job to enqueue, lease and complete"
            f" ({1 / queue_secs_per_job:,.0f} jobs/s)"
            "\nThe queue was timed by replaying the same jobs on one thread, without handlers."
            f"\nBuild: {build['rocksdb_mode']} RocksDB {build['rocksdb']}."
        )
        if build["rocksdb_mode"] == "system":
            print("The bundled RocksDB is up to twice as fast: make rocksdb demo (about 4 minutes, once).")

    def print_summary(self) -> None:
        """Print ingestion totals, job counts per scope and event counts."""
        digests = self._work.digests.values()
        characters, words = sum(digest.characters for digest in digests), sum(digest.words for digest in digests)
        chunks = [chunk for digest in digests for chunk in digest.chunks]
        print(
            f"\nRead {characters / 1e6:,.1f} million characters."
            f"\n{words:,} words in {len(chunks):,} chunks, {len(set(chunks)):,} of them distinct;"
            f" {len(self._work.vectors):,} vectors in {len(self._work.batch_sizes):,} batches"
            f" of up to {max(self._work.batch_sizes, default=0)}.\n"
        )
        print(" " * 10 + "".join(f"{state.name.lower():>11}" for state in STATES))
        for name, counts in self._counts.items():
            print(f"  {name:8}" + "".join(f"{counts[state]:11,}" for state in STATES))
        event_counts = ", ".join(f"{count:,} {transition}" for transition, count in self._events.most_common())
        print("\n" + fill(f"Events: {event_counts}.", LINE_CHARS))

    def print_crash(self) -> None:
        """Print how the queue recovered from the worker crash."""
        abandoned, conflict = self._result.abandoned, self._result.conflict
        print(
            f"\n{abandoned[0].worker_id} died with {len(abandoned)} leases;"
            f" {self._reclaim_count} were reclaimed by the reaper and completed by other workers."
        )
        if conflict is not None:
            print(f"Its later attempt to complete one of those jobs was rejected:\n  LeaseConflict: {conflict}")

    def print_event_trail(self) -> None:
        """Print the events of the corrupt file's job, each with the time since the previous event."""
        job = self._jobs[self._result.corrupt_job_id]
        print(f"\nEvent trail of job {job.job_id}, {job.kind} in {self._names[job.scope]}:")
        previous_at = job.events[0].at
        for event in job.events:
            at = datetime.fromtimestamp(event.at / 1e6)
            since = f"{(event.at - previous_at) / 1e6:+9.4f} s"
            step = f"  {at:%H:%M:%S.%f} {since}  {event.transition:10} {event.detail or ''}".rstrip()
            print(step if len(step) <= LINE_CHARS else step[: LINE_CHARS - 1] + "…")
            previous_at = event.at

    def failed_checks(self) -> list[str]:
        """Return a description of each check that failed."""
        result, files, jobs = self._result, self._result.files, len(self._jobs)
        completed = sum(counts[JobState.COMPLETED] for counts in self._counts.values())
        dead_jobs = ", ".join(f"{job.kind} {job.job_id}" for job in result.dead) or "none"
        checks = {
            f"expected {jobs:,} completed jobs, got {completed:,}": completed == jobs,
            f"expected {files:,} ingest jobs, got {self._kinds['ingest']:,}": self._kinds["ingest"] == files,
            f"expected {files:,} embed jobs, got {self._kinds['embed']:,}": self._kinds["embed"] == files,
            f"expected {files:,} vectors, got {len(self._work.vectors):,}": len(self._work.vectors) == files,
            f"expected {jobs:,} completions, got {self._events['completed']:,}": self._events["completed"] == jobs,
            f"only {self._reclaim_count} abandoned leases were reclaimed": self._reclaim_count == len(result.abandoned),
            "the stale lease was not rejected": result.conflict is not None,
            f"expected only the corrupt file's job to die, got {dead_jobs}": (
                [job.job_id for job in result.dead] == [result.corrupt_job_id]
            ),
        }
        return [message for message, ok in checks.items() if not ok]

    def _was_reclaimed(self, lease: JobRecord) -> bool:
        """Return whether the lease was reaped and a later lease completed the job."""
        job = self._jobs[lease.job_id]
        was_reaped = any(event.transition == "reaped" for event in job.events)
        return was_reaped and job.state == JobState.COMPLETED and job.lease_generation > lease.lease_generation


def iter_jobs(queue: Queue) -> Iterator[JobRecord]:
    """Yield all jobs in all scopes, fetching one page at a time."""
    page = queue.list(limit=PAGE_JOBS)
    while page:
        yield from page
        page = queue.list(limit=PAGE_JOBS, after=page[-1])
