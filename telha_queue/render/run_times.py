"""Estimates each kind's run time and share of the workers' time, from the event trails of a sample of jobs.

A trail shows how long a job was leased, which can be longer than it had a slot. The jobs of a batch share one slot,
and a prefetched job waits for one. The batch sizes and the concurrency that workers announce correct for both.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from heapq import heappop, heappush
from math import inf
from typing import NamedTuple

from telha_queue.config import MAX_BATCH_JOBS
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
    may_repeat_batches: bool
    """Whether jobs have ended together, and no worker is listed that could say whether they were a batch."""

    def summary(self, now_us: int) -> str:
        """Say what was sampled."""
        period = duration(max(now_us - self.since_us, 0))
        text = f"Estimated from the leases of the newest jobs: {plural(self.runs, 'run')} in the last {period}."
        return f"{text} Without its worker, a batch may count once per job." if self.may_repeat_batches else text


class _Run(NamedTuple):
    """One lease, or those of a batch. The order of the fields is that in which a worker starts them."""

    start_us: int
    end_us: int
    kind: str
    worker_id: str
    outcome: str
    """The event that ended it. Empty if it goes on."""
    is_first: bool
    """Whether the job had not been leased before."""
    jobs: int = 1


def run_times(queue: Source, scope: Scope | None, workers: Iterable[WorkerInfo]) -> RunTimes | None:
    """Estimate the times of a scope, or of all scopes. Returns None if no job has run.

    The period starts an hour before the latest run, or later if the sample does not reach that far back.
    """
    pages = {state: queue.search(JobFilter(scope, state), limit=limit) for state, limit in SAMPLED_JOBS.items()}
    now_us = queue.now_us()
    jobs = {job.job_id: job for page in pages.values() for job in page.jobs if job.kind not in INTERNAL_KINDS}
    if not (leases := [run for job in jobs.values() for run in _leases(job, now_us)]):
        return None
    since_us = max(
        min(run.start_us for run in leases),
        max(run.end_us for run in leases) - _MAX_PERIOD_US,
        *(_covered_since(pages[state].jobs) for state in FINISHED_STATES if pages[state].after is not None),
    )
    listed = list(workers)
    slots = {worker.worker_id: worker.concurrency for worker in listed}
    sizes, doubtful = _batch_sizes(leases, listed)
    runs = [run for run in _in_slots(_merge_batches(leases, sizes), slots) if run.end_us >= since_us]
    has_doubt = any(run.kind in doubtful for run in runs)
    return RunTimes(_by_kind(runs, since_us), sum(run.jobs for run in runs), since_us, has_doubt) if runs else None


def _leases(job: JobRecord, now_us: int) -> Iterator[_Run]:
    """Omit the leases that have expired, because the time at which their worker stopped is unknown."""
    lease = None
    events = job.events
    first = next((event for event in events if event.transition == "leased"), None)
    for event in events:
        if event.transition == "leased":
            lease = event
        elif lease is not None and event.transition in _OUTCOME_EVENTS:
            if event.detail != f"lease of {lease.detail} expired":
                yield _Run(
                    lease.at, max(event.at, lease.at), job.kind, lease.detail or "", event.transition, lease is first
                )
            lease = None
        elif event.transition in ("reaped", "restored"):
            lease = None
    if lease is not None and (job.lease_deadline or 0) >= now_us:
        yield _Run(lease.at, max(now_us, lease.at), job.kind, lease.detail or "", "", lease is first)


def _covered_since(newest: list[JobRecord]) -> int:
    """Return the time since which a full sample has all the runs of its state.

    Jobs that were cancelled or expired before they ran say nothing about that. If all the others ran together, the
    period starts with them, so that it is not empty.
    """
    if not (ran := [job for job in newest if job.lease_generation]):
        return 0
    return min(listed_at(ran[-1]), max(map(leased_at, ran)))


def _batch_sizes(leases: list[_Run], workers: list[WorkerInfo]) -> tuple[dict[str, int], set[str]]:
    """Return the batch size of each kind that runs in batches, and the kinds for which that is in doubt.

    Where no worker announces a size, because it has stopped, the only evidence is a write
    that completed more jobs than their worker has slots.
    """
    slots = {worker.worker_id: worker.concurrency for worker in workers}
    writes = Counter((run.kind, run.worker_id, run.end_us) for run in leases if run.outcome == "completed")
    sizes = {
        kind: MAX_BATCH_JOBS
        for (kind, worker_id, _), jobs in writes.items()
        if jobs > slots.get(worker_id, _DEFAULT_CONCURRENCY)
    }
    sizes |= dict(sorted(pair for worker in workers for pair in worker.batch_sizes))  # the largest of each kind
    shared_writes = {kind for (kind, _, _), jobs in writes.items() if jobs > 1 and kind not in sizes}
    return sizes, {kind for kind in shared_writes if not any(worker.serves(kind) for worker in workers)}


def _merge_batches(leases: list[_Run], sizes: dict[str, int]) -> list[_Run]:
    """Make one run of each batch.

    A batch's outcomes can take several writes, so parts that were leased together are joined if they fit. Retries are
    not, because those that are leased together form several smaller batches.
    """
    runs = [run for run in leases if run.kind not in sizes]
    leased_with: dict[tuple[str, str, int], int] = {}  # the index in `runs` of the latest batch with such a lease
    for part in _ended_together([run for run in leases if run.kind in sizes], sizes):
        batch = part[0]._replace(jobs=len(part))
        keys = [(run.kind, run.worker_id, run.start_us) for run in part if run.is_first]
        earlier = (leased_with[key] for key in keys if key in leased_with)
        index = next((index for index in earlier if runs[index].jobs + batch.jobs <= sizes[batch.kind]), len(runs))
        if index == len(runs):
            runs.append(batch)
        else:
            start_us, jobs = min(runs[index].start_us, batch.start_us), runs[index].jobs + batch.jobs
            runs[index] = batch._replace(start_us=start_us, jobs=jobs)
        leased_with |= dict.fromkeys(keys, index)
    return runs


def _ended_together(leases: list[_Run], sizes: dict[str, int]) -> Iterator[list[_Run]]:
    """Yield the runs that each write has ended, in the order of the writes, and at most a batch at a time."""
    writes: defaultdict[tuple[int, str, str], list[_Run]] = defaultdict(list)
    for run in sorted(leases):
        writes[run.end_us, run.kind, run.worker_id].append(run)
    for (_, kind, _), runs in sorted(writes.items()):
        yield from (runs[first : first + sizes[kind]] for first in range(0, len(runs), sizes[kind]))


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
