"""Shutdown and storage failures: no job is lost and no call blocks forever."""

from __future__ import annotations

import threading

import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import ConfigError, CorruptionError, JobError, StorageError, TooBusy
from telha_queue.worker import Job, task

ACME = Scope.named("acme")


@pytest.fixture
def blocking_task():
    """A task whose handler signals `started` and then blocks until `proceed` is set."""
    started, proceed = threading.Semaphore(0), threading.Event()

    @task("x", max_attempts=1)
    def hold(job: Job) -> None:
        started.release()
        proceed.wait(20)

    hold.started, hold.proceed = started, proceed
    yield hold
    proceed.set()


@pytest.mark.quick
def test_stop_releases_prefetched_and_unfinished_jobs(queue, start_worker, wait_until):
    proceed = threading.Event()
    started, lost = [], []

    @task("x", max_attempts=1)
    def hold(job: Job) -> None:
        started.append(job)
        proceed.wait(20)
        lost.append(job.lost.reason)

    jobs = [hold.enqueue(queue, ACME) for _ in range(6)]
    worker = start_worker(hold, concurrency=2, prefetch=2)
    wait_until(lambda: queue.counts()[JobState.LEASED] == 4 and len(started) == 2)
    assert worker.stop(grace_secs=0) is False
    after = [queue.get(ACME, job.job_id) for job in jobs]
    assert [(job.state, job.attempts, job.crashes) for job in after] == [(JobState.PENDING, 0, 0)] * 6
    assert sorted(job.lease_generation for job in after) == [0, 0, 1, 1, 1, 1]
    proceed.set()
    wait_until(lambda: lost == ["stopped", "stopped"])


@pytest.mark.quick
def test_stop_waits_for_handlers(queue, start_worker, wait_until):
    proceed = threading.Event()

    @task("x")
    def hold(job: Job) -> None:
        proceed.wait(20)

    job = hold.enqueue(queue, ACME)
    worker = start_worker(hold)
    wait_until(lambda: worker.status()["running"])
    stop_thread = threading.Thread(target=lambda: worker.stop(grace_secs=20))
    stop_thread.start()
    proceed.set()
    stop_thread.join()
    assert queue.get(ACME, job.job_id).state is JobState.COMPLETED


@pytest.mark.quick
def test_concurrent_stops_share_one_shutdown(queue, start_worker, blocking_task, run_concurrently):
    blocking_task.enqueue(queue, ACME)
    worker = start_worker(blocking_task, concurrency=1)
    blocking_task.started.acquire(timeout=20)

    def unblock() -> bool:
        blocking_task.proceed.set()
        return True

    assert run_concurrently(lambda: worker.stop(20), lambda: worker.stop(20), unblock) == [True] * 3
    assert worker.load()["general"].used == 0
    assert worker.stop() is True


def test_hurry_skips_grace_period(queue, start_worker, blocking_task):
    job = blocking_task.enqueue(queue, ACME)
    worker = start_worker(blocking_task, concurrency=1)
    blocking_task.started.acquire(timeout=20)
    worker.hurry()
    assert worker.stop(grace_secs=600) is False
    assert queue.get(ACME, job.job_id).state is JobState.PENDING


def test_stopped_worker_cannot_start(queue, blocking_task):
    from telha_queue.worker import Worker

    worker = Worker(queue, tasks=[blocking_task])
    assert worker.stop() is True
    with pytest.raises(ConfigError):
        worker.start()


class FailingOperation:
    """Wraps a batch operation so that it raises for leases matching `is_bad`, until `recovered` is set."""

    def __init__(self, operation, error, is_bad=lambda lease: True):
        self._operation, self._error, self._is_bad = operation, error, is_bad
        self.recovered = threading.Event()
        self.calls = 0

    def __call__(self, leases, *args, **kwargs):
        self.calls += 1
        if not self.recovered.is_set() and any(map(self._is_bad, leases)):
            raise self._error
        return self._operation(leases, *args, **kwargs)


@pytest.fixture
def quick():
    @task("x")
    def quick(job: Job) -> None: ...

    return quick


def test_outcome_write_is_retried_until_store_recovers(queue, start_worker, wait_until, quick, monkeypatch):
    failing = FailingOperation(queue.finish_many, StorageError("full", outcome="unknown"))
    monkeypatch.setattr(queue, "finish_many", failing)
    quick.enqueue(queue, ACME)
    worker = start_worker(quick)
    wait_until(lambda: failing.calls > 2)
    failing.recovered.set()
    assert worker.wait_idle()
    assert queue.counts()[JobState.COMPLETED] == 1


def test_corrupt_job_does_not_block_other_outcomes(queue, start_worker, wait_until, quick, monkeypatch):
    jobs = [quick.enqueue(queue, ACME) for _ in range(20)]
    bad = jobs[7].job_id
    failing = FailingOperation(queue.finish_many, CorruptionError("damaged"), lambda lease: lease.job_id == bad)
    monkeypatch.setattr(queue, "finish_many", failing)
    worker = start_worker(quick, prefetch=20)
    wait_until(lambda: worker.counters.total("completed") == 19)
    wait_until(lambda: worker.counters.total("unwritten") == 1)
    assert worker.stop() is False


def test_stop_returns_false_with_unwritten_outcomes(queue, start_worker, wait_until, quick, monkeypatch):
    failing = FailingOperation(queue.finish_many, StorageError("full"))
    monkeypatch.setattr(queue, "finish_many", failing)
    quick.enqueue(queue, ACME)
    worker = start_worker(quick)
    wait_until(lambda: failing.calls)
    worker.hurry()
    assert worker.stop(grace_secs=600) is False


@pytest.mark.parametrize("error", [StorageError("broken"), TooBusy("later"), JobError("unexpected")])
def test_lease_error_clears_readiness_until_recovery(queue, start_worker, wait_until, quick, monkeypatch, error):
    def fails(*args, **kwargs):
        raise error

    monkeypatch.setattr(queue, "lease_many", fails)
    worker = start_worker(quick)
    wait_until(lambda: worker.store_error is not None)
    assert not worker.is_ready
    assert worker.wait_idle(timeout_secs=0.2) is False
    monkeypatch.undo()
    wait_until(lambda: worker.is_ready)


def test_wait_idle_returns_false_after_queue_closes(queue, start_worker, wait_until, quick):
    worker = start_worker(quick, reaper=False)
    queue.close()
    wait_until(lambda: not worker._poller.is_alive)
    assert worker.wait_idle(timeout_secs=5) is False


def test_stop_does_not_wait_for_the_slots_of_unwritten_jobs(queue, start_worker, wait_until, quick, monkeypatch):
    monkeypatch.setattr(queue, "finish_many", FailingOperation(queue.finish_many, StorageError("full")))
    monkeypatch.setattr("telha_queue.worker.leasing.outcome_writer._OVERDUE_SECS", 3600)
    monkeypatch.setattr("telha_queue.worker.execution.stop_deadline.LOCAL_IDLE_SECS", 3600)
    queue.enqueue_many(ACME, [quick.spec()] * 10)
    worker = start_worker(quick, concurrency=1)
    wait_until(lambda: worker._slots.jobs_leased == 2 and worker._slots._finished)
    worker.hurry()
    assert worker.stop() is False
