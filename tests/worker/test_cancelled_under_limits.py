"""The handler of a cancelled job keeps its slot under a `running` limit until it returns."""

from __future__ import annotations

import threading

import pytest

from telha_queue import JobState, Scope
from telha_queue.worker import task
from tests.polling import TIMEOUT_SECS

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


@pytest.mark.parametrize("timeout_secs", [None, 10], ids=["running", "timed out"])
def test_next_job_starts_when_the_cancelled_handler_returns(queue, clock, start_worker, wait_until, timeout_secs):
    jobs, finish = [], threading.Event()

    @task("step", timeout_secs=timeout_secs)
    def step(job):
        jobs.append(job)
        finish.wait(TIMEOUT_SECS)

    queue.set_limit("serial", running=1, ordered=True)
    first, second = (step.enqueue(queue, ACME) for _ in range(2))
    worker = start_worker(step, concurrency=2, lease_ttl_secs=90, reaper=False)
    try:
        (job,) = wait_until(lambda: jobs)
        if timeout_secs:
            clock.advance(secs=timeout_secs)
            assert job.lost.wait(TIMEOUT_SECS)
        assert queue.cancel(ACME, first.job_id).state == JobState.DEAD
        clock.advance(secs=45)
        wait_until(lambda: job.held.over == "lost" and job.lost)
        assert not worker.wait_idle(0.1)
        assert [wait.reason for wait in queue.why_waiting(second)] == ["running"]
    finally:
        finish.set()
    assert queue.wait(ACME, second.job_id, TIMEOUT_SECS).state == JobState.COMPLETED


def test_shutdown_keeps_the_slot_until_the_cancelled_handler_returns(queue, clock, start_worker, wait_until):
    jobs, finish = [], threading.Event()

    @task("step")
    def step(job):
        jobs.append(job)
        finish.wait(TIMEOUT_SECS)

    queue.set_limit("serial", running=1)
    first, second = (step.enqueue(queue, ACME) for _ in range(2))
    worker = start_worker(step, lease_ttl_secs=90, reaper=False)
    stopping = threading.Thread(target=worker.stop, args=(0,))
    try:
        (job,) = wait_until(lambda: jobs)
        queue.cancel(ACME, first.job_id)
        clock.advance(secs=45)
        assert job.lost.wait(TIMEOUT_SECS)
        stopping.start()
        wait_until(lambda: worker._limited.jobs)
        assert queue.lease_next(ACME, worker_id="other") is None
    finally:
        finish.set()
    stopping.join(TIMEOUT_SECS)
    assert queue.lease_next(ACME, worker_id="other").job_id == second.job_id
