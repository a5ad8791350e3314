"""The queue as one principal sees it: its verbs, each behind the permission that it takes.

The class reads as a table of verbs and permissions. A verb of `Queue` that is not here cannot be reached from outside.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import wraps
from typing import Concatenate, ParamSpec, TypeVar
from uuid import UUID

from telha_queue import Outcomes
from telha_queue.bulk import BulkReport, JobFilter
from telha_queue.errors import JobNotFound, Unauthenticated
from telha_queue.job import Failure, JobRecord, Lease
from telha_queue.queue import Queue
from telha_queue.reports import Pause
from telha_queue.scope import SCOPE_BYTES, Scope
from telha_queue.server.access import OWNER, Permission
from telha_queue.server.address import Reach
from telha_queue.server.far import FarDesk, Held, own_lease
from telha_queue.server.lines import Lines
from telha_queue.server.snapshots import Snapshots
from telha_queue.server.tally import Tally
from telha_queue.server.tokens import Tokens

P = ParamSpec("P")
R = TypeVar("R")
S = TypeVar("S", Scope, Scope | None)
Jobs = list[JobRecord]
Scopes = list[Scope]  # the verb `list` hides the class inside a desk
Pauses = list[Pause]
Leases = list[Held]


def _in_scope(
    permission: Permission, verb: Callable[Concatenate[Queue, S, P], R]
) -> Callable[Concatenate[Desk, S, P], R]:
    """A verb whose first argument is the scope; None, where the verb takes it, is every scope."""

    @wraps(verb)
    def checked(self: Desk, scope: S, /, *args: P.args, **kwargs: P.kwargs) -> R:
        self.principal.check(permission, scope)
        return verb(self._queue, scope, *args, **kwargs)

    return checked


def _leasing(verb: Callable[Concatenate[Queue, S, P], R]) -> Callable[Concatenate[Desk, S, P], R]:
    """A verb that leases jobs of a scope for a worker."""

    @wraps(verb)
    def checked(self: Desk, scope: S, /, *args: P.args, **kwargs: P.kwargs) -> R:
        self.principal.check(Permission.LEASE, scope)
        kwargs["worker_id"] = self.principal.worker_id(str(kwargs["worker_id"]))
        return verb(self._queue, scope, *args, **kwargs)

    return checked


def _on_lease(verb: Callable[Concatenate[Queue, Held, P], R]) -> Callable[Concatenate[Desk, Held, P], R]:
    """A verb that presents a lease."""

    @wraps(verb)
    def checked(self: Desk, lease: Held, /, *args: P.args, **kwargs: P.kwargs) -> R:
        return verb(self._queue, own_lease(self.principal, lease), *args, **kwargs)

    return checked


def _on_leases(
    verb: Callable[Concatenate[Queue, Iterable[Held], P], R],
) -> Callable[Concatenate[Desk, Iterable[Held], P], R]:
    """A verb that presents many."""

    @wraps(verb)
    def checked(self: Desk, leases: Iterable[Held], /, *args: P.args, **kwargs: P.kwargs) -> R:
        self.principal.need(Permission.LEASE)
        return verb(self._queue, self._own(leases), *args, **kwargs)

    return checked


class Desk(FarDesk):
    """What a door hands to whoever came in. Raises what `Queue` does, and PermissionDenied."""

    enqueue = _in_scope(Permission.ENQUEUE, Queue.enqueue)
    enqueue_many = _in_scope(Permission.ENQUEUE, Queue.enqueue_many)

    lease_next = _leasing(Queue.lease_next)
    lease_many = _leasing(Queue.lease_many)
    complete_and_lease = _on_lease(Queue.complete_and_lease)
    extend = _on_lease(Queue.extend)
    extend_many = _on_leases(Queue.extend_many)
    checkpoint = _on_lease(Queue.checkpoint)
    progress = _on_lease(Queue.progress)
    stats = _on_lease(Queue.stats)
    complete = _on_lease(Queue.complete)
    complete_many = _on_leases(Queue.complete_many)
    fail = _on_lease(Queue.fail)
    release = _on_lease(Queue.release)

    get = _in_scope(Permission.READ, Queue.get)
    wait = _in_scope(Permission.READ, Queue.wait)
    list = _in_scope(Permission.READ, Queue.list)
    dependents = _in_scope(Permission.READ, Queue.dependents)
    counts = _in_scope(Permission.READ, Queue.counts)
    counts_by_kind = _in_scope(Permission.READ, Queue.counts_by_kind)
    oldest_ready = _in_scope(Permission.READ, Queue.oldest_ready)

    reschedule = _in_scope(Permission.WRITE, Queue.reschedule)
    purge = _in_scope(Permission.WRITE, Queue.purge)
    resume = _in_scope(Permission.WRITE, Queue.resume)

    def fail_many(self, failures: Iterable[Failure], *, atomic: bool = False) -> Outcomes:
        """Count a failed attempt of up to 1,000 jobs, in one write."""
        self.principal.need(Permission.LEASE)
        listed = [*failures]
        if self.principal is not OWNER:
            listed = [failure._replace(lease=own_lease(self.principal, failure.lease)) for failure in listed]
        return self._queue.fail_many(listed, atomic=atomic)

    def retry(self, scope: Scope, job_id: UUID, *, actor: str | None = None) -> JobRecord:
        """Put a dead job back to Pending."""
        self.principal.check(Permission.WRITE, scope)
        return self._queue.retry(scope, job_id, actor=self.principal.actor(actor))

    def cancel(self, scope: Scope, job_id: UUID, reason: str = "", *, actor: str | None = None) -> JobRecord:
        """End a pending or leased job at once."""
        self.principal.check(Permission.WRITE, scope)
        return self._queue.cancel(scope, job_id, reason, actor=self.principal.actor(actor))

    def bulk(
        self,
        action: str,
        which: JobFilter,
        *,
        actor: str | None = None,
        reason: str = "",
        dry_run: bool = False,
        limit: int | None = None,
        after: str | None = None,
    ) -> BulkReport:
        """Do the same to every job that a filter lets through; a scope of None is every scope."""
        self.principal.check(Permission.WRITE, which.scope)
        told = self.principal.actor(actor) or self.principal.name
        return self._queue.bulk(action, which, actor=told, reason=reason, dry_run=dry_run, limit=limit, after=after)

    def archive(self, scope: Scope, job_ids: Iterable[UUID], *, actor: str | None = None) -> Outcomes:
        """Move finished jobs into the archive."""
        self.principal.check(Permission.WRITE, scope)
        return self._queue.archive(scope, job_ids, actor=self.principal.actor(actor))

    def operate_many(
        self, action: str, jobs: Iterable[JobRecord], *, actor: str | None = None, reason: str = ""
    ) -> Jobs:
        """Do the same to up to 1,000 jobs that were listed, in one write; returns those that were changed."""
        self.principal.need(Permission.WRITE)
        listed = [*jobs]
        for scope in {job.key[:SCOPE_BYTES] for job in listed}:
            self.principal.check(Permission.WRITE, Scope(scope))
        return self._queue.operate_many(action, listed, actor=self.principal.actor(actor), reason=reason)

    def pause(self, scope: Scope | None = None, kind: str | None = None, *, actor: str | None = None) -> None:
        """Lease no job of a scope, a kind, or both."""
        self.principal.check(Permission.WRITE, scope)
        self._queue.pause(scope, kind, actor=self.principal.actor(actor))

    def paused(self) -> Pauses:
        """What is paused that they can see: in their scopes, and kinds in every scope."""
        self.principal.need(Permission.READ)
        return [pause for pause in self._queue.paused() if pause.scope is None or self.principal.reaches(pause.scope)]

    def scopes(self) -> Scopes:
        """The scopes that have jobs and that they reach."""
        self.principal.need(Permission.READ)
        return [scope for scope in self._queue.scopes() if self.principal.reaches(scope)]

    def find(self, job_id: UUID) -> JobRecord:
        """The job of that id in whatever scope they reach; JobNotFound for an unknown and for a foreign one alike."""
        self.principal.need(Permission.READ)
        return self._find(job_id)

    def scope_of_job(self, job_id: UUID, permission: Permission) -> Scope:
        """Whose job it is, for a verb that takes the scope and that permission; JobNotFound as `find`."""
        self.principal.need(permission)
        return self._find(job_id).scope

    def extend_any(
        self, job_id: UUID, worker_id: str, lease_generation: int, *, lease_ttl_secs: float | None = None
    ) -> JobRecord:
        """Heartbeat for a holder that knows the job's id but not its scope."""
        self.principal.need(Permission.LEASE)
        own_id = self.principal.worker_id(worker_id)
        if self.principal.scopes is not None:
            lease = Lease(self._find(job_id).scope, job_id, own_id, lease_generation)
            return self._queue.extend(lease, lease_ttl_secs=lease_ttl_secs)
        return self._queue.extend_any(job_id, own_id, lease_generation, lease_ttl_secs=lease_ttl_secs)

    def now_us(self) -> int:
        """The time by the queue's clock, which anybody may know."""
        return self._queue.now_us()

    def _find(self, job_id: UUID) -> JobRecord:
        """Look into the scopes of a principal only: a foreign job is not even read."""
        if self.principal.scopes is None:
            return self._queue.find(job_id)
        for scope in self.principal.scopes:
            with suppress(JobNotFound):
                return self._queue.get(scope, job_id)
        raise JobNotFound(job_id)

    def _own(self, leases: Iterable[Held]) -> Leases:
        """Leases as they stand in the queue if they are this principal's."""
        return [*leases] if self.principal is OWNER else [own_lease(self.principal, lease) for lease in leases]


