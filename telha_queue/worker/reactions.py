"""`on_dead`: enqueues a *reaction* when a failed attempt ends a job.

A worker that stores the final failure enqueues the reaction in the same transaction. A crashed worker stores nothing,
so a job that a crash could end first gets a *guard*: a dependent job, which runs once the job has ended and enqueues
the reaction if that is due. Both use one idempotency key per death. That key may be purged before a late guard runs, so
the transaction also *dismisses* the guard. docs/internals/format.md specifies these jobs.
"""

from __future__ import annotations

import json
import logging
from collections.abc import Iterable, Sequence
from contextlib import suppress
from typing import Any
from uuid import UUID

from telha_queue._internal._codec import decode_record
from telha_queue.config import GUARD_KIND, REACTION_HEADER, QueueConfig
from telha_queue.errors import (
    BacklogFull,
    ConfigError,
    CorruptionError,
    IdempotencyConflict,
    JobError,
    JobNotFound,
    UniqueConflict,
)
from telha_queue.facade.arguments import failure_info
from telha_queue.job import Failure, JobRecord, JobSpec, JobState, Unique, explained_error
from telha_queue.model.transitions import Rejection, policy_for, step
from telha_queue.queue import Queue
from telha_queue.worker.deaths import Death, reaction_key
from telha_queue.worker.execution.outcome import REJECTIONS, summarize
from telha_queue.worker.job import Job
from telha_queue.worker.retry_classification import Permanent, Retry
from telha_queue.worker.task import AnyTask, task

log = logging.getLogger("telha_queue.worker")

_LEASE_HEADER = "telha-lease"
_DISMISSED_HEADER = "telha-dismissed"
_GUARD_ATTEMPTS = 5
"""Few, because under an ordered limit a retrying guard holds back the jobs that would make room in a full backlog."""
_UNKNOWN = "unknown"
_REFUSALS = (*REJECTIONS, BacklogFull, CorruptionError, IdempotencyConflict, JobNotFound, UniqueConflict)
"""Errors that may concern only the reaction, and that repeating the write would not overcome."""


def store_failure(queue: Queue, reaction: JobSpec | None, failure: Failure) -> JobRecord:
    """Like `Queue.fail`, and enqueue the reaction if the job dies. A refused reaction is only logged."""
    record = failure.lease
    assert isinstance(record, JobRecord)
    if reaction is None or (reason := _predict_dead_reason(queue, record, failure)) is None:
        stored = queue.fail(record, failure.error, **_options_of(failure))
        if reaction is not None and stored.dead_reason is not None:  # the settings or the time have changed
            try:
                death = Death(record.job_id, stored.dead_reason, failure.error)
                queue.enqueue(record.scope, **_job_for(reaction, death, record, record.lease_generation)._asdict())
            except JobError as error:
                _log_refusal(record, error)
        return stored
    death = Death(record.job_id, reason, failure.error)
    try:
        job = _job_for(reaction, death, record, record.lease_generation)
        if _crash_may_end(record, queue.config):
            with suppress(BacklogFull, UniqueConflict):  # whatever refused the guard refuses its dismissal too
                return _fail_with(queue, failure, job, _guard_of(record, reaction))
        return _fail_with(queue, failure, job, None)
    except _REFUSALS as error:
        stored = queue.fail(record, failure.error, **_options_of(failure))
        _log_refusal(record, error)
        return stored


def _predict_dead_reason(queue: Queue, record: JobRecord, failure: Failure) -> str | None:
    fields = decode_record(record.value)
    command = failure_info(*failure[1:]).command()
    command = command._replace(worker_id=fields.worker_id or "", lease_generation=fields.lease_generation)
    failed = step(fields, command, queue.now_us(), policy_for(queue.config, record.kind))
    return None if isinstance(failed, Rejection) else failed.dead_reason


