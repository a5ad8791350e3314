"""The in-memory engine, used by application tests and as the reference for the compiled engine.

It favours obvious correctness over speed. Rows follow docs/internals/format.md, a scan of lanes gives the lease order,
writes go through `engines.rules`, and a single lock makes each operation atomic.
"""

from __future__ import annotations

import builtins
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from heapq import nlargest
from itertools import islice
from secrets import randbits
from typing import Any

from telha_queue.config import QueueConfig
from telha_queue.engines.interface import (
    MAX_LEASE_BYTES,
    Capabilities,
    DataWrite,
    Engine,
    FailureInfo,
    FinishResult,
    JobGroup,
    JobRecords,
    JobUpdate,
    KeyUsages,
    Kinds,
    LeaseTerms,
    LeaseToken,
    LimitBlocks,
    LimitKey,
    LimitSpec,
    NewJob,
    Outcomes,
    OverrideSpec,
    Results,
    ScopeNames,
    TransactionResult,
    Weights,
)
from telha_queue.engines.memory.fairness import RoundRobin
from telha_queue.engines.memory.lanes import Branch, flow_of
from telha_queue.engines.memory.monitor import Monitor
from telha_queue.engines.memory.pauses import Pauses, StoredPause
from telha_queue.engines.memory.store import MemoryStore
from telha_queue.engines.memory.usage import Usage
from telha_queue.engines.rules import enqueue, owned_rows, retention, updates
from telha_queue.engines.rules import settings as setting_rules
from telha_queue.engines.rules.budgets import Call
from telha_queue.engines.rules.limits import key_order, matches_kind
from telha_queue.engines.rules.prefetch import is_limited, may_prefetch
from telha_queue.engines.rules.store import JobKey, KeyType, StoredJob, get
from telha_queue.engines.rules.workers import WorkerRegistry
from telha_queue.job import (
    FINISHED_STATES,
    ID_BYTES,
    JobRecord,
    JobState,
    ReapReport,
    id_range,
    position_at,
    position_of,
)
from telha_queue.model.record import RecordFields
from telha_queue.model.transitions import Command, Operation, is_expired
from telha_queue.reports import Changes, FsckReport, Pause, Setting, WorkerInfo
from telha_queue.scope import Scope, warn_if_lookalike


