"""Job counts, throughput, the times at which jobs become ready, and the workers that have announced themselves."""

from __future__ import annotations

import json
from typing import Any

from telha_queue.engines.interface import Kinds, kind_pairs, kind_patterns
from telha_queue.engines.postgres import migration_steps
from telha_queue.engines.postgres.base import EngineBase
from telha_queue.engines.postgres.migration import stored_version
from telha_queue.engines.postgres.migration_script import latest_version
from telha_queue.engines.postgres.parameters import kind_bounds
from telha_queue.engines.postgres.ready_jobs import ReadyJobs
from telha_queue.engines.postgres.write import COMPLETIONS, FAILURES
from telha_queue.engines.rules.workers import expired_at_us, weight_of
from telha_queue.job import JobState
from telha_queue.reports import MAX_WORKERS, MAX_WORKERS_PER_SCOPE, WorkerInfo, WorkerSchedule
from telha_queue.scope import Scope

_EXACT_ARCHIVED = 10_000
"""A larger archive is estimated from PostgreSQL's table statistics."""

_COUNTS = """
    SELECT state, sum(delta)::bigint FROM {schema}.count_delta
    WHERE scope = coalesce($1, scope) AND ($2::bytea[] IS NULL OR width_bucket(kind, $2) % 2 = 1) GROUP BY state"""
_COUNTS_BY_KIND = """
    SELECT kind, state, sum(delta)::bigint FROM {schema}.count_delta WHERE scope = coalesce($1, scope) AND state >= 0
    GROUP BY kind, state HAVING sum(delta) <> 0 ORDER BY kind"""
_THROUGHPUT_BY_KIND = """
    SELECT scope || kind, coalesce(sum(delta) FILTER (WHERE state = $1), 0)::bigint,
        coalesce(sum(delta) FILTER (WHERE state = $2), 0)::bigint
    FROM {schema}.count_delta WHERE state < 0 GROUP BY scope, kind"""
_TOO_MANY_KINDS = -1
_OLDEST_READY = f"""
    SELECT CASE WHEN EXISTS (SELECT FROM {{schema}}.limit_budget) AND (
        SELECT count(*) > least(greatest(32, sqrt(sum(pending))), 200) FROM (
            SELECT sum(delta) AS pending FROM {{schema}}.count_delta
            WHERE state = 0 AND scope = coalesce($1, scope) AND width_bucket(kind, $2::bytea[]) % 2 = 1
            GROUP BY kind HAVING sum(delta) > 0
        ) kinds
    ) THEN {_TOO_MANY_KINDS} ELSE {{schema}}.oldest_ready_v1($1, $2, $3) END"""
"""Under a budget, `oldest_ready_v1` visits every kind for each kind that the call selects.

The alternative, `ReadyJobs.oldest`, may read every pending job, so a larger backlog justifies more kinds. The upper
bound keeps `oldest_ready_v1` to a few seconds.
"""
_NEXT_DUE = "SELECT least({schema}.next_due_v1($1, $2, $3), {schema}.next_window_v1($1, $2, $3))"
_XMIN_AGE = """
    SELECT coalesce(max(age(xid)), 0)::bigint FROM (
        SELECT unnest(ARRAY[backend_xmin, backend_xid]) FROM pg_stat_activity
        WHERE datname = current_database() OR datname IS NULL
        UNION ALL SELECT xmin FROM pg_replication_slots
        UNION ALL SELECT transaction FROM pg_prepared_xacts WHERE database = current_database()
    ) held(xid)"""
_SIZE = """
    SELECT sum(pg_total_relation_size(pg_class.oid))::bigint
    FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace WHERE nspname = $1 AND relkind = 'r'"""
_SERVER_SETTINGS = ("server_version", "fsync", "synchronous_commit", "synchronous_standby_names")

# In the `worker` table, an empty scope stands for all scopes.
# The details start with the worker's weight in spaces, less one, which JSON readers skip.
_WEIGHT = "position(decode('7b', 'hex') IN substr(details, 1, 32))"  # of the opening brace
_REFRESH_WORKER = f"""
    UPDATE {{schema}}.worker SET seen_at = $4, details = $5
    WHERE id = $1 AND started_at = $2 AND scope = $3 AND {_WEIGHT} >= $6 RETURNING true"""
_DELETE_EXPIRED_WORKERS = """
    DELETE FROM {schema}.worker WHERE (id, started_at) IN (
        SELECT id, started_at FROM {schema}.worker WHERE seen_at <= $1 FOR UPDATE SKIP LOCKED
    )"""
# Takes no table lock, so concurrent announcements can exceed the limits by a few rows.
_INSERT_WORKER = f"""
    INSERT INTO {{schema}}.worker (id, started_at, scope, seen_at, details)
    SELECT $1::bytea, $2::bigint, $3::bytea, $4::bigint, $5::bytea
    FROM {{schema}}.worker WHERE (id, started_at) <> ($1, $2)
    HAVING coalesce(sum({_WEIGHT}), 0) + $6 <= $7 AND coalesce(sum({_WEIGHT}) FILTER (WHERE scope = $3), 0) + $6 <= $8
    ON CONFLICT (id, started_at) DO UPDATE
    SET scope = excluded.scope, seen_at = excluded.seen_at, details = excluded.details RETURNING true"""
_WORKERS = """
    SELECT id, started_at, seen_at, details FROM {schema}.worker
    WHERE seen_at > $2 AND scope IN ('', coalesce($1, scope))"""


