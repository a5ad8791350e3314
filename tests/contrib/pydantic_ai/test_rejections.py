"""A run that has died of stored rejections names the step to retry from."""

import json
import re

import pytest
from pydantic_ai import Agent, ImageUrl, ModelResponse, ModelRetry, TextPart, Tool, ToolCallPart
from pydantic_ai.models.function import FunctionModel

from telha_queue import JobState
from telha_queue.contrib.pydantic_ai import TelhaDurability
from telha_queue.model.workflow_rows import Rows
from telha_queue.workflows import retry_from
from telha_queue.workflows.activity import read_activity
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
    assert read_activity(Rows(queue, ACME, run.job_id), run.record).retry_step == number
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


def extras_of(run):
    values = [json.loads(step.value) for step in run.steps if step.name.endswith("model request")]
    return [value.get("reply", value).get("telha", {}) for value in values]


@pytest.mark.parametrize(
    ("fault", "tool", "reason"),
    [
        ("arguments", "count", "shelf: Input should be a valid integer"),
        ("unknown tool", "invented", "Unknown tool name"),
        ("output", None, "try again"),
    ],
)
def test_rejection_without_a_step_is_stored_with_the_next_reply(queue, fault, tool, reason):
    run = Run(queue, answering(Shop(fault).agent))
    run.run()
    *earlier, last = (each.get("rejected") for each in extras_of(run))
    assert not any(earlier)
    assert [(each["tool"], each["reason"][: len(reason)]) for each in last] == [(tool, reason)]


@pytest.mark.parametrize("fault", ["tool", "validator"])
def test_rejection_that_a_step_stores_is_not_repeated(queue, fault):
    run = Run(queue, answering(Shop(fault).agent))
    run.run()
    assert [each.get("rejected") for each in extras_of(run)] == [None] * 3


@pytest.mark.parametrize("store_prompts", [False, True])
def test_prompt_is_stored_only_on_request(queue, store_prompts):
    durability = TelhaDurability(store_prompts=store_prompts)
    agent = Agent("test", name="shop", tools=[Counted("refund").tool], capabilities=[durability])

    async def ask(flow):
        await agent.run([ImageUrl("https://example.com/a.png?token=secret"), "x" * 3000])

    run = Run(queue, ask)
    run.result()
    expected = ("[ImageUrl]\n" + "x" * 3000)[:2000] if store_prompts else None
    assert [each.get("prompt_text") for each in extras_of(run)] == [expected, None]
