"""The user is told, once, where an agent cannot do in a workflow what it does outside one."""

import asyncio

import pytest
from pydantic_ai import Agent

from telha_queue import App, AsyncFlow, Flow
from telha_queue.contrib.pydantic_ai import TelhaDurability


@pytest.mark.parametrize(("place", "warnings"), [("between steps", 1), ("step", 0), ("task", 0), ("async step", 0)])
def test_agent_between_the_steps_of_a_def_workflow(caplog, place, warnings):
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
        for _ in range(2):
            {"task": ask, "async step": settle_async}.get(place, settle).enqueue().result(0)
    assert ["async def" in each and "'billing'" in each for each in caplog.messages] == [True] * warnings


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
