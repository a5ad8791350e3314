"""Summarize active workers from their leased jobs. Lane data is available only from the workers themselves."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from typing import NamedTuple

from telha_queue.job import JobRecord


class LeaseHolder(NamedTuple):
    """A worker and the leases that it holds."""

    worker_id: str
    jobs: int
    kinds: Counter[str]
    first_us: int
    """Start of the oldest lease."""
    ends_us: int
    """Earliest lease deadline."""


def holders_of(leased: Iterable[JobRecord]) -> list[LeaseHolder]:
    """Group leased jobs by worker, busiest worker first."""
    by_worker: dict[str, list[JobRecord]] = {}
    for job in leased:
        by_worker.setdefault(job.worker_id or "", []).append(job)
    holders = [
        LeaseHolder(
            worker_id,
            len(jobs),
            Counter(job.kind for job in jobs),
            min(map(leased_at, jobs)),
            min(job.lease_deadline or 0 for job in jobs),
        )
        for worker_id, jobs in by_worker.items()
    ]
    return sorted(holders, key=lambda holder: (-holder.jobs, holder.worker_id))


def leased_at(job: JobRecord) -> int:
    """Return the start of the job's latest lease, in microseconds since the epoch."""
    return next((event.at for event in reversed(job.events) if event.transition == "leased"), job.created_at)
