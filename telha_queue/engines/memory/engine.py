"""The in-memory engine, used by application tests and as the reference for the compiled engine.

It favours obvious correctness over speed. Rows follow docs/internals/format.md, a linear scan defines the lease order,
state changes go through `transitions.step`, and a single lock makes each operation atomic.
"""

from __future__ import annotations

import builtins
import os
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from itertools import islice
from secrets import randbits
from typing import Never
from uuid import UUID

from telha_queue._clock import MAX_TIME_US
from telha_queue._codec import encode_record, make_job_id
from telha_queue.config import QueueConfig
from telha_queue.engines.interface import (
    Capabilities,
    DataWrite,
    FailureInfo,
    JobGroup,
    JobRecords,
    JobUpdate,
    Kinds,
    LeaseToken,
    NewJob,
    Outcomes,
    ScopeNames,
    TransactionResult,
)
from telha_queue.engines.memory.change_feed import ChangeFeed
from telha_queue.engines.memory.dependencies import DependencyGraph
from telha_queue.engines.memory.job_table import JobTable
from telha_queue.engines.memory.key_index import KeyIndex
from telha_queue.engines.memory.monitor import Monitor
from telha_queue.engines.memory.undo import UndoLog, set_with_undo
from telha_queue.errors import (
    IdempotencyConflict,
    InvalidTransition,
    JobAwaited,
    JobError,
    JobNotFound,
    LeaseConflict,
    UniqueConflict,
    UnsupportedByEngine,
)
from telha_queue.job import (
    COALESCE,
    FINISHED_STATES,
    REPLACE,
    RETURN,
    DeadJob,
    JobEvent,
    JobRecord,
    JobState,
    ReapReport,
)
from telha_queue.model.record import RecordFields
from telha_queue.model.transitions import Command, Operation, Rejection, is_expired, log_event, policy_for, step
from telha_queue.reports import MAX_PAUSES, Changes, FsckReport, Pause, SnapshotReport
from telha_queue.scope import SCOPE_BYTES, Scope, scope_as_stored, warn_if_lookalike

MAX_INLINE_BYTES = 4096
"""A larger payload or result is stored outside the record, as it is on disk."""


