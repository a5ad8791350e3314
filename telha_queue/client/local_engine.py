"""The engine for a local server. Frequent calls use its shared-mode socket if possible; all others are RPCs."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any, cast

from telha_queue.client.channel_pool import NOT_SENT, ChannelPool
from telha_queue.client.engine import ServerEngine
from telha_queue.client.local_transport import LocalTransport
from telha_queue.config import MAX_INLINE_BYTES
from telha_queue.engines.interface import (
    MAX_LEASE_BYTES,
    DataWrite,
    FailureInfo,
    FinishResult,
    JobGroup,
    JobRecords,
    JobUpdate,
    Kinds,
    LeaseTerms,
    LeaseToken,
    NewJob,
    Outcomes,
    Results,
    TransactionResult,
)
from telha_queue.errors import JobError
from telha_queue.facade.tickets import pack_ticket
from telha_queue.job import JobRecord
from telha_queue.model.transitions import Command, Operation
from telha_queue.shared.payloads import Preloader
from telha_queue.shared.protocol import encode_terms
from telha_queue.shared.update_calls import transact_call, update_call, update_many_call

_FREQUENT = (Operation.EXTEND, Operation.PROGRESS, Operation.CHECKPOINT, Operation.FAIL, Operation.RELEASE)


def _forwarded(name: str) -> Callable[..., Any]:
    """Return the engine method `name`, whose last argument is `now_us`, with the RPC as its fallback."""
    rpc = getattr(ServerEngine, name)

    def method(self: LocalEngine, *args: Any) -> Any:
        result = self._call(name, (*args[:-1], 0))  # an estimate of the server's clock must not advance it
        return rpc(self, *args) if result is NOT_SENT else result

    return method


def _forwarded_read(name: str) -> Callable[..., Any]:
    """Like `_forwarded`, for a method without `now_us`."""
    rpc = getattr(ServerEngine, name)

    def method(self: LocalEngine, *args: Any) -> Any:
        result = self._call(name, args)
        return rpc(self, *args) if result is NOT_SENT else result

    return method


class LocalEngine(ServerEngine):
    """A `ServerEngine` with the same results and less overhead per call."""

    capabilities = ServerEngine.capabilities._replace(networked=False)

    def __init__(self, transport: LocalTransport) -> None:
        super().__init__(transport)
        self._channels = ChannelPool(transport, self)
        self._call = partial(transport.in_flight.run, self._channels.try_call)
        self._preloader = Preloader(self._call)

    load_payload = _forwarded_read("load_payload")
    key_owners = _forwarded_read("key_owners")
    get = _forwarded_read("get")
    data_scan = _forwarded_read("data_scan")
    data_get = _forwarded_read("data_get")
    report_cost = _forwarded("report_cost")
    complete = _forwarded("complete")
    complete_many = _forwarded("complete_many")
    _enqueue: Callable[..., JobRecord] = _forwarded("enqueue")
    _enqueue_many: Callable[..., Outcomes] = _forwarded("enqueue_many")
    _lease_many: Callable[..., JobRecords] = _forwarded("lease_many")
    _lease_next: Callable[..., JobRecord | None] = _forwarded("lease_next")
    _complete_and_lease: Callable[..., JobRecord | None] = _forwarded("complete_and_lease")

    def finished_among(self, keys: Sequence[bytes]) -> dict[int, JobRecord | None]:
        found = self._call("finished_among", (keys,))
        return super().finished_among(keys) if found is NOT_SENT else dict(found)

    def update(self, token: LeaseToken, command: Command, now_us: int) -> JobRecord:
        job: Any = self._call(*update_call(token, command, 0)) if command.operation in _FREQUENT else NOT_SENT
        return super().update(token, command, now_us) if job is NOT_SENT else cast(JobRecord, job)

    def update_many(
        self, tokens: Sequence[LeaseToken], commands: Sequence[Command], atomic: bool, now_us: int
    ) -> Outcomes:
        outcomes: Outcomes = self._call(*update_many_call(tokens, commands, atomic, 0))
        return super().update_many(tokens, commands, atomic, now_us) if outcomes is NOT_SENT else outcomes

    # Only the RPCs carry a scope's name.

    def enqueue(self, scope: bytes, job: NewJob, now_us: int) -> JobRecord:
        return (super().enqueue if scope in self._unsent_names else self._enqueue)(scope, job, now_us)

    def enqueue_many(self, scope: bytes, jobs: Sequence[NewJob], atomic: bool, now_us: int) -> Outcomes:
        enqueue = super().enqueue_many if scope in self._unsent_names else self._enqueue_many
        return enqueue(scope, jobs, atomic, now_us)

    def transact(
        self, changes: Sequence[JobUpdate], groups: Sequence[JobGroup], puts: Sequence[DataWrite], now_us: int
    ) -> TransactionResult:
        """Only transactions under leases are frequent."""
        is_fenced = changes and all(change.command.worker_id for change in changes)
        has_names = any(scope in self._unsent_names for scope, _ in groups)
        if is_fenced and not has_names:
            self._require_operations(changes)
            result: TransactionResult = self._call(*transact_call(changes, groups, puts, 0))
            if result is not NOT_SENT:
                return result
        return super().transact(changes, groups, puts, now_us)

    def lease_next(
        self, scope: bytes | None, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecord | None:
        return self._receive_lease(self._lease_next(scope, kinds, worker_id, ttl_us, now_us))

    def lease_many(
        self, scope: bytes | None, n: int, max_bytes: int, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecords:
        return self._receive_leases(self._lease_many(scope, n, max_bytes, kinds, worker_id, ttl_us, now_us))

    def complete_and_lease(self, token: LeaseToken, kinds: Kinds, ttl_us: int, now_us: int) -> JobRecord | None:
        return self._receive_lease(self._complete_and_lease(token, kinds, ttl_us, now_us))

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
        finished: FinishResult = self._call(
            "finish_many", (tokens, results, failures, accept_late, n, encode_terms(terms), 0)
        )
        if finished is NOT_SENT:
            return super()._finish_together(tokens, results, failures, accept_late, n, terms, now_us)
        self._receive_leases(finished[1])
        return finished

    def _server_ticket(self, scope: bytes | None) -> int:
        """Workers take a ticket before every lease, and two calls here cost less than one RPC."""
        counter = self._call("ready_ticket", (scope,))
        now_us: Any = counter if counter is NOT_SENT else self._call("now_us", ())
        return super()._server_ticket(scope) if now_us is NOT_SENT else pack_ticket(counter, now_us)

    def close(self) -> None:
        super().close()
        self._channels.close()

    def _receive_leases(self, jobs: JobRecords) -> JobRecords:
        """Also load large payloads, as the RPCs do, so that a handler can read them while the server is down."""
        super()._receive_leases(jobs)
        self._preloader.load(jobs, MAX_LEASE_BYTES, self.transport.greeting.shared_instance)
        try:
            for job in jobs:  # those that remain if the server has no shared-mode socket
                if job.payload_bytes > MAX_INLINE_BYTES:
                    job.payload  # noqa: B018
        except JobError:  # the lease succeeded, and reading the payload tries again
            pass
        return jobs

    def _receive_lease(self, job: JobRecord | None) -> JobRecord | None:
        return None if job is None else self._receive_leases([job])[0]
