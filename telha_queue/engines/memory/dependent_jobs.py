"""Jobs of the memory engine that wait for others: held until those have ended, and told when they do.

A call tells at its end, when all that it does is done, of every job that ended by it: of the one with the least id
first, and to its dependents in the order of their ids. Those that die of it have dependents, who are told then.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import partial
from uuid import UUID

from telha_queue.engines.interface import JobRecords, NewJob
from telha_queue.engines.memory.kept_rows import FINISHED
from telha_queue.engines.memory.stored_jobs import StoredJobs
from telha_queue.errors import InvalidTransition
from telha_queue.job import CANCEL, EARLIER, PROCEED, JobRecord, JobState, in_a_row, one_by_one
from telha_queue.model.record import RecordFields
from telha_queue.model.transitions import Command, Verb, hold


class DependentJobs(StoredJobs):
    """Who waits for whom; `engine.Engine` says what each verb means."""

    def __init__(self) -> None:
        super().__init__()
        self._dependents: dict[bytes, set[bytes]] = {}
        """The jobs that were told to wait for one, whether they still do or not."""
        self._untold: dict[bytes, int] = {}
        """Jobs whose dependents are to be told, and when each ended."""
        self._earlier_states: dict[bytes, int] = {}
        """Of the jobs that this call has moved: where they stood before."""
        self._depth = 0
        self._undo: list[Callable[[], object]] = []
        """What takes back what this call has done so far."""

    def dependents(self, scope: bytes, job_id: bytes, limit: int, after: bytes | None) -> JobRecords:
        """By their ids."""
        with self._locked():
            self._find(scope, job_id)
            behind = sorted(known for known in self._dependents.get(job_id, ()) if after is None or known > after)
            return [self._record(self._find(None, known)) for known in behind[:limit]]

    # Called with the lock held.

    @contextmanager
    def _acting(self) -> Iterator[None]:
        """The lock, for a verb that may end jobs. One that is made of others tells of them all at its end."""
        with self._locked():
            self._depth += 1
            try:
                yield
            finally:
                self._depth -= 1
                if not self._depth:
                    self._tell_dependents()
                    self._earlier_states.clear()

    def _tell_dependents(self) -> None:
        while self._untold:
            dependency = min(self._untold)
            now_us = self._untold.pop(dependency)
            state = self._rows[self._find(None, dependency)].state
            if state in FINISHED:  # it may have been retried by the same call
                for job_id in sorted(self._dependents[dependency]):
                    with suppress(InvalidTransition):
                        self._settle(job_id, dependency, state, now_us)

    def _settle(self, job_id: bytes, dependency: bytes, state: int, now_us: int) -> None:
        """Tell a job that one has ended for which it may wait."""
        key = self._find(None, job_id)
        waits_for = one_by_one(self._rows[key].waits_for)
        if dependency in waits_for:
            waits_for.remove(dependency)
            rest, is_dead = in_a_row(waits_for), state == JobState.DEAD
            told = Command(Verb.SETTLE, detail=str(UUID(bytes=dependency)), waits_for=rest, is_dead=is_dead)
            self._apply(key, told, now_us)

    def _note_move(self, before: RecordFields, after: RecordFields, now_us: int) -> None:
        self._earlier_states.setdefault(before.job_id, before.state)
        if after.has_dependents and after.state in FINISHED:
            self._untold[after.job_id] = now_us

    def _still_held_by(self, record: RecordFields) -> bytes | None:
        """What a dead job waits for when it is retried: by how the others stood before this call."""
        return in_a_row(
            job_id
            for job_id in one_by_one(record.waits_for)
            if (key := self._rows.find(job_id)) is not None
            and _holds(self._earlier_states.get(job_id, self._rows[key].state), record.dependency_policy)
        )

    def _dependencies_of(self, scope: bytes, job: NewJob, earlier: Sequence[object]) -> list[bytes]:
        """The ids of the jobs that a new one depends on, each once. Raises JobNotFound."""
        ids = dict.fromkeys(_named(job_id, earlier) for job_id in one_by_one(job.depends_on))
        for job_id in ids:
            self._find(scope, job_id)
        return [*ids]

    def _held_by(self, fields: RecordFields, dependencies: list[bytes], policy: int) -> RecordFields:
        """A new job that waits for those of its dependencies that have not ended well."""
        if not dependencies:
            return fields
        waits_for = [job_id for job_id in dependencies if _holds(self._rows[self._find(None, job_id)].state, policy)]
        depending = fields._replace(depends_on=in_a_row(dependencies), dependency_policy=policy)
        return hold(depending, in_a_row(waits_for), fields.not_before)

    def _link(self, fields: RecordFields, now_us: int) -> None:
        """Have a new job told by those that it depends on. If one that it waits for is dead, it is told at once."""
        for dependency in one_by_one(fields.depends_on):
            dependents = self._dependents.setdefault(dependency, set())
            dependents.add(fields.job_id)
            self._undo.append(partial(dependents.remove, fields.job_id))
        waits_for = [self._find(None, job_id) for job_id in one_by_one(fields.waits_for)]
        for key in waits_for:
            before = self._rows[key]
            self._undo.append(partial(self._rows.amend, key, before))
            self._rows.amend(key, before._replace(has_dependents=1))
        dead = [key for key in waits_for if self._rows[key].state == JobState.DEAD]
        if dead and fields.dependency_policy == CANCEL:
            self._settle(fields.job_id, self._rows[dead[0]].job_id, JobState.DEAD, now_us)

    def _unlink(self, fields: RecordFields) -> None:
        for dependency in one_by_one(fields.depends_on):
            self._dependents[dependency].remove(fields.job_id)

    def _is_awaited(self, fields: RecordFields) -> bool:
        """Whether a job that may come back to life is one that another waits for."""
        if fields.state != JobState.DEAD:
            return False
        others = (self._rows[self._find(None, job_id)] for job_id in self._dependents.get(fields.job_id, ()))
        return any(row.state == JobState.PENDING and fields.job_id in one_by_one(row.waits_for) for row in others)

    def _apply(self, key: bytes, command: Command, now_us: int) -> JobRecord:
        """Move one job, or raise the refusal."""
        raise NotImplementedError


def _holds(state: int, policy: int | None) -> bool:
    """Whether a job in that state keeps those waiting that depend on it."""
    return state != JobState.COMPLETED and not (state == JobState.DEAD and policy == PROCEED)


def _named(job_id: bytes, earlier: Sequence[object]) -> bytes:
    """The id of a job that may be an earlier one of the same call."""
    if not job_id.startswith(EARLIER):
        return job_id
    job = earlier[int.from_bytes(job_id[len(EARLIER) :], "big")]
    assert isinstance(job, JobRecord)  # such calls store all or nothing
    return job.job_id.bytes
