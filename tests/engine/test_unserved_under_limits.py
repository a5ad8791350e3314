"""A limit that holds back a kind's jobs does not hide that the kind has no worker."""

import pytest

from telha_queue import JobSpec, Scope
from telha_queue.render.workers import UNSERVED_AFTER_SECS, UnservedKind, unserved_kinds

pytestmark = pytest.mark.quick

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")


def use_up_limit(queue, **rule):
    queue.set_limit("api", **(rule or {"running": 1}))
    queue.enqueue(ACME, "busy")
    queue.lease_next(ACME, "busy", worker_id="w", lease_ttl_secs=600)


@pytest.mark.parametrize(
    "rule", [{"running": 1}, {"rate": (1, 600)}, {"cost_rate": (1, 600)}, {"running": 1, "ordered": True}]
)
def test_kind_is_flagged_while_a_limit_holds_its_jobs(queue, clock, rule):
    use_up_limit(queue, **rule)
    job = queue.enqueue(ACME, "mail")
    clock.advance(secs=UNSERVED_AFTER_SECS - 1)
    assert unserved_kinds(queue) == []
    clock.advance(secs=2)
    assert queue.oldest_ready() is None
    for scope in (None, ACME):
        assert unserved_kinds(queue, scope) == [UnservedKind("mail", scope, 1, clock() - job.created_at)]
    queue.announce_worker(None, "mail", worker_id="idle", started_at=0)
    assert unserved_kinds(queue) == []


def test_limited_jobs_that_are_not_due_need_no_worker(queue, clock):
    use_up_limit(queue)
    delayed = queue.enqueue(ACME, "delayed", delay_secs=3600)
    queue.enqueue(ACME, "blocked", depends_on=[delayed.job_id])
    queue.enqueue(ACME, "expired", expires_secs=1)
    queue.enqueue(ACME, "paused")
    queue.enqueue(GLOBEX, "in paused scope")
    queue.pause(kind="paused", duration_secs=90)
    queue.pause(GLOBEX)
    clock.advance(secs=60)
    assert unserved_kinds(queue) == []
    clock.advance(secs=60)
    assert [entry.kind for entry in unserved_kinds(queue)] == ["paused"]


def test_limited_job_is_found_behind_a_paused_backlog_and_delayed_jobs(queue, clock, monkeypatch):
    monkeypatch.setattr("telha_queue.render.workers._SAMPLED_JOBS", 2)
    use_up_limit(queue)
    first, second = sorted((ACME, GLOBEX), key=lambda scope: scope.key)
    queue.enqueue_many(first, [JobSpec("mail")] * 20)
    queue.pause(first, "mail")
    queue.enqueue_many(second, [JobSpec("mail", delay_secs=3600)] * 3)
    clock.advance(secs=1)
    job = queue.enqueue(second, "mail")
    clock.advance(secs=60)
    assert unserved_kinds(queue) == [UnservedKind("mail", None, 24, clock() - job.created_at)]
