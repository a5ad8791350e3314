"""A replay gives each request and tool call of an agent its own value."""

import asyncio
import threading
from functools import partial

import anyio
import pytest
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter
from pydantic_ai import Agent, ApprovalRequired, FunctionToolset, InstrumentationSettings, RunContext, Tool
from pydantic_ai.capabilities import HandleDeferredToolCalls, Hooks, Instrumentation
from pydantic_ai.toolsets import DynamicToolset

from telha_queue import App, AsyncFlow, Flow, JobState
from telha_queue.contrib.pydantic_ai import TelhaDurability
from telha_queue.testing import memory_queue
from telha_queue.worker import Permanent, Retry
from telha_queue.workflows import current_flow
from tests.contrib.pydantic_ai.support import Counted, Script, answering
from tests.contrib.pydantic_ai.toolset_kinds import MCP_KINDS, calling, mcp_toolset, runner
from tests.polling import TIMEOUT_SECS
from tests.workflows.harness import Run, pass_turns


@pytest.fixture
def queue():
    with memory_queue() as queue:
        yield queue


def replayed(queue, function):
    """Run `function(flow, is_replay)` and replay it. Checks that both return the same, and that no step is new."""
    values = []

    async def workflow(flow):
        values.append(await function(flow, bool(values)))
        await flow.wait("resume")

    run = Run(queue, workflow)
    assert run.run().last_error is None
    steps = len(run.steps)
    run.signal("resume")
    run.result()
    assert (values[1:], len(run.steps)) == (values[:1], steps)
    return values[0], run


def test_parallel_tools_with_reused_call_ids_run_once_each(queue):
    script, a, b = Script("a a b", "a b"), Counted("a"), Counted("b")
    workflow = answering(script.agent(a.tool, b.tool))
    answer, run = replayed(queue, lambda flow, _: workflow(flow))
    assert answer == "go a1 a2 b1 a3 b2 #3"
    names = ["model request", "a", "a", "b", "model request", "a", "b", "model request"]
    assert [step.name for step in run.steps[:-1]] == [f"support: {name}" for name in names]


def test_tools_that_take_turns_in_another_order_keep_their_values(queue):
    hooks, a, late = Hooks(), Counted("a"), ["call_0"]

    @hooks.on.tool_execute
    async def take_turns(ctx, *, call, tool_def, args, handler):
        if call.tool_call_id == late[0]:
            await first_has_ended[0].wait()
        try:
            return await handler(args)
        finally:
            first_has_ended[0].set()

    async def workflow(flow, is_replay):
        late[0], first_has_ended[:] = f"call_{int(is_replay)}", [asyncio.Event()]
        return [str(part.content) for part in (await agent.run("go")).all_messages()[2].parts]

    agent, first_has_ended = Script("a a").agent(a.tool, capabilities=[hooks]), []
    assert replayed(queue, workflow)[0] == ["a2", "a1"]


@pytest.mark.parametrize("prompts", ["xxx", "xyz"])
@pytest.mark.parametrize("agent_count", [1, 3])
@pytest.mark.parametrize("shape", ["in turn", "gathered", "after steps", "after runs", "two each", "timed"])
def test_runs_keep_their_values(queue, shape, agent_count, prompts):
    script, a = Script("a a"), Counted("a")
    agents = [script.agent(a.tool, name=f"agent{index}") for index in range(agent_count)]

    async def workflow(flow, is_replay):
        async def ask(index, prompt=None):
            return (await agents[index % agent_count].run(prompt or prompts[index])).output

        async def branch(index):
            if shape == "after steps":
                await flow.step("prepare", lambda _: None, index)
            if shape == "after runs":
                await ask(index, f"prepare {index}")
            if shape.startswith("after"):  # the runs never overlap, and a replay reverses them
                await turns[index].wait()
            answers = [await ask(index) for _ in range(2 if shape == "two each" else 1)]
            if unreleased:
                unreleased.pop().set()
            return answers

        turns = [asyncio.Event() for _ in prompts]
        unreleased = turns[:: -1 if is_replay else 1]
        unreleased.pop().set()
        if shape == "in turn":
            return [await branch(index) for index in range(3)]
        if shape == "timed":
            return [await asyncio.wait_for(branch(index), 60) for index in range(3)]
        return await asyncio.gather(*map(branch, range(3)))

    answers, _ = replayed(queue, workflow)
    assert [{answer[0] for answer in each} for each in answers] == [{prompt} for prompt in prompts]
    assert len({each[0] for each in answers}) == 3


