"""The form that sends a signal to a workflow. It belongs to one wait, and reports what became of the signal."""

from __future__ import annotations

import json
from contextlib import suppress
from typing import Any, NamedTuple

from telha_queue.config import SIGNAL_KIND
from telha_queue.errors import IdempotencyConflict, InvalidArgument, JobNotFound
from telha_queue.job import Exact, JobRecord, JobState
from telha_queue.membership import workflow_id_of
from telha_queue.model.workflow_rows import Rows
from telha_queue.queue import MAX_LIST
from telha_queue.render import parse
from telha_queue.render.workflows import StepStatus, WorkflowStatus
from telha_queue.server.pages.context import PageContext, Redirect
from telha_queue.server.pages.submissions import Outdated, Target, require_version, version_of
from telha_queue.workflows import send_signal
from telha_queue.workflows.status import read_status
from telha_queue.workflows.steps import last_retry


class Receipt(NamedTuple):
    """What became of a signal."""

    job: JobRecord
    """The job that delivers it."""
    text: str
    is_taken: bool = False


def variables_of(ctx: PageContext, job: JobRecord, status: WorkflowStatus | None) -> dict[str, Any]:
    """Return the variables of signal_form.html, or none for a job that is not known to be a workflow."""
    if status is None:
        return {}
    step = _unanswered_wait(ctx, job, status.open_step)
    return {
        "may_signal": ctx.session.principal.may("enqueue") and job.state is not JobState.COMPLETED,
        "open_wait": step,
        "wait_version": _version(job, step),
        "receipt": _receipt(ctx, job, status),
    }


def send(ctx: PageContext) -> Redirect:
    """Send a signal. All forms for one wait share an idempotency key, so that none can answer the following wait."""
    job = ctx.job()
    step = _read_wait(ctx, job)
    require_version(ctx, WAIT, _version(job, step))
    awaited = step.signals if step else ()
    name = ctx.param("name") if ctx.param("name") in awaited else ctx.typed("name")
    if not ctx.typed("value"):
        raise InvalidArgument("the signal's value is empty; enter JSON, such as true or false")
    value = parse.json_of(ctx.typed("value"))
    number = step.number if step and name in awaited else None
    key = f"wait {ctx.param('version')}" if number else f"form {ctx.submission}"
    try:
        sent = send_signal(ctx.session, job.scope, job.job_id, name, value, idempotency_key=key)
    except IdempotencyConflict:
        raise Outdated("Nothing was sent, because another signal has answered this wait.") from None
    return Redirect(ctx.link(f"/jobs/{job.job_id}", sent=sent.job_id, sent_to=number))


def _read_version(ctx: PageContext) -> str:
    job = ctx.job()
    return _version(job, _read_wait(ctx, job))


WAIT = Target("what the workflow waits for", _read_version)


def _version(job: JobRecord, wait: StepStatus | None) -> str:
    """A wait that has rejected a value takes another, both before and after the workflow's retry."""
    if wait is None:
        return version_of(None)
    return version_of(wait.number, wait.started_at, wait.signals, wait.error is None, last_retry(job))


def _read_wait(ctx: PageContext, job: JobRecord) -> StepStatus | None:
    status = read_status(ctx.session, job, limit=1)
    return _unanswered_wait(ctx, job, status.open_step if status else None)


def _unanswered_wait(ctx: PageContext, job: JobRecord, step: StepStatus | None) -> StepStatus | None:
    """Return the open step if a signal that is sent now would end it, and so could not reach a later wait.

    A signal moves from its job to the mailbox and then into the step, so they are read in that order.
    """
    if step is None or not step.signals or (step.until is not None and step.until < ctx.session.now_us()):
        return None
    if any(_name_of(sender) in step.signals for sender in _senders(ctx, job)):
        return None
    rows = Rows(ctx.session, job.scope, job.job_id)
    if any(any(rows.scan(rows.signals(name), page_rows=1)) for name in step.signals if name.isprintable()):
        return None
    return step if rows.get(rows.step(step.number)) is None else None


def _senders(ctx: PageContext, job: JobRecord) -> list[JobRecord]:
    """Return the unfinished jobs that deliver signals to a workflow."""
    kind, senders = Exact(SIGNAL_KIND), []
    for state in (JobState.PENDING, JobState.LEASED):
        if count := ctx.session.counts(job.scope, kind)[state]:  # asking for more would scan the scope's backlog
            senders += ctx.session.list(job.scope, state=state, kinds=kind, limit=min(count, MAX_LIST))
    return [sender for sender in senders if workflow_id_of(sender) == job.job_id]


def _name_of(sender: JobRecord) -> str:
    """Return the name in a signal's job, for which `workflow_id_of` has found an id."""
    return str(json.loads(sender.payload).get("name"))


def _receipt(ctx: PageContext, job: JobRecord, status: WorkflowStatus) -> Receipt | None:
    """Follow the signal that the form has just sent."""
    sent = None
    with suppress(JobNotFound):
        sent = ctx.session.get(job.scope, parse.job_id_of(ctx.param("sent"))) if ctx.param("sent") else None
    if sent is None or sent.kind != SIGNAL_KIND or workflow_id_of(sent) != job.job_id:
        return None
    if sent.state is JobState.DEAD:
        return Receipt(sent, "The signal could not be delivered.")
    if sent.state is not JobState.COMPLETED:
        return Receipt(sent, "The signal was sent, and waits for a worker to deliver it.")
    name, rows = _name_of(sent), Rows(ctx.session, job.scope, job.job_id)
    if rows.get(rows.signal(name, sent)) is not None:
        return Receipt(sent, f"The signal {name} is stored, but no wait has taken it yet.")
    for step in status.steps:
        if step.number == ctx.integer("sent_to"):
            if step.error is not None:
                return Receipt(sent, f"The signal's value was rejected by {step.title}.")
            if step.received == name:
                return Receipt(sent, f"The signal was delivered to {step.title}.", is_taken=True)
    return Receipt(sent, "The workflow has read the signal.")
