"""The statements that add and delete rows of `reserved_slot`. See `rules.store.ReservedSlot`."""

from __future__ import annotations

import logging
from collections.abc import Sequence
from typing import Any

from telha_queue.engines.interface import JobUpdate
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.rules.store import ReservedSlot
from telha_queue.engines.rules.updates import ended_leases
from telha_queue.errors import JobError

_RESERVING_WRITE = """
    WITH applied (result) AS MATERIALIZED ({write}), reserved AS (
        INSERT INTO {{schema}}.reserved_slot
        SELECT id, generation, worker, s.scope, kind, job_group, ends_at FROM applied, unnest(
            ${}::bytea[], ${}::bytea[], ${}::bytea[], ${}::bigint[], ${}::bytea[], ${}::bytea[], ${}::bigint[]
        ) s (scope, id, worker, generation, kind, job_group, ends_at)
        WHERE result > 0 AND EXISTS (
            SELECT FROM {{schema}}.job_limit l
            WHERE running IS NOT NULL AND {{schema}}.limit_matches_v1(l, s.scope, kind, job_group <> '')
        )
        ON CONFLICT DO NOTHING
    )
    TABLE applied"""
_FREE = """
    WITH freed AS (
        DELETE FROM {schema}.reserved_slot WHERE (scope, id, worker, generation) IN (
            SELECT * FROM unnest($1::bytea[], $2::bytea[], $3::bytea[], $4::bigint[])
        ) RETURNING scope, kind, job_group
    )
    INSERT INTO {schema}.lane_update TABLE freed RETURNING true"""
_MAX_BIGINT = 2**63 - 1

_log = logging.getLogger("telha_queue.postgres")


def reserving(statement: str, arguments: list[Any], slots: Sequence[ReservedSlot]) -> tuple[str, list[Any]]:
    """Extend a call of `write_v1` so that, if it is applied, it reserves the slots that a `running` limit counts."""
    columns = _columns(
        [(*_lease_values(*slot.lease), slot.kind.encode(), (slot.group or "").encode(), slot.ends_at) for slot in slots]
    )
    first = len(arguments) + 1
    return _RESERVING_WRITE.format(*range(first, first + len(columns)), write=statement), arguments + columns


def free_slots(database: Database, changes: Sequence[JobUpdate]) -> None:
    """Free the slots of the cancelled leases whose outcomes are among `changes`. A failure is only logged."""
    leases = [_lease_values(*lease) for lease in ended_leases(changes)]
    try:
        if leases and database.write(_FREE, _columns(leases)):
            database.notify(ready=True)
    except JobError as error:  # the caller must still get the results of its updates
        _log.warning("could not free the slots of cancelled jobs; they expire within a lease TTL: %s", error)


def _lease_values(scope: bytes | None, job_id: bytes, worker_id: str, generation: int) -> tuple[Any, ...]:
    return scope, job_id, worker_id.encode(), min(generation, _MAX_BIGINT)


def _columns(rows: list[tuple[Any, ...]]) -> list[list[Any]]:
    return [list(column) for column in zip(*rows, strict=True)]
