"""What a desk has for programs that work on the queue from afar: waiting, transactions, rows of their own, upkeep.

They are the verbs on which the client of telha_queue itself is built; `desk.py` has those on jobs.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from functools import lru_cache
from typing import Any
from uuid import UUID

from telha_queue._facade import Token
from telha_queue.config import QueueConfig
from telha_queue.errors import UnsupportedByEngine
from telha_queue.job import JobRecord, JobSpec, KindArgument, Lease, ReapReport
from telha_queue.queue import Queue
from telha_queue.reports import Changes, FsckReport, SnapshotReport
from telha_queue.scope import Scope
from telha_queue.server.access import Permission, Principal
from telha_queue.server.lines import Lines, nobody_leaves
from telha_queue.server.snapshots import Snapshots
from telha_queue.server.tally import Tally
from telha_queue.transaction import Transaction

Held = JobRecord | Lease
Rows = list[tuple[bytes, bytes]]
_TICKET_BITS = 64
"""Above which a queue's ticket has the time."""


def own_lease(principal: Principal, lease: Held | Token) -> Any:
    """A lease as it stands in the queue if it is this principal's. Raises PermissionDenied for a foreign scope.

    Presented by another it is nobody's, and the queue refuses it as one that was lost. Those that come packed stay so.
    """
    scope = _scope_at(lease.scope) if type(lease) is Token else lease.scope
    principal.check(Permission.LEASE, scope)
    worker_id = principal.worker_id(lease.worker_id or "")
    if worker_id == lease.worker_id:
        return lease
    if type(lease) is Token:
        return Token(lease.scope, lease.job_id, worker_id, lease.lease_generation)
    return Lease(scope, lease.job_id, worker_id, lease.lease_generation)


_scope_at = lru_cache(4096)(Scope)


class FarDesk:
    """The part of a `Desk` that is for programs."""

    def __init__(
        self,
        queue: Queue,
        principal: Principal,
        tally: Tally,
        snapshots: Snapshots | None = None,
        lines: Lines | None = None,
    ) -> None:
        self._queue = queue
        self._lines = Lines(queue) if lines is None else lines
        self.principal = principal
        self.tally = tally
        self._snapshots = snapshots

    @property
    def config(self) -> QueueConfig:
        """The settings of the queue."""
        return self._queue.config

    @property
    def failure(self) -> str | None:
        """Why the queue takes no writes now; None while it takes them."""
        return self._queue.failure

    # Waiting: whoever may lease may know when it is worth while.

    def ready_ticket(self, scope: Scope | None) -> int:
        """A number to take before a look at what is ready; of 52 bits."""
        self.principal.check(Permission.LEASE, scope)
        return self._lines.ticket(scope)

    def next_due(self, scope: Scope | None, kinds: KindArgument, at_us: int) -> int | None:
        """When the first gate opens of those that were closed then."""
        self.principal.check(Permission.LEASE, scope)
        return self._queue.next_due(scope, kinds, at_us << _TICKET_BITS)

    def wait_ready(
        self,
        scope: Scope | None,
        kinds: KindArgument,
        ticket: int,
        wait_secs: float,
        is_there: Callable[[], bool] = nobody_leaves,
    ) -> bool:
        """Sleep until they had better look again, or the time is over; returns whether they had."""
        self.principal.check(Permission.LEASE, scope)
        return self._lines.wait(scope, kinds, ticket, wait_secs, is_there)

    # Transactions, and the rows that they write. Those belong to no scope, so who reads them reaches all.

    @contextmanager
    def transaction(self) -> Iterator[DeskTransaction]:
        """Gather verbs, and commit them as one write when the block ends."""
        with self._queue.transaction() as gathered:
            yield DeskTransaction(gathered, self.principal)

    def data_get(self, family: str, key: bytes) -> bytes | None:
        """The value of a row of the program's own."""
        self.principal.check(Permission.READ, None)
        return self._queue.data(family).get(key)

    def data_scan(self, family: str, prefix: bytes = b"", **page: Any) -> Rows:
        """Such rows in order."""
        self.principal.check(Permission.READ, None)
        return self._queue.data(family).scan(prefix, **page)

    # The queue as a whole.

    def known_scope(self, scope: Scope) -> Scope:
        """The same scope, with its name if it has one."""
        return self._queue.known_scope(scope) if self.principal.reaches(scope) else scope

    def changes(self, after: int = 0, *, limit: int = 1000, scope: Scope | None = None) -> Changes:
        """The changes of jobs behind a number."""
        self.principal.check(Permission.READ, scope)
        return self._queue.changes(after, limit=limit, scope=scope)

    def last_seen_us(self) -> int:
        """The latest time that the stored jobs bear witness to."""
        return self._queue.last_seen_us()

    def archived_estimate(self) -> int:
        """About how many jobs are in the archive."""
        self.principal.check(Permission.READ, None)
        return self._queue.archived_estimate()

    def keep_changes(self, kept: int = 1_000_000) -> int:
        """Keep the newest changes from now on."""
        return self._whole().keep_changes(kept)

    def reap_expired(self, now_us: int | None = None) -> ReapReport:
        """One pass of the reaper, which runs by itself besides."""
        return self._whole().reap_expired(now_us)

    def flush(self) -> None:
        """Return when everything acknowledged so far is on disk. Everybody may make their own calls last."""
        self._queue.flush()

    def reopen(self) -> None:
        """Open the store beneath again."""
        self._whole().reopen()

    def fsck(self, *, repair: bool = False) -> FsckReport:
        """Check every row."""
        return self._whole().fsck(repair=repair)

    def snapshot(self, name: str) -> SnapshotReport:
        """Make a snapshot of that name where the server has them."""
        queue = self._whole()
        if self._snapshots is None:
            raise UnsupportedByEngine("this server makes no snapshots")
        return self._snapshots.take(queue, name)

    def _whole(self) -> Queue:
        self.principal.check(Permission.ADMIN, None)
        return self._queue


