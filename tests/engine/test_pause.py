"""Pausing a scope or kind stops new leases of its jobs. Active leases and other jobs are unaffected."""

from __future__ import annotations

import threading

import pytest

from telha_queue.errors import InvalidArgument
from telha_queue.job import JobSpec, JobState
from telha_queue.reports import MAX_PAUSES, Pause
from telha_queue.scope import Scope

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
TARGETS = ({"scope": ACME}, {"kind": "embed"}, {"scope": ACME, "kind": "embed"})


@pytest.fixture(params=TARGETS, ids=["scope", "kind", "scope and kind"])
def target(request):
    """Arguments for pause(). Each variant covers jobs of kind "embed" in scope ACME."""
    return request.param


def lease_calls(queue):
    """Return every kind of call that can lease a job from scope ACME."""
    return (
        lambda: queue.lease_next(ACME, worker_id="w"),
        lambda: queue.lease_next(ACME, "embed", worker_id="w"),
        lambda: queue.lease_next_any(worker_id="w"),
        lambda: queue.lease_next_any("embed", worker_id="w"),
        lambda: queue.lease_many(ACME, 5, worker_id="w"),
        lambda: queue.lease_many(None, 5, worker_id="w"),
        lambda: queue.lease_next(ACME, worker_id="w", wait_secs=0.01),
    )


@pytest.mark.quick
def test_pause_blocks_every_lease_call_until_resume(queue, target):
    job = queue.enqueue(ACME, "embed")
    assert not queue.pause(**target)
    for lease in lease_calls(queue):
        assert not lease()
    assert queue.get(ACME, job.job_id) == job
    assert queue.resume(**target)
    assert queue.lease_next(ACME, worker_id="w").job_id == job.job_id


@pytest.mark.quick
def test_pause_applies_to_jobs_already_in_ready_window(queue, target):
    queue.enqueue_many(ACME, [JobSpec("embed")] * 5)
    assert queue.lease_next(ACME, worker_id="w")
    assert queue.lease_next_any(worker_id="w")
    queue.pause(**target)
    for lease in lease_calls(queue):
        assert not lease()


def test_lease_many_has_no_duplicates_during_concurrent_pauses(make_queue, run_concurrently):
    queue = make_queue(window_jobs=16, durability="os")  # a small window forces frequent refills
    stop = threading.Event()

    def lease():
        try:
            for _ in range(12):
                jobs = queue.enqueue_many(ACME, [JobSpec("embed")] * 1000)
                leases = queue.lease_many(ACME, 1000, worker_id="w")
                assert [lease.job_id for lease in leases] == [job.job_id for job in jobs]
                queue.complete_many(leases, atomic=True)
        finally:
            stop.set()

    def pause():
        while not stop.is_set():
            queue.pause(ACME, "index")
            queue.resume(ACME, "index")

    run_concurrently(lease, pause, pause)
    assert queue.counts()[JobState.COMPLETED] == 12_000


@pytest.mark.quick
def test_jobs_ready_during_pause_wait_for_resume(queue, clock, target):
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    queue.pause(**target)
    assert queue.lease_next(ACME, worker_id="w") is None
    queue.release(lease)
    queue.enqueue(ACME, "embed", delay_secs=1)
    queue.enqueue_many(ACME, [JobSpec("embed")] * 2)
    clock.advance(secs=2)
    for call in lease_calls(queue):
        assert not call()
    queue.resume(**target)
    assert len(queue.lease_many(ACME, 9, worker_id="w")) == 4


@pytest.mark.quick
def test_pause_does_not_affect_other_scopes_and_kinds(queue):
    for scope in (ACME, GLOBEX):
        queue.enqueue_many(scope, [JobSpec("embed"), JobSpec("embed:large"), JobSpec("index")] * 2)
    queue.pause(ACME, "embed")
    queue.pause(kind="index")
    leased = queue.lease_many(None, 20, worker_id="w")
    kinds = [(job.scope, job.kind) for job in leased]
    assert sorted(kinds, key=repr) == sorted(
        [(ACME, "embed:large")] * 2 + [(GLOBEX, "embed")] * 2 + [(GLOBEX, "embed:large")] * 2, key=repr
    )


@pytest.mark.quick
def test_pause_and_resume_preserve_order(queue):
    jobs = [queue.enqueue(ACME, kind, priority=priority) for kind in ("a", "b") for priority in (1, 0)]
    queue.pause(kind="a")
    assert [job.job_id for job in queue.lease_many(ACME, 1, worker_id="w")] == [jobs[3].job_id]
    queue.resume(kind="a")
    order = [jobs[1], jobs[0], jobs[2]]
    assert [job.job_id for job in queue.lease_many(ACME, 9, worker_id="w")] == [job.job_id for job in order]


@pytest.mark.quick
def test_pause_does_not_affect_active_leases(queue, clock, target):
    queue.enqueue_many(ACME, [JobSpec("embed")] * 4)
    leases = queue.lease_many(ACME, 4, worker_id="w", lease_ttl_secs=10)
    queue.pause(**target)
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
    queue.resume(**target)
    assert len(queue.lease_many(ACME, 9, worker_id="w")) == 2


@pytest.mark.quick
def test_paused_jobs_can_be_counted_and_modified(queue, target):
    job = queue.enqueue(ACME, "embed")
    queue.pause(**target)
    assert queue.counts(ACME)[JobState.PENDING] == 1
    assert queue.reschedule(ACME, job.job_id, priority=1).priority == 1
    assert queue.cancel(ACME, job.job_id).state == JobState.DEAD
    queue.retry(ACME, job.job_id)
    assert queue.lease_next(ACME, worker_id="w") is None
    queue.resume(**target)
    assert queue.lease_next(ACME, worker_id="w").job_id == job.job_id


