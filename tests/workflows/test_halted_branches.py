"""A run that is suspended or stopped ends, even if some of its tasks wait for others and never call the flow."""

import asyncio
from contextlib import suppress

import pytest

from telha_queue import App, JobState
from telha_queue.workflows.overlap import unwinding
from tests.workflows.harness import Calls, Run, finish, pass_turns_in_thread

pytestmark = pytest.mark.quick


@pytest.fixture(autouse=True)
def unwinds_soon(monkeypatch):
    monkeypatch.setattr(unwinding, "UNWIND_SECS", 0.05)


async def in_main_task(producer, items):
    task = asyncio.create_task(producer)
    return await items.get(), await task


async def gathered(producer, items):
    return await asyncio.gather(items.get(), producer, return_exceptions=True)


async def polling(producer, items):
    task = asyncio.create_task(producer)
    while items.empty():
        await asyncio.sleep(0.001)  # sleep: polls
    return items.get_nowait(), await task


async def ignoring_a_cancellation(producer, items):
    task = asyncio.create_task(producer)
    with suppress(asyncio.CancelledError):
        return await items.get(), await task
    return None


CONSUMERS = [in_main_task, gathered, polling, ignoring_a_cancellation]


@pytest.mark.parametrize("consume", CONSUMERS)
def test_consumer_does_not_keep_its_producer_from_suspending(queue, clock, consume):
    async def flow_function(flow):
        async def produce():
            await flow.sleep("pause", 1)
            items.put_nowait(await flow.step("fetch", str, "a"))

        items = asyncio.Queue()
        return [*(await consume(produce(), items) or ())]

    record = finish(run := Run(queue, flow_function, max_attempts=1), clock)
    assert (record.state, run.result()) == (JobState.COMPLETED, ["a", None])


@pytest.mark.parametrize("consume", CONSUMERS)
def test_consumer_does_not_hide_a_mismatch(queue, clock, consume):
    runs = []

    async def flow_function(flow):
        async def produce():
            items.put_nowait(await flow.step("fetch", str, len(runs)))

        runs.append(items := asyncio.Queue())
        await consume(produce(), items)
        await flow.sleep("pause", 1)

    assert "StepMismatch" in finish(Run(queue, flow_function, max_attempts=1), clock).last_error


@pytest.mark.parametrize("follows_failed_group", [False, True])
def test_branch_restarts_a_workflow_whose_main_task_waits_for_it(follows_failed_group):
    """On Python 3.11, a failed group leaves the task's count of cancellations at 1."""
    app = App("unused")

    async def fail():
        raise LookupError

    @app.workflow(max_attempts=1)
    async def rounds(flow, number: int) -> int:
        async def produce():
            if number < 2:
                await flow.restart(rounds.spec(number + 1))
            items.put_nowait(number)

        if follows_failed_group:
            with suppress(ExceptionGroup):
                async with asyncio.TaskGroup() as group:
                    group.create_task(fail())
        items = asyncio.Queue()
        return (await in_main_task(produce(), items))[0]

    with app.testing():
        assert rounds.enqueue(0).result(60) == 2


@pytest.mark.parametrize("is_in_task", [False, True])
@pytest.mark.parametrize("is_stuck", [False, True])
def test_clean_up_is_cancelled_only_after_its_own_time(queue, clock, monkeypatch, is_stuck, is_in_task):
    monkeypatch.setattr(unwinding, "UNWIND_SECS", 0.05 if is_stuck else 3600)
    closed = []

    async def close():
        await (asyncio.Event().wait() if is_stuck and not closed else pass_turns_in_thread(200))
        closed.append("closed")

    async def flow_function(flow):
        try:
            await asyncio.gather(flow.sleep("pause", 1))
        finally:
            await (asyncio.create_task(close()) if is_in_task else close())

    (run := Run(queue, flow_function, max_attempts=1)).run()
    assert closed == ([] if is_stuck else ["closed"])
    closed.append("suspended")
    assert finish(run, clock).state is JobState.COMPLETED


def test_group_suspends_without_delay(queue, clock, monkeypatch):
    monkeypatch.setattr(unwinding, "UNWIND_SECS", 3600)

    async def flow_function(flow):
        async def produce():
            await flow.sleep("pause", 1)
            items.put_nowait("a")

        items = asyncio.Queue()
        async with asyncio.TaskGroup() as group:
            group.create_task(produce())
            return await items.get()

    finish(run := Run(queue, flow_function), clock)
    assert run.result() == "a"


def test_loop_that_repeats_its_unwound_calls_ends(queue, clock):
    calls = Calls(a=[ConnectionError()])

    async def flow_function(flow):
        while (await asyncio.gather(flow.step("fetch", calls, "a"), return_exceptions=True)) != ["a"]:
            pass

    assert (finish(Run(queue, flow_function), clock).state, calls) == (JobState.COMPLETED, ["a", "a"])
