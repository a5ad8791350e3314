"""`on_dead`: enqueues a *reaction* when a failed attempt ends a job.

A worker that stores the final failure enqueues the reaction in the same transaction. A crashed worker stores nothing,
so a job that a crash could end first gets a *guard*: a dependent job, which runs once the job has ended and enqueues
the reaction if that is due. Both use one idempotency key per death. That key may be purged before a late guard runs, so
the transaction also *dismisses* the guard.

A reaction or guard that a full backlog refuses is *postponed*: the same write stores it as rows of application data,
and postponed.py enqueues it later. So is a reaction that is too large to enqueue in a transaction. follow_ups.py has
both forms of these jobs.
"""

from __future__ import annotations

import json
import logging
from collections.abc import Callable, Iterable, Sequence
from contextlib import AbstractContextManager, suppress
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
from telha_queue.job import Failure, JobRecord, JobSpec, JobState, explained_error
from telha_queue.model.transitions import Rejection, policy_for, step
from telha_queue.queue import Queue
from telha_queue.tasks.deaths import Death
from telha_queue.tasks.job import Job
from telha_queue.tasks.outcome import REJECTIONS, is_fatal, summarize
from telha_queue.tasks.retry_classification import Permanent, Retry
from telha_queue.tasks.task import AnyTask, task
from telha_queue.transaction import Transaction
from telha_queue.worker.follow_ups import (
    DISMISSED_HEADER,
    GUARD_ATTEMPTS,
    LEASE_HEADER,
    Guard,
    Reaction,
    delete_rows,
    enqueue_with,
)

log = logging.getLogger("telha_queue.worker")

REFUSALS = (*REJECTIONS, BacklogFull, CorruptionError, IdempotencyConflict, JobNotFound, UniqueConflict)
"""Errors that may concern only the reaction, and that repeating the write would not overcome."""
PURGED_WARNING = "job %s was purged before its guard ran; if it crashed, it gets no on_dead job"
_UNKNOWN = "unknown"


def store_failure(queue: Queue, on_dead: JobSpec | None, failure: Failure) -> JobRecord:
    """Like `Queue.fail`, and enqueue or postpone the reaction if the job dies. A refusal of both is only logged."""
    record = failure.lease
    assert isinstance(record, JobRecord)
    if on_dead is None:
        return queue.fail(record, failure.error, **_options_of(failure))

    def follow_ups(reason: str, *, has_dependents: bool = False) -> tuple[Reaction, Guard | None]:
        """Return the reaction, and the guard that the job may have."""
        death = Death(record.job_id, reason, failure.error)
        guard = Guard.of(record, on_dead) if has_dependents or _crash_may_end(record, queue.config) else None
        return Reaction(record.scope, on_dead, record.payload, death, record.lease_generation), guard

    if (reason := _predict_dead_reason(queue, record, failure)) is not None:
        with suppress(*REFUSALS):  # the failure must be stored regardless
            return _fail_and_react(queue, failure, *follow_ups(reason))
    stored = queue.fail(record, failure.error, **_options_of(failure))
    if (reason := stored.dead_reason) and is_fatal(reason):  # refused above, or the prediction was wrong
        try:
            _write_reaction(queue, *follow_ups(reason, has_dependents=stored.has_dependents), failure=None)
        except JobError as error:
            log_refusal(record.job_id, error)
    return stored


def _predict_dead_reason(queue: Queue, record: JobRecord, failure: Failure) -> str | None:
    fields = decode_record(record.value)
    command = failure_info(*failure[1:]).command()
    command = command._replace(worker_id=fields.worker_id or "", lease_generation=fields.lease_generation)
    failed = step(fields, command, queue.now_us(), policy_for(queue.config, record.kind))
    return failed.dead_reason if not isinstance(failed, Rejection) and is_fatal(failed.dead_reason) else None


