"""Paused scopes and kinds: no lease is given of their jobs, what is leased runs on, and the others do not notice."""

from __future__ import annotations

import threading

import pytest

from telha_queue.job import JobSpec, JobState
from telha_queue.reports import Pause
from telha_queue.scope import Scope

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
EACH = ({"scope": ACME}, {"kind": "embed"}, {"scope": ACME, "kind": "embed"})


@pytest.fixture(params=EACH, ids=["a scope", "a kind", "a kind of a scope"])
def what(request):
    """What is paused; a job of kind embed in acme is so by each of them."""
    return request.param


def ways(queue):
    """Every verb that leases what stands first in acme, or in all scopes."""
    return (
        lambda: queue.lease_next(ACME, worker_id="w"),
        lambda: queue.lease_next(ACME, "embed", worker_id="w"),
        lambda: queue.lease_next_any(worker_id="w"),
        lambda: queue.lease_next_any("embed", worker_id="w"),
        lambda: queue.lease_many(ACME, 5, worker_id="w"),
        lambda: queue.lease_many(None, 5, worker_id="w"),
        lambda: queue.lease_next(ACME, worker_id="w", wait_secs=0.01),
    )


def test_what_is_paused_is_leased_by_no_verb_and_by_each_of_them_once_it_is_resumed(queue, what):
    job = queue.enqueue(ACME, "embed")
    assert not queue.pause(**what)
    for lease in ways(queue):
        assert not lease()
    assert queue.get(ACME, job.job_id) == job
    assert queue.resume(**what)
    assert queue.lease_next(ACME, worker_id="w").job_id == job.job_id


def test_what_was_leased_before_in_the_same_window_is_not_leased_after_the_pause(queue, what):
    queue.enqueue_many(ACME, [JobSpec("embed")] * 5)
    assert queue.lease_next(ACME, worker_id="w")
    assert queue.lease_next_any(worker_id="w")
    queue.pause(**what)
    for lease in ways(queue):
        assert not lease()


def test_a_lease_of_many_has_each_job_once_whatever_is_paused_meanwhile(make_queue, together):
    queue = make_queue(window_jobs=16, durability="os")  # so that it looks for jobs again and again
    over = threading.Event()

    def lease():
        try:
            for _ in range(12):
                jobs = queue.enqueue_many(ACME, [JobSpec("embed")] * 1000)
                leases = queue.lease_many(ACME, 1000, worker_id="w")
                assert [lease.job_id for lease in leases] == [job.job_id for job in jobs]
                queue.complete_many(leases, atomic=True)
        finally:
            over.set()

    def pause():
        while not over.is_set():
            queue.pause(ACME, "index")
            queue.resume(ACME, "index")

    together(lease, pause, pause)
    assert queue.counts()[JobState.COMPLETED] == 12_000


def test_jobs_that_come_while_it_is_paused_wait_for_the_end_of_the_pause(queue, clock, what):
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    queue.pause(**what)
    assert queue.lease_next(ACME, worker_id="w") is None
    queue.release(lease)
    queue.enqueue(ACME, "embed", delay_secs=1)
    queue.enqueue_many(ACME, [JobSpec("embed")] * 2)
    clock.advance(secs=2)
    for lease_of in ways(queue):
        assert not lease_of()
    queue.resume(**what)
    assert len(queue.lease_many(ACME, 9, worker_id="w")) == 4


def test_other_scopes_and_kinds_go_on(queue):
    for scope in (ACME, GLOBEX):
        queue.enqueue_many(scope, [JobSpec("embed"), JobSpec("embed:large"), JobSpec("index")] * 2)
    queue.pause(ACME, "embed")
    queue.pause(kind="index")
    leased = queue.lease_many(None, 20, worker_id="w")
    kinds = [(job.scope, job.kind) for job in leased]
    assert sorted(kinds, key=repr) == sorted(
        [(ACME, "embed:large")] * 2 + [(GLOBEX, "embed")] * 2 + [(GLOBEX, "embed:large")] * 2, key=repr
    )


def test_the_order_of_what_is_left_and_of_what_comes_back_is_as_it_was(queue):
    jobs = [queue.enqueue(ACME, kind, priority=priority) for kind in ("a", "b") for priority in (1, 0)]
    queue.pause(kind="a")
    assert [job.job_id for job in queue.lease_many(ACME, 1, worker_id="w")] == [jobs[3].job_id]
    queue.resume(kind="a")
    order = [jobs[1], jobs[0], jobs[2]]
    assert [job.job_id for job in queue.lease_many(ACME, 9, worker_id="w")] == [job.job_id for job in order]


