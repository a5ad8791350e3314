"""A `running` limit bounds the leased jobs of each key, and a freed slot wakes waiters."""

from __future__ import annotations

import pytest
from named_jobs import ACME, GLOBEX, add, lease_all, lease_singly, names

from telha_queue import Exact
from telha_queue.errors import LeaseConflict

pytestmark = pytest.mark.quick


def complete_in_transaction(queue, lease):
    with queue.transaction() as tx:
        tx.complete(lease)


FREE_SLOT = {
    "complete": lambda queue, lease: queue.complete(lease),
    "complete_many": lambda queue, lease: queue.complete_many([lease]),
    "complete_and_lease": lambda queue, lease: queue.complete_and_lease(lease),
    "transaction": complete_in_transaction,
    "fail": lambda queue, lease: queue.fail(lease, "boom"),
    "die": lambda queue, lease: queue.fail(lease, "boom", retryable=False),
    "release": lambda queue, lease: queue.release(lease, delay_secs=500),
    "reclaim": lambda queue, lease: queue.reclaim(lease),
    "reap": lambda queue, _: queue.reap_expired(),
    "raise": lambda queue, _: queue.set_limit("crm", running=2),
    "remove": lambda queue, _: queue.remove_limit("crm"),
}


@pytest.mark.parametrize("lease", [lease_all, lease_singly])
@pytest.mark.parametrize(("by", "expected"), [("group", "a c d e f"), ("scope", "a d"), ("kind", "a c"), ("all", "a")])
def test_each_key_has_its_own_slots(queue, by, expected, lease):
    queue.set_limit("crm", by=by, running=1)
    add(queue, "a b", group="g")
    add(queue, "c", kind="mail", group="h")
    add(queue, "d", GLOBEX, group="g")
    add(queue, "e f")
    assert names(lease(queue)) == expected
    assert queue.lease_next(ACME, "sync", worker_id="w") is None


def test_limit_applies_only_to_its_scope_and_kinds(queue):
    queue.set_limit("crm", scope=ACME, kinds=["sync:", Exact("mail")], running=1)
    for kind in ("sync:a", "sync:b", "mail", "mail2"):
        add(queue, kind, kind=kind)
    add(queue, "other", GLOBEX, "mail")
    assert names(lease_all(queue)) == "sync:a mail2 other"


def test_job_blocked_by_one_limit_uses_no_other(queue):
    queue.set_limit("all", running=2, rate=(2, 60))
    queue.set_limit("group", by="group", running=1)
    for group in "abc":
        add(queue, f"{group}1 {group}2", group=group)
    assert names(lease_all(queue)) == "a1 b1"


def test_saturated_group_does_not_hide_later_jobs(make_queue):
    queue = make_queue(window_jobs=16)
    queue.set_limit("crm", by="group", running=1)
    add(queue, "busy " * 500, group="busy")
    add(queue, "quiet", group="quiet", priority=255)
    assert names(lease_singly(queue)) == "busy quiet"


def test_earlier_and_expired_leases_count(queue, clock):
    add(queue, "a b c")
    leases = lease_all(queue)
    add(queue, "d e")
    queue.set_limit("crm", running=2)
    clock.advance(secs=301)
    queue.complete(leases[0])
    assert lease_all(queue) == []
    assert names([queue.complete_and_lease(leases[1])]) == "d"
    assert lease_all(queue) == []


@pytest.mark.parametrize("how", FREE_SLOT)
def test_freed_slot_wakes_waiter_of_another_scope_and_kind(queue, clock, assert_wakes, how):
    queue.set_limit("crm", running=1)
    add(queue, "a")
    add(queue, "b", GLOBEX, "mail")
    (lease,) = lease_all(queue)
    clock.advance(secs=301)
    assert names(assert_wakes(GLOBEX, "mail", lambda: FREE_SLOT[how](queue, lease))) == "b"


def test_job_without_a_slot_does_not_make_waiters_spin(queue, clock):
    queue.set_limit("crm", running=1)
    add(queue, "a b", delay_secs=1)
    clock.advance(secs=2)
    assert names(lease_all(queue)) == "a"
    assert queue.next_due(ACME, None, queue.ready_ticket(ACME)) is None
    assert queue.oldest_ready() is None


def test_late_and_rejected_completions_free_no_slot(queue, clock):
    queue.set_limit("crm", running=1)
    add(queue, "a")
    (stale,) = lease_all(queue)
    clock.advance(secs=301)
    queue.reap_expired()
    add(queue, "b c", priority=0)
    (lease,) = lease_all(queue)
    with pytest.raises(LeaseConflict):
        queue.complete_many([lease, stale], atomic=True)
    queue.complete(stale, late="accept_if_unclaimed")
    assert lease_all(queue) == []


def test_slots_survive_restart(queue, reopen):
    queue.set_limit("crm", by="group", running=2)
    add(queue, "a b c d", group="g")
    first, _ = lease_all(queue)
    queue.reopen()
    assert lease_all(queue) == []
    queue = reopen(queue)
    queue.complete(first)
    assert names(lease_all(queue)) == "c"


def test_concurrent_leases_fill_the_slots_exactly(queue, run_concurrently):
    queue.set_limit("crm", running=5)
    add(queue, "job " * 25)
    for _ in range(5):
        leases = [job for jobs in run_concurrently(*[lambda: lease_singly(queue)] * 4) for job in jobs]
        assert len(leases) == 5
        queue.complete_many(leases)
