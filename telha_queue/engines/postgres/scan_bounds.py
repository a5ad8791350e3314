"""Keeps the scan bound of each lease filter, which lets leases skip dead index entries.

See migrations/0003_operations/30_scan_bounds.sql. An outdated bound is slower but still correct.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable
from dataclasses import dataclass
from typing import NamedTuple

from telha_queue.engines.interface import Kinds
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.failures import sqlstate
from telha_queue.engines.postgres.filters import kind_bounds
from telha_queue.errors import JobError

ADVANCE_CLAIMS = 32
ADVANCE_JOBS = 500
ADVANCE_US = 2_000_000
"""A bound is advanced after this many claims, leased jobs or microseconds. Time alone never creates one."""
LIFETIME_US = 60_000_000
"""A bound is then found again from the head, in case jobs were stored without the queue, such as by a restore."""
MIN_BUFFERS = 64
"""Using a bound costs about as much as reading this many buffers, so a cheaper head gets none."""
MAX_FILTERS = 4096
_UNDEFINED_FUNCTION = "42883"
_ADVANCE = "SELECT {schema}.advance_bound_v1($1, $2, $3, $4)"

Selection = tuple[bytes | None, Kinds]
"""The scope and kind filter of a lease."""


@dataclass(slots=True)
class _Scan:
    bound: bytes | None = None
    found_us: int = 0
    advanced_us: int = 0
    claims: int = 0
    jobs: int = 0


class ClaimBounds:
    """The bound of each lease filter. It needs no lock, because a lost update only leaves an older bound."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._scans: dict[Selection, _Scan] = {}

    def for_claim(self, selection: Selection, now_us: int) -> bytes:
        """Return the bound for a claim, or an empty one. May query the database."""
        if (scan := self._scans.get(selection)) is None:
            if len(self._scans) >= MAX_FILTERS:
                self._scans = {}
            scan = self._scans[selection] = _Scan()
        is_old = scan.bound is not None and abs(now_us - scan.advanced_us) >= ADVANCE_US
        if (is_old or scan.claims >= ADVANCE_CLAIMS or scan.jobs >= ADVANCE_JOBS) and not self._database.in_transaction:
            scan.claims, scan.jobs, scan.advanced_us = 0, 0, now_us
            if scan.bound is None or abs(now_us - scan.found_us) >= LIFETIME_US:
                scan.bound, scan.found_us = None, now_us
            parameters = selection[0], kind_bounds(selection[1]), scan.bound, MIN_BUFFERS
            try:
                [(scan.bound,)] = self._database.read(_ADVANCE, parameters, prepare=True)
            except JobError as error:
                if sqlstate(error) != _UNDEFINED_FUNCTION:  # on schema 2, until its owner migrates it
                    raise
        scan.claims += 1
        return scan.bound or b""

    def count_leased(self, selection: Selection, jobs: int) -> None:
        """Record that a claim has left this many dead entries after the bound."""
        if scan := self._scans.get(selection):
            scan.jobs += jobs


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
PLACE_LIFETIME_US = 1_000_000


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
        if now_us - self._cleared_us >= PLACE_LIFETIME_US:
            self._bounds, self._cleared_us = {}, now_us
            if now_us - self._sampled_us >= PLACE_LIFETIME_US:  # a quiet queue must notice that the snapshot is gone
                self._leased = SAMPLE_JOBS
        return self._bounds.get(selection, HEAD)

    def advance(self, selection: Hashable, count: int, last_place: bytes, now_us: int) -> None:
        """Record that `count` jobs were leased."""
        self._leased += count
        if self._is_old:
            self._bounds[selection] = Bound(last_place, now_us - PLACE_LIFETIME_US)

    def include(self, place: bytes) -> None:
        """Lower the bounds so that they do not pass over a job that this process has made ready."""
        for selection, bound in self._bounds.copy().items():
            if place <= bound.place:
                self._bounds[selection] = bound._replace(place=place[:-1])
