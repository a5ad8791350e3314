"""Enqueueing, on its own or as part of a transaction."""

from __future__ import annotations

from collections.abc import Sequence
from uuid import UUID

from telha_queue.config import MAX_INLINE_BYTES, QueueConfig
from telha_queue.engines.interface import DataWrite, JobGroup, JobUpdate, NewJob, Outcomes, TransactionResult
from telha_queue.engines.rules import dependencies, keys, updates
from telha_queue.engines.rules.limits import Backlog
from telha_queue.engines.rules.store import KeyType, Store, StoredJob, get
from telha_queue.errors import BacklogFull, CorruptRecord, IdempotencyConflict, JobNotFound, UniqueConflict
from telha_queue.job import (
    CANCEL,
    DEBOUNCE,
    RAISE,
    REPLACE,
    REPLACED_PREFIX,
    RETURN,
    UNTIL,
    JobEvent,
    JobRecord,
    JobState,
)
from telha_queue.model.key_ownership import owns_unique_key
from telha_queue.model.record import RecordFields, stored_cost
from telha_queue.model.repeats import Repeats
from telha_queue.model.transitions import Command, Operation, is_expired


def enqueue_many(
    store: Store,
    config: QueueConfig,
    group: JobGroup,
    atomic: bool,
    now_us: int,
    backlog: Backlog | None = None,
    repeats: Repeats | None = None,
) -> Outcomes:
    """See `Engine.enqueue_many`."""
    outcomes: Outcomes = []
    repeats = repeats or Repeats()
    for job in group.jobs:
        try:
            outcomes.append(repeats.add(_enqueue(store, config, group.scope, job, now_us, outcomes, backlog)))
        except (IdempotencyConflict, UniqueConflict, JobNotFound, CorruptRecord, BacklogFull) as error:
            if atomic:
                raise
            outcomes.append(error)
    return outcomes


def transact(
    store: Store,
    config: QueueConfig,
    changes: Sequence[JobUpdate],
    groups: Sequence[JobGroup],
    puts: Sequence[DataWrite],
    now_us: int,
    backlog: Backlog | None = None,
) -> TransactionResult:
    """See `Engine.transact`."""
    repeats = Repeats()
    updated = updates.records(updates.update_many(store, changes, True, now_us, repeats))
    stored = [updates.records(enqueue_many(store, config, group, True, now_us, backlog, repeats)) for group in groups]
    for key, value in puts:
        store.put_data(key, value)
    return updated, stored


def new_fields(job: NewJob, job_id: bytes, created_at: int, now_us: int) -> RecordFields:
    """Return the record of a new job, without its dependencies."""
    unique_key, unique_until, _ = job.unique or (None, None, None)
    return RecordFields(
        job_id=job_id,
        kind=job.kind,
        payload=None if len(job.payload) > MAX_INLINE_BYTES else job.payload,
        priority=job.priority,
        created_at=created_at,
        state=JobState.PENDING,
        not_before=job.not_before,
        idempotency_key=job.idempotency_key,
        max_attempts=job.max_attempts,
        events=(JobEvent(now_us, "enqueued"),),
        payload_bytes=len(job.payload),
        headers=job.headers,
        expires_at=job.expires_at,
        unique_key=unique_key,
        group=job.group,
        unique_until=unique_until,
        cost=stored_cost(job.cost),
    )


