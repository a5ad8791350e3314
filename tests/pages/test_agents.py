"""An agent's run on its job's page, and the way from there to a retry."""

from __future__ import annotations

import re

import pytest

from telha_queue import JobState
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.sample_agent import conversation, hostile_agent, request, store_agent
from tests.sample_workflow import ACME
from tests.workflows.harness import Calls, Run


def test_run_reads_like_a_conversation(client, queue):
    page = f"/jobs/{conversation(queue).job_id}"
    text = client.text_of(page)
    expected = [
        "Total: 1,300 input and 35 output tokens.",
        "User Where is my order? 1 support: model request completed",
        "Model Let me look. Calls find_order (order=7) refund (order=8)",
        "100 input and 10 output tokens model small-1 Value",
        'Result {"status": "lost"} 1,000 input and 5 output tokens in the agents that it called',
        "3 support: refund rejected",
        "Reason order 8 is not yours",
        "Rejected The call of track: Unknown tool 5 support: model request",
    ]
    assert re.search(".*".join(map(re.escape, expected)), text), text
    assert client.get(client.link(page, "Download")).json()["prompt"] == "e43c7340223ebf65"


def test_retry_from_a_step_is_offered_first_and_confirmed(client, queue):
    job = conversation(queue)
    page = f"/jobs/{job.job_id}"
    assert re.search("Retry from step 6… Retry this job .* stored rejection of step 6", client.text_of(page))
    assert "1 step will run again" in client.text_of(client.link(page, "Retry from step 6…"))
    text = client.text_of(f"{page}/steps/5/retry")
    assert re.search("2 steps will run again .* 5 support: model request .* 6 support: refund rejected", text)
    assert "find_order" not in text
    assert [client.get(f"{page}/steps/{number}/retry").status_code for number in (0, 7, "x")] == [422] * 3
    retry = f"{page}/steps/6/retry"
    assert client.submit_form(retry, retry, version="of an earlier death").status_code == 409
    assert queue.get(ACME, job.job_id).state is JobState.DEAD
    client.submit_form(retry, retry)
    assert "6 support: refund discarded" in client.text_of(page)
    assert client.get(f"{page}/steps/5/retry").status_code == 409


def test_reply_that_ended_the_run_is_marked(client, queue):
    job = store_agent(queue, request("first"), request("last"), error="no", retry_step=2)
    text = client.text_of(f"/jobs/{job.job_id}")
    assert re.findall(r"(\w+) Rejected The agent gave up", text) == ["last"]


def test_long_confirmation_counts_the_rest(client, queue):
    page = f"/jobs/{store_agent(queue, *[request('a')] * 60, error='no').job_id}"
    assert re.search("59 steps will run again .* And 9 later steps", client.text_of(f"{page}/steps/2/retry"))


def test_running_steps_follow_the_last_stored_one(client, queue):
    job = store_agent(queue, *[request("a")] * 26, running=["<b>\x1b", *"abcdefghijk"])
    text = client.text_of(f"/jobs/{job.job_id}")
    assert r'This workflow is running 12 steps; the oldest, "<b>\x1b", began 5 s ago.' in text
    assert "i running 5 s so far And 2 more running steps." in text
    assert "<b>" not in client.get(f"/jobs/{job.job_id}").text
    assert "so far And" not in client.text_of(f"/jobs/{job.job_id}?steps_from=1")
    assert "fetch running 5 s so far" in client.text_of(f"/jobs/{store_agent(queue, running=['fetch']).job_id}")


@pytest.mark.parametrize(
    ("value_type", "expected", "has_default"), [(bool, "bool", True), (list[int], "list[int]", False)]
)
def test_signal_form_shows_the_expected_type(client, queue, value_type, expected, has_default):
    page = f"/jobs/{Run(queue, lambda flow: flow.wait('approved', value_type)).run().job_id}"
    assert f"The wait expects: {expected}" in client.text_of(page)
    assert ('value="true"' in client.get(page).text) is has_default


def test_handled_error_leads_to_a_retry_from_its_step(client, queue):
    calls = Calls(pay=[ValueError("declined")])

    def function(flow):
        try:
            return flow.step("pay", calls, "pay")
        except ValueError:
            flow.step("undo", calls, "undo")
            raise

    page = f"/jobs/{Run(queue, function).run().job_id}"
    assert re.search("Retry from step 1… Retry this job .* stored error of step 1", client.text_of(page))
    assert "2 steps will run again" in client.text_of(client.link(page, "Retry from step 1…"))
    assert "Step 2 may be too late" in client.text_of(f"{page}/steps/2/retry")


def test_model_text_stays_text(client, queue):
    page = f"/jobs/{hostile_agent(queue).job_id}"
    for path in page, f"{page}/steps/1/retry":
        html = client.get(path).raise_for_status().text
        assert r"&lt;b&gt;\x1b[2J\ud800\u202e" in html
        assert not re.search("<b>\\\\|[\x1b\u202e]", html)
        assert len(html) < 40_000


def test_conversation_needs_the_read_permission(client, queue, directory):
    page, tokens = f"/jobs/{conversation(queue).job_id}", Tokens(directory)
    bearer = {"Authorization": f"Bearer {tokens.create('a', [ACME], [Permission.WRITE, Permission.ENQUEUE])}"}
    assert [client.get(path, headers=bearer).status_code for path in (page, f"{page}/steps/6/retry")] == [403, 403]
    client.submit_form("/login", "/login", token=tokens.create("b", [ACME], [Permission.READ]))
    assert "Let me look" in client.text_of(page)
    assert "Retry from" not in client.text_of(page)
    assert client.get(f"{page}/steps/6/retry").status_code == 403


@pytest.mark.quick
def test_frames_of_libraries_are_folded(client, make_dead_job):
    error = 'No\n  File "shop.py", line 1, in a\n  File "/lib/site-packages/httpx/a.py", line 2, in b'
    text = client.text_of(f"/jobs/{make_dead_job(error=error).job_id}")
    assert f"line 1, in a … 1 frame in httpx Show all frames {' '.join(error.split())}" in text
    assert "all frames" not in client.text_of(f"/jobs/{make_dead_job(error='No').job_id}")
