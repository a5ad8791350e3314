"""Where is my job: the list with its filters, and one job with its trail."""

from __future__ import annotations

from telha_queue.errors import InvalidArgument, JobNotFound, shown
from telha_queue.job import JobRecord, JobState
from telha_queue.reasons import last_error
from telha_queue.render import describe, parse
from telha_queue.server.pages.contents import contents_of
from telha_queue.server.pages.context import ACTOR, Download, Page, PageContext, Redirect
from telha_queue.server.pages.timeline import timeline_of

PAGE_JOBS = 50
ARCHIVED = "archived"
"""Stands in the list where others have a state."""
CONTENTS = ("payload", "result", "continuation", "durable_continuation")


def find(ctx: PageContext) -> Redirect:
    """What was typed into the search field: the id of a job, or else the start of a kind."""
    sought = ctx.word("q")
    try:
        job_id = parse.job_id_of(sought)
    except InvalidArgument:
        return Redirect(ctx.link("/jobs", kind=sought))
    return Redirect(job_link(ctx, ctx.session.find(job_id)))


def job_list(ctx: PageContext) -> Page:
    """Jobs of a scope, a state and a kind, a page at a time."""
    word = ctx.word("state") or ctx.word("status")
    is_archived = word == ARCHIVED
    state = None if is_archived or not word else _state_of(word)
    kind, after = ctx.word("kind"), ctx.word("after")
    last = ctx.session.find(parse.job_id_of(after)) if after else None
    found = ctx.session.list(
        ctx.scope, state=state, kinds=kind or None, limit=PAGE_JOBS + 1, after=last, archived=is_archived
    )
    jobs = found[:PAGE_JOBS]
    filters = {"state": word if state is None else str(state), "kind": kind}
    return Page(
        "jobs.html",
        {
            **filters,
            "jobs": jobs,
            "states": ["", "pending", "leased", "completed", "dead", ARCHIVED],
            "is_later": last is not None,
            "first_page": ctx.link("/jobs", **filters),
            "next_page": ctx.link("/jobs", **filters, after=jobs[-1].job_id) if len(found) > PAGE_JOBS else None,
        },
    )


def show(ctx: PageContext) -> Page:
    """One job: how it stands and why, its life, its trail, and what came with it."""
    job = _named(ctx)
    contents = {name: contents_of(data) for name in CONTENTS if (data := getattr(job, name)) is not None}
    return Page(
        "job.html",
        {
            "job": job,
            "error": last_error(job),
            "life": timeline_of(job, ctx.session.now_us()),
            "trail": describe.trail(job),
            "contents": contents,
            "may_retry": ctx.may_write and job.state == JobState.DEAD,
            "may_cancel": ctx.may_write and job.state in (JobState.PENDING, JobState.LEASED),
        },
    )


def download(ctx: PageContext) -> Download:
    """What came with a job, byte for byte."""
    job, what = _named(ctx), ctx.word("what")
    data = getattr(job, what) if what in CONTENTS else None
    if data is None:
        raise JobNotFound(job.job_id)
    return Download(f"{job.job_id}.{what}", data)


def retry(ctx: PageContext) -> Redirect:
    """Put one dead job back in line."""
    job = _named(ctx)
    return Redirect(job_link(ctx, ctx.session.retry(job.scope, job.job_id, actor=ACTOR)))


def cancel(ctx: PageContext) -> Redirect:
    """End one job that has not ended."""
    job = _named(ctx)
    return Redirect(job_link(ctx, ctx.session.cancel(job.scope, job.job_id, ctx.word("reason"), actor=ACTOR)))


def job_link(ctx: PageContext, job: JobRecord) -> str:
    """The address of its page."""
    return ctx.link(f"/jobs/{job.job_id}")


def _state_of(word: str) -> JobState:
    if word not in parse.STATES:
        raise InvalidArgument(f"a state is {', '.join(parse.STATES)} or {ARCHIVED}, not {shown(word)}")
    return parse.STATES[word]


def _named(ctx: PageContext) -> JobRecord:
    return ctx.session.find(parse.job_id_of(ctx.word("job_id")))
