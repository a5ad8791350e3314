"""`Queue.check_leases`, derived from the stored jobs."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from telha_queue._internal._facade import LeaseToken
from telha_queue.errors import CorruptRecord, JobNotFound
from telha_queue.job import JobRecord, LeaseStatus

LEASE_ENDS = frozenset(["completed", "failed", "released", "reaped", "restored", "dead", "cancelled"])
"""The events that end a lease."""

Read = Callable[[bytes | None, bytes], JobRecord]
"""Looks up a job by its scope, if known, and its id."""


def read_statuses(read: Read, tokens: Sequence[LeaseToken]) -> list[LeaseStatus]:
    """Return the status of each lease."""
    by_job: dict[tuple[bytes | None, bytes], list[int]] = {}
    for index, token in enumerate(tokens):
        by_job.setdefault((token.scope, token.job_id), []).append(index)
    statuses: dict[int, LeaseStatus] = {}
    for indexes in by_job.values():  # each record is read once, and only one is in memory
        statuses.update(zip(indexes, _of_one_job(read, [tokens[index] for index in indexes]), strict=True))
    return [statuses[index] for index in range(len(tokens))]


def status_of(token: LeaseToken, job: JobRecord) -> LeaseStatus:
    """Return the status of a lease, which the trail shows even if the job has since been retried and leased again."""
    later_leases = job.lease_generation - token.lease_generation
    if not later_leases and job.worker_id == token.worker_id:
        return "held"
    end = None
    for event in reversed(job.events):
        if event.transition in LEASE_ENDS:
            end = event.transition
        elif event.transition == "leased":
            if not later_leases:
                return "cancelled" if end == "cancelled" and event.detail == token.worker_id else "lost"
            later_leases -= 1
            end = None
    # The start of a long lease may have been trimmed from the trail.
    return "cancelled" if end == "cancelled" and job.events_dropped and not later_leases else "lost"


def _of_one_job(read: Read, tokens: list[LeaseToken]) -> list[LeaseStatus]:
    """Return the statuses of leases on one job."""
    try:
        job = read(tokens[0].scope, tokens[0].job_id)
    except JobNotFound:
        return ["missing"] * len(tokens)
    except CorruptRecord:
        return ["lost"] * len(tokens)
    return [status_of(token, job) for token in tokens]