def _fail_and_react(queue: Queue, failure: Failure, reaction: Reaction, guard: Guard | None) -> JobRecord:
    """Store a failure that is predicted to be final, with its reaction. If the job survives, undo the reaction."""
    (stored, *enqueued), is_postponed = _write_reaction(queue, reaction, guard, failure)
    if is_fatal(stored.dead_reason):
        if reaction.is_oversized:
            _enqueue_oversized(queue, reaction)
        return stored
    try:
        if is_postponed:
            with queue.transaction() as tx:
                delete_rows(tx, reaction.key)
        else:
            queue.cancel(reaction.scope, enqueued[0].job_id, "the failed job will be retried")
    except JobError as error:
        log.error("job %s did not die, but its on_dead job remains: %s", stored.job_id, error)
    if guard is not None:
        with suppress(JobError):  # the next attempt restores the guard too
            _add_guard(queue, guard)
    return stored


def _enqueue_oversized(queue: Queue, reaction: Reaction) -> None:
    """Enqueue a reaction that was postponed for its size. After an error or a crash, postponed.py does that."""
    try:
        with queue.transaction() as tx:
            enqueue_with(queue, tx, reaction.scope, [reaction.spec])
            delete_rows(tx, reaction.key)
    except BacklogFull:
        _log_postponement(reaction)
    except JobError as error:
        log.warning("job %s: could not enqueue its on_dead job yet: %s", reaction.death.job_id, error)


def _write_reaction(
    queue: Queue, reaction: Reaction, guard: Guard | None, failure: Failure | None
) -> tuple[list[JobRecord], bool]:
    """In one write, store the failure, enqueue or postpone the reaction, and dismiss the guard.

    Returns the jobs of that write in this order, and whether the reaction is postponed.
    """
    spec = reaction.spec
    if failure is not None:  # if the job survives after all, this holds the reaction back until it is cancelled
        spec = spec._replace(depends_on=[reaction.death.job_id], dependency_policy="proceed")
    postponed_guard = guard if guard is not None and guard.is_postponed(queue) else None
    needs_rows = failure is not None and reaction.is_oversized  # as a job, it would precede the failure

    def write(*, postpones: bool, dismissed: Guard | None) -> tuple[list[JobRecord], bool]:
        with queue.transaction() as tx:
            if failure is not None:
                tx.fail(failure.lease, failure.error, **_options_of(failure))
            if postpones or needs_rows:
                reaction.postpone(tx)
            else:
                enqueue_with(queue, tx, reaction.scope, [spec])
            if dismissed is not None:
                tx.enqueue_many(reaction.scope, [dismissed.dismissal])
            if postponed_guard is not None:
                delete_rows(tx, postponed_guard.key)
        if postpones:
            _log_postponement(reaction)
        return tx.jobs, postpones or needs_rows

    # A dismissal needs room only if the guard is not in the queue, and is then unnecessary.
    if guard is not None:
        with suppress(BacklogFull, UniqueConflict):
            return write(postpones=False, dismissed=guard)
        with suppress(BacklogFull, UniqueConflict):
            return write(postpones=True, dismissed=guard)
    with suppress(BacklogFull):
        return write(postpones=False, dismissed=None)
    return write(postpones=True, dismissed=None)


def enqueue_or_postpone(
    queue: Queue, reaction: Reaction, begin: Callable[[], AbstractContextManager[Transaction]]
) -> None:
    """Add a reaction to the transaction that `begin` opens, or to a second one as rows if the backlog is full."""
    try:
        with begin() as tx:
            enqueue_with(queue, tx, reaction.scope, [reaction.spec])
    except BacklogFull:
        with begin() as tx:
            reaction.postpone(tx)
        _log_postponement(reaction)


def _options_of(failure: Failure) -> dict[str, Any]:
    return dict(zip(Failure._fields[2:], failure[2:], strict=True))


def _log_postponement(reaction: Reaction) -> None:
    log.warning(
        "job %s: could not enqueue its on_dead job (%s) yet; a worker will once the backlog has room",
        reaction.death.job_id,
        reaction.on_dead.kind,
    )


def log_refusal(job_id: UUID, error: JobError) -> None:
    """Report that the queue has rejected the reaction or guard of a job."""
    log.error("job %s: could not enqueue its on_dead job: %s", job_id, error)


