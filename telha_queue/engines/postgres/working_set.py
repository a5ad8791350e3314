"""The rows that one attempt at an operation has read and changed: the `Store` of the shared rules on PostgreSQL."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, Any, NamedTuple
from uuid import UUID

from telha_queue._internal._codec import decode_record, encode_record, prefix_successor
from telha_queue.config import GUARD_KIND, WAKE_KIND
from telha_queue.engines.postgres.backlogs import LockedBacklogs
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.rows import ROW_COLUMNS, Row, read_row
from telha_queue.engines.postgres.write import Write
from telha_queue.engines.rules.keys import keys_of
from telha_queue.engines.rules.store import JobKey, KeyType, ReservedSlot, StoredJob
from telha_queue.errors import CorruptRecord
from telha_queue.job import FINISHED_STATES, JobRecord, JobState, unpack_ids
from telha_queue.model.record import RecordFields
from telha_queue.model.transitions import Command, Operation, Policy, Rejection, step

if TYPE_CHECKING:
    from telha_queue._internal._codec import RecordSource

PAGE_JOBS = 256
"""How many jobs one write handles when an operation has no bound of its own."""

_LOADED_COLUMNS = f"key_number, job_id, release_at, generation_floor, version, {ROW_COLUMNS}"
_LOAD = f"SELECT {_LOADED_COLUMNS} FROM (SELECT *, (found_job).* FROM {{schema}}.load_v1($1, $2, $3, $4)) loaded"
# The first row also has the page's links. The subqueries hide the parameters, so that the server keeps one plan.
_LOAD_DEPENDENTS = f"""
    SELECT CASE WHEN ordinality = 1 THEN numbers END, CASE WHEN ordinality = 1 THEN dependents END, {_LOADED_COLUMNS}
    FROM (
        SELECT array_agg(number) AS numbers, array_agg(dependent) AS dependents, array_agg(DISTINCT dependent) AS ids,
            CASE WHEN count(*) = $3 THEN max(number) ELSE $3 END AS last_number
        FROM (
            SELECT number, dependent FROM unnest((SELECT $1::bytea[])) WITH ORDINALITY finished (id, number),
                {{schema}}.pending_dependents_v1(id, CASE WHEN number = 1 THEN $2::bytea ELSE '' END, $3) dependent
            ORDER BY number LIMIT (SELECT $3)
        ) links
    ) page, LATERAL (
        SELECT *, (found_job).* FROM {{schema}}.load_v1($1[:last_number] || ids, NULL, NULL, NULL) WITH ORDINALITY
    ) loaded
"""
_FIRST_DEPENDENTS = "SELECT id, ARRAY(SELECT {schema}.pending_dependents_v1(id, '', 1)) FROM unnest($1::bytea[]) id"
KEEPS_DEPENDENCY = f"""
    CASE WHEN dependency_state = 4 AND kind = '{GUARD_KIND}' THEN state <> 2
    ELSE kind NOT IN ('{WAKE_KIND}', '') AND state < 2 END
"""
"""`dependencies.keeps_dependency` for a row of `job`. A corrupt job, whose kind is empty, keeps nothing."""
# The newest dependent tends to finish last, so a job that it keeps is seldom read again.
_KEEPING_DEPENDENTS = f"""
    SELECT finished_id, (
        SELECT dependent FROM {{schema}}.link
        WHERE dependency = finished_id AND (SELECT {KEEPS_DEPENDENCY} FROM {{schema}}.job WHERE id = dependent)
        ORDER BY dependent DESC LIMIT 1
    ) FROM unnest($1::bytea[], $2::smallint[]) AS finished (finished_id, dependency_state)
"""
_PAYLOAD = """
    SELECT (SELECT value FROM {schema}.blob WHERE id = $1 AND NOT is_result)
    FROM {schema}.job WHERE id = $1 AND version = $2
"""
_LOCK_KEYS = """
    SELECT id FROM {schema}.job_key
    WHERE (scope, is_unique, key) IN (SELECT * FROM unnest($1::bytea[], $2::boolean[], $3::bytea[]))
    ORDER BY scope, is_unique, key FOR UPDATE
