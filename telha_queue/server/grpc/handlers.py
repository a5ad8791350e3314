"""RPC handlers: decode a request, call the session and encode the reply.

A declared operation gets a derived handler unless `_CUSTOM_HANDLERS` has one for its RPC.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from typing import Any

from telha_queue._internal.retry_period import Unanswered
from telha_queue.config import MAX_BATCH_BYTES
from telha_queue.errors import InvalidArgument, JobError, NotEnded, StorageError, TooBusy
from telha_queue.facade.arguments import bounded_list
from telha_queue.facade.operations import OPERATIONS
from telha_queue.job import JobRecord, JobState, KindArgument
from telha_queue.reports import FsckReport, Pause, SnapshotReport
from telha_queue.scope import Scope
from telha_queue.search import JobFilter
from telha_queue.server.grpc.caller import DISCONNECT_POLL_SECS, Caller
from telha_queue.server.session import Jobs
from telha_queue.wire import messages
from telha_queue.wire.jobs import job_message, jobs_message, outcomes_message
from telha_queue.wire.limits import (
    limits_message,
    overrides_message,
    position_of,
    reasons_message,
    usage_message,
    weights_message,
)
from telha_queue.wire.messages import CALLS, METERED
from telha_queue.wire.settings import settings_message, values_of
from telha_queue.wire.status_codes import utf8_safe
from telha_queue.wire.values import job_id_of, lease_message, scope_message, scope_of, secs_of
from telha_queue.wire.workers import worker_message

Handler = Callable[[Caller, Any], Any]
"""Executes a request and returns the reply message."""


def _derived_handler(name: str, rpc: str, positional: tuple[str, ...]) -> Handler:
    """Build a handler that passes the request's fields to the `Session` method `name` and encodes its result."""
    encode = _ENCODERS[CALLS[rpc].reply_type]

    def handle(caller: Caller, request: Any) -> Any:
        args, kwargs = caller.arguments(request, *positional)
        return encode(getattr(caller.session, name)(*args, **kwargs), caller.as_rows)

    return handle


# Reply encoders for derived handlers.


def _state_counts(counts: dict[JobState, int]) -> Any:
    return messages.StateCounts(**{str(state): number for state, number in counts.items()})


def _pauses(pauses: list[Pause]) -> Any:
    reply = messages.Pauses()
    for pause in pauses:
        scope = None if pause.scope is None else scope_message(pause.scope)
        reply.pauses.add(scope=scope, kind=pause.kind, at=pause.at, actor=pause.actor, until=pause.until)
    return reply


def _fsck_report(report: FsckReport) -> Any:
    reply = messages.FsckReport(
        jobs=report.jobs, found=report.found, repaired=report.repaired, is_partial=report.is_partial
    )
    for finding in report.findings:
        job_id = None if finding.job_id is None else finding.job_id.bytes
        reply.findings.add(
            kind=finding.kind, scope_key=finding.scope, job_id=job_id, row=finding.row, detail=finding.detail
        )
    return reply


def _snapshot_report(report: SnapshotReport) -> Any:
    return messages.SnapshotReport(
        directory=utf8_safe(str(report.directory)), seen=report.seen_us, size_bytes=report.size_bytes
    )


_ENCODERS: dict[str, Callable[[Any, bool], Any]] = {
    "Job": job_message,
    "JobList": jobs_message,
    "Outcomes": outcomes_message,
    "Nothing": lambda *_: messages.Nothing(),
    "Done": lambda done, _: messages.Done(done=done),
    "Number": lambda number, _: messages.Number(number=number),
    "LeaseStatuses": lambda statuses, _: messages.LeaseStatuses(statuses=statuses),
    "Moment": lambda at, _: messages.Moment(at=at),
    "ScopeList": lambda scopes, _: messages.ScopeList(scopes=map(scope_message, scopes)),
    "StateCounts": lambda counts, _: _state_counts(counts),
    "Pauses": lambda pauses, _: _pauses(pauses),
    "ReadyCounts": lambda counts, _: messages.ReadyCounts(kinds=counts),
    "LimitList": lambda limits, _: limits_message(limits),
    "KeyUsages": lambda usages, _: usage_message(usages),
    "WeightList": lambda weights, _: weights_message(weights),
    "SettingList": lambda settings, _: settings_message(settings),
    "WorkerList": lambda workers, _: messages.WorkerList(workers=map(worker_message, workers)),
    "EraseReport": lambda report, _: messages.EraseReport(**report._asdict()),
    "SnapshotReport": lambda report, _: _snapshot_report(report),
}
"""Keyed by the reply type in jobs.proto. Each takes the method's result and `Caller.as_rows`."""


