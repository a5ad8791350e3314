"""How a tool of a late toolset leaves its step, and what the user is told about a tool that cannot be one."""

import asyncio
from copy import copy
from dataclasses import dataclass, field, replace
from types import SimpleNamespace

import pytest
from pydantic_ai import Agent, FunctionToolset, RunContext, Tool, WrapperToolset
from pydantic_ai.capabilities import AbstractCapability, PrefixTools

from telha_queue import JobState
from telha_queue.contrib.pydantic_ai import TelhaDurability
from telha_queue.workflows import current_flow
from tests.contrib.pydantic_ai.support import Counted, Script, answering
from tests.contrib.pydantic_ai.toolset_kinds import LATE_KINDS, calling, mcp_toolset, runner
from tests.workflows.harness import Run

OPT_OUTS = {"tool": lambda: {"durable": False}, "option": lambda: {"durability": TelhaDurability(all_toolsets=False)}}


def resuming(run, **options):
    async def workflow(flow):
        output = (await run("go", **options)).output
        await flow.wait("resume")
        return output

    return workflow


def finish(run):
    assert run.run().last_error is None
    run.signal("resume")
    return run.result()


async def waiting(ctx: RunContext, how: str) -> str:
    return await current_flow().wait("answer", str)


async def huge(ctx: RunContext, how: str) -> str:
    return "x" * 2**20


async def opaque(ctx: RunContext, how: str) -> object:
    return object()


@pytest.mark.parametrize("tool", [waiting, huge, opaque])
@pytest.mark.parametrize(("kind", "opt_outs"), [("run", 2), ("constructor", 1), ("dynamic", 0)])
def test_tool_that_cannot_be_a_step_is_told_the_opt_outs_that_apply(queue, kind, opt_outs, tool):
    record = Run(queue, resuming(runner(kind, calling(["a"], []), tool))).run()
    summary = record.last_error.splitlines()[0]
    assert (record.dead_reason, summary.partition(":")[0]) == ("not_retryable", "InvalidStep")
    assert ["durable=False" in summary, "all_toolsets=False" in summary] == [opt_outs > 0, opt_outs > 1]
    assert "timeouts" not in summary


@pytest.mark.parametrize("opt_out", OPT_OUTS)
@pytest.mark.parametrize("kind", LATE_KINDS)
def test_opt_out_repairs_a_dead_run_whose_tool_waits(queue, kind, opt_out, caplog):
    model = calling(["a"], effects := [])
    run = Run(queue, resuming(runner(kind, model, waiting)))
    assert run.run().state is JobState.DEAD
    caplog.clear()
    run.function = resuming(runner(kind, model, waiting, **OPT_OUTS[opt_out]()))
    run.retry()
    run.run()
    run.signal("answer", "yes")
    run.signal("resume")
    assert (run.result(), effects, caplog.messages) == ("go yes", ["request"] * 2, [])


@pytest.mark.parametrize("opt_out", OPT_OUTS)
def test_removing_an_opt_out_does_not_disturb_a_finished_run(queue, opt_out):
    def act(ctx: RunContext, how: str) -> str:  # not async, which the library would require for `durable=False`
        return "done"

    run = Run(queue, resuming(runner("run", calling(["a"], []), act, **OPT_OUTS[opt_out]())))
    run.run()
    run.function = resuming(runner("run", calling(["a"], []), act))
    assert finish(run) == "go done"


@dataclass
class Cart:
    items: list[str] = field(default_factory=list)


@pytest.mark.parametrize("deps_type", [Cart, SimpleNamespace])
def test_tool_that_changes_deps_needs_the_opt_out(queue, deps_type):
    async def act(ctx: RunContext, how: str) -> str:
        ctx.deps.items.append(how)
        return how

    def shopping(durable):
        async def workflow(flow):
            run_agent = runner("decorator", calling(["a", "b"], []), act, durable=durable)
            await resuming(run_agent, deps=(cart := deps_type(items=[])))(flow)
            return cart.items

        return workflow

    record = (run := Run(queue, shopping(None))).run()
    assert (record.dead_reason, record.attempts) == ("not_retryable", 1)
    assert "deps changed" in record.last_error
    assert "durable=False" in record.last_error
    run.function = shopping(False)
    run.retry()
    assert finish(run) == ["a", "b"]


@pytest.mark.parametrize("outlasts_step", [False, True])
def test_workflow_code_may_change_deps_beside_a_step(queue, outlasts_step):
    has_begun, has_changed, has_ended = asyncio.Event(), asyncio.Event(), asyncio.Event()

    async def read() -> str:
        has_begun.set()
        await has_changed.wait()
        has_ended.set()
        return "read"

    async def add(ctx: RunContext) -> str:
        await has_begun.wait()
        ctx.deps.items.append("lamp")
        asyncio.get_running_loop().call_later(0.01, has_changed.set)
        if outlasts_step:
            await has_ended.wait()
        return "added"

    agent = Script("read add").agent(read, Tool(add, durable=False))
    assert Run(queue, answering(agent, deps=Cart())).result() == "go read added #2"


