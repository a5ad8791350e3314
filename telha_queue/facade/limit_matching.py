"""Which limits apply to a job or a kind, for `Queue.throttle` and workers. It follows the engines' own rule."""

from __future__ import annotations

from collections.abc import Iterable

from telha_queue.engines.interface import LimitKey
from telha_queue.engines.interface import LimitSpec as LimitSpec
from telha_queue.engines.rules.limits import limit_key
from telha_queue.job import JobRecord
from telha_queue.scope import Scope


def record_limit_key(limit: LimitSpec, job: JobRecord) -> LimitKey | None:
    """Like `limit_key`, for a job's record."""
    return limit_key(limit, job.scope.key, job.kind, job.group)


def kinds_under(limit: LimitSpec, scope: Scope | None, kinds: Iterable[str]) -> list[str]:
    """Return the kinds whose leases a limit can restrict, in one scope or, for None, in any."""
    scope_key = (limit.scope or b"") if scope is None else scope.key
    return [kind for kind in kinds if limit_key(limit, scope_key, kind, "any group")]


def is_metered(limit: LimitSpec) -> bool:
    """Whether a lease uses up part of a sliding window, even if its job never starts."""
    return bool(limit.rate_count or limit.cost_count)
