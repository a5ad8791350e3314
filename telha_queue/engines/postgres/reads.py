"""Reading jobs, payloads, results and application data, and the names from which scope keys were derived."""

from __future__ import annotations

import builtins
import math
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from functools import partial
from typing import Any
from uuid import UUID

from telha_queue._internal._codec import prefix_successor
from telha_queue._internal.locks import cached_property
from telha_queue.engines.interface import JobRecords, Kinds, ScopeNames
from telha_queue.engines.postgres.base import EngineBase, placeholders
from telha_queue.engines.postgres.failures import LOCK_NOT_AVAILABLE, sqlstate
from telha_queue.engines.postgres.parameters import kind_bounds
from telha_queue.engines.postgres.pending_signals import SIGNALS_ONLY, pending_signals
from telha_queue.engines.postgres.ready_jobs import ReadyJobs
from telha_queue.engines.postgres.rows import ROW_COLUMNS, read_row
from telha_queue.engines.postgres.scope_names import STORE_NAME
from telha_queue.engines.postgres.working_set import DATA_ROW
from telha_queue.errors import CorruptRecord, JobError, JobNotFound, PermissionDenied
from telha_queue.job import FINISHED_STATES, ID_BYTES, KEY_BYTES, JobRecord, JobState, id_range, position_at
from telha_queue.scope import SCOPE_BYTES, Scope, scope_as_stored, warn_if_lookalike

_AFTER_ALL_PLACES = b"\xff" * 26
_BY_ID = f"SELECT {ROW_COLUMNS} FROM {{schema}}.job WHERE id = $1 AND scope = coalesce($2, scope)"
_FINISHED_AMONG = f"""
    SELECT n - 1, job.* FROM unnest($1::bytea[]) WITH ORDINALITY AS wanted (job_key, n) LEFT JOIN LATERAL (
        SELECT state AS stage, {ROW_COLUMNS} FROM {{schema}}.job
        WHERE id = substr(job_key, {KEY_BYTES - ID_BYTES + 1}) AND position(scope IN job_key) = 1 LIMIT 1
    ) job ON true WHERE stage IS NULL OR stage >= 2"""
"""No index can serve this test of the scope, so the planner must use the id."""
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
_KEY_OWNERS = f"""
    SELECT {ROW_COLUMNS} FROM (SELECT key_number, (found_job).* FROM {{schema}}.load_v1(NULL, $1, $2, $3)) owners
    WHERE id IS NOT NULL ORDER BY key_number"""
_BLOB = "SELECT (SELECT value FROM {schema}.blob WHERE id = $1 AND is_result = $2) FROM {schema}.job WHERE id = $1"
_DATA_PAGE = """
    SELECT key, value FROM (
        SELECT key, value, row_number() OVER so_far AS n, sum(length(key) + length(value)) OVER so_far AS bytes
        FROM {schema}.data WHERE key >= $1 AND ($2::bytea IS NULL OR key < $2)
        WINDOW so_far AS (ORDER BY key ROWS UNBOUNDED PRECEDING) ORDER BY key LIMIT $3
    ) page WHERE n = 1 OR bytes <= $4 ORDER BY key"""

_MAX_CACHED_SCOPES = 16_384
_UNNAMED_SECS = 1.0
"""How long the absence of a name is cached. Another process may store one at any time."""

# A row of the current transaction, or of one of its savepoints, has no positive age.
_IS_NAME_COMMITTED = "SELECT age(xmin) > 0 FROM {schema}.scope WHERE scope = $1 AND name = $2"
_SCOPES = """
    SELECT DISTINCT scope, name FROM {schema}.list_scopes_v1() used(scope) LEFT JOIN {schema}.scope USING (scope)
    ORDER BY scope"""


