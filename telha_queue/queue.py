"""The queue as its users see it: check the arguments, fill in defaults, read the clock, call one engine verb.

Every call reaches the jobs through `self._engine` and nothing else: that attribute is the one place where metrics or
tracing wrap themselves around the verbs.

A queue's life: what it is built of, how it is opened and closed, and what runs beside it.

What a queue tells of its jobs, and what keeps the whole of it well. Changes no job.

Pausing: whole scopes and kinds of which nothing is leased until they are resumed. See docs/guides/bulk.md.

What is asked of a job by whoever runs the program: by its id, whoever holds it. See docs/guides/jobs.md.

What becomes of jobs that have ended: the archive, and their removal. See docs/guides/archive.md.

What a queue does in one write for several verbs at once: transactions, and chains, which are made of them.
"""

from __future__ import annotations

import os
from collections.abc import Iterable
from itertools import islice
from typing import TYPE_CHECKING, Self
from uuid import UUID

from telha_queue import _arguments as check
from telha_queue._arguments import Failures, enqueue_the_good, failures_of, gate_us, listed, listed_specs, told
from telha_queue._clock import Clock, ForkedClock, GuardedClock
from telha_queue._facade import QueueBase, new_jobs, scope_key, token, tokens, worker
from telha_queue._process import unwatch, watch
from telha_queue._waiting import MAX_TICKET, Wanted, ended_within, lease_within, looked_at, ready_ticket, wait_ready
from telha_queue.config import MAX_BATCH_JOBS, MAX_KIND_BYTES, QueueConfig
from telha_queue.engines.interface import Committed, Engine, JobRecords, Outcomes, Token
from telha_queue.errors import InvalidArgument, InvalidType, StorageError, StoreClosed
from telha_queue.job import ID_BYTES, JobRecord, JobSpec, JobState, KindArgument, Lease, ReapReport
from telha_queue.reports import MAX_ACTOR_BYTES, MAX_PAUSES, Pause
from telha_queue.scope import Scope, scope_as_stored

if TYPE_CHECKING:
    import os

    from telha_queue.bulk import BulkReport, JobFilter
    from telha_queue.data import Data
    from telha_queue.engines.interface import Outcomes
    from telha_queue.job import JobRecord, Lease, ReapReport, Recovered
    from telha_queue.keeper import LeaseKeeper
    from telha_queue.reaper import Reaper
    from telha_queue.reports import Changes, FsckReport, SnapshotReport
    from telha_queue.transaction import Transaction, Work


