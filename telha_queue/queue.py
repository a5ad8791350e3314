"""`Queue`, the public API. Each method validates its arguments, applies defaults, reads the clock and calls the engine.

The most frequent methods are compiled: `enqueue`, `lease_next`, `lease_next_any`, `complete` and `finish_many`. They
are inherited from `QueueBase` in ext/_facade.pyx, and _internal/_facade.pyi has their signatures and docstrings. All
other methods are in this file.

Jobs are accessed only through `self._engine`, so wrapping that attribute is enough to add metrics or tracing.
"""

from __future__ import annotations

import builtins
import logging
import math
import os
import threading
import time
from collections.abc import Callable, Iterable, Mapping
from contextlib import ExitStack, nullcontext
from copy import copy
from functools import cache, lru_cache
from typing import TYPE_CHECKING, Any, Self
from uuid import UUID

from telha_queue._internal._facade import QueueBase, kind_filter, new_jobs, scope_key, token, tokens, worker
from telha_queue._internal.clock import MAX_TIME_US, Clock, ForkedClock, GuardedClock
from telha_queue._internal.platform import require_rocksdb
from telha_queue._internal.process import (
    PerProcess,
    close_queues_before_stores,
    reserve_standard_descriptors,
    unwatch,
    watch,
)
from telha_queue.bulk import Bulk, BulkReport, action_of
from telha_queue.config import MAX_BATCH_JOBS, MAX_CHECKED_LEASES, MAX_IDEMPOTENCY_KEY_BYTES, MAX_SECS, QueueConfig
from telha_queue.data import Data
from telha_queue.engines.interface import (
    MAX_LEASE_BYTES,
    Engine,
    JobGroup,
    LeaseToken,
    LimitSpec,
    NewJob,
    OverrideSpec,
    TransactionResult,
    kind_patterns,
    unfenced,
)
from telha_queue.engines.key_owners import key_owners
from telha_queue.engines.rules import settings as setting_rules
from telha_queue.erasing import Erasure
from telha_queue.errors import (
    ConfigError,
    IdempotencyConflict,
    InvalidArgument,
    InvalidType,
    JobError,
    ServerUnreachable,
    StorageError,
    StoreClosed,
    StoreLocked,
    TooBusy,
    UnsupportedByEngine,
)
from telha_queue.facade import arguments as check
from telha_queue.facade import limit_arguments as check_limit
from telha_queue.facade.arguments import Failures
from telha_queue.facade.batch_sizes import separate_batch_sizes
from telha_queue.facade.full_limits import separate_limits
from telha_queue.facade.process_settings import ProcessSettings
from telha_queue.facade.repeated_keys import Holder, adopt_payloads, read_holder, resolve_conflicts
from telha_queue.facade.running_jobs import check_candidates, check_transaction, running
from telha_queue.facade.throttling import MayHold, throttle
from telha_queue.facade.waiting import (
    MAX_TICKET,
    LeaseRequest,
    lease_within,
    next_due,
    ready_ticket,
    wait_ready,
    wait_until_finished,
)
from telha_queue.gathers import GatherReader
from telha_queue.job import (
    ID_BYTES,
    LAST_ID,
    Exact,
    JobRecord,
    JobRecords,
    JobSpec,
    JobState,
    KindArgument,
    Lease,
    LeaseStatus,
    Outcomes,
    ReapReport,
    Recovered,
    is_prefix,
    position_of,
)
from telha_queue.keeper import LeaseKeeper, create_backend
from telha_queue.limits import MAX_LIMITS, MAX_WEIGHT, Limit, LimitOverride, LimitUsage, Rate, WaitReason
from telha_queue.model.repeats import once_per_job
from telha_queue.model.transitions import Command, Operation
from telha_queue.reaper import Reaper
from telha_queue.repair import Repair
from telha_queue.reports import (
    MAX_ACTOR_BYTES,
    MAX_PAUSES,
    MAX_WORKERS,
    MAX_WORKERS_PER_SCOPE,
    Changes,
    EraseReport,
    FsckReport,
    Pause,
    Setting,
    SnapshotReport,
    WorkerInfo,
    WorkerSchedule,
)
from telha_queue.scope import Scope, scope_as_stored
from telha_queue.search import MAX_SCANNED_JOBS, JobFilter, SearchPage, Selection, read_cursor
from telha_queue.transaction import Transaction, WriteSet, checkpoint_hook

if TYPE_CHECKING:
    from telha_queue.shared.launch import Launcher

MAX_LIST = 1000
MAX_CHANGE_NUMBER = 2**63 - 1
MIN_KEPT_CHANGES = 1000
MAX_KEPT_CHANGES = 2**32
MAX_SUCCESSORS = MAX_BATCH_JOBS - 1  # completing the predecessor takes one slot in the batch

Leases = Iterable[JobRecord | Lease]

_settings_log = logging.getLogger("telha_queue.settings")


