"""Scopes, lease ownership, actors and key conflicts in `Session`. test_permissions.py has the table of operations."""

from __future__ import annotations

from typing import Any
from uuid import uuid4

import pytest

from telha_queue._internal._facade import LeaseToken
from telha_queue.errors import InvalidArgument, JobError, JobNotFound, LeaseConflict, PermissionDenied, UniqueConflict
from telha_queue.job import JobRecord, JobSpec, JobState, Lease, Unique
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.server.access import OWNER, Permission, Principal
from telha_queue.server.session import Session
from telha_queue.server.throughput import ThroughputCounter
from tests.server.conftest import ACME, GLOBEX
from tests.server.test_permissions import LEASE_CALLS, session_of, transact

pytestmark = pytest.mark.quick


@pytest.fixture
def leased_job(queue: Queue) -> JobRecord:
    """A job of acme that bob has leased."""
    queue.enqueue(ACME, "x")
    lease = session_of(queue, None, Permission.LEASE).lease_next(ACME, worker_id="w")
    assert lease is not None
    return lease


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
    for operation, call in LEASE_CALLS.items():
        for lease in (leased_job, handle):
            with assert_rejected(queue, LeaseConflict, case=operation):
                raise_first_error(call(eve, lease))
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
    bob = session_of(queue, frozenset({ACME}), Permission.READ, Permission.WRITE)
    assert bob.cancel(ACME, leased_job.job_id, "why", actor="eve").events[-1].detail == "by bob: why"
    assert (
        Session(queue, OWNER, ThroughputCounter()).retry(ACME, leased_job.job_id, actor="eve").events[-1].detail
        == "by eve"
    )


def test_transaction_records_token_name_as_actor(queue: Queue) -> None:
    job = queue.enqueue(ACME, "x")
    with session_of(queue, None, Permission.READ, Permission.WRITE).transaction() as txn:
        txn.cancel(ACME, job.job_id, "a typo", actor="alice")
        txn.retry(ACME, job.job_id)
    assert [event.detail for event in txn.jobs[-1].events[-2:]] == ["by bob: a typo", "by bob"]


@pytest.mark.parametrize("action", ["replace", "coalesce"])
def test_producer_cannot_change_the_holder_of_a_unique_key(queue, assert_rejected, action):
    producer = session_of(queue, None, Permission.ENQUEUE, Permission.READ)
    spec = JobSpec("mail", b"new", unique=Unique("key", on_conflict=action))
    assert producer.enqueue(ACME, **spec._replace(payload=b"old")._asdict()).is_new  # the key is free
    for call in (
        lambda: producer.enqueue(ACME, **spec._asdict()),
        lambda: raise_first_error(producer.enqueue_many(ACME, [spec])),
        lambda: producer.enqueue_many(ACME, [JobSpec("other"), spec], atomic=True),
        lambda: transact(producer, "enqueue_many", ACME, [JobSpec("other"), spec]),
    ):
        with assert_rejected(queue, PermissionDenied) as caught:
            call()
        assert "needs the permission write:work_item or lease" in str(caught.value)
    outcomes = producer.enqueue_many(ACME, [spec, spec._replace(unique=Unique("key", on_conflict="raise"))])
    assert [type(outcome) for outcome in outcomes] == [PermissionDenied, UniqueConflict]
    for permission in (Permission.WRITE, Permission.LEASE):
        payload = permission.encode()
        session_of(queue, None, Permission.ENQUEUE, permission).enqueue(
            ACME, **spec._replace(payload=payload)._asdict()
        )
        assert [job.payload for job in queue.list(state=JobState.PENDING)] == [payload]


def test_restricted_batch_keeps_its_dependencies(queue):
    first = JobSpec("a", unique=Unique("key", on_conflict="replace"))
    second = JobSpec("b", depends_on=[first])
    specs = [first, second, JobSpec("c", depends_on=[second])]
    a, b, c = session_of(queue, None, Permission.ENQUEUE).enqueue_many(ACME, specs, atomic=True)
    assert (b.depends_on, c.depends_on) == ((a.job_id,), (b.job_id,))


def test_repeated_enqueue_returns_only_what_the_producer_sent(queue, clock):
    producer = session_of(queue, None, Permission.ENQUEUE)
    options = {"idempotency_key": "key", "priority": 7, "unique": Unique("unique")}
    first = producer.enqueue(ACME, "mail", b"x" * 5000, **options)
    clock.advance(1)
    done = queue.complete(queue.lease_next(ACME, worker_id="w"), result=b"r")
    again = producer.enqueue(ACME, "mail", b"x" * 5000, **options)
    for name in ("job_id", "scope", "kind", "payload", "idempotency_key", "unique_key", "priority", "created_at"):
        assert getattr(again, name) == getattr(first, name)
    assert (again.is_new, again.state, again.ended_at) == (False, JobState.COMPLETED, done.ended_at)
    with pytest.raises(PermissionDenied):
        _ = again.result