class OpenQueue(QueueBase):
    """What a `Queue` is besides its verbs."""

    if TYPE_CHECKING:

        def reap_expired(self, now_us: int | None = None) -> ReapReport:
            """One of the verbs: what the reaper runs."""

        def extend_many(self, leases: Iterable[JobRecord | Lease]) -> Outcomes:
            """Another: what a keeper without a native thread calls."""

    def __init__(self, engine: Engine, config: QueueConfig | None = None, clock: Clock | None = None) -> None:
        """Wrap an engine that is already open; most programs use `Queue.open`."""
        from threading import RLock  # only who opens a queue pays for it

        check.wiring(engine, config, clock)
        self._engine = engine
        self._config = config if config is not None else QueueConfig()
        self._now_us = GuardedClock(clock, start_us=engine.last_seen_us())
        self._max_payload_bytes = self._config.max_payload_bytes
        self._lease_ttl_us = round(self._config.lease_ttl_secs * 1_000_000)
        self._named = set()
        self._reaper: Reaper | None = None
        self._reaper_lock = RLock()  # a signal handler may close the queue while its thread is at it
        self._keepers: set[LeaseKeeper] = set()
        self._clock = clock
        self._is_closed = False
        subscribe = getattr(clock, "subscribe", None)
        if subscribe is not None:
            subscribe(engine.wake)
        watch(self)

    @classmethod
    def open(
        cls,
        path: str | os.PathLike[str],
        config: QueueConfig | None = None,
        clock: Clock | None = None,
        *,
        create: bool = True,
        recover: str | None = None,
    ) -> Self:
        """Open the queue in a directory, creating both when they are missing and `create` is true.

        Without a config, defaults and TELHA_JOBS_* variables apply. Raises StoreLocked when another owner has the
        directory open, InvalidPath when it cannot be a queue, ConfigError, and CorruptionError when something is gone
        that was on disk. `recover="point_in_time"` opens it nevertheless, with what is left, and `recovered` tells.
        """
        from telha_queue.engines.rocks import RocksEngine  # the import that loads RocksDB

        check.wiring(None, config, clock)  # before a directory is made and owned
        recovers = check.recover(recover)
        settings = QueueConfig.from_env() if config is None else config
        return cls(RocksEngine.open(path, settings, create=create, recovers=recovers), settings, clock)

    @property
    def config(self) -> QueueConfig:
        """The settings this queue was opened with."""
        return self._config

    @property
    def recovered(self) -> Recovered | None:
        """What was missing when this queue was opened with `recover`; None when nothing was."""
        return self._engine.recovered

    @property
    def failure(self) -> str | None:
        """Why this queue takes no writes now, as every `StorageError` of a write says; None while it takes them.

        That is the first write that failed, or the latest `reopen` that did. It is None again once the store is opened
        anew, by `reopen` or by the queue itself at a later write.
        """
        return self._engine.failure

    def flush(self) -> None:
        """Return when everything acknowledged so far is on disk: at once with durability "sync"."""
        self._engine.flush()

    def reopen(self) -> None:
        """Open the store beneath again, when writes have failed and the cause is gone.

        The directory stays owned; other calls wait meanwhile. The queue tries this by itself, at most once a second,
        when something is to be written. Raises StorageError when the store still takes no writes; reads go on then.
        """
        self._engine.reopen()

    def start_reaper(self) -> Reaper:
        """Run `reap_expired` every `reaper_interval_secs` in a thread until the queue is closed.

        Calling it again returns the reaper that runs.
        """
        from telha_queue.reaper import Reaper  # and with it logging, which takes long to import

        started = Reaper(self, self._config.reaper_interval_secs)
        with self._reaper_lock:
            if self._reaper is not None:
                return self._reaper
            self._reaper = started
            try:
                started.start()
            except BaseException:  # there may be no room for another thread
                self._reaper = None
                raise
            return started

    def keeper(self) -> LeaseKeeper:
        """Make what renews leases by itself while their holders work: see `LeaseKeeper`. Closed with the queue.

        Each call makes another one, with a thread of its own; a program needs one. On disk and with the system's clock
        that is a native thread: a handler that keeps the interpreter to itself does not keep it from its work.
        """
        from telha_queue.keeper import LeaseKeeper, renewals_of  # few programs need it

        self._now_us()  # says it when this is a forked child
        with self._reaper_lock:
            if self._is_closed:
                raise StoreClosed
            renewals = renewals_of(self._engine, self._clock, self._now_us, self.extend_many, self._lease_ttl_us)
            keeper = LeaseKeeper(renewals, self._keepers.discard)
            self._keepers.add(keeper)
            return keeper

    def close(self) -> None:
        """Wake waiters, wait for calls under way, stop reaper and keepers, release the directory.

        Again: does nothing.
        """
        with self._reaper_lock:
            reaper, self._reaper = self._reaper, None
            keepers, self._is_closed = tuple(self._keepers), True
        for keeper in keepers:
            keeper.close()
        if reaper is not None:
            reaper.stop()
        self._engine.close()
        unwatch(self)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: object, *error: object) -> None:
        try:
            self.close()
        except StorageError:
            if kind is None:  # else the block's own error is the one that tells what went wrong
                raise

    def _take_to_disk(self) -> None:
        """What a call that wants it does after its write; with durability "sync" the write was on disk already."""
        if self._config.durability == "sync":
            return
        try:
            self._engine.flush()
        except StorageError as error:
            error.outcome = "unknown"  # the write was made; whether it stays is not known
            raise

    def _keep_name(self, key: bytes, name: str) -> None:
        """Have the store know a name before the first job that this queue enqueues with it."""
        self._engine.name_scope(key, name)
        self._named.add(key)

    def _abandon(self) -> None:
        """In a forked child: refuse every call, and touch no lock that a thread of the parent may hold."""
        self._now_us = ForkedClock()
        self._reaper_lock = type(self._reaper_lock)()
        self._reaper = None
        for keeper in tuple(self._keepers):
            keeper.abandon()


MAX_LIST = 1000
MAX_CHANGE_NUMBER = 2**63 - 1

Scopes = list[Scope]  # the verb `list` hides the class inside a queue


