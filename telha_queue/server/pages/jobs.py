"""Job views: search, list, details, download, retry and cancel."""

from __future__ import annotations

from telha_queue.errors import InvalidArgument, JobNotFound, short_repr
from telha_queue.job import JobRecord, JobState, last_error
from telha_queue.render import describe, parse, waiting
from telha_queue.server.pages.contents import contents_of
from telha_queue.server.pages.context import ACTOR, Download, Page, PageContext, Redirect
from telha_queue.server.pages.timeline import timeline_of

PAGE_JOBS = 50
ARCHIVED = "archived"
"""Value of the state filter that selects the archive."""
READY = "ready"
"""Value of the state filter that selects the pending jobs that could be leased now."""
CONTENTS = ("payload", "result", "continuation", "durable_continuation")


def find(ctx: PageContext) -> Redirect:
    """Redirect a search to the job with that id, or otherwise to the jobs with that kind prefix."""
    query = ctx.param("q")
    try:
        job_id = parse.job_id_of(query)
    except InvalidArgument:
        return Redirect(ctx.link("/jobs", kind=query))
    return Redirect(job_link(ctx, ctx.session.find(job_id)))


def job_list(ctx: PageContext) -> Page:
    """Show one page of jobs, filtered by scope, state, kind and group."""
    state_name = ctx.param("state") or ctx.param("status")
    state = None if state_name in ("", ARCHIVED, READY) else _parse_state(state_name)
    kind, group, after = ctx.param("kind"), ctx.param("group", strip=False), ctx.param("after")
    last = ctx.session.find(parse.job_id_of(after)) if after else None
    matches = ctx.session.list(
        ctx.scope,
        state=state,
        kinds=kind or None,
        limit=PAGE_JOBS + 1,
        after=last,
        archived=state_name == ARCHIVED,
        group=group or None,
        ready=state_name == READY,
    )
    jobs = matches[:PAGE_JOBS]
    filters = {"state": state_name if state is None else str(state), "kind": kind, "group": group}
    return Page(
        "jobs.html",
        {
            **filters,
            "jobs": jobs,
            "waits": waiting.notes(ctx.session, jobs),
            "states": ["", "pending", READY, "leased", "completed", "dead", ARCHIVED],
            "has_previous": last is not None,
            "first_page": ctx.link("/jobs", **filters),
            "next_page": ctx.link("/jobs", **filters, after=jobs[-1].job_id) if len(matches) > PAGE_JOBS else None,
        },
    )


def show(ctx: PageContext) -> Page:
    """Show a job's state, error, timeline, event trail and contents."""
    job = _requested_job(ctx)
    contents = {name: contents_of(data) for name in CONTENTS if (data := getattr(job, name)) is not None}
    return Page(
        "job.html",
        {
            "job": job,
            "error": last_error(job),
            "reasons": waiting.reasons_of(ctx.session, job),
            "unblocked": waiting.UNBLOCKED,
            "timeline": timeline_of(job, ctx.session.now_us()),
            "trail": describe.trail(job),
            "contents": contents,
            "may_retry": ctx.may_write and job.state == JobState.DEAD,
            "may_cancel": ctx.may_write and job.state in (JobState.PENDING, JobState.LEASED),
        },
    )


def download(ctx: PageContext) -> Download:
    """Download a job's full payload, result or checkpoint."""
    job, field = _requested_job(ctx), ctx.param("what")
    data = getattr(job, field) if field in CONTENTS else None
    if data is None:
        raise JobNotFound(job.job_id)
    return Download(f"{job.job_id}.{field}", data)


def retry(ctx: PageContext) -> Redirect:
    """Requeue a dead job."""
    job = _requested_job(ctx)
    return Redirect(job_link(ctx, ctx.session.retry(job.scope, job.job_id, actor=ACTOR)))


def cancel(ctx: PageContext) -> Redirect:
    """Cancel a pending or leased job."""
    job = _requested_job(ctx)
    return Redirect(job_link(ctx, ctx.session.cancel(job.scope, job.job_id, ctx.param("reason"), actor=ACTOR)))


def job_link(ctx: PageContext, job: JobRecord) -> str:
    """Return the URL of a job's page."""
    return ctx.link(f"/jobs/{job.job_id}")


def _parse_state(name: str) -> JobState:
    if name not in parse.STATES:
        raise InvalidArgument(f"state must be {', '.join(parse.STATES)}, {READY} or {ARCHIVED}, not {short_repr(name)}")
    return parse.STATES[name]


def _requested_job(ctx: PageContext) -> JobRecord:
    return ctx.session.find(parse.job_id_of(ctx.param("job_id")))
