"""Debounced unique keys: a burst of enqueues runs once, with the last payload, within the maximum wait."""

from __future__ import annotations

from itertools import product

import pytest

from telha_queue import Unique
from telha_queue.errors import BacklogFull, InvalidArgument, LeaseConflict, UniqueConflict
from telha_queue.job import JobSpec, JobState
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
SECOND = 1_000_000
LARGE = b"p" * 5000
KEY = Unique.debounce("doc 5", max_wait_secs=60)
MERGING = pytest.mark.parametrize(
    "unique", [KEY, Unique("doc 5", on_conflict="coalesce")], ids=["debounce", "coalesce"]
)


def debounce(queue, payload=b"", delay_secs=10, unique=KEY, **options):
    return queue.enqueue(ACME, "embed", payload, delay_secs=delay_secs, unique=unique, **options)


def lease(queue):
    return queue.lease_next(ACME, "embed", worker_id="w")


def test_burst_runs_once_with_last_payload(queue, clock):
    first = debounce(queue, b"1", headers={"a": "1"}, cost=5, priority=3)
    for payload in (b"2", b"3"):
        clock.advance(9)
        assert lease(queue) is None
        last = debounce(queue, payload, headers={"b": "2"}, cost=7, priority=9)
        assert (last.job_id, last.is_new, last.not_before) == (first.job_id, False, queue.now_us() + 10 * SECOND)
    clock.advance(9.999)
    assert lease(queue) is None
    clock.advance(0.001)
    job = lease(queue)
    assert (job.payload, dict(job.headers), job.cost, job.priority) == (b"3", {"b": "2"}, 7, 3)
    assert [event.transition for event in job.events] == ["enqueued", "coalesced", "coalesced", "leased"]
    assert [listed.job_id for listed in queue.list(ACME)] == [first.job_id]


def test_endless_burst_runs_after_maximum_wait(queue, clock):
    first = debounce(queue)
    for _ in range(7):
        clock.advance(8)
        assert lease(queue) is None
        last = debounce(queue)
    assert last.not_before == first.created_at + 60 * SECOND
    clock.advance(5)
    debounce(queue, b"overdue")
    assert lease(queue).payload == b"overdue"


def test_first_delay_is_capped_at_maximum_wait(queue):
    assert debounce(queue, delay_secs=3600).not_before == queue.now_us() + 60 * SECOND


def test_debounce_never_makes_job_due_earlier(queue):
    first = debounce(queue, delay_secs=30)
    assert [debounce(queue, delay_secs=secs).not_before for secs in (5, 0, None)] == [first.not_before] * 3


@pytest.mark.parametrize("has_limit", [False, True])
def test_ready_job_is_postponed_for_every_reader(queue, clock, has_limit):
    if has_limit:
        queue.set_limit("api", kinds="embed", running=5)
    queue.enqueue(ACME, "embed")
    queue.enqueue(ACME, "embed")
    job = debounce(queue, delay_secs=0)
    assert lease(queue)  # fills the caches of both scoped and unscoped leases
    assert queue.lease_next_any(worker_id="w")
    assert (queue.ready_count(ACME), queue.oldest_ready(ACME)) == (1, job.created_at)
    for _ in range(2):  # first a job that is due, then one that is delayed
        due_us = debounce(queue, b"last").not_before
        clock.advance(6)
    assert (lease(queue), queue.lease_next_any(worker_id="w")) == (None, None)
    assert (queue.ready_count(ACME), queue.oldest_ready(ACME)) == (0, None)
    assert queue.next_due(ACME, "embed", queue.ready_ticket(ACME)) == due_us
    clock.advance(4)
    assert (queue.ready_count(ACME), queue.oldest_ready(ACME)) == (1, due_us)
    assert lease(queue).payload == b"last"