def _fail_with(queue: Queue, failure: Failure, reaction: JobSpec, guard_spec: JobSpec | None) -> JobRecord:
    """Store a final failure, enqueue its reaction and dismiss its guard, in one write.

    If the job survives after all, the dependency holds the reaction back until it is cancelled.
    """
    scope, job_id = failure.lease.scope, failure.lease.job_id
    with queue.transaction() as tx:
        tx.fail(failure.lease, failure.error, **_options_of(failure))
        tx.enqueue_many(scope, [reaction._replace(depends_on=[job_id], dependency_policy="proceed")])
        if guard_spec is not None:
            headers = {**(guard_spec.headers or {}), _DISMISSED_HEADER: "1"}
            tx.enqueue_many(scope, [guard_spec._replace(payload=b"", headers=headers)])
    stored, enqueued = tx.jobs[:2]
    if stored.state is not JobState.DEAD:
        try:
            queue.cancel(scope, enqueued.job_id, "the failed job will be retried")
        except JobError as error:
            log.error("job %s did not die, but its on_dead job %s remains: %s", job_id, enqueued.job_id, error)
        if guard_spec is not None:
            with suppress(JobError):  # the next attempt restores the guard too
                queue.enqueue(scope, **guard_spec._asdict())
    return stored


def _options_of(failure: Failure) -> dict[str, Any]:
    return dict(zip(Failure._fields[2:], failure[2:], strict=True))


def _job_for(reaction: JobSpec, death: Death, source: JobRecord, lease_generation: int) -> JobSpec:
    """Describe the reaction to a death. `source` has the payload: it is the dead job's lease, or its guard."""
    key = reaction_key(death.job_id, lease_generation)
    return reaction._replace(payload=source.payload, idempotency_key=key, headers=death._to_headers())


def _log_refusal(record: JobRecord, error: JobError) -> None:
    log.error("job %s (%s): could not enqueue its on_dead job: %s", record.job_id, record.kind, error)


def add_guards(jobs: Iterable[Job]) -> None:
    """Enqueue or update the guards that jobs of a task with `on_dead` need. Blocks, and only logs an error."""
    for job in filter(needs_guard, jobs):
        try:
            job.queue.enqueue(job.scope, **_guard_of(job.record, job._task.limits.on_dead)._asdict())
        except JobError as error:
            log.error("job %s (%s): on_dead will not follow a crash of this attempt: %s", job.job_id, job.kind, error)


def guard_before_reclaim(queue: Queue, lease: JobRecord, reaction: JobSpec) -> None:
    """Add the guard that a worker omitted because it died before starting the job."""
    if not _crash_may_end(lease, queue.config):
        return
    try:
        record = queue.get(lease.scope, lease.job_id)  # a server's reply to an update may lack the payload
        if record.state is JobState.LEASED:
            queue.enqueue(lease.scope, **_guard_of(record, reaction)._asdict())
    except _REFUSALS as error:
        log.error("job %s: on_dead may not follow this crash: %s", lease.job_id, error)


def needs_guard(job: Job) -> bool:
    """Whether `add_guards` would enqueue a guard for a job."""
    return _crash_may_end(job.record, job.queue.config)


def _crash_may_end(record: JobRecord, config: QueueConfig) -> bool:
    """Whether a crash could end the job in this attempt or, if it has failed before, in the next.

    That next attempt may crash before its handler starts, or run in a release that adds no guard.
    """
    crashes_left = (record.max_attempts or config.max_attempts) - record.attempts
    if config.max_crashes:
        crashes_left = min(crashes_left, config.max_crashes - record.crashes)
    attempts_to_cover = 2 if record.attempts else 1
    return crashes_left <= attempts_to_cover or record.expires_at is not None


