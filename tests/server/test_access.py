"""Authorization of every `Session` operation, by permission and by scope."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any
from uuid import uuid4

import pytest

from telha_queue._internal._facade import LeaseToken
from telha_queue.bulk import JobFilter
from telha_queue.errors import InvalidArgument, JobError, JobNotFound, LeaseConflict, PermissionDenied
from telha_queue.job import Failure, JobRecord, JobSpec, Lease
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.server.access import OWNER, Permission, Principal
from telha_queue.server.session import Session
from telha_queue.server.throughput import ThroughputCounter
from tests.server.test_access_queue_wide import QUEUE_WIDE_MEMBERS

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
Operation = Callable[[Session, JobRecord], Any]

OPERATIONS: dict[str, tuple[Permission, Operation]] = {
    "enqueue": (Permission.ENQUEUE, lambda session, job: session.enqueue(job.scope, "x")),
    "enqueue_many": (Permission.ENQUEUE, lambda session, job: session.enqueue_many(job.scope, [JobSpec("x")])),
    "lease_next": (Permission.LEASE, lambda session, job: session.lease_next(job.scope, worker_id="w")),
    "lease_many": (Permission.LEASE, lambda session, job: session.lease_many(job.scope, 2, worker_id="w")),
    "complete_and_lease": (Permission.LEASE, lambda session, job: session.complete_and_lease(job)),
    "extend": (Permission.LEASE, lambda session, job: session.extend(job)),
    "extend_many": (Permission.LEASE, lambda session, job: session.extend_many([job])),
    "extend_any": (Permission.LEASE, lambda session, job: session.extend_any(job.job_id, "w", job.lease_generation)),
    "checkpoint": (Permission.LEASE, lambda session, job: session.checkpoint(job, b"")),
    "progress": (Permission.LEASE, lambda session, job: session.progress(job, 0.5)),
    "stats": (Permission.LEASE, lambda session, job: session.stats(job, "x")),
    "complete": (Permission.LEASE, lambda session, job: session.complete(job)),
    "complete_many": (Permission.LEASE, lambda session, job: session.complete_many([job])),
    "fail": (Permission.LEASE, lambda session, job: session.fail(job, "x")),
    "fail_many": (Permission.LEASE, lambda session, job: session.fail_many([Failure(job, "x")])),
    "release": (Permission.LEASE, lambda session, job: session.release(job)),
    "get": (Permission.READ, lambda session, job: session.get(job.scope, job.job_id)),
    "find": (Permission.READ, lambda session, job: session.find(job.job_id)),
    "wait": (Permission.READ, lambda session, job: session.wait(job.scope, job.job_id, 0)),
    "list": (Permission.READ, lambda session, job: session.list(job.scope)),
    "search": (Permission.READ, lambda session, job: session.search(JobFilter(job.scope))),
    "get_by_idempotency_key": (Permission.READ, lambda session, job: session.get_by_idempotency_key(job.scope, "key")),
    "dependents": (Permission.READ, lambda session, job: session.dependents(job.scope, job.job_id)),
    "counts": (Permission.READ, lambda session, job: session.counts(job.scope)),
    "counts_by_kind": (Permission.READ, lambda session, job: session.counts_by_kind(job.scope)),
    "oldest_ready": (Permission.READ, lambda session, job: session.oldest_ready(job.scope)),
    "ready_count": (Permission.READ, lambda session, job: session.ready_count(job.scope)),
    "ready_counts_by_kind": (Permission.READ, lambda session, job: session.ready_counts_by_kind(job.scope)),
    "why_waiting": (Permission.READ, lambda session, job: session.why_waiting(job)),
    "limit_usage": (Permission.READ, lambda session, job: session.limit_usage("x")),
    "weights": (Permission.READ, lambda session, job: session.weights()),
    "withdraw_worker": (Permission.LEASE, lambda session, job: session.withdraw_worker("w", 1)),
    "scopes": (Permission.READ, lambda session, job: session.scopes()),
    "paused": (Permission.READ, lambda session, job: session.paused()),
    "scope_of_job": (Permission.WRITE, lambda session, job: session.scope_of_job(job.job_id, Permission.WRITE)),
    "retry": (Permission.WRITE, lambda session, job: session.retry(job.scope, job.job_id)),
    "cancel": (Permission.WRITE, lambda session, job: session.cancel(job.scope, job.job_id)),
    "reschedule": (Permission.WRITE, lambda session, job: session.reschedule(job.scope, job.job_id, priority=1)),
    "operate_many": (Permission.WRITE, lambda session, job: session.operate_many("cancel", [job])),
    "bulk": (Permission.WRITE, lambda session, job: session.bulk("cancel", JobFilter(job.scope))),
    "archive": (Permission.WRITE, lambda session, job: session.archive(job.scope, [job.job_id])),
    "purge": (Permission.WRITE, lambda session, job: session.purge(job.scope, [job.job_id])),
    "pause": (Permission.WRITE, lambda session, job: session.pause(job.scope)),
    "resume": (Permission.WRITE, lambda session, job: session.resume(job.scope)),
}
UNRESTRICTED = {"now_us", "principal", "throughput"}
"""`Session` members that require no permission."""
LEASE_OPERATIONS = (
    *("complete_and_lease", "extend", "extend_many", "extend_any", "checkpoint", "progress", "stats"),
    *("complete", "complete_many", "fail", "fail_many", "release"),
)
BY_ID = ("find", "extend_any", "scope_of_job")
FILTERED = ("scopes", "paused", "limit_usage", "weights", "withdraw_worker")


def session_of(queue: Queue, scopes: Any, *permissions: Permission) -> Session:
    return Session(queue, Principal("bob", scopes, frozenset(permissions)), ThroughputCounter())


@pytest.fixture
def leased_job(queue: Queue) -> JobRecord:
    """A job of acme that bob has leased."""
    queue.enqueue(ACME, "x")
    lease = session_of(queue, None, Permission.LEASE).lease_next(ACME, worker_id="w")
    assert lease is not None
    return lease


def test_every_session_member_is_covered() -> None:
    attributes = {name for name in dir(session_of(None, None)) if not name.startswith("_")}  # type: ignore[arg-type]
    assert attributes == OPERATIONS.keys() | UNRESTRICTED | QUEUE_WIDE_MEMBERS


@pytest.mark.parametrize("operation", OPERATIONS)
def test_operation_requires_exactly_its_permission(
    queue: Queue, leased_job: JobRecord, assert_rejected: Any, operation: str
) -> None:
    permission, call = OPERATIONS[operation]
    others = [each for each in Permission if each not in (permission, Permission.ADMIN)]
    with assert_rejected(queue, PermissionDenied, case=operation):
        call(session_of(queue, None, *others), leased_job)
    if operation not in ("retry", "reschedule", "wait"):  # These fail on a leased job for any caller.
        call(session_of(queue, frozenset({ACME}), permission), leased_job)


@pytest.mark.parametrize("operation", [operation for operation in OPERATIONS if operation not in FILTERED])
def test_operation_rejects_foreign_scope(
    queue: Queue, leased_job: JobRecord, assert_rejected: Any, operation: str
) -> None:
    call = OPERATIONS[operation][1]
    foreign = session_of(queue, frozenset({GLOBEX}), *(each for each in Permission if each is not Permission.ADMIN))
    with assert_rejected(queue, JobNotFound if operation in BY_ID else PermissionDenied, case=operation):
        call(foreign, leased_job)


def test_foreign_and_unknown_jobs_are_indistinguishable(queue: Queue, leased_job: JobRecord) -> None:
    session = session_of(queue, frozenset({GLOBEX}), Permission.READ, Permission.LEASE)
    for lookup in (
        session.find,
        lambda job_id: session.get(GLOBEX, job_id),
        lambda job_id: session.extend_any(job_id, "w", 1),
    ):
        messages = []
        for job_id in (leased_job.job_id, uuid4()):
            with pytest.raises(JobNotFound) as caught:
                lookup(job_id)
            messages.append(str(caught.value).replace(str(job_id), "ID"))
        assert messages[0] == messages[1]


def test_scoped_token_cannot_access_system_or_all_scopes(queue: Queue) -> None:
    queue.enqueue(Scope.SYSTEM, "x")
    queue.enqueue(ACME, "x")
    session = session_of(queue, frozenset({ACME}), *Permission)
    for scope in (Scope.SYSTEM, None):
        with pytest.raises(PermissionDenied):
            session.list(scope)
    assert session.scopes() == [ACME]
    assert session_of(queue, None, Permission.READ).scopes() == [Scope.SYSTEM, ACME]


def test_foreign_pauses_are_hidden(queue: Queue) -> None:
    for scope, kind in ((ACME, None), (GLOBEX, None), (None, "mail")):
        queue.pause(scope, kind)
    seen = session_of(queue, frozenset({ACME}), Permission.READ).paused()
    assert [pause.scope for pause in seen] == [None, ACME]


def test_lease_is_bound_to_its_token(queue: Queue, leased_job: JobRecord, assert_rejected: Any) -> None:
    """Another token cannot use the lease in any operation, even with the same worker id."""
    handle = Lease(ACME, leased_job.job_id, "w", leased_job.lease_generation)
    packed = LeaseToken(ACME.key, leased_job.job_id.bytes, "w", leased_job.lease_generation)
    eve = Session(queue, Principal("eve", frozenset({ACME}), frozenset({Permission.LEASE})), ThroughputCounter())
    for operation in LEASE_OPERATIONS:
        for lease in (leased_job, handle):
            with assert_rejected(queue, LeaseConflict, case=operation):
                raise_first_error(OPERATIONS[operation][1](eve, lease))  # type: ignore[arg-type]
    with assert_rejected(queue, LeaseConflict):
        raise_first_error(eve.complete_many([packed]))  # type: ignore[list-item]
    bob = session_of(queue, None, Permission.LEASE)
    assert leased_job.worker_id == "bob/w"
    assert bob.extend(handle).worker_id == "bob/w"
    assert raise_first_error(bob.complete_many([packed]))  # type: ignore[list-item]


def raise_first_error(outcome: Any) -> Any:
    """Raise the first error in a batch result, or return the result unchanged."""
    for each in outcome if isinstance(outcome, list) else ():
        if isinstance(each, JobError):
            raise each
    return outcome


def test_foreign_lease_rejects_whole_batch(queue: Queue, leased_job: JobRecord, assert_rejected: Any) -> None:
    queue.enqueue(GLOBEX, "x")
    own = queue.lease_next(GLOBEX, worker_id="w")
    assert own is not None
    foreign = Lease(ACME, leased_job.job_id, "w", leased_job.lease_generation)
    with assert_rejected(queue, PermissionDenied):
        session_of(queue, frozenset({GLOBEX}), Permission.LEASE).complete_many([own, foreign])


def test_scope_defaults_to_only_accessible_scope() -> None:
    def default_scope(*scopes: Scope) -> Scope | None:
        return Principal("bob", frozenset(scopes), frozenset()).scope_or_default(None)

    assert default_scope(ACME) == ACME
    assert OWNER.scope_or_default(None) is None
    with pytest.raises(InvalidArgument, match="specify a scope"):
        default_scope(ACME, GLOBEX)


def test_token_name_is_recorded_as_actor(queue: Queue, leased_job: JobRecord) -> None:
    bob = session_of(queue, frozenset({ACME}), Permission.WRITE)
    assert bob.cancel(ACME, leased_job.job_id, "why", actor="eve").events[-1].detail == "by bob: why"
    assert (
        Session(queue, OWNER, ThroughputCounter()).retry(ACME, leased_job.job_id, actor="eve").events[-1].detail
        == "by eve"
    )
