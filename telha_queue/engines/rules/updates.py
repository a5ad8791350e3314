"""Operations on existing jobs, and their effects on keys and dependents."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from uuid import UUID

from telha_queue._internal.clock import MAX_TIME_US
from telha_queue.config import MAX_INLINE_BYTES
from telha_queue.engines.interface import FailureInfo, JobRecords, JobUpdate, LeaseToken, Outcomes, Results
from telha_queue.engines.rules import dependencies, keys
from telha_queue.engines.rules.store import LeaseId, ReservedSlot, Store, StoredJob, get
from telha_queue.errors import CorruptRecord, InvalidTransition, JobError, JobNotFound, LeaseConflict, UniqueConflict
from telha_queue.job import FINISHED_STATES, DeadJob, JobRecord, JobState
from telha_queue.model.fences import abridged, is_only_checked
from telha_queue.model.record import RecordFields
from telha_queue.model.repeats import Repeats
from telha_queue.model.transitions import Command, Operation, Rejection

REJECTIONS = JobNotFound, LeaseConflict, InvalidTransition, UniqueConflict, CorruptRecord
"""The errors that concern a single update."""


def update_many(
    store: Store, updates: Sequence[JobUpdate], atomic: bool, now_us: int, repeats: Repeats | None = None
) -> Outcomes:
    """Apply updates in order. A rejection becomes that update's outcome, or is raised if `atomic` is set."""
    outcomes: Outcomes = []
    repeats = repeats or Repeats()
    initial_states: dict[bytes, int] = {}
    for scope, job_id, command, result in updates:
        try:
            job = get(store, scope, job_id)
            initial_states.setdefault(job_id, job.fields.state)
            if is_only_checked(job.fields, command, now_us):
                outcomes.append(repeats.add_update(store.record(job._replace(fields=abridged(job.fields)))))
                continue
            updated = apply(store, job, with_result(command, result), now_us, initial_states)
        except REJECTIONS as error:
            if atomic:
                raise
            outcomes.append(error)
        else:
            if result is not None and len(result) > MAX_INLINE_BYTES:
                store.put_result(job_id, result)
            outcomes.append(repeats.add_update(store.record(updated)))
    return outcomes


def update(store: Store, change: JobUpdate, now_us: int) -> JobRecord:
    """Apply one update, or raise its rejection."""
    return records(update_many(store, [change], True, now_us))[0]


def operate_many(store: Store, jobs: JobRecords, command: Command, now_us: int) -> JobRecords:
    """See `Engine.operate_many`."""
    updates = []
    for record in jobs:
        with suppress(JobNotFound, CorruptRecord):
            updates.append(JobUpdate(None, get_unchanged(store, None, record).fields.job_id, command))
    return records(update_many(store, updates, False, now_us))


def reap(store: Store, job_ids: Iterable[bytes], now_us: int) -> tuple[int, list[DeadJob]]:
    """Reclaim the expired leases among these jobs. Returns how many are pending again, and the jobs that died."""
    reclaimed, dead = 0, []
    for job_id in job_ids:
        with suppress(JobNotFound, InvalidTransition):
            job = get(store, None, job_id)
            updated = apply(store, job, Command(Operation.REAP), now_us)
            if updated.fields.state == JobState.DEAD:
                dead.append(_dead_job(store.record(updated), job.fields.worker_id or ""))
            else:
                reclaimed += 1
    return reclaimed, dead


def expire(store: Store, job_ids: Iterable[bytes], now_us: int) -> int:
    """Mark the expired pending jobs among these dead, and return their number."""
    updates = [JobUpdate(None, job_id, Command(Operation.EXPIRE)) for job_id in job_ids]
    return len(records(update_many(store, updates, False, now_us)))


def settle(store: Store, dependency: RecordFields, job_ids: Iterable[bytes], now_us: int) -> None:
    """Apply the end of a dependency to those of the jobs that are waiting for it.

    Engines do this after all other changes of an operation. They process finished jobs in id order, and likewise the
    dependents of each. A dependent that dies as a result joins the set of finished jobs.
    """
    if dependency.state not in FINISHED_STATES:  # retried later in the same operation
        return
    for job_id in job_ids:
        with suppress(JobNotFound, InvalidTransition, CorruptRecord):
            job = get(store, None, job_id)
            if (command := dependencies.release_command(job.fields, dependency)) is not None:
                apply(store, job, command, now_us)


