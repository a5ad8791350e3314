"""An agent does the same outside a workflow, inside one, and with a replay after every step.

A case is a function that takes a list for the effects, and returns a coroutine function that runs the agent.
"""

import asyncio
import json
from collections import Counter
from functools import partial

import pytest
from pydantic import BaseModel
from pydantic_ai import (
    Agent,
    ApprovalRequired,
    BinaryContent,
    CallDeferred,
    DeferredToolRequests,
    DeferredToolResults,
    ModelHTTPError,
    ModelMessagesTypeAdapter,
    ModelResponse,
    ModelRetry,
    NativeOutput,
    PromptedOutput,
    RunContext,
    RunUsage,
    TextPart,
    ToolCallPart,
    ToolFailed,
    ToolReturn,
    UsageLimitExceeded,
    UsageLimits,
    capture_run_messages,
)
from pydantic_ai.capabilities import HandleDeferredToolCalls, Hooks, ModelFallback, ProcessHistory
from pydantic_ai.models.fallback import FallbackModel
from pydantic_ai.models.function import FunctionModel

from telha_queue import App, AsyncFlow
from telha_queue.contrib.pydantic_ai import TelhaDurability
from telha_queue.workflows.replay import Replay
from tests.contrib.pydantic_ai.toolset_kinds import EARLY_KINDS, LATE_KINDS, MCP_KINDS, calling, mcp_toolset, runner

IMAGE = BinaryContent(bytes(range(256)), media_type="image/png")
VARYING = {"timestamp", "request_timestamp", "duration", "run_id", "conversation_id"}


def acting(effects):
    """Return a tool that has the outcome that the model asks for."""
    writer = Agent(calling([], effects), name="writer")

    async def act(ctx: RunContext, how: str):
        effects.append(how)
        match how:
            case "approval" if not ctx.tool_call_approved:
                raise ApprovalRequired(metadata={"amount": 7})
            case "deferred":
                raise CallDeferred(metadata={"ticket": 8})
            case "retry":
                raise ModelRetry("try another way")
            case "failed":
                raise ToolFailed("out of stock")
            case "rich":
                return ToolReturn({"total": 3}, content=["see", IMAGE], metadata={"source": "ledger"})
            case "binary":
                return IMAGE
            case "enqueue":
                ctx.enqueue("one more thing")
            case "delegate" | "crash":
                text = (await writer.run("write", usage=ctx.usage)).output
                if how == "crash":
                    raise ValueError(text)
                return text
        return how.upper()

    return act


async def answer_requests(ctx, requests):
    approvals = {call.tool_call_id: True for call in requests.approvals}
    return DeferredToolResults(approvals=approvals, calls={call.tool_call_id: "later" for call in requests.calls})


def outcomes(kind, effects):
    turns = ["plain rich binary", "retry", "approval deferred", "failed enqueue", "delegate delegate"]
    handler = HandleDeferredToolCalls(handler=answer_requests)
    return partial(runner(kind, calling(turns, effects), acting(effects), capabilities=[handler]), "go")


def second_run(kind, effects):
    """The approved call comes before the second run's first request."""
    model = calling(["approval deferred", "plain"], effects)
    run = runner(kind, model, acting(effects), output_type=[str, DeferredToolRequests])

    async def both(**options):
        first = await run("go", **options)
        results = await answer_requests(None, first.output)
        return await run(message_history=first.all_messages(), deferred_tool_results=results, **options)

    return both


def recovered_error(kind, effects):
    hooks = Hooks()

    @hooks.on.tool_execute_error
    async def recover(ctx, *, call, tool_def, args, error):
        return f"recovered from {error}"

    return partial(runner(kind, calling(["crash", "plain"], effects), acting(effects), capabilities=[hooks]), "go")


def limited(limits, effects):
    run = runner("run", calling(["delegate plain", "delegate", "plain"], effects), acting(effects))
    return partial(run, "go", usage_limits=limits)


class Order(BaseModel):
    number: int


