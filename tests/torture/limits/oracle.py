"""The rules of limits, computed from a plain list of jobs. It shares no code with the engines."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from typing import NamedTuple

from telha_queue import Exact, JobRecord, JobState, Queue, Scope
from telha_queue.config import CONTROL_KINDS
from telha_queue.scope import SCOPE_BYTES


def matches(job: JobRecord, scope: Scope | None, kinds: str | None) -> bool:
    has_kind = job.kind == kinds if isinstance(kinds, Exact) else job.kind.startswith(kinds or "")
    return has_kind and (scope is None or job.key.startswith(scope.key))


class Limit(NamedTuple):
    """The arguments of `Queue.set_limit`."""

    by: str
    scope: Scope | None = None
    kinds: str | None = None
    running: int | None = None
    rate: tuple[int, float] | None = None
    ordered: bool = False
    waiting: int | None = None

    def key(self, job: JobRecord) -> object:
        """Return what the job counts against when it runs, or None if it is exempt."""
        return None if job.kind in CONTROL_KINDS else self.backlog_key(job)

    def backlog_key(self, job: JobRecord) -> object:
        """Return what the job counts against while it waits, or None if it is exempt."""
        if not matches(job, self.scope, self.kinds):
            return None
        scope = job.key[:SCOPE_BYTES]  # much faster than `job.scope`
        return {"group": job.group and (scope, job.group), "scope": scope, "kind": job.kind, "all": 1}[self.by]

    def peers(self, job: JobRecord, jobs: Iterable[JobRecord]) -> list[JobRecord]:
        key = self.key(job)
        return [other for other in jobs if self.key(other) == key]


class Oracle:
    """The state that decides which jobs may be created and leased."""

    def __init__(self, limits: dict[str, Limit]) -> None:
        self.limits = limits
        self.starts: dict[str, list[tuple[int, JobRecord]]] = defaultdict(list)
        self.paused: set[Scope] = set()
        self.pending: list[JobRecord] = []
        self.leased: list[JobRecord] = []
        self.cancelled: list[tuple[int, JobRecord]] = []
        """The end of the reservation and the record of each cancelled lease whose outcome is unreported."""
        self.now_us = 0

    def load(self, queue: Queue) -> None:
        """Read the time and the unfinished jobs. A job that is reaped meanwhile appears twice instead of never."""
        self.now_us = queue.now_us()
        self.leased = list(queue.list(state=JobState.LEASED, limit=1000))
        pending = queue.list(state=JobState.PENDING, limit=1000)
        self.pending = sorted(pending, key=lambda job: (job.priority, job.created_at))

    def lease(self, job: JobRecord, at_us: int) -> None:
        self.pending = [other for other in self.pending if other.job_id != job.job_id]
        self.leased.append(job)
        for name, limit in self.limits.items():
            if limit.rate and limit.key(job):
                self.starts[name].append((at_us, job))

    def cancel(self, job: JobRecord) -> None:
        if job.state == JobState.LEASED and any(limit.running and limit.key(job) for limit in self.limits.values()):
            self.cancelled.append((max(job.lease_deadline, self.now_us + job.lease_ttl_us), job))

    def blockers(self, job: JobRecord) -> list[str]:
        """Return the rules that forbid leasing a job now."""
        found = []
        running = self.leased + [other for end_us, other in self.cancelled if end_us > self.now_us]
        for name, limit in self.limits.items():
            if not limit.key(job):
                continue
            if limit.running and len(limit.peers(job, running)) >= limit.running:
                found.append(f"{name}: running")
            if limit.rate:
                since_us = self.now_us - round(limit.rate[1] * 1e6)
                recent = (other for at_us, other in self.starts[name] if at_us > since_us)
                if len(limit.peers(job, recent)) >= limit.rate[0]:
                    found.append(f"{name}: rate")
            if limit.ordered:
                retried = limit.peers(job, (other for other in self.pending if other.lease_generation))
                if retried and retried[0].job_id != job.job_id:
                    found.append(f"{name}: ordered")
        return found

    def is_full(self, job: JobRecord, pending: list[JobRecord]) -> bool:
        """Return whether a backlog limit forbids adding the job to `pending`."""
        keys = ((limit, key) for limit in self.limits.values() if limit.waiting and (key := limit.backlog_key(job)))
        return any(sum(limit.backlog_key(other) == key for other in pending) >= limit.waiting for limit, key in keys)

    def is_due(self, job: JobRecord) -> bool:
        """Return whether the job could be leased if there were no limits."""
        is_in_time = (job.not_before or 0) <= self.now_us < (job.expires_at or 2**63)
        return is_in_time and not job.waits_for and not any(matches(job, scope, None) for scope in self.paused)

    def eligible(self, scope: Scope | None = None, kinds: str | None = None) -> list[JobRecord]:
        """Return the jobs of which any one may be leased now, in lease order."""
        return [
            job for job in self.pending if matches(job, scope, kinds) and self.is_due(job) and not self.blockers(job)
        ]

    def ready(self, scope: Scope | None, kinds: str | None) -> list[JobRecord]:
        """Return the jobs that an unbounded lease in priority order would take."""
        trial = Oracle(self.limits)
        trial.now_us, trial.pending, trial.leased = self.now_us, self.pending, list(self.leased)
        trial.cancelled = self.cancelled
        trial.starts.update({name: list(starts) for name, starts in self.starts.items()})
        for job in self.eligible(scope, kinds):
            if not trial.blockers(job):
                trial.lease(job, self.now_us)
        return trial.leased[len(self.leased) :]


def describe(job: JobRecord) -> str:
    return f"#{job.payload.decode()}({job.scope.name} {job.kind} {job.group} p{job.priority})"
