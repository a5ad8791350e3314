"""The tasks that deliver signals, wake waiting workflows and cancel their children. They need no workflow's code.

No wake-up is lost. A signal's job stores the signal and then looks for the wait. A wait enqueues a wake job in the
write that releases the workflow, and that job looks for the signal. Whichever write is second, its job sees both.
"""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from typing import Any
from uuid import UUID

from telha_queue.config import SIGNAL_KIND, WAKE_KIND
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import InvalidArgument, InvalidTransition, JobNotFound
from telha_queue.facade import arguments as check
from telha_queue.job import JobRecord, JobSpec, JobState, Unique
from telha_queue.worker import JSON, BadPayload, Job, Permanent, task
from telha_queue.workflows.children import cancel_children
from telha_queue.workflows.rows import MAX_NAME_BYTES, Rows
from telha_queue.workflows.steps import Step, read_open_step

RECHECK_SECS = 86_400
"""How long a workflow waits for signals or children before it checks for itself, in case a control job was removed."""
_MAX_ATTEMPTS = 100


@task(SIGNAL_KIND, codec=JSON, priority=0, max_attempts=_MAX_ATTEMPTS)
def deliver(job: Job, job_id: str, name: str, value: Any) -> None:
    """Store a signal once, and wake its workflow if that is waiting for it."""
    try:
        check.name("a signal's name", name, MAX_NAME_BYTES)
        if value is None:
            raise InvalidArgument("a signal's value must not be null")
        encoded = JSON.encode_result(value)
    except InvalidArgument as error:
        raise BadPayload(str(error)) from None
    rows = Rows(job.queue, job.scope, _parse_id(job_id))
    key, is_stored = rows.signal(name, job.record), job.durable_continuation is not None
    if not is_stored:
        with job.queue.transaction() as tx:
            tx.checkpoint(job.record, b"stored", durable=True)
            tx.put(STEPS_FAMILY, key, encoded)
    workflow = _find(job, job_id)
    if workflow is not None and workflow.state is not JobState.COMPLETED:
        _wake_if_ready(job, workflow, rows)
    elif rows.get(key) is not None:
        with job.queue.transaction() as tx:
            tx.checkpoint(job.record, b"stored", durable=True)
            tx.delete(STEPS_FAMILY, key)
        reason = "does not exist" if workflow is None else "has completed"
        raise Permanent(f"signal {name!r} was not received, because job {job_id} {reason}")


@task(WAKE_KIND, codec=JSON, priority=0, max_attempts=_MAX_ATTEMPTS)
def wake(job: Job, job_id: str) -> None:
    """Wake a workflow whose wait may be over, or cancel the children of one that is dead."""
    workflow = _find(job, job_id)
    if workflow is None:
        return
    rows = Rows(job.queue, job.scope, workflow.job_id)
    if workflow.state is not JobState.DEAD:
        _wake_if_ready(job, workflow, rows)
    elif (step := read_open_step(rows)) is not None and step.error is None:
        cancel_children(job.queue, workflow, step)


CONTROL_TASKS = (deliver, wake)
"""Every worker that runs workflows must also have these."""


def wake_after(workflow: JobRecord, jobs: Iterable[UUID] = ()) -> JobSpec:
    """Return a wake job that runs once these jobs have completed or died."""
    options = wake.options(depends_on=[*jobs] or None, dependency_policy="proceed")
    return options.spec(str(workflow.job_id))


def watch(workflow: JobRecord) -> JobSpec:
    """Return the wake job that runs when the workflow itself ends. Enqueueing it again has no effect until then."""
    return wake_after(workflow, [workflow.job_id])._replace(unique=Unique.one_waiting(f"end of {workflow.job_id}"))


def oldest_signal(rows: Rows, step: Step) -> tuple[str, bytes, bytes] | None:
    """Return the name, key and value of the oldest stored signal that was sent in time for a wait."""
    found = []
    for name in step.signals:
        prefix = rows.signals(name)
        for key, value in rows.scan(prefix, page_rows=1):
            order = key.removeprefix(prefix)
            if step.until is None or int.from_bytes(order[:8]) <= step.until:
                found.append((order, name, key, value))
            break
    return min(found)[1:] if found else None


def _wake_if_ready(job: Job, workflow: JobRecord, rows: Rows) -> None:
    """A workflow that is running either sees the signal, or enqueues another wake job."""
    if workflow.state is not JobState.PENDING or (step := read_open_step(rows)) is None or step.error is not None:
        return
    is_ready = step.type == "gather" and job.kind == WAKE_KIND
    if is_ready or (step.until is not None and step.until <= job.queue.now_us()) or oldest_signal(rows, step):
        with suppress(InvalidTransition, JobNotFound):
            job.queue.reschedule(job.scope, workflow.job_id, delay_secs=0)


def _find(job: Job, job_id: str) -> JobRecord | None:
    try:
        return job.queue.get(job.scope, _parse_id(job_id))
    except JobNotFound:
        return None


def _parse_id(job_id: str) -> UUID:
    try:
        return UUID(job_id)
    except (ValueError, TypeError, AttributeError):
        raise BadPayload("job_id must be the id of a workflow") from None
