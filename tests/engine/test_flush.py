"""flush() and reopen() are invisible to callers, including concurrent ones."""

from __future__ import annotations

import threading

import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import StoreClosed
from tests.selection import scaled

ACME = Scope.named("acme")
REOPEN_COUNT = scaled(20)


@pytest.mark.quick
def test_flush_and_reopen_change_nothing(queue, rows):
    job = queue.enqueue(ACME, "x", b"p" * 5000)
    lease = queue.lease_next(ACME, worker_id="w")
    before = rows(queue)
    queue.flush()
    queue.reopen()
    assert rows(queue) == before
    assert queue.recovered is None
    assert queue.failure is None
    assert lease.payload == job.payload
    assert queue.complete(lease).state is JobState.COMPLETED


@pytest.mark.quick
def test_reopen_preserves_leases_and_queue_order(queue):
    first, second = (queue.enqueue(ACME, "x") for _ in range(2))
    queue.lease_next(ACME, worker_id="w")
    queue.reopen()
    assert queue.lease_next(ACME, worker_id="w").job_id == second.job_id
    assert queue.lease_next(ACME, worker_id="w") is None
    assert queue.get(ACME, first.job_id).state is JobState.LEASED


@pytest.mark.quick
def test_closed_queue_rejects_flush_and_reopen(queue):
    queue.close()
    for call in (queue.flush, queue.reopen):
        with pytest.raises(StoreClosed):
            call()


def test_reopen_is_transparent_to_concurrent_threads(queue, run_concurrently):
    enqueued: list[object] = []
    done: list[object] = []
    reopens_done, producer_done = threading.Event(), threading.Event()

    def produce() -> None:
        while not reopens_done.is_set():
            key = str(len(enqueued))
            enqueued.append(queue.enqueue(ACME, "x", idempotency_key=key).job_id)
            queue.enqueue(ACME, "x", idempotency_key=key)
        producer_done.set()

    def work() -> None:
        while not producer_done.is_set() or len(done) < len(enqueued):
            lease = queue.lease_next(ACME, worker_id=threading.current_thread().name, wait_secs=0.05)
            if lease is not None:
                queue.complete(lease)
                done.append(lease.job_id)

    def reopen_repeatedly() -> None:
        for _ in range(REOPEN_COUNT):
            producer_done.wait(0.02)
            queue.reopen()
            queue.flush()
            assert queue.counts()[JobState.DEAD] == 0
        reopens_done.set()

    run_concurrently(produce, work, work, work, reopen_repeatedly)
    assert len(set(done)) == len(done) == len(enqueued)
    assert queue.counts()[JobState.COMPLETED] == len(enqueued)
