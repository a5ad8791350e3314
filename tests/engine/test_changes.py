"""The change feed: each change is delivered once and in order, reads are resumable, and gaps raise an error."""

from __future__ import annotations

import threading

import pytest

from telha_queue import JobSpec, JobState, Scope
from telha_queue.errors import ChangesLost, ChangesNotKept, InvalidArgument, LeaseConflict
from tests.stats_checks import all_jobs, run_transaction

pytestmark = pytest.mark.quick

ACME, OTHER = Scope.named("acme"), Scope.named("other")


def read_feed(queue, after=0, **options):
    """Read every change after a sequence number, following pagination."""
    changes, lag = [], 1
    while lag:
        page = queue.changes(after, **options)
        changes += page.changes
        after, lag = page.after, page.lag
    return changes


def summarize(changes):
    return [(change.kind, change.state.name, change.transition) for change in changes]


def test_feed_is_disabled_by_default(queue):
    queue.enqueue(ACME, "before")
    with pytest.raises(ChangesNotKept):
        queue.changes()
    after = queue.keep_changes()
    assert queue.changes(after) == ([], after, 0)
    job = queue.enqueue(ACME, "after")
    [change] = queue.changes(after).changes
    assert (change.scope, change.job_id, change.kind) == (ACME, job.job_id, "after")
    assert (change.state, change.at_us, change.transition) == (JobState.PENDING, job.events[0].at, "enqueued")
    assert change.seq > after
    assert change.scope.name == "acme"


def test_feed_records_transitions_in_order_without_heartbeats(queue, clock):
    after = queue.keep_changes()
    job = queue.enqueue(ACME, "a", max_attempts=2)
    lease = queue.lease_next(ACME, worker_id="w")
    queue.extend(lease)
    queue.checkpoint(lease, b"here")
    queue.progress(lease, 0.5)
    queue.extend(lease)
    queue.fail(lease, "error", delay_secs=0)
    queue.lease_next(ACME, worker_id="w", lease_ttl_secs=1)
    clock.advance_us(2_000_000)
    queue.reap_expired()
    queue.retry(ACME, job.job_id)
    queue.reschedule(ACME, job.job_id, priority=3)
    queue.cancel(ACME, job.job_id)
    changes = queue.changes(after).changes
    events = [event.transition for event in queue.find(job.job_id).events]
    assert [change.transition for change in changes] == [name for name in events if name != "extended"]
    assert [change.at_us for change in changes] == sorted(change.at_us for change in changes)
    assert {change.job_id for change in changes} == {job.job_id}
    assert changes[-1].state == queue.find(job.job_id).state


def test_feed_records_batches_per_job_and_omits_rejected_calls(queue):
    after = queue.keep_changes()
    queue.enqueue_many(
        ACME, [JobSpec("a"), JobSpec("b", idempotency_key="k"), JobSpec("c", idempotency_key="k")], atomic=False
    )
    one, two = queue.lease_many(ACME, 2, worker_id="w")
    queue.complete(one)
    with pytest.raises(LeaseConflict):
        queue.complete_many([two, one], atomic=True)
    finish = [lambda tx: tx.complete(two), lambda tx: tx.enqueue(OTHER, "then")]
    with pytest.raises(LeaseConflict):
        run_transaction(queue, *finish, lambda tx: tx.complete(one))
    run_transaction(queue, *finish)
    assert summarize(read_feed(queue, after)) == [
        ("a", "PENDING", "enqueued"),
        ("b", "PENDING", "enqueued"),
        ("a", "LEASED", "leased"),
        ("b", "LEASED", "leased"),
        ("a", "COMPLETED", "completed"),
        ("b", "COMPLETED", "completed"),
        ("then", "PENDING", "enqueued"),
    ]


def test_feed_pagination_and_lag(queue):
    after = queue.keep_changes()
    for n in range(10):
        queue.enqueue(OTHER if n % 3 else ACME, f"k{n}")
    first = queue.changes(after, limit=4)
    assert ([change.kind for change in first.changes], first.lag) == (["k0", "k1", "k2", "k3"], 6)
    rest = queue.changes(first.after)
    assert ([change.kind for change in rest.changes], rest.lag) == ([f"k{n}" for n in range(4, 10)], 0)
    assert queue.changes(rest.after) == ([], rest.after, 0)
    assert [change.kind for change in read_feed(queue, after, scope=ACME, limit=2)] == ["k0", "k3", "k6", "k9"]
    assert read_feed(queue, after, scope=Scope.SYSTEM) == []


