"""Keeps leases cheap while an old snapshot prevents PostgreSQL from removing dead index entries.

Every leased job leaves a dead entry at the head of the ready index, and each later lease would step over all of them.
So while a snapshot is old, a lease starts where the previous one ended. That passes over jobs that another process
puts ahead of this place. A lease therefore starts from the head once per second, and whenever it finds no job.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable
from typing import NamedTuple

HORIZON_QUERY = """
SELECT horizon::text FROM (
    SELECT unnest(ARRAY[backend_xmin, backend_xid]) FROM pg_stat_get_activity(NULL)
    WHERE datid IS NULL OR datid = (SELECT oid FROM pg_database WHERE datname = current_database())
    UNION ALL SELECT s.xmin FROM pg_get_replication_slots() s
    UNION ALL SELECT transaction FROM pg_prepared_xact()
) held (horizon)
WHERE horizon IS NOT NULL ORDER BY age(horizon) DESC LIMIT 1
"""
"""Selects the oldest transaction id whose deleted rows must be kept. It needs no privileges."""
SAMPLE_JOBS = 500
SAMPLE_US = 200_000
"""The horizon is read after both this many leased jobs and this much time. If it has not moved, it is old."""
LIFETIME_US = 1_000_000


class Bound(NamedTuple):
    """Where a lease starts looking for ready jobs, and for delayed jobs that have become due."""

    place: bytes
    due_us: int


HEAD = Bound(b"", 0)


class ScanBounds:
    """The bound of each lease filter. It needs no lock, because a lost update lasts only until the bound expires."""

    def __init__(self, read_horizon: Callable[[], object]) -> None:
        self._read_horizon = read_horizon
        self._horizon: object = None
        self._is_old = False
        self._sampled_us = 0
        self._leased = 0
        self._bounds: dict[Hashable, Bound] = {}
        self._cleared_us = 0

    def get(self, selection: Hashable, now_us: int) -> Bound:
        """Return the bound for a scope and kind filter. May query the database."""
        if self._leased >= SAMPLE_JOBS and now_us - self._sampled_us >= SAMPLE_US:
            self._leased, self._sampled_us = 0, now_us
            previous, self._horizon = self._horizon, self._read_horizon()
            self._is_old = previous == self._horizon
        if not self._is_old:
            return HEAD
        if now_us - self._cleared_us >= LIFETIME_US:
            self._bounds, self._cleared_us = {}, now_us
            if now_us - self._sampled_us >= LIFETIME_US:  # a quiet queue must also notice that the snapshot is gone
                self._leased = SAMPLE_JOBS
        return self._bounds.get(selection, HEAD)

    def advance(self, selection: Hashable, count: int, last_place: bytes, now_us: int) -> None:
        """Record that `count` jobs were leased."""
        self._leased += count
        if self._is_old:
            self._bounds[selection] = Bound(last_place, now_us - LIFETIME_US)

    def include(self, place: bytes) -> None:
        """Lower the bounds so that they do not pass over a job that this process has made ready."""
        for selection, bound in self._bounds.copy().items():
            if place <= bound.place:
                self._bounds[selection] = bound._replace(place=place[:-1])