def structured(output_type, effects):
    async def respond(messages, info):
        effects.append("request")
        order = {"number": ["seven", 6, 7][len(messages) // 2]}
        if info.output_tools:
            return ModelResponse([ToolCallPart(info.output_tools[0].name, order, "output")])
        return ModelResponse([TextPart(json.dumps(order))])

    agent = Agent(
        FunctionModel(respond), name="a", output_type=output_type, retries=2, capabilities=[TelhaDurability()]
    )

    @agent.output_validator
    def require_odd(order: Order) -> Order:
        if order.number % 2 == 0:
            raise ModelRetry("that order does not exist")
        return order

    return partial(agent.run, "go")


def processed_history(effects):
    def shout(messages):
        messages[0].parts[0].content = messages[0].parts[0].content.upper()
        return messages

    model = calling(["plain", "plain"], effects)
    return partial(runner("constructor", model, acting(effects), capabilities=[ProcessHistory(shout)]), "go")


def fallback(is_capability, effects):
    async def reject(messages, info):
        effects.append("rejected request")
        raise ModelHTTPError(400, "first")

    first, second = FunctionModel(reject), calling(["plain"], effects)
    if not is_capability:
        return partial(runner("run", FallbackModel(first, second), acting(effects)), "go")
    options = {"capabilities": [ModelFallback(second)], "durability": TelhaDurability(models={"second": second})}
    return partial(runner("run", first, acting(effects), **options), "go")


def binary_prompt(effects):
    return partial(runner("constructor", calling(["binary"], effects), acting(effects)), ["what is this?", IMAGE])


KINDS = [*EARLY_KINDS, *LATE_KINDS, "override of tools"]
CASES = {
    **{f"{case.__name__}, {kind}": partial(case, kind) for case in (outcomes, second_run) for kind in KINDS},
    **{f"recovered error, {kind}": partial(recovered_error, kind) for kind in ("constructor", "run")},
    "request limit": partial(limited, UsageLimits(request_limit=4)),
    "token limit": partial(limited, UsageLimits(input_tokens_limit=200)),
    "tool call limit": partial(limited, UsageLimits(tool_calls_limit=3)),
    "tool output": partial(structured, Order),
    "native output": partial(structured, NativeOutput(Order)),
    "prompted output": partial(structured, PromptedOutput(Order)),
    "history processor": processed_history,
    "fallback model": partial(fallback, False),
    "fallback capability": partial(fallback, True),
    "binary prompt": binary_prompt,
}


def without_ids_and_times(value):
    if isinstance(value, dict):
        return {key: without_ids_and_times(each) for key, each in value.items() if key not in VARYING}
    return [*map(without_ids_and_times, value)] if isinstance(value, list) else value


async def observe(run):
    usage = RunUsage()
    with capture_run_messages() as messages:
        try:
            result = await run(usage=usage)
            output, messages = result.output, result.all_messages()
        except UsageLimitExceeded as error:
            output = f"stopped: {error}"
    return output, without_ids_and_times(ModelMessagesTypeAdapter.dump_python(messages, mode="json")), usage


def in_workflow(run, *, replays):
    """Return what the first complete run and its replay have observed."""
    app, observed = App("unused"), []

    @app.workflow(max_attempts=1)
    async def answer(flow: AsyncFlow) -> None:
        observed.append(await observe(run))
        await flow.sleep("replay", 1)

    with app.testing(), pytest.MonkeyPatch.context() as patch:
        if replays:  # a stopping worker releases the job before its next step
            patch.setattr(Replay, "_is_stopping", lambda replay: replay._has_stored)
        handle = answer.enqueue()
        handle.result(60)
        requests = sum(step.name.endswith("model request") and not step.error for step in handle.steps())
        assert handle.record().lease_generation > (requests if replays else 1)
    return observed


def compare(make_run, read_effects):
    expected = asyncio.run(observe(make_run()))
    expected_effects = read_effects()
    assert expected_effects["request"] > 1
    for replays in False, True:
        observed = in_workflow(make_run(), replays=replays)
        assert len(observed) > 1
        for each in observed:
            assert each == expected
        assert read_effects() == expected_effects
    return expected[0]


def drain(effects):
    counts = Counter(effects)
    effects.clear()
    return counts


@pytest.mark.parametrize("name", CASES)
def test_agent_does_the_same_in_a_workflow(name, caplog):
    effects = []
    output = compare(partial(CASES[name], effects), partial(drain, effects))
    assert str(output).startswith("stopped") == name.endswith("limit")
    assert caplog.messages == []


@pytest.mark.timeout(300)
@pytest.mark.parametrize("kind", MCP_KINDS)
def test_agent_with_an_mcp_server_does_the_same_in_a_workflow(kind, tmp_path):
    effects, ledger = [], tmp_path / "ledger"

    def make_run():
        ledger.write_text("")
        toolset = mcp_toolset(ledger).approval_required(lambda ctx, tool, arguments: arguments["how"] == "approval")
        handler = HandleDeferredToolCalls(handler=answer_requests)
        return partial(runner(kind, calling(["plain retry approval"], effects), toolset, capabilities=[handler]), "go")

    def read_effects():
        return drain(effects) + Counter(line for line in ledger.read_text().split() if line != "start")

    assert "APPROVAL" in compare(make_run, read_effects)
