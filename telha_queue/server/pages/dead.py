"""The dead letters page: dead jobs grouped by cause, newest first."""

from __future__ import annotations

from functools import cache
from time import thread_time

from telha_queue.causes import cause_of
from telha_queue.job import JobState, position_of
from telha_queue.server.pages.bulk import actions_for
from telha_queue.server.pages.causes import causes_of
from telha_queue.server.pages.context import Page, PageContext
from telha_queue.server.pages.filter_form import reporting_invalid_fields
from telha_queue.server.pages.listing import job_after
from telha_queue.server.pages.paging import page_of
from telha_queue.server.pages.query import filter_of, query_of

PAGE_JOBS = 1000
"""Dead jobs grouped at a time."""
PAGE_CAUSES = 50
_MAX_GROUPING_CPU_SECS = 0.5
"""Ends a page sooner. An error's text can make it a hundred times as slow to group."""


@reporting_invalid_fields
def dead_letters(ctx: PageContext) -> Page:
    """Show the newest dead jobs that match the filter, grouped by error."""
    query, last, now_us = query_of(ctx), job_after(ctx), ctx.session.now_us()
    after = ctx.param("after") if last is None else position_of(last).hex()
    which, text_of = filter_of(ctx, query | {"state": "dead"}, now_us), cache(cause_of)
    found = ctx.session.search(which, limit=PAGE_JOBS, after=after or None)
    deadline = thread_time() + _MAX_GROUPING_CPU_SECS
    for grouped, job in enumerate(found.jobs):
        if grouped and thread_time() > deadline:
            found = ctx.session.search(which, limit=grouped, after=after or None)  # for its cursor
            break
        text_of(job)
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
