"""complete_and_lease: both steps share one write, and a later error never hides a successful completion."""

from __future__ import annotations

import threading

import pytest

from telha_queue.errors import JobNotFound, LeaseConflict, StorageError, StoreClosed
from telha_queue.job import JobSpec, JobState, Lease
from telha_queue.queue import Queue
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
OTHER = Scope.named("other")


def test_completes_job_and_leases_next(queue, clock):
    jobs = queue.enqueue_many(ACME, [JobSpec("x", bytes([n])) for n in range(3)])
    queue.enqueue(OTHER, "x", priority=0)
    lease = queue.lease_next(ACME, worker_id="w")
    for job in jobs[1:]:
        clock.advance(secs=1)
        done, lease = lease, queue.complete_and_lease(lease, lease_ttl_secs=60)
        assert queue.get(ACME, done.job_id).state == JobState.COMPLETED
        assert (lease.job_id, lease.worker_id, lease.lease_generation) == (job.job_id, "w", 1)
        assert lease.lease_deadline == clock() + 60_000_000
        assert queue.get(ACME, lease.job_id).value == lease.value
    assert queue.complete_and_lease(lease) is None
    assert queue.counts(ACME)[JobState.COMPLETED] == 3
    assert queue.counts(OTHER)[JobState.PENDING] == 1


def test_stale_lease_does_not_lease_next_job(queue, assert_rejected):
    queue.enqueue_many(ACME, [JobSpec("lost"), JobSpec("held")])
    lost, active = queue.lease_many(ACME, 2, worker_id="w")
    queue.release(lost)
    queue.lease_next(ACME, worker_id="v")
    queue.enqueue(ACME, "next")
    with assert_rejected(queue, LeaseConflict):
        queue.complete_and_lease(lost)
    with assert_rejected(queue, JobNotFound):
        queue.complete_and_lease(Lease(OTHER, active.job_id, "w", 1))
    assert queue.lease_next(ACME, worker_id="w").kind == "next"


def test_complete_and_lease_filters_by_kind(queue):
    queue.enqueue_many(ACME, [JobSpec("a"), JobSpec("b"), JobSpec("a")])
    lease = queue.lease_next(ACME, worker_id="w")
    assert queue.complete_and_lease(lease, "a").kind == "a"
    assert queue.counts(ACME)[JobState.PENDING] == 1


def test_complete_and_lease_waits_for_next_job(engine):
    queue = Queue(engine)
    queue.enqueue(ACME, "x")
    lease = queue.lease_next(ACME, worker_id="w")
    timer = threading.Timer(0.05, lambda: queue.enqueue(ACME, "late"))
    timer.start()
    assert queue.complete_and_lease(lease, wait_secs=20).kind == "late"
    timer.join()
    assert queue.get(ACME, lease.job_id).state == JobState.COMPLETED


class FaultyEngine:
    """An engine proxy that injects a fault just before the named method is called."""

    def __init__(self, engine, call, fault):
        self._engine = engine
        self._call = call
        self._fault = fault

    def __getattr__(self, name):
        if name == self._call:
            self._fault()
        return getattr(self._engine, name)


def raise_storage_error():
    raise StorageError("no disk", outcome="unknown")


@pytest.mark.parametrize("fault", ["close", "break"])
@pytest.mark.parametrize("call", ["ready_ticket", "lease_next", "next_due_us", "wait_ready"])
def test_error_while_waiting_does_not_hide_completion(engines, engine, call, fault):
    queue = Queue(engine)
    queue.enqueue(ACME, "x")
    lease = queue.lease_next(ACME, worker_id="w")
    faulty = Queue(FaultyEngine(engine, call, engine.close if fault == "close" else raise_storage_error))
    assert faulty.complete_and_lease(lease, wait_secs=20) is None
    with pytest.raises(StorageError):  # the next call reports the error
        faulty.lease_next(ACME, worker_id="w", wait_secs=20)
    if engine.capabilities.durable:
        queue = Queue(engines.reopen(engine))
    if engine.capabilities.durable or fault == "break":
        assert queue.get(ACME, lease.job_id).state == JobState.COMPLETED


def test_error_before_completion_is_raised(engines, engine):
    queue = Queue(engine)
    queue.enqueue(ACME, "x")
    lease = queue.lease_next(ACME, worker_id="w")
    with pytest.raises(StoreClosed):
        Queue(FaultyEngine(engine, "complete_and_lease", engine.close)).complete_and_lease(lease, wait_secs=20)
    if engine.capabilities.durable:
        assert Queue(engines.reopen(engine)).get(ACME, lease.job_id).state == JobState.LEASED


def test_complete_and_lease_times_out(queue):
    queue.enqueue(ACME, "x")
    assert queue.complete_and_lease(queue.lease_next(ACME, worker_id="w"), wait_secs=0.01) is None


def test_concurrent_complete_and_lease_processes_each_job_once(engine):
    queue = Queue(engine)
    jobs = queue.enqueue_many(ACME, [JobSpec("x")] * 400)
    done: list[object] = []

    def work(name):
        lease = queue.lease_next(ACME, worker_id=name)
        while lease is not None:
            done.append(lease.job_id)
            lease = queue.complete_and_lease(lease)

    threads = [threading.Thread(target=work, args=(f"w{n}",)) for n in range(6)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert sorted(done) == sorted(job.job_id for job in jobs)
    assert queue.counts(ACME)[JobState.COMPLETED] == 400
