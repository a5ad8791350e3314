"""The dead letters page: dead jobs grouped by cause, newest first."""

from __future__ import annotations

from telha_queue.causes import cached_cause_of
from telha_queue.job import JobState, position_of
from telha_queue.render.causes import causes_of
from telha_queue.render.paging import jobs_within_budget
from telha_queue.server.pages.bulk import actions_for
from telha_queue.server.pages.context import Page, PageContext
from telha_queue.server.pages.filter_form import reporting_invalid_fields
from telha_queue.server.pages.listing import job_after
from telha_queue.server.pages.paging import page_of
from telha_queue.server.pages.query import filter_of, query_of

PAGE_JOBS = 1000
"""Dead jobs grouped at a time."""
PAGE_CAUSES = 50


@reporting_invalid_fields
def dead_letters(ctx: PageContext) -> Page:
    """Show the newest dead jobs that match the filter, grouped by error."""
    query, last, now_us = query_of(ctx), job_after(ctx), ctx.session.now_us()
    after = ctx.param("after") if last is None else position_of(last).hex()
    which, text_of = filter_of(ctx, query | {"state": "dead"}, now_us), cached_cause_of()
    found = ctx.session.search(which, limit=PAGE_JOBS, after=after or None)
    if (grouped := jobs_within_budget(found.jobs, text_of)) < len(found.jobs):
        found = ctx.session.search(which, limit=grouped, after=after or None)  # for its cursor
    return Page(
        "dead.html",
        {
            "query": query,
            "after": after,
            "found": found,
            "causes": page_of(ctx, "page", causes_of(found.jobs, now_us, text_of), PAGE_CAUSES),
            "row_actions": actions_for(ctx, found.jobs),
            "total": ctx.session.counts(ctx.scope)[JobState.DEAD],
        },
    )
