"""Keeps a workflow's deferred jobs from starting while the work that they clean up still runs.

A cancelled job is dead at once, although its handler may run on. Deferred jobs therefore also depend on a *barrier*: a
wake job that runs when the workflow ends, and completes once every cancelled handler of the workflow and its
descendants has been reported as stopped, or has had one lease TTL.

No wake-up is lost: a report is stored before it looks for barriers, and a barrier looks again after it is released.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from itertools import pairwise
from typing import NamedTuple
from uuid import UUID

from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import JobNotFound
from telha_queue.facade.batching import batches
from telha_queue.job import FINISHED_STATES, JobRecord, JobState
from telha_queue.model.workflow_rows import Rows
from telha_queue.queue import MAX_LIST
from telha_queue.tasks.job import Job
from telha_queue.workflows.children import cancel_children, own_children_at, parent_id
from telha_queue.workflows.control_calls import find_job, make_due
from telha_queue.workflows.steps import decode_step

BARRIER_HEADER = "telha-barrier"
_LEASE_EVENTS = ("leased", "extended", "checkpoint", "stats")


class _Straggler(NamedTuple):
    """A cancelled job whose handler may still run."""

    job_id: UUID
    until_us: int


def run_barrier(barrier: Job, workflow_id: UUID) -> None:
    """Release the barrier if a handler may still run. Otherwise return, which completes it."""
    if (straggler := _first_straggler(barrier, workflow_id)) is None:
        return
    with barrier.releasing(delay_secs=max(straggler.until_us - barrier.queue.now_us(), 0) / 1_000_000):
        pass
    if _first_straggler(barrier, workflow_id) != straggler:
        make_due(barrier, barrier.job_id)


def record_stop(report: Job, stopped: JobRecord, lease_generation: int) -> None:
    """Store that a cancelled handler has stopped, and wake the barriers of its job and that job's ancestors."""
    with report._fenced() as tx:
        tx.put(STEPS_FAMILY, _rows(report, stopped.job_id).stopped(lease_generation), b"")
    workflow: JobRecord | None = stopped
    while workflow is not None:
        for dependent in _dependents(report, workflow.job_id) if workflow.has_dependents else ():
            if BARRIER_HEADER in dependent.headers and dependent.state is JobState.PENDING and not dependent.is_held:
                make_due(report, dependent.job_id)
        parent = parent_id(workflow)
        workflow = None if parent is None else find_job(report, parent)


def remember_stragglers(workflow: Job) -> None:
    """List the stragglers before steps are discarded, if a job is deferred. Forgets those that have stopped."""
    rows = _rows(workflow, workflow.job_id)
    if not any(rows.scan(rows.deferred, page_rows=1)):
        return
    listed = _listed_ids(rows)
    current = {each.job_id for each in _stragglers_below(workflow, workflow.record)}
    for batch in batches(listed ^ current):
        with workflow._fenced() as tx:
            for job_id in batch:
                if job_id in current:
                    tx.put(STEPS_FAMILY, rows.stragglers + job_id.bytes, b"")
                else:
                    tx.delete(STEPS_FAMILY, rows.stragglers + job_id.bytes)


def _first_straggler(barrier: Job, workflow_id: UUID) -> _Straggler | None:
    # Once an operator has cancelled the deferred jobs, a retried workflow goes on, and its children must be left alone.
    is_needed = any(each.state is JobState.PENDING for each in _dependents(barrier, barrier.job_id))
    workflow = find_job(barrier, workflow_id) if is_needed else None
    return None if workflow is None else next(_stragglers_of(barrier, workflow), None)


def _stragglers_of(caller: Job, job: JobRecord) -> Iterator[_Straggler]:
    """Yield the job itself, if it is one, and then those among its descendants."""
    if (cancellation := _last_cancelled_lease(job)) is not None:
        lease_generation, cancelled_at = cancellation
        rows, until_us = _rows(caller, job.job_id), cancelled_at + _ttl_us(caller)
        if until_us > caller.queue.now_us() and rows.get(rows.stopped(lease_generation)) is None:
            yield _Straggler(job.job_id, until_us)
    if job.has_dependents:  # a wake job depends on every workflow that has had children
        yield from _stragglers_below(caller, job)


def _stragglers_below(caller: Job, workflow: JobRecord) -> Iterator[_Straggler]:
    for child in _children(caller, workflow):
        if child is not None and child.state in FINISHED_STATES:  # an operator may have retried it
            yield from _stragglers_of(caller, child)


def _children(caller: Job, workflow: JobRecord) -> Iterator[JobRecord | None]:
    """Yield the children of recent steps. Cancels those of an open step, since the job that does so may come later."""
    rows = _rows(caller, workflow.job_id)
    for _, row in rows.scan(rows.steps, after=rows.rewind):  # including those that a retry is about to discard
        step = decode_step(row)
        if step.ended_at is None and step.error is None and step.enqueued:
            cancel_children(caller.queue, workflow.scope, workflow.job_id, step)
        if step.ended_at is None or step.ended_at + _ttl_us(caller) > caller.queue.now_us():
            yield from own_children_at(caller.queue, workflow.scope, workflow.job_id, step, range(step.enqueued))
    yield from (find_job(caller, job_id) for job_id in _listed_ids(rows))  # last, since they are listed first


def _last_cancelled_lease(job: JobRecord) -> tuple[int, int] | None:
    """Return the generation and the end of the latest lease that a cancellation ended."""
    generation = job.lease_generation
    for event, previous in pairwise(reversed(job.events)):
        if event.transition == "cancelled" and previous.transition in _LEASE_EVENTS:
            return generation, event.at
        generation -= event.transition == "leased"
    return None


def _ttl_us(caller: Job) -> int:
    """A cancellation erases the lease's own TTL, so this worker's TTL is used instead."""
    return caller.record.lease_ttl_us or 0


def _listed_ids(rows: Rows) -> set[UUID]:
    return {UUID(bytes=key[-16:]) for key, _ in rows.scan(rows.stragglers)}


def _dependents(caller: Job, job_id: UUID) -> Iterator[JobRecord]:
    after = None
    with suppress(JobNotFound):
        while page := caller.queue.dependents(caller.scope, job_id, limit=MAX_LIST, after=after):
            yield from page
            after = page[-1]


def _rows(caller: Job, job_id: UUID) -> Rows:
    return Rows(caller.queue, caller.scope, job_id)
