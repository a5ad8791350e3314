"""Runs the steps that enqueue an independent job: `start` and `defer`.

A job has no id before its write, so that write stores the open step, and a second one the id. After a crash between
them, the job is found by its key. The step's `enqueued` stays 0, so that no release cancels the job as a child.
"""

from __future__ import annotations

import json
from contextlib import suppress
from uuid import UUID

from telha_queue.errors import BacklogFull, IdempotencyConflict, JobNotFound, UniqueConflict
from telha_queue.job import JobRecord, JobSpec
from telha_queue.scope import Scope
from telha_queue.workflows.children import child_key, new_generation, scope_of
from telha_queue.workflows.inputs import spec_digest
from telha_queue.workflows.replay import POLL_SECS, InvalidStep, Replay
from telha_queue.workflows.steps import Step


def start(replay: Replay, step_type: str, name: str, spec: JobSpec) -> UUID:
    """See `Flow.start` and `Flow.defer`."""
    workflow = replay.job.record
    with replay.halting():
        if not isinstance(spec, JobSpec):
            raise InvalidStep(f"{step_type} {name!r} needs a task's spec(...), not {type(spec).__name__}")
        scope, spec = scope_of(spec, workflow.scope), JobSpec._make(spec)
        if step_type == "defer":
            if scope != workflow.scope:
                raise InvalidStep(f"the job of defer {name!r} has scope {scope}; it must run in the workflow's scope")
            spec = spec._replace(depends_on=[*(spec.depends_on or ()), workflow.job_id], dependency_policy="proceed")
    step = replay.begin(step_type, name, spec_digest(spec).hex())._replace(excludes_0_2=True)
    replay.raise_stored(step)
    with replay.halting():
        try:
            job_id = UUID(json.loads(step.value)) if step.value else _enqueue(replay, step, scope, spec).job_id
        except BacklogFull:
            replay.suspend(step, POLL_SECS)
        except (IdempotencyConflict, UniqueConflict, JobNotFound) as error:
            failure = error
        else:
            if step_type == "defer":
                _require_waiting(replay, step, job_id)
            if step.ended_at is None:
                replay.end(step._replace(value=json.dumps(str(job_id)).encode()))
            return job_id
    replay.fail(step, failure)
    raise failure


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
    with replay.writing() as tx:
        replay.put_open(tx, step)
        tx.enqueue_many(scope, [spec._replace(idempotency_key=key)])
    return tx.jobs[-1]


def _require_waiting(replay: Replay, step: Step, job_id: UUID) -> None:
    """A workflow must not go on once its clean-up may have run."""
    workflow = replay.job.record
    may_have_ended = workflow.events_dropped or any(event.transition == "retried" for event in workflow.events)
    if step.ended_at is not None and not may_have_ended:
        return
    with suppress(JobNotFound):
        if workflow.job_id in replay.queue.get(workflow.scope, job_id).waits_for:
            return
    raise InvalidStep(
        f"job {job_id} of defer {step.name!r} is not waiting for the workflow, and may have run; "
        f"to defer another, retry from step {step.number} or earlier"
    )
