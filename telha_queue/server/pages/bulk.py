"""Bulk actions on a filter: a preview, and the form that confirms it."""

from __future__ import annotations

from typing import Any

from telha_queue.bulk import ACTIONS
from telha_queue.errors import InvalidArgument, short_repr
from telha_queue.render.text import iso_time
from telha_queue.search import JobFilter
from telha_queue.server.pages.context import ACTOR, Page, PageContext, Redirect, local_url
from telha_queue.server.pages.query import READY, Query, filter_of, query_of

MAX_JOBS = 10_000
"""Limit per request. If more jobs match, the user is sent to a preview of the next batch."""
OUTCOMES = {"retry": "retried", "cancel": "cancelled", "archive": "archived"}
"""The actions on offer, each with the query parameter that tells the next page how many jobs it changed."""
PARAMETERS = ("count", "after", "resume", "next")
"""In addition to the filter: the most jobs to change, where to start, and the page to return to.

`after` is the search cursor of a page of dead letters, and `resume` is the cursor of the previous batch.
"""


def preview(ctx: PageContext) -> Page:
    """Show a dry run. Its form has absolute times and a count, so that confirming it later changes no other jobs."""
    action, query, which = _request(ctx)
    end_us = max(ctx.session.now_us(), ctx.session.last_seen_us()) + 1
    until_us = end_us if which.until is None else min(which.until, end_us)
    which = which._replace(until=max(until_us, which.since or 0))
    query |= {name: iso_time(at_us) for name in ("since", "until") if (at_us := getattr(which, name)) is not None}
    report = ctx.session.bulk(action, which, actor=ACTOR, dry_run=True, limit=_limit(ctx), after=_cursor(ctx))
    position = {name: ctx.param(name) for name in ("after", "resume", "next")}
    return Page(
        "bulk.html",
        {
            "action": action,
            "states": ACTIONS[action].states if which.state is None else [which.state],
            "query": query,
            "which": which,
            "report": report,
            "groups": sorted(report.groups.items(), key=lambda group: -group[1]),
            "has_more": report.matched == MAX_JOBS,
            "confirm": ctx.link(f"/bulk/{action}", **query, **position, count=report.matched),
            "back": _return_link(ctx, action),
        },
    )


def confirm(ctx: PageContext) -> Redirect:
    """Apply the action, then return to the page that offered it, or to a preview of the next batch."""
    action, query, which = _request(ctx)
    reason = ctx.param("reason")
    report = ctx.session.bulk(action, which, actor=ACTOR, reason=reason, limit=_limit(ctx), after=_cursor(ctx))
    totals: dict[str, Any] = {OUTCOMES[action]: report.done, "refused": report.refused or ""}
    if report.matched < MAX_JOBS:
        return Redirect(_return_link(ctx, action, **totals))
    return Redirect(ctx.link(f"/bulk/{action}", **query, resume=report.after, next=ctx.param("next"), **totals))


def preview_dead(ctx: PageContext) -> Page:
    """Serve GET /dead/retry, a bulk retry whose `kind` is exact."""
    return preview(ctx.with_params(action="retry", exact="1"))


def confirm_dead(ctx: PageContext) -> Redirect:
    """Serve POST /dead/retry."""
    return confirm(ctx.with_params(action="retry", exact="1"))


def _request(ctx: PageContext) -> tuple[str, Query, JobFilter]:
    action, query = ctx.param("action"), query_of(ctx)
    if action not in OUTCOMES:
        raise InvalidArgument(f"the action must be one of {', '.join(OUTCOMES)}, not {short_repr(action)}")
    if query.get("state") == READY:
        raise InvalidArgument(f"a bulk action cannot select only {READY} jobs; use state=pending")
    return action, query, filter_of(ctx, query)


def _limit(ctx: PageContext) -> int:
    count = ctx.integer("count")
    return MAX_JOBS if count is None else min(count, MAX_JOBS)


def _cursor(ctx: PageContext) -> str | None:
    return ctx.param("after") or ctx.param("resume") or None


def _return_link(ctx: PageContext, action: str, **totals: object) -> str:
    return ctx.link_to(local_url(ctx.param("next"), "/dead" if action == "retry" else "/jobs"), **totals)
