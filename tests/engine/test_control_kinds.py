"""The jobs of CONTROL_KINDS are exempt from all limits but `waiting`, and stored schedules from `max_crashes`."""

from __future__ import annotations

import pytest
from named_jobs import ACME, add, lease_all, names

from telha_queue.config import CONTROL_KINDS, SCHEDULE_KIND, SIGNAL_KIND, WAKE_KIND
from telha_queue.errors import BacklogFull

pytestmark = pytest.mark.quick

each_key = pytest.mark.parametrize("by", ["scope", "group", "kind", "all"])


def reasons(queue, job):
    return [wait.reason for wait in queue.why_waiting(job)]


@pytest.mark.parametrize("by", ["scope", "group", "all"])
@pytest.mark.parametrize("rule", ["ordered", "running", "rate"])
def test_control_jobs_pass_a_blocked_key(queue, rule, by):
    rules = {"ordered": {"running": 1, "ordered": True}, "running": {"running": 1}, "rate": {"rate": (1, 60)}}
    queue.set_limit("one", by=by, **rules[rule])
    _, blocked = add(queue, "first blocked", group="g")
    (first,) = lease_all(queue)
    if rule == "ordered":
        queue.fail(first, "boom", delay_secs=100)
    assert lease_all(queue) == []
    usage = queue.limit_usage("one")
    controls = [job for kind in CONTROL_KINDS for job in add(queue, "a b", kind=kind, group="g")]
    (similar,) = add(queue, "similar", kind=WAKE_KIND + "r", group="g")
    assert [reasons(queue, job) for job in (blocked, similar, *controls)] == [[rule]] * 2 + [[]] * 6
    assert queue.ready_count(ACME) == 6
    assert queue.list(ACME, ready=True) == controls
    assert [job.job_id for job in lease_all(queue)] == [job.job_id for job in controls]
    assert queue.limit_usage("one") == usage


@each_key
def test_control_jobs_use_nothing_and_hold_back_nothing(queue, by):
    queue.set_limit("one", by=by, running=1, ordered=True, rate=(1, 60))
    add(queue, "running retried cancelled", kind=SIGNAL_KIND, group="g")
    _, retried, cancelled = lease_all(queue)
    queue.fail(retried, "boom", delay_secs=100)
    queue.cancel(ACME, cancelled.job_id)
    first, _ = add(queue, "first second", group="g")
    assert (queue.limit_usage("one"), reasons(queue, first), queue.ready_count(ACME)) == ([], [], 1)
    assert names(lease_all(queue)) == "first"


def test_new_limit_ignores_earlier_control_leases(queue):
    add(queue, "a", kind=WAKE_KIND)
    lease_all(queue)
    queue.set_limit("one", running=1)
    add(queue, "b c")
    assert names(lease_all(queue)) == "b"


def test_control_job_wakes_waiter_of_a_full_key(queue, assert_wakes):
    queue.set_limit("one", by="scope", running=1)
    add(queue, "a b")
    lease_all(queue)
    assert names(assert_wakes(ACME, None, lambda: add(queue, "wake", kind=WAKE_KIND))) == "wake"


@each_key
def test_waiting_applies(queue, by):
    queue.set_limit("backlog", by=by, running=1, waiting=2)
    add(queue, "a", kind=SIGNAL_KIND, group="g")
    with pytest.raises(BacklogFull):
        add(queue, "b c", kind=SIGNAL_KIND, group="g")
    add(queue, "b", kind=SIGNAL_KIND, group="g")
    with pytest.raises(BacklogFull):
        add(queue, "c", kind=SIGNAL_KIND if by == "kind" else "sync", group="g")


def test_crashes_do_not_kill_a_control_job(queue, clock):
    queue.configure(max_crashes=1)
    add(queue, "schedule", kind=SCHEDULE_KIND)
    add(queue, "wake", kind=WAKE_KIND)
    add(queue, "ordinary")
    queue.lease_many(ACME, 3, worker_id="w", lease_ttl_secs=10)
    clock.advance(secs=1000)
    queue.reap_expired()
    assert [job.dead_reason for job in queue.list()] == [None, None, "poison"]


def test_pause_applies(queue):
    queue.set_limit("one", running=1)
    (job,) = add(queue, "a", kind=WAKE_KIND)
    queue.pause(scope=ACME)
    assert (lease_all(queue), reasons(queue, job)) == ([], ["pause"])
