"""The engine that a client is: the verbs that change jobs, each a call. telha_queue/engines/interface.py says what they mean.

What the server hands out is the row as it is stored, so neither side spends time on its fields.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from telha_queue._wire import pack_jobs, pack_new_jobs, pack_tokens
from telha_queue.client.reading import ReadingEngine, scope_key
from telha_queue.data import split_key
from telha_queue.engines.interface import (
    Capabilities,
    Change,
    Committed,
    Group,
    JobRecords,
    Kinds,
    Loss,
    NewJob,
    Outcomes,
    Put,
    Token,
)
from telha_queue.job import JobRecord
from telha_queue.model.transitions import Command, Verb
from telha_queue.wire import messages
from telha_queue.wire.jobs import new_job_message, outcomes_of
from telha_queue.wire.values import actor_and_reason, kinds_message, lease_message

_WHOLE_PROGRESS = 1_000_000
_LATE = "accept_if_unclaimed"


class ServerEngine(ReadingEngine):
    """Jobs that a server stores."""

    capabilities = Capabilities(durable=True, single_owner=False, sees_gates_open=True)

    def enqueue(self, scope: bytes, job: NewJob, now_us: int) -> JobRecord:
        with self._naming(scope) as told:
            return self._job("Enqueue", messages.EnqueueRequest(scope=told, job=new_job_message(job, now_us)))

    def enqueue_many(self, scope: bytes, jobs: Sequence[NewJob], atomic: bool, now_us: int) -> Outcomes:
        with self._naming(scope) as told:
            request = messages.EnqueueManyRequest(scope=told, atomic=atomic)
            packed = pack_new_jobs(jobs)
            if packed is None:
                request.jobs.extend(new_job_message(job, now_us) for job in jobs)
            else:
                request.packed = packed
            return self._outcomes("EnqueueMany", request)

    def lease_next(
        self, scope: bytes | None, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecord | None:
        leased = self.lease_many(scope, 1, 0, kinds, worker_id, ttl_us, now_us)
        return leased[0] if leased else None

    def lease_many(
        self, scope: bytes | None, n: int, max_bytes: int, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecords:
        request = messages.LeaseManyRequest(
            scope=scope_key(scope),
            n=n,
            max_bytes=max_bytes,
            kinds=kinds_message(kinds),
            worker_id=worker_id,
            lease_ttl_us=ttl_us,
        )
        return self._jobs("LeaseMany", request)

    def complete_and_lease(self, token: Token, kinds: Kinds, ttl_us: int, now_us: int) -> JobRecord | None:
        request = messages.CompleteAndLeaseRequest(
            lease=lease_message(token), kinds=kinds_message(kinds), lease_ttl_us=ttl_us
        )
        leased = self._jobs("CompleteAndLease", request)
        return leased[0] if leased else None

    def extend(self, token: Token, ttl_us: int, now_us: int) -> JobRecord:
        return self._job("Extend", messages.ExtendRequest(lease=lease_message(token), lease_ttl_us=ttl_us or None))

    def extend_many(self, tokens: Sequence[Token], ttl_us: int, atomic: bool, now_us: int) -> Outcomes:
        request = messages.ExtendManyRequest(packed=pack_tokens(tokens), lease_ttl_us=ttl_us or None, atomic=atomic)
        return self._outcomes("ExtendMany", request)

    def checkpoint(self, token: Token, continuation: bytes, durable: bool, ttl_us: int, now_us: int) -> JobRecord:
        return self._job("Checkpoint", _checkpoint(lease_message(token), continuation, durable, ttl_us))

    def progress(self, token: Token, millionths: int, text: str | None, ttl_us: int, now_us: int) -> JobRecord:
        request = messages.ProgressRequest(
            lease=lease_message(token), fraction=millionths / _WHOLE_PROGRESS, text=text, lease_ttl_us=ttl_us or None
        )
        return self._job("Progress", request)

    def stats(self, token: Token, detail: str, now_us: int) -> JobRecord:
        return self._job("Stats", messages.StatsRequest(lease=lease_message(token), detail=detail))

    def complete(self, token: Token, accept_late: bool, result: bytes | None, now_us: int) -> JobRecord:
        return self._job("Complete", _completion(lease_message(token), accept_late, result))

    def complete_many(self, tokens: Sequence[Token], accept_late: bool, atomic: bool, now_us: int) -> Outcomes:
        late = _LATE if accept_late else None
        request = messages.CompleteManyRequest(packed=pack_tokens(tokens), late=late, atomic=atomic)
        return self._outcomes("CompleteMany", request)

    def fail(self, token: Token, loss: Loss, now_us: int) -> JobRecord:
        return self._job("Fail", _failure(lease_message(token), loss))

    def fail_many(self, tokens: Sequence[Token], losses: list[Loss], atomic: bool, now_us: int) -> Outcomes:
        failures = [_failure(lease_message(token), loss) for token, loss in zip(tokens, losses, strict=True)]
        return self._outcomes("FailMany", messages.FailManyRequest(failures=failures, atomic=atomic))

    def release(self, token: Token, delay_us: int, now_us: int) -> JobRecord:
        return self._job("Release", messages.ReleaseRequest(lease=lease_message(token), delay_us=delay_us))

    def retry(self, scope: bytes, job_id: bytes, detail: str | None, now_us: int) -> JobRecord:
        return self._job("Retry", _retry(scope, job_id, detail))

    def cancel(self, scope: bytes, job_id: bytes, reason: str | None, now_us: int) -> JobRecord:
        return self._job("Cancel", _cancel(scope, job_id, reason))

    def reschedule(
        self, scope: bytes, job_id: bytes, priority: int | None, not_before: int | None, detail: str, now_us: int
    ) -> JobRecord:
        request = messages.RescheduleRequest(scope=scope_key(scope), job_id=job_id, priority=priority)
        if not_before == 0:
            request.delay_us = 0
        elif not_before is not None:
            request.not_before = not_before
        return self._job("Reschedule", request)

    def operate_many(self, seen: JobRecords, verb: int, detail: str | None, now_us: int) -> JobRecords:
        return self._operate(Verb(verb).name.lower(), seen, detail)

    def archive_many(
        self, scope: bytes | None, jobs: Sequence[bytes | JobRecord], detail: str | None, now_us: int
    ) -> Outcomes:
        if scope is None:
            return [*self._operate("archive", jobs, detail)]
        actor, _ = actor_and_reason(detail)
        return self._outcomes("Archive", messages.ArchiveRequest(scope=scope_key(scope), job_ids=jobs, actor=actor))

    def purge_many(self, scope: bytes | None, jobs: Sequence[bytes | JobRecord]) -> Outcomes:
        if scope is None:
            return [*self._operate("purge", jobs, None)]
        return self._outcomes("Purge", messages.JobIds(scope=scope_key(scope), job_ids=jobs))

    def _operate(self, action: str, seen: Sequence[Any], detail: str | None) -> JobRecords:
        """Do something to jobs that were listed; of those that have moved since nothing is told."""
        actor, why = actor_and_reason(detail)
        request = messages.OperateManyRequest(action=action, packed=pack_jobs(seen), actor=actor, reason=why)
        return self._jobs("OperateMany", request)

    def transact(
        self, changes: Sequence[Change], groups: Sequence[Group], puts: Sequence[Put], now_us: int
    ) -> Committed:
        request = messages.TransactRequest(changes=map(_change, changes))
        names = []
        for scope, jobs in groups:
            names.append(scope)
            request.groups.add(scope=self._told(scope), jobs=[new_job_message(job, now_us) for job in jobs])
        for key, value in puts:
            family, own_key = split_key(key)
            request.puts.add(family=family, key=own_key, value=value)
        reply = self.link.call("Transact", request)
        self._names_told(names)
        stored = iter(self._records(reply.stored))
        return self._records(reply.changed), [[next(stored) for _ in jobs] for _, jobs in groups]

    def _outcomes(self, name: str, request: Any) -> Outcomes:
        return outcomes_of(self.link.call(name, request), self)


def _completion(lease: Any, accept_late: bool, result: bytes | None) -> Any:
    return messages.CompleteRequest(lease=lease, result=result, late=_LATE if accept_late else None)


def _failure(lease: Any, loss: Loss) -> Any:
    return messages.Failure(
        lease=lease,
        error=loss.detail,
        retryable=loss.retryable,
        delay_us=loss.delay_us,
        cause=loss.cause.name.lower(),
    )


def _checkpoint(lease: Any, continuation: bytes, durable: bool, ttl_us: int) -> Any:
    return messages.CheckpointRequest(
        lease=lease, continuation=continuation, durable=durable, lease_ttl_us=ttl_us or None
    )


def _retry(scope: bytes | None, job_id: bytes, detail: str | None) -> Any:
    actor, _ = actor_and_reason(detail)
    return messages.RetryRequest(scope=scope_key(scope), job_id=job_id, actor=actor)


def _cancel(scope: bytes | None, job_id: bytes, detail: str | None) -> Any:
    actor, why = actor_and_reason(detail)
    return messages.CancelRequest(scope=scope_key(scope), job_id=job_id, reason=why, actor=actor)


def _change(change: Change) -> Any:
    """A verb of a transaction."""
    name = change.command.verb.name.lower()
    return messages.Change(**{name: _CHANGES[change.command.verb](change, change.command)})


def _fenced(change: Change, command: Command) -> Any:
    return messages.Lease(
        scope_key=change.scope,
        job_id=change.job_id,
        worker_id=command.worker_id,
        lease_generation=command.lease_generation,
    )


_CHANGES: dict[Verb, Callable[[Change, Command], Any]] = {
    Verb.COMPLETE: lambda change, how: _completion(_fenced(change, how), how.accept_late, change.result),
    Verb.FAIL: lambda change, how: _failure(
        _fenced(change, how), Loss(how.detail or "", how.retryable, how.delay_us, how.cause)
    ),
    Verb.RELEASE: lambda change, how: messages.ReleaseRequest(lease=_fenced(change, how), delay_us=how.delay_us),
    Verb.CHECKPOINT: lambda change, how: _checkpoint(_fenced(change, how), how.continuation, how.durable, how.ttl_us),
    Verb.RETRY: lambda change, how: _retry(change.scope, change.job_id, how.detail),
    Verb.CANCEL: lambda change, how: _cancel(change.scope, change.job_id, how.detail),
}