def test_a_lease_that_is_held_is_not_touched(queue, clock, what):
    queue.enqueue_many(ACME, [JobSpec("embed")] * 4)
    leases = queue.lease_many(ACME, 4, worker_id="w", lease_ttl_secs=10)
    queue.pause(**what)
    assert [queue.get(ACME, lease.job_id) for lease in leases] == leases
    assert queue.extend(leases[0]).state == JobState.LEASED
    assert queue.checkpoint(leases[0], b"here").continuation == b"here"
    assert queue.complete(leases[0]).state == JobState.COMPLETED
    assert queue.fail(leases[1], "error").state == JobState.PENDING
    assert queue.complete_and_lease(leases[2]) is None
    assert queue.get(ACME, leases[2].job_id).state == JobState.COMPLETED
    clock.advance(secs=10)
    assert queue.reap_expired().reclaimed == 1
    clock.advance(secs=100)
    assert queue.lease_next(ACME, worker_id="w") is None
    queue.resume(**what)
    assert len(queue.lease_many(ACME, 9, worker_id="w")) == 2


def test_jobs_are_told_and_changed_while_they_are_paused(queue, what):
    job = queue.enqueue(ACME, "embed")
    queue.pause(**what)
    assert queue.counts(ACME)[JobState.PENDING] == 1
    assert queue.reschedule(ACME, job.job_id, priority=1).priority == 1
    assert queue.cancel(ACME, job.job_id).state == JobState.DEAD
    queue.retry(ACME, job.job_id)
    assert queue.lease_next(ACME, worker_id="w") is None
    queue.resume(**what)
    assert queue.lease_next(ACME, worker_id="w").job_id == job.job_id


def test_it_tells_what_is_paused_since_when_and_by_whom(queue, clock):
    assert queue.paused() == []
    queue.pause(ACME, actor="alice")
    clock.advance(secs=1)
    queue.pause(GLOBEX, "embed")
    queue.pause(kind="embed", actor="bøb")
    now = clock()
    told = [
        Pause(None, "embed", now, "bøb"),
        *sorted([Pause(ACME, None, now - 1_000_000, "alice"), Pause(GLOBEX, "embed", now)], key=lambda one: one[0].key),
    ]
    assert queue.paused() == told
    assert [one.scope and one.scope.name for one in queue.paused()] == [one.scope and one.scope.name for one in told]


def test_a_second_pause_changes_nothing_and_one_resume_ends_it(queue, clock, what):
    queue.enqueue(ACME, "embed")
    queue.pause(**what, actor="alice")
    told = queue.paused()
    clock.advance(secs=1)
    queue.pause(**what, actor="bob")
    assert queue.paused() == told
    assert queue.resume(**what)
    assert not queue.resume(**what)
    assert queue.paused() == []
    assert queue.lease_next(ACME, worker_id="w")


def test_a_job_that_is_paused_twice_over_waits_for_both(queue):
    queue.enqueue(ACME, "embed")
    for what in EACH:
        queue.pause(**what)
    for what in EACH:
        assert queue.lease_next(ACME, worker_id="w") is None
        queue.resume(**what)
    assert queue.lease_next(ACME, worker_id="w")


def test_a_kind_is_paused_whole_and_not_as_a_prefix(queue):
    queue.enqueue(ACME, "embed:large")
    queue.pause(kind="embed")
    queue.pause(kind="embed:")
    assert queue.lease_next(ACME, "embed", worker_id="w").kind == "embed:large"


def test_who_waits_sleeps_while_it_is_paused_and_is_woken_by_the_resume(queue, clock, what, together):
    queue.enqueue(ACME, "embed", delay_secs=1)
    queue.enqueue(ACME, "embed")
    queue.pause(**what)
    clock.advance(secs=2)
    assert queue._engine.next_due_us(ACME.key, None, clock()) is None
    ticket = queue.ready_ticket(ACME)

    def wait():
        queue.wait_ready(ACME, None, ticket, 30)
        return queue.lease_next(ACME, worker_id="w", wait_secs=30)

    leased, was_paused = together(wait, lambda: queue.resume(**what))
    assert was_paused
    assert leased.kind == "embed"


def test_a_job_of_another_kind_wakes_who_waits_beside_a_pause(queue, together):
    queue.pause(kind="embed")
    queue.enqueue(ACME, "embed")
    leased, job = together(
        lambda: queue.lease_next(ACME, worker_id="w", wait_secs=30), lambda: queue.enqueue(ACME, "index")
    )
    assert leased.job_id == job.job_id


def test_nothing_that_is_paused_comes_out_while_others_pause_and_lease(queue, together):
    queue.enqueue_many(ACME, [JobSpec("embed"), JobSpec("index")] * 200)

    def work():
        return [queue.complete(lease).kind for lease in iter(lambda: queue.lease_next(ACME, worker_id="w"), None)]

    def pause():
        for _ in range(20):
            queue.pause(kind="embed")
            leased = queue.lease_many(ACME, 3, worker_id="p")
            assert all(job.kind == "index" for job in leased)
            queue.complete_many(leased)
            queue.resume(kind="embed")

    together(work, work, pause)
    work()
    assert queue.counts() == {state: 400 * (state == JobState.COMPLETED) for state in JobState}
