"""How a server or a directory's owner finds the leases of one worker."""

from __future__ import annotations

from telha_queue._internal._facade import token
from telha_queue.engines.interface import Engine, LeaseToken
from telha_queue.engines.optional import finds_leases
from telha_queue.job import JobState

_PAGE_JOBS = 32
"""A record can have two checkpoints of 1 MiB."""


def held_leases(engine: Engine, scope: bytes | None, holder: str) -> list[LeaseToken]:
    """See `LeaseFinder`. An engine in this process lists its leased jobs instead."""
    if finds_leases(finder := engine):
        return finder.held_leases(scope, holder)
    leases: list[LeaseToken] = []
    after = None
    while page := engine.list(scope, JobState.LEASED, None, _PAGE_JOBS, after):
        leases += (token(job) for job in page if (job.worker_id or "").endswith(holder))
        after = page[-1].key
    return leases
