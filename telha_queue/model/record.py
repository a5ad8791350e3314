"""The fields of a job record, as the Python state machine sees them. docs/internals/format.md has their encoding."""

from __future__ import annotations

from typing import Any, NamedTuple

from telha_queue.job import JobEvent

PROGRESS_SCALE = 1_000_000


class RecordFields(NamedTuple):
    """The fields of a job record, in storage order.

    Times are integer microseconds. `payload` is None if it is stored in a separate row. `headers` alternates names and
    values. `depends_on` and `waits_for` are concatenated job ids. A `cost` of None stands for 1. `replaced_by` is a
    job id as text. `extra` preserves fields added by a newer release.
    """

    job_id: bytes
    kind: str
    payload: bytes | None
    priority: int
    created_at: int
    state: int
    attempts: int = 0
    lease_generation: int = 0
    worker_id: str | None = None
    lease_deadline: int | None = None
    not_before: int | None = None
    idempotency_key: str | None = None
    max_attempts: int | None = None
    continuation: bytes | None = None
    events: tuple[JobEvent, ...] = ()
    payload_bytes: int = 0
    dead_reason: str | None = None
    reaped_worker_id: str | None = None
    events_dropped: int = 0
    crashes: int = 0
    lease_ttl_us: int | None = None
    headers: tuple[str, ...] | None = None
    expires_at: int | None = None
    progress: int | None = None
    progress_text: str | None = None
    durable_continuation: bytes | None = None
    result: bytes | None = None
    result_bytes: int | None = None
    unique_key: str | None = None
    unique_until: int | None = None
    depends_on: bytes | None = None
    dependency_policy: int | None = None
    waits_for: bytes | None = None
    held_not_before: int | None = None
    has_dependents: int | None = None
    group: str | None = None
    cost: int | None = None
    replaced_by: str | None = None
    extra: tuple[Any, ...] = ()


def cost_of(fields: RecordFields) -> int:
    """Return the amount that a lease of the job takes from a budget."""
    return 1 if fields.cost is None else fields.cost


def stored_cost(cost: int) -> int | None:
    """Return the value of the `cost` field for a cost. The default is stored as None, so that it takes no space."""
    return None if cost == 1 else cost


class ExtendedEvent(JobEvent):
    """An event with fields added by a newer release. `extra` preserves them when the record is rewritten."""

    extra: tuple[Any, ...] = ()

    @classmethod
    def of(cls, values: tuple[Any, ...]) -> ExtendedEvent:
        """Build an event from all of its stored values."""
        event = cls(*values[:5])
        event.extra = values[5:]
        return event

    def _replace(self, **changes: Any) -> ExtendedEvent:
        return self.of((*super()._replace(**changes), *self.extra))
