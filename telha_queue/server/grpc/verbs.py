"""The calls that change jobs, done at a desk: arguments from the request, one verb, and its result as the reply."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from typing import Any

from telha_queue.config import MAX_BATCH_BYTES
from telha_queue.errors import InvalidArgument, JobError, StorageError, TooBusy
from telha_queue.job import JobRecord, KindArgument
from telha_queue.scope import Scope
from telha_queue.server.desk import Desk, Jobs
from telha_queue.server.far import DeskTransaction
from telha_queue.server.grpc.caller import Caller, Verb
from telha_queue.server.grpc.requests import arguments
from telha_queue.wire import messages
from telha_queue.wire.jobs import add_outcomes, job_message, jobs_message
from telha_queue.wire.values import job_id_of, secs_of


def at_desk(caller: Caller, request: Any, *required: str) -> tuple[list[Any], dict[str, Any]]:
    """The arguments of a request; whoever reaches one scope need not name it."""
    given, more = arguments(request, *required)
    if required[:1] == ("scope",) and given[0] is None:
        given[0] = caller.desk.principal.scope_or_own(None)
    return given, more


def _job(verb: Callable[..., JobRecord], *required: str) -> Verb:
    def call(caller: Caller, request: Any) -> Any:
        given, more = at_desk(caller, request, *required)
        return job_message(verb(caller.desk, *given, **more), caller.as_rows)

    return call


def _outcomes(verb: Callable[..., Any], *required: str) -> Verb:
    def call(caller: Caller, request: Any) -> Any:
        given, more = at_desk(caller, request, *required)
        return add_outcomes(messages.Outcomes(), verb(caller.desk, *given, **more), caller.as_rows)

    return call


def _enqueue(caller: Caller, request: Any) -> Any:
    (scope, job), _ = at_desk(caller, request, "scope", "job")
    return job_message(caller.desk.enqueue(scope, **job._asdict()), caller.as_rows)


def _lease_many(caller: Caller, request: Any) -> Any:
    (scope, n, worker_id, wait_secs), more = at_desk(caller, request, "scope", "n", "worker_id", "wait_secs")
    wanted = {"worker_id": worker_id, "max_bytes": MAX_BATCH_BYTES, **more}
    return jobs_message(_lease_within(caller, wait_secs, scope, n or 1, **wanted), caller.as_rows, whole=True)


def _lease_within(
    caller: Caller, wait_secs: float, scope: Scope | None, n: int, kinds: KindArgument = None, **how: Any
) -> Jobs:
    """Lease for a caller who waits, and for nobody who has gone."""
    for _ in caller.looks(scope, kinds, wait_secs):
        leased = caller.desk.lease_many(scope, n, kinds, **how)
        if leased and wait_secs and not caller.is_there():
            for job in leased:
                with suppress(JobError):
                    caller.desk.release(job)
        elif leased:
            return leased
    return []


def _complete_and_lease(caller: Caller, request: Any) -> Any:
    (lease, wait_secs), more = at_desk(caller, request, "lease", "wait_secs")
    following = caller.desk.complete_and_lease(lease, **more)
    if following is not None or not wait_secs:
        return jobs_message([] if following is None else [following], caller.as_rows, whole=True)
    try:
        leased = _lease_within(caller, wait_secs, lease.scope, 1, worker_id=lease.worker_id, **more)
    except (StorageError, TooBusy):  # the caller must learn that the first is finished
        leased = []
    return jobs_message(leased, caller.as_rows, whole=True)


def _extend(caller: Caller, request: Any) -> Any:
    held = request.lease
    if not request.HasField("lease") or held.scope_key:
        return _extend_in_scope(caller, request)
    ttl_secs = secs_of(request.lease_ttl_us) if request.HasField("lease_ttl_us") else None
    job = caller.desk.extend_any(job_id_of(held.job_id), held.worker_id, held.lease_generation, lease_ttl_secs=ttl_secs)
    return job_message(job, caller.as_rows)


def _operate_many(caller: Caller, request: Any) -> Any:
    given, more = at_desk(caller, request, "action", "jobs")
    return jobs_message(caller.desk.operate_many(*given, **more), caller.as_rows)


def _pause(caller: Caller, request: Any) -> Any:
    (scope, *_), more = at_desk(caller, request, "scope")
    caller.desk.pause(scope, **more)
    return messages.Done(done=True)


def _resume(caller: Caller, request: Any) -> Any:
    (scope, *_), more = at_desk(caller, request, "scope")
    return messages.Done(done=caller.desk.resume(scope, **more))


_CHANGES: dict[str, tuple[Callable[..., None], tuple[str, ...]]] = {
    "complete": (DeskTransaction.complete, ("lease",)),
    "fail": (DeskTransaction.fail, ("lease", "error")),
    "release": (DeskTransaction.release, ("lease",)),
    "checkpoint": (DeskTransaction.checkpoint, ("lease", "continuation")),
    "retry": (DeskTransaction.retry, ("scope", "job_id")),
    "cancel": (DeskTransaction.cancel, ("scope", "job_id")),
}


def _transact(caller: Caller, request: Any) -> Any:
    with caller.desk.transaction() as gathered:
        for change in request.changes:
            name = change.WhichOneof("verb")
            if name is None:
                raise InvalidArgument("a change has a verb")
            verb, required = _CHANGES[name]
            given, more = at_desk(caller, getattr(change, name), *required)
            verb(gathered, *given, **more)
        for group in request.groups:
            (scope, jobs), _ = at_desk(caller, group, "scope", "jobs")
            gathered.enqueue_many(scope, jobs)
        for put in request.puts:
            gathered.put(put.family, put.key, put.value if put.HasField("value") else None)
    told = [job_message(job, caller.as_rows) for job in gathered.jobs]
    changed = len(request.changes)
    return messages.Transacted(changed=told[:changed], stored=told[changed:])


_extend_in_scope = _job(Desk.extend, "lease")

VERBS: dict[str, Verb] = {
    "Enqueue": _enqueue,
    "EnqueueMany": _outcomes(Desk.enqueue_many, "scope", "jobs"),
    "LeaseMany": _lease_many,
    "Complete": _job(Desk.complete, "lease"),
    "CompleteMany": _outcomes(Desk.complete_many, "leases"),
    "CompleteAndLease": _complete_and_lease,
    "Fail": _job(Desk.fail, "lease", "error"),
    "FailMany": _outcomes(Desk.fail_many, "failures"),
    "Release": _job(Desk.release, "lease"),
    "Extend": _extend,
    "ExtendMany": _outcomes(Desk.extend_many, "leases"),
    "Checkpoint": _job(Desk.checkpoint, "lease", "continuation"),
    "Progress": _job(Desk.progress, "lease", "fraction"),
    "Stats": _job(Desk.stats, "lease", "detail"),
    "Transact": _transact,
    "Retry": _job(Desk.retry, "scope", "job_id"),
    "Cancel": _job(Desk.cancel, "scope", "job_id"),
    "Reschedule": _job(Desk.reschedule, "scope", "job_id"),
    "OperateMany": _operate_many,
    "Archive": _outcomes(Desk.archive, "scope", "job_ids"),
    "Purge": _outcomes(Desk.purge, "scope", "job_ids"),
    "Pause": _pause,
    "Resume": _resume,
}
