"""A worker's memory use does not grow with the number of processed jobs."""

from __future__ import annotations

import asyncio
import gc
import traceback
import weakref
from collections import Counter
from contextlib import suppress
from typing import ClassVar

import pytest

from telha_queue import App, AsyncFlow, Scope
from telha_queue.tasks.outcome import free_locals
from telha_queue.worker import Job, task

ACME = Scope.named("acme")
JOBS = 2000
MAX_RETAINED = 20
"""A thread may still refer to its last job or batch."""


@pytest.mark.parametrize("prefetch", [0, 100])
@pytest.mark.parametrize("limits", [{}, {"timeout_secs": 60}], ids=["unbounded", "bounded"])
def test_finished_jobs_are_not_retained(queue, start_worker, prefetch, limits):
    @task("x", **limits)
    def x(job: Job) -> None: ...

    def count_worker_objects() -> Counter[type]:
        gc.collect()
        types = (type(obj) for obj in gc.get_objects() if str(type(obj).__module__).startswith("telha_queue.worker"))
        return Counter(types)

    before = count_worker_objects()  # excludes module-level tasks of other tests
    worker = start_worker(x, prefetch=prefetch, concurrency=4)
    for _ in range(2):
        for _ in range(2):
            queue.enqueue_many(ACME, [x.spec()] * (JOBS // 2))
        assert worker.wait_idle()
        assert max((count_worker_objects() - before).values(), default=0) <= MAX_RETAINED
    assert not worker._monitor._jobs
    assert not worker._monitor._ended_early


class Image:
    alive: ClassVar[weakref.WeakSet[Image]] = weakref.WeakSet()

    def __init__(self) -> None:
        self.alive.add(self)


def resize() -> None:
    _image = Image()
    raise ValueError("cannot resize")


def raises_later(n: int) -> None:
    try:
        resize()
    except ValueError as error:
        last = error
    raise last


async def catches_from_thread(n: int) -> None:
    try:
        await asyncio.to_thread(resize)
    except ValueError:
        return


async def exits_in_subtask(n: int) -> None:
    async def tool() -> None:
        _image = Image()
        raise SystemExit

    await asyncio.gather(tool())


async def times_out(n: int) -> None:
    _image = Image()
    async with asyncio.TaskGroup() as group:
        group.create_task(asyncio.Event().wait())


def returns_errors(n: list[int]):
    results = []
    try:
        resize()
    except ValueError as error:
        results.append(error)
    return results


async def fails_in_step(flow: AsyncFlow, n: int) -> None:
    await flow.step("resize", resize)


async def sleeps(flow: AsyncFlow, n: int) -> None:
    _image = Image()
    with suppress(ValueError):
        await flow.step("resize", resize)
    await flow.sleep("pause", 3600)


async def passes_on(job: Job):
    yield


@pytest.mark.parametrize("middleware", [[], [passes_on]], ids=["direct", "middleware"])
def test_locals_are_freed_without_the_cycle_collector(tmp_path, request, wait_until, middleware):
    app = App(tmp_path / "jobs")
    request.addfinalizer(app.close)
    tasks = [
        *map(app.task(max_attempts=1), (raises_later, catches_from_thread, exits_in_subtask)),
        app.task(max_attempts=1, timeout_secs=0.05)(times_out),
        app.task(max_attempts=1, batch=2, batch_wait_secs=0)(returns_errors),
        *map(app.workflow(max_attempts=1), (fails_in_step, sleeps)),
    ]
    gc.disable()
    request.addfinalizer(gc.enable)
    with app.worker(middleware=middleware) as worker:
        for each in tasks:
            each.enqueue(1)
            assert worker.wait_idle()
            wait_until(lambda: not Image.alive)


@pytest.mark.quick
def test_freeing_locals_spares_a_suspended_caller_and_the_traceback():
    def producer():
        try:
            resize()
        except ValueError as error:
            yield error
        yield "resumed"

    items = producer()
    free_locals(error := next(items))
    assert not Image.alive
    assert "in resize" in traceback.format_tb(error.__traceback__)[-1]
    assert next(items) == "resumed"
