"""Job dependencies in the memory engine.

Dependents are released at the end of an operation, after all its other changes. Finished jobs are processed in id
order, and so are the dependents of each. A dependent that dies as a result joins the set of finished jobs.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from uuid import UUID

from telha_queue.engines.interface import NewJob
from telha_queue.engines.memory.job_table import JobTable
from telha_queue.engines.memory.undo import UndoLog
from telha_queue.job import (
    BATCH_REFERENCE_PREFIX,
    CANCEL,
    FINISHED_STATES,
    PROCEED,
    JobRecord,
    JobState,
    pack_ids,
    unpack_ids,
)
from telha_queue.model.record import RecordFields
from telha_queue.model.transitions import Command, Operation, set_waits_for


class DependencyGraph:
    """Tracks which jobs depend on which, and produces the commands that release them. Requires the engine's lock."""

    def __init__(self, rows: JobTable, undo: UndoLog) -> None:
        self._rows = rows
        self._undo = undo
        self._dependents: dict[bytes, set[bytes]] = {}
        self._pending_releases: dict[bytes, int] = {}
        """Finish time of each job whose dependents have yet to be released."""
        self._initial_states: dict[bytes, int] = {}
        """State at the start of the current operation, for each job that it has updated."""

    def dependents(self, job_id: bytes) -> list[bytes]:
        """Return the sorted ids of a job's dependents, whether or not they are still blocked."""
        return sorted(self._dependents.get(job_id, ()))

    def has_blocked_dependents(self, job: RecordFields) -> bool:
        """Whether the job is dead and a pending job is waiting for it to be retried."""
        if job.state != JobState.DEAD:
            return False
        rows = map(self._rows.by_id, self.dependents(job.job_id))
        return any(row.state == JobState.PENDING and job.job_id in unpack_ids(row.waits_for) for row in rows)

    def resolve(self, scope: bytes, job: NewJob, earlier: Sequence[object]) -> list[bytes]:
        """Return the distinct ids of a new job's dependencies. Raises JobNotFound if one is not in the scope."""
        ids = dict.fromkeys(_resolve_reference(job_id, earlier) for job_id in unpack_ids(job.depends_on))
        for job_id in ids:
            self._rows.key_of(scope, job_id)
        return list(ids)

    def with_dependencies(self, job: RecordFields, dependencies: list[bytes], policy: int) -> RecordFields:
        """Add dependencies to a new job's fields, blocking it on those that are not yet satisfied."""
        if not dependencies:
            return job
        blockers = [job_id for job_id in dependencies if _blocks_dependents(self._rows.by_id(job_id).state, policy)]
        job = job._replace(depends_on=pack_ids(dependencies), dependency_policy=policy)
        return set_waits_for(job, pack_ids(blockers), job.not_before)

    def link(self, job: RecordFields) -> Command | None:
        """Register a new job. If a dependency is already dead and the policy is "cancel", return the command for it."""
        for dependency in unpack_ids(job.depends_on):
            dependents = self._dependents.setdefault(dependency, set())
            dependents.add(job.job_id)
            self._undo.append(partial(dependents.remove, job.job_id))
        blockers = [self._rows.by_id(job_id) for job_id in unpack_ids(job.waits_for)]
        for blocker in blockers:
            key = self._rows.key_of(None, blocker.job_id)
            self._undo.append(partial(self._rows.overwrite, key, blocker))
            self._rows.overwrite(key, blocker._replace(has_dependents=1))
        dead = [blocker for blocker in blockers if blocker.state == JobState.DEAD]
        return _release_command(job, dead[0]) if dead and job.dependency_policy == CANCEL else None

    def unlink(self, job: RecordFields) -> None:
        for dependency in unpack_ids(job.depends_on):
            self._dependents[dependency].remove(job.job_id)

    def blockers_on_retry(self, job: RecordFields) -> bytes | None:
        """Return the `waits_for` of a retried job, based on its dependencies' states before the current operation."""
        return pack_ids(
            job_id
            for job_id in unpack_ids(job.waits_for)
            if (key := self._rows.find(job_id)) is not None
            and _blocks_dependents(self._initial_states.get(job_id, self._rows[key].state), job.dependency_policy)
        )

    def record_update(self, before: RecordFields, after: RecordFields, now_us: int) -> None:
        self._initial_states.setdefault(before.job_id, before.state)
        if after.has_dependents and after.state in FINISHED_STATES:
            self._pending_releases[after.job_id] = now_us

    def drain_releases(self) -> Iterator[tuple[bytes, Command, int]]:
        """End the current operation by yielding (key, command, now_us) for each dependent of the jobs it finished.

        The caller must apply each command before requesting the next, because it may finish further jobs.
        """
        while self._pending_releases:
            dependency = self._rows.by_id(min(self._pending_releases))
            now_us = self._pending_releases.pop(dependency.job_id)
            if dependency.state not in FINISHED_STATES:  # retried later in the same operation
                continue
            for job_id in self.dependents(dependency.job_id):
                key = self._rows.key_of(None, job_id)
                if (command := _release_command(self._rows[key], dependency)) is not None:
                    yield key, command, now_us
        self._initial_states.clear()

    def discard_releases(self) -> None:
        """Forget the jobs finished by an operation that is being rolled back."""
        self._pending_releases.clear()


def _release_command(job: RecordFields, dependency: RecordFields) -> Command | None:
    """Return the command that applies a finished dependency to `job`, or None if `job` is not waiting for it."""
    waits_for = unpack_ids(job.waits_for)
    if dependency.job_id not in waits_for:
        return None
    waits_for.remove(dependency.job_id)
    detail, is_dead = str(UUID(bytes=dependency.job_id)), dependency.state == JobState.DEAD
    return Command(Operation.SETTLE, detail=detail, waits_for=pack_ids(waits_for), is_dead=is_dead)


def _blocks_dependents(state: int, policy: int | None) -> bool:
    return state != JobState.COMPLETED and not (state == JobState.DEAD and policy == PROCEED)


def _resolve_reference(job_id: bytes, earlier: Sequence[object]) -> bytes:
    """Replace the placeholder id of an earlier job in the batch with its real id."""
    if not job_id.startswith(BATCH_REFERENCE_PREFIX):
        return job_id
    job = earlier[int.from_bytes(job_id[len(BATCH_REFERENCE_PREFIX) :], "big")]
    assert isinstance(job, JobRecord)  # only atomic batches have placeholders, and they stop at the first error
    return job.job_id.bytes
