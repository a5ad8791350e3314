"""Under an `ordered` limit, a job that was leased before holds back its key until it ends."""

from __future__ import annotations

import pytest
from named_jobs import ACME, add, lease_all, names

pytestmark = pytest.mark.quick


@pytest.fixture
def holder(queue):
    """Job "a", which is in backoff for 100 seconds and holds back "b" and "c"."""
    queue.set_limit("orders", by="group", running=1, ordered=True)
    add(queue, "a", group="g", expires_secs=200)
    add(queue, "b c", kind="mail", group="g")
    return queue.fail(*lease_all(queue), "boom", delay_secs=100)


def test_backoff_holds_back_only_its_own_group(queue, clock, holder):
    add(queue, "urgent", group="g", priority=0)
    add(queue, "other", group="h")
    assert names(lease_all(queue)) == "other"
    assert queue.next_due(ACME, None, queue.ready_ticket(ACME)) == holder.not_before
    clock.advance(secs=100)
    assert lease_all(queue, kinds="mail") == []
    (lease,) = lease_all(queue)
    assert names([lease, queue.complete_and_lease(lease)]) == "a urgent"


def test_backoff_holds_nothing_without_ordered(queue, holder):
    queue.set_limit("orders", by="group", running=1)
    assert names(lease_all(queue)) == "b"


def test_delayed_job_that_never_ran_holds_nothing(queue):
    queue.set_limit("orders", running=1, ordered=True)
    add(queue, "a", delay_secs=5)
    add(queue, "b")
    assert names(lease_all(queue)) == "b"


def test_cancelling_the_holder_wakes_waiter(queue, holder, assert_wakes):
    assert names(assert_wakes(ACME, "mail", lambda: queue.cancel(ACME, holder.job_id))) == "b"


def test_paused_or_expired_holder_holds_until_it_is_reaped(queue, clock, holder, assert_wakes):
    queue.pause(kind="sync")
    clock.advance(secs=100)
    assert lease_all(queue) == []
    clock.advance(secs=100)
    assert names(assert_wakes(ACME, "mail", queue.reap_expired)) == "b"


def test_first_of_several_started_jobs_is_the_holder(queue):
    add(queue, "a b")
    first, second = lease_all(queue)
    queue.release(first, delay_secs=5)
    queue.release(second)
    queue.set_limit("orders", running=1, ordered=True)
    assert lease_all(queue) == []
    queue.reschedule(ACME, second.job_id, priority=0)
    assert names(lease_all(queue)) == "b"


def test_holder_survives_restart(queue, clock, holder, reopen):
    queue = reopen(queue)
    assert lease_all(queue) == []
    clock.advance(secs=100)
    assert names(lease_all(queue)) == "a"