def _enqueue(
    store: Store,
    config: QueueConfig,
    scope: bytes,
    job: NewJob,
    now_us: int,
    earlier: Outcomes,
    backlog: Backlog | None,
) -> JobRecord:
    """Store a job or return the owner of its key. Raises only before its first write.

    `earlier` has the outcomes of the preceding jobs in the batch. cli/import_prediction.py must predict the same.
    """
    duplicate = keys.find_duplicate(store, config, scope, job, now_us)
    if duplicate is not None:
        return store.record(duplicate)
    unique_key, _, on_conflict = job.unique or (None, None, None)
    previous = keys.last_owner(store, scope, KeyType.UNIQUE, unique_key)
    owner = previous if previous is not None and owns_unique_key(previous.fields, now_us) else None
    if owner is not None and on_conflict != REPLACE:
        is_same_kind = owner.fields.kind == job.kind
        if on_conflict == RETURN and is_same_kind:
            return store.record(owner)
        if on_conflict == RAISE or owner.fields.state != JobState.PENDING or not is_same_kind:
            raise UniqueConflict(UUID(bytes=owner.fields.job_id), state=owner.fields.state)
        if not is_expired(owner.fields, now_us):  # an expired owner would never run the new payload
            return store.record(_coalesce(store, owner, job, on_conflict == DEBOUNCE, now_us))
    depends_on = dependencies.resolve(store, scope, job, earlier)
    dies_at_once = job.dependency_policy == CANCEL and any(other.state == JobState.DEAD for other in depends_on)
    if backlog is not None and not dies_at_once:
        backlog.require_room(scope, job, owner)
    stored = _insert(store, scope, job, depends_on, now_us)
    if previous is not None and _supersedes(job, previous.fields, is_owner=owner is not None):
        # Read the job again: it has changed if the new job depends on it.
        replaced = get(store, scope, previous.fields.job_id)
        new_id = str(UUID(bytes=stored.fields.job_id))
        replaced = replaced._replace(fields=replaced.fields._replace(replaced_by=new_id))
        if owner is None or owner.fields.state == JobState.DEAD:
            store.put(replaced)
        else:
            operation = Operation.CANCEL if on_conflict == REPLACE else Operation.EXPIRE
            updates.apply(store, replaced, Command(operation, detail=REPLACED_PREFIX + new_id), now_us)
    return store.record(stored, is_new=True)


def _supersedes(job: NewJob, previous: RecordFields, *, is_owner: bool) -> bool:
    """Whether a new job makes the work of its key's previous owner stale. Must match ext/ops/unique.pxd.

    That job may have given up the key by starting or dying, and could still run again.
    """
    _, _, on_conflict = job.unique or (None, None, RETURN)
    if on_conflict in (RETURN, RAISE) or previous.state == JobState.COMPLETED:
        return False
    has_lapsed = not is_owner and previous.unique_until not in UNTIL.values()
    return not has_lapsed and (on_conflict == REPLACE or previous.kind == job.kind)


def _insert(store: Store, scope: bytes, job: NewJob, depends_on: list[RecordFields], now_us: int) -> StoredJob:
    """Store a new job. It dies at once if a dependency is already dead and its policy is "cancel"."""
    job_id, created_at = store.new_id(now_us)
    fields = dependencies.add(new_fields(job, job_id, created_at, now_us), depends_on, job.dependency_policy)
    stored = updates.save(store, StoredJob(scope, fields), created_at)
    if fields.payload is None:
        store.put_payload(job_id, job.payload)
    keys.acquire(store, stored)
    for blocker in dependencies.mark_blockers(store, fields):
        if blocker.state == JobState.DEAD and fields.dependency_policy == CANCEL:
            updates.settle(store, blocker, [job_id], now_us)
            return get(store, scope, job_id)
    return stored


def _coalesce(store: Store, owner: StoredJob, job: NewJob, debounces: bool, now_us: int) -> StoredJob:
    """Give the owner of a new job's unique key that job's payload, headers and cost. A debounce also postpones it."""
    fields = owner.fields
    is_external = fields.payload is None or len(job.payload) > MAX_INLINE_BYTES
    if is_external:
        store.put_payload(fields.job_id, job.payload)
    command = Command(
        Operation.COALESCE,
        payload=None if is_external else job.payload,
        payload_bytes=len(job.payload),
        headers=job.headers,
        cost=stored_cost(job.cost),
        not_before=job.not_before if debounces else None,
        delay_us=job.max_wait_us if debounces else None,
    )
    return updates.apply(store, owner, command, now_us)