class Monitoring(EngineBase):
    """The aggregate reads and the worker operations of `Engine`."""

    def counts(self, scope: bytes | None, kinds: Kinds) -> dict[JobState, int]:
        sums: dict[int, int] = dict(self.database.read(_COUNTS, (scope, None if kinds is None else kind_bounds(kinds))))
        return {state: sums.get(state, 0) for state in JobState}

    def counts_by_kind(self, scope: bytes | None) -> dict[str, dict[JobState, int]]:
        counts: dict[str, dict[JobState, int]] = {}
        for kind, state, count in self.database.read(_COUNTS_BY_KIND, (scope,)):
            counts.setdefault(kind.decode(errors="replace"), dict.fromkeys(JobState, 0))[JobState(state)] = count
        return counts

    def throughput(self, scope: bytes | None) -> tuple[int, int]:
        """Return the numbers of completed jobs and failed attempts in all processes, since the queue was created."""
        sums: dict[int, int] = dict(self.database.read(_COUNTS, (scope, None)))
        return sums.get(COMPLETIONS, 0), sums.get(FAILURES, 0)

    def throughput_by_kind(self) -> dict[bytes, tuple[int, int]]:
        """Like `throughput`, by scope key followed by kind. The counts of an idle kind move to the empty kind."""
        rows = self.database.read(_THROUGHPUT_BY_KIND, (COMPLETIONS, FAILURES))
        return {key: (completed, failed) for key, completed, failed in rows}

    def xmin_age(self) -> int:
        """Return the age, in transactions, of the oldest snapshot that keeps vacuum from removing dead rows."""
        return self._integer(_XMIN_AGE) or 0

    def size_bytes(self) -> int:
        """Return the size of the schema's tables and indexes."""
        return self._integer(_SIZE, self.database.schema) or 0

    def schema_status(self) -> tuple[int, int, int]:
        """Return the schema's version, this release's, and the number of this release's steps that it lacks."""
        version = self.database.run(lambda session: stored_version(session, self.database.address))
        steps = self.database.run(migration_steps.pending) if version == latest_version() else []
        return version, latest_version(), len(steps)

    def describe(self) -> dict[str, Any]:
        """Return the facts that `telha info` shows."""
        settings = self.database.read(
            "SELECT name, current_setting(name) FROM unnest($1::text[]) name", (_SERVER_SETTINGS,)
        )
        return {
            "url": self.database.name,
            "size_bytes": self.size_bytes(),
            "schema": self.database.schema,
            "schema_version": self.database.run(lambda session: stored_version(session, self.database.address)),
            **dict(settings),
            "xmin_age": self.xmin_age(),
        }

    def archived_estimate(self) -> int:
        return self._integer("SELECT {schema}.estimate_archived_v1($1)", _EXACT_ARCHIVED) or 0

    def oldest_ready(self, scope: bytes | None, kinds: Kinds, now_us: int) -> int | None:
        since_us = self._integer(_OLDEST_READY, scope, kind_bounds(kinds), now_us, prepare=True)
        if since_us != _TOO_MANY_KINDS:
            return since_us
        ready = ReadyJobs(self.database, now_us)
        return self._read_usage(lambda: ready.oldest(scope, kinds), now_us)

    def next_due_us(self, scope: bytes | None, kinds: Kinds, now_us: int) -> int | None:
        return self._integer(_NEXT_DUE, scope, kind_bounds(kinds), now_us, prepare=True)

    def last_seen_us(self) -> int:
        return max(self._integer("SELECT max(at) FROM {schema}.count_delta") or 0, self._last_seen_us)

    def announce_worker(self, worker: WorkerInfo, now_us: int) -> bool:
        scope = b"" if worker.scope is None else worker.scope.key
        row = worker.worker_id.encode(), worker.started_at, scope, now_us, _encode_details(worker), weight_of(worker)
        if self.database.write(_REFRESH_WORKER, row):
            return True
        self.database.write(_DELETE_EXPIRED_WORKERS, (expired_at_us(now_us),))
        return bool(self.database.write(_INSERT_WORKER, (*row, MAX_WORKERS, MAX_WORKERS_PER_SCOPE)))

    def withdraw_worker(self, worker_id: str, started_at: int) -> None:
        self.database.write(
            "DELETE FROM {schema}.worker WHERE id = $1 AND started_at = $2", (worker_id.encode(), started_at)
        )

    def workers(self, scope: bytes | None, now_us: int) -> list[WorkerInfo]:
        return [_decode_worker(*row) for row in self.database.read(_WORKERS, (scope, expired_at_us(now_us)))]

    def _integer(self, sql: str, *params: Any, prepare: bool = False) -> int | None:
        value: int | None = self.database.read(sql, params, prepare=prepare)[0][0]
        return value


def _encode_details(worker: WorkerInfo) -> bytes:
    details = {
        "scope": worker.scope and _encode_scope(worker.scope),
        "kinds": kind_pairs(worker.kinds),
        "concurrency": worker.concurrency,
        "running": worker.running,
        "schedules": [(kind, _encode_scope(scope), text, ticks) for kind, scope, text, ticks in worker.schedules],
    }
    return b" " * (weight_of(worker) - 1) + json.dumps(details).encode()


def _decode_worker(worker_id: bytes, started_at: int, seen_at: int, stored: bytes) -> WorkerInfo:
    details = json.loads(stored)
    return WorkerInfo(
        worker_id.decode(),
        details["scope"] and _decode_scope(details["scope"]),
        kind_patterns(details["kinds"]),
        details["concurrency"],
        details["running"],
        started_at,
        seen_at,
        tuple(
            WorkerSchedule(kind, _decode_scope(scope), text, tuple(ticks))
            for kind, scope, text, ticks in details["schedules"]
        ),
    )


def _encode_scope(scope: Scope) -> tuple[str, str | None]:
    return scope.key.hex(), scope.name


def _decode_scope(fields: list[Any]) -> Scope:
    return Scope(bytes.fromhex(fields[0]), fields[1])
