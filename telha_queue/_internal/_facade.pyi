"""Type stubs for ext/_facade.pyx: QueueBase, the clock, and fast paths for argument validation."""

from collections.abc import Callable, Iterable, Mapping
from typing import TypeAlias, final
from uuid import UUID

from typing_extensions import disjoint_base

from telha_queue._internal.clock import ForkedClock
from telha_queue.engines.interface import Engine, Kinds
from telha_queue.errors import InvalidArgument
from telha_queue.facade.arguments import Failures
from telha_queue.job import JobRecord, JobRecords, JobSpec, KindArgument, Lease, Outcomes, Unique
from telha_queue.scope import Scope

@disjoint_base
class GuardedClock:
    """A clock that never goes backwards: now = max(latest time seen, clock).

    Setting the system clock back therefore cannot reorder jobs, revive an expired lease or expire a lease twice. While
    the wall clock is behind, time advances at the rate of the monotonic clock, so leases still expire and delayed jobs
    still become due. With an injected clock, time advances only when that clock does.

    Safe to call from any thread or signal handler: after the clock is read, the update is atomic.
    """

    def __init__(self, clock: Callable[[], int] | None = None, *, start_us: int = 0) -> None: ...
    def __call__(self) -> int: ...
    def at(self, wall_us: int, monotonic_ns: int) -> int: ...
    def advance_to(self, at_us: int) -> int: ...
    def lead_us(self) -> int: ...
    def advance_to_lead(self, lead_us: int) -> None: ...

_Timing: TypeAlias = tuple[int | None, int | None, int | None, int | None]

@final
class NewJob:
    """A job to enqueue: a validated `JobSpec` with its defaults filled in."""

    timing: _Timing | None
    """The requested (not_before, delay_us, expires_us, unique_us), or None if no time depends on the clock.

    A client sends these to the process that has the store, because its own copy of queue time may have missed a step.
    """

    def __init__(
        self,
        kind: str,
        payload: bytes,
        priority: int,
        not_before: int | None,
        idempotency_key: str | None,
        max_attempts: int | None,
        headers: tuple[str, ...] | None = None,
        expires_at: int | None = None,
        unique: tuple[str, int, int] | None = None,
        depends_on: bytes | None = None,
        dependency_policy: int = 0,
        group: str | None = None,
        cost: int = 1,
        max_wait_us: int = 0,
        timing: _Timing | None = None,
    ) -> None: ...
    def count_from(self, now_us: int) -> None:
        """Derive the job's times from its `timing`, for an enqueue at `now_us`."""

    @property
    def kind(self) -> str: ...
    @property
    def payload(self) -> bytes: ...
    @property
    def priority(self) -> int: ...
    @property
    def not_before(self) -> int | None: ...
    @property
    def idempotency_key(self) -> str | None: ...
    @property
    def max_attempts(self) -> int | None: ...
    @property
    def headers(self) -> tuple[str, ...] | None: ...
    @property
    def expires_at(self) -> int | None: ...
    @property
    def unique(self) -> tuple[str, int, int] | None: ...
    @property
    def depends_on(self) -> bytes | None: ...
    @property
    def dependency_policy(self) -> int: ...
    @property
    def group(self) -> str | None: ...
    @property
    def cost(self) -> int: ...
    @property
    def max_wait_us(self) -> int: ...

@final
class LeaseToken:
    """Identifies a lease in the engine interface. `scope` is None if only the job id is known."""

    def __init__(self, scope: bytes | None, job_id: bytes, worker_id: str, lease_generation: int) -> None: ...
    @property
    def scope(self) -> bytes | None: ...
    @property
    def job_id(self) -> bytes: ...
    @property
    def worker_id(self) -> str: ...
    @property
    def lease_generation(self) -> int: ...

