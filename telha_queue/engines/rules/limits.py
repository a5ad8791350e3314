"""Which jobs a limit applies to, the numbers and usage of its keys, and the bound on pending jobs."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import NamedTuple

from telha_queue._internal.overriding import with_override as with_override
from telha_queue.config import ADMITTED_HEADER, CONTROL_KINDS
from telha_queue.engines.interface import KeyUsages, Kinds, LimitKey, LimitSpec, NewJob, OverrideSpec
from telha_queue.engines.long_filter import LongFilter
from telha_queue.engines.rules.store import StoredJob
from telha_queue.errors import BacklogFull
from telha_queue.job import JobState


def matches_kind(kind: str, kinds: Kinds) -> bool:
    """Whether a kind passes a filter."""
    if type(kinds) is LongFilter:
        return kinds.matches(kind)
    return kinds is None or any(kind == text if is_exact else kind.startswith(text) for text, is_exact in kinds)


def limit_key(limit: LimitSpec, scope: bytes, kind: str, group: str | None) -> LimitKey | None:
    """Return a job's key for the rules that restrict leases, or None if they do not apply to it."""
    return None if kind in CONTROL_KINDS else backlog_key(limit, scope, kind, group)


def backlog_key(limit: LimitSpec, scope: bytes, kind: str, group: str | None) -> LimitKey | None:
    """Return a job's key for the rule `waiting`, or None if the limit does not match it."""
    if limit.scope not in (None, scope) or not matches_kind(kind, limit.kinds):
        return None
    if limit.by == "group":
        return None if group is None else (scope, group)
    return scope if limit.by == "scope" else None, kind if limit.by == "kind" else None


def job_limit_key(limit: LimitSpec, job: StoredJob) -> LimitKey | None:
    """Like `limit_key`, for a stored job."""
    return limit_key(limit, job.scope, job.fields.kind, job.fields.group)


def job_backlog_key(limit: LimitSpec, job: StoredJob) -> LimitKey | None:
    """Like `backlog_key`, for a stored job."""
    return backlog_key(limit, job.scope, job.fields.kind, job.fields.group)


def keeps_starts(old: LimitSpec, new: LimitSpec) -> bool:
    """Whether the recorded starts stay valid when a limit is replaced."""
    return new.rate_count is not None and (old.scope, old.kinds, old.by) == (new.scope, new.kinds, new.by)


def keeps_costs(old: LimitSpec, new: LimitSpec) -> bool:
    """Whether the recorded costs stay valid when a limit is replaced."""
    return new.cost_count is not None and (old.scope, old.kinds, old.by) == (new.scope, new.kinds, new.by)


def is_key_of(limit: LimitSpec, key: LimitKey) -> bool:
    """Whether a key has the parts that the limit counts by."""
    return (key[0] is not None, key[1] is not None) == (limit.by in ("group", "scope"), limit.by in ("group", "kind"))


def key_order(key: LimitKey) -> tuple[bytes, str]:
    """The sort key for the keys of a limit."""
    return key[0] or b"", key[1] or ""


def sorted_usage(limit: LimitSpec, rows: KeyUsages) -> KeyUsages:
    """Return the rows that `Engine.limit_usage` lists, in its order."""
    listed = []
    for row in rows:
        scope, key, running, starts, cost, waiting, oversized, cooldown_until, override = row
        capacity = with_override(limit, override).waiting
        is_stalled = cooldown_until is not None or oversized > 0 or (capacity is not None and waiting >= capacity)
        if is_stalled or running or starts or cost:
            listed.append(((not is_stalled, -running, -starts, -cost, key_order((scope, key))), row))
    return [row for _, row in sorted(listed)]


class Backlog(NamedTuple):
    """Enforces `waiting` for one operation."""

    limits: Sequence[LimitSpec]
    """Sorted by name."""
    pending_count: Callable[[LimitSpec, LimitKey], int]
    """Counts a key's pending jobs, including the changes that the operation has made so far."""
    override: Callable[[LimitSpec, LimitKey], OverrideSpec | None] = lambda limit, key: None

    def require_room(self, scope: bytes, job: NewJob, replaced: StoredJob | None) -> None:
        """Raise BacklogFull unless a new job fits once the job that it replaces is cancelled."""
        if ADMITTED_HEADER in (job.headers or ())[::2]:
            return
        for limit in self.limits:
            if limit.waiting is None or (key := backlog_key(limit, scope, job.kind, job.group)) is None:
                continue
            count = self.pending_count(limit, key)
            if replaced and replaced.fields.state == JobState.PENDING and job_backlog_key(limit, replaced) == key:
                count -= 1
            capacity = with_override(limit, self.override(limit, key)).waiting or limit.waiting
            if count >= capacity:
                raise BacklogFull(limit.name, waiting=capacity)
