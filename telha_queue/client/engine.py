"""The engine interface implemented as RPCs to a server. engines/interface.py documents the methods.

The server returns jobs in their stored encoding, so neither side converts individual fields.
"""

from __future__ import annotations

import os
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any
from uuid import UUID

from telha_queue._internal._wire import pack_jobs, pack_new_jobs, pack_tokens
from telha_queue.client.split_calls import finish_in_halves
from telha_queue.client.transport import Transport
from telha_queue.data import Rows, split_key
from telha_queue.engines.interface import (
    UNFENCED,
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
from telha_queue.errors import InvalidType, JobError, JobNotFound, NotEnded, PayloadTooLarge, UnsupportedByEngine
from telha_queue.facade import arguments as check
from telha_queue.facade.tickets import TICKET_BITS
from telha_queue.job import (
    KEY_BYTES,
    DeadJob,
    JobRecord,
    JobState,
    LeaseStatus,
    ReapReport,
    position_at,
    scope_and_id,
)
from telha_queue.model.fences import is_fence
from telha_queue.model.record import PROGRESS_SCALE
from telha_queue.model.transitions import COMMAND_FIELDS, Command, Operation
from telha_queue.queue import Queue
from telha_queue.reports import (
    Changes,
    EraseReport,
    Finding,
    FindingKind,
    FsckReport,
    JobChange,
    Pause,
    Setting,
    SnapshotReport,
    WorkerInfo,
)
from telha_queue.scope import Scope, scope_as_stored
from telha_queue.transaction import recorded_unique
from telha_queue.wire import messages
from telha_queue.wire.features import ERASE_FEATURE, OUTCOMES_FEATURE, PROGRESS_FEATURE, RESULTS_FEATURE
from telha_queue.wire.jobs import new_job_message, outcomes_of, record_of, records_of
from telha_queue.wire.limits import limit_message, limit_of, number_fields, override_of, usages_of
from telha_queue.wire.settings import configure_request, settings_of
from telha_queue.wire.values import actor_and_reason, kinds_message, lease_message, scope_of
from telha_queue.wire.workers import worker_message, worker_of

_RPC_NAMES = {operation: operation.name.title().replace("_", "") for operation in Operation}
_ACCEPT_LATE = "accept_if_unclaimed"
_MAX_CACHED_SCOPES = 1024
_NO_JOB = bytes(16)
_LEASE_BYTES = 256
"""The most that a lease, and the other fields of its completion or failure, add to a request."""
_TERMS_BYTES = 10 << 10
"""The most that a lease's scope, kind filter and worker id add to a request."""
_MAX_WAIT_US = 60_000_000
_WAKE_COUNT_MASK = (1 << 64 - TICKET_BITS) - 1
"""The bits above a server ticket hold the low bits of this client's wake count."""


Pauses = list[Pause]  # inside the class, the `list` method shadows the builtin
LeaseStatuses = list[LeaseStatus]
LeaseTokens = list[LeaseToken]
Limits = list[LimitSpec]
Overrides = list[OverrideSpec]
Workers = list[WorkerInfo]


def _scope_message(scope: bytes | None) -> Any:
    """Encode a scope key as a `Scope` message."""
    return None if scope is None else messages.Scope(key=scope)


class ServerEngine(Engine):
    """An engine whose jobs are stored by a server."""

    capabilities = Capabilities(
        durable=True, single_owner=False, wakes_when_due=True, remote=True, networked=True, throttles=True, erases=True
    )

    def __init__(self, transport: Transport) -> None:
        self.transport = transport
        self._scopes: dict[bytes, Scope] = {}
        self._unsent_names: dict[bytes, str] = {}
        """Scope names the server may not have yet. Each is sent with the next call that stores data in its scope."""

    @property
    def client_identity(self) -> str:
        return self.transport.identity

    # Writing jobs.

    def enqueue(self, scope: bytes, job: NewJob, now_us: int) -> JobRecord:
        with self._sending_name(scope) as scope_message:
            return self._job("Enqueue", messages.EnqueueRequest(scope=scope_message, job=new_job_message(job)))

    def enqueue_many(self, scope: bytes, jobs: Sequence[NewJob], atomic: bool, now_us: int) -> Outcomes:
        with self._sending_name(scope) as scope_message:
            request = messages.EnqueueManyRequest(scope=scope_message, atomic=atomic)
            packed = pack_new_jobs(jobs)
            if packed is not None:  # no job has a group
                request.packed = packed
            else:
                request.jobs.extend(map(new_job_message, jobs))
            return self._outcomes("EnqueueMany", request)

    def lease_next(
        self, scope: bytes | None, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecord | None:
        leased = self.lease_many(scope, 1, 0, kinds, worker_id, ttl_us, now_us)
        return leased[0] if leased else None

    def lease_many(
        self, scope: bytes | None, n: int, max_bytes: int, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecords:
        request = messages.LeaseManyRequest(max_bytes=max_bytes, **_lease_fields(n, scope, kinds, worker_id, ttl_us))
        return self._leases("LeaseMany", request)

    def complete_and_lease(self, token: LeaseToken, kinds: Kinds, ttl_us: int, now_us: int) -> JobRecord | None:
        request = messages.CompleteAndLeaseRequest(
            lease=lease_message(token), kinds=kinds_message(kinds), lease_ttl_us=ttl_us
        )
        leased = self._leases("CompleteAndLease", request)
        return leased[0] if leased else None

    def update(self, token: LeaseToken, command: Command, now_us: int) -> JobRecord:
        return self._job(_RPC_NAMES[command.operation], _update_request(token, command))

    def check_leases(self, tokens: Sequence[LeaseToken]) -> LeaseStatuses:
        request = messages.CheckLeasesRequest(packed=pack_tokens(tokens))
        return [*self.transport.call("CheckLeases", request).statuses]

    def held_leases(self, scope: bytes | None, holder: str) -> LeaseTokens:
        request = messages.HeldLeasesRequest(scope=_scope_message(scope), holder=holder)
        leases = self.transport.call("HeldLeases", request).leases
        return [LeaseToken(each.scope_key, each.job_id, each.worker_id, each.lease_generation) for each in leases]

    def update_many(
        self, tokens: Sequence[LeaseToken], commands: Sequence[Command], atomic: bool, now_us: int
    ) -> Outcomes:
        if commands[0].operation is Operation.FAIL:
            failures = map(_update_request, tokens, commands)
            return self._outcomes("FailMany", messages.FailManyRequest(failures=failures, atomic=atomic))
        ttl_us = commands[0].ttl_us or None
        request = messages.ExtendManyRequest(packed=pack_tokens(tokens), lease_ttl_us=ttl_us, atomic=atomic)
        return self._outcomes("ExtendMany", request)

    def report_cost(self, token: LeaseToken, cost: int, now_us: int) -> JobRecord:
        return self._job("ReportCost", messages.ReportCostRequest(lease=lease_message(token), cost=cost))

    def throttle(self, token: LeaseToken, delay_us: int, limit: str | None, now_us: int) -> JobRecord:
        """Run `Queue.throttle` in the server, because its steps alone would need more than the lease permission."""
        request = messages.ThrottleRequest(lease=lease_message(token), delay_us=delay_us, limit=limit)
        return self._job("Throttle", request)

    def complete(self, token: LeaseToken, accept_late: bool, result: bytes | None, now_us: int) -> JobRecord:
        return self._job("Complete", _completion(lease_message(token), accept_late, result))

    def complete_many(self, tokens: Sequence[LeaseToken], accept_late: bool, atomic: bool, now_us: int) -> Outcomes:
        late = _ACCEPT_LATE if accept_late else None
        request = messages.CompleteManyRequest(packed=pack_tokens(tokens), late=late, atomic=atomic)
        return self._outcomes("CompleteMany", request)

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
        args = tokens, results, failures, accept_late, n, terms, now_us
        greeting = self.transport.greeting  # reconnecting refreshes it, as does its age
        if _needs_splitting(len(tokens), results, failures, greeting.max_message_bytes):
            return finish_in_halves(self, *args)
        return self._finish_together(*args)

    def _finish_together(
        self,
        tokens: Sequence[LeaseToken],
        results: Results,
        failures: Sequence[FailureInfo],
        accept_late: bool,
        n: int,
        terms: LeaseTerms | None,
        now_us: int,
    ) -> FinishResult:
        count = len(tokens) - len(failures)
        request = messages.FinishManyRequest(
            packed=pack_tokens(tokens[:count]),
            results=[messages.Blob(value=result) for result in results or ()],
            failed=map(_failure, map(lease_message, tokens[count:]), failures),
            late=_ACCEPT_LATE if accept_late else None,
            **({} if terms is None else _lease_fields(n, *terms[:4])),
        )
        if terms is not None and terms[4] is not None:
            request.prefetch, request.prefetch_bytes, kinds = terms[4]
            if kinds is not None:
                request.prefetch_kinds.CopyFrom(kinds_message(kinds))
        return self._finished(request)

    def operate_many(self, jobs: JobRecords, operation: int, detail: str | None, now_us: int) -> JobRecords:
        return self._operate(Operation(operation).name.lower(), jobs, detail)

    def archive_many(
        self, scope: bytes | None, jobs: Sequence[bytes | JobRecord], detail: str | None, now_us: int
    ) -> Outcomes:
        if scope is None:
            return [*self._operate("archive", jobs, detail)]
        actor, _ = actor_and_reason(detail)
        return self._outcomes(
            "Archive", messages.ArchiveRequest(scope=_scope_message(scope), job_ids=jobs, actor=actor)
        )

    def purge_many(self, scope: bytes | None, jobs: Sequence[bytes | JobRecord]) -> Outcomes:
        if scope is None:
            return [*self._operate("purge", jobs, None)]
        return self._outcomes("Purge", messages.JobIds(scope=_scope_message(scope), job_ids=jobs))

    def erase(self, scope: bytes, dry_run: bool) -> EraseReport:
        self._require_feature(ERASE_FEATURE, "erase")
        reply = self.transport.call("Erase", messages.EraseRequest(scope=_scope_message(scope), dry_run=dry_run))
        if not dry_run:
            self._scopes.pop(scope, None)
            self._mark_names_sent([scope])
        return EraseReport(*(getattr(reply, name) for name in EraseReport._fields))

    def _operate(self, action: str, seen: Sequence[Any], detail: str | None) -> JobRecords:
        """Apply an action to previously listed jobs. Jobs that have changed since are omitted from the result."""
        actor, reason = actor_and_reason(detail)
        request = messages.OperateManyRequest(action=action, packed=pack_jobs(seen), actor=actor, reason=reason)
        return self._jobs("OperateMany", request)

    def transact(
        self, changes: Sequence[JobUpdate], groups: Sequence[JobGroup], puts: Sequence[DataWrite], now_us: int
    ) -> TransactionResult:
        self._require_operations(changes)
        request = messages.TransactRequest(changes=map(_change, changes))
        scopes = []
        for scope, jobs in groups:
            scopes.append(scope)
            request.groups.add(scope=self._named_scope(scope), jobs=map(new_job_message, jobs))
        for key, value in puts:
            family, row_key = split_key(key)
            request.puts.add(family=family, key=row_key, value=value)
        reply = self.transport.call("Transact", request)
        self._mark_names_sent(scopes)
        stored = iter(self._records(reply.stored))
        return self._records(reply.changed), [[next(stored) for _ in jobs] for _, jobs in groups]

    def _require_operations(self, changes: Sequence[JobUpdate]) -> None:
        """Raise UnsupportedByEngine if the server does not accept these changes in a transaction."""
        operations = {change.command.operation for change in changes}
        if Operation.RECORD_OUTCOME in operations:
            self._require_feature(OUTCOMES_FEATURE, "Transaction.record_outcome")
        if Operation.PROGRESS in operations:
            self._require_feature(PROGRESS_FEATURE, "progress in a transaction")

    def _require_feature(self, feature: str, what: str) -> None:
        """Raise UnsupportedByEngine if the server is of the previous release, and so lacks `what`."""
        transport = self.transport
        if feature not in transport.greeting.features:
            transport.in_flight.run(transport.refresh_handshake)  # gRPC reconnects to an upgraded server silently
        if feature not in transport.greeting.features:
            version = transport.greeting.version
            raise UnsupportedByEngine(f"the server (telha-queue {version}) does not support {what}; upgrade it")

    # Scope names.

    def set_scope_name(self, scope: bytes, name: str) -> None:
        self.transport.require_open()
        resolved = scope_as_stored(scope, name)
        if resolved.name is not None:
            self._cache_scope(resolved)
            self._unsent_names[scope] = resolved.name

    def scope_of(self, scope: bytes) -> Scope:
        """Return the scope for a key, with its name if the server has one. The result is cached."""
        resolved = self._scopes.get(scope)
        if resolved is None:
            try:
                resolved = scope_of(self.transport.call("KnownScope", _scope_message(scope)))
            except JobError:  # the key alone identifies the scope
                return Scope(scope)
            self._cache_scope(resolved)
        return resolved

    def scopes(self) -> ScopeNames:
        return [(scope.key, scope.name or None) for scope in self.transport.call("Scopes", messages.Nothing()).scopes]

    # Reading jobs.

    def get(self, scope: bytes, job_id: bytes) -> JobRecord:
        return self._job("Get", messages.JobId(scope=_scope_message(scope), job_id=job_id))

    def find(self, job_id: bytes) -> JobRecord:
        return self._job("Get", messages.JobId(job_id=job_id))

    def finished_among(self, keys: Sequence[bytes]) -> dict[int, JobRecord | None]:
        if RESULTS_FEATURE in self.transport.greeting.features:
            # gRPC reconnects to a server of the previous release silently, and a server may have a low size limit.
            with suppress(UnsupportedByEngine, PayloadTooLarge):
                return self._read_finished(keys)
        return super().finished_among(keys)

    def _read_finished(self, keys: Sequence[bytes]) -> dict[int, JobRecord | None]:
        wanted = [*map(scope_and_id, keys)]
        jobs = [messages.JobId(scope=_scope_message(scope), job_id=job_id) for scope, job_id in wanted]
        reply = self.transport.call("FinishedAmong", messages.FinishedAmongRequest(jobs=jobs))
        found: dict[tuple[bytes, bytes], JobRecord | None] = {
            (each.scope.key, each.job_id): None for each in reply.unreadable
        }
        found.update((scope_and_id(job.key), job) for job in self.jobs_of(reply.jobs))
        return {index: found[each] for index, each in enumerate(wanted) if each in found}

    def load_payload(self, job_id: bytes) -> bytes:
        """Fetch a payload that was not sent with its job."""
        return bytes(self.transport.call("Payload", messages.JobId(job_id=job_id)).value)

    def load_result(self, job_id: bytes) -> bytes:
        """Fetch a result that was not sent with its job."""
        return bytes(self.transport.call("Result", messages.JobId(job_id=job_id)).value)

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
        request = messages.ListRequest(
            scope=_scope_message(scope),
            state=state,
            kinds=kinds_message(kinds),
            limit=limit,
            after=after,
            archived=archived,
            group=group,
            ready=ready_at_us is not None,
        )
        return self._jobs("List", request)

    def list_newest(
        self, scope: bytes | None, state: JobState, archived: bool, since_us: int, before: bytes, limit: int
    ) -> JobRecords:
        return self._search(scope, before, limit, state=state, archived=archived, since=since_us)

    def list_by_id_prefix(self, scope: bytes | None, id_prefix: str, before: bytes, limit: int) -> JobRecords:
        return self._search(scope, position_at(0, before), limit, id_prefix=id_prefix)

    def list_by_key(self, scope: bytes | None, idempotency_key: str, before: bytes, limit: int) -> JobRecords:
        return self._search(scope, position_at(0, before), limit, idempotency_key=idempotency_key)

    def key_owners(self, scope: bytes, idempotency_keys: Sequence[str]) -> JobRecords:
        request = messages.IdempotencyKeys(scope=_scope_message(scope), keys=idempotency_keys)
        return self._jobs("GetByIdempotencyKeys", request)

    def _search(self, scope: bytes | None, before: bytes, limit: int, **fields: Any) -> JobRecords:
        """Search by indexed fields only, so that every examined job matches and the page is never cut short."""
        request = messages.SearchRequest(scope=_scope_message(scope), after=before.hex(), limit=limit, **fields)
        return self.jobs_of(self.transport.call("Search", request).jobs)

    def dependents(self, scope: bytes, job_id: bytes, limit: int, after: bytes | None) -> JobRecords:
        cursor = None if after is None else after.rjust(KEY_BYTES, b"\0")
        request = messages.DependentsRequest(scope=_scope_message(scope), job_id=job_id, limit=limit, after=cursor)
        return self._jobs("Dependents", request)

    # Counts, the change feed and pauses.

    def counts(self, scope: bytes | None, kinds: Kinds) -> dict[JobState, int]:
        return _state_counts(self.transport.call("Counts", _counts_request(scope, kinds)))

    def counts_by_kind(self, scope: bytes | None) -> dict[str, dict[JobState, int]]:
        return {
            entry.kind: _state_counts(entry.counts)
            for entry in self.transport.call("CountsByKind", _counts_request(scope)).kinds
        }

    def ready_counts(self, scope: bytes | None, kinds: Kinds, now_us: int) -> dict[str, int]:
        return dict(sorted(self.transport.call("ReadyCountsByKind", _counts_request(scope, kinds)).kinds.items()))

    def oldest_ready(self, scope: bytes | None, kinds: Kinds, now_us: int) -> int | None:
        return _timestamp(self.transport.call("OldestReady", _counts_request(scope, kinds)))

    def archived_estimate(self) -> int:
        return int(self.transport.call("ArchivedEstimate", messages.Nothing()).number)

    def keep_changes(self, kept: int) -> int:
        return int(self.transport.call("KeepChanges", messages.KeepChangesRequest(kept=kept)).number)

    def changes(self, scope: bytes | None, after: int, limit: int) -> Changes:
        page = self.transport.call(
            "Changes", messages.ChangesRequest(scope=_scope_message(scope), after=after, limit=limit)
        )
        changes = [
            JobChange(
                change.seq,
                scope_of(change.scope),
                UUID(bytes=change.job_id),
                change.kind,
                JobState(change.state),
                change.at,
                change.transition,
            )
            for change in page.changes
        ]
        return Changes(changes, page.after, page.lag)

    def paused(self, now_us: int) -> Pauses:
        return [
            Pause(
                scope_of(pause.scope) if pause.HasField("scope") else None,
                pause.kind if pause.HasField("kind") else None,
                pause.at,
                pause.actor,
                pause.until or None,
            )
            for pause in self.transport.call("Paused", messages.Nothing()).pauses
        ]

    def pause(
        self, scope: bytes | None, kind: str | None, actor: str, now_us: int, until_us: int | None = None
    ) -> bool:
        duration_us = None if until_us is None else until_us - now_us
        with self._sending_name(scope) as scope_message:
            request = messages.PauseRequest(scope=scope_message, kind=kind, actor=actor, duration_us=duration_us)
            return bool(self.transport.call("Pause", request).done)

    def resume(self, scope: bytes | None, kind: str | None, now_us: int) -> bool:
        return bool(self.transport.call("Resume", messages.ResumeRequest(scope=_scope_message(scope), kind=kind)).done)

    # Limits and fairness.

    def set_limit(self, spec: LimitSpec, now_us: int) -> bool:
        with self._sending_name(spec.scope) as scope_message:
            self.transport.call("SetLimit", limit_message(spec, scope_message))
        return True  # the server raises if there are too many

    def remove_limit(self, name: str, now_us: int) -> bool:
        return bool(self.transport.call("RemoveLimit", messages.LimitName(name=name)).done)

    def limits(self) -> Limits:
        return [*map(limit_of, self.transport.call("Limits", messages.Nothing()).limits)]

    def limit_usage(self, name: str, max_keys: int, now_us: int) -> KeyUsages:
        reply = self.transport.call("LimitUsage", messages.LimitUsageRequest(name=name, max_keys=max_keys))
        return usages_of(name, reply, self._key_of)

    def set_override(self, spec: OverrideSpec, now_us: int) -> bool:
        numbers = number_fields(spec)
        with self._sending_name(spec.scope) as scope_message:
            key = _key_fields(spec.name, scope_message, spec.key)
            if not any(numbers.values()):
                return bool(self.transport.call("RemoveLimitOverride", messages.RemoveLimitOverrideRequest(**key)).done)
            self.transport.call("SetLimitOverride", messages.SetLimitOverrideRequest(**key, **numbers))
        return True  # the server raises if there is no such key

    def overrides(self, name: str, limit: int, after: LimitKey | None) -> Overrides:
        position = after and messages.LimitOverride(scope=_scope_message(after[0]), key=after[1])
        request = messages.LimitOverridesRequest(name=name, limit=limit, after=position)
        reply = self.transport.call("LimitOverrides", request)
        return [override_of(name, row, self._key_of) for row in reply.overrides]

    def cool_down(
        self, name: str, scope: bytes | None, key: str | None, until_us: int, only_extends: bool, now_us: int
    ) -> bool:
        if only_extends:
            raise UnsupportedByEngine("a client extends a cooldown only through throttle")
        with self._sending_name(scope) as scope_message:
            fields = _key_fields(name, scope_message, key)
            self.transport.call("CoolDown", messages.CoolDownRequest(**fields, duration_us=max(until_us - now_us, 0)))
        return True  # the server raises if there is no such key

    def blocking_limits(self, scope: bytes, job_id: bytes, now_us: int) -> LimitBlocks:
        reply = self.transport.call("WhyWaiting", messages.JobId(scope=_scope_message(scope), job_id=job_id))
        return [
            (row.limit, row.reason, row.until or None, next(iter(row.job_ids), None))
            for row in reply.reasons
            if row.limit
        ]

    def set_weight(self, scope: bytes, weight: int) -> None:
        with self._sending_name(scope) as scope_message:
            self.transport.call("SetWeight", messages.Weight(scope=scope_message, weight=weight))

    def weights(self) -> Weights:
        reply = self.transport.call("Weights", messages.Nothing())
        return [(self._key_of(row.scope), row.weight) for row in reply.weights]

    # Settings.

    def configure(self, values: Mapping[str, Any]) -> None:
        self.transport.call("Configure", configure_request(values))

    def settings(self, is_worker: bool) -> dict[str, Setting]:
        return settings_of(self.transport.call("Settings", messages.Nothing()))

    # Workers.

    def announce_worker(self, worker: WorkerInfo, now_us: int) -> bool:
        self.transport.call("AnnounceWorker", worker_message(worker))
        return True  # the server raises if there are too many

    def withdraw_worker(self, worker_id: str, started_at: int) -> None:
        self.transport.call(
            "WithdrawWorker", messages.WithdrawWorkerRequest(worker_id=worker_id, started_at=started_at)
        )

    def workers(self, scope: bytes | None, now_us: int) -> Workers:
        reply = self.transport.call("Workers", messages.WorkersRequest(scope=_scope_message(scope)))
        return [*map(worker_of, reply.workers)]

    # Application data.

    def data_get(self, key: bytes) -> bytes | None:
        family, row_key = split_key(key)
        reply = self.transport.call("DataGet", messages.Row(family=family, key=row_key))
        return reply.value if reply.HasField("value") else None

    def data_scan(self, prefix: bytes, after: bytes, limit: int, max_bytes: int) -> Rows:
        family, row_prefix = split_key(prefix)
        start = prefix[: len(prefix) - len(row_prefix)]
        cursor = after[len(start) :] if after.startswith(start) else None
        request = messages.DataScanRequest(family=family, prefix=row_prefix, after=cursor, limit=limit)
        return [(start + row.key, row.value) for row in self.transport.call("DataScan", request).rows]

    # Waiting. A ticket combines the server's ticket with this client's wake count.

    def ready_ticket(self, scope: bytes | None) -> int:
        wake_count = self.transport.wake_count & _WAKE_COUNT_MASK
        return wake_count << TICKET_BITS | self._server_ticket(scope)

    def _server_ticket(self, scope: bytes | None) -> int:
        return int(self.transport.call("ReadyTicket", _counts_request(scope)).number)

    def next_due_us(self, scope: bytes | None, kinds: Kinds, now_us: int) -> int | None:
        request = messages.NextDueRequest(scope=_scope_message(scope), kinds=kinds_message(kinds), at=now_us)
        return _timestamp(self.transport.call("NextDue", request))

    def wait_ready(self, scope: bytes | None, kinds: Kinds, ticket: int, timeout_us: int) -> None:
        wake_count = self.transport.wake_count
        if ticket >> TICKET_BITS != wake_count & _WAKE_COUNT_MASK or timeout_us <= 0:
            return
        request = messages.WaitReadyRequest(
            scope=_scope_message(scope),
            kinds=kinds_message(kinds),
            ticket=ticket & (1 << TICKET_BITS) - 1,
            wait_us=min(timeout_us, _MAX_WAIT_US),
        )
        self.transport.wait("WaitReady", request, wake_count)

    def finished_ticket(self, job_id: bytes) -> int:
        self.transport.require_open()
        return self.transport.wake_count

    def wait_finished(self, job_id: bytes, ticket: int, timeout_us: int) -> None:
        """The server checks the job before blocking, so the ticket only has to cover local `wake` calls."""
        if job_id == _NO_JOB:
            self.transport.sleep(ticket, timeout_us)
            return
        with suppress(NotEnded, JobNotFound):  # the caller re-reads the job
            request = messages.WaitRequest(job_id=job_id, wait_us=min(timeout_us, _MAX_WAIT_US))
            self.transport.wait("Wait", request, ticket)

    def wake(self) -> None:
        self.transport.wake()

    # Maintenance.

    def reap_expired(self, now_us: int) -> ReapReport:
        reply = self.transport.call("ReapExpired", messages.Moment(at=now_us))
        self.transport.clock.advance_to(now_us)
        dead = tuple(
            DeadJob(scope_of(job.scope), UUID(bytes=job.job_id), job.kind, job.attempts, job.worker_id, job.dead_reason)
            for job in reply.dead_jobs
        )
        return ReapReport(reply.reclaimed, reply.dead, dead, reply.corrupt, reply.expired, reply.archived, reply.purged)

    def sync_clock(self) -> None:
        self.transport.clock.advance_to(self.transport.call("Greet", messages.Nothing()).now)

    def last_seen_us(self) -> int:
        return int(self.transport.call("Health", messages.Nothing()).last_seen)

    @property
    def failure(self) -> str | None:
        """The reason the server's queue rejects writes, or None."""
        reply = self.transport.call("Health", messages.Nothing())
        return reply.failure if reply.HasField("failure") else None

    def diagnose(self) -> Sequence[dict[str, str]]:
        """Run the server's health checks, and return the fields of each result."""
        results = self.transport.call("Diagnose", messages.Nothing()).results
        return [{name: getattr(row, name) for name in row.DESCRIPTOR.fields_by_name} for row in results]

    def flush(self) -> None:
        self.transport.call("Flush", messages.Nothing())

    def reopen(self) -> None:
        self.transport.call("Reopen", messages.Nothing())

    def fsck(self, repair: bool) -> FsckReport:
        reply = self.transport.call("Fsck", messages.FsckRequest(repair=repair, any_kind=True))  # for 0.7.0
        findings = tuple(
            Finding(
                FindingKind(finding.kind),
                finding.scope_key if finding.HasField("scope_key") else None,
                UUID(bytes=finding.job_id) if finding.HasField("job_id") else None,
                finding.row,
                finding.detail,
            )
            for finding in reply.findings
        )
        return FsckReport(
            reply.jobs, _finding_counts(reply.found), _finding_counts(reply.repaired), findings, reply.is_partial
        )

    def snapshot(self, directory: str | os.PathLike[str]) -> SnapshotReport:
        """`directory` is a name within the server's snapshot directory, not a path."""
        reply = self.transport.call("Snapshot", messages.SnapshotRequest(name=os.fspath(directory)))
        return SnapshotReport(Path(reply.directory), reply.seen, reply.size_bytes)

    def close(self) -> None:
        self.transport.close()

    # Calls that return jobs.

    def _job(self, name: str, request: Any) -> JobRecord:
        return record_of(self.transport.call(name, request), self)

    def _jobs(self, name: str, request: Any) -> JobRecords:
        return self.jobs_of(self.transport.call(name, request))

    def _leases(self, name: str, request: Any) -> JobRecords:
        return self.leased_of(self.transport.call(name, request))

    def _outcomes(self, name: str, request: Any) -> Outcomes:
        return outcomes_of(self.transport.call(name, request), self)

    def _finished(self, request: Any) -> FinishResult:
        reply = self.transport.call("FinishMany", request)
        return outcomes_of(reply.outcomes, self), self.leased_of(reply.leased)

    def jobs_of(self, reply: Any) -> JobRecords:
        """Decode a `JobList` reply."""
        return records_of(reply, self)

    def leased_of(self, reply: Any) -> JobRecords:
        """Decode a `JobList` of new leases."""
        return self._receive_leases(self.jobs_of(reply))

    def _receive_leases(self, jobs: JobRecords) -> JobRecords:
        """Advance the clock to the start of new leases, so that handlers see no earlier time. Returns the jobs."""
        if jobs:
            self.transport.clock.advance_to((jobs[0].lease_deadline or 0) - (jobs[0].lease_ttl_us or 0))
        return jobs

    def _records(self, jobs: Iterable[Any]) -> JobRecords:
        return [record_of(job, self) for job in jobs]

    # Sending and caching scope names.

    @contextmanager
    def _sending_name(self, scope: bytes | None) -> Iterator[Any]:
        """Yield a scope message that includes any unsent name. The name counts as sent if the block succeeds."""
        yield None if scope is None else self._named_scope(scope)
        self._mark_names_sent([scope])

    def _named_scope(self, scope: bytes) -> Any:
        return messages.Scope(key=scope, name=self._unsent_names.get(scope, ""))

    def _mark_names_sent(self, scopes: Iterable[bytes | None]) -> None:
        for scope in scopes:
            if scope is not None:
                self._unsent_names.pop(scope, None)

    def _key_of(self, message: Any) -> bytes:
        """Return the key of a `Scope` message, and cache its name to save `scope_of` a call."""
        scope = scope_of(message)
        self._cache_scope(scope)
        return scope.key

    def _cache_scope(self, scope: Scope) -> None:
        if len(self._scopes) >= _MAX_CACHED_SCOPES:
            self._scopes.clear()
        self._scopes[scope.key] = scope


def scope_of_job(queue: Queue, job_id: UUID) -> Scope:
    """Look up a job's scope on a server. Requires the write permission, but not the read permission.

    Raises JobNotFound if the job does not exist or is in a scope the caller cannot access.
    """
    engine = queue._engine
    if not isinstance(engine, ServerEngine):
        raise InvalidType("scope_of_job requires a queue returned by telha_queue.connect")
    return scope_of(engine.transport.call("ScopeOfJob", messages.JobId(job_id=check.uuid_bytes(job_id))))


def _counts_request(scope: bytes | None, kinds: Kinds = None) -> Any:
    return messages.CountsRequest(scope=_scope_message(scope), kinds=kinds_message(kinds))


def _key_fields(name: str, scope: Any, key: str | None) -> dict[str, Any]:
    """Name one key of a limit. Only a group belongs to a scope."""
    return {"name": name, "scope": scope, "kind" if scope is None else "group": key}


def _state_counts(reply: Any) -> dict[JobState, int]:
    return {state: getattr(reply, str(state)) for state in JobState}


def _timestamp(reply: Any) -> int | None:
    return reply.at if reply.HasField("at") else None


def _finding_counts(reply: Any) -> dict[FindingKind, int]:
    known = {kind: reply[kind] for kind in FindingKind if kind in reply}
    return known | {FindingKind(name): reply[name] for name in sorted(reply)}


def _needs_splitting(count: int, results: Results, failures: Sequence[FailureInfo], limit_bytes: int) -> bool:
    """Whether outcomes may exceed the request size limit together, while each fits alone.

    If one does not fit, sending them all together raises PayloadTooLarge before any is stored.
    """
    sizes = [*map(len, filter(None, results or ())), *(len(failure.detail.encode()) for failure in failures)]
    room_bytes = limit_bytes - _TERMS_BYTES
    return sum(sizes) + count * _LEASE_BYTES > room_bytes >= max(sizes, default=0) + _LEASE_BYTES


def _lease_fields(n: int, scope: bytes | None, kinds: Kinds, worker_id: str, ttl_us: int) -> dict[str, Any]:
    return {
        "scope": _scope_message(scope),
        "n": n,
        "kinds": kinds_message(kinds),
        "worker_id": worker_id,
        "lease_ttl_us": ttl_us,
    }


def _completion(lease: Any, accept_late: bool, result: bytes | None) -> Any:
    return messages.CompleteRequest(lease=lease, result=result, late=_ACCEPT_LATE if accept_late else None)


def _failure(lease: Any, loss: FailureInfo) -> Any:
    return messages.Failure(
        lease=lease,
        error=loss.detail,
        retryable=loss.retryable,
        delay_us=loss.delay_us,
        cause=loss.cause.name.lower(),
        default_max_attempts=loss.default_max_attempts,
    )


def _update_request(token: LeaseToken, command: Command) -> Any:
    """Encode a command for the RPC that is named after its operation."""
    if command.operation in UNFENCED:
        return _operator_request(command, scope=_scope_message(token.scope), job_id=token.job_id)
    lease = lease_message(token)
    if command.operation is Operation.FAIL:
        return _failure(lease, FailureInfo.of(command))
    if command.operation is Operation.PROGRESS:
        fields = {"fraction": command.progress / PROGRESS_SCALE, "text": command.detail, "ttl_us": command.ttl_us}
    else:
        fields = {name: getattr(command, name) for name in COMMAND_FIELDS[command.operation]}
    if "ttl_us" in fields:
        fields["lease_ttl_us"] = fields.pop("ttl_us") or None
    return getattr(messages, f"{_RPC_NAMES[command.operation]}Request")(lease=lease, **fields)


def _operator_request(command: Command, **job: Any) -> Any:
    if command.operation is Operation.RESCHEDULE:
        due = {"delay_us": 0} if command.not_before == 0 else {"not_before": command.not_before}
        return messages.RescheduleRequest(**job, priority=command.priority, **due)
    actor, reason = actor_and_reason(command.detail)
    if command.operation is Operation.RETRY:
        return messages.RetryRequest(**job, actor=actor)
    return messages.CancelRequest(**job, reason=reason, actor=actor)


def _change(change: JobUpdate) -> Any:
    """Encode one operation of a transaction."""
    command, operation = change.command, change.command.operation
    token = LeaseToken(change.scope, change.job_id, command.worker_id, command.lease_generation)
    if operation is Operation.COMPLETE:
        return messages.Change(complete=_completion(lease_message(token), command.accept_late, change.result))
    if is_fence(command):
        return messages.Change(extend=messages.ExtendChange(lease=lease_message(token), is_fence=True))
    if operation in (Operation.EXTEND, Operation.RESET):
        lease, ttl_us, resets = lease_message(token), command.ttl_us or None, operation is Operation.RESET
        return messages.Change(extend=messages.ExtendChange(lease=lease, lease_ttl_us=ttl_us, resets_attempts=resets))
    if operation is Operation.RECORD_OUTCOME:
        unique = recorded_unique(command)
        outcome = messages.OutcomeChange(
            scope=_scope_message(change.scope),
            job_id=change.job_id,
            result=change.result,
            dead_reason=command.continuation.decode() or None,
            detail=command.detail,
            not_before=command.not_before,
            unique=None if unique is None else {"key": unique.key, "until": unique.until},
        )
        return messages.Change(record_outcome=outcome)
    return messages.Change(**{operation.name.lower(): _update_request(token, command)})
