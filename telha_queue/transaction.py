"""Transactions: job operations and application data writes, buffered and committed in one atomic write."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from typing import Any, NamedTuple, Self
from uuid import UUID

from telha_queue._internal._facade import new_job, new_jobs, scope_key, token
from telha_queue._internal.clock import MAX_TIME_US
from telha_queue.config import MAX_BATCH_BYTES, MAX_BATCH_JOBS
from telha_queue.data import STEPS_PREFIX, family_prefix, row_key
from telha_queue.engines.interface import DataWrite, JobRecords, JobUpdate, NewJob, TransactionResult
from telha_queue.errors import InvalidArgument, PayloadTooLarge, short_repr
from telha_queue.facade import arguments as check
from telha_queue.job import UNTIL_NAMES, JobRecord, JobSpec, Lease, Unique
from telha_queue.model.fences import fence
from telha_queue.model.postponed_rows import PAYLOADS_FAMILY
from telha_queue.model.transitions import Command, Operation
from telha_queue.scope import Scope

StepRows = Sequence[tuple[bytes, bytes | None]]
"""Keys and values in `STEPS_FAMILY`. None deletes."""

_DEAD_REASONS = ("attempts", "cancelled", "dependency", "expired", "not_retryable", "poison", "timeout")
_POSTPONED_PAYLOADS_PREFIX = family_prefix(PAYLOADS_FAMILY)

checkpoint_hooks: dict[tuple[UUID, int], Callable[[Transaction, bytes], None]] = {}
"""By job id and lease generation: adds the rows that belong with a running job's durable checkpoint to its write."""


def checkpoint_hook(lease: JobRecord | Lease) -> Callable[[Transaction, bytes], None] | None:
    """Return the entry of `checkpoint_hooks` for a lease, if any."""
    return checkpoint_hooks.get((UUID(bytes=token(lease).job_id), lease.lease_generation)) if checkpoint_hooks else None


def is_postponed_payload(put: DataWrite) -> bool:
    """Whether a write stores the payload of a postponed job.

    A transaction's first such write is exempt from MAX_BATCH_BYTES, because a single payload may be larger.
    """
    return put.value is not None and put.key.startswith(_POSTPONED_PAYLOADS_PREFIX)


def outcome_command(
    result: bytes | None, dead_reason: str | None, detail: str | None, not_before: int | None, unique: Unique | None
) -> Command:
    """Return the command for these arguments of `Transaction.record_outcome`. Raises InvalidArgument."""
    if dead_reason is not None and dead_reason not in _DEAD_REASONS:
        raise InvalidArgument(f"dead_reason must be one of {', '.join(_DEAD_REASONS)}, not {short_repr(dead_reason)}")
    if dead_reason is not None and result is not None:
        raise InvalidArgument("a dead job has no result; pass result or dead_reason, not both")
    key, until = ("", 0) if unique is None else check.unique_fields(unique, 0)[:2]
    if unique is not None and (dead_reason is None or not isinstance(unique.until, str)):
        raise InvalidArgument("unique applies only to a dead job, with until='done' or 'leased'; omit it")
    return Command(
        Operation.RECORD_OUTCOME,
        key,
        until,
        detail=None if detail is None else check.detail(detail),
        continuation=(dead_reason or "").encode(),
        not_before=None if not_before is None else check.integer("not_before", not_before, 1, MAX_TIME_US),
    )


def fence_update(lease: JobRecord | Lease, resets_attempts: bool = False) -> JobUpdate:
    """Return the update that lets a transaction commit only while a lease is held.

    Its resulting record may be abridged, unless it resets the attempts, which rewrites the job.
    """
    held = token(lease)
    if resets_attempts:
        return JobUpdate(held.scope, held.job_id, Command(Operation.RESET, held.worker_id, held.lease_generation))
    return JobUpdate(held.scope, held.job_id, fence(held.worker_id, held.lease_generation))


def recorded_unique(command: Command) -> Unique | None:
    """Return the `unique` from which `outcome_command` has made a command."""
    return Unique(command.worker_id, UNTIL_NAMES.get(command.lease_generation, "")) if command.worker_id else None


