"""Operators' views read the library's JSON without importing it, so these tests notice when its format changes."""

import pytest

from telha_queue.workflows.status import read_status
from tests.contrib.pydantic_ai.support import answering
from tests.contrib.pydantic_ai.test_rejections import Shop
from tests.workflows.harness import Run


def status_of(queue, fault):
    return read_status(queue, Run(queue, answering(Shop(fault).agent)).run())


def test_finished_run_is_recognized(queue):
    status = status_of(queue, None)
    replies = [step.agent.reply for step in status.steps if step.agent.reply]
    assert [str(call) for reply in replies for call in reply.tool_calls] == ["refund()", "count(shelf=1)"]
    assert (replies[-1].text, replies[0].prompt, status.retry) == ("in stock", None, None)
    assert status.steps[-2].agent.tool_result == ("returned", "3")
    assert min(status.usage) > 0


@pytest.mark.parametrize(
    ("fault", "reason", "replayed"),
    [
        ("tool", "the warehouse is offline", "rejection"),
        ("validator", "no such shelf", "rejection"),
        ("arguments", "shelf: Input should be a valid integer", "reply"),
        ("unknown tool", "invented", "reply"),
        ("output", "", "reply"),
    ],
)
def test_each_rejection_has_its_reason(queue, fault, reason, replayed):
    status = status_of(queue, fault)
    reasons = [step.agent.tool_result.text for step in status.steps if step.label == "rejected"]
    reasons += (each.reason for step in status.steps if step.agent.reply for each in step.agent.reply.rejected)
    assert reasons
    assert all(each and reason in each for each in reasons)
    assert f"would replay the stored {replayed}" in str(status.retry)
