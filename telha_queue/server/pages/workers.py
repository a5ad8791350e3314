"""The workers page."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from telha_queue.job import JobState
from telha_queue.render.workers import MAX_LEASED_JOBS, UnservedKind, WorkerRow, holders_of, rows_of
from telha_queue.server.pages.context import Page, PageContext
from telha_queue.server.pages.paging import page_of

PAGE_ROWS = 50
PAGE_KINDS = 5
"""Few, because the unserved kinds are listed above the workers."""


class Fleet(NamedTuple):
    """The workers of a scope, or of all scopes, and the kinds that none of them serves."""

    rows: Sequence[WorkerRow]
    """Sorted by worker id."""
    unserved: Sequence[UnservedKind]
    leased_read: int
    leased_jobs: int


def fleet_of(ctx: PageContext) -> Fleet:
    """Read the workers and the unserved kinds of the selected scope."""
    session, scope = ctx.session, ctx.scope
    unserved = ctx.counts.unserved()
    if session.principal.scopes is None:
        announced = session.workers(scope)
    else:  # hiding other tenants' kinds reads all of this one's
        announced = ctx.counts.derived("workers", lambda: session.workers(scope))
    leased = session.list(scope, state=JobState.LEASED, limit=MAX_LEASED_JOBS)
    leased_jobs = max(ctx.counts.total[JobState.LEASED], len(leased)) if len(leased) == MAX_LEASED_JOBS else len(leased)
    rows = rows_of(announced, holders_of(leased))
    return Fleet(sorted(rows, key=lambda row: row.worker_id), unserved, len(leased), leased_jobs)


def worker_list(ctx: PageContext) -> Page:
    """Show busy and idle workers, and the kinds that have waiting jobs and no worker."""
    fleet = fleet_of(ctx)
    workers = page_of(ctx, "page", fleet.rows, PAGE_ROWS)
    unserved = page_of(ctx, "kinds_page", fleet.unserved, PAGE_KINDS)
    return Page("workers.html", {"fleet": fleet, "workers": workers, "unserved": unserved})
