"""The lease keeper, with and without its native thread: renewal, timeouts, concurrency and shutdown."""

from __future__ import annotations

import threading
from itertools import count

import pytest

from telha_queue.errors import InvalidArgument, StorageError, StoreClosed
from telha_queue.job import JobRecord, JobState, Lease
from telha_queue.scope import Scope
from tests import polling

ACME = Scope.named("acme")
NEVER_SECS = 86_400


@pytest.fixture
def queue(keeper_queue):
    return keeper_queue


def test_keeper_renews_every_third_of_ttl(queue, keeper, lease_jobs, wait_until, time_source, renewals):
    [lease] = lease_jobs(1)
    [hold] = keeper.hold([lease], timeout_secs=NEVER_SECS)
    wait_until(lambda: renewals(lease) >= 3)
    job = queue.find(lease.job_id)
    [first] = [event for event in job.events if event.transition == "extended"]
    third_us = round(time_source.ttl_secs * 1_000_000) // 3
    assert first.at - job.created_at >= third_us
    assert first.last_at - first.at >= 2 * third_us
    assert job.lease_deadline == first.last_at + job.lease_ttl_us
    assert hold.over is None
    assert queue.complete(lease).state == JobState.COMPLETED


def test_renewals_continue_before_a_distant_deadline(queue, keeper, lease_jobs, wait_until, renewals):
    [lease] = lease_jobs(1)
    queue.extend(lease, lease_ttl_secs=NEVER_SECS)
    keeper.hold([lease], timeout_secs=NEVER_SECS)
    wait_until(lambda: renewals(lease) >= 3)


@pytest.mark.quick
def test_lease_token_without_deadline_is_renewed_immediately(queue, keeper, renewals):
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=NEVER_SECS)
    keeper.hold([Lease(ACME, lease.job_id, "w", lease.lease_generation)])
    polling.wait_until(lambda: renewals(lease))
    assert renewals(lease) == 1


def test_keeper_renews_more_leases_than_one_batch(queue, keeper, lease_jobs, wait_until, renewals):
    leases = lease_jobs(1000) + lease_jobs(500)
    keeper.hold(leases[:1000], timeout_secs=NEVER_SECS)
    keeper.hold(iter(leases[1000:]), timeout_secs=NEVER_SECS)
    wait_until(lambda: all(renewals(lease) for lease in leases[::100]))
    assert all(isinstance(outcome, JobRecord) for outcome in queue.complete_many(leases[:1000]))


@pytest.mark.parametrize("end", ["release", "fail", "complete elsewhere"])
def test_externally_ended_lease_is_reported_lost(queue, keeper, lease_jobs, wait_dropped, end):
    [lease, _] = lease_jobs(2)
    [hold] = keeper.hold([lease])
    if end == "fail":
        queue.fail(lease, "operator", retryable=False)
    else:
        queue.release(lease)
        again = queue.lease_next(ACME, worker_id="v", lease_ttl_secs=NEVER_SECS)
        assert again.job_id == lease.job_id
        if end == "complete elsewhere":
            queue.complete(again)
    assert wait_dropped(1) == [hold]
    assert hold.over == "lost"
    assert keeper.wait(0) == []


@pytest.mark.quick
def test_lease_completed_by_holder_is_not_reported_lost(queue, keeper, lease_jobs, wait_dropped, wait_until):
    completed, released = lease_jobs(2)
    completed_hold, other = keeper.hold([completed, released])
    queue.complete(completed)
    wait_until(lambda: completed_hold.over)
    queue.release(released)
    assert wait_dropped(1) == [other]
    assert (completed_hold.over, other.over) == ("ended", "lost")


