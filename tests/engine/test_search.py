"""Newest-first listings, searches and lookups by idempotency key."""

from __future__ import annotations

from functools import partial
from itertools import count
from random import Random
from types import SimpleNamespace

import pytest
from finished_jobs import ACME, OTHER, completed, dead

from telha_queue import Exact, JobSpec, JobState, Scope
from telha_queue import queue as queue_module
from telha_queue.causes import cause_of
from telha_queue.errors import InvalidArgument
from telha_queue.search import JobFilter, Selection
from tests.seed import SEED

pytestmark = pytest.mark.quick


def ids(jobs):
    return [job.job_id for job in jobs]


def found(queue, **fields):
    return ids(queue.search(JobFilter(**fields)).jobs)


def failed(queue, error, scope=ACME, worker_id="w", **options):
    queue.enqueue(scope, "embed", **options)
    return queue.fail(queue.lease_next(scope, worker_id=worker_id), error, retryable=False)


def test_newest_orders_by_end_time_not_by_creation(queue, clock):
    queue.enqueue_many(ACME, [JobSpec("embed")] * 3)
    first, second, third = queue.lease_many(ACME, 3, worker_id="w")
    for job in (second, third, first):
        clock.advance(secs=10)
        assert queue.fail(job, "boom", retryable=False).ended_at == queue.now_us()
    assert first.ended_at is None
    assert ids(queue.list(newest=True)) == ids([first, third, second])
    assert ids(queue.list()) == ids([first, second, third])


def test_pages_merge_all_states_scopes_and_priorities(queue, clock):
    rng = Random(SEED)
    for _ in range(12):
        clock.advance(secs=rng.choice([0, 1]))
        queue.enqueue_many(rng.choice([ACME, OTHER]), [JobSpec("embed", priority=rng.choice([0, 9, 255]))] * 5)
        for job in queue.lease_many(None, 3, worker_id="w")[1:]:
            queue.complete(job) if rng.random() < 0.5 else queue.fail(job, "boom", retryable=False)
    for scope, state in [(None, None), (OTHER, None), (None, JobState.PENDING), (ACME, JobState.DEAD)]:
        jobs = queue.list(scope, state=state)
        expected = sorted(jobs, key=lambda job: (job.ended_at or job.created_at, job.job_id), reverse=True)
        listed = []
        while page := queue.list(scope, state=state, newest=True, limit=4, after=listed[-1] if listed else None):
            listed += page
        assert listed == expected


