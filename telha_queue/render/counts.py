"""How many jobs are where, and whether a line moves: the figures of scopes and of their kinds."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple, Protocol

from telha_queue.job import Exact, JobState
from telha_queue.render import scopes
from telha_queue.scope import Scope

STATES = (JobState.PENDING, JobState.LEASED, JobState.COMPLETED, JobState.DEAD)
"""Those that a job can be in, in the order in which they are shown."""


class Countable(Protocol):
    """What has jobs to be counted: a queue, or what a caller of the server sees of it."""

    def counts(self, scope: Scope, /) -> dict[JobState, int]: ...
    def counts_by_kind(self, scope: Scope, /) -> dict[str, dict[JobState, int]]: ...
    def oldest_ready(self, scope: Scope, kinds: str | None = None, /) -> int | None: ...


class ScopeCounts(NamedTuple):
    """Jobs per state of a scope, or of one of its kinds, and how long the job has been ready that has been longest."""

    scope: Scope
    counts: dict[JobState, int]
    wait_us: int | None
    kind: str | None = None
    """None for all kinds; "" for rows that do not decode."""


def of_scopes(queue: Countable, wanted: Iterable[Scope], now_us: int) -> list[ScopeCounts]:
    """A line for each scope."""
    return [ScopeCounts(scope, queue.counts(scope), _wait_us(queue, scope, None, now_us)) for scope in wanted]


def of_kinds(queue: Countable, scope: Scope, now_us: int) -> list[ScopeCounts]:
    """A line for each kind of a scope. Of rows that do not decode none is ready."""
    return [
        ScopeCounts(scope, counts, _wait_us(queue, scope, Exact(kind), now_us) if kind else None, kind)
        for kind, counts in queue.counts_by_kind(scope).items()
    ]


def total_of(lines: Iterable[ScopeCounts]) -> dict[JobState, int]:
    """The sum of some lines."""
    listed = list(lines)
    return {state: sum(line.counts[state] for line in listed) for state in STATES}


def named(counts: dict[JobState, int]) -> dict[str, int]:
    """Jobs per state, for JSON."""
    return {str(state): counts[state] for state in STATES}


def as_json(line: ScopeCounts, kinds: list[ScopeCounts] | None) -> dict[str, object]:
    """A scope's line as a JSON object, with those of its kinds if they are given."""
    told: dict[str, object] = {**scopes.as_json(line.scope), **named(line.counts), "wait_us": line.wait_us}
    if kinds is None:
        return told
    return told | {"kinds": [{"kind": each.kind, **named(each.counts), "wait_us": each.wait_us} for each in kinds]}


def _wait_us(queue: Countable, scope: Scope, kind: Exact | None, now_us: int) -> int | None:
    since = queue.oldest_ready(scope, kind)
    return None if since is None else max(now_us - since, 0)