@pytest.mark.parametrize("reason", ["timeout", "stalled"])
def test_timed_out_or_stalled_hold_is_dropped_and_reported_once(
    keeper, lease_jobs, wait_dropped, wait_until, reason, time_source, renewals
):
    bounded, other = lease_jobs(2)
    secs = {"timeout": "timeout_secs", "stalled": "progress_secs"}[reason]
    [hold] = keeper.hold([bounded], **{"timeout_secs": NEVER_SECS, secs: 2 * time_source.ttl_secs})
    keeper.hold([other], timeout_secs=NEVER_SECS)
    assert wait_dropped(1) == [hold]
    assert hold.over == reason
    wait_until(lambda: renewals(other) > 0)
    before = renewals(bounded), renewals(other)
    wait_until(lambda: renewals(other) >= before[1] + 3)
    assert renewals(bounded) == before[0]
    hold.progress()
    assert hold.over == reason
    assert keeper.wait(0) == []


@pytest.mark.quick
@pytest.mark.parametrize("time_source", ["manual_clock"], indirect=True)
def test_progress_prevents_stall(keeper, lease_jobs, wait_dropped, time_source):
    idle, busy = keeper.hold(lease_jobs(2), timeout_secs=10 * NEVER_SECS, progress_secs=NEVER_SECS)
    time_source.clock.advance(secs=NEVER_SECS * 0.9)
    busy.progress()
    time_source.clock.advance(secs=NEVER_SECS * 0.2)
    assert wait_dropped(1) == [idle]
    assert (idle.over, busy.over) == ("stalled", None)


def test_ended_hold_is_neither_renewed_nor_reported(queue, keeper, lease_jobs, wait_dropped, wait_until, renewals):
    ended, lost, other = lease_jobs(3)
    holds = keeper.hold([ended, lost], timeout_secs=NEVER_SECS)
    keeper.hold([other], timeout_secs=NEVER_SECS)
    queue.release(lost)
    wait_until(lambda: holds[1].over)
    keeper.end(holds)
    assert [hold.over for hold in holds] == ["ended", "lost"]
    before = renewals(ended)
    count_before = renewals(other)
    wait_until(lambda: renewals(other) >= count_before + 3)
    assert renewals(ended) <= before + 1  # a renewal may have been in flight
    assert keeper.wait(0) == []
    keeper.end(holds)
    queue.release(other)
    assert len(wait_dropped(1)) == 1


@pytest.mark.parametrize("time_source", ["manual_clock"], indirect=True)
def test_renewal_is_retried_after_storage_error(queue, keeper, lease_jobs, wait_until, renewals):
    update_many, tries = queue._engine.update_many, count()

    class FailingEngine:
        def __getattr__(self, name, engine=queue._engine):
            return getattr(engine, name)

        def update_many(self, *arguments):
            if next(tries) < 40:  # keep failing until well past the lease deadline
                raise StorageError("the disk is gone")
            return update_many(*arguments)

    [lease] = lease_jobs(1)
    queue._engine = FailingEngine()
    [hold] = keeper.hold([lease], timeout_secs=NEVER_SECS)
    wait_until(lambda: renewals(lease) >= 2)
    assert hold.over is None
    assert queue.find(lease.job_id).events[-1].at > lease.lease_deadline


@pytest.mark.quick
def test_clock_advance_during_renewal_triggers_next_renewal(make_queue, clock, monkeypatch):
    queue = make_queue(lease_ttl_secs=60)
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    extend_many, advanced = queue.extend_many, threading.Event()

    def slow(leases):
        outcomes = extend_many(leases)
        if not advanced.is_set():
            clock.advance(secs=30)
            advanced.set()
        return outcomes

    monkeypatch.setattr(queue, "extend_many", slow)
    queue.keeper().hold([lease])
    clock.advance(secs=30)
    assert advanced.wait(30)
    polling.wait_until(lambda: queue.get(ACME, lease.job_id).lease_deadline == clock() + 60_000_000)
    assert queue.get(ACME, lease.job_id).lease_deadline == clock() + 60_000_000


# Concurrency, shutdown and invalid arguments


LONG_SECS = 60