class Reads(EngineBase):
    """The lookups and listings of `Engine`, and the names of scopes."""

    def get(self, scope: bytes | None, job_id: bytes) -> JobRecord:
        for values in self.database.read(_BY_ID, (job_id, scope)):
            return read_row(values, self).job
        raise JobNotFound(UUID(bytes=job_id))

    def find(self, job_id: bytes) -> JobRecord:
        return self.get(None, job_id)

    def finished_among(self, keys: Sequence[bytes]) -> dict[int, JobRecord | None]:
        """See `Engine.finished_among`."""
        rows = self.database.read(_FINISHED_AMONG, ([*keys],), prepare=True)
        return {row[0]: row[1] and next(self._intact_jobs([row[2:]]), None) for row in rows}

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
        is_for_signals = kinds == SIGNALS_ONLY and state == JobState.PENDING and not archived and group is None
        jobs: JobRecords = []
        while wanted := limit - len(jobs):
            if ready_at_us is None:
                found = None
                if position[:2] == (scope, JobState.PENDING) and is_for_signals:
                    found = pending_signals(self.database, position[0], position[2], wanted)
                rows = self.database.read(sql, (*filters, *position, wanted)) if found is None else found
            else:
                place = position[2] if position[1] == JobState.PENDING else _AFTER_ALL_PLACES
                ready = ReadyJobs(self.database, ready_at_us)
                page = partial(ready.page, scope, kinds, group, (position[0], place), wanted)
                rows = self._read_usage(page, ready_at_us)
            jobs += self._intact_jobs(row[3:] for row in rows)
            if len(rows) < wanted:
                break
            position = rows[-1][:3]
        return jobs

    def ready_counts(self, scope: bytes | None, kinds: Kinds, now_us: int) -> dict[str, int]:
        ready = ReadyJobs(self.database, now_us)
        return self._read_usage(partial(ready.counts, scope, kinds), now_us)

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

    def key_owners(self, scope: bytes, idempotency_keys: Sequence[str]) -> JobRecords:
        scopes, are_unique = [scope] * len(idempotency_keys), [False] * len(idempotency_keys)
        rows = self.database.read(
            _KEY_OWNERS, (scopes, are_unique, [key.encode() for key in idempotency_keys]), prepare=True
        )
        return [*self._intact_jobs(rows)]

    def dependents(self, scope: bytes, job_id: bytes, limit: int, after: bytes | None) -> JobRecords:
        self.get(scope, job_id)
        return self._page(_DEPENDENTS, lambda start: (job_id, start), after or b"", limit)

    def load_payload(self, job_id: bytes) -> bytes:
        return self._load_blob(job_id, is_result=False)

    def load_result(self, job_id: bytes) -> bytes:
        return self._load_blob(job_id, is_result=True)

    def data_get(self, key: bytes) -> bytes | None:
        rows = self.database.read(DATA_ROW, (key,))
        return rows[0][0] if rows else None

    def data_scan(self, prefix: bytes, after: bytes, limit: int, max_bytes: int) -> builtins.list[tuple[bytes, bytes]]:
        return self.database.read(_DATA_PAGE, (max(prefix, after + b"\0"), prefix_successor(prefix), limit, max_bytes))

    def set_scope_name(self, scope: bytes, name: str) -> None:
        self.store_scope_name(scope, name)

    def forget_scope(self, scope: bytes) -> None:
        self.database.write("DELETE FROM {schema}.scope WHERE scope = $1", (scope,))
        self._scope_cache.pop(scope, None)

    def store_scope_name(self, scope: bytes, name: str) -> bool:
        """Like `set_scope_name`. In the application's transaction, returns False if a rollback may remove the name."""
        database = self.database

        def store() -> bool:
            if rows := database.read(_IS_NAME_COMMITTED, (scope, name.encode())):
                return bool(rows[0][0])
            warn_if_lookalike(name, self._read_scope)
            # The application's transaction is the last resort: until it ends, no other process can store the name.
            if database.is_borrowed and self._deferred_names.store_promptly(scope, name):
                return True
            database.write(STORE_NAME, (scope, name.encode()))
            return False

        try:
            is_kept = database.transaction(store) if database.in_transaction else store()
        except JobError as error:
            is_denied = database.is_borrowed and isinstance(error, PermissionDenied)  # the queue has its own role
            if sqlstate(error) != LOCK_NOT_AVAILABLE and not is_denied:
                raise
            self._deferred_names.add(scope, name)
            is_kept = True
        self._cache_scope(scope_as_stored(scope, name))
        return is_kept

    def scope_of(self, scope: bytes) -> Scope:
        cached = self._scope_cache.get(scope)
        if cached is not None and time.monotonic() < cached[1]:
            return cached[0]
        try:
            return self._cache_scope(self._read_scope(scope) if _may_have_name(scope) else Scope(scope))
        except JobError:  # for example, the queue is closed; the key alone still identifies the scope
            return Scope(scope)

    def scopes(self) -> ScopeNames:
        return [(scope, name and name.decode(errors="replace")) for scope, name in self.database.read(_SCOPES)]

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

    @cached_property
    def _scope_cache(self) -> dict[bytes, tuple[Scope, float]]:
        """Scopes by key, each with the monotonic time at which the entry expires."""
        return {}

    def _cache_scope(self, scope: Scope) -> Scope:
        if len(self._scope_cache) >= _MAX_CACHED_SCOPES:
            self._scope_cache.clear()
        may_change = scope.name is None and _may_have_name(scope.key)
        self._scope_cache[scope.key] = scope, time.monotonic() + _UNNAMED_SECS if may_change else math.inf
        return scope

    def _read_scope(self, scope: bytes) -> Scope:
        rows = self.database.read("SELECT name FROM {schema}.scope WHERE scope = $1", (scope,))
        return scope_as_stored(scope, rows[0][0].decode(errors="replace") if rows else None)


def _may_have_name(scope: bytes) -> bool:
    """Whether the key has the form of a named scope's: a UUIDv5, then zeros."""
    return not any(scope[16:]) and UUID(bytes=scope[:16]).version == 5
