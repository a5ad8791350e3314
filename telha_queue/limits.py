"""Value types that describe limits, their usage, and why a job is waiting."""

from __future__ import annotations

from typing import NamedTuple
from uuid import UUID

from telha_queue.scope import Scope

__all__ = ["Limit", "LimitOverride", "LimitUsage", "WaitReason"]

MAX_LIMITS = 64
MAX_LIMIT_NAME_BYTES = 128
MAX_LIMIT_JOBS = 2**31 - 1
"""Upper bound of `running` and `waiting`."""
MAX_RATE_COUNT = 1_000_000
MAX_COST = 10**12
"""Of one job."""
MAX_BUDGET = 10**15
MAX_THROTTLE_SECS = 86_400
THROTTLE_ACTOR = "throttled"
"""The actor of the pause by which `Queue.throttle` holds back a kind that has no limit."""
THROTTLE_DETAIL = "throttled for "
"""How the detail of its "stats" event begins."""
MAX_WEIGHT = 1000
LIMIT_KEYS = ("group", "scope", "kind", "all")
"""The values of `Limit.by`."""

Rate = tuple[int, float]
"""An amount, and the seconds of the sliding window that admits it."""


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
    cost_rate: tuple[int, float] | None = None
    """(cost, seconds)."""


class LimitOverride(NamedTuple):
    """The numbers that replace a limit's own for one key. Those that are None are inherited."""

    scope: Scope | None
    """Set if the limit is by "group" or "scope"."""
    key: str | None
    """The group or the kind, if the limit is by "group" or "kind"."""
    running: int | None = None
    rate: tuple[int, float] | None = None
    cost_rate: tuple[int, float] | None = None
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
    cost: int = 0
    """The cost of the leases in the current window of `cost_rate`."""
    waiting: int = 0
    """The number of pending jobs, or 0 if the limit has no `waiting`."""
    oversized: int = 0
    """The number of due jobs that cost more than the key's whole budget."""
    cooldown_until: int | None = None
    """When the key's cooldown ends, in microseconds since the Unix epoch."""
    override: LimitOverride | None = None


class WaitReason(NamedTuple):
    """One reason why a pending job cannot be leased now.

    `reason` is one of:
    - "delay": the job is scheduled for later, or in backoff.
    - "pause": its scope or kind is paused.
    - "dependencies": it depends on unfinished jobs.
    - "expired": the reaper will mark it dead.
    - "running": it needs a free slot in a limit.
    - "rate": it needs a start to leave a limit's window.
    - "ordered": it is behind a job that will run again.
    - "cost": it needs room in a budget.
    - "oversized": it costs more than the whole budget.
    - "cooldown": its key is cooling down.
    """

    reason: str
    limit: str | None = None
    """The name of the limit, for the reasons of one."""
    until: int | None = None
    """When the reason expires, if that is known, in microseconds since the Unix epoch."""
    jobs: tuple[UUID, ...] = ()
    """The jobs that must end first, for "dependencies" and "ordered", or the first that "cost" keeps room for."""
