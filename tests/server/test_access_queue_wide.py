"""What a desk lets programs do that work on the queue from afar, beside the verbs on jobs."""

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

OPEN = {"config", "failure", "flush", "known_scope", "last_seen_us"}
"""What anybody may know or ask for."""
OF_A_SCOPE: dict[str, tuple[Permission, Callable[[Session, Scope], Any]]] = {
    "ready_ticket": (Permission.LEASE, lambda session, scope: session.ready_ticket(scope)),
    "next_due": (Permission.LEASE, lambda session, scope: session.next_due(scope, None, 0)),
    "wait_ready": (Permission.LEASE, lambda session, scope: session.wait_ready(scope, None, 0, 0)),
    "changes": (Permission.READ, lambda session, scope: session.changes(scope=scope)),
}
OF_THE_WHOLE: dict[str, tuple[Permission, Callable[[Session], Any]]] = {
    "data_get": (Permission.READ, lambda session: session.data_get("notes", b"a")),
    "data_scan": (Permission.READ, lambda session: session.data_scan("notes")),
    "archived_estimate": (Permission.READ, lambda session: session.archived_estimate()),
    "keep_changes": (Permission.ADMIN, lambda session: session.keep_changes()),
    "reap_expired": (Permission.ADMIN, lambda session: session.reap_expired()),
    "reopen": (Permission.ADMIN, lambda session: session.reopen()),
    "fsck": (Permission.ADMIN, lambda session: session.fsck()),
    "snapshot": (Permission.ADMIN, lambda session: snapshot(session)),
}
QUEUE_WIDE_MEMBERS = OPEN | OF_A_SCOPE.keys() | OF_THE_WHOLE.keys() | {"transaction"}
"""The `Session` members covered here. test_access.py asserts that it covers all the others."""
GATHERED: dict[str, tuple[Permission, Callable[[SessionTransaction, JobRecord], Any]]] = {
    "complete": (Permission.LEASE, lambda work, job: work.complete(job)),
    "fail": (Permission.LEASE, lambda work, job: work.fail(job, "no")),
    "release": (Permission.LEASE, lambda work, job: work.release(job)),
    "checkpoint": (Permission.LEASE, lambda work, job: work.checkpoint(job, b"")),
    "retry": (Permission.WRITE, lambda work, job: work.retry(job.scope, job.job_id)),
    "cancel": (Permission.WRITE, lambda work, job: work.cancel(job.scope, job.job_id)),
    "enqueue_many": (Permission.ENQUEUE, lambda work, job: work.enqueue_many(job.scope, [JobSpec("x")])),
    "put": (Permission.WRITE, lambda work, job: work.put("notes", b"a", b"b")),
}


def session_of(queue: Queue, scopes: frozenset[Scope] | None, *permissions: Permission) -> Session:
    return Session(queue, Principal("bob", scopes, frozenset(permissions)), ThroughputCounter())


def snapshot(session: Session) -> None:
    """Ask for one of a desk that has no place for it."""
    with suppress(UnsupportedByEngine):
        session.snapshot("monday")


def all_but(permission: Permission) -> list[Permission]:
    return [each for each in Permission if each not in (permission, Permission.ADMIN)]


def test_every_transaction_method_is_covered() -> None:
    assert {name for name in vars(SessionTransaction) if not name.startswith("_")} == GATHERED.keys() | {"jobs"}


@pytest.mark.parametrize("verb", OF_A_SCOPE)
def test_a_scope_takes_the_permission_in_it(queue: Queue, verb: str) -> None:
    needed, call = OF_A_SCOPE[verb]
    queue.keep_changes()
    call(session_of(queue, frozenset({ACME}), needed), ACME)
    for session in (
        session_of(queue, None, *all_but(needed)),
        session_of(queue, frozenset({Scope.named("b")}), needed),
    ):
        with pytest.raises(PermissionDenied):
            call(session, ACME)


@pytest.mark.parametrize("verb", OF_THE_WHOLE)
def test_the_whole_takes_somebody_who_reaches_all_scopes(queue: Queue, verb: str) -> None:
    needed, call = OF_THE_WHOLE[verb]
    call(session_of(queue, None, needed))
    for session in (session_of(queue, None, *all_but(needed)), session_of(queue, frozenset({ACME}), *Permission)):
        with pytest.raises(PermissionDenied):
            call(session)


@pytest.mark.parametrize("verb", GATHERED)
def test_a_transaction_with_something_forbidden_is_not_made(queue: Queue, refused: Any, verb: str) -> None:
    needed, call = GATHERED[verb]
    queue.enqueue(ACME, "x")
    held = session_of(queue, None, Permission.LEASE).lease_next(ACME, worker_id="w")
    assert held is not None
    for session in (
        session_of(queue, None, *all_but(needed)),
        session_of(queue, frozenset({Scope.named("b")}), needed),
    ):
        with refused(queue, PermissionDenied), session.transaction() as work:
            call(work, held)


def test_a_transaction_on_the_lease_of_another_token_is_not_made(queue: Queue, refused: Any) -> None:
    queue.enqueue(ACME, "x")
    held = queue.lease_next(ACME, worker_id="w")
    assert held is not None
    for verb in ("complete", "fail", "release", "checkpoint"):
        with refused(queue, LeaseConflict, case=verb), session_of(queue, None, *Permission).transaction() as work:
            GATHERED[verb][1](work, held)


def test_a_transaction_tells_the_trail_whose_it_is(queue: Queue) -> None:
    job = queue.enqueue(ACME, "x")
    with session_of(queue, None, Permission.WRITE).transaction() as work:
        work.cancel(ACME, job.job_id, "a typo", actor="alice")
        work.retry(ACME, job.job_id)
    assert [event.detail for event in work.jobs[-1].events[-2:]] == ["by bob: a typo", "by bob"]
