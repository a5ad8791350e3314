"""Record an approved tool that has failed: `python -m tests.compat.stored_agent_approval NAME`.

Release 0.7.0 wrote `stored/format_1_agent_approval`. Never regenerate it, or change these runs. The second run has no
stored step, because its tool comes before its first request.
"""

import asyncio
import sys

from pydantic_ai import Agent, DeferredToolRequests, DeferredToolResults, RunContext, Tool
from pydantic_ai.models.test import TestModel

from telha_queue import App, AsyncFlow
from telha_queue.contrib.pydantic_ai import TelhaDurability
from telha_queue.testing import run_due
from tests.compat.stored_queue import ACME, STORED, write_recording


def declare(app):
    """Return the workflow. Its tool always fails, and names its run's id in the error."""

    async def refund(context: RunContext) -> None:
        raise ConnectionError(context.run_id)

    agent = Agent(
        TestModel(),
        name="support",
        output_type=[str, DeferredToolRequests],
        tools=[Tool(refund, requires_approval=True)],
        capabilities=[TelhaDurability()],
    )

    @app.workflow(max_attempts=1)
    async def chat(_flow: AsyncFlow) -> None:
        asked = await agent.run("go")
        results = DeferredToolResults(approvals={call.tool_call_id: True for call in asked.output.approvals})
        await asyncio.gather(agent.run(message_history=asked.all_messages(), deferred_tool_results=results))

    return chat


def record(queue):
    chat = declare(App("unused"))
    queue.enqueue_many(ACME, [chat.spec()])
    run_due(queue, [chat.task])


if __name__ == "__main__":
    write_recording(STORED / sys.argv[1], record)
