"""The first page: how many jobs are where, whether the line moves, who works, and why jobs died."""

from __future__ import annotations

from telha_queue.job import JobState
from telha_queue.render.workers import holders_of
from telha_queue.scope import Scope
from telha_queue.server.pages import plots
from telha_queue.server.pages.causes import causes_of
from telha_queue.server.pages.context import Page, PageContext
from telha_queue.server.pages.lanes import lanes_at

MAX_ROWS = 12
"""Of each table; those with dead jobs first, then those with most to do."""
_READ_JOBS = 500
"""Leased and dead jobs that are read, of each."""

Counts = dict[JobState, int]


def overview(ctx: PageContext) -> Page:
    """All of it for one scope, or for all."""
    session, scope = ctx.session, ctx.scope
    counts = session.counts(scope)
    samples = ctx.histories.of(scope)
    kinds = sorted(session.counts_by_kind(scope).items(), key=lambda line: (_urgency(line[1]), line[0]))
    scopes = _scopes(ctx)
    leased = session.list(scope, state=JobState.LEASED, limit=_READ_JOBS)
    dead = session.list(scope, state=JobState.DEAD, limit=_READ_JOBS) if counts[JobState.DEAD] else []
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
            "lanes": list(lanes_at(ctx.workers)) if session.principal.scopes is None and scope is None else [],
            "causes": causes_of(dead),
            "paused": session.paused(),
        },
    )


def _scopes(ctx: PageContext) -> list[tuple[Scope, Counts]]:
    """Each with its counts; none when they look at one, which the page tells already."""
    if ctx.word("scope"):
        return []
    lines = [(scope, ctx.session.counts(scope)) for scope in ctx.session.scopes()]
    return sorted(lines, key=lambda line: (_urgency(line[1]), str(line[0])))


def _urgency(counts: Counts) -> tuple[int, int]:
    return -counts[JobState.DEAD], -counts[JobState.PENDING] - counts[JobState.LEASED]
