"""What a deploy that changes an agent's prompts or runs does to a waiting workflow."""

import asyncio

import pytest

from telha_queue import App, AsyncFlow
from telha_queue.errors import JobFailed
from tests.contrib.pydantic_ai.support import Counted, Script
from tests.workflows.harness import Run


def asking(agent, prompts):
    async def workflow(flow):
        answers = [(await agent.run(prompt)).output for prompt in prompts]
        await flow.wait("resume")
        return answers

    return workflow


def deployed(queue, before, after):
    (run := Run(queue, before)).run()
    run.function = after
    run.signal("resume")
    return run


@pytest.mark.parametrize(("before", "after"), [("a", "x"), ("abc", "xbz"), ("aa", "xx"), ("aa", "xa")])
def test_reworded_prompt_keeps_its_replies_once_declared(queue, before, after):
    agent = (script := Script()).agent()
    run = deployed(queue, asking(agent, before), asking(agent, after))
    assert "call flow.changed('support')" in run.run().last_error
    run.function = declaring(asking(agent, after))
    run.retry()
    assert run.result() == [f"{prompt} #{number}" for number, prompt in enumerate(before, 1)]
    assert script.requests == len(before)


def declaring(function):
    async def workflow(flow):
        flow.changed("support")
        return await function(flow)

    return workflow


@pytest.mark.parametrize(("before", "after"), [("ab", "ba"), ("ab", "b"), ("a", "xa"), ("ab", "xab"), ("abc", "xc")])
def test_stored_prompt_at_another_run_stops_the_workflow(queue, before, after):
    agent = (script := Script()).agent()
    error = deployed(queue, asking(agent, before), declaring(asking(agent, after))).run().last_error
    assert error.startswith("StepMismatch")
    assert "a stored prompt appears at another run" in error
    assert script.requests == len(before)


def test_replay_check_rejects_a_prompt_that_varies():
    app, agent, prompts = App("unused"), Script().agent(), iter("abcdef")

    @app.workflow
    async def chat(flow: AsyncFlow) -> None:
        await agent.run(next(prompts))
        await flow.sleep("pause", 1)

    with pytest.raises(JobFailed, match="ReplayDiffers: agent 'support' has another prompt"), app.testing(replay=True):
        chat.enqueue().result(60)


@pytest.mark.parametrize("change", ["name", "prompt in a branch"])
def test_mismatch_gives_no_advice_about_the_order_of_branches(queue, change):
    def in_a_branch(name, prompt):
        async def workflow(flow):
            await asyncio.gather(Script("a").agent(Counted("a").tool, name=name).run(prompt))
            await flow.step("publish", int)
            await flow.wait("resume")

        return workflow

    after = in_a_branch("other", "go") if change == "name" else in_a_branch("support", "other")
    summary = deployed(queue, in_a_branch("support", "go"), after).run().last_error.splitlines()[0]
    assert summary.startswith("StepMismatch")
    assert ("unordered_branches" in summary, "timeout" in summary, "flow.added" in summary) == (False, False, True)
