"""Type stubs for ext/_codec.pyx: JobRecord, keys, records and transitions."""

from collections.abc import Iterable, Mapping
from typing import Never, Protocol, final, type_check_only
from uuid import UUID

from telha_queue.job import JobEvent, JobState
from telha_queue.model.record import RecordFields
from telha_queue.model.transitions import Command, Policy
from telha_queue.scope import Scope

IS_LINUX_BUILD: bool

@type_check_only
class RecordSource(Protocol):
    """Loads the data that is not in a job's row: a separately stored payload or result, and the scope's name."""

    def load_payload(self, job_id: bytes) -> bytes: ...
    def load_result(self, job_id: bytes) -> bytes: ...
    def scope_of(self, scope: bytes) -> Scope: ...

@final
class JobRecord:
    """An immutable snapshot of a job, as returned by a queue operation.

    A record does not reflect later changes to the job; call `Queue.get` for its current state. The record of a leased
    job also identifies the lease: pass it to `extend`, `checkpoint`, `complete` or `fail`.

    Timestamps are in microseconds since the Unix epoch. Fields are decoded on access. Two records are equal if their
    keys and stored bytes are equal. Records cannot be pickled; to pass a lease to another process, use `Lease`.
    """

    def __init__(
        self,
        key: bytes,
        value: bytes,
        source: RecordSource | None = None,
        is_archived: bool = False,
        is_new: bool = False,
    ) -> None: ...
    @property
    def is_new(self) -> bool:
        """True if the call that returned this record created the job; False if the job already existed."""

    @property
    def key(self) -> bytes:
        """The 58-byte storage key. Its format (docs/internals/format.md) is internal and may change."""

    @property
    def value(self) -> bytes:
        """The encoded record. Its format is internal and may change."""

    @property
    def is_archived(self) -> bool:
        """Whether the job is in the archive. Ignored when records are compared."""

    @property
    def scope(self) -> Scope:
        """The scope that the job belongs to, including its name if the queue has stored one."""

    @property
    def job_id(self) -> UUID:
        """The job's id, a UUIDv7. Ids sort in enqueue order."""

    @property
    def kind(self) -> str:
        """The type of work, which workers use to select jobs and handlers."""

    @property
    def payload(self) -> bytes:
        """The job's input. A large payload is loaded on first access, which raises StoreClosed after `close`."""

    @property
    def payload_bytes(self) -> int:
        """The payload's length in bytes. Does not load the payload."""

    @property
    def priority(self) -> int:
        """The priority, from 0 to 255. Lower numbers are leased first."""

    @property
    def created_at(self) -> int:
        """When the job was enqueued, in microseconds since the epoch. Unique within a queue."""

    @property
    def ended_at(self) -> int | None:
        """When the job was completed or died, in microseconds since the epoch, or None if it is unfinished."""

    @property
    def state(self) -> JobState:
        """The job's state when this record was returned."""

    @property
    def attempts(self) -> int:
        """The number of leases that failed or expired since the job was enqueued or last passed to `retry`."""

    @property
    def lease_generation(self) -> int:
        """The fencing token. It increases with every lease and never decreases."""

    @property
    def worker_id(self) -> str | None:
        """The worker that holds the lease, or None if the job is not leased."""

    @property
    def lease_deadline(self) -> int | None:
        """When the lease expires, in microseconds since the epoch, or None if the job is not leased."""

    @property
    def not_before(self) -> int | None:
        """The earliest lease time, in microseconds since the epoch, or None. Dependencies may delay the job further."""

    @property
    def idempotency_key(self) -> str | None:
        """The idempotency key, or None. Enqueueing with the same key returns this job instead of a new one."""

    @property
    def max_attempts(self) -> int | None:
        """The job's attempt limit, or None if `QueueConfig.max_attempts` applies."""

    @property
    def continuation(self) -> bytes | None:
        """The data last saved with `checkpoint` under the current lease, or None."""

    @property
    def events(self) -> tuple[JobEvent, ...]:
        """The event trail, oldest first. Only the first event and the latest 256 are retained."""

    @property
    def events_dropped(self) -> int:
        """The number of events that were dropped from `events`."""

    @property
    def dead_reason(self) -> str | None:
        """A short code for why the job is dead, or None if it is not dead."""

    @property
    def reaped_worker_id(self) -> str | None:
        """The worker whose expired lease the reaper reclaimed, or None. Kept until the next lease at most."""

    @property
    def crashes(self) -> int:
        """How many of `attempts` were crashes: the lease expired, or `fail` reported a crash."""

    @property
    def lease_ttl_us(self) -> int | None:
        """The current lease's duration in microseconds, or None. Heartbeats use it as their default TTL."""

    @property
    def headers(self) -> Mapping[str, str]:
        """Metadata such as a trace context, as a read-only mapping from str to str. May be empty."""

    @property
    def expires_at(self) -> int | None:
        """When the job expires and can no longer be leased, in microseconds since the epoch, or None."""

    @property
    def progress(self) -> float | None:
        """The fraction of the work done, from 0 to 1, as reported under the latest lease, or None."""

    @property
    def progress_text(self) -> str | None:
        """The progress message reported under the latest lease, or None."""

    @property
    def durable_continuation(self) -> bytes | None:
        """The data last saved with `checkpoint(durable=True)` under any lease, or None. Cleared on completion."""

    @property
    def result(self) -> bytes | None:
        """The result passed to `complete`, or None.

        A large result is loaded on first access, which raises StoreClosed after `close`.
        """

    @property
    def result_bytes(self) -> int | None:
        """The result's length in bytes, or None if there is no result. Does not load the result."""

    @property
    def group(self) -> str | None:
        """The job's group within its scope, such as a customer, or None. Limits can apply per group."""

    @property
    def cost(self) -> int:
        """The amount that each lease of the job takes from a limit's `cost_rate`. The default is 1."""

    @property
    def unique_key(self) -> str | None:
        """The key of the job's `Unique` constraint, or None. Only one job per scope holds a key at a time."""

    @property
    def replaced_by(self) -> UUID | None:
        """The id of the newer job that has superseded this one through its unique key, or None. See `Unique`."""

    @property
    def unique_until(self) -> int | None:
        """When the unique key is released: 1 when leased, 2 when finished, else a timestamp. None without a key."""

    @property
    def depends_on(self) -> tuple[UUID, ...]:
        """The ids of all the job's dependencies."""

    @property
    def dependency_policy(self) -> str | None:
        """What happens if a dependency dies: "hold", "cancel" or "proceed". None if there are no dependencies."""

    @property
    def waits_for(self) -> tuple[UUID, ...]:
        """The ids of the dependencies that the job is still waiting for."""

    @property
    def is_held(self) -> bool:
        """Whether the job is pending but blocked by its dependencies."""

    @property
    def has_dependents(self) -> bool:
        """Whether any other job waits, or has waited, for this one."""

    @property
    def last_error(self) -> str | None:
        """The message of the latest failure or lease expiry in `events`, or None. `Queue.retry` clears it."""

    def __eq__(self, other: object, /) -> bool: ...
    def __hash__(self) -> int: ...
    def __reduce__(self) -> Never: ...

def encode_key(scope: bytes, state: int, priority: int, created_at: int, job_id: bytes) -> bytes: ...
def decode_key(key: bytes) -> tuple[bytes, int, int, int, bytes]: ...
def patch_state(key: bytes, state: int) -> bytes: ...
def prefix_successor(prefix: bytes) -> bytes | None: ...
def make_job_id(created_at: int, random: int) -> bytes: ...
def encode_record(fields: RecordFields) -> bytes: ...
def decode_record(value: bytes) -> RecordFields: ...
def step(value: bytes, command: Command, now_us: int, policy: Policy) -> bytes | int: ...
def backoff_us(policy: Policy, attempts: int) -> int: ...
def kind_keys(outcomes: Iterable[object]) -> list[bytes]: ...
