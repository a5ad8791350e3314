"""Idempotency keys: the same key in the same scope is the same job, for as long as that job exists."""

from __future__ import annotations

import pytest

from telha_queue.errors import IdempotencyConflict
from telha_queue.job import JobSpec, JobState
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
OTHER = Scope.named("other")


def test_duplicate_key_returns_existing_job(queue, rows):
    job = queue.enqueue(ACME, "embed", b"first", idempotency_key="file:1")
    before = rows(queue)
    again = queue.enqueue(ACME, "embed", b"first", priority=1, headers={"a": "b"}, idempotency_key="file:1")
    assert (again.job_id, again.key, again.value) == (job.job_id, job.key, job.value)
    assert again.payload == b"first"
    assert rows(queue) == before
    assert (job.is_new, again.is_new) == (True, False)


LARGE = b"p" * 5000


@pytest.mark.parametrize(
    ("kind", "payload", "other_kind", "other_payload"),
    [
        ("embed", b"first", "embed", b"second"),
        ("embed", b"first", "other", b"first"),
        ("embed", b"", "embed", b"x"),
        ("embed", LARGE, "embed", b"short"),
        ("embed", b"short", "embed", LARGE),
        ("embed", LARGE, "embed", LARGE[:-1] + b"q"),
    ],
)
def test_duplicate_key_with_different_kind_or_payload_conflicts(
    queue, assert_rejected, kind, payload, other_kind, other_payload
):
    job = queue.enqueue(ACME, kind, payload, idempotency_key="one")
    with assert_rejected(queue, IdempotencyConflict) as conflict:
        queue.enqueue(ACME, other_kind, other_payload, idempotency_key="one")
    assert conflict.value.job_id == job.job_id
    with assert_rejected(queue, IdempotencyConflict), queue.transaction() as tx:
        tx.enqueue(ACME, "new")
        tx.enqueue(ACME, other_kind, other_payload, idempotency_key="one")
    assert queue.enqueue(ACME, kind, payload, idempotency_key="one") == job
    assert queue.enqueue(OTHER, other_kind, other_payload, idempotency_key="one").is_new


def test_idempotency_conflict_in_batch_fails_only_that_job(queue, assert_rejected):
    existing = queue.enqueue(ACME, "embed", b"1", idempotency_key="taken")
    specs = [
        JobSpec("embed", b"2", idempotency_key="taken"),
        JobSpec("embed", b"1", idempotency_key="taken"),
        JobSpec("embed", b"1", idempotency_key="new"),
        JobSpec("embed", b"2", idempotency_key="new"),
        JobSpec("embed", b"1", idempotency_key="new"),
    ]
    for cut in (1, 4):
        with assert_rejected(queue, IdempotencyConflict):
            queue.enqueue_many(ACME, specs[cut - 1 :], atomic=True)
    rejection, same, new, other, again = queue.enqueue_many(ACME, specs, atomic=False)
    assert (same, again) == (existing, new)
    assert [type(rejection), type(other)] == [IdempotencyConflict] * 2
    assert [rejection.job_id, other.job_id] == [existing.job_id, new.job_id]
    assert [job.is_new for job in (same, new, again)] == [False, True, False]
    assert queue.counts(ACME)[JobState.PENDING] == 2


def test_is_new_is_set_only_by_call_that_stored_job(queue):
    job = queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    [successor] = queue.enqueue_chained(lease, [JobSpec("next")])
    records = [queue.get(ACME, job.job_id), lease, *queue.list(), queue.lease_next(ACME, worker_id="w")]
    assert [record.is_new for record in (job, successor)] == [True, True]
    assert not any(record.is_new for record in records)


