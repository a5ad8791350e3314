"""Value types that describe limits, their usage, and why a job is waiting."""

from __future__ import annotations

from typing import NamedTuple
from uuid import UUID

from telha_queue.scope import Scope

__all__ = ["Limit", "LimitUsage", "WaitReason"]

MAX_LIMITS = 64
MAX_LIMIT_NAME_BYTES = 128
MAX_LIMIT_JOBS = 2**31 - 1
"""Upper bound of `running` and `waiting`."""
MAX_RATE_COUNT = 1_000_000
MAX_WEIGHT = 1000
LIMIT_KEYS = ("group", "scope", "kind", "all")
"""The values of `Limit.by`."""


class Limit(NamedTuple):
    """A stored limit. The fields are the arguments of `Queue.set_limit`."""

    name: str
    scope: Scope | None = None
    kinds: tuple[str, ...] | None = None
    """Prefixes and `Exact` kinds, or None for all kinds."""
    by: str = "all"
    running: int | None = None
    rate: tuple[int, float] | None = None
    """(starts, seconds)."""
    ordered: bool = False
    waiting: int | None = None


class LimitUsage(NamedTuple):
    """How much of a limit one key is using."""

    scope: Scope | None
    """Set if the limit is by "group" or "scope"."""
    key: str | None
    """The group or the kind, if the limit is by "group" or "kind"."""
    running: int
    """The number of leased jobs, and of cancelled leases whose slots are still reserved."""
    starts: int
    """The number of leases in the current rate window, or 0 if the limit has no rate."""


class WaitReason(NamedTuple):
    """One reason why a pending job cannot be leased now."""

    reason: str
    """One of "expired", "delay", "pause" and "dependencies", or a limit's "running", "rate" or "ordered"."""
    limit: str | None = None
    """The name of the limit, for the last three reasons."""
    until: int | None = None
    """When a "delay" ends or a "rate" allows the next start, in microseconds since the Unix epoch."""
    jobs: tuple[UUID, ...] = ()
    """The jobs that must end first, for "dependencies" and "ordered"."""