class MemoryEngine:
    """Stores jobs in process memory. See `Engine` for the contract of each method.

    `id_bits(62)` supplies the random bits of a job id. Tests override it to get predictable ids.
    """

    capabilities = Capabilities(durable=False, single_owner=False)
    recovered = None
    failure = None

    def __init__(self, config: QueueConfig | None = None, *, id_bits: Callable[[int], int] = randbits) -> None:
        self._config = QueueConfig() if config is None else config
        self._id_bits = id_bits
        self._monitor = Monitor()
        self._rows = JobTable()
        self._undo: UndoLog = []
        self._keys = KeyIndex(self._rows, self._undo)
        self._graph = DependencyGraph(self._rows, self._undo)
        self._feed = ChangeFeed()
        self._payloads: dict[bytes, bytes] = {}
        self._results: dict[bytes, bytes] = {}
        self._data: dict[bytes, bytes] = {}
        self._scope_names: dict[bytes, str] = {}
        self._pauses: dict[tuple[bytes | None, str | None], tuple[int, str]] = {}
        self._last_created_us = 0
        self._last_seen_us = 0
        self._write_depth = 0

    # Enqueueing and leasing

    def set_scope_name(self, scope: bytes, name: str) -> None:
        warn_if_lookalike(name, self.scope_of)
        with self._monitor.locked():
            self._scope_names[scope] = name

    def enqueue(self, scope: bytes, job: NewJob, now_us: int) -> JobRecord:
        with self._writing(), self._atomic():
            return self._enqueue(scope, job, now_us)

    def enqueue_many(self, scope: bytes, jobs: Sequence[NewJob], atomic: bool, now_us: int) -> Outcomes:
        outcomes: Outcomes = []
        with self._writing(), self._atomic():
            for job in jobs:
                try:
                    outcomes.append(self._enqueue(scope, job, now_us, outcomes))
                except (IdempotencyConflict, UniqueConflict, JobNotFound) as error:
                    if atomic:
                        raise
                    outcomes.append(error)
        return outcomes

    def lease_next(
        self, scope: bytes | None, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecord | None:
        leased = self.lease_many(scope, 1, 0, kinds, worker_id, ttl_us, now_us)
        return leased[0] if leased else None

    def lease_many(
        self, scope: bytes | None, n: int, max_bytes: int, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecords:
        command = Command(Operation.LEASE, worker_id=worker_id, ttl_us=ttl_us)
        with self._monitor.locked():
            updates: list[tuple[bytes, RecordFields]] = []
            for key in self._rows.live.pending(scope):
                if len(updates) >= n:
                    break
                record = self._rows[key]
                if not _matches_kind(record.kind, kinds) or self._is_paused(key[:SCOPE_BYTES], record.kind):
                    continue
                updated = step(record, command, now_us, policy_for(self._config, record.kind))
                if isinstance(updated, RecordFields):
                    max_bytes -= record.payload_bytes
                    if updates and max_bytes < 0:
                        break
                    updates.append((key, updated))
            return [self._update(key, updated, now_us) for key, updated in updates]

    # Fenced operations

    def extend(self, token: LeaseToken, ttl_us: int, now_us: int) -> JobRecord:
        return self._fenced(token, Command(Operation.EXTEND, ttl_us=ttl_us), now_us)

    def extend_many(self, tokens: Sequence[LeaseToken], ttl_us: int, atomic: bool, now_us: int) -> Outcomes:
        return self._fenced_many(tokens, [Command(Operation.EXTEND, ttl_us=ttl_us)] * len(tokens), atomic, now_us)

    def checkpoint(self, token: LeaseToken, continuation: bytes, durable: bool, ttl_us: int, now_us: int) -> JobRecord:
        command = Command(Operation.CHECKPOINT, continuation=continuation, durable=durable, ttl_us=ttl_us)
        return self._fenced(token, command, now_us)

    def progress(self, token: LeaseToken, millionths: int, text: str | None, ttl_us: int, now_us: int) -> JobRecord:
        return self._fenced(token, Command(Operation.PROGRESS, progress=millionths, detail=text, ttl_us=ttl_us), now_us)

    def stats(self, token: LeaseToken, detail: str, now_us: int) -> JobRecord:
        return self._fenced(token, Command(Operation.STATS, detail=detail), now_us)

    def complete(self, token: LeaseToken, accept_late: bool, result: bytes | None, now_us: int) -> JobRecord:
        command = _with_result(Command(Operation.COMPLETE, accept_late=accept_late), result)
        with self._writing():
            completed = self._fenced(token, command, now_us)
            self._store_external_result(token.job_id, result)
            return completed

    def complete_many(self, tokens: Sequence[LeaseToken], accept_late: bool, atomic: bool, now_us: int) -> Outcomes:
        commands = [Command(Operation.COMPLETE, accept_late=accept_late)] * len(tokens)
        return self._fenced_many(tokens, commands, atomic, now_us)

    def complete_and_lease(self, token: LeaseToken, kinds: Kinds, ttl_us: int, now_us: int) -> JobRecord | None:
        with self._monitor.locked():
            completed = self.complete(token, False, None, now_us)
            return self.lease_next(completed.scope.key, kinds, token.worker_id, ttl_us, now_us)

    def fail(self, token: LeaseToken, failure: FailureInfo, now_us: int) -> JobRecord:
        return self._fenced(token, Command(Operation.FAIL, **failure._asdict()), now_us)

    def fail_many(
        self, tokens: Sequence[LeaseToken], failures: list[FailureInfo], atomic: bool, now_us: int
    ) -> Outcomes:
        commands = [Command(Operation.FAIL, **failure._asdict()) for failure in failures]
        return self._fenced_many(tokens, commands, atomic, now_us)

    def release(self, token: LeaseToken, delay_us: int, now_us: int) -> JobRecord:
        return self._fenced(token, Command(Operation.RELEASE, delay_us=delay_us), now_us)

    # Transactions and application data

    def transact(
        self, changes: Sequence[JobUpdate], groups: Sequence[JobGroup], puts: Sequence[DataWrite], now_us: int
    ) -> TransactionResult:
        updated: JobRecords = []
        with self._writing(), self._atomic() as before:
            for change in changes:
                key = self._rows.key_of(change.scope, change.job_id)
                before.append((self._rows[key], self._rows.is_archived(key)))
                updated.append(self._apply(key, _with_result(change.command, change.result), now_us))
            stored: list[JobRecords] = []
            for scope, jobs in groups:
                stored.append([])
                for job in jobs:
                    stored[-1].append(self._enqueue(scope, job, now_us, stored[-1]))
            for key, value in puts:
                if value is None:
                    self._data.pop(key, None)
                else:
                    self._data[key] = value
            for change in changes:
                self._store_external_result(change.job_id, change.result)
        return updated, stored

    def data_get(self, key: bytes) -> bytes | None:
        with self._monitor.locked():
            return self._data.get(key)

    def data_scan(self, prefix: bytes, after: bytes, limit: int, max_bytes: int) -> list[tuple[bytes, bytes]]:
        rows: list[tuple[bytes, bytes]] = []
        with self._monitor.locked():
            for key in sorted(key for key in self._data if key.startswith(prefix) and key > after)[:limit]:
                max_bytes -= len(key) + len(self._data[key])
                if rows and max_bytes < 0:
                    break
                rows.append((key, self._data[key]))
        return rows

    # Reading jobs

    def get(self, scope: bytes, job_id: bytes) -> JobRecord:
        with self._monitor.locked():
            return self._record(self._rows.key_of(scope, job_id))

    def find(self, job_id: bytes) -> JobRecord:
        with self._monitor.locked():
            return self._record(self._rows.key_of(None, job_id))

    def list(
        self,
        scope: bytes | None,
        state: JobState | None,
        kinds: Kinds,
        limit: int,
        after: bytes | None,
        archived: bool = False,
    ) -> JobRecords:
        with self._monitor.locked():
            keys = (self._rows.archive if archived else self._rows.live).keys(scope, state, after or b"")
            matching = (key for key in keys if _matches_kind(self._rows[key].kind, kinds))
            return [self._record(key) for key in islice(matching, limit)]

    def dependents(self, scope: bytes, job_id: bytes, limit: int, after: bytes | None) -> JobRecords:
        with self._monitor.locked():
            self._rows.key_of(scope, job_id)
            ids = [dependent for dependent in self._graph.dependents(job_id) if after is None or dependent > after]
            return [self._record(self._rows.key_of(None, dependent)) for dependent in ids[:limit]]

    def scopes(self) -> ScopeNames:
        with self._monitor.locked():
            return [(scope, self._scope_names.get(scope)) for scope in self._rows.scopes()]

    def scope_of(self, scope: bytes) -> Scope:
        return scope_as_stored(scope, self._scope_names.get(scope))

    def load_payload(self, job_id: bytes) -> bytes:
        """Load an external payload. Called by `JobRecord`."""
        with self._monitor.locked():
            self._rows.key_of(None, job_id)
            return self._payloads[job_id]

    def load_result(self, job_id: bytes) -> bytes:
        """Load an external result. Called by `JobRecord`."""
        with self._monitor.locked():
            self._rows.key_of(None, job_id)
            return self._results[job_id]

    # Statistics and the change feed

    def counts(self, scope: bytes | None, kinds: Kinds) -> dict[JobState, int]:
        with self._monitor.locked():
            if kinds is None:
                return {state: self._rows.live.count(scope, state) for state in JobState}
            return {state: sum(_matches_kind(kind, kinds) for kind in self._kinds(scope, state)) for state in JobState}

    def counts_by_kind(self, scope: bytes | None) -> dict[str, dict[JobState, int]]:
        with self._monitor.locked():
            counters = {state: Counter(self._kinds(scope, state)) for state in JobState}
        kinds = sorted(set().union(*counters.values()), key=str.encode)
        return {kind: {state: counters[state][kind] for state in JobState} for kind in kinds}

    def oldest_ready(self, scope: bytes | None, kinds: Kinds, now_us: int) -> int | None:
        with self._monitor.locked():
            rows = self._leasable(scope, kinds, now_us)
            ready_times = (max(row.created_at, row.not_before or 0) for row in rows if (row.not_before or 0) <= now_us)
            return min(ready_times, default=None)

    def keep_changes(self, kept: int) -> int:
        with self._monitor.locked():
            return self._feed.set_capacity(kept)

    def changes(self, scope: bytes | None, after: int, limit: int) -> Changes:
        with self._monitor.locked():
            return self._feed.read(scope, after, limit)

    # Waiting and time

    def ready_ticket(self, scope: bytes | None) -> int:
        with self._monitor.locked():
            return self._monitor.ready_count

    def wait_ready(self, scope: bytes | None, kinds: Kinds, ticket: int, timeout_us: int) -> None:
        self._monitor.wait_while(lambda: self._monitor.ready_count == ticket, timeout_us)

    def next_due_us(self, scope: bytes | None, kinds: Kinds, now_us: int) -> int | None:
        # Includes due times that have already passed. Omitting them could let the caller sleep while a job is ready.
        with self._monitor.locked():
            rows = self._leasable(scope, kinds, now_us)
            return min((row.not_before for row in rows if row.not_before), default=None)

    def finished_ticket(self, job_id: bytes) -> int:
        with self._monitor.locked():
            return self._monitor.finished_count

    def wait_finished(self, job_id: bytes, ticket: int, timeout_us: int) -> None:
        self._monitor.wait_while(lambda: self._monitor.finished_count == ticket, timeout_us)

    def wake(self) -> None:
        self._monitor.wake()

    def last_seen_us(self) -> int:
        with self._monitor.locked():
            return self._last_seen_us

    # Operator actions

    def retry(self, scope: bytes, job_id: bytes, detail: str | None, now_us: int) -> JobRecord:
        with self._writing(), self._atomic():
            return self._apply(self._rows.key_of(scope, job_id), Command(Operation.RETRY, detail=detail), now_us)

    def cancel(self, scope: bytes, job_id: bytes, reason: str | None, now_us: int) -> JobRecord:
        with self._writing():
            return self._apply(self._rows.key_of(scope, job_id), Command(Operation.CANCEL, detail=reason), now_us)

    def reschedule(
        self, scope: bytes, job_id: bytes, priority: int | None, not_before: int | None, detail: str, now_us: int
    ) -> JobRecord:
        command = Command(Operation.RESCHEDULE, detail=detail, priority=priority, not_before=not_before)
        with self._monitor.locked():
            return self._apply(self._rows.key_of(scope, job_id), command, now_us)

    def operate_many(self, jobs: JobRecords, operation: int, detail: str | None, now_us: int) -> JobRecords:
        command = Command(Operation(operation), detail=detail)
        updated: JobRecords = []
        with self._writing(), self._atomic():
            for job in jobs:
                if self._is_unchanged(job):
                    with suppress(InvalidTransition, UniqueConflict):
                        updated.append(self._apply(job.key, command, now_us))
        return updated

    def pause(self, scope: bytes | None, kind: str | None, actor: str, now_us: int) -> bool:
        with self._monitor.locked():
            if len(self._pauses) >= MAX_PAUSES and (scope, kind) not in self._pauses:
                return False
            self._pauses.setdefault((scope, kind), (now_us, actor))
            return True

    def resume(self, scope: bytes | None, kind: str | None, now_us: int) -> bool:
        with self._monitor.locked():
            was_paused = self._pauses.pop((scope, kind), None) is not None
            if was_paused:
                self._monitor.notify_ready()
            return was_paused

    def paused(self) -> builtins.list[Pause]:
        with self._monitor.locked():
            rows = sorted(self._pauses.items(), key=lambda row: (row[0][0] or b"", row[0][1] or ""))
            return [
                Pause(None if scope is None else self.scope_of(scope), kind, at, actor)
                for (scope, kind), (at, actor) in rows
            ]

    # Reaping and retention

    def reap_expired(self, now_us: int) -> ReapReport:
        reclaimed = 0
        dead: list[DeadJob] = []
        with self._writing():
            for key in tuple(self._rows.live.keys(None, JobState.LEASED)):
                previous = self._rows[key]
                updated = step(previous, Command(Operation.REAP), now_us, policy_for(self._config, previous.kind))
                if isinstance(updated, Rejection):
                    continue
                self._update(key, updated, now_us)
                if updated.state == JobState.DEAD:
                    dead.append(_dead_job(self.scope_of(key[:SCOPE_BYTES]), previous, updated))
                else:
                    reclaimed += 1
            expired = [
                key for key in self._rows.live.keys(None, JobState.PENDING) if is_expired(self._rows[key], now_us)
            ]
            for key in expired:
                self._apply(key, Command(Operation.EXPIRE), now_us)
        with self._monitor.locked():
            archived, purged = self._apply_retention(now_us)
        return ReapReport(reclaimed, len(dead), tuple(dead), 0, len(expired), archived, purged)

    def archive_many(
        self, scope: bytes | None, jobs: Sequence[bytes | JobRecord], detail: str | None, now_us: int
    ) -> Outcomes:
        with self._monitor.locked():
            self._last_seen_us = max(self._last_seen_us, now_us)
            outcomes = [self._find_finished(scope, job, "archive") for job in jobs]
            for job in _records(outcomes):
                if detail is not None and not self._rows.is_archived(job.key):
                    self._rows.move(job.key, log_event(self._rows[job.key], now_us, "archived", detail))
                self._archive(job.key)
            return [self._record(job.key) if isinstance(job, JobRecord) else job for job in outcomes]

    def purge_many(self, scope: bytes | None, jobs: Sequence[bytes | JobRecord]) -> Outcomes:
        with self._monitor.locked():
            outcomes = [self._find_finished(scope, job, "purge") for job in jobs]
            for key in {job.key for job in _records(outcomes)}:
                self._purge(key)
            return outcomes

    def archived_estimate(self) -> int:
        with self._monitor.locked():
            return sum(self._rows.archive.count(None, state) for state in FINISHED_STATES)

    # Storage maintenance

    def flush(self) -> None:
        self.last_seen_us()  # only checks that the engine is open

    def reopen(self) -> None:
        self.flush()

    def fsck(self, repair: bool) -> FsckReport:
        return FsckReport(sum(self.counts(None, None).values()) + self.archived_estimate(), {}, {})

    def snapshot(self, directory: str | os.PathLike[str]) -> SnapshotReport:
        raise UnsupportedByEngine("snapshots require a queue in a directory")

    def renewer(self) -> Never:
        raise UnsupportedByEngine("the native lease keeper requires a queue in a directory")

    def close(self) -> None:
        with self._monitor.closing():
            self._rows.clear()
            self._payloads.clear()
            self._results.clear()
            self._data.clear()
            self._scope_names.clear()
            self._pauses.clear()
            self._keys.clear()

    # Helpers that acquire the lock

    @contextmanager
    def _writing(self) -> Iterator[None]:
        """Lock for an operation that may finish jobs. The outermost block releases their dependents on exit."""
        with self._monitor.locked():
            self._write_depth += 1
            try:
                yield
            finally:
                self._write_depth -= 1
                if not self._write_depth:
                    for key, command, now_us in self._graph.drain_releases():
                        with suppress(InvalidTransition):
                            self._apply(key, command, now_us)

    def _fenced(self, token: LeaseToken, command: Command, now_us: int) -> JobRecord:
        command = command._replace(worker_id=token.worker_id, lease_generation=token.lease_generation)
        with self._writing():
            return self._apply(self._rows.key_of(token.scope, token.job_id), command, now_us)

    def _fenced_many(
        self, tokens: Sequence[LeaseToken], commands: Sequence[Command], atomic: bool, now_us: int
    ) -> Outcomes:
        outcomes: Outcomes = []
        with self._writing(), self._atomic() as before:
            for token, command in zip(tokens, commands, strict=True):
                try:
                    key = self._rows.key_of(token.scope, token.job_id)
                    previous = self._rows[key], self._rows.is_archived(key)
                    outcomes.append(self._fenced(token, command, now_us))
                    before.append(previous)
                except (JobNotFound, LeaseConflict) as error:
                    if atomic:
                        raise
                    outcomes.append(error)
        return outcomes

    # Helpers that require the lock

    @contextmanager
    def _atomic(self) -> Iterator[builtins.list[tuple[RecordFields, bool]]]:
        """Roll back the block if it raises a JobError.

        The caller appends (old fields, was archived) to the yielded list for each job it updates. Enqueues use the undo
        log instead. They always follow the updates, so they are rolled back first.
        """
        before: list[tuple[RecordFields, bool]] = []
        first_seq = self._feed.next_seq
        try:
            yield before
        except JobError:
            self._feed.roll_back(first_seq)
            self._graph.discard_releases()
            for undo in reversed(self._undo):
                undo()
            for fields, is_archived in reversed(before):
                key = self._rows.move(self._rows.key_of(None, fields.job_id), fields)
                if is_archived:
                    self._rows.move_to_archive(key)
            raise
        finally:
            self._undo.clear()

    def _enqueue(self, scope: bytes, job: NewJob, now_us: int, earlier: Sequence[object] = ()) -> JobRecord:
        """Store a job or return the owner of its key. `earlier` has the outcomes of the preceding jobs in the batch."""
        duplicate = self._find_duplicate(scope, job, now_us)
        if duplicate is not None:
            return duplicate
        unique_key, unique_until, on_conflict = job.unique or (None, None, None)
        owner = self._keys.unique_owner(scope, unique_key, now_us)
        if owner is not None and on_conflict != REPLACE:
            return self._resolve_conflict(owner, job, on_conflict, now_us)
        dependencies = self._graph.resolve(scope, job, earlier)
        created_at = min(max(self._last_created_us + 1, now_us), MAX_TIME_US)
        is_external = len(job.payload) > MAX_INLINE_BYTES
        fields = RecordFields(
            job_id=make_job_id(created_at, self._id_bits(62)),
            kind=job.kind,
            payload=None if is_external else job.payload,
            priority=job.priority,
            created_at=created_at,
            state=JobState.PENDING,
            not_before=job.not_before,
            idempotency_key=job.idempotency_key,
            max_attempts=job.max_attempts,
            events=(JobEvent(now_us, "enqueued"),),
            payload_bytes=len(job.payload),
            headers=job.headers,
            expires_at=job.expires_at,
            unique_key=unique_key,
            unique_until=unique_until,
        )
        fields = self._graph.with_dependencies(fields, dependencies, job.dependency_policy)
        self._last_created_us = created_at
        key = self._insert(scope, fields, job.payload if is_external else None)
        stored = self._publish(key, created_at, is_new=True)
        if (cascade := self._graph.link(fields)) is not None:
            self._apply(key, cascade, now_us)
        if owner is not None and owner.state in (JobState.PENDING, JobState.LEASED):
            cancel = Command(Operation.CANCEL, detail=f"replaced by {UUID(bytes=fields.job_id)}")
            self._apply_with_undo(owner, cancel, now_us)
        if fields.waits_for is None:
            return stored
        return self._record(self._rows.key_of(scope, fields.job_id), is_new=True)  # the cascade may have changed it

    def _find_duplicate(self, scope: bytes, job: NewJob, now_us: int) -> JobRecord | None:
        """Return the owner of a new job's idempotency key. Raises IdempotencyConflict if kind or payload differ."""
        owner = self._keys.idempotency_owner(scope, job.idempotency_key)
        if owner is None:
            return None
        lifetime_us = round(self._config.idempotency_secs * 1_000_000)
        if lifetime_us and min(owner.created_at + lifetime_us, MAX_TIME_US) <= now_us:
            return None
        payload = self._payloads[owner.job_id] if owner.payload is None else owner.payload
        if owner.kind != job.kind or (payload != job.payload and not _payload_may_have_changed(owner)):
            raise IdempotencyConflict(UUID(bytes=owner.job_id))
        return self._record(self._rows.key_of(scope, owner.job_id))

    def _resolve_conflict(self, owner: RecordFields, job: NewJob, on_conflict: int | None, now_us: int) -> JobRecord:
        """Return the owner of a new job's unique key, coalesce the job into it, or raise UniqueConflict."""
        if on_conflict == RETURN:
            return self._record(self._rows.key_of(None, owner.job_id))
        if on_conflict != COALESCE or owner.state != JobState.PENDING or owner.kind != job.kind:
            raise UniqueConflict(UUID(bytes=owner.job_id), state=owner.state)
        is_external = owner.payload is None or len(job.payload) > MAX_INLINE_BYTES
        if is_external:
            set_with_undo(self._payloads, owner.job_id, job.payload, self._undo)
        payload = None if is_external else job.payload
        command = Command(Operation.COALESCE, payload=payload, payload_bytes=len(job.payload), headers=job.headers)
        return self._apply_with_undo(owner, command, now_us)

    def _insert(self, scope: bytes, fields: RecordFields, payload: bytes | None) -> bytes:
        """Insert a new job with its index entries and external payload, and return its key."""
        if payload is not None:
            set_with_undo(self._payloads, fields.job_id, payload, self._undo)
        self._keys.add(scope, fields)
        self._undo.append(lambda: self._rows.remove(self._rows.key_of(None, fields.job_id)))
        return self._rows.live.put(scope, fields)

    def _apply(self, key: bytes, command: Command, now_us: int) -> JobRecord:
        """Apply a command to one job. Raises LeaseConflict, InvalidTransition or UniqueConflict if it is rejected."""
        record = self._rows[key]
        if command.operation == Operation.RETRY:
            command = command._replace(waits_for=self._graph.blockers_on_retry(record))
        updated = step(record, command, now_us, policy_for(self._config, record.kind))
        if isinstance(updated, RecordFields):
            if command.operation == Operation.RETRY:
                self._keys.reacquire_unique(key[:SCOPE_BYTES], record, now_us)
            return self._update(key, updated, now_us)
        job_id = UUID(bytes=record.job_id)
        if updated is Rejection.LEASE_CONFLICT:
            raise LeaseConflict(
                job_id, held=record.lease_generation, presented=command.lease_generation, state=record.state
            )
        raise InvalidTransition(job_id, verb=command.operation.name.lower(), state=record.state)

    def _apply_with_undo(self, fields: RecordFields, command: Command, now_us: int) -> JobRecord:
        key = self._rows.key_of(None, fields.job_id)
        before = self._rows[key]
        self._undo.append(lambda: self._rows.move(self._rows.key_of(None, before.job_id), before))
        return self._apply(key, command, now_us)

    def _update(self, key: bytes, updated: RecordFields, now_us: int) -> JobRecord:
        self._graph.record_update(self._rows[key], updated, now_us)
        return self._publish(self._rows.move(key, updated), now_us)

    def _publish(self, key: bytes, at_us: int, is_new: bool = False) -> JobRecord:
        """Record a written row in the change feed, wake waiters, and return its record."""
        self._last_seen_us = max(self._last_seen_us, at_us)
        self._feed.append_last_event(self.scope_of(key[:SCOPE_BYTES]), self._rows[key])
        state = self._rows[key].state
        if state == JobState.PENDING:
            self._monitor.notify_ready()
        elif state != JobState.LEASED:
            self._monitor.notify_finished()
        return self._record(key, is_new)

    def _store_external_result(self, job_id: bytes, result: bytes | None) -> None:
        if result is not None and len(result) > MAX_INLINE_BYTES:
            self._results[job_id] = result

    def _apply_retention(self, now_us: int) -> tuple[int, int]:
        """Archive and purge old jobs, and return the two counts. Unlike on disk, a pass is unbounded."""
        archived = purged = 0
        archive_us, purge_us = (
            round(secs * 1_000_000) for secs in (self._config.archive_after_secs, self._config.purge_after_secs)
        )
        for key in tuple(self._rows.finished()):
            fields = self._rows[key]
            age_us = now_us - _finished_at_us(fields)
            if purge_us and age_us >= purge_us and not self._graph.has_blocked_dependents(fields):
                self._purge(key)
                purged += 1
            elif archive_us and age_us >= archive_us and not self._rows.is_archived(key):
                self._archive(key)
                archived += 1
        return archived, purged

    def _find_finished(self, scope: bytes | None, reference: bytes | JobRecord, operation: str) -> JobRecord | JobError:
        """Return a job that may be archived or purged, or the error that prevents it."""
        job_id = reference if isinstance(reference, bytes) else reference.job_id.bytes
        try:
            job = self._record(self._rows.key_of(scope, job_id))
        except JobNotFound as error:
            return error
        if isinstance(reference, JobRecord) and not self._is_unchanged(reference):
            return JobNotFound(reference.job_id)
        if job.state not in FINISHED_STATES:
            return InvalidTransition(job.job_id, verb=operation, state=job.state)
        if operation == "purge" and self._graph.has_blocked_dependents(self._rows[job.key]):
            return JobAwaited(job.job_id)
        return job

    def _archive(self, key: bytes) -> None:
        if not self._rows.is_archived(key):
            fields, scope = self._rows[key], self.scope_of(key[:SCOPE_BYTES])
            self._feed.append(scope, fields, self._last_seen_us, "archived", fields.kind)
        self._rows.move_to_archive(key)

    def _purge(self, key: bytes) -> None:
        fields = self._rows[key]
        self._feed.append(self.scope_of(key[:SCOPE_BYTES]), fields, self._last_seen_us, "removed", "")
        self._rows.remove(key)
        self._graph.unlink(fields)
        self._payloads.pop(fields.job_id, None)
        self._results.pop(fields.job_id, None)
        self._keys.remove(key[:SCOPE_BYTES], fields)

    def _record(self, key: bytes, is_new: bool = False) -> JobRecord:
        return JobRecord(key, encode_record(self._rows[key]), self, self._rows.is_archived(key), is_new)

    def _is_unchanged(self, job: JobRecord) -> bool:
        """Whether the job still has this record's key and, if it is finished, the same event trail."""
        key = self._rows.find(job.job_id.bytes)
        return key == job.key and (job.state not in FINISHED_STATES or self._record(key).events == job.events)

    def _is_paused(self, scope: bytes, kind: str) -> bool:
        return bool(self._pauses) and any(
            paused in self._pauses for paused in ((scope, None), (None, kind), (scope, kind))
        )

    def _leasable(self, scope: bytes | None, kinds: Kinds, now_us: int) -> Iterator[RecordFields]:
        """Yield the pending jobs that can be leased once they are due."""
        for key in self._rows.live.pending(scope):
            row = self._rows[key]
            if not _matches_kind(row.kind, kinds) or is_expired(row, now_us) or row.waits_for:
                continue
            if not self._is_paused(key[:SCOPE_BYTES], row.kind):
                yield row

    def _kinds(self, scope: bytes | None, state: JobState) -> Iterator[str]:
        return (self._rows[key].kind for key in self._rows.live.keys(scope, state))


def _with_result(command: Command, result: bytes | None) -> Command:
    """Add a result to a COMPLETE command. For a result that is too large to inline, add only its size."""
    if result is None:
        return command
    return command._replace(result=None if len(result) > MAX_INLINE_BYTES else result, result_bytes=len(result))


def _dead_job(scope: Scope, previous: RecordFields, updated: RecordFields) -> DeadJob:
    job_id = UUID(bytes=updated.job_id)
    return DeadJob(scope, job_id, updated.kind, updated.attempts, previous.worker_id or "", updated.dead_reason or "")


def _matches_kind(kind: str, kinds: Kinds) -> bool:
    return kinds is None or any(kind == text if is_exact else kind.startswith(text) for text, is_exact in kinds)


def _payload_may_have_changed(fields: RecordFields) -> bool:
    """Whether coalescing may have replaced the payload that the job was enqueued with."""
    return fields.events_dropped > 0 or any(event.transition == "coalesced" for event in fields.events)


def _finished_at_us(fields: RecordFields) -> int:
    return next(event.at for event in reversed(fields.events) if event.transition != "archived")


def _records(outcomes: Outcomes) -> JobRecords:
    return [outcome for outcome in outcomes if isinstance(outcome, JobRecord)]