"""
DATA_ROW = "SELECT value FROM {schema}.data WHERE key = $1"
_FIRST_DATA_KEY = "SELECT key FROM {schema}.data WHERE key >= $1 AND key < $2 ORDER BY key LIMIT 1"
_LOCK_JOBS = "SELECT 1 FROM {schema}.job WHERE id = ANY($1::bytea[]) ORDER BY id FOR NO KEY UPDATE"


class StaleRead(Exception):
    """The attempt is based on rows that have changed. It wrote nothing and must be repeated."""


class UnsettledJobs(Exception):
    """The dependents of the jobs in `args` must be released before the operation can run."""


class Context(NamedTuple):
    """What a working set needs from its engine."""

    database: Database
    source: RecordSource
    policy: Callable[[str], Policy]
    new_id: Callable[[int], tuple[bytes, int]]
    latest_us: int
    """The time for changes that have none of their own."""


class WorkingSet:
    """Loads rows on first use, without locks, and buffers writes. See `rules.store.Store` for its methods."""

    def __init__(self, context: Context, now_us: int, backlogs: LockedBacklogs | None = None) -> None:
        self.backlog = None if backlogs is None else backlogs.backlog
        """None if the write checks the `waiting` limits instead of the rules."""
        self.pending_releases: dict[bytes, int] = {}
        """The finish time of each loaded job whose dependents had not all been updated."""
        self.corrupt: dict[bytes, tuple[int, CorruptRecord]] = {}
        """The version and error of each row that could not be decoded."""
        self.creation_times: list[int] = []
        self.fenced_ids: set[bytes] = set()
        """The jobs that enter the cache of leases even if they are only checked, so that later fences need no read."""
        self._context = context
        self._backlogs = backlogs
        self._write = Write(now_us)
        self._changes: list[tuple[bytes, bytes, bytes, int, int, str]] = []
        self._reserved_slots: list[ReservedSlot] = []
        self._generation_floor = 0
        self._loaded_rows: dict[bytes, Row | None] = {}
        self._loaded_keys: dict[JobKey, bytes | None] = {}
        self._first_dependents: dict[bytes, tuple[WorkingSet, list[bytes]]] = {}
        self._keeping_dependents: dict[bytes, bytes | None] = {}
        # The current values of the jobs and keys that the rules have used. Only these can invalidate the attempt.
        self._jobs: dict[bytes, StoredJob | None] = {}
        self._keys: dict[JobKey, bytes | None] = {}
        self._written: set[bytes] = set()
        self._failed: set[bytes] = set()
        self._stepped_at: dict[bytes, int] = {}
        """Keeps each trail in time order when one attempt applies dependencies that ended at different times."""

    # Loading

    def load(self, job_ids: Iterable[bytes] = (), keys: Iterable[JobKey] = ()) -> None:
        """Read jobs, keys and the keys' owners in one round trip, unless they are loaded already."""
        new_ids = list({job_id for job_id in job_ids if job_id not in self._loaded_rows})
        new_keys = list({key for key in keys if key not in self._loaded_keys})
        if not new_ids and not new_keys:
            return
        self._add_loaded(self._context.database.read(_LOAD, (new_ids, *_key_columns(new_keys)), prepare=True), new_keys)

    def load_dependents(self, job_ids: list[bytes], after: bytes, limit: int) -> dict[bytes, list[bytes]]:
        """Read up to `limit` jobs and their pending dependents in one round trip, and return the dependents' ids.

        Those of each job are in id order, and those of the first start after `after`. Once the result has `limit`
        dependents, it omits the remaining jobs, and its last job may have more.
        """
        rows = self._context.database.read(_LOAD_DEPENDENTS, (job_ids, after, limit), prepare=True)
        self._add_loaded(row[2:] for row in rows)
        links = sorted(zip(rows[0][0] or (), rows[0][1] or (), strict=True))
        covered = job_ids[: links[-1][0]] if len(links) == limit else job_ids
        dependents: dict[bytes, list[bytes]] = {job_id: [] for job_id in covered}
        for number, dependent in links:
            dependents[job_ids[number - 1]].append(dependent)
        return dependents

    def _add_loaded(self, rows: Iterable[Sequence[Any]], keys: Sequence[JobKey] = ()) -> None:
        for key_number, job_id, release_at, generation_floor, version, *values in rows:
            self._generation_floor = generation_floor
            if key_number is not None:
                self._loaded_keys[keys[key_number - 1]] = job_id
            if job_id is None or job_id in self._loaded_rows:
                continue
            if release_at is not None:
                self.pending_releases[job_id] = release_at
            try:
                self._loaded_rows[job_id] = None if version is None else read_row(values, self._context.source)
            except CorruptRecord as error:
                self._loaded_rows[job_id] = None
                self.corrupt[job_id] = version, error

    def lock(self) -> None:
        """Lock the rows that this attempt used and the current owners of its keys, in the same order as a write."""
        database = self._context.database
        owners = database.read(_LOCK_KEYS, _key_columns(list(self._keys))) if self._keys else []
        database.read(_LOCK_JOBS, ([*self._jobs, *(row[0] for row in owners)],))

    # Committing

    @property
    def has_writes(self) -> bool:
        return bool(self._written or self._write.data or self._write.releases)

    def unsettled_ids(self) -> list[bytes]:
        """Return the jobs that this attempt purges or revives, although their dependents have yet to see them end."""
        return [
            job_id
            for job_id in self._written & self.pending_releases.keys()
            if (row := self._loaded_rows[job_id]) is not None
            and ((job := self._jobs[job_id]) is None or job.fields.state != row.job.state)
        ]

    def finished_ids(self) -> list[bytes]:
        """Return the jobs whose dependents must be released after the commit."""
        return [job_id for job_id, at_us in self._write.releases.items() if at_us is not None]

    def end_release(self, job_id: bytes) -> None:
        """Record that all dependents of a job have been updated."""
        self._write.releases[job_id] = None

    def report_cost(self, job_id: bytes, cost: int) -> None:
        """Replace the cost of the latest lease of a job that this attempt updates."""
        self._write.reported_cost = job_id, cost

    def build_write(self) -> Write:
        """Return the buffered changes as a write that succeeds only if no used row has changed. Call it once."""
        write = self._write
        write.changes = self._changes
        write.reserved_slots = self._reserved_slots
        write.checks_backlog = self.backlog is None
        write.costs = costs = {}
        for job_id, job in self._jobs.items():
            row = self._loaded_rows.get(job_id)
            if job is not None and job.cost != (1 if row is None else row.job.cost):
                costs[job_id] = job.cost
            if row is None:
                if job is not None:
                    write.insert(self.record(job))
            elif job is None:
                write.delete(row)
            elif job_id in self._written:
                write.update(row, self.record(job), job_id in self._failed)
            else:
                write.check(row)
                if job_id in self.fenced_ids:
                    write.leased.append(row)
        for key, owner in self._keys.items():
            write.keys.append((key.scope, key.type == KeyType.UNIQUE, key.text.encode(), self._loaded_keys[key], owner))
        return write

    # `Store`

    def find(self, job_id: bytes) -> StoredJob | None:
        if job_id not in self._jobs:
            if job_id not in self._loaded_rows:
                # A retry reads every job that it waits for, so fetch those of the whole batch at once.
                loaded = filter(None, self._loaded_rows.values())
                self.load([job_id, *(other.bytes for row in loaded for other in row.job.waits_for)])
            if job_id in self.corrupt:
                raise self.corrupt[job_id][1]
            row = self._loaded_rows[job_id]
            job = None if row is None else StoredJob(row.scope, decode_record(row.job.value), row.job.is_archived)
            self._jobs[job_id] = job
        return self._jobs[job_id]

    def new_id(self, now_us: int) -> tuple[bytes, int]:
        job_id, created_at = self._context.new_id(now_us)
        self.creation_times.append(created_at)
        return job_id, created_at

    def step(self, fields: RecordFields, command: Command, now_us: int) -> RecordFields | Rejection:
        policy = self._context.policy(fields.kind)
        if self._generation_floor:
            policy = policy._replace(generation_floor=self._generation_floor)
        now_us = max(now_us, self._moved_at(fields.job_id))
        result = step(fields, command, now_us, policy)
        if not isinstance(result, Rejection):
            self._stepped_at[fields.job_id] = now_us
            if command.operation == Operation.FAIL:
                self._failed.add(fields.job_id)
        return result

    def put(self, job: StoredJob) -> None:
        job_id = job.fields.job_id
        if job_id not in self._jobs:
            self._set_links(job.fields, True)
        if job.fields.state not in FINISHED_STATES:
            self._write.releases.pop(job_id, None)
        if self._backlogs is not None:
            self._backlogs.record_change(self._jobs.get(job_id), job)
        self._jobs[job_id] = job
        self._written.add(job_id)

    def remove(self, job: StoredJob) -> None:
        self._set_links(job.fields, False)
        self._jobs[job.fields.job_id] = None
        self._written.add(job.fields.job_id)

    def record(self, job: StoredJob, is_new: bool = False) -> JobRecord:
        return JobRecord(job.key, encode_record(job.fields), self._context.source, job.is_archived, is_new)

    def publish_event(self, job: StoredJob, now_us: int) -> None:
        event = job.fields.events[-1]
        if event.transition != "extended":
            self._add_change(job, job.fields.kind, event.at, event.transition)

    def publish_retention(self, job: StoredJob, transition: str, kind: str) -> None:
        self._add_change(job, kind, max(self._context.latest_us, self._moved_at(job.fields.job_id)), transition)

    def key_owner(self, key: JobKey) -> bytes | None:
        if key not in self._loaded_keys:
            # A retry or purge reads the keys of each job, so fetch those of the whole batch at once.
            rows = filter(None, self._loaded_rows.values())
            others = [
                other for row in rows for other in keys_of(row.scope, row.job.idempotency_key, row.job.unique_key)
            ]
            self.load(keys=[key, *others])
        return self._keys.setdefault(key, self._loaded_keys[key])

    def set_key_owner(self, key: JobKey, job_id: bytes | None) -> None:
        self.load(keys=[key])
        self._keys[key] = job_id

    def payload(self, job_id: bytes) -> bytes:
        payload = self._write.blobs.get((job_id, False))
        if payload is None and (row := self._loaded_rows[job_id]) is not None:
            found = self._context.database.read(_PAYLOAD, (job_id, row.version))
            if not found:
                raise StaleRead
            payload = found[0][0]
        if payload is None:
            raise CorruptRecord(f"the payload of job {UUID(bytes=job_id)} is missing; run `telha fsck`")
        return payload

    def put_payload(self, job_id: bytes, payload: bytes) -> None:
        self._write.blobs[job_id, False] = payload

    def put_result(self, job_id: bytes, result: bytes) -> None:
        self._write.blobs[job_id, True] = result

    def get_data(self, key: bytes) -> bytes | None:
        rows = self._context.database.read(DATA_ROW, (key,))
        return rows[0][0] if rows else None

    def has_data(self, prefix: bytes) -> bool:
        return bool(self._context.database.read(_FIRST_DATA_KEY, (prefix, prefix_successor(prefix))))

    def put_data(self, key: bytes, value: bytes | None) -> None:
        self._write.data[key] = value

    def pending_dependents(self, job: StoredJob) -> Iterator[RecordFields]:
        if job.fields.job_id in self.pending_releases:
            raise UnsettledJobs(job.fields.job_id)
        # These rows need no version check, because a job that starts to wait also writes the job it waits for.
        if job.fields.job_id not in self._first_dependents:
            self._load_first_dependents(job.fields.job_id)
        page, job_ids = self._first_dependents[job.fields.job_id]
        limit = 1  # the first one usually decides
        while True:
            for job_id in job_ids:
                with suppress(CorruptRecord):
                    if (dependent := page.find(job_id)) is not None:
                        yield dependent.fields
            if len(job_ids) < limit:
                return
            page, limit = WorkingSet(self._context, 0), PAGE_JOBS
            [job_ids] = page.load_dependents([job.fields.job_id], job_ids[-1], limit).values()

    def _load_first_dependents(self, job_id: bytes) -> None:
        """A purge reads the dependents of each dead job, so fetch the first ones of the whole batch at once."""
        found = self._context.database.read(_FIRST_DEPENDENTS, ([*self._dead_ids() | {job_id}],))
        page = WorkingSet(self._context, 0)
        page.load(first for _, firsts in found for first in firsts)
        self._first_dependents = {dependency: (page, firsts) for dependency, firsts in found}

    def keeping_dependent(self, job: StoredJob) -> bytes | None:
        # A new dependent locks its dependencies when it is written, and retention locks them before this read.
        if job.fields.job_id not in self._keeping_dependents:  # one query serves the whole batch
            rows = [row for row in self._loaded_rows.values() if row is not None]
            parameters = [row.id for row in rows], [int(row.job.state) for row in rows]
            self._keeping_dependents = dict(self._context.database.read(_KEEPING_DEPENDENTS, parameters))
        return self._keeping_dependents[job.fields.job_id]

    def _dead_ids(self) -> set[bytes]:
        return {row.id for row in self._loaded_rows.values() if row is not None and row.job.state == JobState.DEAD}

    def schedule_release(self, job_id: bytes, now_us: int) -> None:
        self._write.releases[job_id] = now_us

    def reserve_slot(self, slot: ReservedSlot) -> None:
        self._reserved_slots.append(slot)

    def _moved_at(self, job_id: bytes) -> int:
        row = self._loaded_rows.get(job_id)
        return self._stepped_at.get(job_id, 0 if row is None else row.moved_at)

    def _set_links(self, job: RecordFields, exist: bool) -> None:
        for dependency in unpack_ids(job.depends_on):
            self._write.links[dependency, job.job_id] = exist

    def _add_change(self, job: StoredJob, kind: str, at_us: int, transition: str) -> None:
        self._changes.append((job.scope, job.fields.job_id, kind.encode(), int(job.fields.state), at_us, transition))


def _key_columns(keys: list[JobKey]) -> tuple[list[bytes], list[bool], list[bytes]]:
    return (
        [key.scope for key in keys],
        [key.type == KeyType.UNIQUE for key in keys],
        [key.text.encode() for key in keys],
    )
