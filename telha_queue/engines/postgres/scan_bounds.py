"""Keeps the scan bound of each lease filter, which lets leases skip dead index entries.

See functions/scan_bounds.sql. An outdated bound is slower but still correct.

A claim scans from the start whenever a bound could hide a job, for example in these cases:

- A transaction from before the upgrade to schema 3 is still open. It may make jobs ready without recording arrivals.
- The server has restarted or crashed since the bound was computed, which can undo asynchronous commits. A bound carries
  the server's start time and that of its last statistics reset, because behind a pooler only the reset reveals a crash.

Leases still read dead entries in these cases, which matter during a long transaction:

- Each process scans from the start once a minute.
- If over 256 jobs become due within a few leases, their spans cover the finished jobs that were created between them.
- A lease under fairness or a budget updates one row, and about one in 70 reads all the old versions of that row.
- A fair lease of kinds without a limit reads the dead entries of each scope that it visits.
"""

from __future__ import annotations

from dataclasses import dataclass

from telha_queue.engines.interface import Kinds
from telha_queue.engines.long_filter import MAX_CACHED_FILTERS, LongFilter
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.parameters import kind_bounds

ADVANCE_CLAIMS = 32
ADVANCE_JOBS = 500
ADVANCE_US = 2_000_000
"""A bound is advanced after this many claims, leased jobs or microseconds. Time alone never creates one."""
LIFETIME_US = 60_000_000
"""A bound is then found again from the head, in case jobs were stored without the queue, such as by a restore."""
MIN_BUFFERS = 64
"""Using a bound costs about as much as reading this many buffers, so a cheaper head gets none."""
MAX_FILTERS = 4096
_ADVANCE = "SELECT {schema}.advance_bound_v2($1, $2, $3, $4)"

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
        self._long_filters: set[LongFilter] = set()

    def for_claim(self, selection: Selection, now_us: int) -> bytes:
        """Return the bound for a claim, or an empty one. May query the database."""
        if (scan := self._scans.get(selection)) is None:
            if type(selection[1]) is LongFilter:
                self._long_filters.add(selection[1])
            if len(self._scans) >= MAX_FILTERS or len(self._long_filters) > MAX_CACHED_FILTERS:
                self._scans, self._long_filters = {}, set()
            scan = self._scans[selection] = _Scan()
        bound = scan.bound
        is_old = bound is not None and abs(now_us - scan.advanced_us) >= ADVANCE_US
        if (is_old or scan.claims >= ADVANCE_CLAIMS or scan.jobs >= ADVANCE_JOBS) and not self._database.in_transaction:
            scan.claims, scan.jobs, scan.advanced_us = 0, 0, now_us
            if bound is None or abs(now_us - scan.found_us) >= LIFETIME_US:
                bound = scan.bound = None
                scan.found_us = now_us
            bounds = kind_bounds(selection[1])
            if type(selection[1]) is LongFilter:  # every claim parses the bound, so it gets one enclosing range
                bounds = bounds[0], bounds[-1]
            parameters = selection[0], bounds, bound, MIN_BUFFERS
            [(bound,)] = self._database.read(_ADVANCE, parameters, prepare=True)
            scan.bound = bound
        scan.claims += 1
        return bound or b""

    def count_leased(self, selection: Selection, jobs: int) -> None:
        """Record that a claim has left this many dead entries after the bound."""
        if scan := self._scans.get(selection):
            scan.jobs += jobs
