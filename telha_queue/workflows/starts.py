"""Runs the steps that enqueue an independent job: `start` and `defer`.

A job has no id before its write, so that write stores the open step, and a second one the id. After a crash between
them, the job is found by its key. The step's `enqueued` stays 0, so that no release cancels the job as a child.
"""

from __future__ import annotations

import json
from collections.abc import Iterable
from contextlib import suppress
from uuid import UUID

from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import BacklogFull, IdempotencyConflict, JobNotFound, UniqueConflict
from telha_queue.facade import arguments as check
from telha_queue.job import MAX_DEPENDENCIES, JobRecord, JobSpec, JobState, Unique
from telha_queue.scope import Scope
from telha_queue.workflows.child_specs import admitted
from telha_queue.workflows.children import TaskSpec, child_key, new_generation, parent_id, scope_of
from telha_queue.workflows.control import barrier
from telha_queue.workflows.inputs import spec_digest, value_digest
from telha_queue.workflows.layouts import spec_call
from telha_queue.workflows.replay import InvalidStep, Replay
from telha_queue.workflows.steps import Step, last_retry

_ORIGINAL_ERROR = "; before the retry, it ended with: "
_STARTED_HEADER = "telha-started"
"""Marks a job whose own idempotency key takes the place of the one that names its workflow."""


def is_from_workflow(job: JobRecord) -> bool:
    """Whether a workflow enqueued this job."""
    return parent_id(job) is not None or _STARTED_HEADER in job.headers


def start(replay: Replay, step_type: str, name: str, spec: JobSpec) -> UUID:
    """See `Flow.start` and `Flow.defer`."""
    workflow = replay.job.record
    with replay.halting():
        if not isinstance(spec, JobSpec):
            raise InvalidStep(f"{step_type} {name!r} needs a task's spec(...), not {type(spec).__name__}")
        scope = scope_of(spec, workflow.scope)
        if not isinstance(spec, TaskSpec):  # which must keep its comparison of payloads
            spec = JobSpec._make(spec)
        if step_type == "defer":
            spec = _deferred(workflow, name, scope, spec)
    step = replay.begin(step_type, name, spec_digest(spec).hex(), spec_call([spec]))
    replay.raise_stored(step)
    with replay.halting():
        if step_type == "defer":
            if step.value or step.generation:
                _reject_retry(workflow, step)
            step = step._replace(retry_event=last_retry(workflow))
        try:
            job_id = UUID(json.loads(step.value)) if step.value else _enqueue(replay, step, scope, spec).job_id
        except (BacklogFull, IdempotencyConflict, UniqueConflict, JobNotFound) as error:
            failure = error
        else:
            if step_type == "defer":
                replay.defer_counts[name, step.input] += 1
            if step.ended_at is None:
                replay.end(step, value=json.dumps(str(job_id)).encode())
            return job_id
    try:
        if isinstance(failure, BacklogFull):
            replay.on_backlog_full(step)
        replay.fail(step, failure)
        raise failure
    finally:
        del failure  # its traceback refers to this frame


def _enqueue(replay: Replay, step: Step, scope: Scope, spec: JobSpec) -> JobRecord:
    is_enqueued, step = step.generation, step._replace(generation=step.generation or new_generation())
    key = child_key(replay.job.job_id, step, 0) if spec.idempotency_key is None else spec.idempotency_key
    if is_enqueued:
        if (job := replay.queue.get_by_idempotency_key(scope, key)) is not None:
            return job
        if spec.unique is None:  # otherwise the enqueue may have returned a job that lacks the key
            raise InvalidStep(
                f"the job of {step.type} {step.name!r} was purged before the workflow had its id; "
                f"to enqueue another, retry from step {step.number}"
            )
        spec = spec._replace(unique=Unique(spec.unique.key, spec.unique.until))  # do not change the holder again
    headers = spec.headers or {}
    if spec.idempotency_key is not None and check.has_room_for_header(headers, _STARTED_HEADER, "1"):
        spec = spec._replace(headers={**headers, _STARTED_HEADER: "1"})
    row = None
    if step.type == "defer":
        ordinal = replay.defer_counts[step.name, step.input] + 1
        identity = step.name, step.input, spec.group, ordinal
        row = replay.rows.deferred + bytes.fromhex(value_digest(identity))  # a round before a restart may have it
        job = replay.queue.get_by_idempotency_key(scope, same.decode()) if (same := replay.rows.get(row)) else None
        if job is not None and job.state is JobState.PENDING:
            return job

    def write(*jobs: JobSpec) -> JobRecord:
        with replay.writing() as tx:
            replay.put_open(tx, step)
            if row is not None:
                tx.put(STEPS_FAMILY, row, key.encode())
            tx.enqueue_many(scope, jobs)
        return tx.jobs[-1]

    spec = spec._replace(idempotency_key=key)
    is_in_tree = replay.job.record.has_dependents or parent_id(replay.job.record) is not None
    if is_in_tree and replay.job.record.lease_generation > step.lease > 0:
        spec = admitted(spec)  # it has waited once, and the backlog may consist of its own tree
    if step.type == "defer" and len(dependencies := [*(spec.depends_on or ())]) < MAX_DEPENDENCIES:
        waits_for_handlers = barrier(replay.job.record)
        with suppress(BacklogFull):  # a `waiting` limit may never have room for both
            return write(waits_for_handlers, spec._replace(depends_on=[*dependencies, waits_for_handlers]))
    return write(spec)


def _deferred(workflow: JobRecord, name: str, scope: Scope, spec: JobSpec) -> JobSpec:
    """Make a job wait for the workflow. Rejects the options with which it might never run."""
    if scope != workflow.scope:
        raise InvalidStep(f"the job of defer {name!r} has scope {scope}; it must run in the workflow's scope")
    for option in "idempotency_key", "unique", "expires_at", "expires_secs":
        if getattr(spec, option) is not None:
            raise InvalidStep(f"the job of defer {name!r} sets {option}, so it might never run; set that to None")
    if not isinstance(others := spec.depends_on or (), Iterable):
        raise InvalidStep(f"depends_on of defer {name!r} must be a list, not {type(others).__name__}")
    if others and spec.dependency_policy == "cancel":
        raise InvalidStep(f'the job of defer {name!r} runs even if a dependency dies; use dependency_policy "proceed"')
    return spec._replace(depends_on=[*others, workflow.job_id], dependency_policy="proceed")


def _reject_retry(workflow: JobRecord, step: Step) -> None:
    """A workflow must not go on once its clean-up may have run."""
    if last_retry(workflow) > step.retry_event:
        child = f" on child {workflow.job_id}" if parent_id(workflow) else ""
        raise InvalidStep(
            f"the job of defer {step.name!r} may have run when the workflow ended; "
            f"to defer another, retry from step {step.number} or earlier{child}{_original_error(workflow)}"
        )


def _original_error(workflow: JobRecord) -> str:
    """Quote the error that the retry has cleared, so that a search finds the job, after any number of retries."""
    endings = (event.detail for event in reversed(workflow.events) if event.transition in ("dead", "cancelled"))
    lines = (next(endings, None) or "").rpartition(_ORIGINAL_ERROR)[2].splitlines()
    without_frames = "\n".join(line for line in lines if not line.startswith(("  ", "...")))
    return without_frames and _ORIGINAL_ERROR + without_frames
