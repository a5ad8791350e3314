"""Which jobs a limit applies to, and the bound on pending jobs."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import NamedTuple

from telha_queue._internal.long_filter import LongFilter
from telha_queue.config import CONTROL_KINDS
from telha_queue.engines.interface import Kinds, LimitSpec, NewJob
from telha_queue.engines.interface import LimitKey as LimitKey
from telha_queue.engines.rules.store import StoredJob
from telha_queue.errors import BacklogFull
from telha_queue.job import JobState


def matches_kind(kind: str, kinds: Kinds) -> bool:
    """Whether a kind passes a filter."""
    if type(kinds) is LongFilter:
        return kinds.matches(kind)
    return kinds is None or any(kind == text if is_exact else kind.startswith(text) for text, is_exact in kinds)


def limit_key(limit: LimitSpec, scope: bytes, kind: str, group: str | None) -> LimitKey | None:
    """Return a job's key for the rules `running`, `rate` and `ordered`, or None if they do not apply to it."""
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


class Backlog(NamedTuple):
    """Enforces `waiting` for one operation."""

    limits: Sequence[LimitSpec]
    """Sorted by name."""
    pending_count: Callable[[LimitSpec, LimitKey], int]
    """Counts a key's pending jobs, including the changes that the operation has made so far."""

    def require_room(self, scope: bytes, job: NewJob, replaced: StoredJob | None) -> None:
        """Raise BacklogFull unless a new job fits once the job that it replaces is cancelled."""
        for limit in self.limits:
            if limit.waiting is None or (key := backlog_key(limit, scope, job.kind, job.group)) is None:
                continue
            count = self.pending_count(limit, key)
            if replaced and replaced.fields.state == JobState.PENDING and job_backlog_key(limit, replaced) == key:
                count -= 1
            if count >= limit.waiting:
                raise BacklogFull(limit.name, waiting=limit.waiting)