def test_cursor_outside_retained_range_raises_changes_lost(queue):
    after = queue.keep_changes(1000)
    for _ in range(3):
        queue.enqueue_many(ACME, [JobSpec("a")] * 1000)
    with pytest.raises(ChangesLost) as lost:
        queue.changes(after)
    assert lost.value.after == after
    changes = read_feed(queue, lost.value.oldest)
    assert 1000 <= len(changes) <= 1250
    assert [change.seq for change in changes] == list(range(after + 3001 - len(changes), after + 3001))
    with pytest.raises(ChangesLost):
        queue.changes(lost.value.oldest - 1)
    with pytest.raises(ChangesLost):
        queue.changes(changes[-1].seq + 1)
    assert queue.changes(changes[-1].seq).changes == []


def test_reenabled_feed_reports_gap(queue):
    after = queue.keep_changes(5000)
    for _ in range(2):
        queue.enqueue_many(ACME, [JobSpec("a")] * 750)
    assert queue.keep_changes(1000) == after + 500
    assert len(read_feed(queue, after + 500)) == 1000
    assert queue.keep_changes(0) == after + 1500
    with pytest.raises(ChangesNotKept):
        queue.changes(after + 1500)
    queue.enqueue(ACME, "meanwhile")
    again = queue.keep_changes(1000)
    assert again >= after + 1500
    with pytest.raises(ChangesLost):
        queue.changes(again - 1)
    queue.enqueue(ACME, "b")
    assert [change.kind for change in read_feed(queue, again)] == ["b"]


def test_feed_and_sequence_survive_restart(queue, reopen):
    after = queue.keep_changes()
    expected = []
    for n in range(4):
        job = queue.enqueue(ACME, f"k{n}")
        expected.append(job.job_id)
        queue.reopen() if n % 2 else None
        queue = reopen(queue)
        changes = read_feed(queue, after)
        assert [change.job_id for change in changes] == expected
        assert [change.seq for change in changes] == sorted({change.seq for change in changes})


def test_concurrent_reader_sees_each_change_once_in_order(queue, run_concurrently):
    after = queue.keep_changes()
    stop = threading.Event()

    def write(name):
        for n in range(40):
            queue.enqueue(ACME, name)
            lease = queue.lease_next(ACME, worker_id=name)
            queue.complete(lease) if n % 2 else queue.release(lease)
        return True

    def write_all():
        run_concurrently(*(lambda name=f"w{n}": write(name) for n in range(3)))
        stop.set()

    def read():
        changes, at = [], after
        while True:
            was_stopped = stop.is_set()
            page = queue.changes(at, limit=7)
            changes += page.changes
            at = page.after
            if was_stopped and not page.lag:
                return changes

    changes, *_ = run_concurrently(read, write_all)
    assert [change.seq for change in changes] == list(range(after + 1, after + 361))
    assert changes == read_feed(queue, after)
    states, events = {}, {}
    for change in changes:
        states[change.job_id] = change.state
        events.setdefault(change.job_id, []).append(change.transition)
    jobs = all_jobs(queue)
    assert states == {job.job_id: job.state for job in jobs}
    assert events == {job.job_id: [event.transition for event in job.events] for job in jobs}


def test_enabling_feed_during_writes_misses_no_change(queue, run_concurrently):
    def write(name):
        for _ in range(60):
            queue.enqueue(ACME, name)
            queue.complete(queue.lease_next(ACME, name, worker_id=name))

    def begin():
        after = queue.keep_changes()
        return after, {job.job_id: job.state for job in all_jobs(queue)}

    (after, states), *_ = run_concurrently(begin, *(lambda name=f"w{n}": write(name) for n in range(3)))
    for change in read_feed(queue, after):
        states[change.job_id] = change.state
    assert states == {job.job_id: job.state for job in all_jobs(queue)}


def test_feed_records_archive_restore_and_purge(queue):
    after = queue.keep_changes()
    job = queue.enqueue(ACME, "a")
    queue.cancel(ACME, job.job_id)
    queue.archive(ACME, [job.job_id])
    queue.retry(ACME, job.job_id)
    queue.cancel(ACME, job.job_id)
    queue.archive(ACME, [job.job_id])
    queue.purge(ACME, [job.job_id])
    changes = [(change.kind, change.transition) for change in read_feed(queue, after)]
    cycle = [("a", "cancelled"), ("a", "archived")]
    assert changes == [("a", "enqueued"), *cycle, ("a", "retried"), *cycle, ("", "removed")]


@pytest.mark.parametrize(
    "call",
    [
        lambda q: q.keep_changes(-1),
        lambda q: q.keep_changes(999),
        lambda q: q.keep_changes(2**32 + 1),
        lambda q: q.keep_changes("1000"),
        lambda q: q.changes(-1),
        lambda q: q.changes("0"),
        lambda q: q.changes(2**63),
        lambda q: q.changes(0, limit=0),
        lambda q: q.changes(0, limit=1001),
        lambda q: q.changes(0, scope="acme"),
    ],
)
def test_feed_rejects_invalid_arguments(queue, call):
    queue.keep_changes()
    with pytest.raises(InvalidArgument):
        call(queue)
