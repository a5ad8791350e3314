"""Reading jobs, payloads, results and application data."""

from __future__ import annotations

import builtins
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from typing import Any
from uuid import UUID

from telha_queue._internal._codec import prefix_successor
from telha_queue.engines.interface import JobRecords, Kinds
from telha_queue.engines.postgres.base import placeholders
from telha_queue.engines.postgres.filters import kind_bounds
from telha_queue.engines.postgres.ready_jobs import ReadyJobs
from telha_queue.engines.postgres.rows import ROW_COLUMNS, read_row
from telha_queue.errors import CorruptRecord, JobNotFound
from telha_queue.job import FINISHED_STATES, ID_BYTES, JobRecord, JobState, id_range, position_at
from telha_queue.scope import SCOPE_BYTES

_AFTER_ALL_PLACES = b"\xff" * 26
_BY_ID = f"SELECT {ROW_COLUMNS} FROM {{schema}}.job WHERE id = $1 AND scope = coalesce($2, scope)"
_DEPENDENTS = f"""
    SELECT dependent, job.* FROM {{schema}}.link,
        LATERAL (SELECT {ROW_COLUMNS} FROM {{schema}}.job WHERE id = dependent LIMIT 1) job
    WHERE dependency = $1 AND dependent > $2 ORDER BY dependent LIMIT $3"""
_FINISHED = f"SELECT int8send(moved_at) || id, {ROW_COLUMNS} FROM {{schema}}.list_finished_v1({placeholders(1, 7)})"
_UNFINISHED = f"SELECT substr(place, 2), {ROW_COLUMNS} FROM {{schema}}.list_unfinished_v1({placeholders(1, 5)})"
_BY_ID_RANGE = f"""
    SELECT id, {ROW_COLUMNS} FROM {{schema}}.job
    WHERE scope = coalesce($1, scope) AND id >= $2 AND id < $3 ORDER BY id DESC LIMIT $4"""
_BY_KEY = f"""
    SELECT owner, job.* FROM (
        SELECT (SELECT id FROM {{schema}}.job_key WHERE scope = each AND NOT is_unique AND key = $2) AS owner FROM (
            SELECT $1::bytea WHERE $1 IS NOT NULL UNION SELECT * FROM {{schema}}.list_scopes_v1() WHERE $1 IS NULL
        ) scopes (each)
    ) owners, LATERAL (SELECT {ROW_COLUMNS} FROM {{schema}}.job WHERE id = owner LIMIT 1) job
    WHERE owner < $3 ORDER BY owner DESC LIMIT $4"""
_BLOB = "SELECT (SELECT value FROM {schema}.blob WHERE id = $1 AND is_result = $2) FROM {schema}.job WHERE id = $1"
_DATA_PAGE = """
    SELECT key, value FROM (
        SELECT key, value, row_number() OVER so_far AS n, sum(length(key) + length(value)) OVER so_far AS bytes
        FROM {schema}.data WHERE key >= $1 AND ($2::bytea IS NULL OR key < $2)
        WINDOW so_far AS (ORDER BY key ROWS UNBOUNDED PRECEDING) ORDER BY key LIMIT $3
    ) page WHERE n = 1 OR bytes <= $4 ORDER BY key"""


