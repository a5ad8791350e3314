"""Who is at work: workers as the jobs that they hold tell of them. Their lanes are known to themselves alone."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from typing import NamedTuple

from telha_queue.job import JobRecord


class Holder(NamedTuple):
    """Somebody who holds leases."""

    worker_id: str
    jobs: int
    kinds: Counter[str]
    first_us: int
    """When the oldest of them was leased."""
    ends_us: int
    """When the lease ends that ends first."""


def holders_of(leased: Iterable[JobRecord]) -> list[Holder]:
    """Whoever holds these jobs, the one with most of them first."""
    held: dict[str, list[JobRecord]] = {}
    for job in leased:
        held.setdefault(job.worker_id or "", []).append(job)
    holders = [
        Holder(
            worker_id,
            len(jobs),
            Counter(job.kind for job in jobs),
            min(map(leased_at, jobs)),
            min(job.lease_deadline or 0 for job in jobs),
        )
        for worker_id, jobs in held.items()
    ]
    return sorted(holders, key=lambda holder: (-holder.jobs, holder.worker_id))


def leased_at(job: JobRecord) -> int:
    """When its latest lease began, µs."""
    return next((event.at for event in reversed(job.events) if event.transition == "leased"), job.created_at)