@pytest.mark.parametrize("move", ["lease", "release", "complete", "fail", "retry"])
@pytest.mark.parametrize("newer_jobs", [0, 6])
def test_job_that_moves_during_a_search_is_found_once(queue, clock, move, newer_jobs):
    """Moves the job after each read in turn. With newer jobs of other kinds, each state takes several pages."""
    for after_read in count():
        scope = Scope.named(f"read {after_read}")
        job = queue.enqueue(scope, "wanted")
        lease = None if move == "lease" else queue.lease_next(scope, worker_id="w")
        if move == "retry":
            queue.fail(lease, "boom", retryable=False)
        clock.advance(secs=1)
        for _ in range(newer_jobs // 2):
            queue.enqueue_many(scope, [JobSpec("other")] * 3)
            queue.fail(queue.lease_many(scope, 2, "other", worker_id="w")[0], "boom", retryable=False)
        clock.advance(secs=1)
        action = {
            "lease": partial(queue.lease_next, scope, "wanted", worker_id="w"),
            "release": partial(queue.release, lease),
            "complete": partial(queue.complete, lease),
            "fail": partial(queue.fail, lease, "boom", retryable=False),
            "retry": partial(queue.retry, scope, job.job_id),
        }[move]
        page, has_moved = search_interrupted(queue, JobFilter(scope, kinds="wanted"), 1, after_read, action)
        assert ids(page.jobs) == [job.job_id], after_read
        if not has_moved:
            break
    assert after_read >= 4


def test_job_that_finishes_during_a_search_displaces_the_last_of_a_full_page(queue, clock):
    oldest, older, newest = (queue.enqueue(ACME, "embed") for _ in range(3))
    lease = queue.lease_next(ACME, worker_id="w")
    clock.advance(secs=1)
    page, _ = search_interrupted(queue, JobFilter(), 2, 1, partial(queue.complete, lease))
    assert ids(page.jobs) == ids([oldest, newest])
    assert ids(queue.search(JobFilter(), after=page.after).jobs) == [older.job_id]


def test_more_jobs_than_a_page_finish_during_a_search(queue, clock):
    for after_read in range(5):
        which = JobFilter(Scope.named(f"read {after_read}"))
        jobs = queue.enqueue_many(which.scope, [JobSpec("embed")] * 5)
        leases = queue.lease_many(which.scope, 5, worker_id="w")
        clock.advance(secs=1)
        page, has_moved = search_interrupted(queue, which, 2, after_read, partial(queue.complete_many, leases))
        assert has_moved
        assert page.after is not None
        assert sorted(ids(page.jobs + queue.search(which, after=page.after).jobs)) == sorted(ids(jobs))


def test_jobs_that_have_just_finished_stay_on_their_page(queue, clock):
    job = dead(queue)
    clock.advance(secs=0.001)
    queue.enqueue_many(ACME, [JobSpec("other")] * 2)
    selection = Selection(JobFilter(kinds=job.kind), queue.now_us())
    first = selection.page(queue._engine, 10, None, 2)
    assert first.jobs == []
    assert selection.page(queue._engine, 10, bytes.fromhex(first.after), 2).jobs == [job]


def search_interrupted(queue, which, limit, after_read, action):
    """Call `action` after one read of a search. Returns the page, and whether the search made that many reads."""
    reads = count()

    def list_newest(*args):
        page = queue._engine.list_newest(*args)
        if next(reads) == after_read:
            action()
        return page

    now_us = queue.now_us() + 60_000_000  # a slow write is timestamped long before the search that it interrupts
    page = Selection(which, now_us).page(SimpleNamespace(list_newest=list_newest), limit, None, 100)
    return page, next(reads) > after_read


def test_since_is_inclusive_and_until_is_exclusive(queue, clock):
    jobs = []
    for _ in range(4):
        clock.advance(secs=60)
        jobs.append(dead(queue))
    assert queue.list(since=jobs[1].ended_at, until=jobs[3].ended_at) == [jobs[2], jobs[1]]
    assert queue.list(since=jobs[3].ended_at + 1) == []
    assert queue.list(until=0) == []


def test_retry_archive_and_purge_update_the_listing(queue, clock):
    retried, archived, purged, kept = (dead(queue) for _ in range(4))
    assert len(queue.list(state=JobState.DEAD, newest=True)) == 4
    assert queue.list(archived=True, newest=True) == []
    clock.advance(secs=60)
    queue.retry(ACME, retried.job_id)
    queue.archive(ACME, [archived.job_id], actor="alice")
    queue.purge(ACME, [purged.job_id])
    assert ids(queue.list(state=JobState.DEAD, newest=True)) == ids([kept])
    assert [(job.job_id, job.ended_at) for job in queue.list(archived=True, newest=True)] == [
        (archived.job_id, archived.ended_at)
    ]
    queue.cancel(ACME, retried.job_id)
    assert ids(queue.list(state=JobState.DEAD, newest=True)) == ids([retried, kept])
    queue.retry(ACME, archived.job_id)
    assert queue.list(archived=True, newest=True) == []


def test_each_field_selects_its_jobs(queue):
    timeout = failed(queue, "timeout after 30 s", worker_id="host-a-1", headers={"order": "7"}, group="eu")
    refused = failed(queue, "connection refused", OTHER, worker_id="host-b-1", headers={"order": "71"})
    waiting = queue.enqueue(ACME, "embed:large")
    assert found(queue, scope=OTHER) == found(queue, error="refused") == found(queue, worker="-b-") == ids([refused])
    assert found(queue, header="order=7") == found(queue, group="eu") == ids([timeout])
    assert found(queue, cause="timeout after … s") == ids([timeout])
    assert found(queue, header="order") == found(queue, kinds=Exact("embed")) == ids([refused, timeout])
    assert found(queue, kinds="embed:") == found(queue, state=JobState.PENDING) == ids([waiting])
    assert found(queue, cause="timeout") == found(queue, scope=ACME, worker="host-b") == []


def test_search_stops_at_its_bound_and_continues(queue, clock, monkeypatch):
    monkeypatch.setattr(queue_module, "MAX_SCANNED_JOBS", 20)
    needle = queue.enqueue(ACME, "needle")
    queue.enqueue_many(ACME, [JobSpec("hay")] * 30)
    first = queue.search(JobFilter(kinds="needle"), limit=2)
    assert (first.jobs, first.scanned) == ([], 20)
    assert queue.search(JobFilter(kinds="needle"), limit=2, after=first.after) == ([needle], None, 11)


def test_id_prefix_finds_old_and_archived_jobs_without_a_scan(queue, clock):
    old, neighbour = completed(queue), queue.enqueue(OTHER, "embed")
    queue.archive(ACME, [old.job_id])
    clock.advance(secs=3600)
    queue.enqueue_many(ACME, [JobSpec("embed")] * 20)
    page = queue.search(JobFilter(id_prefix=f" {str(old.job_id)[:9].upper()}"))
    assert (ids(page.jobs), page.after, page.scanned) == (ids([neighbour, old]), None, 2)
    assert found(queue, id_prefix=str(old.job_id)) == found(queue, scope=ACME, id_prefix=old.job_id.hex[:9])
    assert found(queue, id_prefix=old.job_id.hex[:8], archived=True) == ids([old])
    assert found(queue, id_prefix="f" * 8) == found(queue, scope=OTHER, id_prefix=old.job_id.hex) == []
    first = queue.search(JobFilter(id_prefix=old.job_id.hex[:8]), limit=1)
    assert ids(queue.search(JobFilter(id_prefix=old.job_id.hex[:8]), after=first.after).jobs) == ids([old])


def test_lookup_by_idempotency_key_enqueues_nothing_and_covers_the_archive(queue):
    assert queue.get_by_idempotency_key(ACME, "order-7") is None
    assert queue.list() == []
    job, other = completed(queue, idempotency_key="order-7"), queue.enqueue(OTHER, "embed", idempotency_key="order-7")
    (archived,) = queue.archive(ACME, [job.job_id])
    assert queue.get_by_idempotency_key(ACME, "order-7") == archived
    assert queue.get_by_idempotency_key(ACME, "order-") is None
    first = queue.search(JobFilter(idempotency_key="order-7"), limit=1)
    assert first.jobs + queue.search(JobFilter(idempotency_key="order-7"), after=first.after).jobs == [other, archived]
    queue.purge(ACME, [job.job_id])
    assert queue.get_by_idempotency_key(ACME, "order-7") is None


def test_bulk_acts_on_exactly_the_jobs_that_a_search_shows(queue, clock):
    failed(queue, "page 1 is torn")
    clock.advance(secs=3600)
    since = queue.now_us()
    jobs = [failed(queue, f"page {number} is torn") for number in (2, 30, 400)]
    failed(queue, "page 5 is torn off")
    which = JobFilter(state=JobState.DEAD, cause=cause_of(jobs[0]), since=since)
    assert queue.search(which).jobs == jobs[::-1]
    first = queue.bulk("retry", which, actor="alice", limit=2)
    second = queue.bulk("retry", which, actor="alice", after=first.after)
    assert (first.done, second.done, second.after) == (2, 1, None)
    assert ids(queue.list(state=JobState.PENDING)) == ids(jobs)
    with pytest.raises(InvalidArgument, match="same action and filter"):
        queue.bulk("retry", JobFilter(), actor="alice", after=first.after)


def test_as_of_excludes_jobs_that_changed_after_a_dry_run(queue, clock):
    queue.enqueue_many(ACME, [JobSpec("embed")] * 3)
    failing, running = queue.lease_many(ACME, 2, worker_id="w")
    clock.advance(secs=1)
    as_of = queue.now_us()
    (shown,) = queue.bulk("cancel", JobFilter(state=JobState.PENDING, as_of=as_of), actor="alice", dry_run=True).first
    clock.advance(secs=1)
    queue.fail(failing, "boom")
    queue.progress(running, 0.5)
    queue.enqueue(ACME, "embed")
    assert found(queue, as_of=as_of) == ids([shown, running])
    assert ids(queue.bulk("cancel", JobFilter(state=JobState.PENDING, as_of=as_of), actor="alice").first) == ids(
        [shown]
    )


def test_long_errors_are_normalized_before_they_are_cut(queue):
    tail = " failed: " + "the upstream service refused the request; " * 8
    causes = {cause_of(failed(queue, f"row {number}{tail}")) for number in (7, 1234567)}
    assert causes == {f"row …{tail}"[:199] + "…"}


@pytest.mark.parametrize(
    ("call", "message"),
    [
        (lambda queue: queue.list(since=queue.now_us(), until=0), "since is later than until"),
        (lambda queue: queue.list(until=queue.now_us() // 1000), "too small for microseconds"),
        (lambda queue: queue.list(since=1.5), "since"),
        (lambda queue: queue.list(newest=True, ready=True), "ready cannot be combined"),
        (lambda queue: queue.list(newest=True, after=bytes(58)), "must be a JobRecord"),
        (lambda queue: queue.search(JobFilter(id_prefix="0193")), "8 to 32 hexadecimal digits"),
        (lambda queue: queue.search(JobFilter(id_prefix="0193xx00aa")), "8 to 32 hexadecimal digits"),
        (lambda queue: queue.search(JobFilter(worker="")), "worker is empty"),
        (lambda queue: queue.search(JobFilter(), after="f" * 48), "cursor"),
        (lambda queue: queue.search(JobFilter(), limit=1001), "limit"),
        (lambda queue: queue.search({"kinds": "embed"}), "must be a JobFilter"),
        (lambda queue: queue.get_by_idempotency_key(ACME, ""), "idempotency_key"),
    ],
)
def test_invalid_searches_are_rejected(queue, call, message):
    with pytest.raises(InvalidArgument, match=message):
        call(queue)


def test_cause_selects_only_its_own_group(queue):
    jobs = [failed(queue, f"KeyError: {key}") for key in ("'email'", "7")]
    assert found(queue, cause="KeyError: …") == []
    assert found(queue, cause=cause_of(jobs[1])) == ids(jobs[1:])


def test_get_by_idempotency_keys(queue):
    first, second = (queue.enqueue(ACME, "x", bytes(5000), idempotency_key=key).job_id for key in "aé")
    queue.enqueue(OTHER, "x", idempotency_key="b")
    queue.archive(ACME, [queue.cancel(ACME, first).job_id])
    found = queue.get_by_idempotency_keys(ACME, iter("ébaé"))
    assert [(job.job_id, job.payload) for job in found] == [(each, bytes(5000)) for each in (second, first, second)]
    assert queue.get_by_idempotency_keys(ACME, []) == queue.get_by_idempotency_keys(ACME, ["k" * 255] * 1000) == []
    for invalid in "a", [""], [1], ["a"] * 1001:
        with pytest.raises(InvalidArgument):
            queue.get_by_idempotency_keys(ACME, invalid)


def test_many_keys_take_one_call(queue, monkeypatch):
    if not queue._engine.capabilities.durable:  # in memory, each key is a cheap call
        return
    queue.enqueue(ACME, "x", idempotency_key="a")
    monkeypatch.setattr(queue._engine, "list_by_key", None)
    assert len(queue.get_by_idempotency_keys(ACME, ["a", "b"])) == 1
