"""Job results, stored inline in the record or in a separate row."""

from __future__ import annotations

import pytest

from telha_queue.errors import LeaseConflict, PayloadTooLarge, StoreClosed
from telha_queue.job import JobSpec, JobState
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
SIZES = [0, 1, 4096, 4097, 1024 * 1024]


@pytest.fixture
def lease(queue):
    """The first lease of a job."""
    queue.enqueue(ACME, "embed", b"payload")
    return queue.lease_next(ACME, worker_id="w")


@pytest.mark.parametrize("size", SIZES)
def test_result_round_trips(queue, lease, size):
    result = bytes(i % 251 for i in range(size))
    done = queue.complete(lease, result=result)
    for job in (done, queue.get(ACME, lease.job_id)):
        assert (job.state, job.result_bytes, job.result) == (JobState.COMPLETED, size, result)
        assert job.payload == b"payload"


def test_absent_result_is_none_and_takes_no_space(queue, lease):
    job = queue.complete(lease)
    assert (job.result, job.result_bytes) == (None, None)
    queue.enqueue(ACME, "embed", b"payload")
    other = queue.complete(queue.lease_next(ACME, worker_id="w"), result=b"")
    assert len(other.value) > len(job.value)


def test_large_result_is_stored_out_of_line(queue, lease):
    assert len(queue.complete(lease, result=bytes(5000)).value) < 1000


def test_leased_job_has_no_result(queue, lease):
    assert (lease.result, lease.result_bytes) == (None, None)
    assert queue.list(ACME, state=JobState.LEASED)[0].result is None


@pytest.mark.parametrize("result", [b"short", b"r" * 5000])
def test_rejected_completion_stores_no_result(queue, lease, assert_rejected, result):
    queue.release(lease)
    with assert_rejected(queue, LeaseConflict):
        queue.complete(lease, result=result)
    done = queue.complete(queue.lease_next(ACME, worker_id="w"))
    assert (done.result, queue.get(ACME, lease.job_id).result) == (None, None)


@pytest.mark.parametrize("result", [b"short", b"r" * 5000])
@pytest.mark.parametrize("state", [JobState.PENDING, JobState.DEAD])
def test_late_completion_stores_result(queue, clock, result, state):
    queue.enqueue(ACME, "embed", max_attempts=1 if state == JobState.DEAD else None)
    lease = queue.lease_next(ACME, worker_id="w")
    clock.set_us(lease.lease_deadline)
    queue.reap_expired()
    assert queue.get(ACME, lease.job_id).state == state
    assert queue.complete(lease, result=result, late="accept_if_unclaimed").result == result
    assert queue.get(ACME, lease.job_id).result == result


def test_mutable_result_is_copied(queue, lease):
    result = bytearray(b"before")
    done = queue.complete(lease, result=result)
    result[:] = b"behind"
    assert done.result == queue.get(ACME, lease.job_id).result == b"before"


@pytest.mark.parametrize("result", [b"short", b"r" * 5000])
def test_result_survives_restart(queue, reopen, lease, result):
    queue.complete(lease, result=result)
    assert reopen(queue).get(ACME, lease.job_id).result == result


def test_large_result_is_loaded_lazily(queue, lease):
    queue.complete(lease, result=b"r" * 5000)
    loaded, unloaded = queue.get(ACME, lease.job_id), queue.get(ACME, lease.job_id)
    assert loaded.result == b"r" * 5000
    queue.close()
    assert (loaded.result, unloaded.result_bytes) == (b"r" * 5000, 5000)
    with pytest.raises(StoreClosed):
        _ = unloaded.result


def test_result_is_limited_by_max_payload_bytes(make_queue, assert_rejected):
    queue = make_queue(max_payload_bytes=10)
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    with assert_rejected(queue, PayloadTooLarge) as caught:
        queue.complete(lease, result=b"r" * 11)
    assert (caught.value.size_bytes, caught.value.limit_bytes) == (11, 10)
    assert queue.complete(lease, result=b"r" * 10).result == b"r" * 10


def test_result_does_not_leak_to_other_jobs(queue):
    for _ in range(3):
        queue.enqueue(ACME, "embed")
    first, *rest = queue.lease_many(ACME, 3, worker_id="w")
    queue.complete(first, result=b"only this one")
    assert [job.result for job in queue.complete_many(rest)] == [None, None]


@pytest.mark.parametrize("result", [b"short", b"r" * 5000])
def test_transaction_and_chain_store_result(queue, lease, result):
    with queue.transaction() as tx:
        tx.complete(lease, result=result)
        tx.enqueue(ACME, "next")
    assert tx.jobs[0].result == queue.get(ACME, lease.job_id).result == result
    second = queue.lease_next(ACME, worker_id="w")
    assert queue.complete(second, result=result, then=[JobSpec("last")]).result == result
    assert queue.get(ACME, second.job_id).result == result


@pytest.mark.parametrize("result", [b"short", b"r" * 5000])
def test_rejected_transaction_leaves_results_unchanged(queue, lease, assert_rejected, result):
    queue.enqueue(ACME, "embed")
    other = queue.lease_next(ACME, worker_id="w")
    queue.complete(lease, result=result)
    with assert_rejected(queue, LeaseConflict), queue.transaction() as tx:
        tx.complete(other, result=b"t" * 5000)
        tx.complete(lease, result=b"t" * 5000)
    assert queue.get(ACME, lease.job_id).result == result
    assert queue.complete(other).result is None


def test_result_counts_toward_transaction_size(queue, lease):
    with queue.transaction() as tx:
        tx.enqueue_many(ACME, [JobSpec("embed", bytes(1024 * 1024))] * 15)
        tx.complete(lease, result=bytes(1024 * 1024))
        with pytest.raises(PayloadTooLarge):
            tx.complete(lease, result=b"r")
    assert tx.jobs[-1].result_bytes == 1024 * 1024
