"""The operations that a server offers, each declared once.

Three things are derived from the declarations in `Operations`:

- the authorized methods of `Session` (server/session.py),
- the RPC handlers (server/grpc/handlers.py),
- the coroutines of `AsyncQueue` (client/async_queue.py).

An undeclared `Queue` method does not exist on `Session`, so no listener can call it.
"""

from __future__ import annotations

from collections.abc import Callable, Coroutine
from dataclasses import dataclass
from enum import Enum, StrEnum, auto
from typing import TYPE_CHECKING, Any, Concatenate, Generic, ParamSpec, TypeVar, overload

from telha_queue.queue import Queue

P = ParamSpec("P")
R = TypeVar("R")


class Permission(StrEnum):
    """A right that a principal holds in each scope it can access."""

    READ = "read:work_item"
    """Read jobs, payloads, results, counts, changes, pauses, limits, weights and workers."""
    WRITE = "write:work_item"
    """Retry, cancel, reschedule, archive and purge jobs; pause and resume."""
    ENQUEUE = "enqueue"
    """Enqueue jobs. Replacing, coalescing or debouncing an existing job also requires WRITE or LEASE."""
    LEASE = "lease"
    """Lease jobs, use those leases, and announce workers."""
    ADMIN = "admin"
    """All of the above, plus queue-wide maintenance such as limits, settings, snapshots, fsck and the change feed."""


class Check(Enum):
    """What `Session` verifies in addition to the permission."""

    SCOPE = auto()
    """The caller can access the scope in the first argument. None means all scopes."""
    SCOPE_AND_WORKER = auto()
    """As SCOPE, and the `worker_id` keyword is prefixed with the token's name."""
    SCOPE_AND_ACTOR = auto()
    """As SCOPE, and the `actor` keyword is replaced with the token's name."""
    LEASE = auto()
    """The lease in the first argument belongs to the caller."""
    LEASES = auto()
    """Every lease in the first argument belongs to the caller."""
    ALL_SCOPES = auto()
    """The caller can access all scopes."""
    CUSTOM = auto()
    """`Session` implements the method and restricts it to the caller's scopes."""
    NONE = auto()
    """Nothing: the operation touches no tenant's data."""


@dataclass(frozen=True)
class Declaration(Generic[P, R]):
    """A `Queue` method, with the rules for calling it through a server."""

    method: Callable[Concatenate[Queue, P], R]
    permission: Permission | None
    """None allows any authenticated caller."""
    check: Check
    rpc: str | None = None
    """The RPC in jobs.proto, if the operation has its own."""
    positional: tuple[str, ...] = ()
    """Request fields that the derived handler passes by position, even if unset. Other fields become keywords."""
    preload: bool = False
    """Whether `AsyncQueue` fetches the returned job's payload and result."""
    or_permission: Permission | None = None
    """A permission that may replace `permission`."""
    and_permission: Permission | None = None
    """A permission that is required as well."""

    if TYPE_CHECKING:
        # Subclasses of Operations replace each declaration with a method. These overloads give it `method`'s signature.
        @overload
        def __get__(self, instance: None, owner: type) -> Callable[..., Any]: ...
        @overload
        def __get__(self, instance: AsyncOperations, owner: type) -> Callable[P, Coroutine[Any, Any, R]]: ...
        @overload
        def __get__(self, instance: Operations, owner: type) -> Callable[P, R]: ...
        def __get__(self, instance: object, owner: type) -> Any: ...