def progress_update(lease: JobRecord | Lease, fraction: float, text: str | None, ttl_us: int = 0) -> JobUpdate:
    """Return the update that reports a job's progress."""
    held, (millionths, detail) = token(lease), check.progress(fraction, text)
    command = Command(
        Operation.PROGRESS, held.worker_id, held.lease_generation, progress=millionths, detail=detail, ttl_us=ttl_us
    )
    return JobUpdate(held.scope, held.job_id, command)


class WriteSet(NamedTuple):
    """The buffered operations of a transaction."""

    changes: list[JobUpdate]
    groups: dict[Scope, list[NewJob]]
    puts: list[DataWrite]
    specs: list[JobSpec]
    """Those given to `enqueue_many`, which may be able to resolve the conflict of an idempotency key."""

    def finishes(self, job_id: bytes) -> bool:
        """Whether the transaction is certain to leave this job completed or dead."""
        return any(change.job_id == job_id and _is_final(change.command) for change in self.changes)


def _is_final(command: Command) -> bool:
    if command.operation is Operation.FAIL:
        return not command.retryable
    return command.operation in (Operation.COMPLETE, Operation.CANCEL)


def steps_write(lease: JobRecord, rows: StepRows, resets_attempts: bool = False) -> WriteSet:
    """Return the transaction that writes rows of `STEPS_FAMILY` under a lease. The caller must observe the limits."""
    puts = [DataWrite(STEPS_PREFIX + key, value) for key, value in rows]
    return WriteSet([fence_update(lease, resets_attempts)], {}, puts, [])


