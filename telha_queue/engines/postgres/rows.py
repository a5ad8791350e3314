"""Conversion between job records and rows of the `job` table."""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache
from typing import TYPE_CHECKING, Any, NamedTuple

from telha_queue._codec import step, summarize
from telha_queue.errors import CorruptRecord
from telha_queue.job import JobRecord, JobState
from telha_queue.model.transitions import Command, Operation, Policy
from telha_queue.scope import SCOPE_BYTES

if TYPE_CHECKING:
    from telha_queue._codec import RecordSource

ROW_COLUMNS = "id, version, scope, state, place, archived, moved_at, record, stamp_worker, stamp_ttl, stamp_floor"
"""The select list that `read_row` takes."""
PLACE_AT = SCOPE_BYTES + 1
"""The offset in a job's key of its place: priority, created_at and id."""
ID_AT = PLACE_AT + 9

_STATE_BYTES = {int(state): bytes([state]) for state in JobState}
_PENDING = int(JobState.PENDING)


class Row(NamedTuple):
    """A stored job, with its stamp applied, and the version that a write must present to change it."""

    id: bytes
    scope: bytes
    version: int
    moved_at: int
    job: JobRecord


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


def read_row(values: Sequence[Any], source: RecordSource | None) -> Row:
    """Decode the values of `ROW_COLUMNS`. Raises CorruptRecord, or UnsupportedVersion for a newer format."""
    job_id, version, scope, state, place, archived, moved_at, record, worker, ttl_us, floor = values
    if worker is not None:
        command, policy = _lease_of(worker, ttl_us, floor)
        record = step(record, command, moved_at, policy)
        if isinstance(record, int):
            raise CorruptRecord("record: marked as leased, but cannot be leased")
    key = scope + _STATE_BYTES.get(state, b"") + place
    if key[ID_AT:] != job_id:
        raise CorruptRecord("record: stored under the key of another job or state")
    return Row(job_id, scope, version, moved_at, JobRecord(key, record, source, archived))


def columns_of(job: JobRecord) -> Columns:
    """Derive the columns of a job's row."""
    key = job.key
    kind, moved_at, _ = summarize(job)
    state = key[SCOPE_BYTES]
    is_unblocked = state == _PENDING and not job.is_held
    not_before = job.not_before if is_unblocked else None
    return Columns(
        key[ID_AT:],
        key[:SCOPE_BYTES],
        kind,
        key[PLACE_AT:],
        state,
        job.is_archived,
        is_unblocked and (not_before is None or not_before <= moved_at),
        moved_at,
        job.payload_bytes,
        not_before,
        job.expires_at if state == _PENDING else None,
        job.lease_deadline,
        job.value,
    )


@lru_cache(maxsize=256)
def _lease_of(worker: bytes, ttl_us: int | None, floor: int | None) -> tuple[Command, Policy]:
    if ttl_us is None or floor is None or min(ttl_us, floor) < 0:
        raise CorruptRecord("record: marked as leased without a valid TTL and generation floor")
    return Command(Operation.LEASE, worker.decode(errors="replace"), ttl_us=ttl_us), Policy(generation_floor=floor)
