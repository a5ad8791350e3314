"""Job counts and wait times by scope and kind."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple, Protocol

from telha_queue.job import Exact, JobState
from telha_queue.render import scopes
from telha_queue.scope import Scope

STATES = (JobState.PENDING, JobState.LEASED, JobState.COMPLETED, JobState.DEAD)
"""The states that a job can be in, in display order."""


class Countable(Protocol):
    """The counting methods common to a queue and a server session."""

    def counts(self, scope: Scope, /) -> dict[JobState, int]: ...
    def counts_by_kind(self, scope: Scope, /) -> dict[str, dict[JobState, int]]: ...
    def oldest_ready(self, scope: Scope, kinds: str | None = None, /) -> int | None: ...


class ScopeCounts(NamedTuple):
    """Job counts by state and the longest wait of a ready job, for a scope or one kind within it."""

    scope: Scope
    counts: dict[JobState, int]
    wait_us: int | None
    kind: str | None = None
    """None for the whole scope; "" for undecodable rows."""


def of_scopes(queue: Countable, selection: Iterable[Scope], now_us: int) -> list[ScopeCounts]:
    """Return the counts of each scope."""
    return [ScopeCounts(scope, queue.counts(scope), _wait_us(queue, scope, None, now_us)) for scope in selection]


def of_kinds(queue: Countable, scope: Scope, now_us: int) -> list[ScopeCounts]:
    """Return the counts of each kind in a scope. Undecodable rows are never ready, so they have no wait time."""
    return [
        ScopeCounts(scope, counts, _wait_us(queue, scope, Exact(kind), now_us) if kind else None, kind)
        for kind, counts in queue.counts_by_kind(scope).items()
    ]


def total_of(entries: Iterable[ScopeCounts]) -> dict[JobState, int]:
    """Sum the counts by state."""
    items = list(entries)
    return {state: sum(entry.counts[state] for entry in items) for state in STATES}


def by_state_name(counts: dict[JobState, int]) -> dict[str, int]:
    """Key the counts by state name."""
    return {str(state): counts[state] for state in STATES}


def as_json(entry: ScopeCounts, kinds: list[ScopeCounts] | None) -> dict[str, object]:
    """Return a scope's counts as a JSON object, with a per-kind breakdown if `kinds` is given."""
    document: dict[str, object] = {
        **scopes.as_json(entry.scope),
        **by_state_name(entry.counts),
        "wait_us": entry.wait_us,
    }
    if kinds is None:
        return document
    return document | {
        "kinds": [{"kind": row.kind, **by_state_name(row.counts), "wait_us": row.wait_us} for row in kinds]
    }


def _wait_us(queue: Countable, scope: Scope, kind: Exact | None, now_us: int) -> int | None:
    since = queue.oldest_ready(scope, kind)
    return None if since is None else max(now_us - since, 0)
