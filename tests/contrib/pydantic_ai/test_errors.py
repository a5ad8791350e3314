"""Which errors of an agent are retried, when the app has no rules for them."""

import asyncio
import importlib
import sys

import pydantic_ai
import pytest
from pydantic_ai import (
    Agent,
    CallDeferred,
    DeferredToolRequests,
    ModelResponse,
    ModelRetry,
    RunContext,
    TextPart,
    Tool,
    UsageLimits,
    exceptions,
)
from pydantic_ai.exceptions import ModelHTTPError
from pydantic_ai.models.fallback import FallbackModel
from pydantic_ai.models.function import FunctionModel
from pydantic_ai.models.openai import OpenAIChatModel
from pydantic_ai.providers.openai import OpenAIProvider

from telha_queue import App, AsyncFlow, JobState
from telha_queue.contrib.pydantic_ai import TelhaDurability
from telha_queue.errors import JobFailed
from telha_queue.worker import ErrorRules, Permanent, Retry, Throttled
from tests.contrib.pydantic_ai.support import Counted, Script, answering
from tests.torture.agents.chat import final_items
from tests.torture.agents.model_server import ModelServer
from tests.torture.agents.worker import emit_text
from tests.workflows.harness import Calls, Run, pass_turns


def http_error(status_code, category=None, **options):
    return ModelHTTPError.for_category(category, status_code=status_code, model_name="m", **options)


def catching(agent, seen, **options):
    async def workflow(flow):
        try:
            return await answering(agent, **options)(flow)
        except Exception as error:  # noqa: BLE001
            seen.append(error)
        return await flow.wait("resume")

    return workflow


TRANSIENT = {
    "429": lambda: http_error(429, exceptions.ModelRateLimitError),
    "plain 429": lambda: http_error(429),
    "500": lambda: http_error(500, exceptions.ModelServerError),
    "plain 502": lambda: http_error(502),
    "cut": lambda: exceptions.ModelConnectionError("m", "cut"),
}
FINAL = {  # the default rules would retry these texts
    "400": lambda: http_error(400, exceptions.ModelRequestRejectedError, body="timeout is invalid"),
    "plain 422": lambda: http_error(422, body="timeout is invalid"),
    "quota": lambda: http_error(429, exceptions.ModelQuotaExceededError, body="rate limit"),
    "behavior": lambda: exceptions.UnexpectedModelBehavior("timed out"),
}


@pytest.mark.parametrize("name", TRANSIENT)
def test_transient_error_is_retried_before_the_caller_sees_it(queue, name):
    script, seen = Script(errors=[TRANSIENT[name](), TRANSIENT[name]()]), []
    assert (Run(queue, catching(script.agent(), seen)).result(), seen) == ("go #3", [])


@pytest.mark.parametrize("name", [*TRANSIENT, *FINAL])
def test_caller_sees_the_librarys_error_also_in_a_replay(queue, name):
    make = (TRANSIENT | FINAL)[name]
    script, seen = Script(errors=[make() for _ in range(9)]), []
    run = Run(queue, catching(script.agent(), seen))
    run.run()
    run.signal("resume")
    run.result()
    assert script.requests == (3 if name in TRANSIENT else 1)
    assert [(type(each), str(each)) for each in seen] == [(type(make()), str(make()))] * 2


@pytest.mark.parametrize("is_compensated", [False, True])
def test_error_of_a_gathered_run_is_retried_unless_later_runs_have_reacted(queue, is_compensated):
    agent = Script(errors=[FINAL["400"]()]).agent()

    async def workflow(flow):
        semaphore = asyncio.Semaphore(2)

        async def limited(prompt):
            async with semaphore:
                await agent.run(prompt)

        if any(await asyncio.gather(*map(limited, "abcdef"), return_exceptions=True)):
            await asyncio.gather(*map(limited, "uv" if is_compensated else ""))
            raise Permanent("one failed")

    run = Run(queue, workflow)
    assert run.run().state is JobState.DEAD
    run.retry()
    assert run.run().state is (JobState.DEAD if is_compensated else JobState.COMPLETED)


@pytest.mark.parametrize("name", FINAL)
def test_uncaught_final_error_is_not_retried(queue, name):
    script = Script(errors=[FINAL[name]()])
    record = Run(queue, answering(script.agent())).run()
    assert (record.dead_reason, script.requests) == ("not_retryable", 1)
    assert type(FINAL[name]()).__name__ in record.last_error.splitlines()[0]


