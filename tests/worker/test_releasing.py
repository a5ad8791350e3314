"""Job.releasing: releasing a job atomically with application data and follow-up jobs."""

from __future__ import annotations

import asyncio
import logging
import threading

import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import BacklogFull
from telha_queue.testing import run_due
from telha_queue.worker import Job, task
from tests.polling import TIMEOUT_SECS

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


def suspend(job: Job, delay_secs: float = 60) -> None:
    with job.releasing(delay_secs=delay_secs) as tx:
        tx.put("steps", b"key", b"waiting")


def transitions(queue, job):
    return [event.transition for event in queue.find(job.job_id).events if event.transition != "extended"]


def endings(worker):
    return {name: count for name, count in worker.counters.kinds["flow"].endings.items() if count}


def warnings(caplog):
    return [record.getMessage() for record in caplog.records if record.levelno >= logging.WARNING]


@task("flow", keeps_result=True)
def in_thread(job: Job):
    suspend(job)
    return object()


@task("flow", keeps_result=True)
async def on_loop(job: Job):
    await asyncio.to_thread(suspend, job)
    return object()


@task("flow")
def plain(job: Job):
    suspend(job)


@pytest.mark.parametrize("handler", [in_thread, on_loop, plain], ids=["thread", "loop", "plain"])
def test_release_is_the_only_write(queue, clock, run_jobs, caplog, handler):
    job = queue.enqueue(ACME, "flow")
    run_jobs(queue, handler)
    stored = queue.find(job.job_id)
    assert (stored.state, stored.attempts, stored.not_before) == (JobState.PENDING, 0, clock() + 60_000_000)
    assert transitions(queue, job) == ["enqueued", "leased", "released"]
    assert queue.data("steps").get(b"key") == b"waiting"
    assert warnings(caplog) == []


def test_later_exception_is_only_logged(queue, run_jobs, caplog):
    @task("flow")
    def flow(job: Job):
        suspend(job)
        raise ValueError("too late")

    job = queue.enqueue(ACME, "flow")
    run_jobs(queue, flow)
    assert transitions(queue, job) == ["enqueued", "leased", "released"]
    [message] = warnings(caplog)
    assert "after releasing the job: ValueError: too late" in message


def test_rejected_commit_keeps_the_job(queue):
    @task("flow")
    def flow(job: Job):
        with pytest.raises(BacklogFull), job.releasing() as tx:
            tx.enqueue(ACME, "child")
        with job.releasing(delay_secs=60) as tx:
            tx.extend(job.record, resets_attempts=True)

    queue.set_limit("one", kinds=["child"], waiting=1)
    queue.enqueue(ACME, "child")
    job = queue.enqueue(ACME, "flow")
    assert run_due(queue, [flow]) == [queue.find(job.job_id)]
    assert transitions(queue, job) == ["enqueued", "leased", "released"]


def test_job_runs_again_and_lease_is_found_gone_before_the_handler_returns(
    queue, clock, start_worker, wait_until, caplog
):
    first_runs, may_return = [], threading.Event()

    @task("flow")
    def flow(job: Job):
        if not first_runs:
            first_runs.append(job)
            suspend(job, 0)
            may_return.wait(TIMEOUT_SECS)

    queue.set_limit("one", running=1)
    job = queue.enqueue(ACME, "flow")
    worker = start_worker(flow, concurrency=2)
    wait_until(lambda: endings(worker) == {"completed": 1})
    clock.advance(secs=queue.config.lease_ttl_secs)
    wait_until(lambda: first_runs[0].lost)
    may_return.set()
    assert worker.stop()
    assert endings(worker) == {"completed": 1, "released": 1}
    assert transitions(queue, job) == ["enqueued", "leased", "released", "leased", "completed"]
    assert warnings(caplog) == []


@pytest.mark.parametrize("is_limited", [False, True])
@pytest.mark.parametrize("ending", ["timeout", "stop"])
def test_handler_is_cancelled_after_the_release(queue, clock, start_worker, wait_until, caplog, ending, is_limited):
    released = threading.Event()

    @task("flow", timeout_secs=5)
    async def flow(job: Job):
        suspend(job)
        released.set()
        await asyncio.Event().wait()

    if is_limited:
        queue.set_limit("one", running=1)
    job = queue.enqueue(ACME, "flow")
    worker = start_worker(flow)
    assert released.wait(TIMEOUT_SECS)
    if ending == "timeout":
        clock.advance(secs=6)
        wait_until(lambda: endings(worker))
    worker.stop(0)
    assert endings(worker) == {"released": 1}
    assert transitions(queue, job) == ["enqueued", "leased", "released"]
    assert [message for message in warnings(caplog) if str(job.job_id) in message] == []


def test_timeout_while_the_commit_has_yet_to_return(queue, clock, start_worker, wait_until, caplog, monkeypatch):
    committed, runs, commit = threading.Event(), [], queue._commit

    def commit_slowly(*args):
        result = commit(*args)
        committed.set()
        wait_until(lambda: runs[0].write_result or endings(worker))  # the queue has rejected the timeout's failure
        return result

    @task("flow", timeout_secs=5)
    async def flow(job: Job):
        runs.append(job)
        await asyncio.to_thread(suspend, job)

    monkeypatch.setattr(queue, "_commit", commit_slowly)
    worker = start_worker(flow)
    queue.enqueue(ACME, "flow")
    assert committed.wait(TIMEOUT_SECS)
    clock.advance(secs=6)
    wait_until(lambda: endings(worker))
    assert endings(worker) == {"released": 1}
    assert warnings(caplog) == []
