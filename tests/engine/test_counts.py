"""Job counts (by scope, kind and state) and oldest_ready stay exact after every operation."""

from __future__ import annotations

import threading

import pytest

from telha_queue import Exact, JobSpec, JobState, Scope
from telha_queue.errors import InvalidArgument, LeaseConflict
from tests.stats_checks import (
    ZERO_COUNTS,
    assert_stats_match,
    expected_counts,
    expected_counts_by_kind,
    run_transaction,
)

pytestmark = pytest.mark.quick

ACME, OTHER = Scope.named("acme"), Scope.named("other")


FILTERS = ("a:", "a:one", Exact("a:one"), Exact("a:"), ["a:", "a:o", Exact("b")], ["b", Exact("b"), "é"], "none")


@pytest.fixture
def mixed(queue):
    """A queue with jobs of four kinds, in two scopes and in every state."""
    for scope in (ACME, OTHER):
        for kind in ("a:one", "a:one", "a:two", "b", "b", "b", "élan"):
            queue.enqueue(scope, kind)
        one, two, three = queue.lease_many(scope, 3, worker_id="w")
        queue.complete(one)
        queue.fail(two, "hopeless", retryable=False)
        queue.release(three)
        queue.lease_next(scope, "b", worker_id="w")
        queue.cancel(scope, queue.list(scope, state=JobState.PENDING, kinds="élan")[0].job_id)
    queue.retry(OTHER, queue.list(OTHER, state=JobState.DEAD)[0].job_id)
    return queue


def test_counts_match_listing_for_every_filter(mixed):
    for scope in (None, ACME, OTHER, Scope.SYSTEM):
        assert mixed.counts(scope) == expected_counts(mixed, scope)
        for kinds in FILTERS:
            assert mixed.counts(scope, kinds) == expected_counts(mixed, scope, kinds)
        assert mixed.counts_by_kind(scope) == expected_counts_by_kind(mixed, scope)
    assert list(mixed.counts_by_kind(ACME)) == ["a:one", "a:two", "b", "élan"]


def test_cached_counts_track_every_operation(queue, clock):
    assert queue.counts() == ZERO_COUNTS
    job = queue.enqueue(ACME, "a", max_attempts=2, expires_secs=1000)
    steps = [
        lambda: queue.enqueue_many(ACME, [JobSpec("a"), JobSpec("b", idempotency_key="k")]),
        lambda: queue.enqueue(ACME, "b", idempotency_key="k"),
        lambda: queue.lease_next(ACME, worker_id="w"),
        lambda: queue.extend(queue.find(job.job_id)),
        lambda: queue.fail(queue.find(job.job_id), "error"),
        lambda: queue.reschedule(ACME, job.job_id, priority=3),
        lambda: queue.cancel(ACME, job.job_id),
        lambda: queue.retry(ACME, job.job_id),
        lambda: queue.lease_many(ACME, 10, worker_id="w", lease_ttl_secs=1),
        lambda: clock.advance_us(2_000_000),
        lambda: queue.reap_expired(),
        lambda: clock.advance_us(2_000_000_000),
        lambda: queue.reap_expired(),
        lambda: queue.complete_and_lease(queue.lease_next(ACME, worker_id="w")),
        lambda: queue.complete_many(queue.list(state=JobState.LEASED)),
    ]
    for step in steps:
        step()
        assert_stats_match(queue)
    assert queue.counts()[JobState.COMPLETED] == 2


def test_rejected_writes_do_not_change_counts(queue):
    lease = queue.lease_next(ACME, worker_id="w") or (
        queue.enqueue(ACME, "a") and queue.lease_next(ACME, worker_id="w")
    )
    queue.complete(lease)
    before = queue.counts_by_kind()
    queue.enqueue(ACME, "late")
    with pytest.raises(LeaseConflict):
        run_transaction(queue, lambda tx: tx.enqueue(ACME, "never"), lambda tx: tx.complete(lease))
    with pytest.raises(LeaseConflict):
        queue.complete_many([queue.lease_next(ACME, worker_id="w"), lease], atomic=True)
    queue.complete_many(queue.list(state=JobState.LEASED))
    assert queue.counts_by_kind() == before | {"late": ZERO_COUNTS | {JobState.COMPLETED: 1}}


def test_counts_survive_clean_close(mixed, reopen):
    before = (mixed.counts_by_kind(), mixed.counts(ACME), mixed.counts(None, "a:"))
    for _ in range(3):
        mixed = reopen(mixed)
        assert (mixed.counts_by_kind(), mixed.counts(ACME), mixed.counts(None, "a:")) == before
        mixed.enqueue(OTHER, "more")
        assert mixed.counts(OTHER, "more") == expected_counts(mixed, OTHER, "more")
        before = (mixed.counts_by_kind(), mixed.counts(ACME), mixed.counts(None, "a:"))