def test_key_is_reusable_after_idempotency_secs(make_queue, clock):
    queue = make_queue(idempotency_secs=60)
    job = queue.enqueue(ACME, "embed", b"1", idempotency_key="one")
    clock.advance(secs=59)
    assert queue.enqueue(ACME, "embed", b"1", idempotency_key="one") == job
    with pytest.raises(IdempotencyConflict):
        queue.enqueue(ACME, "embed", b"2", idempotency_key="one")
    clock.advance(secs=1)
    later = queue.enqueue(ACME, "embed", b"2", idempotency_key="one")
    assert later.is_new
    assert queue.enqueue(ACME, "embed", b"2", idempotency_key="one") == later
    assert queue.get(ACME, job.job_id) == job
    assert queue.fsck().found == {}


def test_jobs_without_key_are_not_deduplicated(queue):
    assert queue.enqueue(ACME, "embed", b"x").job_id != queue.enqueue(ACME, "embed", b"x").job_id


def test_scopes_do_not_share_keys(queue):
    jobs = [queue.enqueue(scope, "embed", idempotency_key="one") for scope in (ACME, OTHER, Scope.SYSTEM)]
    assert len({job.job_id for job in jobs}) == 3


def test_similar_keys_are_distinct(queue):
    keys = ("a", "aa", "a b", "A", "ä")
    assert len({queue.enqueue(ACME, "embed", idempotency_key=key).job_id for key in keys}) == 5


@pytest.mark.parametrize("state", [JobState.LEASED, JobState.COMPLETED, JobState.DEAD])
def test_idempotency_key_applies_in_every_state(queue, state):
    job = queue.enqueue(ACME, "embed", b"p" * 5000, idempotency_key="one")
    lease = queue.lease_next(ACME, worker_id="w")
    if state == JobState.COMPLETED:
        queue.complete(lease)
    elif state == JobState.DEAD:
        queue.fail(lease, "error", retryable=False)
    again = queue.enqueue(ACME, "embed", b"p" * 5000, idempotency_key="one")
    assert (again.job_id, again.state, again.payload) == (job.job_id, state, b"p" * 5000)
    assert sum(queue.counts().values()) == 1


def test_batch_with_duplicate_key_stores_other_jobs(queue):
    existing = queue.enqueue(ACME, "embed", idempotency_key="17")
    jobs = queue.enqueue_many(ACME, [JobSpec("embed", idempotency_key=str(n)) for n in range(100)])
    assert jobs[17].job_id == existing.job_id
    assert [job.idempotency_key for job in jobs] == [str(n) for n in range(100)]
    assert queue.counts(ACME)[JobState.PENDING] == 100
    created = [job.created_at for job in jobs if job.job_id != existing.job_id]
    assert created == sorted(created)


def test_key_repeated_in_batch_returns_first_job(queue):
    jobs = queue.enqueue_many(ACME, [JobSpec("embed", b"1", priority=n, idempotency_key="one") for n in (1, 2)])
    assert jobs[0] == jobs[1]
    assert [job.is_new for job in jobs] == [True, False]
    assert queue.counts(ACME)[JobState.PENDING] == 1


def test_concurrent_enqueues_with_same_key_create_one_job(queue, run_concurrently):
    for i in range(20):
        jobs = run_concurrently(*[lambda key=f"key {i}": queue.enqueue(ACME, "embed", idempotency_key=key)] * 8)
        assert len({job.job_id for job in jobs}) == 1
    assert queue.counts(ACME)[JobState.PENDING] == 20


def test_concurrent_batches_store_each_key_once(queue, run_concurrently):
    specs = [JobSpec("embed", idempotency_key=str(n)) for n in range(200)]
    batches = run_concurrently(*[lambda: queue.enqueue_many(ACME, specs)] * 4)
    assert len({tuple(job.job_id for job in batch) for batch in batches}) == 1
    assert queue.counts(ACME)[JobState.PENDING] == 200


def test_idempotency_key_survives_restart(queue, reopen):
    job = queue.enqueue(ACME, "embed", idempotency_key="one")
    queue = reopen(queue)
    assert queue.enqueue(ACME, "embed", idempotency_key="one").job_id == job.job_id
