"""Kinds that have waiting jobs and no worker."""

import pytest

from telha_queue import Exact, JobSpec, Scope
from telha_queue.render.workers import UNSERVED_AFTER_SECS, UnservedKind, unserved_kinds
from telha_queue.reports import WORKER_EXPIRY_SECS

pytestmark = pytest.mark.quick

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")


def unserved(queue, scope=None):
    return [(entry.kind, entry.scope) for entry in unserved_kinds(queue, scope)]


def test_kind_is_flagged_after_a_wait_and_only_without_a_worker(queue, clock):
    first, _ = queue.enqueue_many(ACME, [JobSpec("mail"), JobSpec("mail")])
    clock.advance(secs=1)
    for kind in ("mailbox", "sync:a"):
        queue.enqueue(ACME, kind)
    clock.advance(secs=UNSERVED_AFTER_SECS - 2)
    assert unserved(queue) == []
    clock.advance(secs=3)
    assert unserved_kinds(queue)[0] == UnservedKind("mail", None, 2, clock() - first.created_at)
    queue.announce_worker(None, [Exact("mail"), "sync:"], worker_id="w", started_at=0)
    assert unserved(queue) == [("mailbox", None)]
    assert unserved(queue, ACME) == [("mailbox", ACME)]
    assert unserved(queue, GLOBEX) == []
    clock.advance(secs=WORKER_EXPIRY_SECS)
    assert [kind for kind, _ in unserved(queue)] == ["mail", "mailbox", "sync:a"]


def test_jobs_that_are_not_ready_need_no_worker(queue, clock):
    delayed = queue.enqueue(ACME, "delayed", delay_secs=3600)
    queue.enqueue(ACME, "blocked", depends_on=[delayed.job_id])
    queue.enqueue(ACME, "expired", expires_secs=1)
    queue.enqueue(ACME, "paused")
    queue.pause(kind="paused")
    clock.advance(secs=60)
    assert unserved(queue) == []
    queue.resume(kind="paused")
    assert unserved(queue) == [("paused", None)]


def test_worker_of_one_scope_does_not_serve_another(queue, clock):
    for scope in (ACME, ACME, GLOBEX):
        queue.enqueue(scope, "mail")
    queue.enqueue(Scope.SYSTEM, "other", delay_secs=3600)
    clock.advance(secs=60)
    queue.announce_worker(ACME, "mail", worker_id="w", started_at=0)
    queue.complete(queue.lease_next(ACME, worker_id="w"))
    queue.lease_next(ACME, worker_id="w")
    assert unserved(queue) == unserved(queue, GLOBEX) == [("mail", GLOBEX)]
    assert unserved(queue, ACME) == []


def test_unlisted_consumer_is_recognized_by_its_leases_and_completions(queue, clock):
    queue.enqueue_many(ACME, [JobSpec("mail")] * 3)
    clock.advance(secs=60)
    lease = queue.lease_next(ACME, worker_id="loop")
    assert unserved(queue) == []
    queue.complete(lease)
    assert unserved(queue) == unserved(queue, ACME) == []
    clock.advance(secs=UNSERVED_AFTER_SECS + 1)
    assert unserved(queue) == [("mail", None)]
    queue.lease_next(ACME, worker_id="dies", lease_ttl_secs=5)
    clock.advance(secs=5)
    assert unserved(queue) == [("mail", None)]


def test_every_kind_is_examined_among_many_delayed_kinds_and_scopes(queue, clock):
    for number in range(20):
        queue.enqueue_many(Scope.named(f"tenant{number}"), [JobSpec(f"kind{number}", delay_secs=3600)] * 2)
    queue.enqueue(ACME, "mail")
    clock.advance(secs=60)
    assert unserved(queue) == [("mail", None)]