@pytest.mark.parametrize("prompts", ["xyz", "xxx"])
def test_runs_that_start_in_any_order_need_different_prompts(queue, prompts):
    agent = Script().agent()

    async def workflow(flow, is_replay=False):
        async def branch(index):
            await pass_turns(20 * (2 - index if is_replay else index))
            return (await agent.run(prompts[index])).output

        return await asyncio.gather(*map(branch, range(3)), return_exceptions=True)

    if prompts == "xyz":
        assert [answer[0] for answer in replayed(queue, workflow)[0]] == [*prompts]
    else:
        record = Run(queue, workflow).run()
        assert record.state is JobState.DEAD
        assert "vary the prompt" in record.last_error


def test_concurrent_runs_cannot_share_an_id(queue):
    agent = Script().agent()

    async def workflow(flow):
        await asyncio.gather(agent.run("x", run_id="same"), agent.run("y", run_id="same"))

    assert "give each its own" in Run(queue, workflow).run().last_error


def test_deploy_may_change_instructions_and_toolset(queue):
    script, a = Script("a a"), Counted("a")
    before = script.agent(a.tool, instructions="Be brief.")
    after = script.agent(instructions="Be kind.", toolsets=[FunctionToolset([a.tool, Counted("new").tool], id="moved")])

    async def workflow(flow, is_replay):
        return (await (after if is_replay else before).run("go")).output

    assert replayed(queue, workflow)[0] == "go a1 a2 #2"


@pytest.mark.parametrize("is_declared", [False, True])
def test_run_that_a_deploy_adds_takes_no_other_run_s_answer(queue, is_declared):
    agent, is_deployed = Script().agent(), False

    async def workflow(flow):
        if is_deployed and (not is_declared or flow.added("moderate")):
            await agent.run("moderate")
        answer = (await agent.run("draft")).output
        await flow.wait("go")
        return answer

    (run := Run(queue, workflow)).run()
    is_deployed = True
    run.signal("go")
    if is_declared:
        assert run.result() == "draft #1"
    else:
        assert "has another prompt than its stored run" in run.run().last_error


def test_error_that_a_later_run_has_handled_stays_stored(queue):
    book, last = Counted("book", ValueError()), Counted("last", Permanent())
    agents = Script("book").agent(book.tool), Script().agent(), Script("last").agent(last.tool)

    async def workflow(flow):
        try:
            await agents[0].run("book")
        except ValueError:
            await agents[1].run("apologize")
            await agents[2].run("last")

    (run := Run(queue, workflow)).run()
    run.retry()
    run.result()
    assert (book.calls, last.calls) == (1, 2)


def test_dynamic_toolset_and_long_names(queue):
    a = Counted("a")
    toolset = DynamicToolset(lambda ctx: FunctionToolset([a.tool]), id="dynamic")
    workflow = answering(Script("a a").agent(name="é" * 200, toolsets=[toolset]))
    assert replayed(queue, lambda flow, _: workflow(flow))[0] == "go a1 a2 #2"


def test_agent_in_a_tool_or_a_step_runs_as_usual(queue):
    inner = Script("a").agent(Counted("a").tool, name="inner")

    async def delegate() -> str:
        return (await inner.run("sub")).output

    async def workflow(flow, _):
        return [await flow.step("whole", delegate), (await Script("delegate").agent(delegate).run("go")).output]

    answers, run = replayed(queue, workflow)
    assert answers == ["sub a1 #2", "go sub a2 #4 #2"]
    assert not any("inner" in step.name for step in run.steps)


