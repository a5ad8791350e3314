"""The interface between `Queue` and a storage engine. It is internal and may change in any release.

An engine provides queue operations, not storage primitives. Each is one atomic write or one bounded read and behaves
the same on every engine. tests/engine/ is the conformance suite; add a fixture there for a new engine.

`Queue` validates all arguments, so engines need not. The conventions are:
- A scope is its 32-byte key and a job id is 16 bytes. A scope of None, where allowed, means any scope.
- Times are integer microseconds. Engines have no clock, so `now_us` is always an argument.
- An optional time or limit that is not set is None.
"""

from __future__ import annotations

import builtins
import os
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Protocol

from telha_queue._internal._facade import LeaseToken as LeaseToken
from telha_queue._internal._facade import NewJob as NewJob
from telha_queue._internal._facade import token as token_of
from telha_queue._internal._keeper import Renewer
from telha_queue.engines.lease_status import read_statuses
from telha_queue.engines.long_filter import LongFilter
from telha_queue.errors import CorruptRecord, JobNotFound, PermissionDenied, UnsupportedByEngine
from telha_queue.job import (
    FINISHED_STATES,
    LAST_ID,
    Cause,
    Exact,
    JobRecord,
    JobState,
    LeaseStatus,
    ReapReport,
    Recovered,
    scope_and_id,
)
from telha_queue.job import JobRecords as JobRecords
from telha_queue.job import Outcomes as Outcomes
from telha_queue.model.transitions import Command, Operation
from telha_queue.reports import Changes, EraseReport, FsckReport, Pause, Setting, SnapshotReport, WorkerInfo
from telha_queue.scope import Scope

MAX_LEASE_BYTES = 2**40  # larger than any batch, so effectively unlimited
UNFENCED = frozenset({Operation.RETRY, Operation.CANCEL, Operation.RESCHEDULE})
"""The operations of `Engine.update` that need no lease."""
_HELD_PAGE_JOBS = 32  # a record can have two checkpoints of 1 MiB

Kinds = tuple[tuple[str, bool], ...] | None
"""A kind filter: (text, is_exact) pairs, or None for all kinds. One of more than 64 pairs is a `LongFilter`."""
Prefetch = tuple[int, int, Kinds]
"""The bounds of what `finish_many` may lease beyond `n`: (jobs, payload bytes, kinds). See rules/prefetch.py."""
LeaseTerms = tuple[bytes | None, Kinds, str, int, Prefetch | None]
"""The arguments of a lease that a worker repeats in every call: (scope, kinds, worker_id, ttl_us, prefetch)."""
Results = Sequence[bytes | None] | None
"""A result or None for each completed job, or None if no job has one."""
FinishResult = tuple[Outcomes, JobRecords]
"""The outcomes of the finished jobs, and the leased jobs."""
TransactionResult = tuple[JobRecords, list[JobRecords]]
"""The updated jobs, and the new jobs of each group."""
ScopeNames = list[tuple[bytes, str | None]]
Weights = list[tuple[bytes, int]]
LimitBlocks = list[tuple[str, str, int | None, bytes | None]]
"""(limit name, reason, when it ends, id of the job that must go first), as in `WaitReason`."""
LimitKey = tuple[bytes | None, str | None]
"""(scope, group or kind), with None for a part that the limit does not count by."""
KeyUsages = list[tuple[bytes | None, str | None, int, int, int, int, int, int | None, "OverrideSpec | None"]]
"""The fields of `LimitUsage`, for each key."""


def kind_pairs(patterns: Sequence[str] | None) -> Kinds:
    """Convert prefixes and `Exact` kinds, which are already valid, to a kind filter."""
    return None if patterns is None else tuple((str(pattern), isinstance(pattern, Exact)) for pattern in patterns)


def kind_patterns(kinds: Kinds) -> tuple[str, ...] | None:
    """Reverse `kind_pairs`."""
    if type(kinds) is LongFilter:
        return kinds.patterns
    return None if kinds is None else tuple(Exact(text) if is_exact else text for text, is_exact in kinds)


def unfenced(scope: bytes, job_id: bytes) -> LeaseToken:
    """Return the token for an operation in `UNFENCED`, which names a job but no lease."""
    return LeaseToken(scope, job_id, "", 0)


