"""A pause with a duration ceases to exist when it ends."""

from __future__ import annotations

import pytest
from named_jobs import ACME, GLOBEX, add, lease_all, lease_when_due, names
from wait_spy import LONG_SECS, SOON_SECS

from telha_queue import Queue
from telha_queue.errors import InvalidArgument
from telha_queue.limits import WaitReason
from telha_queue.reports import MAX_PAUSES, Pause


@pytest.mark.parametrize("is_limited", [False, True], ids=["unlimited", "limited"])
@pytest.mark.parametrize("target", [(ACME, None), (None, "sync"), (ACME, "sync")], ids=["scope", "kind", "both"])
def test_pause_ends_to_the_microsecond(queue, clock, target, is_limited):
    if is_limited:
        queue.set_limit("api", running=9)
    (job,) = add(queue, "a")
    add(queue, "x", GLOBEX, "mail")
    queue.pause(*target, actor="alice", duration_secs=30)
    assert queue.paused() == [Pause(*target, clock(), "alice", clock() + 30_000_000)]
    clock.advance_us(30_000_000 - 1)
    assert names(lease_all(queue)) == "x"
    assert (queue.ready_count(), queue.oldest_ready()) == (0, None)
    assert queue.next_due(ACME, None, queue.ready_ticket(ACME)) == clock() + 1
    clock.advance_us(1)
    assert (queue.oldest_ready(), queue.ready_count()) == (job.created_at, 1)
    assert (queue.paused(), queue.why_waiting(job)) == ([], [])
    assert names(lease_all(queue)) == "a"
    assert queue.resume(*target) is False


def test_pausing_again_keeps_the_later_end(queue, clock):
    start_us = clock()
    for actor, secs, expected in (
        ("first", 30, ("first", start_us + 30_000_000)),
        ("same", 29, ("first", start_us + 30_000_000)),
        ("shorter", 5, ("first", start_us + 30_000_000)),
        ("longer", 57, ("longer", start_us + 60_000_000)),
        ("endless", None, ("endless", None)),
        ("timed", 600, ("endless", None)),
    ):
        queue.pause(ACME, actor=actor, duration_secs=secs)
        assert queue.paused() == [Pause(ACME, None, start_us, *expected)]
        clock.advance(secs=1)
    add(queue, "a")
    clock.advance(secs=1000)
    assert lease_all(queue) == []


def test_pause_that_has_ended_is_replaced(queue, clock):
    queue.pause(ACME, actor="alice", duration_secs=1)
    clock.advance(secs=1)
    queue.pause(ACME, actor="bob")
    assert queue.paused() == [Pause(ACME, None, clock(), "bob")]


def test_resume_ends_a_timed_pause_early(queue, assert_wakes):
    add(queue, "a")
    queue.pause(ACME, duration_secs=600)
    assert names(assert_wakes(ACME, None, lambda: queue.resume(ACME))) == "a"


def test_job_waits_for_the_last_of_its_pauses(queue, clock):
    (job,) = add(queue, "a")
    queue.pause(ACME, duration_secs=20)
    queue.pause(kind="sync", duration_secs=10)
    queue.pause(GLOBEX)
    queue.pause(ACME, "sync")
    assert queue.why_waiting(job) == [WaitReason("pause")]
    queue.resume(ACME, "sync")
    assert queue.why_waiting(job) == [WaitReason("pause", until=clock() + 20_000_000)]
    assert lease_when_due(queue, clock) == ("a", 20)
    assert queue.next_due(ACME, None, queue.ready_ticket(ACME)) is None


def test_pause_that_ended_since_the_ticket_is_due(queue, clock):
    add(queue, "a b")
    queue.pause(ACME, duration_secs=10)
    ticket = queue.ready_ticket(ACME)
    clock.advance(secs=11)
    queue.lease_next(ACME, worker_id="another")
    assert queue.next_due(ACME, None, ticket) <= clock()


def test_end_survives_restart(queue, clock, reopen):
    add(queue, "a")
    queue.pause(ACME, duration_secs=30)
    queue.pause(kind="sync", duration_secs=5)
    pauses = queue.paused()
    clock.advance(secs=10)
    queue = reopen(queue)
    assert queue.paused() == pauses[1:]
    assert lease_when_due(queue, clock) == ("a", 20)


def test_ended_pauses_do_not_count_against_the_maximum(queue, clock):
    add(queue, "a b")
    for number in range(MAX_PAUSES):
        queue.pause(kind=f"kind {number}", duration_secs=None if number else 10)
    with pytest.raises(InvalidArgument, match="limit of"):
        queue.pause(ACME)
    queue.throttle(queue.lease_next(ACME, worker_id="w"), 30)
    assert names(lease_all(queue)) == "b"
    clock.advance(secs=10)
    queue.pause(ACME)
    assert len(queue.paused()) == MAX_PAUSES


@pytest.mark.timeout(3 * SOON_SECS)
def test_waiter_wakes_when_the_pause_ends(engine):
    queue = Queue(engine)
    (job,) = add(queue, "a")
    queue.pause(ACME, duration_secs=0.05)
    assert queue.lease_next(ACME, worker_id="w", wait_secs=LONG_SECS).events[-1].at >= job.events[0].at + 50_000


def test_invalid_duration_is_rejected(queue):
    for secs in (0, -1, float("nan"), "30", True):
        with pytest.raises(InvalidArgument, match="duration"):
            queue.pause(ACME, duration_secs=secs)
    assert queue.paused() == []