@pytest.mark.parametrize("way", ["batch", "atomic batch", "transaction"])
def test_jobs_of_one_write_debounce_each_other(queue, clock, way):
    assert lease(queue) is None
    steps = (b"1", 0), (LARGE, 20), (b"3", 10)
    specs = [JobSpec("embed", payload, delay_secs=secs, unique=KEY, cost=secs) for payload, secs in steps]
    if way == "transaction":
        with queue.transaction() as tx:
            tx.enqueue_many(ACME, specs)
        jobs = tx.jobs
    else:
        jobs = queue.enqueue_many(ACME, specs, atomic=way == "atomic batch")
    assert [(job.job_id, job.is_new) for job in jobs] == [(jobs[0].job_id, n == 0) for n in range(3)]
    clock.advance(19)
    assert lease(queue) is None
    clock.advance(1)
    job = lease(queue)
    assert (job.payload, job.cost) == (b"3", 10)


def test_rejected_transaction_does_not_debounce(queue, assert_rejected):
    debounce(queue, LARGE)
    with assert_rejected(queue, UniqueConflict), queue.transaction() as tx:
        tx.enqueue(ACME, "embed", LARGE + b"2", delay_secs=20, unique=KEY)
        tx.enqueue(ACME, "another kind", unique=KEY)


def test_payloads_of_any_size_replace_each_other(queue, clock):
    for old, new in product((b"small", LARGE), repeat=2):
        debounce(queue, old)
        debounce(queue, new + b"!")
        clock.advance(10)
        job = lease(queue)
        assert (job.payload, job.payload_bytes) == (new + b"!", len(new) + 1)
        queue.complete(job)


def test_enqueue_during_run_adds_job_that_keeps_key_when_first_fails(queue, clock):
    debounce(queue, b"1", 0)
    running = lease(queue)
    second = debounce(queue, b"2")
    assert second.is_new
    queue.fail(running, "it broke", delay_secs=0)
    assert debounce(queue, b"3").job_id == second.job_id
    clock.advance(10)
    assert [job.payload for job in queue.lease_many(ACME, 5, worker_id="w")] == [b"3"]
    assert queue.find(running.job_id).replaced_by == second.job_id


def test_holder_in_backoff_takes_payload_and_loses_checkpoint(queue, clock):
    debounce(queue, b"1", 0)
    running = lease(queue)
    queue.checkpoint(running, b"page 7", durable=True)
    failed = queue.fail(running, "it broke", delay_secs=100)
    job = debounce(queue, b"2")
    assert (job.job_id, job.not_before, job.attempts) == (failed.job_id, failed.not_before, 1)
    clock.advance(100)
    job = lease(queue)
    assert (job.payload, job.durable_continuation) == (b"2", None)


@MERGING
def test_reaped_worker_cannot_complete_newer_payload(queue, clock, assert_rejected, unique):
    debounce(queue, b"1", 0, unique)
    stale = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=1)
    clock.advance(3600)
    assert queue.reap_expired().reclaimed == 1
    assert debounce(queue, b"2", 0, unique).job_id == stale.job_id
    with assert_rejected(queue, LeaseConflict):
        queue.complete(stale, late="accept_if_unclaimed")


def test_blocked_holder_is_postponed_and_stays_blocked(queue, clock):
    queue.enqueue(ACME, "parse")
    parse = queue.lease_next(ACME, worker_id="w")
    debounce(queue, depends_on=[parse])
    clock.advance(20)
    job = debounce(queue, b"2")
    assert (job.is_held, job.not_before) == (True, queue.now_us() + 10 * SECOND)
    queue.complete(parse)
    assert lease(queue) is None
    clock.advance(10)
    assert lease(queue).payload == b"2"


def test_holder_is_not_postponed_to_its_expiry(queue, clock):
    first = debounce(queue, expires_secs=15)
    clock.advance(5)
    assert debounce(queue, b"2").not_before == first.not_before
    clock.advance(5)
    assert lease(queue).payload == b"2"


