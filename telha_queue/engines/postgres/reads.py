"""Reading jobs, payloads, results and application data."""

from __future__ import annotations

import builtins
from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import Any
from uuid import UUID

from telha_queue._codec import prefix_successor
from telha_queue.engines.interface import JobRecords, Kinds
from telha_queue.engines.postgres.base import placeholders
from telha_queue.engines.postgres.filters import kind_bounds
from telha_queue.engines.postgres.ready_jobs import ReadyJobs
from telha_queue.engines.postgres.rows import ROW_COLUMNS, read_row
from telha_queue.errors import CorruptRecord, JobNotFound
from telha_queue.job import JobRecord, JobState
from telha_queue.scope import SCOPE_BYTES

_AFTER_ALL_PLACES = b"\xff" * 26
_BY_ID = f"SELECT {ROW_COLUMNS} FROM {{schema}}.job WHERE id = $1 AND scope = coalesce($2, scope)"
_DEPENDENTS = f"""
    SELECT dependent, job.* FROM {{schema}}.link,
        LATERAL (SELECT {ROW_COLUMNS} FROM {{schema}}.job WHERE id = dependent LIMIT 1) job
    WHERE dependency = $1 AND dependent > $2 ORDER BY dependent LIMIT $3"""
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

    def dependents(self, scope: bytes, job_id: bytes, limit: int, after: bytes | None) -> JobRecords:
        self.get(scope, job_id)
        jobs: JobRecords = []
        while wanted := limit - len(jobs):
            rows = self.database.read(_DEPENDENTS, (job_id, after or b"", wanted))
            jobs += self._intact_jobs(row[1:] for row in rows)
            if len(rows) < wanted:
                break
            after = rows[-1][0]
        return jobs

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

    def _intact_jobs(self, rows: Iterable[tuple[Any, ...]]) -> Iterator[JobRecord]:
        for values in rows:
            with suppress(CorruptRecord):
                yield read_row(values, self).job
