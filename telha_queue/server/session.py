"""Sessions: the queue behind one principal's permissions. All authorization happens here.

`telha_queue/facade/operations.py` declares the permission and the check for each operation. `redaction.py` defines
what a caller without the read permission sees of a reply.
"""

from __future__ import annotations

import builtins
import hmac
import time
from bisect import bisect_left
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from functools import lru_cache, partial, wraps
from itertools import islice
from operator import attrgetter
from typing import Any, TypeVar, cast
from uuid import UUID

from telha_queue import Outcomes
from telha_queue._internal._facade import LeaseToken
from telha_queue.bulk import BulkReport
from telha_queue.config import MAX_FILTER_KINDS, QueueConfig
from telha_queue.data import MAX_KEY_BYTES, STEPS_FAMILY, Data, Rows
from telha_queue.doctor.results import Result
from telha_queue.errors import (
    InvalidScope,
    JobError,
    JobNotFound,
    LeaseConflict,
    Unauthenticated,
    UniqueConflict,
    UnsupportedByEngine,
)
from telha_queue.facade.arguments import blob, integer, worker, worker_schedules
from telha_queue.facade.hints import HintedPauses
from telha_queue.facade.limit_arguments import limit_name, page_key, throttle_us
from telha_queue.facade.operations import OPERATIONS, Check, Operations
from telha_queue.facade.wakeup_queue import WakeupQueue, always_connected
from telha_queue.job import ID_BYTES, KEY_BYTES, Exact, Failure, JobRecord, JobSpec, KindArgument, Lease
from telha_queue.limits import Limit, LimitOverride, LimitUsage, WaitReason
from telha_queue.model import postponed_rows
from telha_queue.model.repeats import Counted, limiting_repeats
from telha_queue.queue import MAX_LIST, Queue
from telha_queue.render import overrides
from telha_queue.render.disk import DiskUsage, disk_usage
from telha_queue.render.internal import INTERNAL_SCOPES_FAMILY, internal_scopes
from telha_queue.reports import Changes, Pause, SnapshotReport, WorkerInfo, WorkerSchedule
from telha_queue.scope import SCOPE_BYTES, Scope
from telha_queue.search import JobFilter, SearchPage
from telha_queue.server.access import OWNER, Permission, Principal
from telha_queue.server.address import Exposure
from telha_queue.server.diagnosis import Doctor
from telha_queue.server.kind_counts import KindCounts, KindCountsCache
from telha_queue.server.producing import NewJobs
from telha_queue.server.redaction import redacted, without_holder
from telha_queue.server.snapshots import Snapshots
from telha_queue.server.throughput import ThroughputCounter, Totals
from telha_queue.server.tokens import Tokens
from telha_queue.transaction import Transaction

# Inside Session, the `list` operation shadows the builtin.
Jobs = list[JobRecord]
JobIds = list[tuple[Scope, UUID]]
Scopes = list[Scope]
Pauses = list[Pause]
Limits = list[Limit]
Overrides = list[LimitOverride]
Usages = list[LimitUsage]
Reasons = list[WaitReason]
Workers = list[WorkerInfo]
T = TypeVar("T")
KeyRow = TypeVar("KeyRow", LimitUsage, LimitOverride)

_TICKET_TIME_SHIFT = 64
"""A `Queue` ticket holds its timestamp above this many bits."""

_RECENTLY_FULL_SECS = 300

_cached_scope = lru_cache(4096)(Scope)


def _bind_lease(principal: Principal, lease: JobRecord | Lease | LeaseToken) -> Any:
    """Return the lease with the principal's worker id prefix. Raises PermissionDenied for an inaccessible scope.

    Another token's lease then no longer matches its job, and the queue rejects it as lost. The type is preserved.
    """
    scope = _cached_scope(lease.scope) if type(lease) is LeaseToken else lease.scope
    principal.require_scope(scope)
    worker_id = principal.worker_id(lease.worker_id or "")
    if worker_id == lease.worker_id:
        return lease
    if type(lease) is LeaseToken:
        return LeaseToken(lease.scope, lease.job_id, worker_id, lease.lease_generation)
    return Lease(scope, lease.job_id, worker_id, lease.lease_generation)


def _bind_failures(principal: Principal, failures: Iterable[Failure]) -> list[Failure]:
    if principal is OWNER:
        return [*failures]
    return [failure._replace(lease=_bind_lease(principal, failure.lease)) for failure in failures]