def test_agents_of_parallel_tools_share_a_usage_limit(queue):
    script = Script("a", "a")
    delegate = script.agent(Counted("a").tool, name="delegate")

    async def ask(ctx: RunContext) -> str:
        return (await delegate.run("go", usage=ctx.usage, usage_limits=UsageLimits(request_limit=5))).output

    record = Run(queue, answering(Script("ask ask ask ask ask ask").agent(ask))).run()
    assert "UsageLimitExceeded" in record.last_error
    assert script.requests <= 4


def test_running_calls_count_against_the_tool_limit_of_their_agents(queue):
    pay, limits = Counted("pay"), UsageLimits(tool_calls_limit=4)
    delegate = Script("pay").agent(pay.tool, name="delegate")

    async def ask(ctx: RunContext) -> str:
        return (await delegate.run("go", usage=ctx.usage, usage_limits=limits)).output

    record = Run(queue, answering(Script("ask ask ask").agent(ask), usage_limits=limits)).run()
    assert "UsageLimitExceeded" in record.last_error
    assert pay.calls <= 1


def test_usage_limit_is_not_retried(queue):
    workflow = answering(Script("a", "a").agent(Counted("a").tool), usage_limits=UsageLimits(request_limit=1))
    record = Run(queue, workflow).run()
    assert (record.dead_reason, record.attempts) == ("not_retryable", 1)


@pytest.mark.parametrize(
    ("rules", "requests"),
    [(ErrorRules(permanent=(ModelHTTPError,)), 1), (ErrorRules(permanent=(Exception,), unknown="dead"), 2)],
)
def test_only_a_rule_that_names_the_class_overrides(queue, rules, requests):
    script = Script(errors=[http_error(500)])
    Run(queue, answering(script.agent())).run(rules=rules)
    assert script.requests == requests


def test_retry_after_is_honored(queue, clock):
    script = Script(errors=[http_error(429, exceptions.ModelRateLimitError, headers={"retry-after": "77"})])
    run = Run(queue, answering(script.agent()))
    assert run.run().not_before == queue.now_us() + 77_000_000
    clock.advance(77)
    assert run.result() == "go #2"


@pytest.mark.parametrize(("second", "state"), [("429", JobState.COMPLETED), ("400", JobState.DEAD)])
def test_fallback_model_is_retried_if_one_model_may_recover(queue, second, state):
    scripts = Script(errors=[FINAL["400"](), FINAL["400"]()]), Script(errors=[(TRANSIENT | FINAL)[second]()])
    model = FallbackModel(*(FunctionModel(each.respond) for each in scripts), fallback_on=(ModelHTTPError,))
    assert Run(queue, answering(Agent(model, name="support", capabilities=[TelhaDurability()]))).run().state is state


@pytest.mark.parametrize(
    ("error", "state", "attempts", "delay_secs"),
    [
        (Permanent("no"), JobState.DEAD, 1, 0),
        (Retry(delay_secs=5), JobState.PENDING, 1, 5),
        (Throttled(delay_secs=7), JobState.PENDING, 0, 7),
    ],
)
def test_tool_chooses_its_outcome_and_its_sibling_runs_once(queue, clock, error, state, attempts, delay_secs):
    script, failing, refund = Script("failing refund"), Counted("failing", error), Counted("refund")
    run = Run(queue, answering(script.agent(failing.tool, refund.tool)))
    record = run.run()
    assert (record.state, record.attempts) == (state, attempts)
    if state is JobState.DEAD:
        run.retry()
    else:
        assert record.not_before == queue.now_us() + delay_secs * 1_000_000
        clock.advance(delay_secs)
    assert run.result() == "go failing2 refund1 #2"


def test_unknown_error_of_a_tool_waits_for_a_slower_sibling(queue):
    failing, refunds = Counted("failing", RuntimeError("bug")), []

    async def refund() -> str:
        refunds.append(None)
        for _ in range(200):
            await asyncio.sleep(0)  # sleep: takes no time
        return "refunded"

    run = Run(queue, answering(Script("failing refund").agent(failing.tool, refund)))
    assert (run.result(), len(refunds)) == ("go failing2 refunded #2", 1)


def test_control_flow_of_a_tool_is_stored_as_its_result(queue):
    a, b = Counted("a", ModelRetry("timeout")), Counted("b", CallDeferred())
    agent = Script("a", "b").agent(a.tool, b.tool, output_type=[str, DeferredToolRequests])

    async def workflow(flow):
        [call] = (await agent.run("go")).output.calls
        await flow.wait("resume")
        return call.tool_name

    run = Run(queue, workflow)
    assert run.run().last_error is None
    run.signal("resume")
    assert (run.result(), a.calls, b.calls) == ("b", 1, 1)