def test_each_dropped_hold_is_reported_to_one_waiter(queue, keeper, lease_jobs, run_concurrently, wait_until):
    leases = lease_jobs(60)
    holds = keeper.hold(leases)
    reported = []

    def wait():
        while len(reported) < len(holds):
            reported.extend(keeper.wait(0.01))

    def lose():
        for lease in leases:
            queue.release(lease)
        wait_until(lambda: len(reported) >= len(holds))

    run_concurrently(lose, *[wait] * 4)
    assert sorted(map(id, reported)) == sorted(map(id, holds))


def test_concurrent_hold_and_end_lose_no_lease(queue, keeper, lease_jobs, run_concurrently):
    leases = lease_jobs(400)
    sizes = (1, 2, 16)

    def work(n):
        shard = leases[50 * n : 50 * n + 50]
        for iteration in range(60):
            size = sizes[iteration % 3]
            for start in range(0, 50, size):
                holds = keeper.hold(shard[start : start + size])
                if iteration < 59:
                    keeper.end(holds)
                    assert {hold.over for hold in holds} == {"ended"}
                else:
                    keeper.end(holds)
                    outcomes = queue.complete_many(shard[start : start + size])
                    assert all(isinstance(outcome, JobRecord) for outcome in outcomes)

    run_concurrently(*[lambda n=n: work(n) for n in range(8)])
    assert keeper.wait(0) == []
    assert queue.counts()[JobState.COMPLETED] == 400


@pytest.mark.parametrize("target", ["keeper", "queue"])
def test_close_ends_holds_and_wakes_waiters(queue, keeper, lease_jobs, run_concurrently, target):
    holds = keeper.hold(lease_jobs(3))

    def wait():
        with pytest.raises(StoreClosed):
            keeper.wait(LONG_SECS)

    run_concurrently(keeper.close if target == "keeper" else queue.close, *[wait] * 3)
    assert [hold.over for hold in holds] == ["ended"] * 3
    for call in (lambda: keeper.hold([]), lambda: keeper.wait(0)):
        with pytest.raises(StoreClosed):
            call()
    keeper.end(holds)
    keeper.close()
    if target == "keeper":
        [lease] = lease_jobs(1)
        assert [hold.over for hold in queue.keeper().hold([lease])] == [None]


def test_keeper_close_is_prompt_and_thread_safe(queue, lease_jobs, run_concurrently):
    for _ in range(20):
        keeper = queue.keeper()
        keeper.hold(lease_jobs(5))
        run_concurrently(*[keeper.close] * 4)


@pytest.mark.quick
def test_closed_queue_rejects_keeper(queue):
    queue.close()
    with pytest.raises(StoreClosed):
        queue.keeper()


@pytest.mark.quick
def test_keeper_wait_times_out(keeper):
    assert keeper.wait(0) == []
    assert keeper.wait(0.01) == []


@pytest.mark.quick
def test_keeper_rejects_invalid_arguments(queue, keeper, lease_jobs):
    [lease, other] = lease_jobs(2)
    done = queue.complete(other)
    invalid_calls = [
        *[lambda bad=bad: keeper.hold(bad) for bad in (None, lease, "leases", [lease, None], [done], [lease] * 1001)],
        *[lambda bad=bad: keeper.hold([lease], timeout_secs=bad) for bad in (-1, float("nan"), "1", None)],
        *[lambda bad=bad: keeper.hold([lease], progress_secs=bad) for bad in (-1, float("inf"), True)],
        *[lambda bad=bad: keeper.end(bad) for bad in (None, lease, [lease], [None], 7)],
        *[lambda bad=bad: keeper.wait(bad) for bad in (-1, None, "1")],
    ]
    for call in invalid_calls:
        with pytest.raises(InvalidArgument):
            call()
    assert keeper.hold([]) == []
    keeper.end([])


@pytest.mark.quick
def test_end_ignores_holds_of_another_keeper(queue, keeper, lease_jobs):
    holds = keeper.hold(lease_jobs(2))
    queue.keeper().end(holds)
    assert [hold.over for hold in holds] == [None, None]