def apply(
    store: Store, job: StoredJob, command: Command, now_us: int, initial_states: Mapping[bytes, int] | None = None
) -> StoredJob:
    """Apply a command to one job. Raises LeaseConflict, InvalidTransition or UniqueConflict before any write.

    `initial_states` has the original state of each job that the current operation has already updated.
    """
    is_retry = command.operation == Operation.RETRY
    if is_retry:
        command = command._replace(waits_for=dependencies.blockers_on_retry(store, job.fields, initial_states or {}))
    fields = store.step(job.fields, command, now_us)
    if isinstance(fields, Rejection):
        raise rejection_error(job.fields, command, fields)
    if is_retry:
        keys.reacquire_unique(store, job, now_us)
        dependencies.mark_blockers(store, fields)
    elif fields.unique_key != job.fields.unique_key:  # RECORD_OUTCOME has set it
        keys.become_last_owner(store, StoredJob(job.scope, fields), now_us)
    elif command.operation == Operation.CANCEL and job.fields.state == JobState.LEASED:
        store.reserve_slot(reserved_slot(job, now_us))
    return save(store, StoredJob(job.scope, fields), now_us)


def reserved_slot(job: StoredJob, now_us: int) -> ReservedSlot:
    """Return the reservation for a leased job that is cancelled now. It lasts one TTL, or to a later deadline."""
    fields = job.fields
    ends_at = max(fields.lease_deadline or 0, min(now_us + (fields.lease_ttl_us or 0), MAX_TIME_US))
    lease = job.scope, fields.job_id, fields.worker_id or "", fields.lease_generation
    return ReservedSlot(lease, job.scope, fields.kind, fields.group, ends_at)


def ended_leases(updates: Iterable[JobUpdate]) -> list[LeaseId]:
    """Return the leases whose outcomes these updates report. Their reserved slots are freed even by a rejected call."""
    return [
        (scope, job_id, command.worker_id, command.lease_generation)
        for scope, job_id, command, _ in updates
        if command.operation in (Operation.COMPLETE, Operation.FAIL, Operation.RELEASE)
    ]


def save(store: Store, job: StoredJob, now_us: int) -> StoredJob:
    """Store and publish a new job or the result of a transition."""
    store.put(job)
    store.publish_event(job, now_us)
    if job.fields.has_dependents and job.fields.state in FINISHED_STATES:
        store.schedule_release(job.fields.job_id, now_us)
    return job


def get_unchanged(store: Store, scope: bytes | None, record: JobRecord) -> StoredJob:
    """Return a job. Raises JobNotFound unless it has the record's key and, if finished, the same event trail."""
    job = get(store, scope, record.job_id.bytes)
    if job.key != record.key or (record.state in FINISHED_STATES and store.record(job).events != record.events):
        raise JobNotFound(record.job_id)
    return job


def rejection_error(job: RecordFields, command: Command, rejection: int) -> JobError:
    """Return the error that reports a rejected command."""
    job_id = UUID(bytes=job.job_id)
    if rejection == Rejection.LEASE_CONFLICT:
        return LeaseConflict(
            job_id, held=job.lease_generation, presented=command.lease_generation, state=job.state, holder=job.worker_id
        )
    return InvalidTransition(job_id, verb=command.operation.name.lower(), state=job.state)


def fenced(token: LeaseToken, command: Command, result: bytes | None = None) -> JobUpdate:
    """Return the update that applies a command under a lease."""
    command = command._replace(worker_id=token.worker_id, lease_generation=token.lease_generation)
    return JobUpdate(token.scope, token.job_id, command, result)


def endings(
    count: int, results: Results, failures: Sequence[FailureInfo], accept_late: bool
) -> tuple[list[Command], Results]:
    """Return the command and the result for each of the `count` tokens of `Engine.finish_many`."""
    commands = [Command(Operation.COMPLETE, accept_late=accept_late)] * (count - len(failures))
    commands += [failure.command() for failure in failures]
    return commands, None if results is None else [*results, *[None] * len(failures)]


def fenced_many(tokens: Sequence[LeaseToken], commands: Sequence[Command], results: Results) -> list[JobUpdate]:
    """Return the updates that apply one command under each lease."""
    return [fenced(*each) for each in zip(tokens, commands, results or [None] * len(tokens), strict=True)]


def with_result(command: Command, result: bytes | None) -> Command:
    """Add a result to a COMPLETE command. For a result that is too large to inline, add only its size."""
    if result is None:
        return command
    return command._replace(result=None if len(result) > MAX_INLINE_BYTES else result, result_bytes=len(result))


def records(outcomes: Outcomes) -> JobRecords:
    """Return the outcomes that are not errors."""
    return [outcome for outcome in outcomes if isinstance(outcome, JobRecord)]


def _dead_job(job: JobRecord, worker_id: str) -> DeadJob:
    return DeadJob(job.scope, job.job_id, job.kind, job.attempts, worker_id, job.dead_reason or "")
