"""Record agent runs whose tools have seen their ids: `python -m tests.compat.stored_agent_ids NAME`.

Release 0.7.0 wrote `stored/format_1_agent_launches`. Release 0.8.0 wrote `stored/format_1_agent_ids`, whose replies
have `ids`. Never regenerate them, or change these runs. The workflow has finished one run of its own and two gathered
ones. Two further gathered runs have stopped in their second tool.
"""

import asyncio
import sys

from pydantic_ai import Agent, ModelResponse, RunContext, TextPart, ToolCallPart
from pydantic_ai.models.function import FunctionModel

from telha_queue import App, AsyncFlow
from telha_queue.contrib.pydantic_ai import TelhaDurability
from telha_queue.testing import run_due
from telha_queue.worker import Released
from tests.compat.stored_queue import ACME, STORED, write_recording


def declare(app, *, stops=False):
    """Return the workflow. For each run, it returns the ids that its two tool calls and its result have had."""
    last_runs = asyncio.Barrier(2)

    async def respond(messages, info):
        if len(messages) < 5:
            return ModelResponse([ToolCallPart("read_ids", {}, "call_0")])
        return ModelResponse([TextPart(",".join(request.parts[0].content for request in messages[2::2]))])

    async def read_ids(context: RunContext) -> str:
        if stops and context.prompt in "de" and context.run_step == 2:
            await last_runs.wait()
            raise Released(delay_secs=1)
        return f"{context.run_id} {context.conversation_id}"

    agent = Agent(FunctionModel(respond), name="support", tools=[read_ids], capabilities=[TelhaDurability()])

    @app.workflow
    async def chat(flow: AsyncFlow) -> list[list[str]]:
        results = [await agent.run("a"), *await asyncio.gather(agent.run("b"), agent.run("c"))]
        await flow.step("between", int)
        results += await asyncio.gather(agent.run("d"), agent.run("e"))
        return [[*each.output.split(","), f"{each.run_id} {each.conversation_id}"] for each in results]

    return chat


def record(queue):
    chat = declare(App("unused"), stops=True)
    queue.enqueue_many(ACME, [chat.spec()])
    run_due(queue, [chat.task])


if __name__ == "__main__":
    write_recording(STORED / sys.argv[1], record)