class Transaction:
    """An atomic batch of operations. Use it from one thread, in one `with` block.

    Each method validates its arguments and buffers the operation; nothing is read or written until the block ends. The
    commit applies everything in one write. If a lease is lost or a job is in the wrong state, it applies nothing and
    raises the first error. An exception inside the block discards the transaction.

    The limits are 1,000 job operations, 1,000 data rows, and 16 MiB of payloads, checkpoints, keys and values. The call
    that would exceed a limit raises InvalidArgument.

    Operations on existing jobs apply in order, and before all enqueues. Completing a job thus frees its unique key for
    a new job anywhere in the block.
    """

    def __init__(
        self, commit: Callable[[WriteSet], TransactionResult], now_us: Callable[[], int], max_payload_bytes: int
    ) -> None:
        """Use `Queue.transaction` instead of calling this directly."""
        self._commit = commit
        self._now_us = now_us
        self._max_payload_bytes = max_payload_bytes
        self._work = WriteSet([], {}, [], [])
        self._order: list[tuple[Scope | None, int]] = []
        """Where to find each operation's result: (scope, index) for a new job, (None, index) for an update."""
        self._hooks: list[Callable[[Transaction], None]] = []
        self._size_bytes = 0
        self._is_open = self._is_finished = False
        self._jobs: JobRecords | None = None

    @property
    def jobs(self) -> JobRecords:
        """The resulting records, one per job operation, in call order.

        Raises InvalidArgument unless the transaction has committed.
        """
        if self._jobs is None:
            raise InvalidArgument("the transaction is not committed")
        return self._jobs

    def __enter__(self) -> Self:
        if self._is_open or self._is_finished:
            raise InvalidArgument("a transaction can be entered only once")
        self._is_open = True
        return self

    def __exit__(self, exc_type: object, *exc_info: object) -> None:
        try:
            while self._hooks and exc_type is None:
                self._hooks.pop(0)(self)
        finally:
            self._is_open, self._is_finished = False, True
        if exc_type is None:
            self._on_committed(self._commit(self._work))

    def _on_committed(self, result: TransactionResult) -> None:
        changed, stored = result
        if not stored:
            self._jobs = changed
            return
        by_scope = dict(zip(self._work.groups, stored, strict=True))
        self._jobs = [(changed if scope is None else by_scope[scope])[index] for scope, index in self._order]

    # Job operations. See the `Queue` methods of the same names.

    def enqueue(self, scope: Scope, kind: str, payload: bytes = b"", **options: Any) -> None:
        """Enqueue a job. `options` are the fields of `JobSpec`; duplicate keys work as in `Queue.enqueue`.

        New jobs are applied after all operations on existing jobs, regardless of call order. Durations such as
        `delay_secs` count from the commit.
        """
        spec = JobSpec(kind, payload, **options)
        self._add_jobs(scope, [new_job(*spec, self._max_payload_bytes, self._now_us())])

    def enqueue_many(self, scope: Scope, jobs: Iterable[JobSpec]) -> None:
        """Enqueue several jobs. Each may depend on earlier jobs in the list."""
        scope_key(scope)
        offset = len(self._work.groups.get(scope, ()))
        specs = jobs if type(jobs) is list else check.spec_list("jobs", jobs)
        check.specs_in_scope(scope, specs)
        checked = new_jobs(specs, self._max_payload_bytes, self._now_us(), True, offset)
        self._add_jobs(scope, checked)  # type: ignore[arg-type]
        self._work.specs.extend(specs)

    def complete(self, lease: JobRecord | Lease, *, result: bytes | None = None, late: str = "refuse") -> None:
        """Complete a job, optionally storing a result."""
        value = None if result is None else check.blob("result", result, self._max_payload_bytes)
        self._add_fenced(lease, Operation.COMPLETE, value, accept_late=check.late(late))

    def fail(
        self,
        lease: JobRecord | Lease,
        error: str,
        *,
        retryable: bool = True,
        delay_secs: float | None = None,
        cause: str = "error",
        default_max_attempts: int | None = None,
    ) -> None:
        """Record a failed attempt."""
        failure = check.failure_info(error, retryable, delay_secs, cause, default_max_attempts)
        self._add_fenced(lease, Operation.FAIL, **failure._asdict())

    def release(self, lease: JobRecord | Lease, *, delay_secs: float = 0) -> None:
        """Return a leased job to the queue without counting an attempt."""
        self._add_fenced(lease, Operation.RELEASE, delay_us=check.duration_us("delay_secs", delay_secs))

    def extend(
        self, lease: JobRecord | Lease, *, lease_ttl_secs: float | None = None, resets_attempts: bool = False
    ) -> None:
        """Extend a lease, so that the transaction commits only while the lease is held.

        `resets_attempts` also sets the job's `attempts` and `crashes` to 0, which restarts its limits and backoff.
        """
        operation = Operation.RESET if check.flag("resets_attempts", resets_attempts) else Operation.EXTEND
        self._add_fenced(lease, operation, ttl_us=check.heartbeat_us(lease_ttl_secs))

    def checkpoint(
        self,
        lease: JobRecord | Lease,
        continuation: bytes,
        *,
        durable: bool = False,
        lease_ttl_secs: float | None = None,
    ) -> None:
        """Save a continuation and extend the lease.

        If `durable`, all output emitted before the commit is final; recording that takes one of the transaction's rows.
        """
        value = check.continuation(continuation, self._max_payload_bytes)
        ttl_us, is_durable = check.heartbeat_us(lease_ttl_secs), check.flag("durable", durable)
        self._add_fenced(lease, Operation.CHECKPOINT, continuation=value, durable=is_durable, ttl_us=ttl_us)
        if is_durable and (hook := checkpoint_hook(lease)):
            self._hooks.append(lambda tx: hook(tx, value))

    def retry(self, scope: Scope, job_id: UUID, *, actor: str = "") -> None:
        """Make a dead job pending again. Unlike `Queue.retry`, this does not retry the workflows that died of it."""
        detail = check.optional_audit_detail(actor)
        self._add_change(JobUpdate(scope_key(scope), check.uuid_bytes(job_id), Command(Operation.RETRY, detail=detail)))

    def cancel(self, scope: Scope, job_id: UUID, reason: str = "", *, actor: str = "") -> None:
        """Cancel a pending or leased job."""
        detail = check.optional_audit_detail(actor, reason)
        self._add_change(
            JobUpdate(scope_key(scope), check.uuid_bytes(job_id), Command(Operation.CANCEL, detail=detail))
        )

    def record_outcome(
        self,
        scope: Scope,
        job_id: UUID,
        *,
        result: bytes | None = None,
        dead_reason: str | None = None,
        detail: str | None = None,
        not_before: int | None = None,
        unique: Unique | None = None,
    ) -> None:
        """Finish a pending job without running it, because it has already finished in another queue.

        The job completes with `result`, or dies if there is a `dead_reason`. `detail` goes into the event trail, where
        it is a dead job's error. `not_before` replaces a dead job's due time, which a retry may restore.
        `unique` gives a dead job without a unique key the one that its retry must reclaim. Had it been enqueued with
        that key, it could have absorbed a new job.

        The commit raises InvalidTransition if the job has ever been leased, or would complete while it is blocked. It
        raises UnsupportedByEngine if the server or the queue's owner is 0.7.0 or older.
        """
        command = outcome_command(result, dead_reason, detail, not_before, unique)
        value = None if result is None else check.blob("result", result, self._max_payload_bytes)
        self._add_change(JobUpdate(scope_key(scope), check.uuid_bytes(job_id), command, value), len(value or b""))

    # Application data

    def put(self, family: str, key: bytes, value: bytes) -> None:
        """Set a key in a family of application data. Read it with `Queue.data`.

        The limits are 64 bytes of printable text for `family`, 1 KiB for `key` and `max_payload_bytes` for `value`. The
        key must not be empty. The last write to a key wins; only a lease in the transaction excludes other workers.
        Backups include this data, and job operations and `fsck` leave it alone.

        The families "telha.steps" (steps and live output), "telha.history" (the dashboard's charts),
        "telha.internal_scopes", "telha.postponed" and "telha.postponed.payloads" are reserved.
        """
        self._add_put(DataWrite(row_key(family, key), check.blob("value", value, self._max_payload_bytes)))

    def delete(self, family: str, key: bytes) -> None:
        """Delete a key if it exists."""
        self._add_put(DataWrite(row_key(family, key), None))

    def _fence(self, lease: JobRecord | Lease, resets_attempts: bool = False) -> None:
        """Like `extend`, but usually without rewriting the job. See `fence_update`."""
        self._add_change(fence_update(lease, resets_attempts))

    def _progress(
        self,
        lease: JobRecord | Lease,
        fraction: float,
        text: str | None = None,
        *,
        lease_ttl_secs: float | None = None,
    ) -> None:
        """See `Queue.progress`. A server receives the reports of a worker's jobs in this form."""
        self._add_change(progress_update(lease, fraction, text, check.heartbeat_us(lease_ttl_secs)))

    def _add_fenced(
        self, lease: JobRecord | Lease, operation: Operation, result: bytes | None = None, **fields: Any
    ) -> None:
        """Buffer an operation under a lease. `fields` are those of `Command`."""
        lease_token = token(lease)
        command = Command(operation, lease_token.worker_id, lease_token.lease_generation, **fields)
        self._add_change(
            JobUpdate(lease_token.scope, lease_token.job_id, command, result),
            len(command.continuation) + len(result or b""),
        )

    def _add_change(self, change: JobUpdate, size_bytes: int = 0) -> None:
        self._require_capacity(1)
        self._reserve_bytes(size_bytes)
        self._order.append((None, len(self._work.changes)))
        self._work.changes.append(change)

    def _add_jobs(self, scope: Scope, jobs: list[NewJob]) -> None:
        scope_key(scope)
        self._require_capacity(len(jobs))
        self._reserve_bytes(sum(len(job.payload) for job in jobs))
        group = self._work.groups.setdefault(scope, [])
        self._order += [(scope, len(group) + n) for n in range(len(jobs))]
        group += jobs

    def _add_put(self, put: DataWrite) -> None:
        self._require_open()
        if len(self._work.puts) == MAX_BATCH_JOBS:
            raise InvalidArgument(f"a transaction can write at most {MAX_BATCH_JOBS} rows")
        is_exempt = is_postponed_payload(put) and not any(map(is_postponed_payload, self._work.puts))
        if not is_exempt:
            self._reserve_bytes(len(put.key) + len(put.value or b""))
        self._work.puts.append(put)

    def _require_capacity(self, count: int) -> None:
        self._require_open()
        if len(self._order) + count > MAX_BATCH_JOBS:
            raise InvalidArgument(f"a transaction can contain at most {MAX_BATCH_JOBS} job operations")

    def _reserve_bytes(self, size_bytes: int) -> None:
        if self._size_bytes + size_bytes > MAX_BATCH_BYTES:
            raise PayloadTooLarge(
                "the transaction", size_bytes=self._size_bytes + size_bytes, limit_bytes=MAX_BATCH_BYTES
            )
        self._size_bytes += size_bytes

    def _require_open(self) -> None:
        if not self._is_open:
            raise InvalidArgument("a transaction can be used only inside its `with` block")