class ReadableQueue(OpenQueue):
    """The verbs of a `Queue` that change no job."""

    def get(self, scope: Scope, job_id: UUID) -> JobRecord:
        """The job of that id in that scope; JobNotFound for an unknown id and for one of another scope alike."""
        return self._engine.get(scope_key(scope), check.uuid_bytes(job_id))

    def find(self, job_id: UUID) -> JobRecord:
        """The job of that id in whatever scope. For operators: a tenant's request goes through `get`."""
        return self._engine.find(check.uuid_bytes(job_id))

    def find_leased_any(self, job_id: UUID) -> JobRecord | None:
        """The job of that id in whatever scope if it is leased now, else None."""
        record = self._engine.find(check.uuid_bytes(job_id))
        return record if record.state == JobState.LEASED else None

    def list(
        self,
        scope: Scope | None = None,
        *,
        state: JobState | None = None,
        kinds: KindArgument = None,
        limit: int = 100,
        after: JobRecord | bytes | None = None,
        archived: bool = False,
    ) -> JobRecords:
        """Up to `limit` (1 to 1,000) jobs in the order scope, state, priority, created_at; with `archived` those only.

        Pass the last record of one page, or its `key`, as `after` to get the next. A job that changes state between two
        pages may be seen twice or not at all.
        """
        return self._engine.list(
            None if scope is None else scope_key(scope),
            check.state(state),
            check.kind_filter(kinds),
            check.whole("limit", limit, 1, MAX_LIST),
            check.page_key(after),
            check.flag("archived", archived),
        )

    def dependents(
        self, scope: Scope, job_id: UUID, *, limit: int = 100, after: JobRecord | bytes | None = None
    ) -> JobRecords:
        """The jobs that have this one in their `depends_on`, in the order of their ids: up to `limit` (1 to 1,000).

        Whether one still waits for it is in its `waits_for`. Pass the last one of a page, or its `key`, as `after` to
        get the next.
        """
        key, known, behind = scope_key(scope), check.uuid_bytes(job_id), check.page_key(after)
        most = check.whole("limit", limit, 1, MAX_LIST)
        return self._engine.dependents(key, known, most, None if behind is None else behind[-ID_BYTES:])

    def data(self, family: str) -> Data:
        """A family of the program's own rows, to be read; `transaction` writes them. See `Data`."""
        from telha_queue.data import Data  # few programs need it

        return Data(family, self._engine)

    def counts(self, scope: Scope | None = None, kinds: KindArgument = None) -> dict[JobState, int]:
        """Exact number of live jobs in each state, in one scope or in all, at one moment; no archived ones.

        `kinds` as for a lease: a prefix, an `Exact` kind, or several. From memory, so it may be asked in a loop; after
        a crash the first call reads every job once. docs/guides/counts.md says what it costs. A job's row that does not
        decode counts while no kind is asked for.
        """
        return self._engine.counts(None if scope is None else scope_key(scope), check.kind_filter(kinds))

    def counts_by_kind(self, scope: Scope | None = None) -> dict[str, dict[JobState, int]]:
        """The same for each kind that has jobs, in order; "" stands for rows that do not decode."""
        return self._engine.counts_by_kind(None if scope is None else scope_key(scope))

    def oldest_ready(self, scope: Scope | None = None, kinds: KindArgument = None) -> int | None:
        """Since when the job has been ready that has been for longest, in µs since 1970; None when no job is ready.

        A job is ready from its `created_at` or, if that is later, its `not_before` on: after a retry that is the end
        of its backoff. What a lease would not take now does not count, so no job that is paused. Costs the same
        however many jobs there are, once the first call has read what stands in front: docs/guides/counts.md.
        """
        key, wanted = None if scope is None else scope_key(scope), check.kind_filter(kinds)
        return self._engine.oldest_ready(key, wanted, self._now_us())

    def changes(self, after: int = 0, *, limit: int = 1000, scope: Scope | None = None) -> Changes:
        """The changes of jobs behind number `after`, oldest first: up to `limit` (1 to 1000), of one scope or all.

        Give `.after` to the next call; `.lag` tells how much there is behind it. The page may be empty though there is
        more, when many changes of other scopes stand in front. Numbers are durable: what is told is on disk, and told
        again after a crash under the same number. Raises ChangesLost when changes in between are gone, never leaving
        them out; ChangesNotKept until `keep_changes` was called. Heartbeats are no changes.
        """
        key = None if scope is None else scope_key(scope)
        behind = check.whole("after", after, 0, MAX_CHANGE_NUMBER)
        return self._engine.changes(key, behind, check.whole("limit", limit, 1, MAX_LIST))

    def scopes(self) -> Scopes:
        """The scopes that have jobs, the system first; each with its name, if a job was enqueued to it by name."""
        return [scope_as_stored(key, name) for key, name in self._engine.scopes()]

    def known_scope(self, scope: Scope) -> Scope:
        """The same scope, with its name if a job was enqueued to it by name."""
        return self._engine.scope_of(scope_key(scope))

    def ready_ticket(self, scope: Scope | None) -> int:
        """A number to take before a look at what is ready, for `wait_ready`; a scope of None is any scope."""
        return ready_ticket(None if scope is None else scope_key(scope), self._engine, self._now_us)

    def wait_ready(self, scope: Scope | None, kinds: KindArgument, ticket: int, wait_secs: float) -> None:
        """Sleep until a job of the scope and kinds may have become ready since the ticket was taken.

        Returns at once when that has happened already, so that nothing is missed by whoever takes a ticket, looks,
        and waits, in a loop; at the latest when a gate opens, `wake` is called, or the time is over; and now and then
        for nothing. Raises StoreClosed when the queue is closed meanwhile. Ctrl-C ends the wait within 50 ms.
        """
        key = None if scope is None else scope_key(scope)
        wanted, wait_us = check.kind_filter(kinds), check.span_us("wait_secs", wait_secs)
        wait_ready(key, wanted, check.whole("ticket", ticket, 0, MAX_TICKET), wait_us, self._engine, self._now_us)

    def next_due(self, scope: Scope | None, kinds: KindArgument, ticket: int) -> int | None:
        """When the first gate opens, in µs, of those that were closed when the ticket was taken; None without one."""
        key, wanted = None if scope is None else scope_key(scope), check.kind_filter(kinds)
        return self._engine.next_due_us(key, wanted, looked_at(check.whole("ticket", ticket, 0, MAX_TICKET)))

    def wait(self, scope: Scope, job_id: UUID, timeout_secs: float) -> JobRecord:
        """Sleep until the job is completed or dead, and return it: a dead one too, so look at its `state`.

        Raises NotEnded, with the state in which it was last seen, when the time is over; a timeout of 0 looks once.
        JobNotFound for an unknown id and for one of another scope; StoreClosed when the queue is closed meanwhile.
        Ctrl-C ends the wait within 50 ms. A dead job that is retried before this has seen it is waited for again.
        """
        key, id_bytes = scope_key(scope), check.uuid_bytes(job_id)
        return ended_within(check.span_us("timeout_secs", timeout_secs), key, id_bytes, self._engine)

    def now_us(self) -> int:
        """The time by this queue's clock, in microseconds: never earlier than it was."""
        return self._now_us()

    def last_seen_us(self) -> int:
        """The latest time that the stored jobs bear witness to, in microseconds; 0 when there was none."""
        self._now_us()  # says it when this is a forked child
        if self._is_closed:
            raise StoreClosed
        return self._engine.last_seen_us()

    def wake(self) -> None:
        """Make everybody who waits in this queue look again. Does nothing when it is closed."""
        self._engine.wake()

    def fsck(self, *, repair: bool = False) -> FsckReport:
        """Check every row against those that belong to it, as of one moment; reads all of the store.

        With `repair`, side rows are rebuilt from jobs, and rows that provably belong to no job are removed. No job's
        row is changed or removed, whatever its state. Others may go on using the queue meanwhile. When it is opened
        again, the check begins anew, at most 8 times; then StorageError.
        """
        return self._engine.fsck(check.flag("repair", repair))

    def snapshot(self, directory: str | os.PathLike[str]) -> SnapshotReport:
        """Make a directory that holds the whole queue as of one moment, while others go on using it.

        It is there, fsynced, when the call returns, and not at all when it raises: InvalidPath for a path at which
        something is, or inside of the queue; StorageError. `telha_queue.restore` makes a queue of it, if it is whole.
        """
        return self._engine.snapshot(directory)


