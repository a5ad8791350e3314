"""Dead-letter views: failure causes, and bulk retry with a preview."""

from __future__ import annotations

from telha_queue.bulk import JobFilter
from telha_queue.job import Exact, JobState
from telha_queue.render import parse
from telha_queue.server.pages.causes import causes_of
from telha_queue.server.pages.context import ACTOR, Page, PageContext, Redirect

PAGE_JOBS = 1000
"""Dead jobs grouped per page."""
MAX_RETRY_JOBS = 10_000
"""Limit per request. If more jobs match, the user is sent to a preview of the next batch."""


def dead_letters(ctx: PageContext) -> Page:
    """Show dead jobs grouped by error."""
    after = ctx.param("after")
    last = ctx.session.find(parse.job_id_of(after)) if after else None
    causes = causes_of(ctx.session.list(ctx.scope, state=JobState.DEAD, limit=PAGE_JOBS, after=last))
    has_more = causes.last is not None and causes.jobs == PAGE_JOBS
    return Page(
        "dead.html",
        {
            "causes": causes,
            "total": ctx.session.counts(ctx.scope)[JobState.DEAD],
            "has_previous": last is not None,
            "next_page": ctx.link("/dead", after=causes.last.job_id) if has_more and causes.last else None,
            "retried": ctx.param("retried"),
            "refused": ctx.param("refused"),
        },
    )


def preview(ctx: PageContext) -> Page:
    """Show a dry run of a bulk retry."""
    report = ctx.session.bulk("retry", _job_filter(ctx), actor=ACTOR, dry_run=True, limit=MAX_RETRY_JOBS)
    params = {name: ctx.param(name) for name in ("scope", "kind", "error")}
    return Page("retry.html", {**params, "report": report, "retried": ctx.param("retried")})


def retry_many(ctx: PageContext) -> Redirect:
    """Retry the matching dead jobs."""
    report = ctx.session.bulk("retry", _job_filter(ctx), actor=ACTOR, limit=MAX_RETRY_JOBS)
    totals = {"retried": report.done, "refused": report.refused or ""}
    if report.after is None:
        return Redirect(ctx.link("/dead", **totals))
    return Redirect(ctx.link("/dead/retry", kind=ctx.param("kind"), error=ctx.param("error"), **totals))


def _job_filter(ctx: PageContext) -> JobFilter:
    kind = ctx.param("kind")
    return JobFilter(ctx.scope, JobState.DEAD, Exact(kind) if kind else None, error=ctx.param("error") or None)
