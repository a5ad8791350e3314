"""A timeout that interrupts no step is repeated by a retry unless the workflow has handled it."""

import asyncio
from contextlib import suppress

import anyio
import pytest

from telha_queue import App, JobState
from telha_queue.workflows.overlap import stored
from tests.workflows.harness import Calls, Run, finish

pytestmark = pytest.mark.quick

MARKER = "asyncio timeouts to retry"


@pytest.fixture(autouse=True)
def never_stalls(monkeypatch):
    monkeypatch.setattr(stored, "STALL_SECS", 3600)


async def with_timeout(awaitable, secs):
    async with asyncio.timeout(secs):
        return await awaitable


async def with_anyio(awaitable, secs):
    with anyio.fail_after(secs):
        return await awaitable


async def with_own_error(awaitable, secs):
    try:
        return await asyncio.wait_for(awaitable, secs)
    except TimeoutError as error:
        raise LookupError from error


async def in_group(coroutines):
    async with asyncio.TaskGroup() as group:
        tasks = [*map(group.create_task, coroutines)]
    return [task.result() for task in tasks]


async def collected(coroutines):
    outcomes = await asyncio.gather(*coroutines, return_exceptions=True)
    if any(isinstance(each, Exception) for each in outcomes):
        raise RuntimeError("some have failed")
    return outcomes


async def read_in_turn(coroutines):
    await asyncio.wait(tasks := [*map(asyncio.create_task, coroutines)])
    return [task.result() for task in tasks]


class Contended:
    """Two items hold a semaphore until the timeouts of the other two have expired. That happens in the first runs."""

    def __init__(self, limited=with_timeout, together=collected, slow_runs=1):
        self.calls, self.runs = [], 0
        self._limited, self._together, self._slow_runs = limited, together, slow_runs

    async def run(self, flow) -> list[str]:
        self.runs += 1
        is_slow, semaphore, has_timed_out = self.runs <= self._slow_runs, asyncio.Semaphore(2), asyncio.Event()

        async def fetch(item):
            self.calls.append(item)
            if is_slow:
                await has_timed_out.wait()
            return item

        async def locked(item):
            async with semaphore:
                return await flow.step("fetch", fetch, item)

        async def timed(item):
            try:
                return await self._limited(locked(item), 0.05 if is_slow and item in "cd" else 3600)
            finally:
                if item == "d":
                    has_timed_out.set()

        values = await self._together(map(timed, "abcd"))
        await flow.sleep("pause", 1)  # the next run replays the retry
        return values


@pytest.mark.parametrize("together", [collected, in_group, read_in_turn])
@pytest.mark.parametrize("limited", [with_timeout, asyncio.wait_for, with_anyio, with_own_error])
def test_retry_gives_a_task_that_waited_for_a_semaphore_its_full_time(queue, clock, limited, together):
    program = Contended(limited, together)
    finish(run := Run(queue, program.run, max_attempts=2), clock)
    assert (run.result(), program.calls, program.runs) == ([*"abcd"], [*"abcd"], 3)


@pytest.mark.parametrize("replay", [False, True])
def test_app_retries_such_a_timeout(replay):
    app, program = App("unused"), Contended()
    workflow = app.workflow(kind="fetch", max_attempts=2)(program.run)
    with app.testing(replay=replay):
        assert workflow.enqueue().result(10**8) == program.calls == [*"abcd"]


@pytest.mark.usefixtures("clock")
def test_retry_of_a_dead_workflow_repeats_such_a_timeout(queue):
    run = Run(queue, Contended().run, max_attempts=1)
    assert run.run().state is JobState.DEAD
    assert [step.name for step in run.steps] == ["fetch", "fetch", MARKER]
    run.retry()
    run.run()
    assert [step.name for step in run.steps] == ["fetch", "fetch", MARKER, "fetch", "fetch", "pause"]


@pytest.mark.parametrize("slow_runs", [1, 2, 3])
def test_timeout_may_expire_in_several_attempts(queue, clock, slow_runs):
    runs = []

    async def flow_function(flow):
        runs.append(None)
        is_slow, has_timed_out, is_ready = len(runs) <= slow_runs, asyncio.Event(), asyncio.Event()

        async def slow(_item):
            if is_slow:
                await has_timed_out.wait()

        async def prepare():
            for item in range(len(runs)):
                await flow.step("prepare", slow, item)
            is_ready.set()

        preparing = asyncio.create_task(prepare())
        try:
            await asyncio.wait_for(is_ready.wait(), 0.05 if is_slow else 3600)
        finally:
            has_timed_out.set()
            await preparing
        return len(runs)

    finish(run := Run(queue, flow_function, max_attempts=5), clock)
    assert run.result() == slow_runs + 1
    assert [step.name for step in run.steps] == ["prepare", MARKER] * slow_runs + ["prepare"]


@pytest.mark.parametrize("handler", ["own task", "new task", "cancelled task", "reader"])
def test_handled_timeout_recurs(queue, clock, handler):
    """Otherwise the retry would go on as if its undo step had not run."""
    calls, runs = Calls(), []

    async def flow_function(flow):
        runs.append(None)

        async def wait():
            try:
                if len(runs) == 1:
                    await asyncio.Event().wait()
                await flow.sleep("ready", 1)
            except asyncio.CancelledError:
                if handler == "cancelled task":
                    await flow.step("undo", calls, "undo")
                raise

        async def timed():
            try:
                await with_timeout(asyncio.create_task(wait()), 0.05 if len(runs) == 1 else 3600)
            except TimeoutError:
                if handler == "own task":
                    await flow.step("undo", calls, "undo")
                elif handler == "new task":
                    await asyncio.create_task(undo())
                raise

        async def undo():
            await flow.step("undo", calls, "undo")

        try:
            await asyncio.create_task(timed())
        finally:
            if handler == "reader":
                await undo()

    record = finish(run := Run(queue, flow_function, max_attempts=2), clock)
    assert (record.state, calls, [step.name for step in run.steps]) == (JobState.DEAD, ["undo"], ["undo"])
    assert record.last_error.startswith("TimeoutError")


def test_caught_timeout_is_replayed_although_a_step_fails_with_a_timeout_error(queue, clock):
    calls, runs = Calls(check=[TimeoutError()]), []

    async def flow_function(flow):
        runs.append(None)
        batches = asyncio.Queue()

        async def consume():
            await flow.step("save", calls, await batches.get())
            await flow.step("check", calls, "check")

        consumer = asyncio.create_task(consume())
        with suppress(TimeoutError):
            await asyncio.wait_for(asyncio.Event().wait(), 0.05 if len(runs) == 1 else 3600)
        batches.put_nowait("batch")
        await consumer

    run = Run(queue, flow_function, max_attempts=1)
    assert finish(run, clock).state is JobState.DEAD
    run.retry()
    assert (run.result(), calls) == (None, ["batch", "check", "check"])


@pytest.mark.parametrize("is_in_step", [False, True])
def test_timeout_that_no_step_has_stored_needs_no_marker(queue, clock, is_in_step):
    async def flow_function(flow):
        await flow.step("first", int)
        wait = asyncio.Event().wait
        await with_timeout(flow.step("hang", wait) if is_in_step else wait(), 0.05)

    assert finish(run := Run(queue, flow_function, max_attempts=2), clock).state is JobState.DEAD
    assert MARKER not in [step.name for step in run.steps]
