"""A `rate` limit bounds the leases of each key in a sliding window."""

from __future__ import annotations

import pytest
from named_jobs import ACME, GLOBEX, add, lease_all, lease_singly, names
from wait_spy import LONG_SECS, SOON_SECS

from telha_queue import Queue
from telha_queue.limits import WaitReason

pytestmark = pytest.mark.quick


def test_window_slides_to_the_microsecond(queue, clock):
    queue.set_limit("smtp", rate=(3, 60))
    add(queue, "a")
    queue.complete_many(lease_all(queue))
    clock.advance(secs=20)
    add(queue, "b c d e f g")
    assert names(lease_all(queue)) == "b c"
    clock.advance_us(40_000_000 - 1)
    assert lease_all(queue) == []
    assert queue.next_due(ACME, None, queue.ready_ticket(ACME)) == clock() + 1
    clock.advance_us(1)
    assert names(lease_all(queue)) == "d"
    clock.advance(secs=20)
    assert names(lease_singly(queue)) == "e f"


def test_every_lease_of_a_job_is_a_start_of_its_key(queue):
    queue.set_limit("smtp", by="group", rate=(2, 60))
    add(queue, "a", group="g")
    queue.release(queue.extend(*lease_all(queue)))
    queue.fail(*lease_all(queue), "boom", delay_secs=0)
    add(queue, "b", group="h")
    assert names(lease_all(queue)) == "b"


def test_job_beyond_max_bytes_uses_no_start_or_slot(queue):
    queue.set_limit("smtp", rate=(2, 60), running=2)
    add(queue, "a b c")
    assert names(queue.lease_many(None, 3, worker_id="w", max_bytes=1)) == "a"
    assert names(lease_all(queue)) == "b"


def test_starts_are_kept_until_the_limit_counts_other_jobs(queue):
    add(queue, "a b c d e f")
    queue.set_limit("smtp", kinds=["sync", "mail"], rate=(1, 60))
    assert names(lease_all(queue)) == "a"
    queue.set_limit("smtp", kinds=["mail", "sync"], rate=(2, 90))
    assert names(lease_all(queue)) == "b"
    queue.set_limit("smtp", rate=(1, 60))
    assert names(lease_all(queue)) == "c"
    queue.remove_limit("smtp")
    queue.set_limit("smtp", rate=(1, 60))
    assert names(lease_all(queue)) == "d"


def test_lowered_rate_waits_for_the_newest_starts(queue, clock):
    queue.set_limit("smtp", rate=(3, 60))
    *_, last = add(queue, "a b c d")
    for _ in range(3):
        clock.advance(secs=1)
        queue.lease_next(ACME, worker_id="w")
    queue.set_limit("smtp", rate=(2, 60))
    assert queue.why_waiting(last) == [WaitReason("rate", "smtp", clock() + 59_000_000)]


def test_starts_survive_purge_restart_and_clock_rollback(queue, clock, reopen):
    queue.set_limit("smtp", rate=(1, 60))
    first, *_ = add(queue, "a b c")
    queue.complete_many(lease_all(queue))
    queue.purge(ACME, [first.job_id])
    clock.advance(secs=-3600)
    assert lease_all(queue) == []
    queue = reopen(queue)
    assert lease_all(queue) == []
    clock.advance(secs=3660)
    assert names(lease_all(queue)) == "b"


@pytest.mark.timeout(3 * SOON_SECS)
def test_waiter_wakes_when_the_window_opens(engine):
    queue = Queue(engine)
    queue.set_limit("smtp", rate=(1, 0.05))
    add(queue, "a b")
    first, second = (queue.lease_next(ACME, worker_id="w", wait_secs=LONG_SECS) for _ in range(2))
    assert second.events[-1].at - first.events[-1].at >= 50_000


def test_window_that_opened_since_the_ticket_is_due(queue, clock):
    queue.set_limit("smtp", rate=(2, 60))
    add(queue, "a b c d")
    lease_all(queue)
    ticket = queue.ready_ticket(ACME)
    clock.advance(secs=61)
    queue.lease_next(ACME, worker_id="another")
    assert queue.next_due(ACME, None, ticket) <= clock()


def test_call_overtaken_by_a_later_one_cannot_exceed_the_rate(queue, engine, clock):
    queue.set_limit("smtp", by="scope", rate=(1, 10))
    add(queue, "a b")
    add(queue, "other", GLOBEX)
    start_us = clock()
    lease_all(queue, ACME)
    clock.advance(secs=11)
    lease_all(queue, GLOBEX)
    (job,) = engine.lease_many(ACME.key, 1, 0, None, "w", 60_000_000, start_us + 1_000_000) or lease_all(queue)
    assert job.events[-1].at >= start_us + 10_000_000
