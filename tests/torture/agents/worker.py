"""The worker process of the agent harnesses. It waits for a line on stdin, so that its slow imports can run ahead."""

from __future__ import annotations

import asyncio
import os
import random
import sys
import threading
from collections.abc import AsyncIterable
from pathlib import Path
from typing import Any

from pydantic_ai import (
    Agent,
    DeferredToolRequests,
    ModelMessagesTypeAdapter,
    PartDeltaEvent,
    PartStartEvent,
    TextPart,
    TextPartDelta,
    Tool,
)
from pydantic_ai.capabilities import HandleDeferredToolCalls
from pydantic_ai.models.openai import OpenAIChatModel
from pydantic_ai.providers.openai import OpenAIProvider

from telha_queue import current_job
from telha_queue.contrib.pydantic_ai import TelhaDurability
from telha_queue.workflows import current_flow
from tests.torture.agents.chat import Chat, record

MAX_TOOL_SECS = 0.08
KEPT_MESSAGES = 8
"""Those of two turns."""


async def emit_text(_context: object, events: AsyncIterable[object]) -> None:
    async for event in events:
        match event:
            case PartStartEvent(part=TextPart(content=text)) | PartDeltaEvent(delta=TextPartDelta(content_delta=text)):
                current_job().emit(text)


async def approve(_context: object, requests: DeferredToolRequests) -> Any:
    flow, approvals = current_flow(), {}
    for call in requests.approvals:
        flow.job.emit({"signal": (signal := f"approve {call.args_as_dict()['turn']}")})
        approvals[call.tool_call_id] = await flow.wait(signal, bool)
    return requests.build_results(approvals=approvals)


def serve(location: str, ledger: Path, model_url: str, worker: int) -> None:
    async def tool(turn: int, call: str) -> str:
        nonce = record(ledger, worker, turn, call)
        await asyncio.sleep(random.uniform(0, MAX_TOOL_SECS))  # sleep: the tools must end in any order
        return nonce

    async def answer(turn: int, history: bytes) -> Any:
        messages = ModelMessagesTypeAdapter.validate_json(history)[-KEPT_MESSAGES:]
        return await agent.run(str(turn), message_history=messages)

    agent = Agent(
        OpenAIChatModel("mock", provider=OpenAIProvider(base_url=model_url, api_key="unused")),
        name="support",
        instructions=f"You run in worker {worker}.",  # so each worker is also another deploy
        model_settings={"extra_body": {"worker": worker}},
        tools=[Tool(tool, name="search"), Tool(tool, name="refund", requires_approval=True)],
        capabilities=[HandleDeferredToolCalls(handler=approve), TelhaDurability(event_stream_handler=emit_text)],
    )
    if sys.stdin.readline():
        threading.Thread(target=_exit_with_harness, daemon=True).start()
        Chat(location, answer).app.worker().run()


def _exit_with_harness() -> None:
    os.read(0, 1)
    os._exit(1)


if __name__ == "__main__":
    serve(sys.argv[1], Path(sys.argv[2]), sys.argv[3], int(sys.argv[4]))