class MemoryEngine(Engine):
    """Stores jobs in process memory. See `Engine` for the contract of each method.

    `id_bits(62)` supplies the random bits of a job id. Tests override it to get predictable ids.
    """

    capabilities = Capabilities(durable=False, single_owner=False)
    failure = None

    def __init__(self, config: QueueConfig | None = None, *, id_bits: Callable[[int], int] = randbits) -> None:
        self._own_config = QueueConfig() if config is None else config
        self._setting_rows: dict[bytes, bytes] = {}
        self._monitor = Monitor()
        self._store = MemoryStore(self._own_config, self._monitor, id_bits)
        self._rows = self._store.rows
        self._limits = self._store.limits
        self._round_robin = RoundRobin()
        self._pauses = Pauses()
        self._workers = WorkerRegistry()

    # Enqueueing and leasing

    def set_scope_name(self, scope: bytes, name: str) -> None:
        warn_if_lookalike(name, self.scope_of)
        with self._monitor.locked():
            self._store.scope_names[scope] = name

    def forget_scope(self, scope: bytes) -> None:
        with self._monitor.locked():
            self._store.scope_names.pop(scope, None)

    def enqueue(self, scope: bytes, job: NewJob, now_us: int) -> JobRecord:
        return updates.records(self.enqueue_many(scope, [job], True, now_us))[0]

    def enqueue_many(self, scope: bytes, jobs: Sequence[NewJob], atomic: bool, now_us: int) -> Outcomes:
        with self._store.writing() as store:
            return enqueue.enqueue_many(
                store, self._store.config, JobGroup(scope, list(jobs)), atomic, now_us, self._limits.backlog()
            )

    def lease_next(
        self, scope: bytes | None, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecord | None:
        leased = self.lease_many(scope, 1, 0, kinds, worker_id, ttl_us, now_us)
        return leased[0] if leased else None

    def lease_many(
        self, scope: bytes | None, n: int, max_bytes: int, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecords:
        command = Command(Operation.LEASE, worker_id=worker_id, ttl_us=ttl_us)
        is_fair = self._is_fair(scope)
        with self._store.writing() as store:
            now_us = max(now_us, self._limits.trimmed_at_us)  # another thread may have overtaken this call
            leased: list[StoredJob] = []
            usage = self._usage(now_us, skips_parked=True)
            ready = self._ready(usage, scope, kinds, now_us, is_fair)
            while len(leased) < n and (job := next(ready, None)):
                updated = store.step(job.fields, command, now_us)
                if isinstance(updated, RecordFields):
                    max_bytes -= updated.payload_bytes
                    if leased and max_bytes < 0:
                        break
                    leased.append(StoredJob(job.scope, updated))
                    if is_fair:
                        self._round_robin.advance(kinds, job.scope)
            usage.park_refused()
            self._limits.record_leases(leased, now_us)
            if any(map(self._limits.has_budget, leased)):  # other jobs may have waited behind these
                self._monitor.notify_ready()
            return [store.record(updates.save(store, job, now_us)) for job in leased]

    # Updating jobs

    def update(self, token: LeaseToken, command: Command, now_us: int) -> JobRecord:
        return self._update(updates.fenced(token, command), now_us)

    def update_many(
        self, tokens: Sequence[LeaseToken], commands: Sequence[Command], atomic: bool, now_us: int
    ) -> Outcomes:
        return self._update_many(updates.fenced_many(tokens, commands, None), atomic, now_us)

    def report_cost(self, token: LeaseToken, cost: int, now_us: int) -> JobRecord:
        with self._monitor.locked():
            job = self.update(token, Command(Operation.STATS, detail=f"cost {cost}"), now_us)
            self._limits.report_cost(token.job_id, token.lease_generation, cost, now_us)
            self._monitor.notify_ready()
            return job

    def complete(self, token: LeaseToken, accept_late: bool, result: bytes | None, now_us: int) -> JobRecord:
        command = Command(Operation.COMPLETE, accept_late=accept_late)
        return self._update(updates.fenced(token, command, result), now_us)

    def complete_many(self, tokens: Sequence[LeaseToken], accept_late: bool, atomic: bool, now_us: int) -> Outcomes:
        commands = [Command(Operation.COMPLETE, accept_late=accept_late)] * len(tokens)
        return self._update_many(updates.fenced_many(tokens, commands, None), atomic, now_us)

    def complete_and_lease(self, token: LeaseToken, kinds: Kinds, ttl_us: int, now_us: int) -> JobRecord | None:
        with self._monitor.locked():
            completed = self.complete(token, False, None, now_us)
            return self.lease_next(completed.scope.key, kinds, token.worker_id, ttl_us, now_us)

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
        commands, results = updates.endings(len(tokens), results, failures, accept_late)
        with self._monitor.locked():
            outcomes = self._update_many(updates.fenced_many(tokens, commands, results), False, now_us)
            return outcomes, self._lease_with_prefetch(n, terms, now_us) if terms else []

    def _lease_with_prefetch(self, n: int, terms: LeaseTerms, now_us: int) -> JobRecords:
        scope, kinds, worker_id, ttl_us, prefetch = terms
        if prefetch is not None and not self._has_limited_job(scope, kinds, now_us):
            count, max_bytes, prefetch_kinds = prefetch
            for job in islice(self._ready(self._usage(now_us), scope, kinds, now_us, False), n, n + count):
                max_bytes -= job.fields.payload_bytes
                if max_bytes < 0 or not may_prefetch(job.fields, prefetch_kinds, self._store.config):
                    break
                n += 1
        return self.lease_many(scope, n, MAX_LEASE_BYTES, kinds, worker_id, ttl_us, now_us)

    def _has_limited_job(self, scope: bytes | None, kinds: Kinds, now_us: int) -> bool:
        """Whether a matching job of a limited kind is ready, even if its limit holds it back."""
        self._rows.lanes.unpark()
        seen: set[Branch] = set()
        for job in self._due(scope, kinds, now_us, seen):
            if is_limited(job.fields.kind, self._limits.specs()):
                return True
            seen.add(flow_of(job))
        return False

    # Transactions and application data

    def transact(
        self, changes: Sequence[JobUpdate], groups: Sequence[JobGroup], puts: Sequence[DataWrite], now_us: int
    ) -> TransactionResult:
        with self._store.writing(changes) as store:
            return enqueue.transact(store, self._store.config, changes, groups, puts, now_us, self._limits.backlog())

    def data_get(self, key: bytes) -> bytes | None:
        with self._monitor.locked():
            return self._store.data.get(key)

    def data_scan(self, prefix: bytes, after: bytes, limit: int, max_bytes: int) -> list[tuple[bytes, bytes]]:
        rows: list[tuple[bytes, bytes]] = []
        with self._monitor.locked():
            for key in sorted(key for key in self._store.data if key.startswith(prefix) and key > after)[:limit]:
                max_bytes -= len(key) + len(self._store.data[key])
                if rows and max_bytes < 0:
                    break
                rows.append((key, self._store.data[key]))
        return rows

    # Reading jobs

    def get(self, scope: bytes, job_id: bytes) -> JobRecord:
        with self._monitor.locked():
            return self._store.record(get(self._store, scope, job_id))

    def find(self, job_id: bytes) -> JobRecord:
        with self._monitor.locked():
            return self._store.record(get(self._store, None, job_id))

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
        with self._monitor.locked():
            keys = (self._rows.archive if archived else self._rows.live).keys(scope, state, after or b"")
            jobs = (job for job in map(self._rows.at, keys) if matches_kind(job.fields.kind, kinds))
            if ready_at_us is not None:
                admitted = self._ready(self._usage(ready_at_us), scope, kinds, ready_at_us, is_fair=False)
                ready = {job.fields.job_id for job in admitted}
                jobs = (job for job in jobs if job.fields.job_id in ready)
            if group is not None:
                jobs = (job for job in jobs if job.fields.group == group)
            return [self._store.record(job) for job in islice(jobs, limit)]

    def list_newest(
        self, scope: bytes | None, state: JobState, archived: bool, since_us: int, before: bytes, limit: int
    ) -> JobRecords:
        with self._monitor.locked():
            keys = (self._rows.archive if archived else self._rows.live).keys(scope, state)
            jobs = (self._store.record(self._rows.at(key)) for key in keys)
            in_range = (job for job in jobs if position_at(since_us) <= position_of(job) < before)
            return nlargest(limit, in_range, key=position_of)

    def list_by_id_prefix(self, scope: bytes | None, id_prefix: str, before: bytes, limit: int) -> JobRecords:
        low, high = id_range(id_prefix, before)
        with self._monitor.locked():
            keys = (key for rows in (self._rows.live, self._rows.archive) for key in rows.keys(scope, None))
            return self._highest((key[-ID_BYTES:] for key in keys if low <= key[-ID_BYTES:] < high), limit)

    def list_by_key(self, scope: bytes | None, idempotency_key: str, before: bytes, limit: int) -> JobRecords:
        with self._monitor.locked():
            scopes = self._rows.scopes() if scope is None else [scope]
            owners = (self._store.key_owner(JobKey(each, KeyType.IDEMPOTENCY, idempotency_key)) for each in scopes)
            return self._highest((job_id for job_id in owners if job_id is not None and job_id < before), limit)

    def _highest(self, job_ids: Iterable[bytes], limit: int) -> JobRecords:
        return [self._store.record(get(self._store, None, job_id)) for job_id in nlargest(limit, job_ids)]

    def dependents(self, scope: bytes, job_id: bytes, limit: int, after: bytes | None) -> JobRecords:
        with self._monitor.locked():
            get(self._store, scope, job_id)
            ids = [dependent for dependent in self._store.dependents(job_id) if after is None or dependent > after]
            return [self._store.record(get(self._store, None, dependent)) for dependent in ids[:limit]]

    def scopes(self) -> ScopeNames:
        with self._monitor.locked():
            return [(scope, self._store.scope_names.get(scope)) for scope in self._rows.scopes()]

    def scope_of(self, scope: bytes) -> Scope:
        return self._store.scope_of(scope)

    # Statistics and the change feed

    def counts(self, scope: bytes | None, kinds: Kinds) -> dict[JobState, int]:
        with self._monitor.locked():
            if kinds is None:
                return {state: self._rows.live.count(scope, state) for state in JobState}
            return {state: sum(matches_kind(kind, kinds) for kind in self._kinds(scope, state)) for state in JobState}

    def counts_by_kind(self, scope: bytes | None) -> dict[str, dict[JobState, int]]:
        with self._monitor.locked():
            counters = {state: Counter(self._kinds(scope, state)) for state in JobState}
        kinds = sorted(set().union(*counters.values()), key=str.encode)
        return {kind: {state: counters[state][kind] for state in JobState} for kind in kinds}

    def oldest_ready(self, scope: bytes | None, kinds: Kinds, now_us: int) -> int | None:
        with self._monitor.locked():
            call = Call.PRIORITY if scope is None else Call.SCOPED
            rows = (job.fields for job in self._usage(now_us).unblocked(self._due(scope, kinds, now_us, set()), call))
            return min((max(row.created_at, row.not_before or 0) for row in rows), default=None)

    def ready_counts(self, scope: bytes | None, kinds: Kinds, now_us: int) -> dict[str, int]:
        with self._monitor.locked():
            ready = self._ready(self._usage(now_us), scope, kinds, now_us, is_fair=False)
            return dict(sorted(Counter(job.fields.kind for job in ready).items()))

    def keep_changes(self, kept: int) -> int:
        with self._monitor.locked():
            return self._store.feed.set_capacity(kept)

    def changes(self, scope: bytes | None, after: int, limit: int) -> Changes:
        with self._monitor.locked():
            return self._store.feed.read(scope, after, limit)

    # Waiting and time

    def ready_ticket(self, scope: bytes | None) -> int:
        with self._monitor.locked():
            return self._monitor.ready_count

    def wait_ready(self, scope: bytes | None, kinds: Kinds, ticket: int, timeout_us: int) -> None:
        self._monitor.wait_while(lambda: self._monitor.ready_count == ticket, timeout_us)

    def next_due_us(self, scope: bytes | None, kinds: Kinds, now_us: int) -> int | None:
        # Includes due times that have already passed. Omitting them could let the caller sleep while a job is ready.
        with self._monitor.locked():
            if any(spec.cost_count for spec in self._limits.specs()):
                # A later call may have trimmed the costs that blocked a job.
                ready = self._ready(self._usage(now_us), scope, kinds, now_us, self._is_fair(scope))
                if any(map(self._limits.has_budget, ready)):
                    return now_us
            usage = self._usage(now_us)
            times = map(usage.due_us, self._leasable(scope, kinds, now_us, usage.closed))
            ends = [pause.until for pause in self._pauses.at(now_us).values()]
            ends += (slot.ends_at for slot in self._limits.reserved_at(now_us))
            return min(filter(None, (*times, *ends)), default=None)

    def finished_ticket(self, job_id: bytes) -> int:
        with self._monitor.locked():
            return self._monitor.finished_count

    def wait_finished(self, job_id: bytes, ticket: int, timeout_us: int) -> None:
        self._monitor.wait_while(lambda: self._monitor.finished_count == ticket, timeout_us)

    def wake(self) -> None:
        self._monitor.wake()

    def last_seen_us(self) -> int:
        with self._monitor.locked():
            return self._store.last_seen_us

    # Operator actions

    def operate_many(self, jobs: JobRecords, operation: int, detail: str | None, now_us: int) -> JobRecords:
        with self._store.writing() as store:
            return updates.operate_many(store, jobs, Command(Operation(operation), detail=detail), now_us)

    def pause(
        self, scope: bytes | None, kind: str | None, actor: str, now_us: int, until_us: int | None = None
    ) -> bool:
        with self._monitor.locked():
            self._monitor.notify_ready()  # a budget keeps no room for a paused job
            return self._pauses.add((scope, kind), StoredPause(now_us, actor, until_us))

    def resume(self, scope: bytes | None, kind: str | None, now_us: int) -> bool:
        with self._monitor.locked():
            self._monitor.notify_ready()
            return self._pauses.remove((scope, kind), now_us)

    def paused(self, now_us: int) -> builtins.list[Pause]:
        with self._monitor.locked():
            rows = sorted(self._pauses.at(now_us).items(), key=lambda row: key_order(row[0]))
            return [Pause(None if scope is None else self.scope_of(scope), kind, *row) for (scope, kind), row in rows]

    # Limits and fairness

    def set_limit(self, spec: LimitSpec, now_us: int) -> bool:
        with self._monitor.locked():
            self._monitor.notify_ready()
            return self._limits.set(spec)

    def remove_limit(self, name: str, now_us: int) -> bool:
        with self._monitor.locked():
            self._monitor.notify_ready()
            return self._limits.remove(name)

    def limits(self) -> builtins.list[LimitSpec]:
        with self._monitor.locked():
            return self._limits.specs()

    def set_override(self, spec: OverrideSpec, now_us: int) -> bool:
        with self._monitor.locked():
            self._monitor.notify_ready()
            return self._limits.set_override(spec)

    def overrides(self, name: str, limit: int, after: LimitKey | None) -> builtins.list[OverrideSpec]:
        with self._monitor.locked():
            return self._limits.overrides(name, after)[:limit]

    def cool_down(
        self, name: str, scope: bytes | None, key: str | None, until_us: int, only_extends: bool, now_us: int
    ) -> bool:
        with self._monitor.locked():
            self._monitor.notify_ready()
            return self._limits.cool_down(name, (scope, key), until_us, only_extends, now_us)

    def limit_usage(self, name: str, max_keys: int, now_us: int) -> KeyUsages:
        with self._monitor.locked():
            return self._usage(now_us).by_key(name)[:max_keys]

    def blocking_limits(self, scope: bytes, job_id: bytes, now_us: int) -> LimitBlocks:
        with self._monitor.locked():
            job = get(self._store, scope, job_id)
            return self._usage(now_us).blocks(job) if job.fields.state == JobState.PENDING else []

    def set_weight(self, scope: bytes, weight: int) -> None:
        with self._monitor.locked():
            self._round_robin.weights[scope] = weight

    def weights(self) -> Weights:
        with self._monitor.locked():
            return sorted((scope, weight) for scope, weight in self._round_robin.weights.items() if weight != 1)

    # Settings

    def configure(self, values: Mapping[str, Any]) -> None:
        with self._monitor.locked():
            setting_rules.require_compatible(self._setting_rows, values)
            for name, value in values.items():
                if value is None:
                    self._setting_rows.pop(name.encode(), None)
                else:
                    self._setting_rows[name.encode()] = setting_rules.encode(value)
            settings = setting_rules.resolve(self._own_config, self._setting_rows)
            self._store.config = setting_rules.to_config(self._own_config, settings)

    def settings(self, is_worker: bool) -> dict[str, Setting]:
        with self._monitor.locked():
            return setting_rules.resolve(self._own_config, self._setting_rows)

    # Workers

    def announce_worker(self, worker: WorkerInfo, now_us: int) -> bool:
        with self._monitor.locked():
            return self._workers.announce(worker, now_us)

    def withdraw_worker(self, worker_id: str, started_at: int) -> None:
        with self._monitor.locked():
            self._workers.withdraw(worker_id, started_at)

    def workers(self, scope: bytes | None, now_us: int) -> builtins.list[WorkerInfo]:
        with self._monitor.locked():
            return self._workers.list(scope, now_us)

    # Reaping and retention

    def reap_expired(self, now_us: int) -> ReapReport:
        with self._store.writing() as store:
            leased = [self._rows[key].job_id for key in self._rows.live.keys(None, JobState.LEASED)]
            reclaimed, dead = updates.reap(store, leased, now_us)
            pending = (self._rows[key] for key in self._rows.live.keys(None, JobState.PENDING))
            expired = updates.expire(store, [job.job_id for job in pending if is_expired(job, now_us)], now_us)
        with self._store.writing() as store:
            finished = [self._rows[key].job_id for key in self._rows.finished()]  # unbounded, unlike on disk
            archived, purged = retention.apply(store, self._store.config, finished, now_us)
        return ReapReport(reclaimed, len(dead), tuple(dead), 0, expired, archived, purged)

    def archive_many(
        self, scope: bytes | None, jobs: Sequence[bytes | JobRecord], detail: str | None, now_us: int
    ) -> Outcomes:
        with self._store.writing() as store:
            self._store.last_seen_us = max(self._store.last_seen_us, now_us)
            return retention.archive_many(store, scope, jobs, detail, now_us)

    def purge_many(self, scope: bytes | None, jobs: Sequence[bytes | JobRecord]) -> Outcomes:
        with self._store.writing() as store:
            return retention.purge_many(store, scope, jobs)

    def archived_estimate(self) -> int:
        with self._monitor.locked():
            return sum(self._rows.archive.count(None, state) for state in FINISHED_STATES)

    # Storage maintenance

    def flush(self) -> None:
        self.last_seen_us()  # only checks that the engine is open

    def reopen(self) -> None:
        self.flush()

    def fsck(self, repair: bool) -> FsckReport:
        jobs = sum(self.counts(None, None).values()) + self.archived_estimate()
        return owned_rows.check(self, repair, FsckReport(jobs, {}, {}))

    def close(self) -> None:
        with self._monitor.closing():
            self._store.clear()

    # Helpers that acquire the lock

    def _update(self, update: JobUpdate, now_us: int) -> JobRecord:
        with self._store.writing([update]) as store:
            return updates.update(store, update, now_us)

    def _update_many(self, changes: Sequence[JobUpdate], atomic: bool, now_us: int) -> Outcomes:
        with self._store.writing(changes) as store:
            return updates.update_many(store, changes, atomic, now_us)

    # Helpers that require the lock

    def _is_fair(self, scope: bytes | None) -> bool:
        return scope is None and self._store.config.fairness == "fair"

    def _usage(self, now_us: int, skips_parked: bool = False) -> Usage:
        self._rows.lanes.unpark(now_us if skips_parked else None)
        return Usage(self._limits, self._rows, self._pauses, now_us)

    def _leasable(self, scope: bytes | None, kinds: Kinds, now_us: int, closed: set[Branch]) -> Iterator[StoredJob]:
        """Yield, in priority order, the pending jobs that can be leased once they are due and the limits allow it."""
        for job in map(self._rows.at, self._rows.lanes.pending(scope, closed)):
            row = job.fields
            if not matches_kind(row.kind, kinds) or self._pauses.applies(job.scope, row.kind, now_us):
                closed.add(flow_of(job))
            elif not is_expired(row, now_us) and not row.waits_for:
                yield job

    def _due(self, scope: bytes | None, kinds: Kinds, now_us: int, closed: set[Branch]) -> Iterator[StoredJob]:
        return (job for job in self._leasable(scope, kinds, now_us, closed) if (job.fields.not_before or 0) <= now_us)

    def _ready(
        self, usage: Usage, scope: bytes | None, kinds: Kinds, now_us: int, is_fair: bool
    ) -> Iterator[StoredJob]:
        if not is_fair:
            call = Call.PRIORITY if scope is None else Call.SCOPED
            return usage.admit(self._due(scope, kinds, now_us, usage.closed), call)
        scopes = self._rows.live.scopes()
        by_scope = {scope: usage.admit(self._due(scope, kinds, now_us, usage.closed), Call.FAIR) for scope in scopes}
        return self._round_robin.interleave(kinds, by_scope)

    def _kinds(self, scope: bytes | None, state: JobState) -> Iterator[str]:
        return (self._rows[key].kind for key in self._rows.live.keys(scope, state))