def test_agent_outside_an_async_workflow_runs_as_usual():
    app, agent = App("unused"), Script("a a").agent(Counted("a").tool)

    @app.task
    async def plain() -> str:
        return (await agent.run("task")).output

    @app.workflow
    def blocking(flow: Flow) -> str:
        return flow.step("ask", lambda: asyncio.run(agent.run("sync")).output)

    assert asyncio.run(agent.run("alone")).output == "alone a1 a2 #2"
    with app.testing():
        assert plain.enqueue().result(0) == "task a3 a4 #4"
        assert ((run := blocking.enqueue()).result(0), len(run.steps())) == ("sync a5 a6 #6", 1)


def test_runs_whose_threads_change_their_order_replay_without_a_stall(queue, monkeypatch):
    monkeypatch.setattr("telha_queue.workflows.overlap.stored.STALL_SECS", 3600)
    script = Script("a")

    async def workflow(_flow, is_replay):
        first = "y" if is_replay else "x"
        lock, has_lock = asyncio.Lock(), threading.Event()
        agent = script.agent(Counted("a").tool)

        async def branch(prompt):
            # The library runs sync hooks like this, and the workflow does not see those threads.
            await anyio.to_thread.run_sync(int if prompt == first else partial(has_lock.wait, TIMEOUT_SECS))
            async with lock:
                has_lock.set()
                return (await agent.run(prompt)).output

        return await asyncio.gather(*map(branch, "xy"))

    answers, _ = replayed(queue, workflow)
    assert (answers, script.requests) == (["x a1 #2", "y a2 #4"], 4)


@pytest.mark.parametrize("kind", MCP_KINDS)
def test_runs_with_an_mcp_session_replay_without_a_stall(queue, monkeypatch, tmp_path, kind):
    monkeypatch.setattr("telha_queue.workflows.overlap.stored.STALL_SECS", 3600)
    effects, ledger = [], tmp_path / "ledger"
    pytest.importorskip("fastmcp")  # in the workflow, that would fail the job

    async def workflow(flow, _is_replay):
        run = runner(kind, calling(["a b", "c"], effects), mcp_toolset(ledger))

        async def branch(prompt):
            return await flow.step("save", str.upper, (await run(prompt)).output)

        return await asyncio.gather(*map(branch, "xy"))

    answers, _ = replayed(queue, workflow)
    assert (answers, len(effects)) == (["X A B C", "Y A B C"], 6)
    assert sorted(each for each in ledger.read_text().split() if each != "start") == [*"aabbcc"]


async def approve(ctx, requests):
    flow = current_flow()
    return requests.build_results(
        approvals={call.tool_call_id: await flow.wait("approve", bool) for call in requests.approvals}
    )


@pytest.mark.parametrize("timeout", [None, 3600])
def test_approvals_over_many_turns(queue, timeout):
    script, a, refund, asked = Script(*["a refund unsure"] * 5), Counted("a"), Counted("refund"), []

    async def unsure(ctx: RunContext) -> str:
        asked.append(ctx.tool_call_approved)
        if not ctx.tool_call_approved:
            raise ApprovalRequired
        return "sure"

    tools = a.tool, Tool(refund.tool, requires_approval=True), unsure
    agent = script.agent(*tools, capabilities=[HandleDeferredToolCalls(handler=approve)])
    run = Run(queue, answering(agent, timeout=timeout))
    for _ in range(10):
        record = run.run()
        assert (record.state, record.attempts) == (JobState.PENDING, 0)
        run.signal("approve", True)
    assert run.result().count("refund") == 5
    assert (script.requests, a.calls, refund.calls, asked) == (6, 5, 5, [False, True] * 5)


