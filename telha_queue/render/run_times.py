"""Estimates each kind's run time and share of the workers' time, from the event trails of a sample of jobs.

A trail shows how long a job was leased, which can be longer than it had a slot. The jobs of a batch share one slot,
and a prefetched job waits for one. The concurrency that a worker announces corrects for both.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from heapq import heappop, heappush
from math import inf
from typing import NamedTuple

from telha_queue.errors import UnsupportedByEngine
from telha_queue.job import FINISHED_STATES, JobRecord, JobState, listed_at
from telha_queue.render.control_jobs import INTERNAL_KINDS
from telha_queue.render.source import Source
from telha_queue.render.text import duration, plural
from telha_queue.render.workers import leased_at
from telha_queue.reports import WorkerInfo
from telha_queue.scope import Scope
from telha_queue.search import JobFilter

SAMPLED_JOBS = {JobState.LEASED: 500, JobState.PENDING: 200, JobState.DEAD: 200, JobState.COMPLETED: 900}
"""How many of the newest jobs are read. In this order, a job that finishes meanwhile is found."""
_MAX_PERIOD_US = 3600 * 1_000_000
_DEFAULT_CONCURRENCY = 16
"""That of `Worker`. It identifies the batches of a worker that is no longer listed."""
_OUTCOME_EVENTS = ("completed", "failed", "dead", "released", "cancelled")


class KindTime(NamedTuple):
    """The time that one kind has taken."""

    kind: str
    share: float
    """Its fraction of the time that slots were in use."""
    mean_us: int | None
    """The mean of the attempts and resumptions that have ended, if any. A batch's time is divided among its jobs."""

    @property
    def mean_label(self) -> str:
        """The mean as text."""
        return "still running" if self.mean_us is None else duration(self.mean_us)

    @property
    def share_label(self) -> str:
        """The share as a percentage."""
        return "<1%" if 0 < self.share < 0.01 else f"{self.share:.0%}"


class RunTimes(NamedTuple):
    """The kinds that have run in a period, largest share first."""

    kinds: list[KindTime]
    runs: int
    since_us: int

    def summary(self, now_us: int) -> str:
        """Say what was sampled."""
        period = duration(max(now_us - self.since_us, 0))
        return f"Estimated from the leases of the newest jobs: {plural(self.runs, 'run')} in the last {period}."


class _Run(NamedTuple):
    """One lease, or those of a batch. The order of the fields is that in which a worker starts them."""

    start_us: int
    end_us: int
    kind: str
    worker_id: str
    outcome: str
    """The event that ended it. Empty if it goes on."""
    jobs: int = 1


def run_times(queue: Source, scope: Scope | None, workers: Iterable[WorkerInfo]) -> RunTimes | None:
    """Estimate the times of a scope, or of all scopes. Returns None if no job has run, or the server is too old.

    The period starts an hour before the latest run, or later if the sample does not reach that far back.
    """
    try:
        pages = {state: queue.search(JobFilter(scope, state), limit=limit) for state, limit in SAMPLED_JOBS.items()}
    except UnsupportedByEngine:
        return None
    now_us = queue.now_us()
    jobs = {job.job_id: job for page in pages.values() for job in page.jobs if job.kind not in INTERNAL_KINDS}
    if not (leases := [run for job in jobs.values() for run in _leases(job, now_us)]):
        return None
    since_us = max(
        min(run.start_us for run in leases),
        max(run.end_us for run in leases) - _MAX_PERIOD_US,
        *(_covered_since(pages[state].jobs) for state in FINISHED_STATES if pages[state].after is not None),
    )
    slots = {worker.worker_id: worker.concurrency for worker in workers}
    runs = [run for run in _in_slots(_merge_batches(leases, slots), slots) if run.end_us >= since_us]
    return RunTimes(_by_kind(runs, since_us), sum(run.jobs for run in runs), since_us) if runs else None


def _leases(job: JobRecord, now_us: int) -> Iterator[_Run]:
    """Omit the leases that have expired, because the time at which their worker stopped is unknown."""
    lease = None
    for event in job.events:
        if event.transition == "leased":
            lease = event
        elif lease is not None and event.transition in _OUTCOME_EVENTS:
            if event.detail != f"lease of {lease.detail} expired":
                yield _Run(lease.at, max(event.at, lease.at), job.kind, lease.detail or "", event.transition)
            lease = None
        elif event.transition in ("reaped", "restored"):
            lease = None
    if lease is not None and (job.lease_deadline or 0) >= now_us:
        yield _Run(lease.at, max(now_us, lease.at), job.kind, lease.detail or "", "")


def _covered_since(newest: list[JobRecord]) -> int:
    """Return the time since which a full sample has all the runs of its state.

    Jobs that were cancelled or expired before they ran say nothing about that. If all the others ran together, the
    period starts with them, so that it is not empty.
    """
    if not (ran := [job for job in newest if job.lease_generation]):
        return 0
    return min(listed_at(ran[-1]), max(map(leased_at, ran)))


def _merge_batches(leases: list[_Run], slots: dict[str, int]) -> Iterator[_Run]:
    """A kind runs in batches if one write has completed more of its jobs than their worker has slots."""
    together: defaultdict[tuple[str, str, int], list[_Run]] = defaultdict(list)
    for run in leases:
        together[run.kind, run.worker_id, run.end_us].append(run)
    batch_kinds = {
        kind
        for (kind, worker_id, _), runs in together.items()
        if sum(run.outcome == "completed" for run in runs) > slots.get(worker_id, _DEFAULT_CONCURRENCY)
    }
    for (kind, _, _), runs in together.items():
        yield from [min(runs)._replace(jobs=len(runs))] if kind in batch_kinds else runs


def _in_slots(runs: Iterable[_Run], slots: dict[str, int]) -> Iterator[_Run]:
    """Start each run only once its worker has a free slot."""
    ends_us: defaultdict[str, list[int]] = defaultdict(list)  # a heap of the runs that hold each worker's slots
    for run in sorted(runs):
        taken = ends_us[run.worker_id]
        free_at_us = heappop(taken) if len(taken) >= slots.get(run.worker_id, inf) else 0
        heappush(taken, max(run.end_us, free_at_us))
        yield run._replace(start_us=min(free_at_us, run.end_us)) if free_at_us > run.start_us else run


def _by_kind(runs: list[_Run], since_us: int) -> list[KindTime]:
    """Only the part of a run within the period counts toward a share, but all of it toward the mean."""
    busy_us: Counter[str] = Counter()
    ended_us: Counter[str] = Counter()
    ended_jobs: Counter[str] = Counter()
    for run in runs:
        busy_us[run.kind] += run.end_us - max(run.start_us, since_us)
        if run.outcome:
            ended_us[run.kind] += run.end_us - run.start_us
            ended_jobs[run.kind] += run.jobs
    total_us = busy_us.total() or 1
    kinds = (
        KindTime(kind, us / total_us, ended_us[kind] // ended_jobs[kind] if ended_jobs[kind] else None)
        for kind, us in busy_us.items()
    )
    return sorted(kinds, key=lambda each: (-each.share, each.kind))