_PausedKey = tuple[bytes | None, str | None]


class PausableQueue(ReadableQueue):
    """The verbs of a `Queue` that hold back jobs without changing any."""

    def pause(self, scope: Scope | None = None, kind: str | None = None, *, actor: str = "") -> None:
        """Lease no job of a scope, of a whole kind in every scope, or with both given of that kind in that scope.

        A lease call that begins after this has returned gets none of them, after a restart too. What is leased runs on,
        and may be extended and ended. Pausing what is paused changes nothing. `actor`, up to 128 bytes, is kept beside
        it. InvalidArgument when 4,096 are paused.
        """
        key = _paused_key(scope, kind)
        told = actor if type(actor) is str and not actor else check.name("actor", actor, MAX_ACTOR_BYTES)
        now_us = self._now_us()
        if scope is not None and scope.name is not None and scope.key not in self._named:
            self._keep_name(scope.key, scope.name)
        if not self._engine.pause(*key, told, now_us):
            raise InvalidArgument(f"{MAX_PAUSES} scopes and kinds are paused, and no more can be: resume some first")

    def resume(self, scope: Scope | None = None, kind: str | None = None) -> bool:
        """End what `pause` with the same scope and kind has begun; whether there was such a pause.

        Its jobs have their old places in line, and those who wait for one are woken.
        """
        return self._engine.resume(*_paused_key(scope, kind), self._now_us())

    def paused(self) -> list[Pause]:
        """Everything that is paused, kinds in every scope first."""
        self._now_us()  # says it when this is a forked child
        return self._engine.paused()


def _paused_key(scope: Scope | None, kind: str | None) -> _PausedKey:
    if scope is None and kind is None:
        raise InvalidArgument("give a scope, a kind, or both: a queue is not paused as a whole")
    key = None if scope is None else scope_key(scope)
    return key, None if kind is None else check.name("kind", kind, MAX_KIND_BYTES)


MIN_KEPT_CHANGES = 1000
MAX_KEPT_CHANGES = 2**32


