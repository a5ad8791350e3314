"""A statement that stores one new job without the overhead of calling `write_v1`, and writes the same rows.

It stores nothing, and returns NULL, under a limit or the change feed, for a time in the future, and once a migration
may have changed that function. It is never resent, and a delayed request fails on the receipt of its successor.

The server locks `job` before it takes the statement's snapshot, so `meta` is as current as in `write_v1`.
"""

from __future__ import annotations

from functools import cache
from operator import itemgetter

from telha_queue._internal._postgres import fields_of
from telha_queue.engines.postgres.session import Session
from telha_queue.engines.postgres.write import Write

# `is_only_row` offers an index. With `enable_seqscan = off`, the plan's cost would otherwise trigger JIT compilation.
_JOB = """
WITH new AS (
    INSERT INTO {schema}.receipt SELECT $1 FROM {schema}.meta
    WHERE is_only_row AND changes_kept = 0 AND limited_kinds IS NULL AND NOT bounds_backlog
        AND {schema}.schema_version() <= 5 AND NOT ($4 AND $3 > {schema}.clock_v1() + 5000000)
    RETURNING true AS is_stored
), stored AS (
    INSERT INTO {schema}.job (
        version, id, stamp_floor, scope, place, ready, moved_at, payload_bytes, not_before, expires_at, kind, record,
        job_group, grouped, state, archived, requeued
    )
    SELECT $2, $5, nullif($6::bigint, 0), $7, $8, $9, $10, $11, $12, $13, $14, $15,
        $16::bytea, $16 <> '', 0, false, false
    FROM new
), arrived AS (
    INSERT INTO {schema}.arrival (scope, kind, place, not_before)
    SELECT $7, $14, CASE WHEN $9 THEN $8 || substr($8, 1, 1) || decode('ff', 'hex') END,
        CASE WHEN NOT $9 THEN $12 END
    FROM new
), counted AS (
    INSERT INTO {schema}.count_delta SELECT $7, $14, 0, 1, $3 FROM new
)"""
_PAYLOAD = ", payload AS (INSERT INTO {schema}.blob SELECT $5, false, $17 FROM new)"
_stored_fields = itemgetter(0, 1, 2, 3, 6, 7, 8, 9, 10, 12, 14, 15)
"""Selects the fields of `job_v1` that are the parameters from $5."""


def insert_one(session: Session, write: Write, checks_clock: bool, lock_clause: str) -> bool:
    """Try to apply a write that only adds one pending job, without a key, dependencies or a cost."""
    fields = _stored_fields(fields_of(write.inserted[0]))
    arguments = write.call, write.version, write.now_us, checks_clock, *fields, *write.blobs.values()
    return bool(session.execute(_statement(bool(write.blobs), lock_clause), arguments, True)[0][0])


@cache
def _statement(has_payload: bool, lock_clause: str) -> str:
    return f"{_JOB}{_PAYLOAD if has_payload else ''} SELECT (SELECT is_stored FROM new){lock_clause}"
