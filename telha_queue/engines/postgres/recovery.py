"""Fencing after the database has lost writes, through a restore or a failover to a lagging standby."""

from __future__ import annotations

from secrets import randbits
from typing import TYPE_CHECKING

from telha_queue.job import JobState
from telha_queue.model.transitions import Operation

if TYPE_CHECKING:
    from telha_queue.engines.postgres.engine import PostgresEngine

_BATCH_JOBS = 256
_FENCE_GAP = 1 << 20


def fence_lost_writes(engine: PostgresEngine, now_us: int) -> tuple[int, int]:
    """Invalidate all earlier leases and feed cursors. Returns the generation floor and the number of leases ended.

    The floor is a time in microseconds, which no generation can have reached; see docs/internals/format.md. The feed
    continues from the same number. Workers may keep running, and an interrupted call may be repeated.
    """
    database = engine.database

    def raise_floor() -> int:
        [(previous,)] = database.read("SELECT generation_floor FROM {schema}.meta")
        highest = max(int(previous) + _FENCE_GAP, engine.last_seen_us())
        floor = now_us if now_us > highest else highest + 1 + randbits(32)
        database.write("SELECT true FROM {schema}.restart_feed_v1($1)", (floor,))  # also waits for running leases
        database.write("UPDATE {schema}.meta SET generation_floor = greatest(generation_floor, $1)", (floor,))
        return floor

    floor, ended, after = database.transaction(raise_floor), 0, None
    while page := engine.list(None, JobState.LEASED, None, _BATCH_JOBS, after):
        if stale := [job for job in page if job.lease_generation < floor]:
            ended += len(engine.operate_many(stale, Operation.RESTORE, None, now_us))
        after = page[-1].key
    return floor, ended
