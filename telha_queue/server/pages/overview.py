"""The first page: how many jobs are where, whether the line moves, who works, and why jobs died."""

from __future__ import annotations

from telha_queue.job import JobState
from telha_queue.render.workers import holders_of
from telha_queue.scope import Scope
from telha_queue.server.pages import plots
from telha_queue.server.pages.causes import causes_of
from telha_queue.server.pages.lanes import lanes_at
from telha_queue.server.pages.visit import Page, Visit

MAX_ROWS = 12
"""Of each table; those with dead jobs first, then those with most to do."""
_READ_JOBS = 500
"""Leased and dead jobs that are read, of each."""

Counts = dict[JobState, int]


def overview(visit: Visit) -> Page:
    """All of it for one scope, or for all."""
    desk, scope = visit.desk, visit.scope
    counts = desk.counts(scope)
    samples = visit.histories.of(scope)
    kinds = sorted(desk.counts_by_kind(scope).items(), key=lambda line: (_urgency(line[1]), line[0]))
    scopes = _scopes(visit)
    leased = desk.list(scope, state=JobState.LEASED, limit=_READ_JOBS)
    dead = desk.list(scope, state=JobState.DEAD, limit=_READ_JOBS) if counts[JobState.DEAD] else []
    workers = holders_of(leased)
    return Page(
        "overview.html",
        {
            "counts": counts,
            "latest": samples[-1],
            "throughput": plots.throughput(samples),
            "waits": plots.waits(samples),
            "kinds": kinds[:MAX_ROWS],
            "more_kinds": len(kinds) - MAX_ROWS,
            "scopes": scopes[:MAX_ROWS],
            "more_scopes": len(scopes) - MAX_ROWS,
            "workers": workers[:MAX_ROWS],
            "more_workers": len(workers) - MAX_ROWS,
            "leased_read": len(leased),
            "leased_jobs": counts[JobState.LEASED],
            "lanes": list(lanes_at(visit.workers)) if desk.principal.scopes is None and scope is None else [],
            "causes": causes_of(dead),
            "paused": desk.paused(),
        },
    )


def _scopes(visit: Visit) -> list[tuple[Scope, Counts]]:
    """Each with its counts; none when they look at one, which the page tells already."""
    if visit.word("scope"):
        return []
    lines = [(scope, visit.desk.counts(scope)) for scope in visit.desk.scopes()]
    return sorted(lines, key=lambda line: (_urgency(line[1]), str(line[0])))


def _urgency(counts: Counts) -> tuple[int, int]:
    return -counts[JobState.DEAD], -counts[JobState.PENDING] - counts[JobState.LEASED]