@pytest.mark.quick
def test_paused_lists_target_time_and_actor(queue, clock):
    assert queue.paused() == []
    queue.pause(ACME, actor="alice")
    clock.advance(secs=1)
    queue.pause(GLOBEX, "embed")
    queue.pause(kind="embed", actor="bøb")
    now = clock()
    expected = [
        Pause(None, "embed", now, "bøb"),
        *sorted(
            [Pause(ACME, None, now - 1_000_000, "alice"), Pause(GLOBEX, "embed", now)], key=lambda pause: pause[0].key
        ),
    ]
    assert queue.paused() == expected
    assert [pause.scope and pause.scope.name for pause in queue.paused()] == [
        pause.scope and pause.scope.name for pause in expected
    ]


@pytest.mark.quick
def test_pause_is_idempotent(queue, clock, target):
    queue.enqueue(ACME, "embed")
    queue.pause(**target, actor="alice")
    expected = queue.paused()
    clock.advance(secs=1)
    queue.pause(**target, actor="bob")
    assert queue.paused() == expected
    assert queue.resume(**target)
    assert not queue.resume(**target)
    assert queue.paused() == []
    assert queue.lease_next(ACME, worker_id="w")


@pytest.mark.quick
def test_overlapping_pauses_must_all_be_resumed(queue):
    queue.enqueue(ACME, "embed")
    for target in TARGETS:
        queue.pause(**target)
    for target in TARGETS:
        assert queue.lease_next(ACME, worker_id="w") is None
        queue.resume(**target)
    assert queue.lease_next(ACME, worker_id="w")


@pytest.mark.quick
def test_pause_matches_exact_kind(queue):
    queue.enqueue(ACME, "embed:large")
    queue.pause(kind="embed")
    with pytest.raises(InvalidArgument, match="'embed:' is a prefix, but a pause needs a whole kind"):
        queue.pause(kind="embed:")
    assert queue.lease_next(ACME, "embed", worker_id="w").kind == "embed:large"


@pytest.mark.quick
def test_a_kind_that_looks_like_a_prefix_can_be_paused(queue):
    queue.enqueue(ACME, "embed:")
    queue.pause(kind="embed:")
    assert queue.lease_next(ACME, worker_id="w") is None


@pytest.mark.quick
def test_resume_wakes_waiter(queue, clock, target, run_concurrently):
    queue.enqueue(ACME, "embed", delay_secs=1)
    queue.enqueue(ACME, "embed")
    queue.pause(**target)
    clock.advance(secs=2)
    assert queue._engine.next_due_us(ACME.key, None, clock()) is None
    ticket = queue.ready_ticket(ACME)

    def wait():
        queue.wait_ready(ACME, None, ticket, 30)
        return queue.lease_next(ACME, worker_id="w", wait_secs=30)

    leased, was_paused = run_concurrently(wait, lambda: queue.resume(**target))
    assert was_paused
    assert leased.kind == "embed"


@pytest.mark.quick
def test_job_of_unpaused_kind_wakes_waiter(queue, run_concurrently):
    queue.pause(kind="embed")
    queue.enqueue(ACME, "embed")
    leased, job = run_concurrently(
        lambda: queue.lease_next(ACME, worker_id="w", wait_secs=30), lambda: queue.enqueue(ACME, "index")
    )
    assert leased.job_id == job.job_id


def test_paused_jobs_are_not_leased_under_concurrency(queue, run_concurrently):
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

    run_concurrently(work, work, pause)
    work()
    assert queue.counts() == {state: 400 * (state == JobState.COMPLETED) for state in JobState}


# Persistence and limits


@pytest.mark.quick
def test_pause_and_resume_survive_restart(queue, reopen, clock):
    queue.enqueue_many(ACME, [JobSpec("embed"), JobSpec("index")])
    queue.pause(ACME, "embed", actor="alice")
    queue.pause(kind="index")
    pauses = queue.paused()
    queue = reopen(queue)
    assert queue.paused() == pauses
    assert queue.paused()[1].scope.name == "acme"
    assert queue.lease_next_any(worker_id="w") is None
    assert queue.resume(kind="index")
    queue = reopen(queue)
    assert queue.paused() == pauses[1:]
    assert queue.lease_next_any(worker_id="w").kind == "index"
    assert queue.lease_next_any(worker_id="w") is None


@pytest.mark.quick
def test_resume_works_as_first_call_after_restart(queue, reopen):
    queue.enqueue(ACME, "embed")
    queue.pause(ACME)
    queue = reopen(queue)
    assert queue.resume(ACME)
    assert queue.lease_next(ACME, worker_id="w")


@pytest.mark.quick
def test_pause_survives_engine_reopen(queue):
    queue.enqueue(ACME, "embed")
    queue.pause(ACME)
    queue._engine.reopen()
    assert queue.lease_next(ACME, worker_id="w") is None
    queue.pause(GLOBEX)
    assert len(queue.paused()) == 2
    queue.resume(ACME)
    assert queue.lease_next(ACME, worker_id="w")


def test_number_of_pauses_is_limited(queue):
    queue.enqueue(ACME, "k7")
    for n in range(MAX_PAUSES):
        queue.pause(kind=f"k{n}")
    with pytest.raises(InvalidArgument, match="4096"):
        queue.pause(ACME)
    assert len(queue.paused()) == MAX_PAUSES
    queue.pause(kind="k0")  # already paused, so the limit does not apply
    assert queue.lease_next(ACME, worker_id="w") is None
    queue.resume(kind="k7")
    queue.pause(GLOBEX)
    assert queue.lease_next(ACME, worker_id="w")
