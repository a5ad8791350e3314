"""A run that has died of stored rejections names the step to retry from."""

import re

import pytest
from pydantic_ai import Agent, ModelResponse, ModelRetry, TextPart, Tool, ToolCallPart
from pydantic_ai.models.function import FunctionModel

from telha_queue import JobState
from telha_queue.contrib.pydantic_ai import TelhaDurability
from telha_queue.workflows import retry_from
from tests.contrib.pydantic_ai.support import Counted, answering
from tests.workflows.harness import ACME, Run


class Shop:
    """An agent that refunds, and then counts the stock until that works. `fault` makes it fail."""

    def __init__(self, fault):
        self.fault, self.refund = fault, Counted("refund")
        tools = self.refund.tool, Tool(self.count, args_validator=self.validate)
        self.agent = Agent(FunctionModel(self.respond), name="shop", tools=tools, capabilities=[TelhaDurability()])
        self.agent.output_validator(self.check_output)

    async def respond(self, messages, info):
        if len(messages) == 1:
            return ModelResponse([ToolCallPart("refund", {})])
        if any(getattr(part, "content", None) == 3 for message in messages for part in message.parts):
            return ModelResponse([TextPart("nonsense" if self.fault == "output" else "in stock")])
        name, shelf = "invented" if self.fault == "unknown tool" else "count", "top" if self.fault == "arguments" else 1
        return ModelResponse([ToolCallPart(name, {"shelf": shelf})])

    async def count(self, shelf: int) -> int:
        if self.fault == "tool":
            raise ModelRetry("the warehouse is offline")
        return 3

    def validate(self, ctx, shelf):
        if self.fault == "validator":
            raise ModelRetry("no such shelf")

    def check_output(self, text: str) -> str:
        if text == "nonsense":
            raise ModelRetry("try again")
        return text


@pytest.mark.parametrize(
    ("fault", "label"),
    [
        ("tool", "count"),
        ("validator", "validate count"),
        ("arguments", "model request"),
        ("unknown tool", "model request"),
        ("output", "model request"),
    ],
)
def test_retry_from_the_named_step_completes_and_repeats_nothing_else(queue, fault, label):
    shop = Shop(fault)
    run = Run(queue, answering(shop.agent))
    first_error, shop.fault = run.run().last_error, None
    run.retry()
    assert run.run().state is JobState.DEAD
    [number] = {int(re.search(r"retry from step (\d+)", each)[1]) for each in (first_error, run.record.last_error)}
    assert (run.steps[-1].number, run.steps[-1].name) == (number, f"shop: {label}")
    retry_from(queue, ACME, run.job_id, number)
    assert (run.result(), shop.refund.calls) == ("in stock", 1)


def test_delegate_that_gives_up_inside_a_tool_needs_only_a_plain_retry(queue):
    shop = Shop("tool")

    async def delegate() -> str:
        return (await shop.agent.run("go")).output

    run = Run(queue, answering(Agent("test", name="front", tools=[delegate], capabilities=[TelhaDurability()])))
    error, shop.fault = run.run().last_error, None
    assert error.startswith("ToolRetriesExceeded")
    assert "retry from step" not in error
    run.retry()
    assert run.result() == '{"delegate":"in stock"}'
