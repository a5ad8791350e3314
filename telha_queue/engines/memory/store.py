"""The memory engine's implementation of `Store`, and its change feed."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from functools import partial
from typing import TypeVar
from uuid import UUID

from telha_queue._internal._codec import encode_record, make_job_id
from telha_queue._internal.clock import MAX_TIME_US
from telha_queue.config import QueueConfig
from telha_queue.engines.interface import JobUpdate
from telha_queue.engines.memory.job_table import JobTable
from telha_queue.engines.memory.limits import Limits
from telha_queue.engines.memory.monitor import Monitor
from telha_queue.engines.rules import owned_rows, updates
from telha_queue.engines.rules.dependencies import keeps_dependency
from telha_queue.engines.rules.store import JobKey, ReservedSlot, Store, StoredJob, get
from telha_queue.errors import ChangesLost, ChangesNotKept, JobError
from telha_queue.job import JobRecord, JobState, unpack_ids
from telha_queue.model.record import RecordFields
from telha_queue.model.transitions import Command, Rejection, policy_for, step
from telha_queue.reports import Changes, JobChange
from telha_queue.scope import Scope, scope_as_stored

K = TypeVar("K")


class MemoryStore:
    """All jobs and their related rows. The `Store` methods require the monitor's lock, and writes require `writing`."""

    def __init__(self, config: QueueConfig, monitor: Monitor, id_bits: Callable[[int], int]) -> None:
        self.rows = JobTable()
        self.limits = Limits(self.rows)
        self.feed = ChangeFeed()
        self.data: dict[bytes, bytes] = {}
        self.scope_names: dict[bytes, str] = {}
        self.last_seen_us = 0
        self.config = config
        self._monitor = monitor
        self._id_bits = id_bits
        self._last_created_us = 0
        self._payloads: dict[bytes, bytes] = {}
        self._results: dict[bytes, bytes] = {}
        self._owned_keys: dict[bytes, set[bytes]] = {}
        """The keys of `data` that each job may own, by their common prefix."""
        self._key_owners: dict[JobKey, bytes] = {}
        self._dependents: dict[bytes, set[bytes]] = {}
        self._pending_releases: dict[bytes, int] = {}
        """Finish time of each job whose dependents have yet to be released."""
        self._undo: list[Callable[[], object]] = []
        """Calling these in reverse order undoes the current operation."""

    @contextmanager
    def writing(self, changes: Iterable[JobUpdate] = ()) -> Iterator[Store]:
        """Run one operation under the lock. Roll it back if it raises a JobError, or else release dependents.

        Either way, the cancelled leases whose outcomes are among `changes` give up their slots.
        """
        with self._monitor.locked():
            for lease in updates.ended_leases(changes) if self.limits.reserved else ():
                if self.limits.reserved.pop(lease, None):
                    self._monitor.notify_ready()
            first_seq = self.feed.next_seq
            try:
                yield self
            except JobError:
                self.feed.roll_back(first_seq)
                self._pending_releases.clear()
                for undo in reversed(self._undo):
                    undo()
                raise
            else:
                while self._pending_releases:
                    job_id = min(self._pending_releases)
                    now_us = self._pending_releases.pop(job_id)
                    updates.settle(self, get(self, None, job_id).fields, self.dependents(job_id), now_us)
            finally:
                self._undo.clear()

    def dependents(self, job_id: bytes) -> list[bytes]:
        """Return the sorted ids of a job's dependents, whether or not they are still blocked."""
        return sorted(self._dependents.get(job_id, ()))

    def clear(self) -> None:
        self.rows.clear()
        self._owned_keys.clear()
        for table in (self.data, self.scope_names, self._payloads, self._results, self._key_owners, self._dependents):
            table.clear()

    # Called by `JobRecord`, without the lock

    def scope_of(self, scope: bytes) -> Scope:
        return scope_as_stored(scope, self.scope_names.get(scope))

    def load_payload(self, job_id: bytes) -> bytes:
        with self._monitor.locked():
            get(self, None, job_id)
            return self._payloads[job_id]

    def load_result(self, job_id: bytes) -> bytes:
        with self._monitor.locked():
            get(self, None, job_id)
            return self._results[job_id]

    # `Store`

    def find(self, job_id: bytes) -> StoredJob | None:
        return self.rows.find(job_id)

    def new_id(self, now_us: int) -> tuple[bytes, int]:
        self._last_created_us = created_at = min(max(self._last_created_us + 1, now_us), MAX_TIME_US)
        return make_job_id(created_at, self._id_bits(62)), created_at

    def step(self, fields: RecordFields, command: Command, now_us: int) -> RecordFields | Rejection:
        return step(fields, command, now_us, policy_for(self.config, fields.kind))

    def put(self, job: StoredJob) -> None:
        job_id = job.fields.job_id
        self._undo.append(partial(self._replace, job_id, self._replace(job_id, job)))

    def remove(self, job: StoredJob) -> None:
        job_id = job.fields.job_id
        self._undo.append(partial(self._replace, job_id, self._replace(job_id, None)))
        self._set(self._payloads, job_id, None)
        self._set(self._results, job_id, None)
        prefix = owned_rows.FAMILY_PREFIX + job.scope + job_id
        if keys := self._owned_keys.pop(prefix, None):
            self._undo.append(partial(self._owned_keys.update, {prefix: keys}))
            for key in keys:
                self._set(self.data, key, None)

    def record(self, job: StoredJob, is_new: bool = False) -> JobRecord:
        return JobRecord(job.key, encode_record(job.fields), self, job.is_archived, is_new)

    def publish_event(self, job: StoredJob, now_us: int) -> None:
        self.last_seen_us = max(self.last_seen_us, now_us)
        self.feed.append_last_event(self.scope_of(job.scope), job.fields)
        if job.fields.state == JobState.PENDING:
            self._monitor.notify_ready()
        elif job.fields.state != JobState.LEASED:
            self._monitor.notify_finished()
            if self.limits.limits_running(job.scope, job.fields.kind, job.fields.group) or self.limits.has_budget(job):
                self._monitor.notify_ready()

    def publish_retention(self, job: StoredJob, transition: str, kind: str) -> None:
        self.feed.append(self.scope_of(job.scope), job.fields, self.last_seen_us, transition, kind)

    def key_owner(self, key: JobKey) -> bytes | None:
        return self._key_owners.get(key)

    def set_key_owner(self, key: JobKey, job_id: bytes | None) -> None:
        self._set(self._key_owners, key, job_id)

    def payload(self, job_id: bytes) -> bytes:
        return self._payloads[job_id]

    def put_payload(self, job_id: bytes, payload: bytes) -> None:
        self._set(self._payloads, job_id, payload)

    def put_result(self, job_id: bytes, result: bytes) -> None:
        self._set(self._results, job_id, result)

    def get_data(self, key: bytes) -> bytes | None:
        return self.data.get(key)

    def has_data(self, prefix: bytes) -> bool:
        return any(key.startswith(prefix) for key in self.data)

    def put_data(self, key: bytes, value: bytes | None) -> None:
        if key.startswith(owned_rows.FAMILY_PREFIX):
            self._owned_keys.setdefault(key[: owned_rows.OWNER_END], set()).add(key)
        self._set(self.data, key, value)

    def pending_dependents(self, job: StoredJob) -> Iterable[RecordFields]:
        dependents = (get(self, None, job_id).fields for job_id in self.dependents(job.fields.job_id))
        return (fields for fields in dependents if fields.state == JobState.PENDING)

    def keeping_dependent(self, job: StoredJob) -> bytes | None:
        dependents = (get(self, None, job_id).fields for job_id in self.dependents(job.fields.job_id))
        return next((fields.job_id for fields in dependents if keeps_dependency(fields, job.fields)), None)

    def schedule_release(self, job_id: bytes, now_us: int) -> None:
        self._pending_releases[job_id] = now_us

    def reserve_slot(self, slot: ReservedSlot) -> None:
        if self.limits.limits_running(slot.scope, slot.kind, slot.group):
            reserved = [*self.limits.reserved_at(self.last_seen_us), slot]
            self._undo.append(partial(setattr, self.limits, "reserved", self.limits.reserved))
            self.limits.reserved = {each.lease: each for each in reserved}

    def _replace(self, job_id: bytes, job: StoredJob | None) -> StoredJob | None:
        """Store a job, or delete it if `job` is None. Returns its previous value."""
        previous = self.rows.pop(job_id)
        for limit in self.limits.by_name.values():
            limit.index(previous, False)
            limit.index(job, True)
        if job is not None:
            self.rows.add(job)
            if previous is None:
                for dependency in unpack_ids(job.fields.depends_on):
                    self._dependents.setdefault(dependency, set()).add(job_id)
        elif previous is not None:
            for dependency in unpack_ids(previous.fields.depends_on):
                self._dependents[dependency].remove(job_id)
        return previous

    def _set(self, table: dict[K, bytes], key: K, value: bytes | None) -> None:
        self._undo.append(partial(_assign, table, key, table.get(key)))
        _assign(table, key, value)


