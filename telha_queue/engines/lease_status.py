"""`Queue.check_leases`, derived from the stored jobs."""

from __future__ import annotations

from collections.abc import Sequence

from telha_queue.engines.interface import Engine, LeaseToken
from telha_queue.engines.optional import checks_leases
from telha_queue.errors import CorruptRecord, JobNotFound
from telha_queue.job import JobRecord, LeaseStatus

_LEASE_ENDS = frozenset(["completed", "failed", "released", "reaped", "restored", "dead", "cancelled"])


def check_leases(engine: Engine, tokens: Sequence[LeaseToken]) -> list[LeaseStatus]:
    """Return the status of each lease, in one call if the jobs are in another process."""
    if tokens and checks_leases(engine):
        return engine.check_leases(tokens)
    by_job: dict[tuple[bytes | None, bytes], list[int]] = {}
    for index, token in enumerate(tokens):
        by_job.setdefault((token.scope, token.job_id), []).append(index)
    statuses: dict[int, LeaseStatus] = {}
    for indexes in by_job.values():  # each record is read once, and only one is in memory
        statuses.update(zip(indexes, _read_statuses(engine, [tokens[index] for index in indexes]), strict=True))
    return [statuses[index] for index in range(len(tokens))]


def status_of(token: LeaseToken, job: JobRecord) -> LeaseStatus:
    """Return the status of a lease, which the trail shows even if the job has since been retried and leased again."""
    later_leases = job.lease_generation - token.lease_generation
    if not later_leases and job.worker_id == token.worker_id:
        return "held"
    end = None
    for event in reversed(job.events):
        if event.transition in _LEASE_ENDS:
            end = event.transition
        elif event.transition == "leased":
            if not later_leases:
                return "cancelled" if end == "cancelled" and event.detail == token.worker_id else "lost"
            later_leases -= 1
            end = None
    # The start of a long lease may have been trimmed from the trail.
    return "cancelled" if end == "cancelled" and job.events_dropped and not later_leases else "lost"


def _read_statuses(engine: Engine, tokens: list[LeaseToken]) -> list[LeaseStatus]:
    """Return the statuses of leases on one job."""
    scope, job_id = tokens[0].scope, tokens[0].job_id
    try:
        job = engine.find(job_id) if scope is None else engine.get(scope, job_id)
    except JobNotFound:
        return ["missing"] * len(tokens)
    except CorruptRecord:
        return ["lost"] * len(tokens)
    return [status_of(token, job) for token in tokens]
