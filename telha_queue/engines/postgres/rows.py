"""Rows of the `job` table: their conversion to and from job records, and the cache of leased rows."""

from __future__ import annotations

import threading
from collections.abc import Iterable
from typing import NamedTuple

from telha_queue._internal._postgres import Row as Row
from telha_queue._internal._postgres import derived_columns
from telha_queue._internal._postgres import read_row as read_row
from telha_queue.job import JobRecord, JobState
from telha_queue.scope import SCOPE_BYTES

ROW_COLUMNS = "id, version, scope, state, place, archived, moved_at, record, stamp_worker, stamp_ttl, stamp_floor"
"""The select list that `read_row` takes."""
PLACE_AT = SCOPE_BYTES + 1
"""The offset in a job's key of its place: priority, created_at and id."""
ID_AT = PLACE_AT + 9
_MAX_CACHED_BYTES = 32 * 1024 * 1024
_ROW_OVERHEAD_BYTES = 1024


class Columns(NamedTuple):
    """The columns that a record determines. A claim also sets `ready` once `not_before` has passed."""

    id: bytes
    scope: bytes
    kind: bytes
    place: bytes
    state: int
    archived: bool
    ready: bool
    moved_at: int
    payload_bytes: int
    not_before: int | None
    expires_at: int | None
    deadline: int | None
    record: bytes
    job_group: bytes
    grouped: bool
    requeued: bool


def columns_of(job: JobRecord) -> Columns:
    """Derive the columns of a job's row."""
    key = job.key
    ready, moved_at, not_before, expires_at = derived_columns(job)
    return Columns(
        key[ID_AT:],
        key[:SCOPE_BYTES],
        job.kind.encode(),
        key[PLACE_AT:],
        key[SCOPE_BYTES],
        job.is_archived,
        ready,
        moved_at,
        job.payload_bytes,
        not_before,
        expires_at,
        job.lease_deadline,
        job.value,
        (job.group or "").encode(),
        job.group is not None,
        job.state == JobState.PENDING and job.lease_generation > 0,
    )


class LeaseCache:
    """The rows of the jobs that an engine has leased, so that fenced operations need no read.

    Bounded and thread-safe. A row may be out of date: every write checks the version.
    """

    def __init__(self, max_bytes: int = _MAX_CACHED_BYTES) -> None:
        self.rows: dict[bytes, Row] = {}
        """The rows by id, least recently stored first. Lookups need no lock."""
        self._lock = threading.RLock()  # a signal handler may use the queue
        self._max_bytes = max_bytes
        self._added_bytes = 0

    def update(self, leased: Iterable[Row], ended: Iterable[bytes] = ()) -> None:
        """Store the leased rows and forget the jobs whose ids are in `ended`."""
        with self._lock:
            rows = self.rows
            for job_id in ended:
                rows.pop(job_id, None)
            for row in leased:
                rows.pop(row.id, None)
                rows[row.id] = row
                self._added_bytes += row.size + _ROW_OVERHEAD_BYTES
            if self._added_bytes > self._max_bytes // 2:
                self._evict()

    def _evict(self) -> None:
        """Keep the newest rows that fit in half of the limit. The other half is for rows added until the next call."""
        self._added_bytes = kept_bytes = 0
        for row in reversed(list(self.rows.values())):
            kept_bytes += row.size + _ROW_OVERHEAD_BYTES
            if kept_bytes > self._max_bytes // 2:
                self.rows.pop(row.id, None)