def add_guards(jobs: Iterable[Job]) -> None:
    """Enqueue or update the guards that jobs of a task with `on_dead` need. Blocks, and only logs an error."""
    for job in filter(needs_guard, jobs):
        assert job._task.limits.on_dead is not None
        try:
            _add_guard(job.queue, Guard.of(job.record, job._task.limits.on_dead))
        except JobError as error:
            log.error("job %s (%s): on_dead will not follow a crash of this attempt: %s", job.job_id, job.kind, error)


def guard_before_reclaim(queue: Queue, lease: JobRecord, on_dead: JobSpec) -> None:
    """Add the guard that a worker omitted because it died before starting the job."""
    if not _crash_may_end(lease, queue.config):
        return
    try:
        record = queue.get(lease.scope, lease.job_id)  # a server's reply to an update may lack the payload
        if record.state is JobState.LEASED:
            _add_guard(queue, Guard.of(record, on_dead))
    except REFUSALS as error:
        log.error("job %s: on_dead may not follow this crash: %s", lease.job_id, error)


def _add_guard(queue: Queue, guard: Guard) -> None:
    try:
        queue.enqueue(guard.scope, **guard.spec._asdict())
    except BacklogFull:
        queue.get(guard.scope, guard.job_id)  # a token that cannot read the job could never remove the rows
        with queue.transaction() as tx:
            guard.postpone(tx)


def needs_guard(job: Job) -> bool:
    """Whether `add_guards` would enqueue a guard for a job."""
    return _crash_may_end(job.record, job.queue.config)


def _crash_may_end(record: JobRecord, config: QueueConfig) -> bool:
    """Whether a crash could end the job in this attempt or, if it has failed before, in the next.

    That next attempt may crash before its handler starts, and so before it adds a guard.
    """
    crashes_left = (record.max_attempts or config.max_attempts) - record.attempts
    if config.max_crashes:
        crashes_left = min(crashes_left, config.max_crashes - record.crashes)
    attempts_to_cover = 2 if record.attempts else 1
    return crashes_left <= attempts_to_cover or record.expires_at is not None


def run_guard(job: Job) -> None:
    """Enqueue the reaction if the guarded job has died of a failed attempt, and then remove this job."""
    try:
        on_dead, first_lease = JobSpec(**json.loads(job.headers[REACTION_HEADER])), int(job.headers[LEASE_HEADER])
    except (KeyError, ValueError, TypeError):
        raise Permanent(f"jobs of kind {GUARD_KIND} are enqueued only by workers, for on_dead") from None
    try:
        if (found := _find_death(job, first_lease)) is not None:
            enqueue_or_postpone(job.queue, Reaction(job.scope, on_dead, job.payload, *found), job.completing)
        else:
            with job.completing():
                pass
    except JobError as error:  # another worker may have the permission
        raise Retry(summarize(error)) from None
    with suppress(JobError):  # without the permission to write, it is left to retention
        job.queue.purge(job.scope, [job.job_id])


def _find_death(guard_job: Job, first_lease: int) -> tuple[Death, int] | None:
    """Return the result of `death_in_trail` for the guarded job, without reading that if possible."""
    if DISMISSED_HEADER in guard_job.headers or not guard_job.record.depends_on:  # an import may drop the dependency
        return None
    settled = next((event for event in reversed(guard_job.record.events) if event.transition == "settled"), None)
    if settled is not None and (settled.detail or "").endswith(" completed"):
        return None
    job_id = guard_job.record.depends_on[0]
    try:
        return death_in_trail(guard_job.queue.get(guard_job.scope, job_id), first_lease)
    except JobNotFound:  # nothing is left to tell a crash from a cancellation or an expiry
        log.warning(PURGED_WARNING, job_id)
        return None


def death_in_trail(job: JobRecord, first_lease: int) -> tuple[Death, int] | None:
    """Return a job's first death since a lease, and the generation of the lease that ended in it."""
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
    guard_task = task(GUARD_KIND, priority=0, max_attempts=GUARD_ATTEMPTS)(run_guard)
    guard_task.limits.guarded = reactions
    return [*others, guard_task]
