"""Which of the queue's limits apply to a worker's kinds and jobs."""

from __future__ import annotations

from collections.abc import Iterable

from telha_queue.config import CONTROL_KINDS
from telha_queue.job import JobRecord
from telha_queue.limits import Limit
from telha_queue.scope import Scope
from telha_queue.worker.lanes import matches_any


def is_metered(limit: Limit) -> bool:
    """Whether a lease uses up part of a sliding window, even if its job never starts."""
    return limit.rate is not None or limit.cost_rate is not None


def kinds_under(limit: Limit, scope: Scope | None, kinds: Iterable[str]) -> list[str]:
    """Return the kinds whose leases a limit can restrict, in one scope or, for None, in any."""
    if scope is not None and limit.scope not in (None, scope):
        return []
    return [
        kind for kind in kinds if kind not in CONTROL_KINDS and (limit.kinds is None or matches_any(kind, limit.kinds))
    ]


def key_in(limit: Limit, job: JobRecord) -> tuple[object, ...] | None:
    """Return a value that is equal for the jobs that a limit counts together, or None if it exempts this job."""
    if not kinds_under(limit, job.scope, [job.kind]):
        return None
    if limit.by == "group":
        return None if job.group is None else (job.scope, job.group)
    return {"scope": (job.scope,), "kind": (job.kind,), "all": ()}[limit.by]
