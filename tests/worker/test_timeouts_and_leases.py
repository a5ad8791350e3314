"""Handler timeouts, lease renewal and lease loss."""

from __future__ import annotations

import threading

import pytest

from telha_queue import JobState, Lease, Scope
from telha_queue.worker import Job, task

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


def test_hung_thread_is_abandoned_on_timeout(queue, clock, start_worker, wait_until):
    started, proceed = threading.Event(), threading.Event()

    @task("hang", timeout_secs=5, max_attempts=2)
    def hang(job: Job) -> None:
        started.set()
        proceed.wait(20)

    @task("quick")
    def quick(job: Job) -> None: ...

    hung = hang.enqueue(queue, ACME)
    worker = start_worker(hang, quick, concurrency=1)
    wait_until(lambda: queue.get(ACME, hung.job_id).state is JobState.LEASED and worker.load()["general"].used)
    assert started.wait(20)
    clock.advance(secs=5)
    wait_until(lambda: queue.get(ACME, hung.job_id).state is JobState.PENDING)
    after = queue.get(ACME, hung.job_id)
    assert (after.attempts, after.crashes, after.events[-1].transition) == (1, 0, "failed")
    assert after.events[-1].detail == "timeout: the handler ran longer than 5 s"
    wait_until(lambda: worker.abandoned == 1)
    next_job = quick.enqueue(queue, ACME)
    wait_until(lambda: queue.get(ACME, next_job.job_id).state is JobState.COMPLETED)
    assert worker.counters.total("timeout") == 1
    proceed.set()
    wait_until(lambda: worker.abandoned == 0)
    assert queue.get(ACME, hung.job_id).state is JobState.PENDING


@pytest.mark.parametrize(("retries", "state", "reason"), [(True, "pending", None), (False, "dead", "timeout")])
def test_coroutine_is_cancelled_on_timeout(queue, clock, start_worker, wait_until, retries, state, reason):
    import anyio

    started, reasons = threading.Event(), []

    @task("hang", timeout_secs=5, retries_timeout=retries)
    async def hang(job: Job) -> None:
        started.set()
        try:
            await anyio.sleep_forever()
        finally:
            reasons.append(job.lost.reason)

    job = hang.enqueue(queue, ACME)
    worker = start_worker(hang)
    started.wait(20)
    clock.advance(secs=5)
    wait_until(lambda: reasons)
    wait_until(lambda: str(queue.get(ACME, job.job_id).state) == state)
    assert reasons == ["timeout"]
    assert queue.get(ACME, job.job_id).dead_reason == reason
    wait_until(lambda: worker.load()["general"].used == 0)


def test_progress_timeout_fires_only_without_progress(queue, clock, start_worker, wait_until):
    steps, proceed = [], threading.Semaphore(0)

    @task("slow", progress_secs=5)
    def slow(job: Job) -> None:
        while proceed.acquire(timeout=20) and not job.lost:
            job.progress()
            steps.append(job.lost.reason)

    job = slow.enqueue(queue, ACME)
    worker = start_worker(slow)
    wait_until(lambda: worker.status()["running"])
    for step in (1, 2, 3):
        proceed.release()
        wait_until(lambda step=step: len(steps) == step)
        clock.advance(secs=4)
    assert queue.get(ACME, job.job_id).state is JobState.LEASED
    clock.advance(secs=1)
    wait_until(lambda: queue.get(ACME, job.job_id).attempts == 1)
    assert queue.get(ACME, job.job_id).events[-1].detail == "timeout: the handler made no progress for 5 s"
    proceed.release()


@pytest.mark.parametrize("cause", ["reaped", "completed by operator"])
def test_lost_lease_notifies_handler_and_logs_one_rejection(queue, clock, start_worker, wait_until, caplog, cause):
    observations, proceed = [], threading.Event()

    @task("x")
    def x(job: Job) -> None:
        if cause == "reaped":  # the keeper does not report a completed job as lost
            observations.extend((job.lost.wait(20), job.lost.reason))
        proceed.wait(20)

    job = x.enqueue(queue, ACME)
    # With concurrency=1 the worker cannot lease the job a second time.
    worker = start_worker(x, lease_ttl_secs=60, reaper=False, concurrency=1)
    wait_until(lambda: worker.status()["running"])
    lease = queue.get(ACME, job.job_id)
    if cause == "reaped":
        queue.release(lease)  # simulates the reaper
        [other] = queue.lease_many(ACME, 1, worker_id="other")
        assert other.job_id == job.job_id
    else:
        queue.complete(Lease(ACME, lease.job_id, lease.worker_id, lease.lease_generation))
    clock.advance(secs=20)
    if cause == "reaped":
        wait_until(lambda: observations == [True, "lost"])
    proceed.set()
    wait_until(lambda: worker.counters.total("lost") == 1)
    assert [record.levelname for record in caplog.records if "rejected" in record.message] == ["WARNING"]
    assert queue.get(ACME, job.job_id).state is (JobState.LEASED if cause == "reaped" else JobState.COMPLETED)


def test_lost_wait_does_not_leak_waiters(queue, start_worker):
    waiter_counts = []

    @task("x")
    def x(job: Job) -> None:
        for _ in range(100):
            job.lost.wait(0)
        waiter_counts.append(len(job.lost._waiters))

    x.enqueue(queue, ACME)
    assert start_worker(x).wait_idle()
    assert waiter_counts == [0]


def test_lost_is_awaitable(queue, clock, start_worker, wait_until):
    observations = []

    @task("x")
    async def x(job: Job) -> None:
        await job.lost
        observations.append(job.lost.reason)

    x.enqueue(queue, ACME)
    worker = start_worker(x, lease_ttl_secs=60, reaper=False)
    wait_until(lambda: worker.status()["running"])
    [lease] = queue.list(state=JobState.LEASED)
    queue.release(lease, delay_secs=3600)
    clock.advance(secs=20)
    wait_until(lambda: observations == ["lost"])


def test_lease_is_renewed_while_handler_runs(queue, clock, start_worker, wait_until):
    proceed = threading.Event()

    @task("x")
    def x(job: Job) -> None:
        proceed.wait(20)

    job = x.enqueue(queue, ACME)
    worker = start_worker(x, lease_ttl_secs=60)
    wait_until(lambda: worker.status()["running"])
    for _ in range(10):
        before = queue.get(ACME, job.job_id).lease_deadline
        clock.advance(secs=30)
        wait_until(lambda before=before: queue.get(ACME, job.job_id).lease_deadline > before)
    queue.reap_expired()
    proceed.set()
    wait_until(lambda: queue.get(ACME, job.job_id).state is JobState.COMPLETED)
    assert queue.get(ACME, job.job_id).lease_generation == 1


@pytest.mark.parametrize(("late", "state"), [("refuse", "pending"), ("accept_if_unclaimed", "completed")])
def test_late_policy_decides_result_after_reap(queue, clock, start_worker, wait_until, late, state):
    started, proceed = threading.Event(), threading.Event()

    @task("x")
    def x(job: Job) -> None:
        started.set()
        proceed.wait(20)

    job = x.enqueue(queue, ACME)
    worker = start_worker(x, reaper=False, late=late)
    started.wait(20)
    worker._keeper.close()  # stops renewals, as if the machine were suspended
    clock.advance(secs=300)
    assert queue.reap_expired().reclaimed == 1
    proceed.set()
    wait_until(lambda: worker.counters.total("lost") + worker.counters.total("completed") == 1)
    assert str(queue.get(ACME, job.job_id).state) == state
