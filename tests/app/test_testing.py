"""`App.testing`: results without a worker, and time without waiting."""

from __future__ import annotations

import asyncio
import signal
import threading
from itertools import pairwise

import pytest

from telha_queue import App, QueueConfig, current_job
from telha_queue.errors import JobFailed, NotEnded, StoreClosed
from telha_queue.schedules import set_schedule
from telha_queue.testing import START_US, ManualClock, assert_enqueued
from telha_queue.worker import Retry
from tests.polling import run_ready_tasks


def echo(number: int) -> int:
    return number


@pytest.mark.quick
def test_each_block_has_its_own_queue(app: App) -> None:
    task = app.task()(echo)
    with app.testing() as outer:
        task.enqueue(1)
        with app.testing() as inner:
            assert app.queue is inner
            assert inner.run_due() == []
        assert_enqueued(app.queue, kinds="echo", payload=task.spec(1).payload, count=1)
        assert [job.result for job in outer.run_due()] == [b"1"]
    with pytest.raises(StoreClosed):
        outer.list()


@pytest.mark.quick
def test_result_moves_the_clock_no_further_than_needed_or_allowed(app: App, clock: ManualClock) -> None:
    task = app.task()(echo)
    with app.testing(clock=clock):
        handle = task.options(delay_secs=100).enqueue(1)
        with pytest.raises(NotEnded, match="still pending after 60 s"):
            handle.result(60)
        assert clock() == START_US + 60_000_000
        assert handle.result(86_400) == 1
        assert clock() == START_US + 100_000_000


@pytest.mark.quick
def test_expiry_applies(app: App) -> None:
    task = app.task()(echo)
    with app.testing() as queue:
        handle = task.options(expires_secs=5).enqueue(1)
        queue.clock.advance(6)
        with pytest.raises(JobFailed, match="expired"):
            handle.result(0)


def test_handler_keeps_its_lease_while_it_waits_for_a_result(app: App) -> None:
    child = app.task()(echo)

    @app.task()
    async def parent() -> int:
        handle = await child.options(delay_secs=3600).enqueue_async(current_job().attempt)
        return await handle.result_async(3600)

    with app.testing():
        assert parent.enqueue().result(0) == 1


def test_results_are_available_in_async_tests(app: App) -> None:
    @app.task()
    async def double(number: int) -> int:
        return 2 * number

    async def main() -> None:
        with app.testing():
            handles = [await double.options(delay_secs=number).enqueue_async(number) for number in range(20)]
            assert handles[1].result(1) == 2
            assert await asyncio.gather(*(each.result_async(60) for each in handles)) == [*range(0, 40, 2)]

    asyncio.run(main())


async def around(*_):
    yield


HOOKS = [{}, {"lifespan": {"resource": around}}, {"middleware": [around]}]


@pytest.mark.parametrize("hooks", HOOKS)
def test_async_jobs_share_one_loop(app: App, hooks) -> None:
    loops, blocking = set(), app.task()(echo)

    @app.task()
    async def nest(depth: int) -> int:
        loops.add(asyncio.get_running_loop())
        return await (nest if depth else blocking).enqueue(depth - 1).result_async(0)

    with app.testing(**hooks):
        assert nest.enqueue(10).result(0) == -1
        assert blocking.enqueue(1).result(0) == 1
        assert asyncio.run(nest.enqueue(0).result_async(0)) == -1
    assert len(loops) == 1


@pytest.mark.parametrize("hooks", HOOKS)
def test_async_handler_may_block_on_a_result(app: App, hooks) -> None:
    @app.task()
    async def nest(depth: int) -> int:
        if depth % 2:
            return nest.enqueue(depth - 1).result(0) + 1
        return depth and await nest.enqueue(depth - 1).result_async(0) + 1

    with app.testing(**hooks):
        assert nest.enqueue(4).result(0) == 4


def test_loop_runs_in_the_calling_thread_and_ends_with_the_block(app: App) -> None:
    background = []

    @app.task()
    async def start() -> int:
        background.append(asyncio.create_task(asyncio.Event().wait()))
        return threading.get_ident()

    with app.testing():
        assert start.enqueue().result(0) == threading.get_ident()
        assert not background[0].done()
    assert background[0].cancelled()


