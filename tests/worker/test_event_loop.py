"""Async handlers, including those that block the event loop or ignore cancellation."""

from __future__ import annotations

import asyncio
import threading
import types

import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import ConfigError
from telha_queue.tasks.outcome import DONE
from telha_queue.worker import Job, task
from telha_queue.worker.execution import event_loop

ACME = Scope.named("acme")


@types.coroutine
def next_iteration():
    yield


def test_prefetched_async_jobs_run(queue, start_worker):
    @task("x")
    async def x(job: Job) -> None:
        await asyncio.wait([asyncio.ensure_future(asyncio.wait_for(asyncio.Event().wait(), 0.001))])

    queue.enqueue_many(ACME, [x.spec()] * 50)
    worker = start_worker(x, concurrency=4, prefetch=4)
    assert worker.wait_idle()
    assert queue.counts()[JobState.COMPLETED] == 50
    assert worker.load()["general"].used == 0


@pytest.mark.quick
def test_handler_cancelled_before_its_first_step_fails(queue, start_worker):
    @task("x", max_attempts=1)
    async def x(job: Job) -> None:
        for other in asyncio.all_tasks() - {asyncio.current_task()}:
            other.cancel()

    queue.enqueue_many(ACME, [x.spec()] * 2)
    assert start_worker(x).wait_idle()
    assert [job.last_error for job in queue.list(state=JobState.DEAD)] == ["the handler was cancelled"]


def test_any_number_of_prefetched_jobs_may_skip_their_handlers(queue, start_worker, monkeypatch, wait_until):
    proceed = threading.Event()

    @task("x")
    async def x(job: Job) -> None:
        proceed.wait(20)

    queue.enqueue_many(ACME, [x.spec()] * 1000)
    worker = start_worker(x, concurrency=1, prefetch=1000)
    wait_until(lambda: worker.load()["general"].waiting == 999 and worker._executor._loop.is_started)
    monkeypatch.setattr(worker._executor._scheduler, "prepare", lambda record: DONE)
    proceed.set()
    assert worker.wait_idle()
    assert worker.counters.total("completed") == 1000


@pytest.mark.quick
def test_outcome_is_written_before_another_handler_blocks_the_loop(queue, start_worker, wait_until):
    proceed = threading.Event()

    @task("x")
    async def x(job: Job) -> None:
        for _ in range(len(job.payload)):
            await next_iteration()
        if job.payload == b"..":
            proceed.wait(60)

    queue.enqueue_many(ACME, [x.spec(b"."), x.spec(b"..")])
    worker = start_worker(x)
    wait_until(lambda: worker.counters.total("completed") == 1)
    proceed.set()


@pytest.mark.quick
def test_blocked_loop_does_not_delay_threads_or_shutdown(queue, start_worker, wait_until):
    started, proceed = threading.Event(), threading.Event()

    @task("blocks")
    async def blocks(job: Job) -> None:
        started.set()
        proceed.wait(20)

    @task("plain")
    def plain(job: Job) -> None: ...

    blocks.enqueue(queue, ACME)
    worker = start_worker(blocks, plain)
    started.wait(20)
    blocks.enqueue(queue, ACME)
    jobs = [plain.enqueue(queue, ACME) for _ in range(5)]
    wait_until(lambda: all(queue.get(ACME, job.job_id).state is JobState.COMPLETED for job in jobs))
    assert worker.stop(grace_secs=0) is False
    assert queue.counts()[JobState.PENDING] == 2
    proceed.set()


def test_coroutine_ignoring_cancellation_is_abandoned(queue, clock, start_worker, wait_until, monkeypatch):
    monkeypatch.setattr(event_loop, "CANCEL_TIMEOUT_SECS", 0.01)
    started, proceed = threading.Event(), asyncio.Event()

    @task("stubborn", timeout_secs=5, max_attempts=1)
    async def stubborn(job: Job) -> None:
        started.set()
        try:
            await asyncio.Event().wait()
        except asyncio.CancelledError:
            await proceed.wait()

    stubborn.enqueue(queue, ACME)
    worker = start_worker(stubborn, concurrency=1)
    started.wait(20)
    clock.advance(secs=5)
    wait_until(lambda: worker.abandoned == 1)
    assert not worker.is_healthy
    assert worker.load()["general"].used == 0
    worker._executor._loop._loop.call_soon_threadsafe(proceed.set)
    wait_until(lambda: worker.abandoned == 0)
    assert worker.is_healthy


@pytest.mark.parametrize("how", ["gather", "wait_for", "to_thread"])
def test_exit_in_a_subtask_fails_only_its_attempt(queue, run_jobs, how):
    async def tool() -> None:
        raise SystemExit(2)

    @task("x", max_attempts=1)
    async def x(job: Job) -> None:
        if not job.payload:
            await asyncio.to_thread(int)
        elif how == "to_thread":
            await asyncio.to_thread(next, iter(()))
        else:
            await (asyncio.gather(tool()) if how == "gather" else asyncio.wait_for(tool(), 60))

    queue.enqueue_many(ACME, [x.spec(), x.spec(b"exit"), x.spec()])
    run_jobs(queue, x)
    [dead] = queue.list(state=JobState.DEAD)
    assert ("StopIteration" if how == "to_thread" else "SystemExit: 2") in dead.last_error
    assert queue.counts()[JobState.COMPLETED] == 2


def test_handler_cannot_stop_the_loop(queue, start_worker):
    @task("x")
    async def x(job: Job) -> None:
        asyncio.get_running_loop().stop()
        await next_iteration()

    x.enqueue(queue, ACME)
    assert start_worker(x).wait_idle()
    assert queue.counts()[JobState.COMPLETED] == 1


class AsyncCallable:
    async def __call__(self, job: Job) -> None:
        job.stats("called")


def test_async_callable_object_runs_as_coroutine(queue, start_worker):
    handler = task("x")(AsyncCallable())
    job = handler.enqueue(queue, ACME)
    assert start_worker(handler).wait_idle()
    assert [event.detail for event in queue.get(ACME, job.job_id).events if event.transition == "stats"] == ["called"]


def test_task_rejects_generators():
    def generator(job: Job):
        yield

    async def async_generator(job: Job):
        yield

    for function in (generator, async_generator):
        with pytest.raises(ConfigError, match="generator"):
            task("x")(function)
