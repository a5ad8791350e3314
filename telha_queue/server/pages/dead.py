"""Dead letters: why they died, and back in line with them, many at once, after a look at what that would do."""

from __future__ import annotations

from telha_queue.bulk import JobFilter
from telha_queue.job import Exact, JobState
from telha_queue.render import typed
from telha_queue.server.pages.causes import causes_of
from telha_queue.server.pages.visit import ACTOR, Elsewhere, Page, Visit

READ_JOBS = 1000
"""That are put together on one page."""
RETRIED_JOBS = 10_000
"""At most in one go; the page then offers the next ones."""


def dead_letters(visit: Visit) -> Page:
    """Dead jobs by their errors."""
    after = visit.word("after")
    last = visit.desk.find(typed.job_id_of(after)) if after else None
    causes = causes_of(visit.desk.list(visit.scope, state=JobState.DEAD, limit=READ_JOBS, after=last))
    has_more = causes.last is not None and causes.jobs == READ_JOBS
    return Page(
        "dead.html",
        {
            "causes": causes,
            "total": visit.desk.counts(visit.scope)[JobState.DEAD],
            "is_later": last is not None,
            "next_page": visit.link("/dead", after=causes.last.job_id) if has_more and causes.last else None,
            "retried": visit.word("retried"),
            "refused": visit.word("refused"),
        },
    )


def preview(visit: Visit) -> Page:
    """What a retry of many would do."""
    report = visit.desk.bulk("retry", _meant(visit), actor=ACTOR, dry_run=True, limit=RETRIED_JOBS)
    words = {name: visit.word(name) for name in ("scope", "kind", "error")}
    return Page("retry.html", {**words, "report": report, "retried": visit.word("retried")})


def retry_many(visit: Visit) -> Elsewhere:
    """Do it."""
    report = visit.desk.bulk("retry", _meant(visit), actor=ACTOR, limit=RETRIED_JOBS)
    told = {"retried": report.done, "refused": report.refused or ""}
    if report.after is None:
        return Elsewhere(visit.link("/dead", **told))
    return Elsewhere(visit.link("/dead/retry", kind=visit.word("kind"), error=visit.word("error"), **told))


def _meant(visit: Visit) -> JobFilter:
    kind = visit.word("kind")
    return JobFilter(visit.scope, JobState.DEAD, Exact(kind) if kind else None, error=visit.word("error") or None)
