"""Job dependencies: which jobs block which, and the commands that release them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from uuid import UUID

from telha_queue.config import GUARD_KIND, WAKE_KIND
from telha_queue.engines.interface import NewJob
from telha_queue.engines.rules.store import Store, StoredJob, get
from telha_queue.job import (
    BATCH_REFERENCE_PREFIX,
    FINISHED_STATES,
    ID_BYTES,
    PROCEED,
    JobRecord,
    JobState,
    pack_ids,
    unpack_ids,
)
from telha_queue.model.record import RecordFields
from telha_queue.model.transitions import Command, Operation, set_waits_for


def resolve(store: Store, scope: bytes, job: NewJob, earlier: Sequence[object]) -> list[RecordFields]:
    """Return a new job's distinct dependencies. Raises JobNotFound if one is not in the scope."""
    ids = dict.fromkeys(_resolve_reference(job_id, earlier) for job_id in unpack_ids(job.depends_on))
    return [get(store, scope, job_id).fields for job_id in ids]


def add(job: RecordFields, dependencies: list[RecordFields], policy: int) -> RecordFields:
    """Add dependencies to a new job's fields, blocking it on those that are not yet satisfied."""
    if not dependencies:
        return job
    blockers = pack_ids(other.job_id for other in dependencies if _blocks_dependents(other.state, policy))
    job = job._replace(depends_on=pack_ids(other.job_id for other in dependencies), dependency_policy=policy)
    return set_waits_for(job, blockers, job.not_before)


def mark_blockers(store: Store, job: RecordFields) -> list[RecordFields]:
    """Set `has_dependents` on the jobs that a new or retried job waits for, and return them.

    They are written even if the flag is set already. On PostgreSQL, that makes a concurrent purge of one read again.
    """
    blockers = [get(store, None, job_id) for job_id in unpack_ids(job.waits_for)]
    for blocker in blockers:
        store.put(blocker._replace(fields=blocker.fields._replace(has_dependents=1)))
    return [blocker.fields for blocker in blockers]


def blockers_on_retry(store: Store, job: RecordFields, initial_states: Mapping[bytes, int]) -> bytes | None:
    """Return the `waits_for` of a retried job, based on its dependencies' states before the current operation."""
    return pack_ids(
        job_id
        for job_id in unpack_ids(job.waits_for)
        if (other := store.find(job_id)) is not None
        and _blocks_dependents(initial_states.get(job_id, other.fields.state), job.dependency_policy)
    )


def awaited_by(store: Store, job: StoredJob) -> bytes | None:
    """Return the id of a pending job that is waiting for this one to be retried, if this one is dead."""
    if job.fields.state != JobState.DEAD or not job.fields.has_dependents:
        return None
    waiting = (other for other in store.pending_dependents(job) if release_command(other, job.fields) is not None)
    return next((other.job_id for other in waiting), None)


def keeps_dependency(job: RecordFields, dependency: RecordFields) -> bool:
    """Whether retention must keep a finished dependency, because `job` may still read its outcome.

    A guard reads why a job died, and may be retried if it dies itself. A wake job reads no result. The same rule is in
    `KEEPS_DEPENDENCY` (postgres/working_set.py) and in ext/ops/kept_jobs.pxd.
    """
    if dependency.state == JobState.DEAD and job.kind == GUARD_KIND:
        return job.state != JobState.COMPLETED
    return job.kind != WAKE_KIND and job.state not in FINISHED_STATES


def release_command(job: RecordFields, dependency: RecordFields) -> Command | None:
    """Return the command that applies a finished dependency to `job`, or None if `job` is not waiting for it."""
    waits_for = job.waits_for or b""
    start = waits_for.find(dependency.job_id)  # unpacking would cost a wide join quadratic time
    while start > 0 and start % ID_BYTES:  # the match spans two ids
        start = waits_for.find(dependency.job_id, start + 1)
    if start < 0:
        return None
    others = waits_for[:start] + waits_for[start + ID_BYTES :]
    detail, is_dead = str(UUID(bytes=dependency.job_id)), dependency.state == JobState.DEAD
    return Command(Operation.SETTLE, detail=detail, waits_for=others or None, is_dead=is_dead)


def _blocks_dependents(state: int, policy: int | None) -> bool:
    return state != JobState.COMPLETED and not (state == JobState.DEAD and policy == PROCEED)


def _resolve_reference(job_id: bytes, earlier: Sequence[object]) -> bytes:
    """Replace the placeholder id of an earlier job in the batch with its real id."""
    if not job_id.startswith(BATCH_REFERENCE_PREFIX):
        return job_id
    job = earlier[int.from_bytes(job_id[len(BATCH_REFERENCE_PREFIX) :], "big")]
    assert isinstance(job, JobRecord)  # only atomic batches have placeholders, and they stop at the first error
    return job.job_id.bytes