@pytest.mark.parametrize(
    ("value", "remedy"), [(object(), "convert to JSON"), ("x" * 2**20, "max_payload_bytes")], ids=[0, 1]
)
def test_unstorable_result_names_the_remedy(queue, value, remedy):
    async def a():
        return value

    record = Run(queue, answering(Script("a").agent(a))).run()
    assert record.dead_reason == "not_retryable"
    assert remedy in record.last_error


def test_faults_of_a_real_client_leave_the_stream_exact():
    app, faults = App("unused"), ["429", "500", "cut"]

    @app.workflow(output=str)
    async def chat(flow: AsyncFlow) -> str:
        provider = OpenAIProvider(base_url=server.url, api_key="unused")
        provider.client.max_retries = 0
        capabilities = [TelhaDurability(event_stream_handler=emit_text)]
        async with Agent(OpenAIChatModel("mock", provider=provider), name="chat", capabilities=capabilities) as agent:
            return (await agent.run("hello")).output

    with ModelServer(lambda body: (["one ", "two"], [], faults.pop(0) if faults else None)) as server, app.testing():
        run = chat.enqueue()
        assert run.result(timeout_secs=3600) == "".join(final_items(run.output())) == "one two"
    assert faults == []


@pytest.mark.parametrize("version", ["2.84.9", "3.0.0", None])
def test_missing_or_unsupported_library_is_reported(monkeypatch, version):
    monkeypatch.setattr(pydantic_ai, "__version__", version)
    if version is None:
        monkeypatch.setitem(sys.modules, "pydantic_ai", None)
    for name in ("telha_queue.contrib.pydantic_ai", "telha_queue.contrib.pydantic_ai.version"):
        monkeypatch.delitem(sys.modules, name)
    with pytest.raises(ImportError, match=f"2.85 or a later 2.x, not {version}: " if version else "pydantic-ai extra"):
        importlib.import_module("telha_queue.contrib.pydantic_ai")


def replying(*states):
    """Return an agent whose replies have these states, and the last one from then on."""
    requests = []

    async def respond(messages, info):
        requests.append(state := states[min(len(requests), len(states) - 1)])
        if state == "empty":
            raise exceptions.ModelEmptyResponseError("m", "the stream ended without an event")
        return ModelResponse([TextPart(f"{state} #{len(requests)}")], state=state)

    return Agent(FunctionModel(respond), name="support", capabilities=[TelhaDurability()])


@pytest.mark.parametrize("state", ["empty", "incomplete"])
def test_reply_that_was_cut_off_is_requested_again(queue, state):
    seen = []
    assert (Run(queue, catching(replying(state, state, "complete"), seen)).result(), seen) == ("complete #3", [])


def test_last_attempt_does_not_keep_an_incomplete_reply(queue):
    record = Run(queue, answering(replying("incomplete"))).run()
    assert (record.dead_reason, record.attempts) == ("attempts", 3)
    assert "the reply ended before its last event" in record.last_error


def test_last_attempt_raises_the_error_of_an_empty_reply(queue):
    record = Run(queue, answering(replying("empty"))).run()
    assert (record.attempts, record.last_error.partition(":")[0]) == (3, "ModelEmptyResponseError")


def hanging(calls, **options):
    async def hang() -> str:
        calls.append(None)
        await asyncio.Event().wait()

    return Script("hang").agent(Tool(hang, **options))


@pytest.mark.parametrize(("transient", "attempts"), [((), 1), ((exceptions.RunTimedOut,), 3), ((TimeoutError,), 3)])
@pytest.mark.parametrize("is_grouped", [False, True])
def test_timeout_of_a_run_is_retried_only_if_a_rule_names_it(queue, is_grouped, transient, attempts):
    run_agent = answering(hanging([]), timeout=0.3)

    async def in_a_group(flow):
        async with asyncio.TaskGroup() as group:
            group.create_task(run_agent(flow))

    record = Run(queue, in_a_group if is_grouped else run_agent).run(rules=ErrorRules().extended(transient=transient))
    assert (record.state, record.attempts) == (JobState.DEAD, attempts)
    assert "RunTimedOut" in record.last_error


def resume_after_escalating(queue, clock, calls, block):
    """Run a workflow that handles the error of a group with this block, and then replay it."""

    async def workflow(flow):
        try:
            async with asyncio.TaskGroup() as group:
                await block(flow, group)
        except* LookupError:
            await flow.step("escalate", calls.append, "escalate")
        await flow.sleep("pause", 1)

    (run := Run(queue, workflow)).run()
    clock.advance(1)
    run.result()


