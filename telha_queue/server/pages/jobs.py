"""A job's page, and the actions on one job."""

from __future__ import annotations

from collections.abc import Callable
from uuid import UUID

from telha_queue.errors import InvalidArgument, JobNotFound
from telha_queue.facade import framework_tasks
from telha_queue.job import FINISHED_STATES, JobRecord, JobState, current_error
from telha_queue.output import last_position
from telha_queue.render import describe, lookup, parse, waiting
from telha_queue.render.text import size
from telha_queue.render.workflows import wait_of
from telha_queue.repair import predict_outcomes
from telha_queue.server.http.errors import status_of
from telha_queue.server.pages import signals, workflows
from telha_queue.server.pages.contents import Contents, contents_of
from telha_queue.server.pages.context import ACTOR, Download, Page, PageContext, Redirect
from telha_queue.server.pages.paging import page_of
from telha_queue.server.pages.retry_notes import encode_ancestors
from telha_queue.server.pages.submissions import Target, form_error, version_of
from telha_queue.server.pages.timeline import timeline_of
from telha_queue.workflows import parent_id

CONTENTS = ("payload", "result", "continuation", "durable_continuation")
PAGE_RELATED_JOBS = 10
"""Dependencies, and dependents, listed at a time."""


def job_version(job: JobRecord) -> str:
    """Return the version of a job's state. A job that was retried and has died again has another."""
    last_lease = job.lease_generation if job.state in FINISHED_STATES else None
    return version_of(str(job.state), job.ended_at, last_lease)


JOB = Target("the job's state", lambda ctx: job_version(ctx.job()))


def show(ctx: PageContext, rejection: InvalidArgument | None = None) -> Page:
    """Show a job's state, error, timeline, event trail, related jobs and contents. The id may be a prefix."""
    jobs = lookup.candidates(ctx.session, ctx.param("job_id"), ctx.session.principal.scopes)
    if len(jobs) > 1:
        message = lookup.ambiguity(ctx.param("job_id"), jobs)
        return Page("candidates.html", {"message": message, "jobs": jobs[: lookup.MAX_CANDIDATES]})
    job, now_us = jobs[0], ctx.session.now_us()
    contents = {name: contents_of(data) for name in CONTENTS if (data := getattr(job, name)) is not None}
    if task := framework_tasks.task_of(job):  # the message holds the arguments that the task's reprs hide
        contents = {"payload": Contents(size(job.payload_bytes), f"a {task.framework} message", "", is_truncated=False)}
    waits_for = set(job.waits_for)
    blocking_first = sorted(job.depends_on, key=lambda job_id: job_id not in waits_for)
    dependencies = page_of(ctx, "dependencies_page", blocking_first, PAGE_RELATED_JOBS)
    dependents = _dependents(ctx, job)
    may_reschedule = ctx.may_write and job.state == JobState.PENDING
    workflow = workflows.variables_of(ctx, job)
    wait = wait_of(workflow["workflow"])
    parent = parent_id(job)
    return Page(
        "job.html",
        {
            "job": job,
            "task": task,
            "headers": framework_tasks.other_headers(job, task),
            "error": current_error(job),
            "reasons": [each for each in waiting.waits_of(ctx.session, job, wait) if each.reason != "workflow"],
            "wait": wait,
            "parent_id": parent,
            "parent": parent and _get_or_none(ctx, job, parent),
            **workflow,
            **signals.variables_of(ctx, job, workflow["workflow"]),
            "rejection": form_error(rejection)["error"],
            "timeline": timeline_of(job, now_us, is_task=task is not None),
            "trail": describe.trail(job, task),
            "output_position": last_position(ctx.session, job),
            "contents": contents,
            "dependencies": dependencies,
            "dependency_jobs": {job_id: _get_or_none(ctx, job, job_id) for job_id in dependencies.rows},
            "dependents": dependents[:PAGE_RELATED_JOBS],
            "has_more_dependents": len(dependents) > PAGE_RELATED_JOBS,
            "may_retry": ctx.may_write and job.state == JobState.DEAD,
            "may_cancel": ctx.may_write and job.state in (JobState.PENDING, JobState.LEASED),
            "may_reschedule": may_reschedule,
            "may_run_now": may_reschedule and (job.not_before or 0) > now_us,
            "may_copy": ctx.session.principal.may("enqueue") and not task,
        },
    )


def showing_errors(handler: Callable[[PageContext], Redirect]) -> Callable[[PageContext], Page | Redirect]:
    """Make a form of a job's page show that page again, with its input, if the input is invalid."""

    def checked_handler(ctx: PageContext) -> Page | Redirect:
        try:
            return handler(ctx)
        except InvalidArgument as error:
            return show(ctx, error)._replace(status=status_of(error))

    return checked_handler


def download(ctx: PageContext) -> Download:
    """Download a job's full payload, result or checkpoint."""
    job, field = ctx.job(), ctx.param("what")
    data = getattr(job, field) if field in CONTENTS else None
    if data is None:
        raise JobNotFound(job.job_id)
    return Download(f"{job.job_id}.{field}", data)


def retry(ctx: PageContext) -> Redirect:
    """Requeue a dead job, and report what that means for the workflows above it."""
    job = ctx.job()
    workflows = encode_ancestors(predict_outcomes(ctx.session, [job]))
    ctx.session.retry(job.scope, job.job_id, actor=ACTOR)
    return Redirect(ctx.link(f"/jobs/{job.job_id}", workflows=workflows))


def cancel(ctx: PageContext) -> Redirect:
    """Cancel a pending or leased job."""
    job = ctx.job()
    return Redirect(ctx.job_link(ctx.session.cancel(job.scope, job.job_id, ctx.typed("reason"), actor=ACTOR)))


def run_now(ctx: PageContext) -> Redirect:
    """End a pending job's delay or backoff."""
    job = ctx.job()
    return Redirect(ctx.job_link(ctx.session.reschedule(job.scope, job.job_id, delay_secs=0)))


def set_priority(ctx: PageContext) -> Redirect:
    """Change a pending job's priority."""
    job, priority = ctx.job(), ctx.integer("priority")
    if priority is None:
        raise InvalidArgument("priority is empty; enter a number from 0 to 255")
    return Redirect(ctx.job_link(ctx.session.reschedule(job.scope, job.job_id, priority=priority)))


def _dependents(ctx: PageContext, job: JobRecord) -> list[JobRecord]:
    """Return a page of the job's dependents, and one more if there is another page."""
    if not job.has_dependents:
        return []
    after = ctx.param("dependents_after")
    last = _get_or_none(ctx, job, parse.job_id_of(after)) if after else None
    return ctx.session.dependents(job.scope, job.job_id, limit=PAGE_RELATED_JOBS + 1, after=last)


def _get_or_none(ctx: PageContext, job: JobRecord, related_id: UUID) -> JobRecord | None:
    """Return a job in the same scope, or None if it has been purged."""
    try:
        return ctx.session.get(job.scope, related_id)
    except JobNotFound:
        return None
