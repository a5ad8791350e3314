"""Where is my job: the list with its filters, and one job with its trail."""

from __future__ import annotations

from telha_queue.errors import InvalidArgument, JobNotFound, shown
from telha_queue.job import JobRecord, JobState
from telha_queue.reasons import last_error
from telha_queue.render import describe, typed
from telha_queue.server.pages.contents import contents_of
from telha_queue.server.pages.life import life_of
from telha_queue.server.pages.visit import ACTOR, Download, Elsewhere, Page, Visit

PAGE_JOBS = 50
ARCHIVED = "archived"
"""Stands in the list where others have a state."""
CONTENTS = ("payload", "result", "continuation", "durable_continuation")


def find(visit: Visit) -> Elsewhere:
    """What was typed into the search field: the id of a job, or else the start of a kind."""
    sought = visit.word("q")
    try:
        job_id = typed.job_id_of(sought)
    except InvalidArgument:
        return Elsewhere(visit.link("/jobs", kind=sought))
    return Elsewhere(job_link(visit, visit.desk.find(job_id)))


def job_list(visit: Visit) -> Page:
    """Jobs of a scope, a state and a kind, a page at a time."""
    word = visit.word("state") or visit.word("status")
    is_archived = word == ARCHIVED
    state = None if is_archived or not word else _state_of(word)
    kind, after = visit.word("kind"), visit.word("after")
    last = visit.desk.find(typed.job_id_of(after)) if after else None
    found = visit.desk.list(
        visit.scope, state=state, kinds=kind or None, limit=PAGE_JOBS + 1, after=last, archived=is_archived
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
            "first_page": visit.link("/jobs", **filters),
            "next_page": visit.link("/jobs", **filters, after=jobs[-1].job_id) if len(found) > PAGE_JOBS else None,
        },
    )


def show(visit: Visit) -> Page:
    """One job: how it stands and why, its life, its trail, and what came with it."""
    job = _named(visit)
    contents = {name: contents_of(data) for name in CONTENTS if (data := getattr(job, name)) is not None}
    return Page(
        "job.html",
        {
            "job": job,
            "error": last_error(job),
            "life": life_of(job, visit.desk.now_us()),
            "trail": describe.trail(job),
            "contents": contents,
            "may_retry": visit.may_write and job.state == JobState.DEAD,
            "may_cancel": visit.may_write and job.state in (JobState.PENDING, JobState.LEASED),
        },
    )


def download(visit: Visit) -> Download:
    """What came with a job, byte for byte."""
    job, what = _named(visit), visit.word("what")
    data = getattr(job, what) if what in CONTENTS else None
    if data is None:
        raise JobNotFound(job.job_id)
    return Download(f"{job.job_id}.{what}", data)


def retry(visit: Visit) -> Elsewhere:
    """Put one dead job back in line."""
    job = _named(visit)
    return Elsewhere(job_link(visit, visit.desk.retry(job.scope, job.job_id, actor=ACTOR)))


def cancel(visit: Visit) -> Elsewhere:
    """End one job that has not ended."""
    job = _named(visit)
    return Elsewhere(job_link(visit, visit.desk.cancel(job.scope, job.job_id, visit.word("reason"), actor=ACTOR)))


def job_link(visit: Visit, job: JobRecord) -> str:
    """The address of its page."""
    return visit.link(f"/jobs/{job.job_id}")


def _state_of(word: str) -> JobState:
    if word not in typed.STATES:
        raise InvalidArgument(f"a state is {', '.join(typed.STATES)} or {ARCHIVED}, not {shown(word)}")
    return typed.STATES[word]


def _named(visit: Visit) -> JobRecord:
    return visit.desk.find(typed.job_id_of(visit.word("job_id")))