@disjoint_base
class QueueBase:
    """The compiled base class of `Queue`: the methods that run for every job, and the attributes that they use."""

    _engine: Engine
    _now_us: GuardedClock | ForkedClock
    _lease_ttl_us: int
    _max_payload_bytes: int
    _named_scopes: set[bytes]
    _refresh_time: float

    def _refresh_settings_if_due(self) -> None: ...
    def enqueue(
        self,
        scope: Scope,
        kind: str,
        payload: bytes = b"",
        *,
        priority: int = 128,
        not_before: int | None = None,
        delay_secs: float | None = None,
        idempotency_key: str | None = None,
        max_attempts: int | None = None,
        headers: Mapping[str, str] | None = None,
        expires_at: int | None = None,
        expires_secs: float | None = None,
        unique: Unique | None = None,
        depends_on: Iterable[UUID | JobRecord] | None = None,
        dependency_policy: str = "hold",
        group: str | None = None,
        cost: int = 1,
        durability: str | None = None,
    ) -> JobRecord:
        """Add a job to the queue and return its record.

        If `idempotency_key` or `unique` resolves to an existing job, that job is returned and its `is_new` is False.

        Args:
            scope: The scope that the job belongs to, such as a tenant.
            kind: The type of work, which workers use to select jobs and handlers.
            payload: The job's input, at most `QueueConfig.max_payload_bytes` long.
            priority: 0 to 255. Lower numbers are leased first; jobs of equal priority are leased in enqueue order.
            not_before: The earliest time at which the job may be leased, in microseconds since the epoch.
            delay_secs: An alternative to `not_before`, in seconds from now.
            idempotency_key: If a job in this scope already has this key, return that job and store nothing.
            max_attempts: The job's attempt limit. Defaults to `QueueConfig.max_attempts`.
            headers: Metadata such as a trace context: up to 16 entries of printable text, 1 KiB in total.
            expires_at: A future time, in microseconds since the epoch, from which the job can no longer be leased.
            expires_secs: An alternative to `expires_at`, in seconds from now.
            unique: Allow only one job with a given key in this scope. See `Unique`.
            depends_on: Up to 1,000 jobs in this scope that must complete before this job can be leased.
            dependency_policy: What happens if a dependency dies. "hold" waits until it is retried and completes,
                "cancel" makes this job dead too, and "proceed" treats the dependency as completed.
            group: Up to 255 bytes that name related jobs in this scope, such as a customer's. See `set_limit`.
            cost: What each lease of the job takes from a limit's `cost_rate`, such as API tokens: 0 to 10^12.
            durability: "sync" waits until the write is on disk, whatever the queue's durability mode.

        Raises:
            IdempotencyConflict: The job that has this idempotency key has a different kind or payload.
            UniqueConflict: Another job holds the unique key, and `unique.on_conflict` does not resolve the conflict.
            JobNotFound: A job in `depends_on` does not exist in this scope, or the calling handler's job was erased.
            BacklogFull: The job would exceed the `waiting` bound of a limit.

        """

    def lease_next(
        self,
        scope: Scope,
        kinds: KindArgument = None,
        *,
        worker_id: str,
        lease_ttl_secs: float | None = None,
        wait_secs: float = 0,
    ) -> JobRecord | None:
        """Lease the next ready job in a scope and return its record, or None if no job is ready.

        Jobs are leased by priority, lowest number first, and then in enqueue order. The returned record identifies
        the lease: pass it to `extend`, `checkpoint`, `complete` or `fail`.

        Args:
            scope: The scope to lease from.
            kinds: One or more kinds to accept, or None for all. A plain string matches as a prefix;
                `Exact("embed")` matches only that kind.
            worker_id: The name of the worker that will hold the lease.
            lease_ttl_secs: How long the lease lasts unless it is extended. Defaults to `QueueConfig.lease_ttl_secs`.
            wait_secs: How long to block if no job is ready. Ctrl-C interrupts the wait within 50 ms.

        """

    def lease_next_any(
        self,
        kinds: KindArgument = None,
        *,
        worker_id: str,
        lease_ttl_secs: float | None = None,
        wait_secs: float = 0,
    ) -> JobRecord | None:
        """Like `lease_next`, but across all scopes: the lowest priority number first, then the oldest job."""

    def complete(
        self,
        lease: JobRecord | Lease,
        *,
        result: bytes | None = None,
        late: str = "refuse",
        then: Iterable[JobSpec] = (),
        durability: str | None = None,
    ) -> JobRecord:
        """Mark a leased job as completed and return its updated record.

        Args:
            lease: The record returned when the job was leased, or a `Lease`.
            result: Output to store with the job, at most `QueueConfig.max_payload_bytes` long.
            late: What happens if the reaper has already reclaimed the lease. "refuse" raises LeaseConflict;
                "accept_if_unclaimed" accepts the call as long as the job has not been leased again.
            then: Up to 999 follow-up jobs to enqueue in the same scope. The write is atomic: they are enqueued if and
                only if this job is completed.
            durability: "sync" waits until the write is on disk, whatever the queue's durability mode.

        Raises:
            LeaseConflict: The caller no longer holds the lease.

        """

    def finish_many(
        self,
        completed: Iterable[JobRecord | Lease],
        results: Iterable[bytes | None] | None = None,
        failed: Failures = (),
        *,
        late: str = "refuse",
        scope: Scope | None = None,
        n: int = 0,
        kinds: KindArgument = None,
        worker_id: str | None = None,
        lease_ttl_secs: float | None = None,
        prefetch: int = 0,
        prefetch_bytes: int = 0,
        prefetch_kinds: KindArgument = None,
    ) -> tuple[Outcomes, JobRecords]:
        """Complete and fail up to 1,000 jobs, and lease up to `n` more, in one write.

        Returns the outcomes and the leased jobs. There is a JobRecord or an error for each completed job and then for
        each failed one; a lost lease or a corrupt row affects only its own item. The call does not wait for jobs. Once
        the outcomes are stored, an error that concerns only the lease is not raised, and fewer jobs or none are leased.

        Args:
            completed: The leases of the jobs to complete.
            results: A result or None for each of those jobs. The results of several jobs may total 16 MiB.
            failed: The failed attempts, as for `fail_many`.
            late: As for `complete`.
            scope: The scope to lease from, or None for any scope.
            n: The most jobs to lease, from 0 to 1,000. With 0, the other arguments of the lease are ignored.
            kinds: As for `lease_next`.
            worker_id: The name of the worker that will hold the new leases. Required unless `n` is 0.
            lease_ttl_secs: As for `lease_next`.
            prefetch: The most jobs to lease after the first `n`, up to 1,000 in all. The lease stops at the first job
                that has been leased before, is allowed fewer than three attempts, has a unique key or an expiry, or is
                a workflow's child. It may stop sooner. Nothing is prefetched without an outcome, under fair scheduling
                or `max_crashes`, or while `scope` and `kinds` match a ready job of a kind that any limit applies to.
            prefetch_bytes: The total size that the payloads of those jobs may have.
            prefetch_kinds: Prefetching also stops at the first job that is not of these kinds.

        """