# Custom handlers, for RPCs that block or whose fields do not match the parameters of one method.


def _enqueue(caller: Caller, request: Any) -> Any:
    (scope, job), _ = caller.arguments(request, "scope", "job")
    return job_message(caller.session.enqueue(scope, **job._asdict()), caller.as_rows)


def _lease_many(caller: Caller, request: Any) -> Any:
    (scope, n, worker_id, wait_secs), kwargs = caller.arguments(request, "scope", "n", "worker_id", "wait_secs")
    options = {"worker_id": worker_id, "max_bytes": MAX_BATCH_BYTES, **kwargs}
    return jobs_message(_lease_within(caller, wait_secs, scope, n or 1, **options), caller.as_rows, with_blobs=True)


def _lease_within(
    caller: Caller, wait_secs: float, scope: Scope | None, n: int, kinds: KindArgument = None, **options: Any
) -> Jobs:
    """Long-poll for jobs. Jobs leased after the client has disconnected are released."""
    for _ in caller.polls(scope, kinds, wait_secs):
        leased = caller.session.lease_many(scope, n, kinds, **options)
        if leased and wait_secs and not caller.is_connected():
            for job in leased:
                with suppress(JobError):
                    caller.session.release(job)
        elif leased:
            return leased
    return []


def _complete_and_lease(caller: Caller, request: Any) -> Any:
    (lease, wait_secs), kwargs = caller.arguments(request, "lease", "wait_secs")
    next_job = caller.session.complete_and_lease(lease, **kwargs)
    if next_job is not None or not wait_secs:
        return jobs_message([] if next_job is None else [next_job], caller.as_rows, with_blobs=True)
    try:
        leased = _lease_within(caller, wait_secs, lease.scope, 1, worker_id=lease.worker_id, **kwargs)
    except (StorageError, TooBusy):  # the completion succeeded, so the call must not fail
        leased = []
    return jobs_message(leased, caller.as_rows, with_blobs=True)


def _finish_many(caller: Caller, request: Any) -> Any:
    if request.n:
        (scope, completed), kwargs = caller.arguments(request, "scope", "completed")
        kwargs["scope"] = scope
    else:
        (completed,), kwargs = caller.arguments(request, "completed")
    outcomes, leased = caller.session.finish_many(completed, **kwargs)
    try:
        jobs = jobs_message(leased, caller.as_rows, with_blobs=True)
    except JobError:  # the outcomes are stored, so the call must not fail
        jobs = jobs_message([*filter(_has_readable_payload, leased)], caller.as_rows, with_blobs=True)
    return messages.Finished(outcomes=outcomes_message(outcomes, caller.as_rows), leased=jobs)


def _has_readable_payload(job: JobRecord) -> bool:
    try:
        job.payload  # noqa: B018
    except JobError:
        return False
    return True


def _extend(caller: Caller, request: Any) -> Any:
    lease = request.lease
    if not request.HasField("lease") or lease.scope_key:
        (lease,), kwargs = caller.arguments(request, "lease")
        return job_message(caller.session.extend(lease, **kwargs), caller.as_rows)
    ttl_secs = secs_of(request.lease_ttl_us) if request.HasField("lease_ttl_us") else None
    job = caller.session.extend_any(
        job_id_of(lease.job_id), lease.worker_id, lease.lease_generation, lease_ttl_secs=ttl_secs
    )
    return job_message(job, caller.as_rows)


def _pause(caller: Caller, request: Any) -> Any:
    (scope,), kwargs = caller.arguments(request, "scope")
    caller.session.pause(scope, **kwargs)
    return messages.Done(done=True)


def _cool_down(caller: Caller, request: Any) -> Any:
    (name, secs), key = caller.arguments(request, "name", "duration_secs")
    caller.session.cool_down(name, secs, **key)
    return messages.Nothing()


def _limit_overrides(caller: Caller, request: Any) -> Any:
    (name,), paging = caller.arguments(request, "name")
    if "after" in paging:
        paging["after"] = position_of(request.after)
    return overrides_message(caller.session.limit_overrides(name, **paging))