class Reads(ReadyJobs):
    """The lookups and listings of `Engine`."""

    def get(self, scope: bytes | None, job_id: bytes) -> JobRecord:
        for values in self.database.read(_BY_ID, (job_id, scope)):
            return read_row(values, self).job
        raise JobNotFound(UUID(bytes=job_id))

    def find(self, job_id: bytes) -> JobRecord:
        return self.get(None, job_id)

    def list(
        self,
        scope: bytes | None,
        state: JobState | None,
        kinds: Kinds,
        limit: int,
        after: bytes | None,
        archived: bool = False,
        group: str | None = None,
        ready_at_us: int | None = None,
    ) -> JobRecords:
        position = (after[:SCOPE_BYTES], after[SCOPE_BYTES], after[SCOPE_BYTES + 1 :]) if after else (b"", 0, b"")
        states = [int(each) for each in JobState if state in (None, each)]
        sql = f"SELECT scope, state, place, {ROW_COLUMNS} FROM {{schema}}.list_jobs_v1({placeholders(1, 9)})"
        filters = archived, scope, states, kind_bounds(kinds), group and group.encode()
        jobs: JobRecords = []
        while wanted := limit - len(jobs):
            if ready_at_us is None:
                rows = self.database.read(sql, (*filters, *position, wanted))
            else:
                place = position[2] if position[1] == JobState.PENDING else _AFTER_ALL_PLACES
                rows = self._ready_page(scope, kinds, group, ready_at_us, (position[0], place), wanted)
            jobs += self._intact_jobs(row[3:] for row in rows)
            if len(rows) < wanted:
                break
            position = rows[-1][:3]
        return jobs

    def list_newest(
        self, scope: bytes | None, state: JobState, archived: bool, since_us: int, before: bytes, limit: int
    ) -> JobRecords:
        if state not in FINISHED_STATES:
            return self._page(_UNFINISHED, lambda end: (scope, int(state), position_at(since_us), end), before, limit)
        filters = scope, int(state), archived, since_us
        return self._page(
            _FINISHED, lambda end: (*filters, int.from_bytes(end[:-ID_BYTES]), end[-ID_BYTES:]), before, limit
        )

    def list_by_id_prefix(self, scope: bytes | None, id_prefix: str, before: bytes, limit: int) -> JobRecords:
        return self._page(_BY_ID_RANGE, lambda end: (scope, *id_range(id_prefix, end)), before, limit)

    def list_by_key(self, scope: bytes | None, idempotency_key: str, before: bytes, limit: int) -> JobRecords:
        return self._page(_BY_KEY, lambda end: (scope, idempotency_key.encode(), end), before, limit)

    def dependents(self, scope: bytes, job_id: bytes, limit: int, after: bytes | None) -> JobRecords:
        self.get(scope, job_id)
        return self._page(_DEPENDENTS, lambda start: (job_id, start), after or b"", limit)

    def load_payload(self, job_id: bytes) -> bytes:
        return self._load_blob(job_id, is_result=False)

    def load_result(self, job_id: bytes) -> bytes:
        return self._load_blob(job_id, is_result=True)

    def data_get(self, key: bytes) -> bytes | None:
        rows = self.database.read("SELECT value FROM {schema}.data WHERE key = $1", (key,))
        return rows[0][0] if rows else None

    def data_scan(self, prefix: bytes, after: bytes, limit: int, max_bytes: int) -> builtins.list[tuple[bytes, bytes]]:
        return self.database.read(_DATA_PAGE, (max(prefix, after + b"\0"), prefix_successor(prefix), limit, max_bytes))

    def _load_blob(self, job_id: bytes, *, is_result: bool) -> bytes:
        rows = self.database.read(_BLOB, (job_id, is_result))
        if not rows:
            raise JobNotFound(UUID(bytes=job_id))
        value: bytes | None = rows[0][0]
        if value is None:
            raise CorruptRecord(f"the {'result' if is_result else 'payload'} of job {UUID(bytes=job_id)} is missing")
        return value

    def _page(self, sql: str, params: Callable[[bytes], tuple[Any, ...]], cursor: bytes, limit: int) -> JobRecords:
        """Read `limit` intact jobs. The query takes `params(cursor)` and a row count, and selects a cursor first."""
        jobs: JobRecords = []
        while wanted := limit - len(jobs):
            rows = self.database.read(sql, (*params(cursor), wanted))
            jobs += self._intact_jobs(row[1:] for row in rows)
            if len(rows) < wanted:
                break
            cursor = rows[-1][0]
        return jobs

    def _intact_jobs(self, rows: Iterable[tuple[Any, ...]]) -> Iterator[JobRecord]:
        for values in rows:
            with suppress(CorruptRecord):
                yield read_row(values, self).job
