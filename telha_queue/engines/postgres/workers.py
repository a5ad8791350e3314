"""The `worker` table, in which workers announce themselves. An empty scope stands for all scopes."""

from __future__ import annotations

import json
from typing import Any

from telha_queue.engines.interface import kind_pairs, kind_patterns
from telha_queue.engines.postgres.base import EngineBase
from telha_queue.engines.rules.workers import expired_at_us, weight_of
from telha_queue.reports import MAX_WORKERS, MAX_WORKERS_PER_SCOPE, WorkerInfo, WorkerSchedule
from telha_queue.scope import Scope

# The details start with the worker's weight in spaces, less one, which JSON readers skip.
_WEIGHT = "position(decode('7b', 'hex') IN substr(details, 1, 32))"  # of the opening brace
_REFRESH = f"""
    UPDATE {{schema}}.worker SET seen_at = $4, details = $5
    WHERE id = $1 AND started_at = $2 AND scope = $3 AND {_WEIGHT} >= $6 RETURNING true"""
_DELETE_EXPIRED = """
    DELETE FROM {schema}.worker WHERE (id, started_at) IN (
        SELECT id, started_at FROM {schema}.worker WHERE seen_at <= $1 FOR UPDATE SKIP LOCKED
    )"""
# Takes no table lock, so concurrent announcements can exceed the limits by a few rows.
_INSERT = f"""
    INSERT INTO {{schema}}.worker (id, started_at, scope, seen_at, details)
    SELECT $1::bytea, $2::bigint, $3::bytea, $4::bigint, $5::bytea
    FROM {{schema}}.worker WHERE (id, started_at) <> ($1, $2)
    HAVING coalesce(sum({_WEIGHT}), 0) + $6 <= $7 AND coalesce(sum({_WEIGHT}) FILTER (WHERE scope = $3), 0) + $6 <= $8
    ON CONFLICT (id, started_at) DO UPDATE
    SET scope = excluded.scope, seen_at = excluded.seen_at, details = excluded.details RETURNING true"""
_LIST = """
    SELECT id, started_at, seen_at, details FROM {schema}.worker
    WHERE seen_at > $2 AND scope IN ('', coalesce($1, scope))"""


class Workers(EngineBase):
    """The worker operations of `Engine`."""

    def announce_worker(self, worker: WorkerInfo, now_us: int) -> bool:
        scope = b"" if worker.scope is None else worker.scope.key
        row = worker.worker_id.encode(), worker.started_at, scope, now_us, _encode_details(worker), weight_of(worker)
        if self.database.write(_REFRESH, row):
            return True
        self.database.write(_DELETE_EXPIRED, (expired_at_us(now_us),))
        return bool(self.database.write(_INSERT, (*row, MAX_WORKERS, MAX_WORKERS_PER_SCOPE)))

    def withdraw_worker(self, worker_id: str, started_at: int) -> None:
        self.database.write(
            "DELETE FROM {schema}.worker WHERE id = $1 AND started_at = $2", (worker_id.encode(), started_at)
        )

    def workers(self, scope: bytes | None, now_us: int) -> list[WorkerInfo]:
        return [_decode(*row) for row in self.database.read(_LIST, (scope, expired_at_us(now_us)))]


def _encode_details(worker: WorkerInfo) -> bytes:
    details = {
        "scope": worker.scope and _encode_scope(worker.scope),
        "kinds": kind_pairs(worker.kinds),
        "concurrency": worker.concurrency,
        "running": worker.running,
        "schedules": [(kind, _encode_scope(scope), text, ticks) for kind, scope, text, ticks in worker.schedules],
    }
    return b" " * (weight_of(worker) - 1) + json.dumps(details).encode()


def _decode(worker_id: bytes, started_at: int, seen_at: int, stored: bytes) -> WorkerInfo:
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