def _transact(caller: Caller, request: Any) -> Any:
    with caller.session.transaction() as transaction:
        for change in request.changes:
            name = change.WhichOneof("verb")
            if name is None:
                raise InvalidArgument("Change.verb must be set")
            positional = ("scope", "job_id") if name == "record_outcome" else OPERATIONS[name].positional
            args, kwargs = caller.arguments(getattr(change, name), *positional)
            if kwargs.get("is_fence"):
                transaction.fence(*args)
            else:
                getattr(transaction, name)(*args, **kwargs)
        for group in request.groups:
            (scope, jobs), _ = caller.arguments(group, "scope", "jobs")
            transaction.enqueue_many(scope, jobs)
        for put in request.puts:
            if put.HasField("value"):
                transaction.put(put.family, put.key, put.value)
            else:
                transaction.delete(put.family, put.key)
    results = [job_message(job, caller.as_rows) for job in transaction.jobs]
    changed = len(request.changes)
    return messages.Transacted(changed=results[:changed], stored=results[changed:])


def _find_job(caller: Caller, request: Any) -> JobRecord:
    (scope, job_id), _ = caller.arguments(request, "scope", "job_id")
    return caller.session.find(job_id) if scope is None else caller.session.get(scope, job_id)


def _get(caller: Caller, request: Any) -> Any:
    return job_message(_find_job(caller, request), caller.as_rows, with_blobs=not caller.as_rows)


def _payload(caller: Caller, request: Any) -> Any:
    return messages.Blob(value=_find_job(caller, request).payload)


def _result(caller: Caller, request: Any) -> Any:
    return messages.Blob(value=_find_job(caller, request).result)


def _search(caller: Caller, request: Any) -> Any:
    (scope,), fields = caller.arguments(request, "scope")
    paging = {name: fields.pop(name) for name in ("limit", "after") if name in fields}
    page = caller.session.search(JobFilter(scope, **fields), **paging)
    return messages.SearchPage(jobs=jobs_message(page.jobs, caller.as_rows), after=page.after, scanned=page.scanned)


def _why_waiting(caller: Caller, request: Any) -> Any:
    return reasons_message(caller.session.why_waiting(_find_job(caller, request)))


def _announce_worker(caller: Caller, request: Any) -> Any:
    (scope, worker_id, started_at), kwargs = caller.arguments(request, "scope", "worker_id", "started_at")
    kwargs.pop("seen_at", None)
    caller.session.announce_worker(scope, worker_id=worker_id, started_at=started_at, **kwargs)
    return messages.Nothing()


def _wait(caller: Caller, request: Any) -> Any:
    (scope, job_id, wait_secs), _ = caller.arguments(request, "scope", "job_id", "wait_secs")
    job_scope = caller.session.find(job_id).scope if scope is None else scope
    for secs in caller.wait_slices(wait_secs):
        try:
            try:
                job = caller.session.wait(job_scope, job_id, secs)
            except Unanswered:  # a reply has only one error, so retry until there is a state or an outage to report
                job = caller.session.wait(job_scope, job_id, 0)
            return job_message(job, caller.as_rows, with_blobs=not caller.as_rows)
        except NotEnded as error:
            state = error.state
    raise NotEnded(job_id, state=state, waited_secs=wait_secs)


def _finished_among(caller: Caller, request: Any) -> Any:
    wanted = [(scope_of(each.scope), job_id_of(each.job_id)) for each in bounded_list("jobs", request.jobs)]
    finished, unreadable = caller.session.finished_among(wanted)
    reply = messages.FinishedJobs(jobs=jobs_message(finished, caller.as_rows))
    for scope, job_id in unreadable:
        reply.unreadable.add(scope=scope_message(scope), job_id=job_id.bytes)
    return reply


def _counts_by_kind(caller: Caller, request: Any) -> Any:
    (scope,), _ = caller.arguments(request, "scope")
    reply = messages.KindCounts()
    for kind, counts in caller.session.counts_by_kind(scope).items():
        reply.kinds.add(kind=kind, counts=_state_counts(counts))
    return reply


def _known_scope(caller: Caller, request: Any) -> Any:
    return scope_message(caller.session.known_scope(scope_of(request)))


def _scope_of_job(caller: Caller, request: Any) -> Any:
    return scope_message(caller.session.scope_of_job(job_id_of(request.job_id)))


def _held_leases(caller: Caller, request: Any) -> Any:
    (scope, holder), _ = caller.arguments(request, "scope", "holder")
    return messages.LeaseList(leases=map(lease_message, caller.session.held_leases(scope, holder)))