class Queue(QueueBase):
    """A durable job queue. Thread-safe.

    `open` returns the queue in a directory, and `telha_queue.connect` one on a server or in PostgreSQL.

    Timestamps are microseconds since the Unix epoch, and durations are seconds. A method that changes a job returns
    the updated record once the write is as durable as `QueueConfig.durability` requires.

    Methods raise InvalidArgument for an invalid argument, StoreClosed after `close`, and StorageError if the disk
    fails. If the StorageError's `outcome` is "unknown", the change may or may not have been applied.

    Batch methods take up to 1,000 items, perform one write, and return one outcome per item, in order. An outcome is a
    JobRecord or an error, which is returned instead of raised and does not affect the other items. With `atomic=True`,
    which is the default of `enqueue_many`, the first error is raised and nothing is changed. An oversized batch, or an
    item that should be a lease and is not, always raises.

    Some methods accept `durability="sync"`, which fsyncs before returning even in "group" or "os" mode. If that fsync
    fails, the StorageError's `outcome` is "unknown": the change may be applied but not on disk.
    """

    _joins_transaction = False
    """True for the result of `using`, which can only write."""
    _is_shared = False
    _survives_fork = False
    _connect_again: Callable[[], Queue] | None = None

    # Opening and closing

    def __init__(self, engine: Engine, config: QueueConfig | None = None, clock: Clock | None = None) -> None:
        """Wrap an open engine. Most programs use `Queue.open` instead."""
        check.queue_components(engine, config, clock)
        self._engine = engine
        self._past_ttls_us: dict[int, int] = {}
        self._settings = ProcessSettings(config if config is not None else QueueConfig())
        self._use_config(self._settings.own)
        self._now_us = GuardedClock(clock, start_us=engine.last_seen_us())
        self._named_scopes = set()
        self._reaper: Reaper | None = None
        self._reaper_lock = threading.RLock()  # a signal handler may call close() while this thread holds it
        self._keepers: set[LeaseKeeper] = set()
        # close() calls each of these while the queue is still usable. Workers release their jobs this way.
        self._before_close: set[Callable[[], object]] = set()
        self._shared_calls: PerProcess[Any] = PerProcess()  # see facade/shared_calls.py, which imports this module
        self._clock = clock
        self._is_closed = False
        self._start_settings(engine)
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
        shared: bool = False,
    ) -> Self:
        """Open the queue in a directory, creating the directory and queue if they are missing and `create` is true.

        Without `config`, the defaults and TELHA_JOBS_* variables apply. Raises StoreLocked if the directory is already
        open, InvalidPath if it cannot hold a queue, ConfigError, and CorruptionError if data that was on disk is
        missing. `recover="point_in_time"` opens such a queue with the remaining data; `recovered` describes the loss.

        With `shared=True`, any number of this user's processes, including forked children, can use the directory. A
        background process owns it, and is started and replaced as needed. Without `config`, settings that the
        environment leaves unset are the owner's. Conflicting settings or a `clock` raise ConfigError, and `recover`
        applies only if this call starts the owner. See docs/guides/deployment.md.
        """
        check.queue_components(None, config, clock)  # fail before creating or locking the directory
        recovers = check.recover(recover)
        require_rocksdb(path)
        reserve_standard_descriptors()
        if check.flag("shared", shared):
            from telha_queue.shared.launch import Launcher

            if clock is not None:
                raise ConfigError("a shared queue runs on the system clock; omit either clock or shared=True")
            return cls._from_launcher(Launcher(path, config, create=create, recovers=recovers))

        from telha_queue.engines.rocks import RocksEngine  # deferred: loads RocksDB

        settings = QueueConfig.from_env() if config is None else config
        close_queues_before_stores()
        with ExitStack() as stack:
            try:
                engine = RocksEngine.open(path, settings, create=create, recovers=recovers)
            except StoreLocked as error:  # a background owner stays for a moment after its last client
                if error.pid == os.getpid():
                    raise
                from telha_queue.shared.launch import idle_owner_stopped

                stack.enter_context(idle_owner_stopped(path))
                engine = None
            engine = engine or RocksEngine.open(path, settings, create=create, recovers=recovers)
        return cls(engine, settings, clock)

    @classmethod
    def _from_launcher(cls, launcher: Launcher) -> Self:
        """Open a shared queue. The launcher is closed with it, or if opening fails."""
        from telha_queue.shared.engine import SharedEngine

        explicit = setting_rules.explicit_values(launcher.config)  # connecting replaces it with the owner's
        engine = SharedEngine(launcher)  # type: ignore[abstract]  # its forwarded methods are generated
        try:
            queue = cls(engine, launcher.config)
        except BaseException:
            engine.close()
            raise
        queue._is_shared = queue._survives_fork = True
        queue._now_us = engine.clock
        queue._settings.explicit = explicit
        engine.follow_config(queue._follow_owner)
        return queue

    def close(self) -> None:
        """Stop the reaper and keepers, wake waiters, wait for running calls and unlock the directory. Idempotent."""
        with ExitStack() as steps:  # runs every step, last one first, even if one raises
            steps.callback(self._close)
            for callback in self._before_close.copy():  # unlike tuple(), atomic without the GIL
                steps.callback(callback)

    def _limit_close(self, wait_secs: float) -> None:
        """Make `close` stop waiting for a database or server `wait_secs` from now. Other engines ignore this."""

    def _close(self) -> None:
        self._shared_calls.pop()
        self._before_close.clear()
        with self._reaper_lock:
            reaper, self._reaper = self._reaper, None
            keepers, self._is_closed = self._keepers.copy(), True
        for keeper in keepers:
            keeper.close()
        if reaper is not None:
            reaper.stop()
        self._engine.close()
        unwatch(self)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, exc_type: object, *exc_info: object) -> None:
        try:
            self.close()
        except StorageError:
            if exc_type is None:  # do not mask an exception raised in the block
                raise

    @property
    def config(self) -> QueueConfig:
        """The settings in force, as last read; see `settings`. Those of a shared queue are its owner's."""
        return self._config

    # Enqueueing (`enqueue` is compiled)

    def enqueue_many(
        self, scope: Scope, jobs: Iterable[JobSpec], *, atomic: bool = True, durability: str | None = None
    ) -> Outcomes:
        """Enqueue up to 1,000 jobs and 16 MiB of payload in one write, and return their records.

        If any job is rejected, its error is raised and no job is stored. `depends_on` may contain the JobSpecs of
        earlier jobs. With `atomic=False`, it may not; the other jobs are stored, and the list has the error in place
        of each rejected job's record. A spec whose task has another scope always raises InvalidArgument.

        Idempotency and unique keys work as in `enqueue`, and are also compared with earlier jobs in the batch. The
        spec of an `App`'s task is compared by its decoded arguments.
        """
        needs_sync = durability is not None and check.requires_sync(durability)
        key = scope_key(scope)
        now_us = self._now_us()
        specs = jobs if type(jobs) is list else check.spec_list("jobs", jobs)
        check.specs_in_scope(scope, specs)
        candidates: builtins.list[Any] = new_jobs(
            specs, self._max_payload_bytes, now_us, check.flag("atomic", atomic), exact_now_us=self._exact_now_us
        )
        if running.get() is not None:
            check_candidates(self, scope, candidates, atomic=atomic)
        if candidates and key not in self._named_scopes and scope.name is not None:
            self._store_scope_name(key, scope.name)
        while True:
            try:
                outcomes = _enqueue_valid(self._engine, key, candidates, atomic, now_us)
                break
            except IdempotencyConflict:
                if not adopt_payloads(self, {scope: candidates}, specs):
                    raise
        if not atomic and IdempotencyConflict in set(map(type, outcomes)):
            resolve_conflicts(self, scope, specs, candidates, outcomes, now_us)
        if needs_sync:
            self._fsync()
        return outcomes

    def enqueue_chained(
        self,
        lease: JobRecord | Lease,
        jobs: Iterable[JobSpec],
        *,
        result: bytes | None = None,
        late: str = "refuse",
        durability: str | None = None,
    ) -> JobRecords:
        """Atomically complete a job and enqueue up to 999 successors in its scope. Returns the successors.

        Raises LeaseConflict, and enqueues nothing, if the lease is lost. A successor that reuses the completed job's
        idempotency key is not stored, here or in `complete`.
        """
        successors = check.spec_list("jobs", jobs, MAX_SUCCESSORS)
        return self._chain(lease, result, late, successors, durability)[1:]

    # Leasing (`lease_next` and `lease_next_any` are compiled)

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
        """Lease up to `n` (1 to 1,000) jobs in one write, in queue order. A scope of None means any scope.

        Stops before the total payload size exceeds `max_bytes`, but the first job is leased regardless of its size.
        `wait_secs` waits only for the first job.
        """
        check.integer("n", n, 1, MAX_BATCH_JOBS)
        limit_bytes = (
            MAX_LEASE_BYTES if max_bytes is None else check.integer("max_bytes", max_bytes, 0, MAX_LEASE_BYTES)
        )
        key = None if scope is None else scope_key(scope)
        return self._lease(key, n, limit_bytes, kinds, worker_id, lease_ttl_secs, wait_secs)

    def extend(self, lease: JobRecord | Lease, *, lease_ttl_secs: float | None = None) -> JobRecord:
        """Send a heartbeat: move the lease deadline to now + TTL, unless it is already later.

        The TTL defaults to the one the job was leased with. Raises LeaseConflict if the lease is lost.
        """
        return self._engine.update(token(lease), _extension(check.heartbeat_us(lease_ttl_secs)), self._now_us())

    def extend_any(
        self, job_id: UUID, worker_id: str, lease_generation: int, *, lease_ttl_secs: float | None = None
    ) -> JobRecord:
        """Like `extend`, for a caller that has the job's id but not its scope."""
        lease_token = LeaseToken(None, *check.holder(job_id, worker_id, lease_generation))
        return self._engine.update(lease_token, _extension(check.heartbeat_us(lease_ttl_secs)), self._now_us())

    def extend_many(self, leases: Leases, *, lease_ttl_secs: float | None = None, atomic: bool = False) -> Outcomes:
        """Extend up to 1,000 leases in one write. Returns a JobRecord, LeaseConflict or JobNotFound for each."""
        check.flag("atomic", atomic)
        lease_tokens, ttl_us = tokens(leases), check.heartbeat_us(lease_ttl_secs)
        commands = [_extension(ttl_us)] * len(lease_tokens)
        return self._engine.update_many(lease_tokens, commands, atomic, self._now_us()) if lease_tokens else []

    def check_leases(self, leases: Leases) -> builtins.list[LeaseStatus]:
        """Return the status of up to 16,384 leases, with one call to the server and no write.

        A lease is "held", "cancelled" if a cancellation ended it, "lost" if it ended in any other way, or "missing" if
        its job no longer exists.
        """
        self._now_us()  # raises StoreForked in a forked child
        tokens = check.tokens(leases, MAX_CHECKED_LEASES)
        return self._engine.check_leases(tokens) if tokens else []

    def keeper(self) -> LeaseKeeper:
        """Create a `LeaseKeeper`, which renews leases in the background. It is closed with the queue.

        Each call creates a new keeper with its own thread; one per program is enough. For an on-disk queue on the
        system clock the thread is native, so a handler that holds the GIL cannot delay renewals.
        """
        self._now_us()  # raises StoreForked in a forked child
        with self._reaper_lock:
            if self._is_closed:
                raise StoreClosed
            reserve_standard_descriptors()
            backend = create_backend(
                self._engine, self._clock, self._now_us, self.extend_many, self._lease_ttl_us, self._connect_again
            )
            keeper = LeaseKeeper(backend, self._keepers.discard)
            self._keepers.add(keeper)
            return keeper

    def checkpoint(
        self,
        lease: JobRecord | Lease,
        continuation: bytes,
        *,
        durable: bool = False,
        lease_ttl_secs: float | None = None,
    ) -> JobRecord:
        """Save a continuation and extend the lease in one write. The continuation is dropped when the lease ends.

        With `durable=True`, it is stored separately as `durable_continuation` and stays available to later attempts
        until the job is completed. It also survives a retry and the restore of a backup. Either kind is limited to
        `max_payload_bytes`, and at most 1 MiB.
        """
        data = check.continuation(continuation, self._max_payload_bytes)
        is_durable, ttl_us = check.flag("durable", durable), check.heartbeat_us(lease_ttl_secs)
        if is_durable and checkpoint_hook(lease):
            with self._shared_transaction() as tx:
                tx.checkpoint(lease, data, durable=True, lease_ttl_secs=lease_ttl_secs)
            return tx.jobs[0]
        command = Command(Operation.CHECKPOINT, continuation=data, durable=is_durable, ttl_us=ttl_us)
        return self._shared_update(lease, command)

    def progress(
        self,
        lease: JobRecord | Lease,
        fraction: float,
        text: str | None = None,
        *,
        lease_ttl_secs: float | None = None,
    ) -> JobRecord:
        """Report progress as a fraction from 0 to 1 with up to 4 KiB of text, and extend the lease.

        The fraction is rounded to millionths. Each report replaces the previous one, and the next lease clears it.
        """
        millionths, message = check.progress(fraction, text)
        ttl_us = check.heartbeat_us(lease_ttl_secs)
        command = Command(Operation.PROGRESS, progress=millionths, detail=message, ttl_us=ttl_us)
        return self._shared_update(lease, command)

    def stats(self, lease: JobRecord | Lease, detail: str) -> JobRecord:
        """Append a "stats" event with up to 4 KiB of text to the job's event trail."""
        return self._engine.update(token(lease), Command(Operation.STATS, detail=check.detail(detail)), self._now_us())

    def report_cost(self, lease: JobRecord | Lease, cost: int) -> JobRecord:
        """Replace the estimate that a lease took from each `cost_rate` with its actual cost, from 0 to 10^12.

        The cost still counts from the time of the lease, and may exceed the budget. A retry uses the job's own `cost`.
        """
        return self._engine.report_cost(token(lease), check_limit.reported_cost(cost), self._now_us())

    # Ending a lease (`complete` and `finish_many` are compiled)

    def complete_many(
        self, leases: Leases, *, late: str = "refuse", atomic: bool = False, durability: str | None = None
    ) -> Outcomes:
        """Complete up to 1,000 jobs in one write. Returns a JobRecord, LeaseConflict or JobNotFound for each."""
        needs_sync = durability is not None and check.requires_sync(durability)
        check.flag("atomic", atomic)
        lease_tokens, accept_late = tokens(leases), check.late(late)
        outcomes = self._engine.complete_many(lease_tokens, accept_late, atomic, self._now_us()) if lease_tokens else []
        if needs_sync:
            self._fsync()
        return outcomes

    def complete_and_lease(
        self,
        lease: JobRecord | Lease,
        kinds: KindArgument = None,
        *,
        lease_ttl_secs: float | None = None,
        wait_secs: float = 0,
    ) -> JobRecord | None:
        """Complete a job and lease the next one in its scope for the same worker, in one write.

        Raises LeaseConflict, and leases nothing, if the lease is lost. If no job is ready, the job is still completed
        and `wait_secs` applies as in `lease_next`. Once the job is completed, this never raises StorageError: if the
        queue is closed or the disk fails during the wait, it returns None.
        """
        self._refresh_settings_if_due()
        lease_token, pairs, ttl_us = token(lease), kind_filter(kinds), self._ttl_us(lease_ttl_secs)
        wait_us = check.duration_us("wait_secs", wait_secs)
        record = self._engine.complete_and_lease(lease_token, pairs, ttl_us, self._now_us())
        if record is not None or wait_us == 0:
            return record
        request = LeaseRequest(lease_token.scope, 1, MAX_LEASE_BYTES, pairs, lease_token.worker_id, ttl_us)
        try:
            leased = self._lease_within(wait_us, request)
        except StorageError:  # the completion succeeded, so leave this error for the next call to report
            return None
        return leased[0] if leased else None

    def fail(
        self,
        lease: JobRecord | Lease,
        error: str,
        *,
        retryable: bool = True,
        delay_secs: float | None = None,
        cause: str = "error",
        default_max_attempts: int | None = None,
    ) -> JobRecord:
        """Record a failed attempt. The returned job is either pending with a backoff delay or dead.

        The job dies if `retryable` is false or it has no attempts left. `error` is recorded in the event trail,
        truncated to 4 KiB. `delay_secs` overrides the backoff; 0 makes the job due now. `cause="timeout"` becomes
        the `dead_reason` if the job dies. `cause="crash"` also counts a crash, as if the lease had expired.

        `default_max_attempts` first becomes the job's `max_attempts`, unless it has one.
        """
        failure = check.failure_info(error, retryable, delay_secs, cause, default_max_attempts)
        return self._engine.update(token(lease), failure.command(), self._now_us())

    def fail_many(self, failures: Failures, *, retryable: bool = True, atomic: bool = False) -> Outcomes:
        """Fail up to 1,000 jobs in one write. Returns a JobRecord, LeaseConflict or JobNotFound for each.

        Each item is a `Failure` or a (lease, error) pair. `retryable` applies only to the pairs.
        """
        check.flag("retryable", retryable)
        check.flag("atomic", atomic)
        lease_tokens, infos = check.failures(failures, retryable)
        commands = [info.command() for info in infos]
        return self._engine.update_many(lease_tokens, commands, atomic, self._now_us()) if lease_tokens else []

    def release(self, lease: JobRecord | Lease, *, delay_secs: float = 0) -> JobRecord:
        """Return a leased job to the queue without counting an attempt. It is due again after `delay_secs`."""
        lease_token, delay_us = token(lease), check.duration_us("delay_secs", delay_secs)
        return self._engine.update(lease_token, Command(Operation.RELEASE, delay_us=delay_us), self._now_us())

    def reclaim(self, lease: JobRecord | Lease) -> JobRecord:
        """End the lease of a holder that is known to be dead, exactly as the reaper would at its deadline."""
        return self._engine.update(token(lease), Command(Operation.RECLAIM), self._now_us())

    def throttle(self, lease: JobRecord | Lease, delay_secs: float, *, limit: str | None = None) -> JobRecord:
        """Release a job for `delay_secs`, at most a day, and hold back the jobs that share its limits for as long.

        The job's key cools down in the limit named `limit`. By default, that is every matching limit with `rate` or
        `cost_rate`, or else every one with `running`. Without such a limit, the job's kind is paused in its scope.
        If a matching limit is by scope, the limits that tenants share are left out. Longer cooldowns and pauses are
        kept. Raises InvalidArgument if the named limit does not apply to the job.

        Through a server, cooling down a key that tenants share needs a token for all scopes.
        """
        return self._throttle(lease, check_limit.throttle_us(delay_secs), limit, None)

    # Transactions and application data

    def transaction(self, *, durability: str | None = None) -> Transaction:
        """Create a `Transaction`, which commits job operations and application data in one atomic write.

        `with queue.transaction() as tx:` checks the leases and commits when the block ends. If any operation is
        rejected, it raises LeaseConflict, JobNotFound or InvalidTransition at that point and changes nothing.
        """
        self._now_us()  # raises StoreForked in a forked child
        needs_sync = durability is not None and check.requires_sync(durability)
        return Transaction(lambda work: self._commit(work, needs_sync), self._now_us, self._max_payload_bytes)

    def using(self, connection: object, *, notify: bool = False) -> Queue:
        """Return a view of a PostgreSQL queue that writes inside the application's own transaction.

        `connection` is a psycopg 3 connection, a SQLAlchemy session or connection, or Django's `connection`. It must
        use the queue's database at READ COMMITTED. The view supports `enqueue`, `enqueue_many`, `enqueue_chained` and
        `transaction`. Their changes appear when the application commits, and a rollback leaves no job. Each call uses a
        savepoint, so a rejected one leaves the transaction usable. Keys and dependencies stay locked until it ends.
        A returned job's payload over 4 KiB can be read only after the commit. For an async connection or session, on
        psycopg or asyncpg, use `connect_async` or a task's `enqueue_async`.

        Idle workers find the jobs within a second. `notify=True` wakes them on commit instead, but PostgreSQL
        serializes the commits that notify. Other engines raise UnsupportedByEngine.
        """
        raise UnsupportedByEngine("using() needs a queue in the application's database; connect to a postgresql:// URL")

    def data(self, family: str) -> Data:
        """Return a read-only view of a family of application data. Use `transaction` to write to it."""
        return Data(family, self._engine)

    # Reading jobs

    def get(self, scope: Scope, job_id: UUID) -> JobRecord:
        """Return a job. Raises JobNotFound if the id is unknown or belongs to another scope."""
        return self._engine.get(scope_key(scope), check.uuid_bytes(job_id))

    def find(self, job_id: UUID) -> JobRecord:
        """Return a job from any scope. Intended for operators; use `get` when serving a tenant."""
        return self._engine.find(check.uuid_bytes(job_id))

    def find_leased_any(self, job_id: UUID) -> JobRecord | None:
        """Like `find`, but return None if the job is not currently leased."""
        record = self._engine.find(check.uuid_bytes(job_id))
        return record if record.state == JobState.LEASED else None

    def get_by_idempotency_key(self, scope: Scope, key: str) -> JobRecord | None:
        """Return the last job that was enqueued with this idempotency key, or None. Enqueues nothing.

        The job is found until it is purged, even if it is archived or the key has expired.
        """
        valid_key = check.name("idempotency_key", key, MAX_IDEMPOTENCY_KEY_BYTES)
        return next(iter(self._engine.list_by_key(scope_key(scope), valid_key, LAST_ID, 1)), None)

    def get_by_idempotency_keys(self, scope: Scope, keys: Iterable[str]) -> JobRecords:
        """Like `get_by_idempotency_key` for up to 1,000 keys. Returns the jobs found, in the order of their keys.

        It takes one call to a server or database, but the jobs are not a snapshot of one moment.
        """
        return key_owners(self._engine, scope_key(scope), check.idempotency_keys(keys))

    def list(
        self,
        scope: Scope | None = None,
        *,
        state: JobState | None = None,
        kinds: KindArgument = None,
        limit: int = 100,
        after: JobRecord | bytes | None = None,
        archived: bool = False,
        group: str | None = None,
        ready: bool = False,
        newest: bool = False,
        since: int | None = None,
        until: int | None = None,
    ) -> JobRecords:
        """Return up to `limit` (1 to 1,000) jobs, ordered by scope, state, priority and `created_at`.

        `archived=True` lists the archive instead of live jobs. To get the next page, pass the last record or its `key`
        as `after`. A job that changes state between pages may appear twice or be missed.

        A kind is exact, unless it ends in ":" or ".", which makes it a prefix. `group` selects the jobs of one group.
        `ready=True` selects the jobs that `ready_count` counts.

        `newest=True` orders by `ended_at`, or by `created_at` for an unfinished job, latest first. `since` (inclusive)
        and `until` (exclusive) are timestamps that bound this time, and imply `newest`. `after` must then be a record.
        The call reads jobs until the page is full; use `search` to bound the work. Ties are ordered by id. A job
        appears at most once in such a page, but the states are read separately, so one that changes state more than
        once during the call can be missed.
        """
        if check.flag("newest", newest) or since is not None or until is not None:
            if check.flag("ready", ready):
                raise InvalidArgument("ready cannot be combined with newest, since or until")
            if after is not None and type(after) is not JobRecord:
                raise InvalidType(f"with newest, after must be a JobRecord, not {type(after).__name__}")
            which = JobFilter(scope, state, kinds, archived=archived, group=group, since=since, until=until)
            return self._search(which, limit, None if after is None else position_of(after), math.inf).jobs
        if check.flag("ready", ready):
            if check.state(state) not in (None, JobState.PENDING) or check.flag("archived", archived):
                raise InvalidArgument("only live, pending jobs can be ready; omit ready, or omit state and archived")
            state = JobState.PENDING
        return self._engine.list(
            None if scope is None else scope_key(scope),
            check.state(state),
            check.kind_selection(kinds),
            check.integer("limit", limit, 1, MAX_LIST),
            check.page_key(after),
            check.flag("archived", archived),
            check.group_name(group),
            self._now_us() if ready else None,
        )

    def search(self, which: JobFilter, *, limit: int = 100, after: str | None = None) -> SearchPage:
        """Return up to `limit` (1 to 1,000) jobs that match a `JobFilter`, newest first as in `list`.

        One call examines at most 10,000 jobs, so a page can be short or empty although older jobs match. Pass the
        page's `after` to continue, until it is None. The scope, state, `archived`, time range, id prefix and
        idempotency key narrow the jobs that are examined; the other fields are compared with each of them. With
        `id_prefix` or `idempotency_key`, jobs are ordered by id, highest first, and with `parent` by step and position.

        With `text` or `signal`, a call also stops after two seconds, and with `cause` after two seconds of CPU time.
        Like `list`, it also checks the jobs that finish during the call, which `scanned` does not count.
        """
        return self._search(which, limit, read_cursor(after), MAX_SCANNED_JOBS)

    def dependents(
        self, scope: Scope, job_id: UUID, *, limit: int = 100, after: JobRecord | bytes | None = None
    ) -> JobRecords:
        """Return up to `limit` (1 to 1,000) jobs that have this job in their `depends_on`, ordered by id.

        A dependent's `waits_for` shows whether it is still blocked. To get the next page, pass the last record or its
        `key` as `after`.
        """
        key, id_bytes, after_key = scope_key(scope), check.uuid_bytes(job_id), check.page_key(after)
        check.integer("limit", limit, 1, MAX_LIST)
        return self._engine.dependents(key, id_bytes, limit, None if after_key is None else after_key[-ID_BYTES:])

    def scopes(self) -> builtins.list[Scope]:
        """Return the scopes that have jobs, with their recorded names. The system scope comes first."""
        return [scope_as_stored(key, name) for key, name in self._engine.scopes()]

    def known_scope(self, scope: Scope) -> Scope:
        """Return `scope` with its name filled in, if a job was ever enqueued to it by name."""
        return self._engine.scope_of(scope_key(scope))

    # Statistics and the change feed

    def counts(self, scope: Scope | None = None, kinds: KindArgument = None) -> dict[JobState, int]:
        """Return an exact, consistent count of jobs per state, for one scope or all. Excludes archived jobs.

        `kinds` filters as in `lease_next`. Corrupt rows are counted only if `kinds` is None. The counts are kept in
        memory, so polling is cheap, but the first call after a crash scans all jobs. See docs/guides/monitoring.md.
        """
        return self._engine.counts(None if scope is None else scope_key(scope), kind_filter(kinds))

    def counts_by_kind(self, scope: Scope | None = None) -> dict[str, dict[JobState, int]]:
        """Return `counts` for each kind that has jobs, sorted by kind. Corrupt rows are counted under ""."""
        return self._engine.counts_by_kind(None if scope is None else scope_key(scope))

    def ready_count(self, scope: Scope | None = None, kinds: KindArgument = None) -> int:
        """Return exactly how many jobs could be leased now, given enough workers for this scope and these kinds.

        This excludes jobs that are delayed, expired, paused or blocked by dependencies, and counts only as many as the
        limits allow, in priority order: of 1,000 jobs under `running=2` with one running, one is ready.
        """
        return sum(self.ready_counts_by_kind(scope, kinds).values())

    def ready_counts_by_kind(self, scope: Scope | None = None, kinds: KindArgument = None) -> dict[str, int]:
        """Return `ready_count` split by kind, sorted by kind. Kinds without a ready job are omitted."""
        key, pairs = None if scope is None else scope_key(scope), kind_filter(kinds)
        return self._engine.ready_counts(key, pairs, self._now_us())

    def oldest_ready(self, scope: Scope | None = None, kinds: KindArgument = None) -> int | None:
        """Return the timestamp at which the longest-waiting ready job became ready, or None if no job is ready.

        A job becomes ready at the later of `created_at` and `not_before`, which after a failure is the end of the
        backoff. Jobs that are paused, expired, or blocked by a dependency or a limit are ignored. So are those that
        wait behind a job that a budget refuses, even one of another scope. Like `ready_count`, it assumes leases in
        priority order. Without limits, the first call scans the head of the queue; after that the cost does not depend
        on the number of jobs.

        On PostgreSQL, if a `cost_rate` exists and the call selects over 32 pending kinds, it may miss an older job of
        low priority and cost as much as `ready_count`. See docs/guides/monitoring.md.
        """
        key, pairs = None if scope is None else scope_key(scope), kind_filter(kinds)
        return self._engine.oldest_ready(key, pairs, self._now_us())

    def keep_changes(self, kept: int = 1_000_000) -> int:
        """Enable or resize the change feed, retaining the newest `kept` changes and at most 25% more.

        `kept` is 1,000 to 2^32, or 0 to disable the feed and delete its contents. Each change costs one extra row of
        about 100 bytes. The setting is stored in the queue and survives restarts.

        Returns the sequence number to pass to `changes`. Earlier changes are reflected in the jobs, and later ones
        appear in the feed.
        """
        return self._engine.keep_changes(check.integer("kept", kept, MIN_KEPT_CHANGES if kept else 0, MAX_KEPT_CHANGES))

    def changes(self, after: int = 0, *, limit: int = 1000, scope: Scope | None = None) -> Changes:
        """Return up to `limit` (1 to 1,000) changes after sequence number `after`, oldest first, for one scope or all.

        Pass the result's `after` to the next call; its `lag` is the number of changes left. With `scope`, a page can be
        empty although more changes follow, if many changes in other scopes precede them. Returned changes are on disk
        and keep their numbers after a crash. Heartbeats are not recorded.

        Raises ChangesLost instead of skipping changes that were trimmed, and ChangesNotKept unless `keep_changes` has
        enabled the feed.
        """
        key = None if scope is None else scope_key(scope)
        check.integer("after", after, 0, MAX_CHANGE_NUMBER)
        return self._engine.changes(key, after, check.integer("limit", limit, 1, MAX_LIST))

    # Waiting and time

    def wait(self, scope: Scope, job_id: UUID, timeout_secs: float) -> JobRecord:
        """Block until the job is completed or dead, and return it. Check its `state` to see which.

        Raises NotEnded on timeout; a timeout of 0 checks once. Raises JobNotFound if the id is unknown or belongs to
        another scope, and StoreClosed if the queue is closed meanwhile. Ctrl-C interrupts the wait within 50 ms. If the
        job dies and is retried before this call observes it, the wait continues. The timeout uses real time, even with
        a manual clock.

        During an outage, it raises ServerUnreachable when the retry period ends, or a few seconds after a nonzero
        timeout. In the latter case, the error is also a NotEnded.
        """
        key, id_bytes = scope_key(scope), check.uuid_bytes(job_id)
        return wait_until_finished(check.duration_us("timeout_secs", timeout_secs), key, id_bytes, self._engine)

    def ready_ticket(self, scope: Scope | None) -> int:
        """Return a ticket for `wait_ready`. Get it before trying to lease. A scope of None means any scope."""
        return ready_ticket(None if scope is None else scope_key(scope), self._engine, self._now_us)

    def wait_ready(self, scope: Scope | None, kinds: KindArgument, ticket: int, wait_secs: float) -> None:
        """Block until a matching job may have become ready since `ticket` was issued.

        Returns immediately if that has already happened, so a loop of `ready_ticket`, lease and `wait_ready` never
        misses a job. Also returns when a delayed job becomes due, on `wake`, after `wait_secs`, and sometimes
        spuriously. Raises StoreClosed if the queue is closed meanwhile. Ctrl-C interrupts the wait within 50 ms.
        """
        key = None if scope is None else scope_key(scope)
        pairs, wait_us = kind_filter(kinds), check.duration_us("wait_secs", wait_secs)
        wait_ready(key, pairs, check.integer("ticket", ticket, 0, MAX_TICKET), wait_us, self._engine, self._now_us)
        if self._is_closed or not self._engine.capabilities.remote:  # a round trip would delay the job
            self._engine.ready_ticket(key)  # raises StoreClosed if close() ended the sleep

    def next_due(self, scope: Scope | None, kinds: KindArgument, ticket: int) -> int | None:
        """Return the earliest `not_before` of the jobs that were still delayed when `ticket` was issued, or None."""
        key, pairs = None if scope is None else scope_key(scope), kind_filter(kinds)
        return next_due(key, pairs, check.integer("ticket", ticket, 0, MAX_TICKET), self._engine, self._now_us)

    def wake(self) -> None:
        """Wake all blocked calls so that they check their condition again. Does nothing if the queue is closed.

        This ends `wait_ready`, but a blocking lease call keeps waiting. It may be called from a signal handler.
        """
        self._engine.wake()

    def now_us(self) -> int:
        """Return the queue's current time in microseconds. It never goes backwards. A client estimates it."""
        return self._now_us()

    def last_seen_us(self) -> int:
        """Return the latest time recorded in the store, in microseconds, or 0 if nothing was ever stored."""
        self._now_us()  # raises StoreForked in a forked child
        if self._is_closed:
            raise StoreClosed
        return self._engine.last_seen_us()

    # Operator actions, which need no lease

    def retry(self, scope: Scope, job_id: UUID, *, actor: str = "") -> JobRecord:
        """Make a dead job pending again and reset its attempts. Raises InvalidTransition for any other state.

        A job that died before it was first due gets its due time back; `reschedule` can change that. An `expires_at`
        that has already passed is cleared. Raises UniqueConflict if another job now holds the job's unique key.
        `actor` is recorded in the event trail.

        If a workflow has died of this child, and has no other dead child, a second write retries it and its ancestors.
        """
        command = Command(Operation.RETRY, detail=check.optional_audit_detail(actor))
        job = self._engine.update(unfenced(scope_key(scope), check.uuid_bytes(job_id)), command, self._now_us())
        self._retry_ancestors([job], command.detail)
        return job

    def cancel(self, scope: Scope, job_id: UUID, reason: str = "", *, actor: str = "") -> JobRecord:
        """Immediately mark a pending or leased job dead with the reason "cancelled". `retry` undoes this.

        Any lease is revoked: its holder's next call raises LeaseConflict, and a worker's handler sees `job.lost`.
        Raises InvalidTransition for a finished job. `actor` and `reason` are recorded in the event trail, truncated to
        4 KiB. If this races with `complete`, exactly one succeeds.

        Under a `running` limit, a revoked lease keeps its slot until its holder completes, fails or releases it; that
        call is rejected as usual. Otherwise the slot is freed, silently and without a reaper, once both the lease's
        deadline and one lease TTL since the cancellation have passed. A retry, a purge or a restart does not free it.
        Exports and copies omit such slots.
        """
        command = Command(Operation.CANCEL, detail=check.optional_audit_detail(actor, reason))
        return self._engine.update(unfenced(scope_key(scope), check.uuid_bytes(job_id)), command, self._now_us())

    def reschedule(
        self,
        scope: Scope,
        job_id: UUID,
        *,
        priority: int | None = None,
        not_before: int | None = None,
        delay_secs: float | None = None,
    ) -> JobRecord:
        """Change the priority or due time of a pending job. Raises InvalidTransition for any other state.

        `delay_secs=0` makes the job due now. Within its new priority, the job is ordered by its original `created_at`.
        A `not_before` in the past also makes it due, and `oldest_ready` then counts its wait from that time.
        """
        now_us = self._now_us()
        if (check.not_before_us(not_before, delay_secs, now_us) or 0) > now_us:  # making a job due needs no exact time
            now_us = self._exact_now_us()
        due_us = check.not_before_us(not_before, delay_secs, now_us)
        if due_us is None and priority is None:
            raise InvalidArgument("nothing to change: specify priority, not_before or delay_secs")
        details = []
        if priority is not None:
            details.append(f"priority {check.integer('priority', priority, 0, 255)}")
        if due_us is not None:
            details.append(f"due in {_format_seconds(due_us - now_us)}" if due_us > now_us else "due now")
            due_us = due_us if due_us > now_us or not_before is not None else 0
        command = Command(Operation.RESCHEDULE, priority=priority, not_before=due_us, detail=", ".join(details))
        return self._engine.update(unfenced(scope_key(scope), check.uuid_bytes(job_id)), command, now_us)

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
        through: str | None = None,
    ) -> BulkReport:
        """Apply an action to every job that matches a `JobFilter`.

        "retry" applies to dead jobs, "cancel" to pending and leased jobs, and "archive" and "purge" to finished jobs.
        Retry and purge also apply to archived jobs, if the filter selects them.

        Some jobs of workflows and `on_dead` are skipped, and counted in the report's `reasons`, unless the filter has
        a whole id or an idempotency key. A retry skips the losers of `flow.first`, and other children that a workflow
        has replaced or given up on. A cancellation skips the control jobs and deferred jobs of workflows that go on.
        It skips all other deferred jobs too, unless the filter has only a scope and a state.
        It also skips stored schedules, and the ticks of periodic tasks that are not due yet.
        A purge skips children whose outcomes a remaining workflow has not collected, and failed jobs whose `on_dead`
        guards have not run. None of these count against `limit`.

        A retry also retries the workflows that have died of the matched children; see `BulkReport.workflows`.

        Jobs are changed in atomic batches of up to 1,000; jobs enqueued meanwhile are ignored. If an error interrupts
        the call, earlier batches stay applied and repeating the call processes the rest.

        `actor` (1 to 128 bytes) and `reason` are recorded in each job's event trail. `dry_run` only counts matches.
        `limit` stops after that many jobs; to continue, from any process, pass the report's `after`, which keeps the
        original start time. A filter with `since`, `id_prefix` or `idempotency_key` is processed newest first, and can
        also start at the `after` of a `search`. `per_second` caps the rate, in one-second batches on the queue's clock;
        closing the queue meanwhile raises StoreClosed.

        `through` ends the action with the job at that cursor. To change only the jobs that a dry run matched, however
        often the call is repeated, use the same `JobFilter.as_of` and pass the dry run's `after` as `through`.
        """
        self._now_us_for(which)  # brings a client's estimate up to date, once
        check.flag("dry_run", dry_run)
        bulk = Bulk(self._engine, self._now_us, action, which, after, through)
        report = bulk.run(check.audit_detail(actor, reason), dry_run, limit, per_second)
        if not dry_run:
            bulk.repair.start_counters(self.enqueue_many)
        return report

    def operate_many(self, action: str, jobs: Iterable[JobRecord], *, actor: str = "", reason: str = "") -> JobRecords:
        """Apply a `bulk` action to up to 1,000 previously read jobs in one write, and return the changed jobs.

        A job that has changed state since it was read is skipped.
        """
        now_us = self._now_us()
        by_key: dict[bytes, JobRecord] = {}
        for job in check.bounded_list("jobs", jobs):
            if type(job) is not JobRecord:
                raise InvalidType(f"each job must be a JobRecord, not {type(job).__name__}")
            by_key[job.key] = job
        detail = check.optional_audit_detail(actor, reason)
        changed = action_of(action).apply(self._engine, [*by_key.values()], detail, now_us)
        if action == "retry":
            self._retry_ancestors(changed, detail)
        return changed

    def pause(
        self,
        scope: Scope | None = None,
        kind: str | None = None,
        *,
        actor: str = "",
        duration_secs: float | None = None,
    ) -> None:
        """Stop leasing the jobs of a scope, of an exact kind in all scopes, or of one kind in one scope.

        The pause applies to every lease call that starts after this returns, and survives restarts and restores.
        Existing leases can still be extended and finished. It lasts until `resume`, or for `duration_secs`; pausing
        again can only lengthen it. `actor` (up to 128 bytes) is stored with the pause. Raises InvalidArgument if 4,096
        pauses already exist.

        A job that several pauses cover waits for all of them. You can pause a kind that has no job yet. A pause cannot
        cover a prefix, so a kind that ends in ":" or "." raises InvalidArgument, unless a job has exactly that kind.
        """
        key = check.pause_target(scope, kind)
        if kind is not None and is_prefix(kind) and not any(self.counts(scope, Exact(kind)).values()):
            raise InvalidArgument(
                f"kind {kind!r} is a prefix, but a pause needs a whole kind; pause each kind, or the scope"
            )
        actor = actor if type(actor) is str and not actor else check.name("actor", actor, MAX_ACTOR_BYTES)
        now_us = self._now_us() if duration_secs is None else self._exact_now_us()
        until_us = None if duration_secs is None else _end_us("duration_secs", duration_secs, now_us)
        if until_us == now_us:
            raise InvalidArgument(f"a pause's duration must be positive, not {duration_secs}; resume to end a pause")
        self._ensure_scope_name(scope)
        if not self._engine.pause(*key, actor, now_us, until_us):
            raise InvalidArgument(f"the limit of {MAX_PAUSES} paused scopes and kinds is reached; resume some first")

    def resume(self, scope: Scope | None = None, kind: str | None = None) -> bool:
        """Remove the pause with exactly this scope and kind, and return whether it existed.

        The jobs keep their position in the queue, and waiting lease calls are woken.
        """
        return self._engine.resume(*check.pause_target(scope, kind), self._now_us())

    def paused(self) -> builtins.list[Pause]:
        """Return all pauses, starting with those that apply to every scope."""
        return self._engine.paused(self._now_us())

    # Limits and fairness

    def set_limit(
        self,
        name: str,
        *,
        scope: Scope | None = None,
        kinds: KindArgument = None,
        by: str = "all",
        running: int | None = None,
        rate: tuple[int, float] | None = None,
        ordered: bool = False,
        waiting: int | None = None,
        cost_rate: tuple[int, float] | None = None,
    ) -> None:
        """Create or replace a limit on the jobs that match `scope` and `kinds`. It is stored in the queue.

        `by` is the key that jobs are counted by: each "group" of a scope, each "scope", each "kind", or "all" together.
        Jobs without a group are exempt from a limit by "group". Each key is allowed:
        - `running` leased jobs. Lowering it leaves existing leases alone.
        - `rate=(600, 60)`: 600 leases, including retries, in any 60 seconds. At most 1,000,000 per window.
        - `cost_rate=(90_000, 60)`: leases whose `cost` totals 90,000 in any 60 seconds.
        - `waiting` pending jobs. Beyond that, creating a job raises BacklogFull; retries and releases never do.

        With `ordered`, which requires `running=1`, a job that was leased before holds back the other jobs of its key
        until it ends, even during its backoff.

        A job is leased when every matching limit allows it. Replacing a limit keeps its recent starts and costs unless
        `scope`, `kinds` or `by` changes, and its overrides and cooldowns unless `by` does. Raises InvalidArgument if 64
        other limits exist.

        Each number must be at least 1; to stop jobs, use `pause`. There is no bound on the number of keys.

        `running` also counts leases that are older than the limit. A slot is taken in the same write as the lease, so a
        crash cannot leak one. After a timeout, a `Worker` keeps the job leased until its handler returns. If that takes
        longer than one lease TTL, or three seconds beyond a shutdown's grace period, it logs an error and frees the
        slot. Threads that a handler leaves behind hold no slot. See also `cancel`.

        Windows slide, and count a job from its lease. If a window is lengthened, starts from before the old one may
        have been discarded, so the first longer window can admit more than the limit.

        When a job does not fit the remaining budget, later jobs of its kind wait behind it, and other kinds leave room
        for it until it runs or is paused or cancelled. This holds even if no worker handles its kind. A job that
        exceeds the whole budget is skipped; workers look for such jobs every five minutes, and warn once per limit.

        A full backlog still allows an enqueue that returns or coalesces with an existing job. A worker retries a
        rejected periodic job every second while it runs. On PostgreSQL, an atomic batch or a transaction reports a
        conflict or a missing dependency in preference to BacklogFull.
        """
        spec = check_limit.limit_spec(name, scope, kinds, by, running, rate, ordered, waiting, cost_rate)
        now_us = self._now_us()
        self._ensure_scope_name(scope)
        if not self._engine.set_limit(spec, now_us):
            raise InvalidArgument(f"a queue can have at most {MAX_LIMITS} limits; remove one first")

    def remove_limit(self, name: str) -> bool:
        """Remove a limit with its overrides, and return whether it existed. Waiting lease calls are woken."""
        return self._engine.remove_limit(check_limit.limit_name(name), self._now_us())

    def limits(self) -> builtins.list[Limit]:
        """Return all limits, sorted by name."""
        return [self._limit_of(spec) for spec in self._limit_specs()]

    def set_limit_override(
        self,
        name: str,
        *,
        scope: Scope | None = None,
        group: str | None = None,
        kind: str | None = None,
        running: int | None = None,
        rate: tuple[int, float] | None = None,
        cost_rate: tuple[int, float] | None = None,
        waiting: int | None = None,
    ) -> None:
        """Replace some of a limit's numbers for one key, and any earlier override of that key.

        Name the key as the limit's `by` requires: a `scope`, a `scope` and a `group`, or a `kind`. The scope defaults
        to the limit's own. Raises InvalidArgument if there is no such limit, or it lacks a rule that is specified.
        """
        now_us, limit = self._now_us(), self._stored_limit(name)
        key = check_limit.limit_key(limit, scope, group, kind)
        spec = check_limit.override_spec(name, key, running, rate, cost_rate, waiting)
        check_limit.require_overridable(limit, spec)
        self._ensure_scope_name(scope)
        if not self._engine.set_override(spec, now_us):
            raise _limit_changed(name)

    def remove_limit_override(
        self, name: str, *, scope: Scope | None = None, group: str | None = None, kind: str | None = None
    ) -> bool:
        """Return a key to its limit's numbers, and return whether it had an override."""
        now_us, limit = self._now_us(), self._stored_limit(name)
        # An override outlives a change of the limit's scope, so it may be in another.
        key = check_limit.limit_key(limit if scope is None else limit._replace(scope=None), scope, group, kind)
        return self._engine.set_override(OverrideSpec(name, *key), now_us)

    def limit_overrides(
        self, name: str, *, limit: int = MAX_LIST, after: LimitOverride | None = None
    ) -> builtins.list[LimitOverride]:
        """Return up to `limit` (1 to 1,000) overrides of a limit in key order. `after` ends the previous page."""
        check.integer("limit", limit, 1, MAX_LIST)
        self._now_us()  # raises StoreForked in a forked child
        specs = self._engine.overrides(check_limit.limit_name(name), limit, check_limit.page_key(after))
        return [self._override_of(spec) for spec in specs]

    def cool_down(
        self, name: str, secs: float, *, scope: Scope | None = None, group: str | None = None, kind: str | None = None
    ) -> None:
        """Lease no job of one key of a limit for `secs` from now. This replaces the key's cooldown, so 0 ends it.

        The key is named as for `set_limit_override`. Raises InvalidArgument if the limit only has `waiting`. A
        throttled job keeps its own delay.
        """
        now_us, limit = self._exact_now_us(), self._stored_limit(name)
        key, until_us = check_limit.limit_key(limit, scope, group, kind), _end_us("secs", secs, now_us)
        if not limit.restricts_leases:
            raise InvalidArgument(
                f"limit {name!r} only bounds a backlog, so it cannot cool down; pause its jobs instead"
            )
        self._ensure_scope_name(scope)
        if not self._engine.cool_down(name, *key, until_us, False, now_us):
            raise _limit_changed(name)

    def limit_usage(self, name: str, *, max_keys: int = 100) -> builtins.list[LimitUsage]:
        """Return up to `max_keys` (1 to 1,000) keys of a limit that are in use, or none if there is no such limit.

        Those with a cooldown, oversized jobs or a full backlog come first, and then the busiest.
        """
        check.integer("max_keys", max_keys, 1, MAX_LIST)
        rows = self._engine.limit_usage(check_limit.limit_name(name), max_keys, self._now_us())
        return [LimitUsage(self._scope_of(row[0]), *row[1:8], row[8] and self._override_of(row[8])) for row in rows]

    def why_waiting(self, job: JobRecord) -> builtins.list[WaitReason]:
        """Return every reason why a job cannot be leased now. The job is read again, so the record may be out of date.

        The list is empty if the job is not pending, or waits only for a worker or for the jobs ahead of it.
        """
        if type(job) is not JobRecord:
            raise InvalidType(f"job must be a JobRecord, not {type(job).__name__}; read it with get() or find()")
        now_us, key, id_bytes = self._now_us(), job.scope.key, job.job_id.bytes
        job = self._engine.get(key, id_bytes)
        if job.state != JobState.PENDING:
            return []
        reasons = []
        if job.expires_at is not None and job.expires_at <= now_us:
            reasons.append(WaitReason("expired"))
        if job.not_before is not None and job.not_before > now_us:
            reasons.append(WaitReason("delay", until=job.not_before))
        pauses = self._engine.paused(now_us)
        if ends := [
            pause.until for pause in pauses if pause.scope in (None, job.scope) and pause.kind in (None, job.kind)
        ]:
            reasons.append(WaitReason("pause", until=None if None in ends else max(filter(None, ends))))
        if job.is_held:
            reasons.append(WaitReason("dependencies", jobs=job.waits_for))
        for name, rule, until_us, holder in self._engine.blocking_limits(key, id_bytes, now_us):
            reasons.append(WaitReason(rule, name, until_us, () if holder is None else (UUID(bytes=holder),)))
        return reasons

    def set_weight(self, scope: Scope, weight: int) -> None:
        """Give a scope `weight` (1 to 1,000) consecutive leases in each turn, instead of one.

        The weight is stored in the queue. It affects only leases across scopes with `QueueConfig(fairness="fair")`.
        """
        key = scope_key(scope)
        check.integer("weight", weight, 1, MAX_WEIGHT)
        self._now_us()  # raises StoreForked in a forked child
        self._ensure_scope_name(scope)
        self._engine.set_weight(key, weight)

    def weights(self) -> dict[Scope, int]:
        """Return the weights other than the default of 1, in the order in which their scopes take turns."""
        self._now_us()  # raises StoreForked in a forked child
        return {self._engine.scope_of(key): weight for key, weight in self._engine.weights()}

    # Stored settings

    def configure(self, /, **settings: Any) -> None:
        """Store settings in the queue, all or none, as in `configure(purge_after_secs=86400)`. None removes a setting.

        The names are those of `QueueConfig` for retention, attempts, backoff, leases and fairness. A stored value
        survives restarts, and every process uses it within seconds in place of its own. An argument of a single call or
        job, such as `max_attempts`, still takes precedence. See docs/reference/configuration.md.

        Raises ConfigError if a name or value is invalid or conflicts with another stored value.
        """
        values = setting_rules.validate(settings)
        self._now_us()  # raises StoreForked in a forked child
        if values:
            self._store_settings(values)
            self._fsync()

    def settings(self) -> dict[str, Setting]:
        """Return the current value and the source of each setting that `configure` accepts, and update `config`."""
        self._now_us()  # raises StoreForked in a forked child
        return {name: each._replace(value=copy(each.value)) for name, each in self._read_settings().items()}

    # Workers

    def workers(self, scope: Scope | None = None) -> builtins.list[WorkerInfo]:
        """Return the live workers, busy or idle, sorted by id. With a scope, return those that can lease from it.

        A worker is listed until it withdraws, or for 30 seconds after its last announcement. A program that leases jobs
        without `Worker` is listed only if it calls `announce_worker`. Reads no job.
        """
        workers = self._engine.workers(None if scope is None else scope_key(scope), self._now_us())
        decoded = (separate_batch_sizes(separate_limits(each)) for each in workers)
        return sorted(decoded, key=lambda each: (each.worker_id, each.started_at))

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
        """Add a worker to `workers` for 30 seconds, or refresh its entry. `Worker` calls this every five seconds.

        `scope` and `kinds` are those that it leases with. `started_at` is a timestamp that must be the same in every
        call; it distinguishes workers that share an id. Announcing has no effect on leasing. Raises TooBusy if 10,000
        other workers are listed, or 2,000 with this scope.
        """
        info = check.worker_info(scope, kinds, worker_id, started_at, concurrency, running, schedules)
        self._refresh_settings_if_due()  # a worker whose slots are all busy does not lease
        if not self._engine.announce_worker(info, self._now_us()):
            raise TooBusy(f"a queue lists at most {MAX_WORKERS} workers, and {MAX_WORKERS_PER_SCOPE} per scope")

    def withdraw_worker(self, worker_id: str, started_at: int) -> None:
        """Remove a worker from `workers` at once. Does nothing if it is not listed. Its leases are unaffected."""
        self._now_us()  # raises StoreForked in a forked child
        self._engine.withdraw_worker(worker(worker_id), check.integer("started_at", started_at, 0, MAX_TIME_US))

    # Reaping and retention

    def start_reaper(self) -> Reaper:
        """Start a thread that runs `reap_expired` every `reaper_interval_secs` until the queue is closed.

        The first pass runs immediately. Later calls return the same reaper. The owner of a shared queue already reaps
        on that schedule, so there the thread runs only its first pass and those that `run_now` requests.
        """
        # After an owner's death, a client's timer could reclaim leases before their holders have reconnected.
        reaper = self._new_reaper(MAX_SECS if self._is_shared else self._config.reaper_interval_secs)
        with self._reaper_lock:
            if self._reaper is not None:
                return self._reaper
            self._reaper = reaper
            try:
                reaper.start()
            except BaseException:  # for example, the process has reached its thread limit
                self._reaper = None
                raise
            return reaper

    def _new_reaper(self, interval_secs: float) -> Reaper:
        if self._engine.capabilities.single_owner:  # only it can report the progress of retention
            engine: Any = self._engine
            is_behind, idle_secs = engine.is_retention_behind, engine.retention_idle_secs
            return Reaper(self, interval_secs, is_behind=is_behind, idle_secs=idle_secs)
        return Reaper(self, interval_secs)

    def reap_expired(self, now_us: int | None = None) -> ReapReport:
        """Run one reaper pass over all scopes.

        Reclaims every lease that is at least `lease_grace_secs` past its deadline, marks expired pending jobs dead, and
        then archives and purges old finished jobs.

        A `now_us` in the future, by at most ten years, advances the queue's clock permanently: no job gets an earlier
        timestamp afterwards. A `now_us` in the past is treated as the current time. On PostgreSQL the clock is the
        database's, and a future time raises InvalidArgument.
        """
        at_us = self._now_us() if now_us is None else self._advance_clock(now_us)
        if self._refresh_time and not self._engine.capabilities.remote:
            self._read_settings()  # never purge by an outdated value
        return self._engine.reap_expired(at_us)

    def _exact_now_us(self) -> int:
        """Return the time to count a duration from. A client asks for it, because its own may have missed a step."""
        self._now_us()  # raises StoreForked in a forked child
        self._engine.sync_clock()
        return self._now_us()

    def _now_us_for(self, which: JobFilter) -> int:
        """Return the time at which to evaluate a filter. `Selection` validates the filter later."""
        return self._now_us() if getattr(which, "older_than_secs", None) is None else self._exact_now_us()

    def _advance_clock(self, at_us: int) -> int:
        """Step queue time forward to `at_us` if that is in the future, and return the current time."""
        now_us = self._now_us()
        if (at_us := check.timestamp_us("now_us", at_us, now_us)) <= now_us:
            return now_us
        self._engine.save_clock(at_us)  # first, so that no thread uses a time that a crash could undo
        return self._now_us.advance_to(at_us)

    def archive(self, scope: Scope, job_ids: Iterable[UUID], *, actor: str = "") -> Outcomes:
        """Archive up to 1,000 finished jobs in one write. Returns a JobRecord or an error for each.

        An archived job can still be found by id and idempotency key, and retried if it is dead. Archiving it again has
        no effect. The errors are InvalidTransition (the job is pending or leased), JobNotFound and CorruptRecord.
        `actor` is recorded in each job's event trail.
        """
        detail = check.optional_audit_detail(actor)
        key, ids = scope_key(scope), check.job_ids(job_ids)
        return once_per_job(self._engine, self._engine.archive_many, key, ids, detail, self._now_us())

    def purge(self, scope: Scope, job_ids: Iterable[UUID]) -> Outcomes:
        """Permanently delete up to 1,000 finished jobs, archived or not, in one write.

        This also deletes their payloads, results and workflow steps, and frees their idempotency keys. The outcomes are
        as for `archive`, plus JobAwaited for a dead job that blocks others. A returned record shows the job before
        deletion, but a payload or result that was stored in a separate row can no longer be read from it.
        """
        return once_per_job(self._engine, self._engine.purge_many, scope_key(scope), check.job_ids(job_ids))

    def erase(self, scope: Scope, *, dry_run: bool = False) -> EraseReport:
        """Permanently delete a scope's jobs, archive, steps, output, stored schedules, settings and name.

        Returns what the scope had. `dry_run` only counts. Running jobs lose their leases, so nothing that they write
        under those is stored, and their handlers can no longer enqueue into the scope. If any job is running,
        the call waits two seconds for its handler to notice. Stop the other programs that enqueue into the scope
        first, because a new job creates it again.

        The scope is paused meanwhile. If the call is interrupted, repeat it. In a directory, it rewrites every file,
        which needs free space and takes time in proportion to the whole queue. docs/guides/managing-jobs.md lists what
        remains, such as snapshots. Raises TooBusy if jobs keep arriving.
        """
        key, dry_run = scope_key(scope), check.flag("dry_run", dry_run)
        self._now_us()  # raises StoreForked in a forked child
        if self._engine.capabilities.erases:
            report = self._engine.erase(key, dry_run)
        else:
            erasure = Erasure(self._engine, self._now_us, key)
            report = erasure.preview()
            if not dry_run:
                erasure.run()
        if not dry_run:
            self._named_scopes.discard(key)
        return report

    def archived_estimate(self) -> int:
        """Return the approximate number of archived jobs. On disk this is RocksDB's estimate and needs no scan."""
        return self._engine.archived_estimate()

    # Storage maintenance

    def flush(self) -> None:
        """Block until every acknowledged write is on disk. Returns immediately in "sync" mode."""
        self._engine.flush()

    @property
    def failure(self) -> str | None:
        """The reason the queue is rejecting writes, or None if it is healthy.

        This describes the first failed write or the latest failed `reopen`, and appears in the StorageError of each
        rejected write. It is cleared when the store is reopened, either by `reopen` or automatically by a later write.
        """
        return self._engine.failure

    def reopen(self) -> None:
        """Reopen the underlying store after a write failure whose cause has been fixed.

        The directory stays locked and other calls block meanwhile. Writes also attempt this automatically, at most once
        per second. Raises StorageError if the store still cannot be written; reads keep working in that case.
        """
        self._engine.reopen()

    @property
    def recovered(self) -> Recovered | None:
        """The data loss found when the queue was opened with `recover`, or None if there was none."""
        return self._engine.recovered

    def fsck(self, *, repair: bool = False) -> FsckReport:
        """Check the consistency of all rows as of one point in time. Reads the whole store.

        With `repair`, index rows are rebuilt from the jobs, and rows that provably belong to no job are deleted. Job
        rows are never changed or deleted. The queue stays usable meanwhile. If the store is reopened, the check
        restarts; after 8 restarts it raises StorageError.
        """
        return self._engine.fsck(check.flag("repair", repair))

    def snapshot(self, directory: str | os.PathLike[str]) -> SnapshotReport:
        """Write a consistent copy of the queue to a new directory. The queue stays usable meanwhile.

        The directory is complete and fsynced if the call returns, and absent if it raises. Raises InvalidPath if the
        path exists or is inside the queue, and StorageError. `telha_queue.restore` creates a queue from the snapshot.
        """
        reserve_standard_descriptors()
        return self._engine.snapshot(directory)

    # Private methods. The compiled base calls `_refresh_settings` and the first four.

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
        self._refresh_settings_if_due()
        request = LeaseRequest(scope, n, max_bytes, kind_filter(kinds), worker(worker_id), self._ttl_us(ttl_secs))
        wait_us = check.duration_us("wait_secs", wait_secs)
        # A ticket costs a shared queue a round trip, and is needed only if no job is ready.
        if wait_us and self._is_shared and (leased := self._lease_within(0, request)):
            return leased
        return self._lease_within(wait_us, request)

    def _lease_within(self, wait_us: int, request: LeaseRequest) -> JobRecords:
        return lease_within(wait_us, request, self._engine, self._now_us, self._refresh_settings_if_due)

    def _chain(
        self,
        lease: JobRecord | Lease,
        result: bytes | None,
        late: str,
        then: Iterable[JobSpec],
        durability: str | None,
    ) -> JobRecords:
        """Return the completed job followed by its successors."""
        with self.transaction(durability=durability) as tx:
            tx.complete(lease, result=result, late=late)
            tx.enqueue_many(lease.scope, then)
        return tx.jobs

    def _retry_ancestors(self, jobs: JobRecords, detail: str | None) -> None:
        def retry(workflows: JobRecords) -> JobRecords:
            return self._engine.operate_many(workflows, Operation.RETRY, detail, self._now_us())

        repair = Repair(GatherReader.of_engine(self._engine))
        repair.ascend(jobs, retry)
        repair.start_counters(self.enqueue_many)

    def _search(self, which: JobFilter, limit: int, before: bytes | None, max_scanned: float) -> SearchPage:
        selection = Selection(which, self._now_us_for(which))
        return selection.page(self._engine, check.integer("limit", limit, 1, MAX_LIST), before, max_scanned)

    def _fsync(self) -> None:
        """Make the preceding write durable. In "sync" mode it already is."""
        if self._config.durability == "sync":
            return
        try:
            self._engine.flush()
        except StorageError as error:
            error.outcome = "unknown"  # the write was applied but may not survive
            raise

    def _store_scope_name(self, key: bytes, name: str) -> None:
        """Record a scope's name. Called before this instance first writes to the scope."""
        self._engine.set_scope_name(key, name)
        self._named_scopes.add(key)

    def _ensure_scope_name(self, scope: Scope | None) -> None:
        if scope is not None and scope.name is not None and scope.key not in self._named_scopes:
            self._store_scope_name(scope.key, scope.name)

    def _throttle(
        self, lease: JobRecord | Lease, delay_us: int, limit: str | None, may_hold: MayHold | None
    ) -> JobRecord:
        name = None if limit is None else check_limit.limit_name(limit)
        # An engine with its own `throttle` also chooses the end of the cooldown.
        now_us = self._now_us() if self._engine.capabilities.throttles else self._exact_now_us()
        return throttle(self._engine, token(lease), delay_us, name, may_hold, now_us)

    def _limit_specs(self) -> builtins.list[LimitSpec]:
        self._now_us()  # raises StoreForked in a forked child
        return self._engine.limits()

    def _stored_limit(self, name: str) -> LimitSpec:
        check_limit.limit_name(name)
        for spec in self._engine.limits():
            if spec.name == name:
                return spec
        raise InvalidArgument(f"there is no limit named {name!r}; create it first")

    def _scope_of(self, key: bytes | None) -> Scope | None:
        return None if key is None else self._engine.scope_of(key)

    def _limit_of(self, spec: LimitSpec) -> Limit:
        scope, kinds = self._scope_of(spec.scope), kind_patterns(spec.kinds)
        rate, cost_rate = _rates_of(spec)
        return Limit(spec.name, scope, kinds, spec.by, spec.running, rate, spec.ordered, spec.waiting, cost_rate)

    def _override_of(self, spec: OverrideSpec) -> LimitOverride:
        return LimitOverride(self._scope_of(spec.scope), spec.key, spec.running, *_rates_of(spec), spec.waiting)

    def _shared_update(self, lease: JobRecord | Lease, command: Command) -> JobRecord:
        """Like `Engine.update`, but it may share a write with concurrent ones."""
        calls = self._shared_calls.get()
        target = calls.combiner if calls is not None and self._engine.capabilities.networked else self._engine
        job: JobRecord = target.update(token(lease), command, self._now_us())
        return job

    def _shared_transaction(self) -> Transaction:
        """Like `transaction`, but it may share a write with concurrent ones."""
        combiner = self._combiner()
        return self.transaction() if combiner is None else combiner.transaction()

    def _run_blocking(self, call: Callable[[], bool], /) -> bool:
        """Make a call that uses another, blocking queue. `AsyncQueue` replaces this to keep its event loop free."""
        return call()

    def _combiner(self) -> Any:
        """Return the `Combiner` for transactions, if there is one and `transaction` is not overridden."""
        calls = self._shared_calls.get()
        is_overridden = getattr(self.transaction, "__func__", None) is not _OWN_TRANSACTION
        return None if calls is None or is_overridden else calls.combiner

    def _commit(self, work: WriteSet, needs_sync: bool) -> TransactionResult:
        check_transaction(self, work)
        for scope in work.groups:
            if scope.key not in self._named_scopes and scope.name is not None:
                self._store_scope_name(scope.key, scope.name)
        groups, debounced, now_us = [], [], self._now_us()
        for scope, jobs in work.groups.items():
            groups.append(JobGroup(scope.key, jobs))
            for job in jobs:
                job.count_from(now_us)
                if job.max_wait_us:
                    debounced.append(job)
        if debounced:
            exact_now_us = cache(self._exact_now_us)  # one call to the owner at most
            for job in debounced:
                check.debounce_times(job, exact_now_us)
        try:
            result = self._engine.transact(work.changes, groups, work.puts, now_us)
        except IdempotencyConflict:
            if not adopt_payloads(self, work.groups, work.specs):
                raise
            return self._commit(work, needs_sync)
        if needs_sync:
            self._fsync()
        return result

    def _key_holder(self, scope: Scope, key: str) -> Holder | None:
        """Read the holder of an idempotency key, as this queue's writes see it."""
        return read_holder(self, scope, key)

    def _start_settings(self, engine: Engine) -> None:
        if engine.capabilities.remote:  # its greeting had the settings
            self._refresh_time = time.monotonic() + setting_rules.REFRESH_SECS
            return
        self._settings.explicit = setting_rules.explicit_values(self._settings.own)
        self._read_settings()
        if engine.capabilities.networked:
            self._refresh_time = time.monotonic() + setting_rules.REFRESH_SECS

    def _store_settings(self, values: Mapping[str, Any]) -> None:
        self._engine.configure(values)
        self._read_settings()

    def _refresh_settings(self) -> None:
        """Pick up the changes of other processes before a lease."""
        self._refresh_time = time.monotonic() + setting_rules.REFRESH_SECS
        try:
            self._read_settings(is_worker=True)
        except ServerUnreachable:  # the lease would wait as long again
            raise
        except JobError as error:  # the lease can go on with the last known values
            _settings_log.debug("could not read the settings: %s", error)

    def _read_settings(self, is_worker: bool = False) -> dict[str, Setting]:
        # If two threads apply their results out of order, only a queue that refreshes would correct it.
        with nullcontext() if self._refresh_time else self._settings.lock:
            settings = self._engine.settings(is_worker)
            self._apply_settings(settings)
        return settings

    def _follow_owner(self, config: QueueConfig, settings: dict[str, Setting]) -> None:
        """Adopt the settings of a shared queue's owner, which can change when a server takes over."""
        self._settings.own = config
        self._apply_settings(settings)

    def _set_worker_ttl(self, secs: float) -> None:
        """Replace the default lease TTL in this process, unless one is stored."""
        self._settings.set_worker_ttl(secs)
        self._apply_settings(self._settings.resolved)
        if self._refresh_time:
            self._refresh_time = time.monotonic()

    def _apply_settings(self, settings: dict[str, Setting]) -> None:
        self._use_config(self._settings.apply(settings, self._engine.capabilities.remote))

    def _use_config(self, config: QueueConfig) -> None:
        self._config = config
        self._max_payload_bytes = config.max_payload_bytes
        ttl_us = round(config.lease_ttl_secs * 1_000_000)
        self._lease_ttl_us = self._past_ttls_us.setdefault(ttl_us, ttl_us)  # QueueBase needs old values kept alive

    def _ttl_us(self, lease_ttl_secs: float | None) -> int:
        return self._lease_ttl_us if lease_ttl_secs is None else check.ttl_us(lease_ttl_secs)

    def _abandon(self) -> None:
        """In a forked child, drop the parent's threads and disable an exclusive queue. Acquires no inherited lock."""
        if not self._survives_fork:
            self._now_us = ForkedClock()
        self._reaper_lock = type(self._reaper_lock)()
        self._settings.reset_lock()
        self._reaper = None
        self._before_close.clear()
        for keeper in tuple(self._keepers):
            keeper.abandon()