def test_agent_in_the_block_of_a_group_is_replayed_after_a_task_of_the_group_has_failed(queue, clock):
    calls = []

    async def block(flow, group):
        has_begun, has_failed = asyncio.Event(), asyncio.Event()

        async def refund() -> str:
            has_begun.set()
            await has_failed.wait()
            calls.append("refund")
            return "refunded"

        async def fail():
            await flow.step("search", has_begun.wait)
            await pass_turns(200)  # in a replay, lets the agent go on first
            has_failed.set()
            raise LookupError

        group.create_task(fail())
        await answering(Script("refund").agent(refund))(flow)

    resume_after_escalating(queue, clock, calls, block)
    assert calls == ["refund", "escalate"]


def test_agent_in_a_branch_raises_its_error_again_although_that_has_cancelled_a_tool(queue, clock):
    async def block(flow, group):
        has_failed = asyncio.Event()

        async def refund() -> str:
            has_failed.set()
            raise LookupError

        async def search() -> str:
            return "found"

        group.create_task(flow.step("audit", has_failed.wait))
        group.create_task(answering(Script("refund" + " search" * 5).agent(refund, search))(flow))

    resume_after_escalating(queue, clock, calls := [], block)
    assert calls == ["escalate"]


def test_resumed_run_gets_a_new_deadline(queue):
    deadlines = []

    async def a(ctx: RunContext) -> str:
        deadlines.append(ctx.deadline)
        if len(deadlines) == 1:
            raise Retry(delay_secs=0)
        return "done"

    assert Run(queue, answering(Script("a").agent(a), timeout=60)).result() == "go done #2"
    assert deadlines[0] < deadlines[1]


@pytest.mark.parametrize("is_of_run", [True, False])
def test_workflow_goes_on_after_a_timeout_which_a_replay_repeats(queue, is_of_run):
    calls, errors = [], []

    async def workflow(flow):
        secs = 3600 if errors else 2
        try:
            async with asyncio.timeout(None if is_of_run else secs):
                await hanging(calls).run("go", timeout=secs if is_of_run else None)
        except Exception as error:  # noqa: BLE001
            errors.append(type(error).__name__)
        await flow.wait("resume")

    (run := Run(queue, workflow)).run()
    run.signal("resume")
    run.result()
    assert (errors, len(calls)) == (["RunTimedOut" if is_of_run else "TimeoutError"] * 2, 1)


@pytest.mark.parametrize("place", ["workflow", "handled", "tool", "task"])
def test_api_key_in_a_rejected_header_is_not_stored(place):
    app = App("unused")

    async def ask() -> str:
        provider = OpenAIProvider(base_url=server.url, api_key="an-invented-key\n")
        provider.client.max_retries = 0
        capabilities = [] if place == "tool" else [TelhaDurability()]
        async with Agent(OpenAIChatModel("mock", provider=provider), name="chat", capabilities=capabilities) as agent:
            return (await agent.run("hello")).output

    @app.workflow(max_attempts=1)
    async def chat(flow: AsyncFlow) -> None:
        try:
            await (Script("ask").agent(ask).run("go") if place == "tool" else ask())
        except exceptions.ModelAPIError:
            if place == "handled":
                await flow.step("apologize", str)
            raise

    job = app.task(max_attempts=1)(ask) if place == "task" else chat
    with ModelServer(lambda body: ([], [], None)) as server, app.testing():
        handle = job.enqueue()
        with pytest.raises(JobFailed):
            handle.result(60)
        stored = f"{handle.record().last_error} {[each.exception for each in handle.steps()] if job is chat else ''}"
    assert "check the API key" in stored
    assert "an-invented-key" not in stored


def test_retry_keeps_the_step_after_an_agent_that_has_waited_for_a_failed_ones_slot():
    app, calls = App("unused"), Calls(a=[LookupError()], b=[LookupError()])
    agent = Agent("test", name="reader", deps_type=str, capabilities=[TelhaDurability()])

    @agent.tool
    async def look(context: RunContext[str]) -> str:
        return calls(context.deps)

    @app.workflow
    async def batch(flow: AsyncFlow) -> None:
        slot = asyncio.Semaphore(2)

        async def process(item):
            async with slot:
                await agent.run(item, deps=item)
                await flow.step("save", calls, item.upper())

        for error in filter(None, await asyncio.gather(*map(process, "abcd"), return_exceptions=True)):
            raise error

    with app.testing():
        batch.enqueue().result(86_400)
    assert sorted(calls) == [*"ABCDaabbcd"]