def _assign(table: dict[K, bytes], key: K, value: bytes | None) -> None:
    if value is None:
        table.pop(key, None)
    else:
        table[key] = value


class ChangeFeed:
    """A bounded log of job changes with consecutive sequence numbers."""

    def __init__(self) -> None:
        self.next_seq = 1
        self._oldest_seq = 1
        self._capacity = 0
        self._changes: list[JobChange] = []

    def set_capacity(self, capacity: int) -> int:
        """Set how many changes to retain, and return the sequence number before the oldest retained one."""
        was_off = self._capacity == 0
        self._capacity = capacity
        self._trim(self.next_seq if was_off or not capacity else max(self._oldest_seq, self.next_seq - capacity))
        return self._oldest_seq - 1

    def append_last_event(self, scope: Scope, fields: RecordFields) -> None:
        """Record a job's latest event, unless it is a heartbeat."""
        event = fields.events[-1]
        if event.transition != "extended":
            self.append(scope, fields, event.at, event.transition, fields.kind)

    def append(self, scope: Scope, fields: RecordFields, at_us: int, transition: str, kind: str) -> None:
        """Record a change, if the feed is enabled."""
        if not self._capacity:
            return
        self._changes.append(
            JobChange(self.next_seq, scope, UUID(bytes=fields.job_id), kind, JobState(fields.state), at_us, transition)
        )
        self.next_seq += 1
        if self.next_seq - self._oldest_seq > self._capacity + self._capacity // 4:
            self._trim(self.next_seq - self._capacity)

    def roll_back(self, end: int) -> None:
        """Remove the changes from sequence number `end` onwards."""
        if end < self.next_seq:
            self._changes = [change for change in self._changes if change.seq < end]
            self.next_seq = end

    def read(self, scope: bytes | None, after: int, limit: int) -> Changes:
        if not self._capacity:
            raise ChangesNotKept
        if after >= self.next_seq or after + 1 < self._oldest_seq:
            raise ChangesLost(after, oldest=self._oldest_seq - 1)
        later = self._changes[after + 1 - self._oldest_seq :]
        page = [change for change in later if scope in (None, change.scope.key)][:limit]
        cursor = page[-1].seq if len(page) == limit else self.next_seq - 1
        return Changes(page, cursor, self.next_seq - 1 - cursor)

    def _trim(self, oldest: int) -> None:
        del self._changes[: oldest - self._oldest_seq]
        self._oldest_seq = oldest