def test_replay_check_accepts_an_agent(caplog):
    app, script, a, refund = App("unused"), Script("a a refund", "a"), Counted("a"), Counted("refund")
    tools = a.tool, Tool(refund.tool, requires_approval=True)
    agent, other = script.agent(*tools, capabilities=[HandleDeferredToolCalls(handler=approve)]), Script("a a")
    helper = other.agent(a.tool, name="helper")

    @app.workflow
    async def chat(flow: AsyncFlow) -> list[str]:
        first = await agent.run(await flow.step("prompt", lambda: "go"))
        await flow.step("between", lambda: None)
        return [each.output for each in (first, *await asyncio.gather(helper.run("x"), helper.run("x")))]

    with app.testing(replay=True):
        run = chat.enqueue()
        run.signal("approve", True)
        assert len({*run.result(timeout_secs=60)}) == 3
        assert run.record().lease_generation > 2
    assert (script.requests, other.requests, a.calls, refund.calls, caplog.messages) == (3, 4, 7, 1, [])


def test_replayed_calls_are_not_traced_again(queue):
    provider, exporter = TracerProvider(), InMemorySpanExporter()
    provider.add_span_processor(SimpleSpanProcessor(exporter))
    tracing = Instrumentation(settings=InstrumentationSettings(tracer_provider=provider))
    workflow = answering(Script("a").agent(Counted("a").tool, capabilities=[tracing]))
    replayed(queue, lambda flow, _: workflow(flow))
    names = [span.name.split()[0] for span in exporter.get_finished_spans()]
    assert (names.count("chat"), names.count("execute_tool")) == (2, 1)


def test_one_gathered_run_waits_for_an_approval_while_another_is_retried(queue):
    a, refund, flaky = Counted("a"), Counted("refund"), Counted("flaky", Retry(delay_secs=0))
    handler = HandleDeferredToolCalls(handler=approve)
    first = Script("refund", "refund").agent(Tool(refund.tool, requires_approval=True), capabilities=[handler])
    second = Script("a a", "flaky a", "a", "a").agent(a.tool, flaky.tool, name="other")

    async def workflow(flow):
        return [each.output for each in await asyncio.gather(first.run("x"), second.run("y"))]

    run = Run(queue, workflow)
    for _ in range(2):
        assert run.run().state is JobState.PENDING
        run.signal("approve", True)
    assert run.result() == ["x refund1 refund2 #3", "y a1 a2 flaky2 a3 a4 a5 #5"]


def test_runs_of_one_task_may_wait_for_the_same_signal(queue):
    tool = Tool(Counted("refund").tool, requires_approval=True)
    agent = Script("refund").agent(tool, capabilities=[HandleDeferredToolCalls(handler=approve)])

    async def workflow(flow):
        return [(await agent.run("go")).output for _ in range(2)]

    run = Run(queue, workflow)
    for answer in False, True:
        run.run()
        run.signal("approve", answer)
    assert ["refund1" in each for each in run.result()] == [False, True]


@pytest.mark.parametrize("method", ["run_stream", "iter"])
def test_other_ways_to_run(queue, method):
    a = Counted("a")
    agent = Agent("test", name="support", tools=[a.tool, Counted("b").tool], capabilities=[TelhaDurability()])

    async def workflow(flow, _):
        async with getattr(agent, method)("go") as run:
            if method == "run_stream":
                return await run.get_output()
            async for _node in run:
                pass
            return run.result.output

    assert (replayed(queue, workflow)[0], a.calls) == ('{"a":"a1","b":"b1"}', 1)


def test_suspension_is_not_logged_for_a_run_that_has_yet_to_be_awaited(queue):
    tool = Tool(Counted("refund").tool, requires_approval=True)
    first = Script("refund").agent(tool, capabilities=[HandleDeferredToolCalls(handler=approve)])
    second = Script(*"aaaaa").agent(Counted("a").tool, name="other")

    async def workflow(flow):
        runs = [asyncio.create_task(each.run("x")) for each in (first, second)]
        await asyncio.wait(runs)
        return [each.result().output for each in runs]

    assert Run(queue, workflow).run().state is JobState.PENDING