class DeskTransaction:
    """A `Transaction` of one principal. Raises PermissionDenied where the verb is gathered; then nothing is done."""

    def __init__(self, gathered: Transaction, principal: Principal) -> None:
        self._gathered = gathered
        self._principal = principal

    @property
    def jobs(self) -> list[JobRecord]:
        """The jobs as they are afterwards."""
        return self._gathered.jobs

    def complete(self, lease: Held, **how: Any) -> None:
        """Finish a job."""
        self._gathered.complete(own_lease(self._principal, lease), **how)

    def fail(self, lease: Held, error: str, **how: Any) -> None:
        """Count a failed attempt."""
        self._gathered.fail(own_lease(self._principal, lease), error, **how)

    def release(self, lease: Held, **how: Any) -> None:
        """Give a job back unspent."""
        self._gathered.release(own_lease(self._principal, lease), **how)

    def checkpoint(self, lease: Held, continuation: bytes, **how: Any) -> None:
        """Keep a continuation, and extend the lease."""
        self._gathered.checkpoint(own_lease(self._principal, lease), continuation, **how)

    def retry(self, scope: Scope, job_id: UUID, *, actor: str | None = None) -> None:
        """Put a dead job back to Pending."""
        self._principal.check(Permission.WRITE, scope)
        self._gathered.retry(scope, job_id, actor=self._principal.actor(actor))

    def cancel(self, scope: Scope, job_id: UUID, reason: str = "", *, actor: str | None = None) -> None:
        """End a pending or leased job."""
        self._principal.check(Permission.WRITE, scope)
        self._gathered.cancel(scope, job_id, reason, actor=self._principal.actor(actor))

    def enqueue_many(self, scope: Scope, jobs: Iterable[JobSpec]) -> None:
        """Store jobs."""
        self._principal.check(Permission.ENQUEUE, scope)
        self._gathered.enqueue_many(scope, jobs)

    def put(self, family: str, key: bytes, value: bytes | None) -> None:
        """Set the value of a row of the program's own; None removes it."""
        self._principal.check(Permission.WRITE, None)
        if value is None:
            self._gathered.delete(family, key)
        else:
            self._gathered.put(family, key, value)