@MERGING
def test_expired_holder_gives_way_to_new_job(queue, clock, unique):
    queue.set_limit("backlog", kinds="embed", waiting=1)
    first = debounce(queue, b"1", 10, unique, expires_secs=15)
    dependent = queue.enqueue(ACME, "index", depends_on=[first], dependency_policy="cancel")
    clock.advance(15)
    second = debounce(queue, b"2", 10, unique)
    assert second.is_new
    assert [queue.get(ACME, job.job_id).dead_reason for job in (first, dependent)] == ["expired", "dependency"]
    assert queue.reap_expired().expired == 0
    assert debounce(queue, b"3", 10, unique).job_id == second.job_id
    clock.advance(10)
    assert lease(queue).payload == b"3"


@pytest.mark.parametrize("old_cost", [50, 500], ids=["over the room", "oversized"])
def test_budget_sees_replaced_cost(queue, assert_wakes, old_cost):
    queue.set_limit("api", kinds="embed", cost_rate=(100, 60))
    queue.enqueue(ACME, "embed", cost=60)
    debounce(queue, delay_secs=0, cost=40)
    assert lease(queue).cost == 60
    debounce(queue, delay_secs=0, cost=old_cost)
    [job] = assert_wakes(ACME, "embed", lambda: debounce(queue, delay_secs=0, cost=30))
    assert job.cost == 30
    assert [usage.cost for usage in queue.limit_usage("api")] == [90]


def test_full_backlog_does_not_refuse_debounce(queue):
    queue.set_limit("backlog", kinds="embed", waiting=1)
    debounce(queue)
    with pytest.raises(BacklogFull):
        queue.enqueue(ACME, "embed")
    assert debounce(queue, b"2").payload == b"2"


def test_leased_holder_that_keeps_its_key_is_a_conflict(queue, assert_rejected):
    unique = Unique("doc 5", "done", "debounce", 60)
    debounce(queue, b"1", 0, unique)
    lease(queue)
    with assert_rejected(queue, UniqueConflict) as caught:
        debounce(queue, b"2", 10, unique)
    assert caught.value.state == JobState.LEASED


def test_postponement_survives_reopening(queue, clock, reopen):
    first = debounce(queue, delay_secs=0)
    debounce(queue, b"2", 50)
    clock.advance(49)
    queue = reopen(queue)
    assert lease(queue) is None
    assert debounce(queue, b"3", 50).not_before == first.created_at + 60 * SECOND


def test_last_payload_of_each_producer_races_with_leases_and_is_never_lost(queue, run_concurrently):
    seen = set()

    def drain():
        for job in queue.lease_many(ACME, 10, worker_id="w"):
            seen.add((job.unique_key, job.payload))
            queue.complete(job)

    def produce(key):
        for n in range(20):
            debounce(queue, b"%d" % n, 0, Unique.debounce(key, 60))

    run_concurrently(lambda: produce("a"), lambda: produce("b"), lambda: [drain() for _ in range(20)])
    drain()
    assert {("a", b"19"), ("b", b"19")} <= seen
    assert {job.state for job in queue.list(ACME)} == {JobState.COMPLETED}


def test_invalid_debounce_is_rejected(queue, assert_rejected):
    in_ten_secs = queue.now_us() + 10_000_000
    cases = [
        (Unique("k", on_conflict="debounce"), {}, "requires max_wait_secs"),
        (Unique("k", on_conflict="coalesce", max_wait_secs=5), {}, "applies only to on_conflict='debounce'"),
        (Unique.debounce("k", 0), {}, "max_wait_secs must be greater than 0"),
        *[(Unique.debounce("k", secs), {}, "max_wait_secs must be from 0") for secs in (-1, 1e12, float("nan"))],
        *[(Unique.debounce("k", secs), {}, "max_wait_secs must be a number") for secs in ("5", True)],
        *[
            (KEY, due | expiry, "would expire before it is due")
            for due in ({}, {"delay_secs": None, "not_before": in_ten_secs})
            for expiry in ({"expires_secs": 10}, {"expires_at": in_ten_secs})
        ],
    ]
    for unique, options, message in cases:
        with assert_rejected(queue, InvalidArgument, case=message) as caught:
            debounce(queue, unique=unique, **options)
        assert message in str(caught.value)