def scope_key(scope: Scope) -> bytes: ...
def worker(worker_id: str) -> str: ...
def new_job(
    kind: str,
    payload: bytes,
    priority: int,
    not_before: int | None,
    delay_secs: float | None,
    idempotency_key: str | None,
    max_attempts: int | None,
    headers: Mapping[str, str] | None,
    expires_at: int | None,
    expires_secs: float | None,
    unique: Unique | None,
    depends_on: Iterable[UUID | JobRecord | JobSpec] | None,
    dependency_policy: str,
    group: str | None,
    cost: int,
    max_payload_bytes: int,
    now_us: int,
    exact_now_us: Callable[[], int] | None = None,
) -> NewJob: ...
def new_jobs(
    specs: Iterable[JobSpec],
    max_payload_bytes: int,
    now_us: int,
    atomic: bool,
    first: int = 0,
    exact_now_us: Callable[[], int] | None = None,
) -> list[NewJob | InvalidArgument]: ...
def token(lease: JobRecord | Lease) -> LeaseToken: ...
def tokens(leases: Iterable[JobRecord | Lease]) -> list[LeaseToken]: ...
def results_of(results: Iterable[bytes | None], count: int, max_payload_bytes: int) -> list[bytes | None]: ...
def kind_filter(kinds: KindArgument) -> Kinds: ...