def test_tool_that_only_reads_deps_is_accepted(queue, caplog):
    async def act(ctx: RunContext, how: str) -> str:
        return ctx.deps.items[0]

    workflow = resuming(runner("run", calling(["a"], []), act), deps=Cart(["lamp"]))
    assert (finish(Run(queue, workflow)), caplog.messages) == ("go lamp", [])


def test_client_as_deps_may_change_its_own_state(queue):
    async def fetch(ctx: RunContext) -> str:
        ctx.deps._state, ctx.deps.cached_connection = "opened", object()
        return "page"

    workflow = answering(Script("fetch").agent(fetch), deps=SimpleNamespace(_state="unopened", url="/"))
    assert Run(queue, workflow).result() == "go page #2"


def test_wrapper_that_answers_a_call_itself_is_reported_once(queue, caplog):
    class Answering(WrapperToolset):
        async def call_tool(self, name, tool_args, ctx, tool):
            return "cached"

    agent = Script("a", "a").agent(toolsets=[Answering(FunctionToolset([Counted("a").tool], id="tools"))])
    assert finish(Run(queue, resuming(agent.run))) == "go cached cached #3"
    assert ["a wrapper toolset has answered a call of 'a'" in each for each in caplog.messages] == [True]


def test_wrapper_uses_the_attributes_of_a_late_toolset(queue):
    class Counting(WrapperToolset):
        async def call_tool(self, name, tool_args, ctx, tool):
            self.wrapped.seen = self.wrapped.id, [*copy(self.wrapped).tools]
            return await super().call_tool(name, tool_args, ctx, tool)

    inner = FunctionToolset([Counted("a").tool], id="shop")
    assert finish(Run(queue, resuming(Script("a").agent().run, toolsets=[Counting(inner)]))) == "go a1 #2"
    assert inner.seen == ("shop", ["a"])


def test_librarys_own_tools_cause_no_warning(queue, caplog):
    tools = FunctionToolset([Tool(Counted("a").tool, defer_loading=True)])
    agent = Agent("test", name="support", capabilities=[TelhaDurability()])
    assert "search_tools" in finish(Run(queue, resuming(agent.run, toolsets=[tools])))
    assert caplog.messages == []


def test_wrapper_that_cannot_be_copied_still_works(queue):
    class Logging(WrapperToolset):
        def __init__(self, wrapped, log):
            super().__init__(wrapped)

        async def for_run(self, ctx):
            self.wrapped = await self.wrapped.for_run(ctx)
            return self

    class Wrapping(AbstractCapability):
        def get_wrapper_toolset(self, toolset):
            return Logging(toolset, [])

    with pytest.raises(TypeError):
        replace(Logging(FunctionToolset(), []))
    agent = Script("a").agent(capabilities=[Wrapping()])
    workflow = resuming(agent.run, toolsets=[FunctionToolset([Counted("a").tool])])
    assert finish(Run(queue, workflow)) == "go a1 #2"


@pytest.mark.parametrize("place", ["wrapper", "run"])
def test_capability_may_be_wrapped_or_given_to_the_run(queue, place):
    a, options = Counted("a"), {"capabilities": [TelhaDurability()]} if place == "run" else {}
    capabilities = [PrefixTools(TelhaDurability(), prefix="x")] if place == "wrapper" else []
    agent = Agent("test", name="support", capabilities=capabilities)
    workflow = resuming(agent.run, toolsets=[FunctionToolset([a.tool])], **options)
    assert (finish(Run(queue, workflow)), a.calls) == ('{"a":"a1"}', 1)


def test_deploy_may_move_a_tool_to_the_constructor(queue):
    calls = []

    async def act(ctx: RunContext, how: str) -> str:
        calls.append(how)
        return "done"

    run = Run(queue, resuming(runner("run", calling(["a"], []), act)))
    run.run()
    run.function = resuming(runner("constructor", calling(["a"], []), act))
    assert (finish(run), calls) == ("go done", ["a"])


@pytest.mark.timeout(300)
@pytest.mark.parametrize(("kind", "starts"), [("mcp", 1), ("run mcp", 2)])
def test_replay_starts_an_mcp_server_only_if_its_toolset_is_late(queue, tmp_path, kind, starts):
    ledger = tmp_path / "ledger"
    run = Run(queue, resuming(runner(kind, calling(["a", "b"], []), mcp_toolset(ledger))))
    assert finish(run) == "go A B"
    assert sorted(ledger.read_text().split()) == ["a", "b", *["start"] * starts]
