"""An asyncio timeout stops while a workflow is suspended, so it must not be the only limit of a wait."""

import asyncio
from contextlib import suppress

import pytest

from telha_queue import JobState
from telha_queue.worker import JSON, task
from tests.workflows.harness import Run, child, finish

pytestmark = pytest.mark.quick

echo = task("echo", codec=JSON, keeps_result=True)(lambda job, name: name)


async def in_timeout(call):
    async with asyncio.timeout(3600):
        return await call


async def in_wait_for(call):
    return await asyncio.wait_for(call, 3600)


async def in_wait(call):
    await asyncio.wait([waiting := asyncio.create_task(call)], timeout=3600)
    return waiting.result()


CALLS = {
    "wait": lambda flow, **limit: flow.wait("go", **limit),
    "gather": lambda flow, **limit: flow.gather("go", [child(echo, "a")], **limit),
    "first": lambda flow, **limit: flow.first("go", [child(echo, "a")], **limit),
}


@pytest.mark.parametrize("method", CALLS)
@pytest.mark.parametrize("around", [in_timeout, in_wait_for, in_wait])
def test_wait_needs_its_own_timeout(queue, clock, around, method):
    limit = {}

    async def workflow(flow):
        await around(CALLS[method](flow, **limit))

    record = (run := Run(queue, workflow, echo)).run()
    assert record.state is JobState.DEAD
    assert "pass timeout_secs" in record.last_error
    assert queue.list(kinds="echo") == []
    limit["timeout_secs"] = 60
    run.retry()
    assert finish(run, clock).state is JobState.COMPLETED


def test_other_timers_allow_a_wait(queue):
    async def workflow(flow):
        with suppress(TimeoutError):
            await asyncio.wait_for(asyncio.Event().wait(), 0.001)
        await in_timeout(flow.step("earlier", int))
        sibling = asyncio.create_task(in_timeout(asyncio.Event().wait()))
        main, waiting = asyncio.current_task(), asyncio.create_task(flow.wait("go"))
        waiting.add_done_callback(lambda _: main.cancel())
        with suppress(asyncio.CancelledError):
            await asyncio.sleep(3600)  # sleep: is cancelled
        main.uncancel()
        sibling.cancel()
        return waiting.result()

    run = Run(queue, workflow)
    assert run.run().state is JobState.PENDING
    run.signal("go", 7)
    assert run.result() == 7


@pytest.mark.parametrize("is_overlapping", [False, True])
def test_wait_that_has_begun_goes_on(queue, clock, is_overlapping):
    async def before(flow):
        return await (asyncio.create_task(flow.wait("go")) if is_overlapping else flow.wait("go"))

    async def after(flow):
        return await in_timeout(before(flow))

    (run := Run(queue, before)).run()
    run.function = after
    run.signal("go", 7)
    assert run.result() == 7