def _guard_of(record: JobRecord, reaction: JobSpec) -> JobSpec:
    """A job has one guard per operator's retry, because an earlier guard may be due and no longer waits for it."""
    retried_at = max((event.at for event in record.events if event.transition == "retried"), default=0)
    options = {name: getattr(reaction, name) for name in ("kind", "priority", "max_attempts", "cost")}
    return JobSpec(
        GUARD_KIND,
        record.payload,
        priority=0,
        max_attempts=_GUARD_ATTEMPTS,
        headers={
            REACTION_HEADER: json.dumps(options, ensure_ascii=False),
            _LEASE_HEADER: f"{record.lease_generation}",
        },
        unique=Unique(f"guard {retried_at} of {record.job_id}", "leased", "coalesce"),
        depends_on=[record.job_id],
        dependency_policy="proceed",
    )


def guard(job: Job) -> None:
    """Enqueue the reaction if the guarded job has died of a failed attempt, and then remove this job."""
    try:
        reaction, first_lease = JobSpec(**json.loads(job.headers[REACTION_HEADER])), int(job.headers[_LEASE_HEADER])
    except (KeyError, ValueError, TypeError):
        raise Permanent(f"jobs of kind {GUARD_KIND} are enqueued only by workers, for on_dead") from None
    try:
        deaths = [found for job_id in job.record.depends_on if (found := _find_death(job, job_id, first_lease))]
        with job.completing() as tx:
            for death, lease_generation in deaths:
                tx.enqueue_many(job.scope, [_job_for(reaction, death, job.record, lease_generation)])
    except JobError as error:  # the backlog may shrink, and another worker may have the permission
        raise Retry(summarize(error)) from None
    with suppress(JobError):  # without the permission to write, it is left to retention
        job.queue.purge(job.scope, [job.job_id])


def _find_death(guard_job: Job, job_id: UUID, first_lease: int) -> tuple[Death, int] | None:
    """Return a job's first death since a lease, and the generation of the lease that ended in it."""
    if _DISMISSED_HEADER in guard_job.headers:
        return None
    settled = next((event for event in reversed(guard_job.record.events) if event.transition == "settled"), None)
    if settled is not None and (settled.detail or "").endswith(" completed"):
        return None
    try:
        return _death_in_trail(guard_job.queue.get(guard_job.scope, job_id), first_lease)
    except JobNotFound:  # nothing is left to tell a crash from a cancellation or an expiry
        log.warning("job %s was purged before its guard ran; if it crashed, it gets no on_dead job", job_id)
        return None


def _death_in_trail(job: JobRecord, first_lease: int) -> tuple[Death, int] | None:
    found, generation = None, job.lease_generation
    for event in reversed(job.events):
        if generation < first_lease:
            break
        is_latest = generation == job.lease_generation
        if event.transition == "leased":
            generation -= 1
        elif event.transition != "dead" or event.detail is None:  # a snooze past the expiry has no error
            continue
        elif is_latest and job.state is JobState.DEAD and event.at == job.ended_at:
            found = Death(job.job_id, job.dead_reason or _UNKNOWN, explained_error(job) or event.detail), generation
        elif not (is_latest and job.state is JobState.COMPLETED):  # retried since, rather than completed late
            found = Death(job.job_id, _UNKNOWN, event.detail), generation
    return found


def reactions_of(tasks: Iterable[AnyTask]) -> dict[str, JobSpec]:
    """Return the `on_dead` of each kind that has one."""
    reactions: dict[str, JobSpec] = {}
    for each in tasks:
        reactions |= each.limits.guarded
        if each.limits.on_dead is not None:
            reactions[each.kind] = each.limits.on_dead
    return reactions


def with_guard(tasks: Sequence[AnyTask]) -> list[AnyTask]:
    """Return the tasks, followed by one for guards if they need it. Raises ConfigError if its kind is taken."""
    if not (reactions := reactions_of(tasks)):
        return [*tasks]
    others = [each for each in tasks if not each.limits.guarded]
    if any(each.kind == GUARD_KIND for each in others):
        raise ConfigError(f"on_dead needs the kind {GUARD_KIND!r}, which a task has; give that task another kind")
    guard_task = task(GUARD_KIND, priority=0, max_attempts=_GUARD_ATTEMPTS)(guard)
    guard_task.limits.guarded = reactions
    return [*others, guard_task]
