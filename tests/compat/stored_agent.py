"""Record agent runs that stopped midway: `python -m tests.compat.stored_agent NAME`.

Release 0.6.0 wrote `stored/format_1_agent`. Release 0.8.0 wrote `stored/format_1_agent_layouts`, which has `layouts`
beside the prompt. Never regenerate them, or change these runs. The workflow has finished two gathered runs. A third has
made two requests and called two tools in parallel, and stopped in its last tool.
"""

import asyncio
import sys

from pydantic_ai import Agent, ModelResponse, TextPart, ToolCallPart
from pydantic_ai.models.function import FunctionModel

from telha_queue import App, AsyncFlow
from telha_queue.contrib.pydantic_ai import TelhaDurability
from telha_queue.testing import run_due
from telha_queue.worker import Released
from tests.compat.stored_queue import ACME, STORED, write_recording

TURNS = [["order", "stock"], ["refund"]]


def declare(app, effects, *, prompt="help", stops=False):
    """Return the workflow, whose requests and tools append to `effects`."""

    async def respond(messages, info):
        effects.append("request")
        contents = [part.content for request in messages[::2] for part in request.parts]
        turn = len(messages) // 2
        if contents[0] != prompt or turn == len(TURNS):
            return ModelResponse([TextPart(" ".join(contents))])
        calls = enumerate(TURNS[turn])
        return ModelResponse([ToolCallPart("look_up", {"name": name}, f"call_{index}") for index, name in calls])

    async def look_up(name: str) -> str:
        if stops and name == "refund":
            raise Released(delay_secs=1)
        effects.append(name)
        return name.upper()

    agent = Agent(FunctionModel(respond), name="support", tools=[look_up], capabilities=[TelhaDurability()])

    @app.workflow
    async def chat(flow: AsyncFlow) -> list[str]:
        greetings = await asyncio.gather(agent.run("hello"), agent.run("olá"))
        return [each.output for each in (*greetings, await agent.run(prompt))]

    return chat


def record(queue):
    chat = declare(App("unused"), [], stops=True)
    queue.enqueue_many(ACME, [chat.spec()])
    run_due(queue, [chat.task])


if __name__ == "__main__":
    write_recording(STORED / sys.argv[1], record)