class OperableQueue(PausableQueue):
    """The verbs of a `Queue` that change a job and need no lease."""

    def retry(self, scope: Scope, job_id: UUID, *, actor: str = "") -> JobRecord:
        """Put a dead job back to Pending, its attempts at 0. Raises InvalidTransition for any other state.

        One that has expired since expires no more. Raises UniqueConflict while another job holds its unique key.
        `actor`, who asks for it, is kept in the trail.
        """
        told = check.told_by(actor) if actor else None
        return self._engine.retry(scope_key(scope), check.uuid_bytes(job_id), told, self._now_us())

    def cancel(self, scope: Scope, job_id: UUID, reason: str = "", *, actor: str = "") -> JobRecord:
        """End a pending or leased job at once: it is dead, its `dead_reason` "cancelled". `retry` puts it back.

        Of a leased job the lease ends too: whatever its holder calls next raises LeaseConflict, and a worker's handler
        learns of it by its `job.lost`. Raises InvalidTransition for a job that is completed or dead. `reason` is kept
        in the trail, cut to 4 KiB, and so is `actor`, who asks for it.
        """
        why = check.told_by(actor, reason) if actor else check.error_text(reason, "reason") or None
        return self._engine.cancel(scope_key(scope), check.uuid_bytes(job_id), why, self._now_us())

    def reschedule(
        self,
        scope: Scope,
        job_id: UUID,
        *,
        priority: int | None = None,
        not_before: int | None = None,
        delay_secs: float | None = None,
    ) -> JobRecord:
        """Give a pending job another priority, or another time before which it is not leased, or both.

        A `delay_secs` of 0 makes it due now. The job then stands as if it had been enqueued with that priority, by its
        old `created_at`. Raises InvalidTransition for a job that is not pending.
        """
        now_us = self._now_us()
        gate = gate_us(not_before, delay_secs, now_us)
        if gate is None and priority is None:
            raise InvalidArgument("give priority, not_before or delay_secs: nothing would change")
        told = []
        if priority is not None:
            told.append(f"priority {check.whole('priority', priority, 0, 255)}")
        if gate is not None:
            told.append(f"due in {_seconds(gate - now_us)}" if gate > now_us else "due now")
            gate = gate if gate > now_us else 0
        return self._engine.reschedule(
            scope_key(scope), check.uuid_bytes(job_id), priority, gate, ", ".join(told), now_us
        )

    def reap_expired(self, now_us: int | None = None) -> ReapReport:
        """Take back every lease whose deadline, `lease_grace_secs` included, has passed; one pass of the reaper.

        Then bury the pending jobs that have expired, and archive and purge finished ones: the report counts them.

        A `now_us` later than the queue's clock moves that clock on, for good: no job is ever given an earlier time
        again. It is at most ten years ahead. An earlier one counts as now.
        """
        at_us = self._now_us()
        if now_us is not None:
            at_us = self._now_us.advance_to(check.moment_us("now_us", now_us, at_us))
        return self._engine.reap_expired(at_us)

    def keep_changes(self, kept: int = 1_000_000) -> int:
        """Keep at least the newest `kept` changes for `changes` to tell, at most a quarter more; 0 drops them all.

        1,000 to 2^32 of them, each some 100 bytes on disk; every write of a job takes one more row. It is a property of
        the queue, which outlives this process. Returns the number to begin after: all that had changed by then can be
        read from the jobs, and what changes later is in the feed. Calling it again changes how many are kept.
        """
        return self._engine.keep_changes(check.whole("kept", kept, MIN_KEPT_CHANGES if kept else 0, MAX_KEPT_CHANGES))

    def operate_many(self, action: str, jobs: Iterable[JobRecord], *, actor: str = "", reason: str = "") -> JobRecords:
        """Do what `bulk` does to up to 1,000 jobs that were listed, in one write; returns those that were changed.

        One that has moved since it was seen is left as it is.
        """
        now_us = self._now_us()
        from telha_queue.bulk import action_of  # few programs need it

        seen: dict[bytes, JobRecord] = {}
        for job in listed("jobs", jobs):
            if type(job) is not JobRecord:
                raise InvalidType(f"a job that was listed is a JobRecord, not {type(job).__name__}")
            seen[job.key] = job
        told = check.told_by(actor, reason) if actor else check.error_text(reason, "reason") or None
        return action_of(action).apply(self._engine, [*seen.values()], told, now_us)

    def bulk(
        self,
        action: str,
        which: JobFilter,
        *,
        actor: str,
        reason: str = "",
        dry_run: bool = False,
        limit: int | None = None,
        per_second: float | None = None,
        after: str | None = None,
    ) -> BulkReport:
        """Do the same to every live job that a `JobFilter` lets through.

        "retry" is for dead ones, "cancel" for those that have not ended, "archive" and "purge" for those that have.

        In writes of up to 1,000 jobs, each whole; jobs that come meanwhile are left alone. `actor` (1 to 128 bytes) and
        `reason` are kept in the trail of each. A `dry_run` looks and changes nothing. Stops after `limit` jobs; the
        report's `after` then goes on behind them, in another process too. At most `per_second` jobs a second, by the
        queue's clock. When an error ends it, what is done is done: the same call again does the rest.
        """
        self._now_us()  # says it when this is a forked child, before anything is imported there
        from telha_queue.bulk import Bulk  # few programs need it

        check.flag("dry_run", dry_run)
        bulk = Bulk(self._engine, self._now_us, action, which, after)
        return bulk.run(check.told_by(actor, reason), dry_run, limit, per_second)


