"""A workflow's part of its job's page, and the actions on a workflow."""

from __future__ import annotations

from contextlib import suppress
from itertools import compress
from typing import Any
from uuid import uuid4

from telha_queue.errors import InvalidArgument, InvalidTransition, JobNotFound
from telha_queue.job import JobRecord, JobState
from telha_queue.render import parse, waiting
from telha_queue.render.workflows import MAX_STEP, PAGE_STEPS, StepStatus, WorkflowStatus
from telha_queue.server.pages.context import ACTOR, Download, Page, PageContext, Redirect
from telha_queue.server.pages.paging import page_of
from telha_queue.server.pages.timeline import Segment, segments_of
from telha_queue.workflows import retry_from, send_signal
from telha_queue.workflows.status import count_enqueued, read_children, read_status, read_value

PARAMETERS = ("steps_from", "gather", "children_from", "children_page", "sent")
"""The query parameters of the job's page that this module reads."""
_PAGE_CHILDREN = 10
_PREVIEWED_STEPS = 50


def variables_of(ctx: PageContext, job: JobRecord) -> dict[str, Any]:
    """Return the variables of workflow.html. `workflow` is None for a job without steps or signals."""
    status = read_status(ctx.session, job, ctx.integer("steps_from"))
    if status is None:
        return {"workflow": None}
    children = status.children
    if (number := ctx.integer("gather")) is not None:
        start = min(max(ctx.integer("children_from") or 0, 0), MAX_STEP)
        with suppress(InvalidArgument):  # a retry may have deleted the step since the link was made
            children = read_children(ctx.session, job, number, start)
    first = status.steps[0].number if status.steps else status.last_step + 1
    return {
        "workflow": status,
        "child_waits": _child_waits(ctx, job, status),
        "bars": _bars(status.steps),
        "earlier_step": max(first - PAGE_STEPS, 1) if first > 1 else None,
        "children": children,
        "child_rows": page_of(ctx, "children_page", children.rows if children else (), _PAGE_CHILDREN),
        "may_signal": ctx.session.principal.may("enqueue") and job.state is not JobState.COMPLETED,
        "signal_key": f"signal {uuid4()}",  # submitting the form twice sends one signal
        "sent": _sent_signal(ctx, job),
    }


def signal(ctx: PageContext) -> Redirect:
    """Send a signal to a workflow."""
    job, value = ctx.job(), parse.json_of(ctx.typed("value") or "true")
    sent = send_signal(
        ctx.session, job.scope, job.job_id, ctx.param("name"), value, idempotency_key=ctx.param("key") or None
    )
    return Redirect(ctx.link(f"/jobs/{job.job_id}", sent=sent.job_id))


def preview_retry(ctx: PageContext) -> Page:
    """List the steps that a retry from a step would run again, and ask for confirmation."""
    job, number = ctx.job(), ctx.integer("number") or 0
    ctx.session.principal.require_operation("retry")
    if job.state is not JobState.DEAD:
        raise InvalidTransition(job.job_id, verb="retry", state=job.state)
    status = read_status(ctx.session, job, number, _PREVIEWED_STEPS)
    steps = status.steps if status else []
    if not steps or steps[0].number != number or not steps[0].may_run_again:
        raise InvalidArgument(f"job {job.job_id} cannot be retried from step {number}; choose a step on its page")
    return Page("retry_step.html", {"job": job, "workflow": status})


def retry_from_step(ctx: PageContext) -> Redirect:
    """Requeue a dead workflow, so that a step and all later ones run again."""
    job_id, number = parse.job_id_of(ctx.param("job_id")), ctx.integer("number") or 0
    scope = ctx.session.scope_of_job(job_id)
    if ctx.integer("generation") is not None and ctx.integer("generation") != ctx.job().lease_generation:
        raise InvalidArgument(f"job {job_id} has run again since its steps were listed; return to its page")
    return Redirect(ctx.job_link(retry_from(ctx.session, scope, job_id, number, actor=ACTOR)))


def download_value(ctx: PageContext) -> Download:
    """Download a step's full value."""
    job, number = ctx.job(), ctx.integer("number") or 0
    return Download(f"{job.job_id}.step-{number}.json", read_value(ctx.session, job, number))


def _child_waits(ctx: PageContext, job: JobRecord, status: WorkflowStatus) -> list[waiting.Wait]:
    """Return the limits, pauses and missing workers that block the children of a waiting workflow."""
    if (children := status.children) is None or not status.is_suspended:
        return []
    rows, enqueued = children.rows, count_enqueued(ctx.session, job, children.step.number)
    if children.next is not None and enqueued:  # the first page may have finished long before the last child starts
        with suppress(InvalidArgument):
            rows = rows + read_children(ctx.session, job, children.step.number, enqueued - 1, 1).rows
    waits = waiting.shared_obstacles(ctx.session, [row.job for row in rows if row.job])
    if enqueued is not None and enqueued < children.step.children:
        waits.append(waiting.Wait("backlog", "for room in the backlog, which a waiting limit bounds"))
    return waits


def _bars(steps: list[StepStatus]) -> list[Segment]:
    """Lay the steps end to end, and those that ran at the same time side by side.

    A wait of days would hide all work, so none is drawn longer than the longest work.
    """
    groups = _simultaneous(steps)
    spans = [(min(map(_start_us, group)), max(map(_end_us, group))) for group in groups]
    durations = [end_us - start_us for start_us, end_us in spans]
    is_work = [group[0].type not in ("wait", "sleep") for group in groups]
    work_us = max(compress(durations, is_work), default=0)
    segments = segments_of([("shortened", work_us) if 0 < work_us < us else ("whole", us) for us in durations])
    return [
        segment if len(group) == 1 else segment.part(_start_us(step) - start_us, step.duration_us or 0)
        for group, (start_us, _), segment in zip(groups, spans, segments, strict=True)
        for step in group
    ]


def _simultaneous(steps: list[StepStatus]) -> list[list[StepStatus]]:
    """Group consecutive steps of functions whose times intersect. They are stored in the order of their ends."""
    groups: list[list[StepStatus]] = []
    for step in steps:
        group = [step]
        while groups and step.type == groups[-1][0].type == "step" and _start_us(step) < _end_us(groups[-1][-1]):
            group = groups.pop() + group
        groups.append(group)
    return groups


def _start_us(step: StepStatus) -> int:
    return step.started_at or 0


def _end_us(step: StepStatus) -> int:
    return _start_us(step) + (step.duration_us or 0)


def _sent_signal(ctx: PageContext, job: JobRecord) -> JobRecord | None:
    """Return the job that delivers the signal that the form has just sent."""
    with suppress(JobNotFound):
        return ctx.session.get(job.scope, parse.job_id_of(ctx.param("sent"))) if ctx.param("sent") else None
    return None