class Desks:
    """Hands a desk to whoever comes in, by the token that they present and by where they come from."""

    def __init__(self, queue: Queue, tokens: Tokens, snapshots: Snapshots) -> None:
        self._queue = queue
        self._tokens = tokens
        self._snapshots = snapshots
        self._lines = Lines(queue)
        self.tally = Tally()
        self.tally.watch(queue)

    @property
    def failure(self) -> str | None:
        """Why the queue takes no writes now; None while it takes them."""
        return self._queue.failure

    def close(self) -> None:
        """Keep nobody waiting any more."""
        self._lines.close()

    def open(self, token: str | None, reach: Reach) -> Desk:
        """The desk of a caller, who came by an address of that reach. Raises Unauthenticated.

        Without a token it is the owner's, on the owner's socket, and on the loopback for as long as there has never
        been a token.
        """
        if token is not None:
            return Desk(self._queue, self._tokens.principal(token), self.tally, self._snapshots, self._lines)
        if reach is Reach.OWNER or (reach is Reach.MACHINE and not self._tokens.are_used):
            return Desk(self._queue, OWNER, self.tally, self._snapshots, self._lines)
        raise Unauthenticated(
            "this takes a token, by connect(..., token=...) or the header Authorization: Bearer TOKEN; "
            "telha token create makes one"
        )
