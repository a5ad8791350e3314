"""The values that go through the seam, and the short way to them. `ext/_facade.pyx` says what each promises."""

from collections.abc import Callable, Iterable, Mapping
from typing import final
from uuid import UUID

from typing_extensions import disjoint_base

from telha_queue._clock import ForkedClock
from telha_queue.engines.interface import Engine
from telha_queue.errors import InvalidArgument
from telha_queue.job import JobRecord, JobSpec, KindArgument, Lease, Unique
from telha_queue.scope import Scope

@disjoint_base
class GuardedClock:
    """now = max(latest time seen, clock), at the pace of the monotonic clock while the wall clock is behind."""

    def __init__(self, clock: Callable[[], int] | None = None, *, start_us: int = 0) -> None: ...
    def __call__(self) -> int: ...
    def at(self, wall_us: int, monotonic_ns: int) -> int: ...
    def advance_to(self, at_us: int) -> int: ...

@final
class NewJob:
    """One job to be stored: `JobSpec` with its defaults filled and its arguments checked."""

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
    ) -> None: ...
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

@final
class Token:
    """A lease as the seam sees it. `scope` is None when only the id is known."""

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
    """The verbs of a `Queue` that every job goes through, and what they read at every call."""

    _engine: Engine
    _now_us: GuardedClock | ForkedClock
    _lease_ttl_us: int
    _max_payload_bytes: int
    _named: set[bytes]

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
        durability: str | None = None,
    ) -> JobRecord:
        """Store a job. Lower priority numbers are leased first; jobs of one priority in the order they came.

        With an idempotency key that a job of this scope already has, that job is returned and nothing is stored;
        IdempotencyConflict if that one has another kind or payload. `unique` makes it the only one, see `Unique`, or
        raises UniqueConflict. `is_new` of the record says whether it was stored.
        `not_before` (µs) or `delay_secs` keeps the job from being leased earlier, `expires_at` (µs, later than now) or
        `expires_secs` from being leased at that time or later. `max_attempts` is its own ceiling.
        `headers` travel with the job, such as a trace context: up to 16, of 1 KiB in all, printable text.
        It is held until the jobs of `depends_on`, up to 1,000 of its scope, are completed. When one of them dies, it
        stays held until that one is retried and completed; or, by `dependency_policy`, is dead too ("cancel") or goes
        on as if that one were completed ("proceed"). Raises JobNotFound for one that is not there.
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
        """Lease the first job that is due and of a wanted kind; None when there is none.

        A plain string in `kinds` is a prefix, `Exact("embed")` a whole kind. With `wait_secs`, sleeps until there is
        such a job or the time is over; Ctrl-C ends the wait within 50 ms. The returned record is the lease: pass it
        to `extend`, `checkpoint`, `complete` and `fail`.
        """

    def lease_next_any(
        self,
        kinds: KindArgument = None,
        *,
        worker_id: str,
        lease_ttl_secs: float | None = None,
        wait_secs: float = 0,
    ) -> JobRecord | None:
        """Like `lease_next`, over all scopes: the lowest priority number first, then the job that came first."""

    def complete(
        self,
        lease: JobRecord | Lease,
        *,
        result: bytes | None = None,
        late: str = "refuse",
        then: Iterable[JobSpec] = (),
        durability: str | None = None,
    ) -> JobRecord:
        """Finish the job. Raises LeaseConflict when the lease is lost.

        A `result`, as long as a payload may be, is kept with the job. `late="accept_if_unclaimed"` also accepts all
        this after the reaper ended the lease, while nobody has leased the job since. The jobs of `then`, up to 999, are
        stored in its scope by the same write: they are there if and only if this one is completed.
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
    max_payload_bytes: int,
    now_us: int,
) -> NewJob: ...
def new_jobs(
    specs: Iterable[JobSpec], max_payload_bytes: int, now_us: int, atomic: bool, first: int = 0
) -> list[NewJob | InvalidArgument]: ...
def token(lease: JobRecord | Lease) -> Token: ...
def tokens(leases: Iterable[JobRecord | Lease]) -> list[Token]: ...
