"""The idempotency key and unique key indexes of the memory engine."""

from __future__ import annotations

from uuid import UUID

from telha_queue.engines.memory.job_table import JobTable
from telha_queue.engines.memory.undo import UndoLog, set_with_undo
from telha_queue.errors import UniqueConflict
from telha_queue.job import UNTIL_DONE, UNTIL_LEASED, JobState
from telha_queue.model.record import RecordFields


class KeyIndex:
    """Maps (scope, key) to the id of the job that last acquired the key. Requires the engine's lock."""

    def __init__(self, rows: JobTable, undo: UndoLog) -> None:
        self._rows = rows
        self._undo = undo
        self._idempotency: dict[tuple[bytes, str], bytes] = {}
        self._unique: dict[tuple[bytes, str], bytes] = {}

    def idempotency_owner(self, scope: bytes, key: str | None) -> RecordFields | None:
        """Return the job with this idempotency key, regardless of the key's age."""
        job_id = None if key is None else self._idempotency.get((scope, key))
        return None if job_id is None else self._rows.by_id(job_id)

    def unique_owner(self, scope: bytes, key: str | None, now_us: int) -> RecordFields | None:
        """Return the job that currently holds this unique key."""
        job_id = None if key is None else self._unique.get((scope, key))
        if job_id is None:
            return None
        owner = self._rows.by_id(job_id)
        return owner if _owns_unique_key(owner, now_us) else None

    def reacquire_unique(self, scope: bytes, job: RecordFields, now_us: int) -> None:
        """Give a retried job its unique key back. Raises UniqueConflict if another job holds it."""
        if job.unique_key is None:
            return
        owner = self.unique_owner(scope, job.unique_key, now_us)
        if owner is None:
            set_with_undo(self._unique, (scope, job.unique_key), job.job_id, self._undo)
        elif owner.job_id != job.job_id:
            raise UniqueConflict(UUID(bytes=owner.job_id), state=owner.state)

    def add(self, scope: bytes, job: RecordFields) -> None:
        for index, key in ((self._idempotency, job.idempotency_key), (self._unique, job.unique_key)):
            if key is not None:
                set_with_undo(index, (scope, key), job.job_id, self._undo)

    def remove(self, scope: bytes, job: RecordFields) -> None:
        """Delete the entries that still point to a purged job."""
        for index, key in ((self._idempotency, job.idempotency_key), (self._unique, job.unique_key)):
            if key is not None and index.get((scope, key)) == job.job_id:
                del index[scope, key]

    def clear(self) -> None:
        self._idempotency.clear()
        self._unique.clear()


def _owns_unique_key(job: RecordFields, now_us: int) -> bool:
    """Must match `owns_unique_key` in ext/ops/unique.pxd."""
    if job.unique_until == UNTIL_LEASED:
        return job.state == JobState.PENDING
    if job.unique_until == UNTIL_DONE:
        return job.state in (JobState.PENDING, JobState.LEASED)
    return job.unique_until is not None and job.unique_until > now_us