def test_writes_during_initial_count_are_counted_once(queue, run_concurrently):
    queue.enqueue_many(ACME, [JobSpec(f"k{n % 7}") for n in range(900)])
    queue.reopen()
    started = threading.Event()

    def work(name):
        for i in range(60):
            queue.enqueue(OTHER, f"k{i % 7}")
            queue.complete(queue.lease_next(ACME, worker_id=name))
            if i == 2:
                started.set()

    def count():
        started.wait(20)
        return [queue.counts() for _ in range(3)]

    samples, *_ = run_concurrently(count, count, *(lambda name=f"w{n}": work(name) for n in range(4)))
    assert all(sum(counts.values()) >= 900 for counts in samples)
    assert_stats_match(queue)
    assert sum(queue.counts().values()) == 900 + 4 * 60


def test_oldest_ready_returns_earliest_ready_time(queue, clock):
    assert queue.oldest_ready() is None
    first = queue.enqueue(ACME, "a", priority=200)
    clock.advance_us(10)
    second = queue.enqueue(ACME, "b", priority=100)
    clock.advance_us(10)
    third = queue.enqueue(OTHER, "a", priority=0)
    assert queue.oldest_ready() == queue.oldest_ready(ACME) == first.created_at
    assert queue.oldest_ready(ACME, "b") == second.created_at
    assert queue.oldest_ready(OTHER) == third.created_at
    assert queue.oldest_ready(Scope.SYSTEM) is None
    assert queue.oldest_ready(None, ["b", Exact("c")]) == second.created_at
    assert queue.lease_next(ACME, "a", worker_id="w").job_id == first.job_id
    assert queue.oldest_ready() == second.created_at


def test_oldest_ready_includes_jobs_created_ahead_of_clock(queue, clock):
    """Jobs in one batch get consecutive timestamps, which can run ahead of the clock."""
    schedules = [{"delay_secs": 60}, {"not_before": clock() + 1}, {}]
    *_, last = queue.enqueue_many(ACME, [JobSpec("a", **schedule) for schedule in schedules])
    assert queue.oldest_ready(ACME) == last.created_at


def test_oldest_ready_tracks_jobs_released_out_of_order(make_queue):
    queue = make_queue(window_jobs=16)  # smaller than the number of jobs
    queue.enqueue_many(ACME, [JobSpec("a")] * 200)
    leases = queue.lease_many(ACME, 200, worker_id="w")
    assert queue.oldest_ready(ACME) is None
    for lease in reversed(leases):
        queue.release(lease)
    assert queue.oldest_ready(ACME) == leases[0].created_at
    queue.lease_many(ACME, 100, worker_id="w")
    assert queue.oldest_ready(ACME) == leases[100].created_at


def test_oldest_ready_respects_not_before_and_expiry(queue, clock):
    start = clock()
    delayed = queue.enqueue(ACME, "a", priority=0, delay_secs=5)
    queue.enqueue(ACME, "a", expires_secs=3)
    clock.set_us(start + 1_000_000)
    late = queue.enqueue(ACME, "a", priority=255)
    assert start <= queue.oldest_ready(ACME) < late.created_at
    clock.set_us(start + 4_000_000)
    assert queue.oldest_ready(ACME) == late.created_at
    clock.set_us(start + 9_000_000)
    assert queue.oldest_ready(ACME) == late.created_at
    queue.complete(queue.lease_many(ACME, 2, worker_id="w")[1])
    queue.release(queue.find(delayed.job_id), delay_secs=2)
    assert queue.oldest_ready(ACME) is None
    clock.set_us(start + 11_000_000)
    assert queue.oldest_ready(ACME) == start + 11_000_000


def test_delayed_jobs_do_not_hide_oldest_ready(queue, clock):
    queue.enqueue_many(ACME, [JobSpec("a", delay_secs=60)] * 500)
    ready = queue.enqueue(ACME, "a")
    for priority in (0, 255):
        queue.enqueue(ACME, "a", priority=priority)
    assert queue.oldest_ready() == queue.oldest_ready(ACME) == ready.created_at


def test_oldest_ready_excludes_paused_jobs(queue):
    first, second, third = queue.enqueue(ACME, "a"), queue.enqueue(OTHER, "a"), queue.enqueue(OTHER, "b")
    assert queue.oldest_ready() == first.created_at
    queue.pause(ACME)
    assert queue.oldest_ready(ACME) is None
    assert queue.oldest_ready() == second.created_at
    queue.pause(kind="a")
    assert queue.oldest_ready() == third.created_at
    queue.resume(ACME)
    assert queue.oldest_ready() == third.created_at
    queue.resume(kind="a")
    assert queue.oldest_ready() == first.created_at


@pytest.mark.parametrize("bad", [b"a", 3, [], [None]])
def test_statistics_reject_invalid_kind_filter(queue, bad):
    with pytest.raises(InvalidArgument):
        queue.counts(ACME, bad)
    with pytest.raises(InvalidArgument):
        queue.oldest_ready(ACME, bad)