def _changes(caller: Caller, request: Any) -> Any:
    (scope,), kwargs = caller.arguments(request, "scope")
    page = caller.session.changes(scope=scope, **kwargs)
    reply = messages.ChangeList(after=page.after, lag=page.lag)
    for change in page.changes:
        reply.changes.add(
            seq=change.seq,
            scope=scope_message(change.scope),
            job_id=change.job_id.bytes,
            kind=change.kind,
            state=change.state,
            at=change.at_us,
            transition=change.transition,
        )
    return reply


def _data_get(caller: Caller, request: Any) -> Any:
    return messages.Blob(value=caller.session.data(request.family).get(request.key))


def _data_scan(caller: Caller, request: Any) -> Any:
    (family, prefix), kwargs = caller.arguments(request, "family", "prefix")
    rows = caller.session.data(family).scan(prefix, **kwargs)
    return messages.Rows(rows=[messages.Row(family=family, key=key, value=value) for key, value in rows])


def _ready_ticket(caller: Caller, request: Any) -> Any:
    (scope,), _ = caller.arguments(request, "scope")
    return messages.Number(number=caller.session.ready_ticket(scope))


def _wait_ready(caller: Caller, request: Any) -> Any:
    (scope, kinds, ticket, wait_secs), _ = caller.arguments(request, "scope", "kinds", "ticket", "wait_secs")
    for secs in caller.wait_slices(wait_secs, DISCONNECT_POLL_SECS):
        if caller.session.wait_ready(scope, kinds, ticket, secs, caller.is_connected):
            break
    return messages.Nothing()


def _reap_expired(caller: Caller, request: Any) -> Any:
    report = caller.session.reap_expired(request.at if request.HasField("at") else None)
    reply = messages.ReapReport(**{name: value for name, value in report._asdict().items() if name != "dead_jobs"})
    for dead in report.dead_jobs:
        reply.dead_jobs.add(**{**dead._asdict(), "scope": scope_message(dead.scope), "job_id": dead.job_id.bytes})
    return reply


def _configure(caller: Caller, request: Any) -> Any:
    caller.session.principal.require_operation("configure")  # before the values are parsed
    caller.session.configure(**values_of(request))
    return messages.Nothing()


def _fsck(caller: Caller, request: Any) -> Any:
    return _fsck_report(caller.session.fsck(repair=request.repair))


def _health(caller: Caller, request: Any) -> Any:
    return messages.HealthReport(failure=caller.session.failure, last_seen=caller.session.last_seen_us())


def _diagnose(caller: Caller, request: Any) -> Any:
    results = [result._replace(message=utf8_safe(result.message)) for result in caller.session.diagnose()]
    return messages.Diagnosis(results=[result._asdict() for result in results])


_CUSTOM_HANDLERS: dict[str, Handler] = {
    "Enqueue": _enqueue,
    "LeaseMany": _lease_many,
    "CompleteAndLease": _complete_and_lease,
    "FinishMany": _finish_many,
    "Extend": _extend,
    "Pause": _pause,
    "CoolDown": _cool_down,
    "LimitOverrides": _limit_overrides,
    "Transact": _transact,
    "Get": _get,
    "Payload": _payload,
    "Result": _result,
    "ListFiltered": _derived_handler("list", "ListFiltered", ("scope",)),
    "Search": _search,
    "WhyWaiting": _why_waiting,
    "AnnounceWorker": _announce_worker,
    "Wait": _wait,
    "FinishedAmong": _finished_among,
    "CountsByKind": _counts_by_kind,
    "KnownScope": _known_scope,
    "ScopeOfJob": _scope_of_job,
    "HeldLeases": _held_leases,
    "Changes": _changes,
    "DataGet": _data_get,
    "DataScan": _data_scan,
    "ReadyTicket": _ready_ticket,
    "WaitReady": _wait_ready,
    "ReapExpired": _reap_expired,
    "Configure": _configure,
    "Fsck": _fsck,
    "Health": _health,
    "Diagnose": _diagnose,
}

HANDLERS: dict[str, Handler] = _CUSTOM_HANDLERS | {
    operation.rpc: _derived_handler(name, operation.rpc, operation.positional)
    for name, operation in OPERATIONS.items()
    if operation.rpc is not None and operation.rpc not in _CUSTOM_HANDLERS
}
"""By RPC name. `Dispatcher` serves Greet and LeaseStream itself."""
HANDLERS |= {name: HANDLERS[name.removesuffix(METERED)] for name in CALLS if name.endswith(METERED)}
