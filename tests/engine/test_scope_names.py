"""The store records a scope's name when the first job is enqueued to the named scope."""

from __future__ import annotations

from uuid import UUID

import pytest

from telha_queue.errors import InvalidArgument, InvalidScope, StoreClosed
from telha_queue.job import JobSpec
from telha_queue.queue import Queue
from telha_queue.scope import Scope

ACME = Scope.named("acme")
UNICODE = Scope.named("größe-文書-🔑")
LONG = Scope.named("x" * 255)
UNNAMED = Scope.tenant(UUID(int=7), UUID(int=8))


def names(queue):
    return {scope: scope.name for scope in queue.scopes()}


@pytest.mark.quick
def test_scope_name_is_stored_on_enqueue_and_survives_restart(queue, reopen):
    for scope in (ACME, UNICODE):
        queue.enqueue(scope, "embed")
    queue.enqueue_many(LONG, [JobSpec("embed")] * 2)
    queue.enqueue(UNNAMED, "embed")
    queue.enqueue(Scope.SYSTEM, "embed")
    expected = {ACME: "acme", UNICODE: "größe-文書-🔑", LONG: "x" * 255, UNNAMED: None, Scope.SYSTEM: None}
    assert names(queue) == expected
    assert names(reopen(queue)) == expected


@pytest.mark.quick
def test_enqueue_by_bare_key_neither_sets_nor_clears_name(queue):
    bare = Scope(ACME.key)
    queue.enqueue(bare, "embed")
    assert names(queue) == {ACME: None}
    queue.enqueue(ACME, "embed")
    queue.enqueue(bare, "embed")
    assert names(queue) == {ACME: "acme"}


@pytest.mark.quick
def test_job_scope_has_stored_name(queue):
    for scope in (ACME, UNICODE, UNNAMED, Scope.SYSTEM):
        assert queue.enqueue(scope, "embed").scope.name == scope.name
    leased = queue.lease_many(None, 4, worker_id="w", lease_ttl_secs=1)
    assert [(job.scope, job.scope.name) for job in leased] == [
        (scope, scope.name) for scope in (ACME, UNICODE, UNNAMED, Scope.SYSTEM)
    ]


@pytest.mark.quick
def test_job_scope_has_name_after_restart(queue, reopen):
    for scope in (ACME, UNICODE, UNNAMED, Scope.SYSTEM):
        queue.enqueue(scope, "embed")
    actual = {job.scope: job.scope.name for job in reopen(queue).list()}
    assert actual == {scope: scope.name for scope in (ACME, UNICODE, UNNAMED, Scope.SYSTEM)}


@pytest.mark.quick
def test_job_scope_picks_up_name_stored_later(queue):
    job = queue.enqueue(Scope(ACME.key), "embed")
    assert job.scope.name is None
    queue.enqueue(ACME, "embed")
    assert job.scope.name == "acme"


@pytest.mark.quick
def test_job_scope_is_readable_after_close(queue, engines):
    jobs = [queue.enqueue(scope, "embed") for scope in (ACME, UNNAMED)]
    queue.close()
    assert [job.scope for job in jobs] == [ACME, UNNAMED]


def test_names_resolve_correctly_with_many_scopes(queue):
    scopes = [Scope.named(f"tenant {n}") for n in range(1500)]
    for scope in scopes:
        queue.enqueue(scope, "embed")
    jobs = queue.lease_many(None, 1000, worker_id="w") + queue.lease_many(None, 1000, worker_id="w")
    for _ in range(2):
        assert [job.scope.name for job in jobs] == [scope.name for scope in scopes]


@pytest.mark.quick
def test_scope_name_is_written_once_before_first_job(queue, engine, monkeypatch):
    calls = []
    for method in ("set_scope_name", "enqueue", "enqueue_many"):
        monkeypatch.setattr(queue, "_engine", RecordingEngine(queue._engine, method, calls))
    queue.enqueue(ACME, "embed")
    queue.enqueue_many(Scope.named("acme"), [JobSpec("embed")])
    queue.enqueue(UNNAMED, "embed")
    assert calls == ["set_scope_name", "enqueue", "enqueue_many", "enqueue"]


class RecordingEngine:
    """An engine proxy that records calls to one method."""

    def __init__(self, engine, method, calls):
        self._engine, self._method, self._calls = engine, method, calls

    def __getattr__(self, name):
        if name == self._method:
            self._calls.append(name)
        return getattr(self._engine, name)


@pytest.mark.quick
def test_rejected_enqueue_stores_no_scope_name(queue):
    with pytest.raises(InvalidArgument):
        queue.enqueue(ACME, "")
    with pytest.raises(InvalidArgument):
        queue.enqueue_many(ACME, [JobSpec("embed"), JobSpec("")], atomic=True)
    assert queue.enqueue_many(ACME, []) == []
    queue.enqueue(Scope(ACME.key), "embed")
    assert names(queue) == {ACME: None}


@pytest.mark.quick
def test_stored_name_that_mismatches_key_is_ignored(engine, clock):
    queue = Queue(engine, clock=clock)
    for scope in (ACME, UNICODE, UNNAMED, Scope.SYSTEM):
        queue.enqueue(Scope(scope.key), "embed")
        for wrong_name in ("globex", "", "a\nb", "\x1b[2J", "x" * 256):
            engine.set_scope_name(scope.key, wrong_name)
            assert names(queue)[scope] is None
    queue.enqueue(ACME, "embed")
    assert names(queue)[ACME] == "acme"


@pytest.mark.quick
def test_scope_rejects_name_that_mismatches_key():
    for key in (UNNAMED.key, bytes(32)):
        with pytest.raises(InvalidScope):
            Scope(key, "acme")
    assert Scope(ACME.key, "acme").name == "acme"


@pytest.mark.quick
def test_scope_name_is_immutable_plain_str():
    class StrSubclass(str):
        pass

    scope = Scope.named(StrSubclass("acme"))
    assert type(scope.name) is str
    with pytest.raises(AttributeError):
        scope.name = "globex"


@pytest.mark.quick
def test_closed_engine_rejects_scope_calls(engine):
    engine.close()
    for call in (lambda: engine.set_scope_name(ACME.key, "acme"), engine.scopes):
        with pytest.raises(StoreClosed):
            call()
