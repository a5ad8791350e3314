"""Which jobs a worker may lease before it has a slot for them. ext/ops/prefetch.pxd is the compiled equivalent."""

from __future__ import annotations

from collections.abc import Iterable

from telha_queue.config import MIN_PREFETCH_ATTEMPTS, QueueConfig
from telha_queue.engines.interface import Kinds, LimitSpec
from telha_queue.engines.rules.limits import matches_kind
from telha_queue.model.record import RecordFields

CHILD_KEY_PREFIX = "child "
"""Starts the idempotency key of a job that a workflow has enqueued."""


def is_limited(kind: str, limits: Iterable[LimitSpec]) -> bool:
    """Whether any limit names a kind, for whichever scope or group.

    A lease prefetches nothing while it matches a ready job of such a kind, even one that its limit holds back. That job
    would otherwise wait for the prefetched ones, whatever its priority. Its outcome would wait for them too, and so
    keep the limit's slot from the next job.
    """
    return any(matches_kind(kind, limit.kinds) for limit in limits)


def may_prefetch(job: RecordFields, kinds: Kinds, config: QueueConfig) -> bool:
    """Whether a ready job loses nothing by an early lease. See also `is_limited`."""
    return (
        config.fairness != "fair"
        and not config.max_crashes
        and job.lease_generation == job.attempts == 0
        and (job.max_attempts or config.max_attempts) >= MIN_PREFETCH_ATTEMPTS
        and job.unique_key is None
        and job.expires_at is None
        and not (job.idempotency_key or "").startswith(CHILD_KEY_PREFIX)
        and matches_kind(job.kind, kinds)
    )