class Capabilities(NamedTuple):
    """How engines differ. Callers and the conformance suite test these, never an engine's class or attributes.

    A server wraps its engine in a proxy, which `isinstance` would not see through.
    """

    durable: bool
    """Jobs survive a restart."""
    single_owner: bool
    """This process has a queue directory open, which no other can open meanwhile. The engine is a `RocksEngine`."""
    native_keeper: bool = False
    """`renewer` is supported, so a native thread can renew leases on the system clock without the GIL."""
    wakes_when_due: bool = False
    """`wait_ready` also returns when a job that was delayed at the time of the ticket becomes due."""
    remote: bool = False
    """Another process owns the store and reaps its expired leases, so workers need no reaper or permission to reap."""
    networked: bool = False
    """Calls may cross a network, so concurrent calls can be faster than consecutive batches."""
    throttles: bool = False
    """`throttle` is supported, and runs `Queue.throttle` as one call."""
    erases: bool = False
    """`erase` is supported, and replaces `forget_scope`."""
    has_database: bool = False
    """The engine is a `PostgresEngine`, with `database` and its other members."""
    reads_finished: bool = False
    """`finished_among` is cheap enough to poll, and one wait can cover all jobs. See `ANY_JOB`."""


class FailureInfo(NamedTuple):
    """The validated arguments of `Queue.fail`."""

    detail: str
    """The error message for the event trail."""
    retryable: bool
    delay_us: int | None
    """Overrides the backoff."""
    cause: Cause
    default_max_attempts: int | None = None

    def command(self) -> Command:
        """Return the FAIL command with these arguments."""
        return Command(Operation.FAIL, **self._asdict())

    @classmethod
    def of(cls, command: Command) -> FailureInfo:
        """Reverse `command`."""
        detail = command.detail or ""
        return cls(detail, command.retryable, command.delay_us, command.cause, command.default_max_attempts)


class JobUpdate(NamedTuple):
    """An operation on an existing job within a transaction."""

    scope: bytes | None
    job_id: bytes
    command: Command
    result: bytes | None = None
    """Only for COMPLETE."""


class JobGroup(NamedTuple):
    """The new jobs of one scope within a transaction."""

    scope: bytes
    jobs: list[NewJob]


class DataWrite(NamedTuple):
    """An application data write within a transaction. A value of None deletes the key."""

    key: bytes
    value: bytes | None


class LimitSpec(NamedTuple):
    """The validated arguments of `Queue.set_limit`."""

    name: str
    scope: bytes | None
    kinds: Kinds
    by: str
    running: int | None
    rate_count: int | None
    rate_us: int | None
    ordered: bool
    waiting: int | None
    cost_count: int | None = None
    cost_us: int | None = None

    @property
    def restricts_leases(self) -> bool:
        """Whether the limit has a rule other than `waiting`."""
        return bool(self.running or self.rate_count or self.cost_count)


class OverrideSpec(NamedTuple):
    """The validated arguments of `Queue.set_limit_override`. `scope` and `key` form a `LimitKey`."""

    name: str
    scope: bytes | None
    key: str | None
    running: int | None = None
    rate_count: int | None = None
    rate_us: int | None = None
    cost_count: int | None = None
    cost_us: int | None = None
    waiting: int | None = None


class HintChannel(Protocol):
    """Carries the hints of facade/hints.py, which a key ties to a job. It stores nothing, and may lose any of them."""

    def request(self, keys: Sequence[bytes]) -> None:
        """Make `is_requested` true for these keys, in all processes, for at least `REQUEST_SECS`."""

    def is_requested(self, key: bytes) -> bool:
        """Return whether a key has a request. One from another process may be noticed a little late."""

    def send(self, key: bytes) -> None:
        """Pass a hint to the `wait` of all processes."""

    def wait(self, ticket: int, timeout_us: int) -> tuple[int, list[bytes]]:
        """Return a new ticket and the hints since an earlier one, waiting for the first. May return early.

        With 0 or an unknown ticket, the result has all recent hints.
        """