def _authorized(name: str, method: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap `method` in the permissions and the check declared for the operation `name`.

    The wrapper authorizes `self.principal`, then calls `method` on `self._target`, or on `self` for Check.CUSTOM. For a
    principal that may not read, it redacts the jobs and errors that come back.
    """
    operation = OPERATIONS[name]
    is_custom, restrict = operation.check is Check.CUSTOM, _CHECKS[operation.check]
    # A lease entitles its holder to the job. `NewJobs` redacts what an enqueue returns.
    redact = without_holder if operation.permission in (Permission.LEASE, Permission.ENQUEUE) else redacted

    @wraps(method)
    def authorized(self: Session, *args: Any, **kwargs: Any) -> Any:
        principal, target = self.principal, self if is_custom else self._target
        principal.require_operation(name)
        if restrict is not None:
            args = restrict(principal, kwargs, *args)
        if principal.may_read:
            return method(target, *args, **kwargs)
        try:
            result = method(target, *args, **kwargs)
        except LeaseConflict as conflict:
            raise without_holder(conflict) from None
        return [*map(redact, result)] if type(result) is list else redact(result)

    return authorized


# Each check raises PermissionDenied, or returns the positional arguments to use. It may change the keywords in place.

Arguments = tuple[Any, ...]


def _check_scope(principal: Principal, kwargs: dict[str, Any], scope: Scope | None, *args: Any) -> Arguments:
    principal.require_scope(scope)
    return scope, *args


def _check_scope_and_worker(principal: Principal, kwargs: dict[str, Any], *args: Any) -> Arguments:
    kwargs["worker_id"] = principal.worker_id(str(kwargs["worker_id"]))
    return _check_scope(principal, kwargs, *args)


def _check_scope_and_actor(principal: Principal, kwargs: dict[str, Any], *args: Any) -> Arguments:
    kwargs["actor"] = principal.actor(kwargs.get("actor"))
    return _check_scope(principal, kwargs, *args)


def _check_lease(principal: Principal, kwargs: dict[str, Any], lease: Lease, *args: Any) -> Arguments:
    return _bind_lease(principal, lease), *args


def _check_leases(principal: Principal, kwargs: dict[str, Any], leases: Iterable[Lease], *args: Any) -> Arguments:
    return [*leases] if principal is OWNER else [_bind_lease(principal, lease) for lease in leases], *args


def _check_all_scopes(principal: Principal, kwargs: dict[str, Any], *args: Any) -> Arguments:
    principal.require_scope(None)
    return args


_CHECKS: dict[Check, Callable[..., Arguments] | None] = {
    Check.SCOPE: _check_scope,
    Check.SCOPE_AND_WORKER: _check_scope_and_worker,
    Check.SCOPE_AND_ACTOR: _check_scope_and_actor,
    Check.LEASE: _check_lease,
    Check.LEASES: _check_leases,
    Check.ALL_SCOPES: _check_all_scopes,
    Check.CUSTOM: None,
    Check.NONE: None,
}


def _with_operations(cls: type[Session]) -> type[Session]:
    """Add an authorized method for every declared operation."""
    for name, operation in OPERATIONS.items():
        custom = vars(cls).get(name)
        if (custom is not None) != (operation.check is Check.CUSTOM):
            raise TypeError(f"Session must define {name} if and only if it is declared with Check.CUSTOM")
        setattr(cls, name, _authorized(name, custom or operation.method))
    return cls


@_with_operations
class Session(Operations):
    """The queue as one principal may use it. Methods raise the errors of `Queue`, and PermissionDenied."""

    def __init__(
        self,
        queue: Queue,
        principal: Principal,
        throughput: ThroughputCounter,
        snapshots: Snapshots | None = None,
        wakeups: WakeupQueue | None = None,
        doctor: Doctor | None = None,
        counts: KindCountsCache | None = None,
    ) -> None:
        self.principal = principal
        self._throughput = throughput
        self._target = queue
        self._snapshots = snapshots
        self._wakeups = WakeupQueue(queue) if wakeups is None else wakeups
        self._doctor = Doctor(queue) if doctor is None else doctor
        self._counts = KindCountsCache() if counts is None else counts

    @property
    def config(self) -> QueueConfig:
        """The queue's settings."""
        return self._target.config

    @property
    def failure(self) -> str | None:
        """The reason the queue rejects writes, or None."""
        return self._target.failure

    @property
    def was_recently_full(self) -> bool:
        """Whether PostgreSQL has rejected a write of this process for lack of space in the last five minutes."""
        engine = self._target._engine
        return engine.capabilities.has_database and time.monotonic() - engine.database.full_at < _RECENTLY_FULL_SECS

    # Operations declared with Check.CUSTOM. The permission has been verified; these methods restrict the scope.
    # Some deliberately take other arguments than `Queue` does, hence the ignored override errors.

    def enqueue(self, scope: Scope, kind: str, payload: bytes = b"", **options: Any) -> JobRecord:
        """Enqueue a job, with the restrictions of `NewJobs`."""
        self.principal.require_scope(scope)
        if all(options.get(name) is None for name in ("unique", "idempotency_key", "headers")):  # none applies
            return self._target.enqueue(scope, kind, payload, **options)
        jobs = NewJobs(self.principal, [JobSpec(kind, payload, **options)], self._target.now_us)
        try:
            stored = self._target.enqueue(scope, **jobs.specs[0]._asdict())
        except UniqueConflict as conflict:
            raise jobs.error(conflict) from None
        reply: JobRecord = jobs.replies([stored])[0]
        return reply

    def enqueue_many(  # type: ignore[override]
        self, scope: Scope, jobs: Iterable[JobSpec], *, atomic: bool = False
    ) -> Outcomes:
        """Enqueue jobs, with the restrictions of `NewJobs`."""
        self.principal.require_scope(scope)
        batch = NewJobs(self.principal, jobs, self._target.now_us)
        try:
            return batch.replies(self._target.enqueue_many(scope, batch.specs, atomic=atomic))
        except UniqueConflict as conflict:
            raise batch.error(conflict) from None

    def ready_ticket(self, scope: Scope | None) -> int:
        """Return a 52-bit ticket for `wait_ready`. Take it before polling for jobs."""
        self.principal.require_scope(scope)
        return self._wakeups.ticket(scope)

    def next_due(self, scope: Scope | None, kinds: KindArgument, at_us: int) -> int | None:
        """Return the earliest `not_before` of the jobs that were still delayed at `at_us`."""
        self.principal.require_scope(scope)
        return self._target.next_due(scope, kinds, at_us << _TICKET_TIME_SHIFT)

    def wait_ready(  # type: ignore[override]
        self,
        scope: Scope | None,
        kinds: KindArgument,
        ticket: int,
        wait_secs: float,
        is_connected: Callable[[], bool] = always_connected,
    ) -> bool:
        """Block until the caller should poll again. Returns False on timeout."""
        self.principal.require_scope(scope)
        return self._wakeups.wait(scope, kinds, ticket, wait_secs, is_connected)

    def fail_many(self, failures: Iterable[Failure], *, atomic: bool = False) -> Outcomes:  # type: ignore[override]
        """Record failed attempts for the caller's own leases."""
        return self._target.fail_many(_bind_failures(self.principal, failures), atomic=atomic)

    def finish_many(  # type: ignore[override]
        self,
        completed: Iterable[Lease],
        results: Iterable[bytes | None] | None = None,
        failed: Iterable[Failure] = (),
        **options: Any,
    ) -> tuple[Outcomes, Jobs]:
        """End the caller's own leases, and lease as `lease_many` does."""
        principal = self.principal
        if options.get("n"):
            principal.require_scope(options.get("scope"))
            options["worker_id"] = principal.worker_id(worker(options.get("worker_id", "")))
        [leases] = _check_leases(principal, options, completed)
        outcomes, leased = self._target.finish_many(leases, results, _bind_failures(principal, failed), **options)
        return outcomes if principal.may_read else [*map(without_holder, outcomes)], leased

    def extend_any(
        self, job_id: UUID, worker_id: str, lease_generation: int, *, lease_ttl_secs: float | None = None
    ) -> JobRecord:
        """Extend a lease by job id, searching only the caller's scopes."""
        worker_id = self.principal.worker_id(worker_id)
        if self.principal.scopes is not None:
            lease = Lease(self._find(job_id).scope, job_id, worker_id, lease_generation)
            return self._target.extend(lease, lease_ttl_secs=lease_ttl_secs)
        return self._target.extend_any(job_id, worker_id, lease_generation, lease_ttl_secs=lease_ttl_secs)

    def throttle(self, lease: JobRecord | Lease, delay_secs: float, *, limit: str | None = None) -> JobRecord:
        """Throttle the caller's own lease, holding back only keys that count no job outside its scopes."""
        principal = self.principal
        may_hold = None if principal.scopes is None else {scope.key for scope in principal.scopes}.__contains__
        return self._target._throttle(_bind_lease(principal, lease), throttle_us(delay_secs), limit, may_hold)

    def operate_many(
        self, action: str, jobs: Iterable[JobRecord], *, actor: str | None = None, reason: str = ""
    ) -> Jobs:
        """Apply an action to previously listed jobs, all of which must be in the caller's scopes."""
        batch = [*jobs]
        for scope in {job.key[:SCOPE_BYTES] for job in batch}:
            self.principal.require_scope(Scope(scope))
        return self._target.operate_many(action, batch, actor=self.principal.actor(actor), reason=reason)

    def bulk(  # type: ignore[override]
        self,
        action: str,
        which: JobFilter,
        *,
        actor: str | None = None,
        reason: str = "",
        dry_run: bool = False,
        limit: int | None = None,
        after: str | None = None,
        through: str | None = None,
    ) -> BulkReport:
        """Apply an action to every job that matches a filter. A filter without a scope requires all scopes."""
        self.principal.require_scope(which.scope)
        actor = self.principal.actor(actor) or self.principal.name
        return self._target.bulk(
            action, which, actor=actor, reason=reason, dry_run=dry_run, limit=limit, after=after, through=through
        )

    def find(self, job_id: UUID) -> JobRecord:
        """Find a job in the caller's scopes. Raises the same JobNotFound for unknown and inaccessible jobs."""
        return self._find(job_id)

    def search(self, which: JobFilter, *, limit: int = 100, after: str | None = None) -> SearchPage:
        """Return a page of the jobs that match a filter. A filter without a scope requires all scopes."""
        self.principal.require_scope(which.scope)
        return self._target.search(which, limit=limit, after=after)

    def changes(self, after: int = 0, *, limit: int = 1000, scope: Scope | None = None) -> Changes:
        """Read the change feed after a sequence number."""
        self.principal.require_scope(scope)
        return self._target.changes(after, limit=limit, scope=scope)

    def paused(self) -> Pauses:
        """Return the pauses of the caller's scopes, and those that apply to every scope."""
        pauses = self._target.paused()
        return [pause for pause in pauses if pause.scope is None or self.principal.can_access(pause.scope)]

    def limits(self) -> Limits:
        """Return the limits that can apply to the caller's scopes. Workers need them to decide whether to prefetch."""
        limits = self._target.limits()
        return [limit for limit in limits if limit.scope is None or self.principal.can_access(limit.scope)]

    def limit_usage(self, name: str, *, max_keys: int = 100) -> Usages:
        """Return those of a limit's 1,000 busiest keys that count only jobs in the caller's scopes."""
        if self.principal.scopes is None:
            return self._target.limit_usage(name, max_keys=max_keys)
        integer("max_keys", max_keys, 1, MAX_LIST)
        return self._own_keys(name, lambda _: self._target.limit_usage(name, max_keys=MAX_LIST))[:max_keys]

    def limit_overrides(self, name: str, *, limit: int = MAX_LIST, after: LimitOverride | None = None) -> Overrides:
        """Return the overrides of those keys that count only jobs in the caller's scopes."""
        queue, scopes = self._target, self.principal.scopes
        if scopes is None:
            return queue.limit_overrides(name, limit=limit, after=after)
        integer("limit", limit, 1, MAX_LIST)
        page_key(after)

        def read(stored: Limit) -> Overrides:
            if stored.by == "kind":
                return queue.limit_overrides(name, limit=limit, after=after)
            return [*islice(_overrides_in(queue, stored, scopes, limit, after), limit)]

        return self._own_keys(name, read)

    def weights(self) -> dict[Scope, int]:
        """Return the weights of the caller's scopes."""
        return {scope: weight for scope, weight in self._target.weights().items() if self.principal.can_access(scope)}

    def why_waiting(self, job: JobRecord) -> Reasons:
        """Return why a job cannot be leased. A limit's key can span scopes, so inaccessible job ids are omitted."""
        self.principal.require_scope(job.scope)
        return [
            reason._replace(jobs=tuple(filter(self._is_visible, reason.jobs))) if reason.limit else reason
            for reason in self._target.why_waiting(job)
        ]

    def announce_worker(
        self,
        scope: Scope | None,
        kinds: KindArgument = None,
        *,
        worker_id: str,
        started_at: int,
        concurrency: int = 1,
        running: int = 0,
        schedules: Iterable[WorkerSchedule] = (),
    ) -> None:
        """Announce one of the caller's workers. Its scope, and those of its periodic tasks, must be accessible."""
        self.principal.require_scope(scope)
        schedules = worker_schedules(schedules)
        for schedule in schedules:
            self.principal.require_scope(schedule.scope)
        self._target.announce_worker(
            scope,
            kinds,
            worker_id=self.principal.worker_id(worker(worker_id)),
            started_at=started_at,
            concurrency=concurrency,
            running=running,
            schedules=schedules,
        )

    def withdraw_worker(self, worker_id: str, started_at: int) -> None:
        """Withdraw one of the caller's workers."""
        self._target.withdraw_worker(self.principal.worker_id(worker(worker_id)), started_at)

    def workers(self, scope: Scope | None = None) -> Workers:
        """Return the workers that can lease from a scope. None requires all scopes.

        A worker of all scopes also describes other tenants. A restricted caller therefore sees only those of its kinds
        that have jobs in `scope`, and no running count or full limits. If no kind remains, the worker is omitted.
        """
        self.principal.require_scope(scope)
        workers = self._target.workers(scope)
        if self.principal.scopes is None or not workers:
            return workers
        own_kinds = [Exact(kind) for kind in self._target.counts_by_kind(scope) if kind]
        visible = []
        for each in workers:
            schedules = tuple(schedule for schedule in each.schedules if schedule.scope == scope)
            if each.scope is not None:
                visible.append(each._replace(schedules=schedules))
            elif (kinds := _served_kinds(each, own_kinds)) != ():
                visible.append(each._replace(kinds=kinds, running=None, schedules=schedules, full_limits=()))
        return visible

    def scopes(self) -> Scopes:
        """Return the accessible scopes that have jobs."""
        return [scope for scope in self._target.scopes() if self.principal.can_access(scope)]

    def known_scope(self, scope: Scope) -> Scope:
        """Return the scope with its stored name, or unchanged if the caller cannot access it."""
        return self._target.known_scope(scope) if self.principal.can_access(scope) else scope

    def snapshot(self, name: str) -> SnapshotReport:  # type: ignore[override]
        """Create a named snapshot in the server's snapshot directory."""
        self.principal.require_scope(None)
        if self._target._engine.capabilities.has_database:
            return self._target.snapshot(name)  # raises the engine's advice, without creating a directory
        if self._snapshots is None:
            raise UnsupportedByEngine("this server has no snapshot directory")
        return self._snapshots.take(self._target, name)

    # Methods that do not map to one `Queue` call. They have no declaration, so each does its own authorization.

    def scope_of_job(self, job_id: UUID) -> Scope:
        """Return a job's scope, which a caller needs to change the job. Raises like `find`."""
        self.principal.require(Permission.WRITE)
        return self._find(job_id).scope

    def held_leases(self, scope: Scope | None, holder: str) -> builtins.list[LeaseToken]:
        """Return the leases whose worker id ends with `holder`. None requires all scopes."""
        self.principal.check(Permission.READ, scope)
        return self._target._engine.held_leases(None if scope is None else scope.key, worker(holder))

    def finished_among(self, jobs: JobIds) -> tuple[Jobs, JobIds]:
        """Return the finished jobs, each once, and those that are missing, corrupt or inaccessible.

        An inaccessible job does not fail the call, because the others may belong to other waiters of the client.
        """
        self.principal.require(Permission.READ)
        accessible: JobIds = []
        unreadable: JobIds = []
        for scope, job_id in dict.fromkeys(jobs):
            (accessible if self.principal.can_access(scope) else unreadable).append((scope, job_id))
        keys = [scope.key.ljust(KEY_BYTES - ID_BYTES, b"\0") + job_id.bytes for scope, job_id in accessible]
        found = self._target._engine.finished_among(keys)
        unreadable += [accessible[index] for index, job in found.items() if job is None]
        return [job for job in found.values() if job is not None], unreadable

    @contextmanager
    def transaction(self) -> Iterator[SessionTransaction]:
        """Collect operations, authorizing each one, and commit them atomically when the block exits."""
        target = self._target.transaction()
        transaction = SessionTransaction(target, self.principal, self._target.now_us)
        try:
            with target:
                yield transaction
        except (LeaseConflict, UniqueConflict) as conflict:
            raise transaction._visible_error(conflict) from None

    def throughput(self, scope: Scope | None) -> Totals:
        """Count completed jobs and failed attempts. None requires all scopes, and omits the internal ones."""
        self.principal.check(Permission.READ, scope)
        if scope is None and (internal := internal_scopes(self._target)):
            return self._throughput.totals_without(internal)
        return self._throughput.totals(scope)

    def data(self, family: str) -> Data:
        """Return a view of a family of application data, which authorizes each read."""
        return _SessionData(family, self._target, self.principal)

    def xmin_age(self) -> int | None:
        """Return the age in transactions of PostgreSQL's oldest snapshot, or None. Requires all scopes."""
        self.principal.check(Permission.READ, None)
        engine = self._target._engine
        return cast(Any, engine).xmin_age() if engine.capabilities.has_database else None

    def disk_usage(self) -> DiskUsage | None:
        """Return the queue's size and free space, or None if it is in memory. Requires all scopes."""
        self.principal.check(Permission.READ, None)
        return disk_usage(self._target)

    def diagnose(self) -> builtins.list[Result]:
        """Run the health checks. A caller without all scopes gets those that reveal no path and no other tenant."""
        self.principal.require(Permission.READ)
        return self._doctor.diagnose(self.principal.scopes)

    def warnings(self) -> builtins.list[Result]:
        """Return the recent warnings of `diagnose`, except for kinds without a worker. Cheap to poll."""
        self.principal.require(Permission.READ)
        return self._doctor.warnings(self.principal.scopes)

    def recent_counts(self, scope: Scope | None) -> KindCounts:
        """Return the counts for a page, sample or scrape. They are current unless there are thousands of kinds."""
        self.principal.check(Permission.READ, scope)
        return self._counts.read(self, self.principal.scopes, scope)

    def _own_keys(self, name: str, read: Callable[[Limit], Iterable[KeyRow]]) -> builtins.list[KeyRow]:
        """Read rows about a limit's keys, and keep those whose key counts only jobs in the caller's scopes."""
        limit_name(name)
        limit = next((limit for limit in self.limits() if limit.name == name), None)
        if limit is None:
            return []
        rows = read(limit)
        # If the limit was replaced meanwhile, its scope says nothing about these keys.
        scope = limit.scope if limit in self.limits() else None
        return [row for row in rows if self.principal.can_access(row.scope or scope)]

    def _is_visible(self, job_id: UUID) -> bool:
        try:
            self._find(job_id)
        except JobNotFound:
            return False
        return True

    def _find(self, job_id: UUID) -> JobRecord:
        """Search only the caller's scopes, so that another tenant's job is never read."""
        if self.principal.scopes is None:
            return self._target.find(job_id)
        for scope in self.principal.scopes:
            with suppress(JobNotFound):
                return self._target.get(scope, job_id)
        raise JobNotFound(job_id)


def serve_call(session: Session, work: Callable[..., T], *args: object, sends_records: bool) -> T:
    """Call `work` under the limit of model/repeats.py. `sends_records` means that its reply has whole jobs."""
    counted = Counted.ALL if sends_records and session.principal.may_read else Counted.CHANGED
    return limiting_repeats(session._target._engine, counted, work, *args)


def _served_kinds(info: WorkerInfo, kinds: list[Exact]) -> tuple[str, ...] | None:
    """Return those of the sorted kinds that a worker serves or, if there are many, its patterns that match one."""
    if len(kinds) <= MAX_FILTER_KINDS:
        return tuple(filter(info.serves, kinds))
    return info.kinds and tuple(
        pattern
        for pattern in info.kinds
        if info._replace(kinds=(pattern,)).serves(kinds[bisect_left(kinds, pattern) % len(kinds)])
    )


def _overrides_in(
    queue: Queue, limit: Limit, scopes: Iterable[Scope], count: int, after: LimitOverride | None
) -> Iterator[LimitOverride]:
    """Yield up to `count` overrides of each scope, in key order. Seeks to each, because others may have millions."""
    last = after and after.scope
    for scope in sorted((scope for scope in scopes if last is None or scope.key >= last.key), key=attrgetter("key")):
        if limit.by == "group":
            start = after if scope == last else LimitOverride(scope, None)
            rows = queue.limit_overrides(limit.name, limit=count, after=start)
            yield from (row for row in rows if row.scope == scope)
        elif scope != last and (row := overrides.find(queue, limit.name, scope, None)):
            yield row


def _authorize_key(principal: Principal, permission: Permission, family: str, key: bytes) -> bytes:
    """Authorize access to a key or prefix of application data, and return it as immutable bytes.

    The row of a workflow or a postponed job belongs to the scope that its key starts with. Any other key requires all
    scopes.
    """
    is_postponed_job = family in postponed_rows.FAMILIES
    if is_postponed_job and permission is Permission.WRITE:  # a worker will enqueue it, and deleting it ends it
        principal.require(Permission.ENQUEUE)
        principal.require(Permission.LEASE)
    elif not (is_postponed_job and principal.has_permission(Permission.LEASE)):  # a lease would reveal as much
        principal.require(permission)
    key, scope = blob("key", key, MAX_KEY_BYTES, is_fixed=True), None
    if family == STEPS_FAMILY or is_postponed_job:
        with suppress(InvalidScope):
            scope = Scope(key[:SCOPE_BYTES])
    principal.require_scope(scope)
    return key


class _SessionData(Data):
    """A `Data` view for one principal. A scan returns only keys with its prefix, whatever `after` is."""

    def __init__(self, name: str, queue: Queue, principal: Principal) -> None:
        super().__init__(name, queue._engine)
        self._authorize = partial(_authorize_key, principal, Permission.READ, name)
        # Monitors always ask, and a denial would be logged. No scope that a token lists is internal to it.
        self._is_empty = name == INTERNAL_SCOPES_FAMILY and principal.scopes is not None and principal.may_read

    def get(self, key: bytes) -> bytes | None:
        return super().get(self._authorize(key))

    def scan(self, prefix: bytes = b"", *, after: bytes | None = None, limit: int = 100) -> Rows:
        return [] if self._is_empty else super().scan(self._authorize(prefix), after=after, limit=limit)


def _buffered(name: str, method: Callable[..., None] | None = None) -> Callable[..., None]:
    """Return the `SessionTransaction` method for an operation on one existing job, or for a variant of it."""
    authorized = _authorized(name, method or getattr(Transaction, name))

    @wraps(authorized)
    def buffer(self: SessionTransaction, *args: Any, **kwargs: Any) -> None:
        authorized(self, *args, **kwargs)
        self._steps.append(OPERATIONS[name].permission)

    return buffer


class SessionTransaction:
    """A `Transaction` for one principal. Adding a forbidden operation raises PermissionDenied, and nothing commits."""

    def __init__(self, transaction: Transaction, principal: Principal, now_us: Callable[[], int]) -> None:
        self.principal = principal
        self._now_us = now_us
        self._target = transaction
        self._steps: list[NewJobs | Permission | None] = []
        """For each call, in order: its new jobs, or the permission with which it changes one job."""

    complete = _buffered("complete")
    fail = _buffered("fail")
    release = _buffered("release")
    extend = _buffered("extend")
    fence = _buffered("extend", Transaction._fence)
    checkpoint = _buffered("checkpoint")
    progress = _buffered("progress", Transaction._progress)
    retry = _buffered("retry")
    cancel = _buffered("cancel")

    def record_outcome(self, scope: Scope, job_id: UUID, **outcome: Any) -> None:
        """Finish a job without running it. That forges a job's history, so it takes the right to enqueue one too."""
        self.principal.require(Permission.WRITE)
        self.principal.require(Permission.ENQUEUE)
        self.principal.require_scope(scope)
        self._target.record_outcome(scope, job_id, **outcome)
        self._steps.append(Permission.WRITE)

    def enqueue(self, scope: Scope, kind: str, payload: bytes = b"", **options: Any) -> None:
        """Enqueue a job, with the restrictions of `NewJobs`."""
        self.enqueue_many(scope, [JobSpec(kind, payload, **options)])

    def enqueue_many(self, scope: Scope, jobs: Iterable[JobSpec]) -> None:
        """Enqueue jobs, with the restrictions of `NewJobs`."""
        self.principal.require_operation("enqueue_many")
        self.principal.require_scope(scope)
        batch = NewJobs(self.principal, jobs, self._now_us)
        self._target.enqueue_many(scope, batch.specs)
        self._steps.append(batch)

    def put(self, family: str, key: bytes, value: bytes) -> None:
        """Write a row of application data."""
        self._target.put(family, _authorize_key(self.principal, Permission.WRITE, family, key), value)

    def delete(self, family: str, key: bytes) -> None:
        """Delete a row of application data."""
        self._target.delete(family, _authorize_key(self.principal, Permission.WRITE, family, key))

    @property
    def jobs(self) -> Jobs:
        """The affected jobs, after the commit."""
        if self.principal.may_read:
            return self._target.jobs
        jobs = iter(self._target.jobs)
        visible: Jobs = []
        for step in self._steps:
            if isinstance(step, NewJobs):
                visible += step.replies([*islice(jobs, len(step.specs))])
            else:
                visible.append(next(jobs) if step is Permission.LEASE else redacted(next(jobs)))
        return visible

    def _visible_error(self, error: JobError) -> JobError:
        new_jobs = (job for step in self._steps if isinstance(step, NewJobs) for job in step.requested)
        batch = NewJobs(self.principal, new_jobs, self._now_us)
        return batch.error(error if self.principal.may_read else without_holder(error))


class SessionFactory:
    """Authenticates callers and opens their sessions."""

    def __init__(self, queue: Queue, tokens: Tokens, snapshots: Snapshots | None, *, anonymous: bool = False) -> None:
        self._queue = queue
        self.tokens = tokens
        self._anonymous = anonymous
        self.link_secret: str | None = None
        """The secret of the sign-in link, if there is one. On loopback, it serves as the owner's token."""
        self._snapshots = snapshots
        self._wakeups = WakeupQueue(queue)
        self._counts = KindCountsCache()
        self.doctor = Doctor(queue, lambda: tokens.is_enabled)
        self.throughput = ThroughputCounter()
        self.throughput.watch(queue)

    @property
    def failure(self) -> str | None:
        """The reason the queue rejects writes, or None."""
        return self._queue.failure

    def hinted_pauses(self) -> HintedPauses:
        """Return the pauses of a stream, which may watch a job once its session has read that job."""
        return HintedPauses(self._queue)

    def close(self) -> None:
        """Interrupt every wait for jobs."""
        self._wakeups.close()

    def admits_anonymous(self, exposure: Exposure) -> bool:
        """Return whether the setting `anonymous` waives the token. It applies to loopback, until a token exists."""
        return self._anonymous and exposure is Exposure.MACHINE and not self.tokens.is_enabled

    def is_link_secret(self, text: str, exposure: Exposure) -> bool:
        """Return whether `text` is the secret of the sign-in link, and valid on an address with this exposure."""
        if self.link_secret is None or exposure is not Exposure.MACHINE:
            return False
        return hmac.compare_digest(text.encode(errors="replace"), self.link_secret.encode())

    def open(self, token: str | None, exposure: Exposure, proxy_sign: str | None = None) -> Session:
        """Open a session for a caller on an address with the given exposure. Raises Unauthenticated.

        Every TCP address requires a token. A caller on a Unix socket needs none, because only the owner can connect.
        A proxy may connect for anyone, so `proxy_sign`, which says what has revealed one, always requires a token.
        """
        if token is not None:
            principal = OWNER if self.is_link_secret(token, exposure) else self.tokens.principal(token)
        elif exposure is Exposure.OWNER or self.admits_anonymous(exposure):
            if proxy_sign is not None:
                raise Unauthenticated(
                    f"a token is required, because the request looks forwarded: it uses {proxy_sign}; for a proxy, "
                    "run telha token create, and for HTTP also start the server with --behind-proxy"
                )
            principal = OWNER
        else:
            raise Unauthenticated(
                "a token is required: pass connect(..., token=...) or the header Authorization: Bearer TOKEN; "
                "create one with telha token create"
            )
        return Session(
            self._queue, principal, self.throughput, self._snapshots, self._wakeups, self.doctor, self._counts
        )
