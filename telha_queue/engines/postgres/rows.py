"""Conversion between job records and rows of the `job` table."""

from __future__ import annotations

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
