"""Lease order: the next job is the first ready, matching job in key order (priority, then age)."""

from __future__ import annotations

import random
from uuid import UUID

import pytest

from telha_queue.engines.interface import NewJob
from telha_queue.job import Exact, JobSpec, JobState
from telha_queue.scope import Scope

ACME = Scope.named("acme")
OTHER = Scope.named("other")


def lease_all(queue, scope=ACME, kinds=None):
    leased = []
    while job := queue.lease_next(scope, kinds, worker_id="w"):
        leased.append(job.job_id)
    return leased


def ids(jobs):
    return [job.job_id for job in jobs]


@pytest.mark.quick
def test_empty_queue_leases_nothing(queue):
    assert queue.lease_next(ACME, worker_id="w") is None
    assert queue.lease_next_any(worker_id="w") is None
    assert queue.lease_many(ACME, 10, worker_id="w") == []


@pytest.mark.quick
def test_lease_sets_worker_generation_and_deadline(queue, clock):
    job = queue.enqueue(ACME, "embed", b"x")
    clock.advance(secs=1)
    lease = queue.lease_next(ACME, worker_id="w1", lease_ttl_secs=60)
    assert lease.job_id == job.job_id
    assert (lease.state, lease.worker_id, lease.lease_generation) == (JobState.LEASED, "w1", 1)
    assert lease.lease_deadline == clock() + 60_000_000
    assert (lease.attempts, lease.priority, lease.created_at) == (0, job.priority, job.created_at)
    assert [event[:3] for event in lease.events][1:] == [(clock(), "leased", "w1")]
    assert queue.get(ACME, job.job_id).value == lease.value


@pytest.mark.quick
def test_lease_ttl_defaults_to_config(make_queue, clock):
    queue = make_queue(lease_ttl_secs=0.25)
    queue.enqueue(ACME, "embed")
    assert queue.lease_next(ACME, worker_id="w").lease_deadline == clock() + 250_000


@pytest.mark.quick
def test_equal_priority_is_fifo(queue, clock):
    jobs = []
    for step in (3, 1, 4, 1, 5, 9, 2, 6):
        clock.advance_us(step)
        jobs.append(queue.enqueue(ACME, "embed"))
    assert lease_all(queue) == ids(jobs)


def test_jobs_enqueued_in_same_microsecond_are_fifo(queue):
    jobs = [queue.enqueue(ACME, "embed") for _ in range(500)]
    jobs += queue.enqueue_many(ACME, [JobSpec("embed")] * 500)
    assert lease_all(queue) == ids(jobs)


@pytest.mark.quick
def test_lower_priority_number_is_leased_first(queue):
    jobs = {priority: queue.enqueue(ACME, "embed", priority=priority) for priority in (128, 255, 0, 1, 254)}
    assert lease_all(queue) == [jobs[priority].job_id for priority in (0, 1, 128, 254, 255)]


@pytest.mark.quick
def test_urgent_job_overtakes_older_jobs(queue):
    first, second = queue.enqueue_many(ACME, [JobSpec("embed"), JobSpec("embed")])
    assert queue.lease_next(ACME, worker_id="w").job_id == first.job_id
    urgent = queue.enqueue(ACME, "embed", priority=0)
    assert lease_all(queue) == ids([urgent, second])


@pytest.mark.quick
def test_delayed_job_is_skipped_until_due(queue, clock):
    delayed = queue.enqueue(ACME, "embed", priority=0, delay_secs=10)
    due = queue.enqueue(ACME, "embed")
    assert lease_all(queue) == [due.job_id]
    clock.advance_us(9_999_999)
    assert lease_all(queue) == []
    clock.advance_us(1)
    assert lease_all(queue) == [delayed.job_id]


@pytest.mark.quick
def test_job_regains_its_position_after_backoff(queue, clock):
    old = queue.enqueue(ACME, "embed")
    queue.fail(queue.lease_next(ACME, worker_id="w"), "later")
    new = queue.enqueue(ACME, "embed")
    clock.advance(secs=10)
    assert lease_all(queue) == ids([old, new])


@pytest.mark.quick
def test_delayed_jobs_do_not_block_ready_job(queue, clock):
    queue.enqueue_many(ACME, [JobSpec("embed", priority=0, delay_secs=3600)] * 1000)
    due = queue.enqueue(ACME, "embed", priority=255)
    assert lease_all(queue) == [due.job_id]
    clock.advance(secs=3600)
    assert len(lease_all(queue)) == 1000


@pytest.mark.quick
def test_kind_filter_is_prefix_unless_exact(queue):
    kinds = ("embed", "embedding:x", "ingest:pdf", "ingest")
    jobs = {kind: queue.enqueue(ACME, kind).job_id for kind in kinds}
    assert queue.lease_next(ACME, Exact("embe"), worker_id="w") is None
    assert queue.lease_next(ACME, Exact("embedding"), worker_id="w") is None
    assert lease_all(queue, kinds=Exact("ingest")) == [jobs["ingest"]]
    assert lease_all(queue, kinds="embed") == [jobs["embed"], jobs["embedding:x"]]
    assert lease_all(queue, kinds=["nothing", "ingest:"]) == [jobs["ingest:pdf"]]


