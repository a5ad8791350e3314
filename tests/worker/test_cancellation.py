"""Cancelling a job while its handler is running."""

from __future__ import annotations

import asyncio
import threading

import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import LeaseConflict
from telha_queue.testing import run_due
from telha_queue.worker import Job, task

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


@pytest.mark.parametrize("is_async", [False, True])
def test_handler_sees_cancellation_at_next_heartbeat(queue, clock, start_worker, wait_until, caplog, is_async):
    started, observations = threading.Event(), []

    def plain(job: Job) -> None:
        started.set()
        observations.append((job.lost.wait(20), job.lost.reason))

    async def coroutine(job: Job) -> None:
        started.set()
        await asyncio.wait_for(job.lost, 20)
        observations.append((bool(job.lost), job.lost.reason))

    x = task("x")(coroutine if is_async else plain)
    job = x.enqueue(queue, ACME)
    worker = start_worker(x, lease_ttl_secs=60, reaper=False)
    started.wait(20)
    queue.cancel(ACME, job.job_id, "enough")
    clock.advance(secs=20)
    wait_until(lambda: worker.counters.total("cancelled") == 1)
    assert observations == [(True, "cancelled")]
    assert worker.counters.total("lost") == 0
    assert [record.getMessage() for record in caplog.records if record.levelname == "WARNING"] == [
        f"job {job.job_id} (x) was cancelled while it ran"
    ]
    assert queue.get(ACME, job.job_id).dead_reason == "cancelled"


def test_result_before_next_heartbeat_counts_as_cancelled(queue, start_worker, wait_until):
    started, proceed = threading.Event(), threading.Event()

    @task("x")
    def x(job: Job) -> None:
        started.set()
        proceed.wait(20)

    job = x.enqueue(queue, ACME)
    worker = start_worker(x)
    started.wait(20)
    queue.cancel(ACME, job.job_id)
    proceed.set()
    wait_until(lambda: worker.counters.total("cancelled") == 1)
    assert queue.get(ACME, job.job_id).state is JobState.DEAD
    assert worker.status()["kinds"]["x"]["cancelled"] == 1


def test_cancelled_then_retried_job_counts_as_cancelled(queue, clock, start_worker, wait_until):
    started, observations = threading.Event(), []

    @task("x")
    def x(job: Job) -> None:
        if started.is_set():
            return
        started.set()
        job.lost.wait(20)
        observations.append(job.lost.reason)

    job = x.enqueue(queue, ACME)
    worker = start_worker(x, lease_ttl_secs=60, reaper=False)
    started.wait(20)
    queue.cancel(ACME, job.job_id)
    queue.retry(ACME, job.job_id)
    wait_until(lambda: queue.get(ACME, job.job_id).state is JobState.COMPLETED)
    clock.advance(secs=20)
    wait_until(lambda: worker.counters.total("cancelled") == 1)
    assert observations == ["cancelled"]
    assert (worker.counters.total("completed"), worker.counters.total("lost")) == (1, 0)


def test_inline_handler_gets_lease_conflict_after_cancel(queue):
    @task("x")
    def x(job: Job) -> None:
        job.queue.cancel(job.scope, job.job_id, "by itself")
        with pytest.raises(LeaseConflict):
            job.checkpoint(b"half")

    x.enqueue(queue, ACME)
    [dead] = run_due(queue, [x])
    assert (dead.state, dead.dead_reason, dead.events[-1].detail) == (JobState.DEAD, "cancelled", "by itself")
