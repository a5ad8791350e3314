"""Dead letters: why they died, and back in line with them, many at once, after a look at what that would do."""

from __future__ import annotations

from telha_queue.bulk import JobFilter
from telha_queue.job import Exact, JobState
from telha_queue.render import parse
from telha_queue.server.pages.causes import causes_of
from telha_queue.server.pages.context import ACTOR, Page, PageContext, Redirect

READ_JOBS = 1000
"""That are put together on one page."""
RETRIED_JOBS = 10_000
"""At most in one go; the page then offers the next ones."""


def dead_letters(ctx: PageContext) -> Page:
    """Dead jobs by their errors."""
    after = ctx.word("after")
    last = ctx.session.find(parse.job_id_of(after)) if after else None
    causes = causes_of(ctx.session.list(ctx.scope, state=JobState.DEAD, limit=READ_JOBS, after=last))
    has_more = causes.last is not None and causes.jobs == READ_JOBS
    return Page(
        "dead.html",
        {
            "causes": causes,
            "total": ctx.session.counts(ctx.scope)[JobState.DEAD],
            "is_later": last is not None,
            "next_page": ctx.link("/dead", after=causes.last.job_id) if has_more and causes.last else None,
            "retried": ctx.word("retried"),
            "refused": ctx.word("refused"),
        },
    )


def preview(ctx: PageContext) -> Page:
    """What a retry of many would do."""
    report = ctx.session.bulk("retry", _meant(ctx), actor=ACTOR, dry_run=True, limit=RETRIED_JOBS)
    words = {name: ctx.word(name) for name in ("scope", "kind", "error")}
    return Page("retry.html", {**words, "report": report, "retried": ctx.word("retried")})


def retry_many(ctx: PageContext) -> Redirect:
    """Do it."""
    report = ctx.session.bulk("retry", _meant(ctx), actor=ACTOR, limit=RETRIED_JOBS)
    told = {"retried": report.done, "refused": report.refused or ""}
    if report.after is None:
        return Redirect(ctx.link("/dead", **told))
    return Redirect(ctx.link("/dead/retry", kind=ctx.word("kind"), error=ctx.word("error"), **told))


def _meant(ctx: PageContext) -> JobFilter:
    kind = ctx.word("kind")
    return JobFilter(ctx.scope, JobState.DEAD, Exact(kind) if kind else None, error=ctx.word("error") or None)