def _seconds(us: int) -> str:
    return f"{us / 1_000_000:.3f}".rstrip("0").rstrip(".") + " s"


class RetainingQueue(OpenQueue):
    """The verbs of a `Queue` on jobs that have ended."""

    def archive(self, scope: Scope, job_ids: Iterable[UUID], *, actor: str = "") -> Outcomes:
        """Move up to 1,000 finished jobs into the archive, in one write; a JobRecord or an error for each.

        An archived job is found by its id and by its idempotency key as before, and `retry` brings a dead one back. The
        error is an InvalidTransition for a job that is pending or leased, a JobNotFound, or a CorruptRecord. A job that
        is archived already stays so. `actor`, who asks for it, is kept in the trails.
        """
        told = check.told_by(actor) if actor else None
        return self._engine.archive_many(scope_key(scope), _ids(job_ids), told, self._now_us())

    def purge(self, scope: Scope, job_ids: Iterable[UUID]) -> Outcomes:
        """Remove up to 1,000 finished jobs for good, archived or not, in one write; what `archive` returns for each.

        With a job go its payload, its result and its idempotency key, which is free again. The record is as the job
        was; a payload or a result that stood in a row of its own cannot be read from it any more.
        """
        return self._engine.purge_many(scope_key(scope), _ids(job_ids))

    def archived_estimate(self) -> int:
        """About how many jobs are in the archive. On disk an estimate of RocksDB's, which costs nothing."""
        return self._engine.archived_estimate()


def _ids(job_ids: Iterable[UUID]) -> list[bytes]:
    if isinstance(job_ids, (str, bytes)) or not isinstance(job_ids, Iterable):
        raise InvalidType(f"job_ids is an iterable of uuid.UUID, not {type(job_ids).__name__}")
    ids = [check.uuid_bytes(job_id) for job_id in islice(job_ids, MAX_BATCH_JOBS + 1)]
    if len(ids) > MAX_BATCH_JOBS:
        raise InvalidArgument(f"more than {MAX_BATCH_JOBS} jobs in one call")
    return ids


MAX_SUCCESSORS = MAX_BATCH_JOBS - 1
"""Their write also finishes the job that they follow."""


class ChainingQueue(OperableQueue):
    """The verbs of a `Queue` that gather others."""

    def transaction(self, *, durability: str | None = None) -> Transaction:
        """Gather verbs on jobs, and rows of the program's own, and commit them as one write: see `Transaction`.

        `with queue.transaction() as tx:` commits at the end of the block, with the leases checked then. Raises
        LeaseConflict, JobNotFound or InvalidTransition there when one verb is refused; nothing is done then.
        """
        self._now_us()  # says it when this is a forked child, before anything is imported there
        from telha_queue.transaction import Transaction  # few programs need it

        to_disk = durability is not None and check.stronger(durability)
        return Transaction(lambda work: self._commit(work, to_disk), self._now_us, self._max_payload_bytes)

    def _commit(self, work: Work, to_disk: bool) -> Committed:
        for scope in work.groups:
            if scope.key not in self._named and scope.name is not None:
                self._keep_name(scope.key, scope.name)
        done = self._engine.transact(work.changes, work.engine_groups(), work.puts, self._now_us())
        if to_disk:
            self._take_to_disk()
        return done

    def enqueue_chained(
        self,
        lease: JobRecord | Lease,
        jobs: Iterable[JobSpec],
        *,
        result: bytes | None = None,
        late: str = "refuse",
        durability: str | None = None,
    ) -> JobRecords:
        """Finish a job and store its successors, up to 999, in its scope, in one write; returns the successors.

        They are there if and only if the first is completed. Raises LeaseConflict when the lease is lost.
        """
        following = listed_specs("jobs", jobs, MAX_SUCCESSORS)
        return self._chain(lease, result, late, following, durability)[1:]

    def _chain(
        self,
        lease: JobRecord | Lease,
        result: bytes | None,
        late: str,
        then: list[JobSpec],
        durability: str | None,
    ) -> JobRecords:
        """The finished job and its successors."""
        with self.transaction(durability=durability) as tx:
            tx.complete(lease, result=result, late=late)
            tx.enqueue_many(lease.scope, then)
        return tx.jobs


MAX_LEASE_BYTES = 2**40
"""More than a batch can have: no bound."""

Leases = Iterable[JobRecord | Lease]