@pytest.mark.quick
def test_multi_kind_filter_preserves_order(queue):
    jobs = [queue.enqueue(ACME, kind) for kind in ("b:1", "a", "c", "b:2", "a")]
    assert lease_all(queue, kinds=["b:", Exact("a")]) == ids([jobs[0], jobs[1], jobs[3], jobs[4]])
    assert lease_all(queue) == ids([jobs[2]])


def test_alternating_filters_miss_no_job(queue):
    kinds = [f"kind:{index % 3}" for index in range(90)]
    jobs = queue.enqueue_many(ACME, [JobSpec(kind) for kind in kinds])
    for i in range(30):
        for kind in (2, 0, 1):
            lease = queue.lease_next(ACME, Exact(f"kind:{kind}"), worker_id="w")
            assert lease.job_id == jobs[i * 3 + kind].job_id
    assert queue.lease_next(ACME, worker_id="w") is None


@pytest.mark.quick
def test_lease_is_confined_to_scope(queue):
    neighbour = Scope.tenant(ACME.tenant_id, UUID(int=ACME.space_id.int + 1))
    for scope in (OTHER, neighbour, Scope.SYSTEM):
        queue.enqueue(scope, "embed")
    assert queue.lease_next(ACME, worker_id="w") is None
    assert queue.lease_next(neighbour, worker_id="w").scope == neighbour


@pytest.mark.quick
def test_lease_works_in_highest_scope_key(queue):
    last = Scope(b"\xff" * 32)
    job = queue.enqueue(last, "embed", priority=255)
    assert lease_all(queue, last) == [job.job_id]
    assert queue.counts(last)[JobState.LEASED] == 1


@pytest.mark.quick
def test_lease_next_any_orders_by_priority_then_age(queue):
    jobs = {
        "late": queue.enqueue(Scope.SYSTEM, "embed", priority=9),
        "second": queue.enqueue(OTHER, "embed", priority=5),
        "third": queue.enqueue(ACME, "embed", priority=5),
        "first": queue.enqueue(ACME, "embed", priority=1),
    }
    leased = []
    while job := queue.lease_next_any(worker_id="w"):
        leased.append((job.scope, job.job_id))
    order = [jobs[name] for name in ("first", "second", "third", "late")]
    assert leased == [(job.scope, job.job_id) for job in order]


@pytest.mark.quick
def test_lease_next_any_respects_delays_and_kinds(queue, clock):
    delayed = queue.enqueue(ACME, "embed", priority=0, delay_secs=5)
    queue.enqueue(OTHER, "ingest", priority=1)
    due = queue.enqueue(Scope.SYSTEM, "embed", priority=200)
    assert queue.lease_next_any("embed", worker_id="w").job_id == due.job_id
    assert queue.lease_next_any("embed", worker_id="w") is None
    clock.advance(secs=5)
    assert queue.lease_next_any("embed", worker_id="w").job_id == delayed.job_id


def reference_scan(queue, scope, kind, now_us):
    """Reference definition of lease order: the first pending job, in key order, that is due and matches the kind."""
    for job in queue.list(scope, state=JobState.PENDING, limit=1000):
        if (job.not_before is None or job.not_before <= now_us) and job.kind.startswith(kind):
            return job.job_id
    return None


@pytest.mark.quick
@pytest.mark.parametrize("seed", range(4))
def test_lease_order_matches_reference_scan(queue, clock, seed):
    rng = random.Random(seed)
    leases = []
    for _ in range(300):
        clock.advance_us(rng.choice((0, 0, 1, 1_000_000, 5_000_000)))
        action = rng.random()
        if action < 0.4:
            delay_secs = rng.choice((None, None, 1, 5, 30))
            kind = rng.choice("ab")
            queue.enqueue(ACME, kind, priority=rng.randrange(3), delay_secs=delay_secs)
        elif action < 0.75:
            kind = rng.choice("ab")
            expected = reference_scan(queue, ACME, kind, clock())
            lease = queue.lease_next(ACME, kind, worker_id="w", lease_ttl_secs=20)
            assert (lease and lease.job_id) == expected
            leases += [lease] if lease else []
        elif leases:
            lease = leases.pop(rng.randrange(len(leases)))
            if queue.get(ACME, lease.job_id).lease_generation == lease.lease_generation:
                rng.choice((queue.release, lambda job: queue.fail(job, "again")))(lease)
        if action > 0.97:
            leases = [job for job in leases if job.lease_deadline > clock()]
            queue.reap_expired()


@pytest.mark.quick
def test_enqueue_and_lease_through_engine_interface(engine):
    engine.enqueue(ACME.key, NewJob("embed", b"", 128, None, None, None), 5)
    lease = engine.lease_next(ACME.key, (("emb", False), ("other", True)), "w", 10, 6)
    assert (lease.created_at, lease.lease_deadline) == (5, 16)
