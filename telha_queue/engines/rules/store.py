"""The storage interface that the shared rules read and write."""

from __future__ import annotations

from collections.abc import Iterable
from enum import IntEnum
from typing import NamedTuple, Protocol
from uuid import UUID

from telha_queue._internal._codec import encode_key
from telha_queue.errors import JobNotFound
from telha_queue.job import JobRecord
from telha_queue.model.record import RecordFields, cost_of
from telha_queue.model.transitions import Command, Rejection


class StoredJob(NamedTuple):
    """A decoded job and its location."""

    scope: bytes
    fields: RecordFields
    is_archived: bool = False

    @property
    def key(self) -> bytes:
        fields = self.fields
        return encode_key(self.scope, fields.state, fields.priority, fields.created_at, fields.job_id)

    @property
    def cost(self) -> int:
        return cost_of(self.fields)


class KeyType(IntEnum):
    """The two namespaces of user-supplied keys."""

    IDEMPOTENCY = 0
    UNIQUE = 1


class JobKey(NamedTuple):
    """An idempotency key or a unique key."""

    scope: bytes
    type: KeyType
    text: str


LeaseId = tuple[bytes | None, bytes, str, int]
"""Scope, job id, worker id and generation."""


class ReservedSlot(NamedTuple):
    """A cancelled lease, which counts as running until its holder reports an outcome or until `ends_at`."""

    lease: LeaseId
    scope: bytes
    kind: str
    group: str | None
    ends_at: int


class Store(Protocol):
    """The queue as one operation sees it. The engine isolates the operation, and discards its writes if it raises."""

    def find(self, job_id: bytes) -> StoredJob | None:
        """Return a job, or None. May raise CorruptRecord."""

    def new_id(self, now_us: int) -> tuple[bytes, int]:
        """Return the id and `created_at` for a new job."""

    def step(self, fields: RecordFields, command: Command, now_us: int) -> RecordFields | Rejection:
        """Compute a transition under the job's policy, without storing it."""

    def put(self, job: StoredJob) -> None:
        """Insert or replace a job. Inserting also registers it as a dependent of the jobs in its `depends_on`."""

    def remove(self, job: StoredJob) -> None:
        """Delete a job with its external payload, its result and the rows it owns, and unregister it as a dependent."""

    def record(self, job: StoredJob, is_new: bool = False) -> JobRecord:
        """Encode a job for the caller."""

    def publish_event(self, job: StoredJob, now_us: int) -> None:
        """Report a job's latest event to waiters and, unless it is a heartbeat, to the change feed."""

    def publish_retention(self, job: StoredJob, transition: str, kind: str) -> None:
        """Report to the change feed that a job was archived or removed."""

    def key_owner(self, key: JobKey) -> bytes | None:
        """Return the id of the job that last acquired a key, even if it no longer holds it."""

    def set_key_owner(self, key: JobKey, job_id: bytes | None) -> None:
        """Assign a key to a job, or delete it if `job_id` is None."""

    def payload(self, job_id: bytes) -> bytes:
        """Return an external payload."""

    def put_payload(self, job_id: bytes, payload: bytes) -> None:
        """Insert or replace an external payload."""

    def put_result(self, job_id: bytes, result: bytes) -> None:
        """Store an external result."""

    def get_data(self, key: bytes) -> bytes | None:
        """Return a stored application data row, or None."""

    def has_data(self, prefix: bytes) -> bool:
        """Whether the key of any stored application data row has this prefix."""

    def put_data(self, key: bytes, value: bytes | None) -> None:
        """Write an application data row, or delete it if `value` is None."""

    def pending_dependents(self, job: StoredJob) -> Iterable[RecordFields]:
        """Return the pending jobs that depend on a job."""

    def keeping_dependent(self, job: StoredJob) -> bytes | None:
        """Return the id of a dependent for which `dependencies.keeps_dependency` is true, or None."""

    def schedule_release(self, job_id: bytes, now_us: int) -> None:
        """Have the engine call `updates.settle` for each dependent of a finished job, after this operation."""

    def reserve_slot(self, slot: ReservedSlot) -> None:
        """Keep the slot of a cancelled lease, if a `running` limit applies to its job."""


def get(store: Store, scope: bytes | None, job_id: bytes) -> StoredJob:
    """Return a job. Raises JobNotFound if it does not exist or is in another scope."""
    job = store.find(job_id)
    if job is None or scope not in (None, job.scope):
        raise JobNotFound(UUID(bytes=job_id))
    return job