class Engine(Protocol):
    """The base class of all engines: a thread-safe job store. After `close`, operations raise StoreClosed.

    An engine must implement each method that has only a docstring. The others are defaults, which it may replace.

    An operation on a specific job raises JobNotFound if the scope has no such job. Archived jobs are found and updated
    like live ones.

    An operation that takes a token is fenced: unless the token is the current lease, it raises LeaseConflict and writes
    nothing. Its batch version applies the tokens in order and returns one outcome each. A rejection does not affect the
    other tokens, unless `atomic` is set; then the first one is raised and nothing is written.
    """

    capabilities: Capabilities
    database: Any = None
    """The `Database` of an engine with `Capabilities.has_database`."""

    @property
    def client_identity(self) -> str:
        """Equal for clients of one server or database that may use the same leases, else empty. May have a secret."""
        return ""

    # Enqueueing and leasing

    def set_scope_name(self, scope: bytes, name: str) -> None:
        """Store the name from which a scope's key was derived. Writes nothing if it is already stored."""

    def enqueue(self, scope: bytes, job: NewJob, now_us: int) -> JobRecord:
        """Store a pending job, or return the job in this scope that owns its idempotency key or unique key.

        Raises IdempotencyConflict if the owner of an unexpired idempotency key has a different kind or payload. A
        conflict on the unique key is resolved in the same write, as `Unique` describes. Raises BacklogFull if a new
        job would exceed a `waiting` limit.
        """

    def enqueue_many(self, scope: bytes, jobs: Sequence[NewJob], atomic: bool, now_us: int) -> Outcomes:
        """Enqueue jobs in order in one write. Keys are also compared with earlier jobs in the batch.

        An error that `enqueue` would raise becomes that job's outcome, including the error for a key that points to a
        corrupt row. With `atomic`, it is raised instead.
        """

    def lease_next(
        self, scope: bytes | None, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecord | None:
        """Lease the first job that is due, unexpired, allowed by every limit and matches `kinds`, or return None.

        Jobs are ordered by (priority, created_at, job_id), both within a scope and across scopes. With "fair" fairness
        and no scope, scopes instead take turns in key order, with `weight` consecutive leases each. A scope without an
        eligible job loses its turn. Each kind filter has its own position, which need not survive a restart.
        """

    def lease_many(
        self, scope: bytes | None, n: int, max_bytes: int, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecords:
        """Lease up to `n` jobs in one write, in the order of `lease_next`.

        Stops before the total payload size exceeds `max_bytes`, but leases the first job regardless of its size.
        """

    # Updating jobs

    def update(self, token: LeaseToken, command: Command, now_us: int) -> JobRecord:
        """Apply a command to a job, by the rules of model/transitions.py. The token supplies the worker and generation.

        EXTEND, CHECKPOINT, PROGRESS, STATS, FAIL, RELEASE and RECLAIM are fenced. A TTL of 0 selects the original TTL.

        RETRY, CANCEL and RESCHEDULE take an `unfenced` token, and raise InvalidTransition if the job's state does not
        allow them. A retried job reacquires its unique key; raises UniqueConflict if another job holds it.
        """

    def update_many(
        self, tokens: Sequence[LeaseToken], commands: Sequence[Command], atomic: bool, now_us: int
    ) -> Outcomes:
        """Apply one command per token in one write. The commands are all FAIL, or all the same EXTEND; at least one."""

    def report_cost(self, token: LeaseToken, cost: int, now_us: int) -> JobRecord:
        """Replace the lease's cost in every window that still has it, and append the "stats" event "cost N"."""

    def complete(self, token: LeaseToken, accept_late: bool, result: bytes | None, now_us: int) -> JobRecord:
        """Complete a job and store its result in one write.

        `accept_late` also accepts a lease that was reaped, provided that the job has not been leased since.
        """

    def complete_many(self, tokens: Sequence[LeaseToken], accept_late: bool, atomic: bool, now_us: int) -> Outcomes:
        """Complete several jobs in one write."""

    def complete_and_lease(self, token: LeaseToken, kinds: Kinds, ttl_us: int, now_us: int) -> JobRecord | None:
        """Complete a job and lease the next one in its scope, if any, for the same worker in one write.

        Raises only if the completion failed or its outcome is unknown, not if only the lease failed.
        """

    def finish_many(
        self,
        tokens: Sequence[LeaseToken],
        results: Results,
        failures: Sequence[FailureInfo],
        accept_late: bool,
        n: int,
        terms: LeaseTerms | None,
        now_us: int,
    ) -> FinishResult:
        """Fail the last `len(failures)` jobs and complete the others, in order. Then lease `n`, unless `terms` is None.

        The lease is that of `lease_many` after the outcomes, and normally shares their write. If it alone fails, fewer
        jobs or none are returned. There is at least one token.
        """

    def throttle(self, token: LeaseToken, delay_us: int, limit: str | None, now_us: int) -> JobRecord:
        """Run `Queue.throttle` in a server, with the rights of the client. Requires `Capabilities.throttles`."""
        raise UnsupportedByEngine("only a server throttles in one call")

    # Transactions and application data

    def transact(
        self, changes: Sequence[JobUpdate], groups: Sequence[JobGroup], puts: Sequence[DataWrite], now_us: int
    ) -> TransactionResult:
        """Apply everything in one write, or raise the first error and apply nothing.

        Updates are applied in order, each seeing the effect of earlier ones. New jobs follow, also in order; duplicate
        keys work as in `enqueue`. The record for a fence may be abridged; see model/fences.py.
        """

    def data_get(self, key: bytes) -> bytes | None:
        """Return the value of an application data row, or None."""

    def data_scan(self, prefix: bytes, after: bytes, limit: int, max_bytes: int) -> list[tuple[bytes, bytes]]:
        """Return up to `limit` rows whose key starts with `prefix` and is greater than `after`, in key order.

        Stops before the total size exceeds `max_bytes`, but returns the first row regardless of its size.
        """

    # Reading jobs

    def get(self, scope: bytes, job_id: bytes) -> JobRecord:
        """Look up a job in a scope."""

    def find(self, job_id: bytes) -> JobRecord:
        """Look up a job in any scope."""

    def list(
        self,
        scope: bytes | None,
        state: JobState | None,
        kinds: Kinds,
        limit: int,
        after: bytes | None,
        archived: bool = False,
        group: str | None = None,
        ready_at_us: int | None = None,
    ) -> JobRecords:
        """Return live or archived jobs after the key `after`, ordered by (scope, state, priority, created_at, id).

        `ready_at_us` selects the jobs that `ready_counts(scope, kinds, ready_at_us)` counts, before `group` is applied.
        It requires `state` to be PENDING and `archived` to be false.

        Corrupt rows are skipped; the RocksDB engine counts them in `corrupt_rows`.
        """

    def list_newest(
        self, scope: bytes | None, state: JobState, archived: bool, since_us: int, before: bytes, limit: int
    ) -> JobRecords:
        """Return the live or archived jobs of one state whose `position_of` is below `before`, highest first.

        Jobs whose `listed_at` is earlier than `since_us` are omitted. `archived` requires a finished state. This method
        and the next two skip corrupt rows, and return fewer than `limit` jobs only if there are no more.
        """

    def list_by_id_prefix(self, scope: bytes | None, id_prefix: str, before: bytes, limit: int) -> JobRecords:
        """Return the live and archived jobs in `id_range(id_prefix, before)`, highest id first."""

    def list_by_key(self, scope: bytes | None, idempotency_key: str, before: bytes, limit: int) -> JobRecords:
        """Return each scope's last owner of an idempotency key if its id is below `before`, highest id first."""

    def key_owners(self, scope: bytes, idempotency_keys: Sequence[str]) -> JobRecords:
        """Return the last owner of each of the distinct keys that has one, in the order of the keys."""
        return [job for key in idempotency_keys for job in self.list_by_key(scope, key, LAST_ID, 1)]

    def check_leases(self, tokens: Sequence[LeaseToken]) -> builtins.list[LeaseStatus]:
        """Return the status of each of at least one lease."""
        return read_statuses(lambda scope, job: self.find(job) if scope is None else self.get(scope, job), tokens)

    def held_leases(self, scope: bytes | None, holder: str) -> builtins.list[LeaseToken]:
        """Return the leases whose worker id ends with `holder`."""
        leases: builtins.list[LeaseToken] = []
        after = None
        while page := self.list(scope, JobState.LEASED, None, _HELD_PAGE_JOBS, after):
            leases += (token_of(job) for job in page if (job.worker_id or "").endswith(holder))
            after = page[-1].key
        return leases

    def finished_among(self, keys: Sequence[bytes]) -> dict[int, JobRecord | None]:
        """Given any earlier key of each job, return the finished ones by index, and None for those it cannot read."""
        found: dict[int, JobRecord | None] = {}
        by_job: dict[tuple[bytes, bytes], builtins.list[int]] = {}
        for index, key in enumerate(keys):
            by_job.setdefault(scope_and_id(key), []).append(index)
        for (scope, job_id), indexes in by_job.items():
            try:
                if (record := self.get(scope, job_id)).state in FINISHED_STATES:
                    found.update(dict.fromkeys(indexes, record))
            except (JobNotFound, CorruptRecord, PermissionDenied):
                found.update(dict.fromkeys(indexes))
        return found

    def dependents(self, scope: bytes, job_id: bytes, limit: int, after: bytes | None) -> JobRecords:
        """Return the live and archived dependents of a job in id order, starting after the id `after`."""

    def scopes(self) -> ScopeNames:
        """Return the scopes with live or archived jobs, in key order, with their stored (possibly corrupt) names."""

    def scope_of(self, scope: bytes) -> Scope:
        """Return the `Scope` for a key, including its name if one is stored."""

    # Statistics and the change feed

    def counts(self, scope: bytes | None, kinds: Kinds) -> dict[JobState, int]:
        """Return the exact number of live jobs in every state, reflecting every write that has returned.

        A corrupt row is counted under the state in its key, but only if `kinds` is None.
        """

    def counts_by_kind(self, scope: bytes | None) -> dict[str, dict[JobState, int]]:
        """Return `counts` for each kind that has jobs, in UTF-8 byte order. Corrupt rows have the kind ""."""

    def oldest_ready(self, scope: bytes | None, kinds: Kinds, now_us: int) -> int | None:
        """Return the minimum of max(created_at, not_before) over the ready jobs that no limit blocks, or None.

        A job counts if it is due and unpaused, has no `blocking_limits`, and does not wait behind a job that a budget
        refuses. To find the latter, take one kind's due jobs in lease order, without those that a rule other than
        "cost" blocks. Then, for each group, each scope and the queue, in that order: if a budget at that level refuses
        the first remaining job there, drop all the jobs there.

        With `scope`, take only its jobs, and judge "cost" as `lease_many(scope)` does: a budget that scopes share also
        keeps room for the kind's first job in the other scopes, if that is earlier. With or without `scope`, the result
        is thus None exactly if `ready_counts` is empty.

        If a budget exists and over 32 of `kinds` have pending jobs in `scope`, an engine may take the minimum over the
        jobs that `ready_counts` counts instead. PostgreSQL does so where that is likely to be faster.
        """

    def ready_counts(self, scope: bytes | None, kinds: Kinds, now_us: int) -> dict[str, int]:
        """Count the jobs that an unbounded `lease_many(scope, kinds)` in priority order would return, by kind.

        Kinds are in UTF-8 byte order, and those without a ready job are omitted.
        """

    def keep_changes(self, kept: int) -> int:
        """Retain at least the newest `kept` changes, also after a restart. 0 disables and clears the feed.

        Returns the smallest `after` that `changes` accepts. All earlier changes are reflected in the jobs.
        """

    def changes(self, scope: bytes | None, after: int, limit: int) -> Changes:
        """Return the durable changes after a sequence number, in order. Raises ChangesLost or ChangesNotKept."""

    # Waiting and time

    def ready_ticket(self, scope: bytes | None) -> int:
        """Return a counter for `wait_ready` that increases whenever a job in the scope may have become ready."""

    def wait_ready(self, scope: bytes | None, kinds: Kinds, ticket: int, timeout_us: int) -> None:
        """Block until a matching job may have become ready since the ticket was issued, or until the timeout.

        Returns immediately if that has already happened, so no wakeup is lost. May return early, for example when the
        engine is closed. Must let KeyboardInterrupt through within 50 ms.
        """

    def next_due_us(self, scope: bytes | None, kinds: Kinds, now_us: int) -> int | None:
        """Return the earliest due time of the matching jobs that were delayed at `now_us`, or None.

        This must include jobs that have become due since `now_us`, even if another call has already noticed them.
        A job that a rate, budget, cooldown or timed pause held back at `now_us` is due when that allows it.
        """

    def finished_ticket(self, job_id: bytes) -> int:
        """Return a counter that increases when this job finishes, and possibly when others do."""

    def wait_finished(self, job_id: bytes, ticket: int, timeout_us: int) -> None:
        """Like `wait_ready`, but block until the job may have finished."""

    def wake(self) -> None:
        """Wake all waiters, for example after a manual clock has moved."""

    def last_seen_us(self) -> int:
        """Return the latest time recorded in the store, or 0 if it is empty. The queue's clock starts from it."""

    def sync_clock(self) -> None:
        """Catch up with the clock of the process that owns the store, if that is another one."""
        return

    def save_clock(self, at_us: int) -> None:
        """Store a time that a directory's clock does not fall below after a crash."""
        return

    def hint_channel(self) -> HintChannel | None:
        """Return this process's channel for hints, or None if they do not pass between processes. Does not block."""
        return None

    # Operator actions

    def operate_many(self, jobs: JobRecords, operation: int, detail: str | None, now_us: int) -> JobRecords:
        """Apply an unfenced `Operation` to several jobs in one write, and return the updated jobs in order.

        `jobs` are distinct, previously read records. A job is skipped if its state does not allow the operation or has
        changed since it was read, even back to the same finished state. Extending a lease does not count as a change.
        """

    def pause(
        self, scope: bytes | None, kind: str | None, actor: str, now_us: int, until_us: int | None = None
    ) -> bool:
        """Exclude a scope and kind from all lease calls that start afterwards. None matches any scope or kind.

        The pause ceases to exist at `until_us`. An existing pause keeps the later end, and takes `actor` if its end
        moves. Returns False if a new pause would exceed `MAX_PAUSES`.
        """

    def resume(self, scope: bytes | None, kind: str | None, now_us: int) -> bool:
        """Remove a pause and wake waiters. Returns whether the pause existed."""

    def paused(self, now_us: int) -> builtins.list[Pause]:
        """Return all pauses, sorted by scope and kind with None first."""

    # Limits and fairness

    def set_limit(self, spec: LimitSpec, now_us: int) -> bool:
        """Create or replace a limit and wake waiters. Returns False if a new limit would exceed `MAX_LIMITS`.

        Recorded starts are kept if the limit still has a rate and the same `scope`, `kinds` and `by`, and likewise
        costs. Those that had left the previous window may or may not count in a longer one. Overrides and cooldowns are
        kept unless `by` changes.
        """

    def remove_limit(self, name: str, now_us: int) -> bool:
        """Remove a limit and all that is stored for its keys, and wake waiters. Returns whether the limit existed."""

    def limits(self) -> builtins.list[LimitSpec]:
        """Return all limits, in the UTF-8 byte order of their names."""

    def set_override(self, spec: OverrideSpec, now_us: int) -> bool:
        """Store an override and wake waiters. Returns False if there is no such limit, or it has no such key.

        An override without numbers is deleted instead, and the result is whether it existed.
        """

    def overrides(self, name: str, limit: int, after: LimitKey | None) -> builtins.list[OverrideSpec]:
        """Return a limit's overrides in the byte order of their keys, starting after the key `after`."""

    def cool_down(
        self, name: str, scope: bytes | None, key: str | None, until_us: int, only_extends: bool, now_us: int
    ) -> bool:
        """Close a key until a time, or open it if that has passed. Returns False as `set_override` does."""

    def limit_usage(self, name: str, max_keys: int, now_us: int) -> KeyUsages:
        """Return a limit's keys that are in use, or nothing if there is no such limit.

        Keys with a cooldown, oversized jobs or a full backlog come first. The others are listed if they have running
        jobs, starts or cost. Both parts are sorted by those three numbers, descending, and then by key.
        """

    def blocking_limits(self, scope: bytes, job_id: bytes, now_us: int) -> LimitBlocks:
        """Return every rule that forbids leasing a job now, due or not, or nothing if the job is not pending.

        They are sorted by limit name, and then as "running", "rate", "ordered", "cost", "oversized", "cooldown".
        """

    def set_weight(self, scope: bytes, weight: int) -> None:
        """Store the number of consecutive fair leases that a scope gets in its turn."""

    def weights(self) -> Weights:
        """Return the weights other than 1, in key order."""

    # Settings. engines/rules/settings.py has their rules.

    def configure(self, values: Mapping[str, Any]) -> None:
        """Store validated settings atomically and apply them. None removes one.

        Raises ConfigError if the stored values would conflict.
        """

    def settings(self, is_worker: bool) -> dict[str, Setting]:
        """Read the storable settings again, apply them and return them. `is_worker` means that the caller leases."""

    # Workers. The list is not durable, and a snapshot or copy omits it.

    def announce_worker(self, worker: WorkerInfo, now_us: int) -> bool:
        """List a worker with `now_us` as its `seen_at`, replacing the entry with the same id and start time.

        Returns False if a new entry would exceed `MAX_WORKERS` or `MAX_WORKERS_PER_SCOPE`. Expired ones do not count.
        """

    def withdraw_worker(self, worker_id: str, started_at: int) -> None:
        """Remove a worker from the list, if it is there."""

    def workers(self, scope: bytes | None, now_us: int) -> builtins.list[WorkerInfo]:
        """Return the workers that can lease from a scope and were seen within `WORKER_EXPIRY_SECS`, in any order."""

    # Reaping and retention

    def reap_expired(self, now_us: int) -> ReapReport:
        """Reclaim all leases past their deadline and grace period, then mark expired pending jobs dead.

        Finally, archive and purge a bounded number of old finished jobs. Does not read the rows of other jobs.
        """

    def archive_many(
        self, scope: bytes | None, jobs: Sequence[bytes | JobRecord], detail: str | None, now_us: int
    ) -> Outcomes:
        """Archive finished jobs in one write and return one outcome each, in order.

        The outcome is the archived record (also if it was archived already), InvalidTransition for an unfinished job,
        JobNotFound or CorruptRecord. A job is given by id or as a previously read record; a record that is out of date
        yields JobNotFound. Unless `detail` is None, an event with it is appended to the trail.
        """

    def purge_many(self, scope: bytes | None, jobs: Sequence[bytes | JobRecord]) -> Outcomes:
        """Delete finished jobs, archived or not, and all their related rows in one write.

        Arguments and errors are as for `archive_many`, plus JobAwaited. The outcome is the record before deletion. A
        repeated id gets the same outcome each time.
        """

    def forget_scope(self, scope: bytes) -> None:
        """Delete the name of a scope that has been emptied, and the copies of its deleted rows that the engine can."""
        raise UnsupportedByEngine("only the process that has the store open can forget a scope")

    def erase(self, scope: bytes, dry_run: bool) -> EraseReport:
        """Run `Queue.erase` in the process that has the store open. Requires `Capabilities.erases`."""
        raise UnsupportedByEngine("this engine has no other process to erase a scope in")

    def archived_estimate(self) -> int:
        """Estimate the number of archived jobs without scanning."""

    # Storage maintenance

    def directory(self) -> bytes | None:
        """Return the current path of an exclusive or shared queue, or None for any other."""
        return None

    def describe_owner(self) -> dict[str, Any] | None:
        """Return `describe_process` of a shared queue's owner, or None for any other queue."""
        return None

    def count_repeats(self, counted: int) -> None:
        """Tell a compiled store the thread's `repeats.Counted`, because it cannot read a context variable."""
        return

    def flush(self) -> None:
        """Make all acknowledged writes durable."""

    @property
    def failure(self) -> str | None:
        """Why writes are rejected (the first failed write or the latest failed reopen), or None if they are not."""

    def reopen(self) -> None:
        """Close and reopen the underlying store. Other calls block, and the directory stays locked."""

    @property
    def recovered(self) -> Recovered | None:
        """The data loss found when the store was opened in recovery mode, or None."""
        return None

    def fsck(self, repair: bool) -> FsckReport:
        """Check the consistency of all rows as of one point in time, and optionally repair them.

        Never changes or deletes a job row, and does not block other calls.
        """

    def snapshot(self, directory: str | os.PathLike[str]) -> SnapshotReport:
        """Write a consistent copy of the store to a new directory. Raises UnsupportedByEngine if it has no files."""
        raise UnsupportedByEngine("snapshots require a queue in a directory")

    def renewer(self) -> Renewer:
        """Return the handle through which a native keeper renews leases. Requires `Capabilities.native_keeper`."""
        raise UnsupportedByEngine("the native lease keeper requires a queue in a directory")

    def close(self) -> None:
        """Wake waiters, wait for running calls and release all resources. Idempotent."""
