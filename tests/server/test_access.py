"""Who may do what: every verb of a desk, against callers who lack the permission or do not reach the scope."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any
from uuid import uuid4

import pytest

from telha_queue._facade import Token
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
Verb = Callable[[Session, JobRecord], Any]

VERBS: dict[str, tuple[Permission, Verb]] = {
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
    "dependents": (Permission.READ, lambda session, job: session.dependents(job.scope, job.job_id)),
    "counts": (Permission.READ, lambda session, job: session.counts(job.scope)),
    "counts_by_kind": (Permission.READ, lambda session, job: session.counts_by_kind(job.scope)),
    "oldest_ready": (Permission.READ, lambda session, job: session.oldest_ready(job.scope)),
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
OPEN = {"now_us", "principal", "throughput"}
"""What a desk has that anybody may know."""
ON_A_LEASE = (
    *("complete_and_lease", "extend", "extend_many", "extend_any", "checkpoint", "progress", "stats"),
    *("complete", "complete_many", "fail", "fail_many", "release"),
)
BY_ID = ("find", "extend_any", "scope_of_job")
FILTERED = ("scopes", "paused")


def session_of(queue: Queue, scopes: Any, *permissions: Permission) -> Session:
    return Session(queue, Principal("bob", scopes, frozenset(permissions)), ThroughputCounter())


@pytest.fixture
def held(queue: Queue) -> JobRecord:
    """A job of acme that bob has leased."""
    queue.enqueue(ACME, "x")
    lease = session_of(queue, None, Permission.LEASE).lease_next(ACME, worker_id="w")
    assert lease is not None
    return lease


def test_every_verb_of_a_desk_is_tried_here() -> None:
    attributes = {name for name in dir(session_of(None, None)) if not name.startswith("_")}  # type: ignore[arg-type]
    assert attributes == VERBS.keys() | OPEN | QUEUE_WIDE_MEMBERS


@pytest.mark.parametrize("verb", VERBS)
def test_a_verb_takes_its_permission_and_no_other(queue: Queue, held: JobRecord, refused: Any, verb: str) -> None:
    needed, call = VERBS[verb]
    others = [each for each in Permission if each not in (needed, Permission.ADMIN)]
    with refused(queue, PermissionDenied, case=verb):
        call(session_of(queue, None, *others), held)
    if verb not in ("retry", "reschedule", "wait"):  # which such a job refuses to anybody
        call(session_of(queue, frozenset({ACME}), needed), held)


@pytest.mark.parametrize("verb", [verb for verb in VERBS if verb not in FILTERED])
def test_a_foreign_scope_is_refused_whatever_is_in_it(queue: Queue, held: JobRecord, refused: Any, verb: str) -> None:
    call = VERBS[verb][1]
    foreign = session_of(queue, frozenset({GLOBEX}), *(each for each in Permission if each is not Permission.ADMIN))
    with refused(queue, JobNotFound if verb in BY_ID else PermissionDenied, case=verb):
        call(foreign, held)


def test_a_foreign_job_and_an_unknown_one_cannot_be_told_apart(queue: Queue, held: JobRecord) -> None:
    session = session_of(queue, frozenset({GLOBEX}), Permission.READ, Permission.LEASE)
    for ask in (
        session.find,
        lambda job_id: session.get(GLOBEX, job_id),
        lambda job_id: session.extend_any(job_id, "w", 1),
    ):
        told = []
        for job_id in (held.job_id, uuid4()):
            with pytest.raises(JobNotFound) as caught:
                ask(job_id)
            told.append(str(caught.value).replace(str(job_id), "ID"))
        assert told[0] == told[1]


def test_no_list_of_scopes_reaches_the_system_or_everything(queue: Queue) -> None:
    queue.enqueue(Scope.SYSTEM, "x")
    queue.enqueue(ACME, "x")
    session = session_of(queue, frozenset({ACME}), *Permission)
    for scope in (Scope.SYSTEM, None):
        with pytest.raises(PermissionDenied):
            session.list(scope)
    assert session.scopes() == [ACME]
    assert session_of(queue, None, Permission.READ).scopes() == [Scope.SYSTEM, ACME]


def test_pauses_of_others_are_not_told(queue: Queue) -> None:
    for scope, kind in ((ACME, None), (GLOBEX, None), (None, "mail")):
        queue.pause(scope, kind)
    seen = session_of(queue, frozenset({ACME}), Permission.READ).paused()
    assert [pause.scope for pause in seen] == [None, ACME]


def test_a_lease_is_good_for_the_token_that_took_it(queue: Queue, held: JobRecord, refused: Any) -> None:
    """Whatever id a worker of another token gives itself, and whichever verb it tries."""
    told = Lease(ACME, held.job_id, "w", held.lease_generation)
    packed = Token(ACME.key, held.job_id.bytes, "w", held.lease_generation)
    eve = Session(queue, Principal("eve", frozenset({ACME}), frozenset({Permission.LEASE})), ThroughputCounter())
    for verb in ON_A_LEASE:
        for lease in (held, told):
            with refused(queue, LeaseConflict, case=verb):
                raised(VERBS[verb][1](eve, lease))  # type: ignore[arg-type]
    with refused(queue, LeaseConflict):
        raised(eve.complete_many([packed]))  # type: ignore[list-item]
    bob = session_of(queue, None, Permission.LEASE)
    assert held.worker_id == "bob/w"
    assert bob.extend(told).worker_id == "bob/w"
    assert raised(bob.complete_many([packed]))  # type: ignore[list-item]


def raised(outcome: Any) -> Any:
    """What a verb returned; an error that stands among its outcomes is raised."""
    for each in outcome if isinstance(outcome, list) else ():
        if isinstance(each, JobError):
            raise each
    return outcome


def test_a_batch_with_one_foreign_lease_is_refused_whole(queue: Queue, held: JobRecord, refused: Any) -> None:
    queue.enqueue(GLOBEX, "x")
    own = queue.lease_next(GLOBEX, worker_id="w")
    assert own is not None
    foreign = Lease(ACME, held.job_id, "w", held.lease_generation)
    with refused(queue, PermissionDenied):
        session_of(queue, frozenset({GLOBEX}), Permission.LEASE).complete_many([own, foreign])


def test_a_request_without_a_scope_means_the_only_one_that_is_reached() -> None:
    def meant(*scopes: Scope) -> Scope | None:
        return Principal("bob", frozenset(scopes), frozenset()).scope_or_default(None)

    assert meant(ACME) == ACME
    assert OWNER.scope_or_default(None) is None
    with pytest.raises(InvalidArgument, match="specify a scope"):
        meant(ACME, GLOBEX)


def test_what_somebody_did_bears_the_name_of_their_token(queue: Queue, held: JobRecord) -> None:
    bob = session_of(queue, frozenset({ACME}), Permission.WRITE)
    assert bob.cancel(ACME, held.job_id, "why", actor="eve").events[-1].detail == "by bob: why"
    assert (
        Session(queue, OWNER, ThroughputCounter()).retry(ACME, held.job_id, actor="eve").events[-1].detail == "by eve"
    )