def _enqueue_valid(
    engine: Engine, scope: bytes, jobs: list[NewJob | InvalidArgument], atomic: bool, now_us: int
) -> Outcomes:
    """Enqueue the jobs that passed validation, and merge their outcomes with the validation errors of the rest."""
    if set(map(type, jobs)) == {NewJob}:
        return engine.enqueue_many(scope, jobs, atomic, now_us)  # type: ignore[arg-type]
    valid = [job for job in jobs if isinstance(job, NewJob)]
    remaining = iter(engine.enqueue_many(scope, valid, atomic, now_us) if valid else ())
    return [next(remaining) if isinstance(job, NewJob) else job for job in jobs]


_OWN_TRANSACTION = Queue.transaction
"""An application may override or wrap that method, for example to trace it. A shared write would bypass its version."""


@lru_cache(maxsize=16)  # building a command would add a quarter to the cost of a heartbeat
def _extension(ttl_us: int) -> Command:
    return Command(Operation.EXTEND, ttl_us=ttl_us)


def _rates_of(spec: LimitSpec | OverrideSpec) -> tuple[Rate | None, Rate | None]:
    rate, cost_rate = (
        (count, window_us / 1_000_000) if count and window_us else None
        for count, window_us in ((spec.rate_count, spec.rate_us), (spec.cost_count, spec.cost_us))
    )
    return rate, cost_rate


def _end_us(label: str, secs: float, now_us: int) -> int:
    return min(now_us + check.duration_us(label, secs), MAX_TIME_US)


def _limit_changed(name: str) -> InvalidArgument:
    return InvalidArgument(f"limit {name!r} was removed or redefined during the call; check it and try again")


def _format_seconds(us: int) -> str:
    return f"{us / 1_000_000:.3f}".rstrip("0").rstrip(".") + " s"
