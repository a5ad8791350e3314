"""What operators' views read from an agent's stored steps, and the step that they advise a retry from."""

import json
import random

import pytest

from telha_queue.render import agents, workflows
from telha_queue.render.agents import NOT_AN_AGENT, ToolResult, Usage
from telha_queue.testing import memory_queue
from telha_queue.workflows.failures import describe_error
from telha_queue.workflows.status import read_status
from tests.sample_agent import conversation, rejected, reply, request, store_agent
from tests.sample_workflow import ACME

pytestmark = pytest.mark.quick

HANDLED = "charge", None, {"error": "declined", "exception": {}, "value": b""}


@pytest.fixture
def queue(clock):
    with memory_queue(clock=clock) as queue:
        yield queue


def read(value, name="support: x"):
    return agents.read_step(name, json.dumps(value).encode(), None)


@pytest.mark.parametrize("has_digest", [False, True])
@pytest.mark.parametrize("is_streamed", [False, True])
def test_reply_is_found_in_each_wrapper(has_digest, is_streamed):
    value = reply("x" * 100_000, ("find", {"order": 7}), ("find", '{"order": "é"}'), ("find", "{oops"), ("list", None))
    value = ({"response": value} if is_streamed else value) | {"telha": {"prompt_text": "Hi", "late_steps": True}}
    step = read({"prompt": "digest", "reply": value} if has_digest else value)
    assert (step.usage, step.reply.prompt, step.reply.text) == (Usage(100, 10), "Hi", "x" * 499 + "…")
    assert [*map(str, step.reply.tool_calls)] == ["find(order=7)", 'find(order="é")', "find({oops)", "list()"]


def test_reply_counts_its_failed_attempts_and_says_why_it_ended():
    attempts = [{"usage": {"input_tokens": 7, "output_tokens": 1}}, {"usage": None}]
    step = read(reply("a", *[("find", {})] * 12, failed_attempts=attempts, finish_reason="length"))
    assert (step.usage, step.reply.warning, step.reply.omitted_calls) == ((107, 11), "cut off at the token limit", 2)


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ({"result": "text", "kind": "tool_return"}, ("returned", "text")),
        ({"result": None, "kind": "tool_return"}, ("returned", "null")),
        ({"result": [1] * 99_999, "kind": "tool_content_result"}, ("returned", "[" + "1, " * 99 + "1…")),
        ({"result": {"return_value": 3, "kind": "tool-return"}, "kind": "tool_return"}, ("returned", "3")),
        ({"message": "no", "kind": "model_retry"}, ("rejected", "no")),
        ({"errors": [{"loc": ["a", 0], "msg": "bad"}], "kind": "validation_error"}, ("rejected", "a.0: bad")),
        ({"message": "broke", "kind": "tool_failed"}, ("failed", "broke")),
        ({"metadata": None, "kind": "approval_required"}, ("asked for approval", "")),
        ({"metadata": None, "kind": "call_deferred"}, ("deferred", "")),
    ],
)
def test_tool_outcomes(value, expected):
    assert read(value).tool_result == ToolResult(*expected)


def test_other_values_are_not_recognized():
    assert read(reply("a"), name="ask") is NOT_AN_AGENT
    for value in [], "text", {"kind": "later"}, {"kind": "tool_return"}, {"kind": "response"}, {"reply": 1}:
        assert read(value) is NOT_AN_AGENT
    for kind in "validation_error", "tool_failed", "approval_required":
        assert read({"kind": kind, "field": "email"}) is NOT_AN_AGENT
    for raw in b"{", b"{\xff", b'{"a":' * 99_999, json.dumps(reply("x" * agents.MAX_VALUE_BYTES)).encode():
        assert agents.read_step("a: b", raw, None) is NOT_AN_AGENT


def test_any_field_may_have_any_type():
    rng = random.Random(1)

    def damaged(value):
        if rng.random() < 0.1:
            return rng.choice([None, True, -1, 1e99, "\ud800", [], [[]], {}, {"a": {}}])
        if isinstance(value, dict):
            return {key: damaged(item) for key, item in value.items()}
        return [*map(damaged, value)] if isinstance(value, list) else value

    extras = {"prompt_text": "a", "rejected": [{"tool": "a", "reason": "b"}], "usage": {"input_tokens": 1}}
    invalid = {"errors": [{"loc": ["a"], "msg": "b"}], "kind": "validation_error", "telha": extras}
    for value in [reply("a", ("find", {"order": 7}), telha=extras), invalid] * 100:
        step = read(damaged(value))
        assert json.dumps(step.as_json(), ensure_ascii=False).encode()
        assert step.usage is None or min(step.usage) >= 0


def test_handled_error_keeps_the_usage_of_its_agents():
    error = ValueError()
    error.telha = {"usage": {"input_tokens": 5, "output_tokens": 2, "details": {}}}
    assert agents.read_step("support: ask", b"", describe_error(error)).usage == Usage(5, 2)


def test_total_says_what_it_leaves_out(queue):
    assert workflows.usage_summary(read_status(queue, conversation(queue))) == "1,300 input and 35 output tokens"
    job = store_agent(queue, ("restart", {}, {"type": "restart"}), *[request("a")] * 30)
    assert workflows.usage_summary(read_status(queue, job)) == (
        "2,500 input and 250 output tokens in steps 7 to 31 of 31; the other steps are not counted; "
        "a restart has discarded earlier steps, which are not counted"
    )
    assert workflows.usage_summary(read_status(queue, job, 1, 1)) == ""


@pytest.mark.parametrize(
    ("number", "reason"),
    [(1, "error of step 1 (charge)"), (2, "reply of step 2"), (3, "rejection of step 3"), (4, "outcome of step 4")],
)
def test_advice_names_the_recorded_step_on_every_page(queue, number, reason):
    job = store_agent(queue, HANDLED, request("a"), rejected("a", "no"), ("mail", 1), error="no", retry_step=number)
    for first_step in None, 1:
        assert f"would replay the stored {reason}" in str(read_status(queue, job, first_step, 1).retry)


@pytest.mark.parametrize("number", [None, 3, 2**32 - 1])
def test_advice_needs_a_stored_step_and_ignores_the_error(queue, number):
    error = "a plain retry replays the stored rejection; retry from step 2 (--from-step 2)"
    job = store_agent(queue, request("a"), rejected("a", "no"), error=error, retry_step=number)
    assert read_status(queue, job).retry is None


@pytest.mark.parametrize("stored", [[], [request("a")]], ids=["first step", "later step"])
def test_running_step_is_named_while_its_lease_lasts(queue, clock, stored):
    job = store_agent(queue, *stored, running=["fetch"])
    clock.advance(1)
    assert read_status(queue, job).activity == 'has been running the step "fetch" for 6 s'
    assert read_status(queue, queue.release(job)).running == ()
    assert read_status(queue, queue.lease_next(ACME, worker_id="w")).running == ()
