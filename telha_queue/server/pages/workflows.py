"""A workflow's part of its job's page, and the actions on a workflow."""

from __future__ import annotations

from contextlib import suppress
from itertools import compress
from typing import Any

from telha_queue.errors import InvalidArgument, InvalidTransition
from telha_queue.job import JobRecord, JobState
from telha_queue.render import waiting
from telha_queue.render.workflows import PAGE_STEPS, ChildCounts, StepStatus, WorkflowStatus
from telha_queue.server.pages.context import ACTOR, Download, Page, PageContext, Redirect
from telha_queue.server.pages.timeline import Segment, segments_of
from telha_queue.workflows import count_children, retry_from
from telha_queue.workflows.status import count_enqueued, read_children, read_status, read_value

PARAMETERS = ("steps_from", "gather", "sent", "sent_to")
"""The query parameters of the job's page that concern workflows."""
_LISTED_CHILDREN = 5
_PREVIEWED_STEPS = 50


def variables_of(ctx: PageContext, job: JobRecord) -> dict[str, Any]:
    """Return the variables of workflow.html. `workflow` is None for a job without steps or signals."""
    status = read_status(ctx.session, job, ctx.integer("steps_from"))
    if status is None:
        return {"workflow": None}
    children, counts = status.children, status.counts
    number = ctx.integer("gather")
    if number is not None and (children is None or children.step.number != number):
        with suppress(InvalidArgument):  # a retry may have deleted the step since the link was made
            children, counts = read_children(ctx.session, job, number), count_children(ctx.session, job, number)
    first = status.steps[0].number if status.steps else status.last_step + 1
    return {
        "workflow": status,
        "child_waits": _child_waits(ctx, job, status),
        "bars": _bars(status.steps),
        "earlier_step": max(first - PAGE_STEPS, 1) if first > 1 else None,
        "children": children,
        "child_counts": counts,
        "progress": _progress(counts) if counts else [],
        "child_rows": children.rows[:_LISTED_CHILDREN] if children else [],
    }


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
    job, number = ctx.job(), ctx.integer("number") or 0
    return Redirect(ctx.job_link(retry_from(ctx.session, job.scope, job.job_id, number, actor=ACTOR)))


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


def _progress(counts: ChildCounts) -> list[Segment]:
    """Return the segments of the children's progress bar. Their `duration_us` is a number of children."""
    states = JobState.DEAD, JobState.COMPLETED, JobState.LEASED, JobState.PENDING
    return segments_of([(str(state), count) for state in states if (count := counts.by_state[state])])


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
