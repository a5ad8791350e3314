"""Authorization of queue-wide operations, waits and transactions."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from typing import Any

import pytest

from telha_queue.errors import LeaseConflict, PermissionDenied, UnsupportedByEngine
from telha_queue.job import JobRecord, JobSpec
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.server.access import Permission, Principal
from telha_queue.server.session import Session, SessionTransaction
from telha_queue.server.throughput import ThroughputCounter

ACME = Scope.named("acme")

UNRESTRICTED = {"config", "failure", "flush", "known_scope", "last_seen_us"}
"""`Session` members that require no permission."""
SCOPE_OPERATIONS: dict[str, tuple[Permission, Callable[[Session, Scope], Any]]] = {
    "ready_ticket": (Permission.LEASE, lambda session, scope: session.ready_ticket(scope)),
    "next_due": (Permission.LEASE, lambda session, scope: session.next_due(scope, None, 0)),
    "wait_ready": (Permission.LEASE, lambda session, scope: session.wait_ready(scope, None, 0, 0)),
    "changes": (Permission.READ, lambda session, scope: session.changes(scope=scope)),
    "workers": (Permission.READ, lambda session, scope: session.workers(scope)),
    "announce_worker": (
        Permission.LEASE,
        lambda session, scope: session.announce_worker(scope, worker_id="w", started_at=1),
    ),
}
QUEUE_OPERATIONS: dict[str, tuple[Permission, Callable[[Session], Any]]] = {
    "data_get": (Permission.READ, lambda session: session.data_get("notes", b"a")),
    "data_scan": (Permission.READ, lambda session: session.data_scan("notes")),
    "archived_estimate": (Permission.READ, lambda session: session.archived_estimate()),
    "xmin_age": (Permission.READ, lambda session: session.xmin_age()),
    "set_limit": (Permission.ADMIN, lambda session: session.set_limit("x", scope=ACME, running=1)),
    "remove_limit": (Permission.ADMIN, lambda session: session.remove_limit("x")),
    "set_weight": (Permission.ADMIN, lambda session: session.set_weight(ACME, 2)),
    "keep_changes": (Permission.ADMIN, lambda session: session.keep_changes()),
    "reap_expired": (Permission.ADMIN, lambda session: session.reap_expired()),
    "reopen": (Permission.ADMIN, lambda session: session.reopen()),
    "fsck": (Permission.ADMIN, lambda session: session.fsck()),
    "snapshot": (Permission.ADMIN, lambda session: snapshot(session)),
}
QUEUE_WIDE_MEMBERS = UNRESTRICTED | SCOPE_OPERATIONS.keys() | QUEUE_OPERATIONS.keys() | {"transaction", "limits"}
"""The `Session` members covered here. test_access.py asserts that it covers all the others."""
TRANSACTION_OPERATIONS: dict[str, tuple[Permission, Callable[[SessionTransaction, JobRecord], Any]]] = {
    "complete": (Permission.LEASE, lambda txn, job: txn.complete(job)),
    "fail": (Permission.LEASE, lambda txn, job: txn.fail(job, "no")),
    "release": (Permission.LEASE, lambda txn, job: txn.release(job)),
    "checkpoint": (Permission.LEASE, lambda txn, job: txn.checkpoint(job, b"")),
    "retry": (Permission.WRITE, lambda txn, job: txn.retry(job.scope, job.job_id)),
    "cancel": (Permission.WRITE, lambda txn, job: txn.cancel(job.scope, job.job_id)),
    "enqueue_many": (Permission.ENQUEUE, lambda txn, job: txn.enqueue_many(job.scope, [JobSpec("x")])),
    "put": (Permission.WRITE, lambda txn, job: txn.put("notes", b"a", b"b")),
}


def session_of(queue: Queue, scopes: frozenset[Scope] | None, *permissions: Permission) -> Session:
    return Session(queue, Principal("bob", scopes, frozenset(permissions)), ThroughputCounter())


def snapshot(session: Session) -> None:
    """Request a snapshot, ignoring the error that the session has no snapshot directory."""
    with suppress(UnsupportedByEngine):
        session.snapshot("monday")


def all_but(permission: Permission) -> list[Permission]:
    return [each for each in Permission if each not in (permission, Permission.ADMIN)]


def test_limits_are_visible_to_readers_and_workers(queue: Queue) -> None:
    for permission in (Permission.READ, Permission.LEASE):
        assert session_of(queue, frozenset({ACME}), permission).limits() == []
    with pytest.raises(PermissionDenied):
        session_of(queue, None, Permission.ENQUEUE, Permission.WRITE).limits()


def test_every_transaction_method_is_covered() -> None:
    assert {name for name in vars(SessionTransaction) if not name.startswith("_")} == TRANSACTION_OPERATIONS.keys() | {
        "jobs"
    }


@pytest.mark.parametrize("operation", SCOPE_OPERATIONS)
def test_scoped_operation_requires_permission_in_scope(queue: Queue, operation: str) -> None:
    needed, call = SCOPE_OPERATIONS[operation]
    queue.keep_changes()
    call(session_of(queue, frozenset({ACME}), needed), ACME)
    for session in (
        session_of(queue, None, *all_but(needed)),
        session_of(queue, frozenset({Scope.named("b")}), needed),
    ):
        with pytest.raises(PermissionDenied):
            call(session, ACME)


@pytest.mark.parametrize("operation", QUEUE_OPERATIONS)
def test_queue_wide_operation_requires_all_scopes(queue: Queue, operation: str) -> None:
    needed, call = QUEUE_OPERATIONS[operation]
    call(session_of(queue, None, needed))
    for session in (session_of(queue, None, *all_but(needed)), session_of(queue, frozenset({ACME}), *Permission)):
        with pytest.raises(PermissionDenied):
            call(session)


@pytest.mark.parametrize("operation", TRANSACTION_OPERATIONS)
def test_transaction_rejects_forbidden_operation(queue: Queue, assert_rejected: Any, operation: str) -> None:
    needed, call = TRANSACTION_OPERATIONS[operation]
    queue.enqueue(ACME, "x")
    lease = session_of(queue, None, Permission.LEASE).lease_next(ACME, worker_id="w")
    assert lease is not None
    for session in (
        session_of(queue, None, *all_but(needed)),
        session_of(queue, frozenset({Scope.named("b")}), needed),
    ):
        with assert_rejected(queue, PermissionDenied), session.transaction() as txn:
            call(txn, lease)


def test_transaction_rejects_lease_of_other_token(queue: Queue, assert_rejected: Any) -> None:
    queue.enqueue(ACME, "x")
    lease = queue.lease_next(ACME, worker_id="w")
    assert lease is not None
    for operation in ("complete", "fail", "release", "checkpoint"):
        with (
            assert_rejected(queue, LeaseConflict, case=operation),
            session_of(queue, None, *Permission).transaction() as txn,
        ):
            TRANSACTION_OPERATIONS[operation][1](txn, lease)


def test_transaction_records_token_name_as_actor(queue: Queue) -> None:
    job = queue.enqueue(ACME, "x")
    with session_of(queue, None, Permission.WRITE).transaction() as txn:
        txn.cancel(ACME, job.job_id, "a typo", actor="alice")
        txn.retry(ACME, job.job_id)
    assert [event.detail for event in txn.jobs[-1].events[-2:]] == ["by bob: a typo", "by bob"]
