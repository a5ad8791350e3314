"""Job counts and wait times by scope and kind."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from operator import itemgetter
from typing import NamedTuple

from telha_queue.job import Exact, JobState
from telha_queue.render import scopes
from telha_queue.render.source import Source
from telha_queue.scope import Scope

STATES = (JobState.PENDING, JobState.LEASED, JobState.COMPLETED, JobState.DEAD)
"""The states that a job can be in, in display order."""
_STATE_NAMES = [(state, str(state)) for state in STATES]
MAX_READY_SCAN_JOBS = 100_000
"""Counting ready jobs may read every pending job, so monitors skip it for larger backlogs unless asked."""


class ScopeCounts(NamedTuple):
    """Job counts by state and the longest wait of a ready job, for a scope or one kind within it."""

    scope: Scope
    counts: dict[JobState, int]
    wait_us: int | None
    kind: str | None = None
    """None for the whole scope; "" for undecodable rows."""


def of_scopes(queue: Source, selection: Iterable[Scope], now_us: int) -> list[ScopeCounts]:
    """Return the counts of each scope."""
    return [ScopeCounts(scope, queue.counts(scope), _wait_us(queue, scope, None, now_us)) for scope in selection]


def busiest_scopes(queue: Source, with_waits: int, now_us: int) -> list[ScopeCounts]:
    """Return every scope, with the most unfinished jobs first. Only the first `with_waits` get their wait time."""
    entries = [ScopeCounts(scope, queue.counts(scope), None) for scope in queue.scopes()]
    entries.sort(key=lambda entry: -unfinished(entry.counts))
    busiest = [entry._replace(wait_us=_wait_us(queue, entry.scope, None, now_us)) for entry in entries[:with_waits]]
    return busiest + entries[with_waits:]


def unfinished(counts: dict[JobState, int]) -> int:
    """Return the number of pending and leased jobs."""
    return counts[JobState.PENDING] + counts[JobState.LEASED]


def of_kinds(queue: Source, scope: Scope, now_us: int) -> list[ScopeCounts]:
    """Return the counts of each kind in a scope."""
    return [of_kind(queue, scope, kind, counts, now_us) for kind, counts in queue.counts_by_kind(scope).items()]


def of_kind(queue: Source, scope: Scope, kind: str, counts: dict[JobState, int], now_us: int) -> ScopeCounts:
    """Add the wait time to a kind's counts. Undecodable rows are never ready, so they have none."""
    wait_us = _wait_us(queue, scope, Exact(kind), now_us) if kind and counts[JobState.PENDING] else None
    return ScopeCounts(scope, counts, wait_us, kind)


def ready_by_scope(queue: Source, entries: Iterable[ScopeCounts]) -> dict[Scope, dict[str, int]]:
    """Return each scope's ready jobs by kind. Scopes that share a limit each count its free slots."""
    return {
        entry.scope: queue.ready_counts_by_kind(entry.scope) if entry.counts[JobState.PENDING] else {}
        for entry in entries
    }


def ready_of(entry: ScopeCounts, ready: dict[str, int]) -> int:
    """Return an entry's ready jobs, given those of its scope by kind."""
    return sum(ready.values()) if entry.kind is None else ready.get(entry.kind, 0)


def total_of(entries: Iterable[ScopeCounts]) -> dict[JobState, int]:
    """Sum the counts by state."""
    return sum_of([entry.counts for entry in entries])


def sum_of(rows: Collection[dict[JobState, int]]) -> dict[JobState, int]:
    """Sum rows of counts by state."""
    return {state: sum(map(itemgetter(state), rows)) for state in STATES}


def by_state_name(counts: dict[JobState, int]) -> dict[str, int]:
    """Key the counts by state name."""
    return {name: counts[state] for state, name in _STATE_NAMES}


def as_json(
    entry: ScopeCounts, kinds: list[ScopeCounts] | None, ready: dict[str, int] | None = None
) -> dict[str, object]:
    """Return a scope's counts as a JSON object, with a per-kind breakdown and ready counts if those are given."""

    def numbers(row: ScopeCounts) -> dict[str, object]:
        extra = {} if ready is None else {"ready": ready_of(row, ready)}
        return {**by_state_name(row.counts), "wait_us": row.wait_us, **extra}

    document = {**scopes.as_json(entry.scope), **numbers(entry)}
    return document if kinds is None else document | {"kinds": [{"kind": row.kind, **numbers(row)} for row in kinds]}


def _wait_us(queue: Source, scope: Scope, kind: Exact | None, now_us: int) -> int | None:
    since = queue.oldest_ready(scope, kind)
    return None if since is None else max(now_us - since, 0)