class Queue(ChainingQueue, RetainingQueue):
    """A durable queue in one directory. Safe to use from many threads; one process owns a directory at a time.

    Times are microseconds since the Unix epoch, spans are seconds. Verbs that change a job return it as it is after
    the change, and are on disk, as `QueueConfig.durability` says, when they return. All raise InvalidArgument for an
    argument outside its range, StoreClosed after close() and StorageError when the disk fails. A StorageError with
    outcome "unknown" leaves it open whether the change was made.

    Verbs on many jobs take up to 1,000, write once, and return one outcome each, in order: the JobRecord, or the error
    that this one met, which is returned and not raised, and harms no other. With `atomic=True` the first such error is
    raised and nothing is changed.

    `durability="sync"`, where a verb has it, has this call on disk when it returns, on a queue in mode "group" or "os"
    too. A StorageError has outcome "unknown" then: the change may have been made and not be on disk.
    """

    def enqueue_many(
        self, scope: Scope, jobs: Iterable[JobSpec], *, atomic: bool = False, durability: str | None = None
    ) -> Outcomes:
        """Store up to 1,000 jobs, and 16 MiB of payload, in one write; a JobRecord or an InvalidArgument for each.

        With `atomic=True` a job may have the JobSpecs of earlier ones of the list in its `depends_on`.
        Look at the outcomes, or give `atomic=True`: a job that was refused is not stored, and only its outcome says so.
        A key that is taken, in the store or earlier in the list, yields the job that has it, or what `enqueue` raises.
        """
        to_disk = durability is not None and check.stronger(durability)
        key = scope_key(scope)
        now_us = self._now_us()
        checked = new_jobs(jobs, self._max_payload_bytes, now_us, check.flag("atomic", atomic))
        if checked and key not in self._named and scope.name is not None:
            self._keep_name(key, scope.name)
        outcomes = enqueue_the_good(self._engine, key, checked, atomic, now_us)
        if to_disk:
            self._take_to_disk()
        return outcomes

    # Lease

    def lease_many(
        self,
        scope: Scope | None,
        n: int,
        kinds: KindArgument = None,
        *,
        worker_id: str,
        lease_ttl_secs: float | None = None,
        wait_secs: float = 0,
        max_bytes: int | None = None,
    ) -> JobRecords:
        """Lease up to `n` jobs (1 to 1,000) in one write, in order; a scope of None is any scope.

        Stops before the payloads come to more than `max_bytes` together, but not before it has one job. Waits, if
        asked to, for the first one only.
        """
        check.whole("n", n, 1, MAX_BATCH_JOBS)
        most = MAX_LEASE_BYTES if max_bytes is None else check.whole("max_bytes", max_bytes, 0, MAX_LEASE_BYTES)
        key = None if scope is None else scope_key(scope)
        return self._lease(key, n, most, kinds, worker_id, lease_ttl_secs, wait_secs)

    def complete_and_lease(
        self,
        lease: JobRecord | Lease,
        kinds: KindArgument = None,
        *,
        lease_ttl_secs: float | None = None,
        wait_secs: float = 0,
    ) -> JobRecord | None:
        """Finish a job and lease the next of its scope for the same worker, in one write; for worker loops.

        Raises LeaseConflict when the lease is lost; nothing is leased then. If no job is ready the first is finished,
        and with `wait_secs` the next is waited for as `lease_next` does. Once the first is finished no StorageError is
        raised: the wait ends, if the queue is closed or the disk fails, as if nothing were ready.
        """
        held, wanted, ttl_us = token(lease), check.kind_filter(kinds), self._ttl_us(lease_ttl_secs)
        wait_us = check.span_us("wait_secs", wait_secs)
        record = self._engine.complete_and_lease(held, wanted, ttl_us, self._now_us())
        if record is not None or wait_us == 0:
            return record
        following = Wanted(held.scope, 1, MAX_LEASE_BYTES, wanted, held.worker_id, ttl_us)
        try:
            leased = lease_within(wait_us, following, self._engine, self._now_us)
        except StorageError:  # the caller must learn that the first is finished; the next call meets the cause
            return None
        return leased[0] if leased else None

    def extend(self, lease: JobRecord | Lease, *, lease_ttl_secs: float | None = None) -> JobRecord:
        """Heartbeat: move the deadline to now + ttl, never earlier than it is. Raises LeaseConflict when lost.

        Without a ttl of its own it extends by the one that the lease was taken for.
        """
        return self._engine.extend(token(lease), check.heartbeat_us(lease_ttl_secs), self._now_us())

    def extend_any(
        self, job_id: UUID, worker_id: str, lease_generation: int, *, lease_ttl_secs: float | None = None
    ) -> JobRecord:
        """Heartbeat for a holder that knows the job's id but not its scope."""
        held = Token(None, *check.holder(job_id, worker_id, lease_generation))
        return self._engine.extend(held, check.heartbeat_us(lease_ttl_secs), self._now_us())

    def extend_many(self, leases: Leases, *, lease_ttl_secs: float | None = None, atomic: bool = False) -> Outcomes:
        """Heartbeat for up to 1,000 leases in one write; a JobRecord, LeaseConflict or JobNotFound for each."""
        check.flag("atomic", atomic)
        held, ttl_us = tokens(leases), check.heartbeat_us(lease_ttl_secs)
        return self._engine.extend_many(held, ttl_us, atomic, self._now_us()) if held else []

    def checkpoint(
        self,
        lease: JobRecord | Lease,
        continuation: bytes,
        *,
        durable: bool = False,
        lease_ttl_secs: float | None = None,
    ) -> JobRecord:
        """Keep a continuation for as long as this lease lasts, and extend the lease in the same write.

        A `durable` one has a place of its own, `durable_continuation`, and is there for every later lease, however
        this one ends, until the job is completed.
        """
        kept = check.continuation(continuation, self._max_payload_bytes)
        is_durable, ttl_us = check.flag("durable", durable), check.heartbeat_us(lease_ttl_secs)
        return self._engine.checkpoint(token(lease), kept, is_durable, ttl_us, self._now_us())

    def progress(
        self,
        lease: JobRecord | Lease,
        fraction: float,
        text: str | None = None,
        *,
        lease_ttl_secs: float | None = None,
    ) -> JobRecord:
        """Say how much of the work is done, from 0 to 1, and in at most 4 KiB of text; also a heartbeat.

        Kept to the millionth until the job is leased again, and in place of what was said before.
        """
        millionths, line = told(fraction, text)
        ttl_us = check.heartbeat_us(lease_ttl_secs)
        return self._engine.progress(token(lease), millionths, line, ttl_us, self._now_us())

    def stats(self, lease: JobRecord | Lease, detail: str) -> JobRecord:
        """Add a line, at most 4 KiB, to the job's trail."""
        return self._engine.stats(token(lease), check.detail(detail), self._now_us())

    def complete_many(
        self, leases: Leases, *, late: str = "refuse", atomic: bool = False, durability: str | None = None
    ) -> Outcomes:
        """Finish up to 1,000 jobs in one write; a JobRecord, LeaseConflict or JobNotFound for each."""
        to_disk = durability is not None and check.stronger(durability)
        check.flag("atomic", atomic)
        held, accept_late = tokens(leases), check.late(late)
        outcomes = self._engine.complete_many(held, accept_late, atomic, self._now_us()) if held else []
        if to_disk:
            self._take_to_disk()
        return outcomes

    def fail(
        self,
        lease: JobRecord | Lease,
        error: str,
        *,
        retryable: bool = True,
        delay_secs: float | None = None,
        cause: str = "error",
    ) -> JobRecord:
        """Count a failed attempt. The job waits out its backoff, or is dead: look at the returned state.

        It is dead when it is not retryable or when its attempts are used up. `error` is kept in the trail, cut to
        4 KiB. `delay_secs` takes the place of the backoff; 0 is due at once. A `cause` of "timeout" is the dead_reason
        of a job that is dead by this; one of "crash" counts a crash too, as if the reaper had ended the lease.
        """
        lost = check.loss(error, retryable, delay_secs, cause)
        return self._engine.fail(token(lease), lost, self._now_us())

    def fail_many(self, failures: Failures, *, retryable: bool = True, atomic: bool = False) -> Outcomes:
        """Count a failed attempt of up to 1,000 jobs, each a `Failure` or a pair of lease and error, in one write.

        `retryable` is for the pairs. A JobRecord, LeaseConflict or JobNotFound for each.
        """
        check.flag("retryable", retryable)
        check.flag("atomic", atomic)
        held, losses = failures_of(failures, retryable)
        return self._engine.fail_many(held, losses, atomic, self._now_us()) if held else []

    def release(self, lease: JobRecord | Lease, *, delay_secs: float = 0) -> JobRecord:
        """Give the job back unspent, to snooze it: no attempt is counted, and it is due after the delay."""
        return self._engine.release(token(lease), check.span_us("delay_secs", delay_secs), self._now_us())

    def _lease(
        self,
        scope: bytes | None,
        n: int,
        max_bytes: int,
        kinds: KindArgument,
        worker_id: str,
        ttl_secs: float | None,
        wait_secs: float,
    ) -> JobRecords:
        wanted = Wanted(scope, n, max_bytes, check.kind_filter(kinds), worker(worker_id), self._ttl_us(ttl_secs))
        wait_us = check.span_us("wait_secs", wait_secs)
        return lease_within(wait_us, wanted, self._engine, self._now_us)

    def _ttl_us(self, lease_ttl_secs: float | None) -> int:
        return self._lease_ttl_us if lease_ttl_secs is None else check.ttl_us(lease_ttl_secs)
