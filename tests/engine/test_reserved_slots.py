"""A cancelled lease keeps its slot under a `running` limit until its holder reports an outcome, or for one TTL."""

from __future__ import annotations

from contextlib import suppress

import pytest
from named_jobs import ACME, GLOBEX, add, lease_all, names

from telha_queue import JobState, Lease, Unique
from telha_queue.bulk import JobFilter
from telha_queue.errors import JobNotFound, LeaseConflict

pytestmark = pytest.mark.quick


def in_transaction(queue, *steps):
    with queue.transaction() as tx:
        for step in steps:
            step(tx)


CANCEL = {
    "cancel": lambda queue, lease: queue.cancel(ACME, lease.job_id),
    "bulk": lambda queue, _: queue.bulk("cancel", JobFilter(state=JobState.LEASED), actor="alice"),
    "transaction": lambda queue, lease: in_transaction(queue, lambda tx: tx.cancel(ACME, lease.job_id)),
    "replace": lambda queue, _: add(queue, "new", unique=Unique("u", on_conflict="replace")),
}
REPORT = {
    "complete": lambda queue, lease: queue.complete(lease),
    "complete_many": lambda queue, lease: queue.complete_many([lease]),
    "complete_and_lease": lambda queue, lease: queue.complete_and_lease(lease),
    "finish_many": lambda queue, lease: queue.finish_many([lease]),
    "transaction": lambda queue, lease: in_transaction(queue, lambda tx: tx.complete(lease)),
    "fail": lambda queue, lease: queue.fail(lease, "boom"),
    "release": lambda queue, lease: queue.release(lease),
}


def report(queue, lease, how="complete"):
    with suppress(LeaseConflict, JobNotFound):
        REPORT[how](queue, lease)


def running(queue):
    return [usage.running for usage in queue.limit_usage("crm")]


@pytest.fixture
def cancelled(queue):
    """The cancelled lease of job "a", whose slot job "b" is waiting for."""
    queue.set_limit("crm", by="group", running=1)
    add(queue, "a b", group="g")
    (lease,) = lease_all(queue)
    queue.cancel(ACME, lease.job_id)
    return lease


@pytest.mark.parametrize("by", ["group", "scope", "kind", "all"])
@pytest.mark.parametrize("how", CANCEL)
def test_cancelled_lease_keeps_its_slot_until_its_outcome(queue, how, by):
    queue.set_limit("crm", by=by, running=1, ordered=True)
    add(queue, "a", group="g", unique=Unique("u"))
    (waiting,) = add(queue, "b", group="g")
    (lease,) = lease_all(queue)
    CANCEL[how](queue, lease)
    assert queue.find(lease.job_id).dead_reason == "cancelled"
    assert (queue.list(ready=True, group="g"), running(queue)) == ([], [1])
    assert [wait.reason for wait in queue.why_waiting(waiting)] == ["running"]
    assert "b" not in names(lease_all(queue))
    report(queue, lease)
    assert names(lease_all(queue)) == "b"


@pytest.mark.parametrize("how", REPORT)
def test_any_outcome_wakes_waiters(queue, cancelled, assert_wakes, how):
    assert names(assert_wakes(ACME, None, lambda: report(queue, cancelled, how))) == "b"


def test_slot_is_freed_one_ttl_after_the_cancellation(queue, clock):
    queue.set_limit("crm", by="group", running=1)
    add(queue, "a b", group="g")
    (lease,) = lease_all(queue)
    clock.advance(secs=100)
    queue.cancel(ACME, lease.job_id)
    ends_at = clock() + 300_000_000
    assert queue.next_due(ACME, None, queue.ready_ticket(ACME)) == ends_at
    clock.set_us(ends_at - 1)
    assert lease_all(queue) == []
    clock.set_us(ends_at)
    assert (running(queue), queue.ready_count()) == ([], 1)
    assert names(lease_all(queue)) == "b"
    assert queue.next_due(ACME, None, queue.ready_ticket(ACME)) is None


def test_slot_lasts_until_a_later_deadline(queue, clock):
    queue.set_limit("crm", running=1)
    add(queue, "a b")
    lease = queue.extend(lease_all(queue)[0], lease_ttl_secs=1000)
    queue.cancel(ACME, lease.job_id)
    clock.set_us(lease.lease_deadline - 1)
    assert lease_all(queue) == []
    clock.set_us(lease.lease_deadline)
    assert names(lease_all(queue)) == "b"


def test_only_an_outcome_of_that_lease_frees_the_slot(queue, cancelled):
    for scope, worker_id, generation in [(GLOBEX, "w", 1), (ACME, "other", 1), (ACME, "w", 2), (ACME, "w", 2**64 - 1)]:
        report(queue, Lease(scope, cancelled.job_id, worker_id, generation))
    with pytest.raises(LeaseConflict):
        queue.extend(cancelled)
    assert lease_all(queue) == []


def test_retried_job_waits_for_its_own_handler(queue, cancelled):
    queue.retry(ACME, cancelled.job_id)
    assert lease_all(queue) == []
    report(queue, cancelled)
    assert names(lease_all(queue)) == "a"
    report(queue, cancelled)
    assert lease_all(queue) == []


def test_slot_outlives_its_job_and_changes_of_limits(queue, cancelled):
    queue.bulk("purge", JobFilter(state=JobState.DEAD), actor="alice")
    queue.remove_limit("crm")
    for by in ("kind", "group"):
        queue.set_limit("crm", by=by, running=1)
        assert (lease_all(queue), running(queue)) == ([], [1])
    report(queue, cancelled)
    assert names(lease_all(queue)) == "b"


def test_rolled_back_or_unlimited_cancellation_reserves_nothing(queue):
    add(queue, "a b c")
    first, second = queue.lease_many(ACME, 2, worker_id="w")
    queue.cancel(ACME, first.job_id)
    queue.set_limit("crm", running=1)
    with pytest.raises(LeaseConflict):
        in_transaction(queue, lambda tx: tx.cancel(ACME, second.job_id), lambda tx: tx.complete(first))
    assert running(queue) == [1]


def test_cancellation_right_after_a_restart_keeps_the_slot(queue, reopen):
    queue.set_limit("crm", running=1)
    add(queue, "a b")
    (lease,) = lease_all(queue)
    queue = reopen(queue)
    queue.cancel(ACME, lease.job_id)
    assert lease_all(queue) == []
    report(queue, lease)
    assert names(lease_all(queue)) == "b"


@pytest.mark.parametrize("has_other_limit", [False, True])
def test_slot_outlives_a_restart_without_its_limit(queue, cancelled, reopen, has_other_limit):
    queue.remove_limit("crm")
    if has_other_limit:
        queue.set_limit("other", scope=GLOBEX, running=1)
    queue = reopen(queue)
    queue.set_limit("crm", by="group", running=1)
    assert (lease_all(queue), running(queue)) == ([], [1])
    report(queue, cancelled)
    assert names(lease_all(queue)) == "b"


@pytest.mark.parametrize("how", CANCEL)
def test_unlimited_cancellation_reserves_nothing_after_a_restart(queue, reopen, how):
    queue.set_limit("other", scope=GLOBEX, running=1, waiting=10)
    add(queue, "a", unique=Unique("u"))
    (lease,) = lease_all(queue)
    CANCEL[how](queue, lease)
    queue = reopen(queue)
    queue.set_limit("crm", running=1)
    add(queue, "b")
    assert len(lease_all(queue)) == 1
