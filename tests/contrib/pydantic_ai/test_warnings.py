"""The user is told where an agent cannot do in a workflow what it does outside one."""

import asyncio

import pytest
from pydantic_ai import Agent

from telha_queue import App, AsyncFlow, Flow
from telha_queue.contrib.pydantic_ai import TelhaDurability
from telha_queue.errors import JobFailed


@pytest.mark.parametrize("place", ["between steps", "step", "task", "async step"])
def test_agent_between_the_steps_of_a_def_workflow(place):
    app, agent = App("unused"), Agent("test", name="billing", capabilities=[TelhaDurability()])

    @app.task
    def ask() -> str:
        return asyncio.run(agent.run("go")).output

    @app.workflow
    def settle(flow: Flow) -> str:
        return flow.step("ask", lambda: ask()) if place == "step" else ask()

    @app.workflow
    async def settle_async(flow: AsyncFlow) -> str:
        return await flow.step("ask", lambda: ask())

    with app.testing():
        handle = {"task": ask, "async step": settle_async}.get(place, settle).enqueue()
        if place == "between steps":
            with pytest.raises(JobFailed, match=r"InvalidStep: agent 'billing' .* async def"):
                handle.result(0)
        else:
            assert handle.result(0) == "success (no tool calls)"


async def ignore_events(context, events):
    pass


@pytest.mark.parametrize(
    ("method", "handler", "warnings"),
    [("run_stream", None, 1), ("run with a handler", None, 1), ("run", None, 0), ("run", ignore_events, 0)],
)
def test_buffered_stream(caplog, method, handler, warnings):
    app = App("unused")
    agent = Agent("test", name="writer", capabilities=[TelhaDurability(event_stream_handler=handler)])

    @app.workflow
    async def draft(flow: AsyncFlow) -> str:
        if method == "run_stream":
            async with agent.run_stream("go") as stream:
                return await stream.get_output()
        return (await agent.run("go", event_stream_handler=None if method == "run" else ignore_events)).output

    with app.testing():
        assert {draft.enqueue().result(0) for _ in range(2)} == {"success (no tool calls)"}
    assert ["TelhaDurability(event_stream_handler=" in each for each in caplog.messages] == [True] * warnings