def test_job_outlives_the_cancelled_wait_that_runs_it(app: App) -> None:
    started, abandoned = asyncio.Event(), asyncio.Event()

    @app.task()
    async def child() -> None:
        started.set()
        await abandoned.wait()
        for _ in range(10):
            await run_ready_tasks()

    @app.task()
    async def parent() -> None:
        wait = asyncio.create_task(child.enqueue().result_async(0))
        await started.wait()
        wait.cancel()
        abandoned.set()

    with app.testing() as queue:
        parent.enqueue().result(0)
        assert [str(job.state) for job in queue.list()] == ["completed"] * 2


@pytest.mark.usefixtures("default_sigint")
def test_loop_survives_ctrl_c(app: App) -> None:
    @app.task()
    async def work(hangs: bool) -> None:
        if hangs:
            signal.raise_signal(signal.SIGINT)
            await asyncio.Event().wait()

    with app.testing():
        with pytest.raises(KeyboardInterrupt):
            work.enqueue(True).result(0)
        work.enqueue(False).result(0)


def test_options_reach_run_due(app: App) -> None:
    @app.task()
    def read() -> str:
        return current_job().resources["database"]

    def database():
        yield "fake"

    with app.testing(lifespan={"database": database}):
        assert read.enqueue().result(0) == "fake"


def test_stored_schedules_run(app: App) -> None:
    task = app.task()(echo)
    with app.testing() as queue:
        set_schedule(queue, app.scope, "hourly", task.spec(7), every_secs=3600)
        assert [job.result for job in queue.advance(7200) if job.kind == "echo"] == [b"7"] * 2


@pytest.mark.parametrize(
    ("options", "error", "delays_secs"),
    [
        ({}, OSError(), [10, 40, 100, 100]),
        ({"backoff_base_secs": 0.5, "backoff_factor": 3, "backoff_cap_secs": 5}, OSError(), [0.5, 1.5, 4.5, 5]),
        ({"backoff_factor": 1.5}, Retry(), [10, 15, 22.5, 33.75]),
        ({"backoff_base_secs": 0}, OSError(), [0] * 4),
        ({"backoff_base_secs": 500}, OSError(), [500] * 4),
        ({"backoff_base_secs": 1}, Retry(delay_secs=7), [7] * 4),
    ],
)
def test_backoff(app: App, options, error: Exception, delays_secs: list[float]) -> None:
    times_us = []

    @app.task(**options)
    def fail() -> None:
        times_us.append(app.queue.now_us())
        raise error

    with app.testing(config=QueueConfig(backoff_cap_secs=100)), pytest.raises(JobFailed, match="attempts"):
        fail.enqueue().result(86_400)
    assert [(after - before) / 1e6 for before, after in pairwise(times_us)] == delays_secs


@pytest.mark.parametrize("jitter", [0, 0.5])
@pytest.mark.parametrize("cause", ["error", "timeout"])
def test_worker_applies_backoff_and_jitter(app: App, clock: ManualClock, cause: str, jitter: float) -> None:
    @app.task(backoff_base_secs=1000, timeout_secs=0.01 if cause == "timeout" else None)
    async def fail() -> None:
        if cause == "timeout":
            clock.advance(1)
            await asyncio.Event().wait()
        raise OSError

    with app.testing(clock=clock):
        handle = fail.enqueue()
        with app.worker(jitter=jitter) as worker:
            assert worker.wait_idle()
        record = handle.record()
    delay_secs = (record.not_before - record.events[-1].at) / 1e6
    assert record.last_error.startswith("timeout") == (cause == "timeout")
    assert 1000 < delay_secs <= 1500 if jitter else delay_secs == 1000


def test_background_task_that_ends_with_the_block_does_not_reach_the_real_queue(app: App) -> None:
    task, left = app.task()(echo), []

    async def linger() -> None:
        try:
            await asyncio.Event().wait()
        finally:
            left.append(await task.enqueue_async(1))

    @app.task()
    async def start() -> None:
        left.append(asyncio.create_task(linger()))
        await run_ready_tasks()

    with app.testing():
        start.enqueue().result(0)
    assert len(left) == 2