class Operations:
    """The declarations. `Session` and `AsyncQueue` inherit from this class so that type checkers see their methods."""

    # Producing.
    enqueue = Declaration(Queue.enqueue, Permission.ENQUEUE, Check.CUSTOM, "Enqueue")
    enqueue_many = Declaration(Queue.enqueue_many, Permission.ENQUEUE, Check.CUSTOM, "EnqueueMany", ("scope", "jobs"))

    # Leasing and waiting for jobs.
    lease_next = Declaration(Queue.lease_next, Permission.LEASE, Check.SCOPE_AND_WORKER)
    lease_many = Declaration(Queue.lease_many, Permission.LEASE, Check.SCOPE_AND_WORKER, "LeaseMany")
    ready_ticket = Declaration(Queue.ready_ticket, Permission.LEASE, Check.CUSTOM, "ReadyTicket")
    next_due = Declaration(Queue.next_due, Permission.LEASE, Check.CUSTOM, "NextDue", ("scope", "kinds", "at"))
    wait_ready = Declaration(Queue.wait_ready, Permission.LEASE, Check.CUSTOM, "WaitReady")

    # Using a lease.
    complete = Declaration(Queue.complete, Permission.LEASE, Check.LEASE, "Complete", ("lease",))
    complete_many = Declaration(Queue.complete_many, Permission.LEASE, Check.LEASES, "CompleteMany", ("leases",))
    complete_and_lease = Declaration(Queue.complete_and_lease, Permission.LEASE, Check.LEASE, "CompleteAndLease")
    fail = Declaration(Queue.fail, Permission.LEASE, Check.LEASE, "Fail", ("lease", "error"))
    fail_many = Declaration(Queue.fail_many, Permission.LEASE, Check.CUSTOM, "FailMany", ("failures",))
    finish_many = Declaration(Queue.finish_many, Permission.LEASE, Check.CUSTOM, "FinishMany")
    release = Declaration(Queue.release, Permission.LEASE, Check.LEASE, "Release", ("lease",))
    reclaim = Declaration(Queue.reclaim, Permission.LEASE, Check.LEASE, "Reclaim", ("lease",))
    check_leases = Declaration(Queue.check_leases, Permission.LEASE, Check.LEASES, "CheckLeases", ("leases",))
    extend = Declaration(Queue.extend, Permission.LEASE, Check.LEASE, "Extend", ("lease",))
    extend_any = Declaration(Queue.extend_any, Permission.LEASE, Check.CUSTOM)
    extend_many = Declaration(Queue.extend_many, Permission.LEASE, Check.LEASES, "ExtendMany", ("leases",))
    checkpoint = Declaration(Queue.checkpoint, Permission.LEASE, Check.LEASE, "Checkpoint", ("lease", "continuation"))
    progress = Declaration(Queue.progress, Permission.LEASE, Check.LEASE, "Progress", ("lease", "fraction"))
    stats = Declaration(Queue.stats, Permission.LEASE, Check.LEASE, "Stats", ("lease", "detail"))
    report_cost = Declaration(Queue.report_cost, Permission.LEASE, Check.LEASE, "ReportCost", ("lease", "cost"))
    throttle = Declaration(Queue.throttle, Permission.LEASE, Check.CUSTOM, "Throttle", ("lease", "delay_secs"))

    # Managing jobs.
    retry = Declaration(Queue.retry, Permission.WRITE, Check.SCOPE_AND_ACTOR, "Retry", ("scope", "job_id"))
    cancel = Declaration(Queue.cancel, Permission.WRITE, Check.SCOPE_AND_ACTOR, "Cancel", ("scope", "job_id"))
    reschedule = Declaration(Queue.reschedule, Permission.WRITE, Check.SCOPE, "Reschedule", ("scope", "job_id"))
    archive = Declaration(Queue.archive, Permission.WRITE, Check.SCOPE_AND_ACTOR, "Archive", ("scope", "job_ids"))
    purge = Declaration(Queue.purge, Permission.WRITE, Check.SCOPE, "Purge", ("scope", "job_ids"))
    operate_many = Declaration(Queue.operate_many, Permission.WRITE, Check.CUSTOM, "OperateMany", ("action", "jobs"))
    # The report lists jobs, and a filter can probe their contents.
    bulk = Declaration(Queue.bulk, Permission.WRITE, Check.CUSTOM, and_permission=Permission.READ)
    pause = Declaration(Queue.pause, Permission.WRITE, Check.SCOPE_AND_ACTOR, "Pause")
    resume = Declaration(Queue.resume, Permission.WRITE, Check.SCOPE, "Resume", ("scope",))

    # Reading.
    get = Declaration(Queue.get, Permission.READ, Check.SCOPE, "Get", preload=True)
    find = Declaration(Queue.find, Permission.READ, Check.CUSTOM, preload=True)
    wait = Declaration(Queue.wait, Permission.READ, Check.SCOPE, "Wait", preload=True)
    list = Declaration(Queue.list, Permission.READ, Check.SCOPE, "List", ("scope",))
    search = Declaration(Queue.search, Permission.READ, Check.CUSTOM, "Search")
    get_by_idempotency_key = Declaration(Queue.get_by_idempotency_key, Permission.READ, Check.SCOPE, preload=True)
    get_by_idempotency_keys = Declaration(
        Queue.get_by_idempotency_keys, Permission.READ, Check.SCOPE, "GetByIdempotencyKeys", ("scope", "keys")
    )
    dependents = Declaration(Queue.dependents, Permission.READ, Check.SCOPE, "Dependents", ("scope", "job_id"))
    counts = Declaration(Queue.counts, Permission.READ, Check.SCOPE, "Counts", ("scope", "kinds"))
    counts_by_kind = Declaration(Queue.counts_by_kind, Permission.READ, Check.SCOPE, "CountsByKind")
    ready_count = Declaration(Queue.ready_count, Permission.READ, Check.SCOPE)
    ready_counts_by_kind = Declaration(
        Queue.ready_counts_by_kind, Permission.READ, Check.SCOPE, "ReadyCountsByKind", ("scope", "kinds")
    )
    oldest_ready = Declaration(Queue.oldest_ready, Permission.READ, Check.SCOPE, "OldestReady", ("scope", "kinds"))
    changes = Declaration(Queue.changes, Permission.READ, Check.CUSTOM, "Changes")
    paused = Declaration(Queue.paused, Permission.READ, Check.CUSTOM, "Paused")
    scopes = Declaration(Queue.scopes, Permission.READ, Check.CUSTOM, "Scopes")
    archived_estimate = Declaration(Queue.archived_estimate, Permission.READ, Check.ALL_SCOPES, "ArchivedEstimate")

    # Limits and fairness. They protect tenants from each other, so a tenant cannot change even its own.
    set_limit = Declaration(Queue.set_limit, Permission.ADMIN, Check.ALL_SCOPES, "SetLimit", ("name",))
    remove_limit = Declaration(Queue.remove_limit, Permission.ADMIN, Check.ALL_SCOPES, "RemoveLimit", ("name",))
    set_limit_override = Declaration(
        Queue.set_limit_override, Permission.ADMIN, Check.ALL_SCOPES, "SetLimitOverride", ("name",)
    )
    remove_limit_override = Declaration(
        Queue.remove_limit_override, Permission.ADMIN, Check.ALL_SCOPES, "RemoveLimitOverride", ("name",)
    )
    cool_down = Declaration(Queue.cool_down, Permission.ADMIN, Check.ALL_SCOPES, "CoolDown")
    set_weight = Declaration(Queue.set_weight, Permission.ADMIN, Check.ALL_SCOPES, "SetWeight", ("scope", "weight"))
    limits = Declaration(Queue.limits, Permission.READ, Check.CUSTOM, "Limits", or_permission=Permission.LEASE)
    limit_overrides = Declaration(Queue.limit_overrides, Permission.READ, Check.CUSTOM, "LimitOverrides")
    limit_usage = Declaration(Queue.limit_usage, Permission.READ, Check.CUSTOM, "LimitUsage", ("name",))
    weights = Declaration(Queue.weights, Permission.READ, Check.CUSTOM, "Weights")
    why_waiting = Declaration(Queue.why_waiting, Permission.READ, Check.CUSTOM, "WhyWaiting")

    # Stored settings. Every worker needs to read them.
    configure = Declaration(Queue.configure, Permission.ADMIN, Check.ALL_SCOPES, "Configure")
    settings = Declaration(Queue.settings, None, Check.NONE, "Settings")

    # The list of workers.
    announce_worker = Declaration(Queue.announce_worker, Permission.LEASE, Check.CUSTOM, "AnnounceWorker")
    withdraw_worker = Declaration(
        Queue.withdraw_worker, Permission.LEASE, Check.CUSTOM, "WithdrawWorker", ("worker_id", "started_at")
    )
    workers = Declaration(Queue.workers, Permission.READ, Check.CUSTOM, "Workers", ("scope",))

    # Maintenance.
    keep_changes = Declaration(Queue.keep_changes, Permission.ADMIN, Check.ALL_SCOPES, "KeepChanges")
    reap_expired = Declaration(Queue.reap_expired, Permission.ADMIN, Check.ALL_SCOPES, "ReapExpired")
    reopen = Declaration(Queue.reopen, Permission.ADMIN, Check.ALL_SCOPES, "Reopen")
    fsck = Declaration(Queue.fsck, Permission.ADMIN, Check.ALL_SCOPES, "Fsck")
    # It removes limits, and rewrites the files of all scopes.
    erase = Declaration(Queue.erase, Permission.ADMIN, Check.ALL_SCOPES, "Erase", ("scope",))
    snapshot = Declaration(Queue.snapshot, Permission.ADMIN, Check.CUSTOM, "Snapshot", ("name",))

    # Open to every authenticated caller. `flush` is here so that any client can make its own writes durable.
    flush = Declaration(Queue.flush, None, Check.NONE, "Flush")
    now_us = Declaration(Queue.now_us, None, Check.NONE)
    last_seen_us = Declaration(Queue.last_seen_us, None, Check.NONE)
    known_scope = Declaration(Queue.known_scope, None, Check.CUSTOM, "KnownScope")


class AsyncOperations(Operations):
    """Marks a subclass whose operations are coroutines."""


OPERATIONS: dict[str, Declaration[..., Any]] = {
    name: value for name, value in vars(Operations).items() if isinstance(value, Declaration)
}
