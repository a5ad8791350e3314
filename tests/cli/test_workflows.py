"""Workflows in `telha jobs show`, `result`, `signal` and `retry`."""

from __future__ import annotations

import json
import re
import shlex
import time
from collections.abc import Iterator
from pathlib import Path
from uuid import uuid4

import pytest

from telha_queue import JobState, Queue, Scope, connect
from telha_queue.cli import exits
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from telha_queue.testing import ManualClock
from tests.conftest import FAST_CONFIG
from tests.sample_agent import conversation, hostile_agent, store_agent
from tests.sample_workflow import ACME, Ingest, hostile_workflow, long_workflow


@pytest.fixture
def clock() -> ManualClock:
    """Starts at the present, because the command reads the wall clock."""
    return ManualClock(time.time_ns() // 1000)


@pytest.fixture
def queue(path: Path, clock: ManualClock) -> Iterator[Queue]:
    with Queue.open(path, FAST_CONFIG, clock) as queue, Server(queue, path, ServerSettings(http=None)):
        yield queue


def words(result) -> str:
    assert result.exit_code == 0, result.stderr
    return " ".join(result.stdout.split())


def test_counts_of_a_step_without_children_point_to_the_steps(telha, queue, clock):
    run = Ingest(queue, clock).run(has_children=False)
    counted = telha("jobs", "counts", run.job_id, "--step", "embed")
    assert "3 in total" in words(counted)
    assert counted.stderr == ""
    misspelled = telha("jobs", "counts", run.job_id, "--step", "embde")
    assert "0 in total" in words(misspelled)
    assert "has no children in step 'embde'" in misspelled.stderr
    assert f"telha jobs show {run.job_id}" in misspelled.stderr


def test_inspect_signal_and_retry(telha, queue, clock):
    run = Ingest(queue, clock).run(has_children=False)
    child = queue.fail(queue.lease_next(ACME, "embed", worker_id="w"), "blank", retryable=False)
    shown = words(telha("jobs", "show", run.job_id))
    assert "state pending, waits for 2 of 3 children; 1 dead priority" in shown
    assert '1 step split completed 2 s 40 bytes: ["page-0.png",' in shown
    assert f"CHILD ID STATE KIND 0 {child.job_id} dead embed not retryable; blank 1 " in shown
    assert "due" not in shown
    assert f"parent {run.job_id}" in words(telha("jobs", "show", child.job_id))
    queue.retry(ACME, child.job_id)
    queue.pause(kind="ingest")
    assert "waiting for the pause of" in words(telha("jobs", "show", run.job_id))
    queue.resume(kind="ingest")

    assert "waits for signal approved, until" in words(telha("jobs", "show", run.run().job_id))
    assert "children of step 2: 3 completed" in words(telha("jobs", "show", run.job_id, "--step", 2))
    telha("jobs", "signal", run.job_id, "approved")
    for _ in range(2):
        telha("jobs", "signal", run.job_id, "note", '{"by": "ada"}', "--idempotency-key", "once")
    workflow = json.loads(telha("jobs", "show", run.run().job_id, "--json").stdout)["workflow"]
    assert workflow["activity"].startswith("sleeps until")
    assert [(each["name"], each["value_preview"]) for each in workflow["signals"]] == [("note", '{"by":"ada"}')]
    assert telha("jobs", "result", run.job_id, "--step", 3).stdout == "true"
    assert telha("jobs", "result", run.job_id, "--step", "approved").stdout == "true"

    for step in ("1", "split"):
        shown = words(telha("jobs", "show", run.finish().job_id))
        assert "workflow failed at step 5 (publish)" in shown
        assert "5 step publish failed 4 s the index is read-only UNCONSUMED SIGNAL" in shown
        assert words(telha("jobs", "retry", run.job_id, "--from-step", step)) == f"{run.job_id} pending"
    assert run.finish().calls == ["split", "publish"] * 3


def test_ordinary_job_gains_no_field(telha, queue):
    job = queue.enqueue(ACME, "mail", idempotency_key="child 1", delay_secs=600)
    assert not {"workflow", "parent_id"} & json.loads(telha("jobs", "show", job.job_id, "--json").stdout).keys()
    assert "waiting until it is due" in words(telha("jobs", "show", job.job_id))


def test_hints_lead_to_other_steps_and_children(telha, queue, clock):
    def follow(result, label):
        [hint] = [line for line in result.stderr.splitlines() if line.startswith(label)]
        return telha(*shlex.split(hint.partition(": telha ")[2]))

    last = telha("jobs", "show", long_workflow(queue, 60).job_id)
    earlier = follow(last, "earlier steps")
    assert "DETAIL 11 step s11 " in words(earlier)
    assert "DETAIL 36 step s36 " in words(last)
    assert "DETAIL 36 step s36 " in words(follow(earlier, "later steps"))
    first = telha("jobs", "show", Ingest(queue, clock, pages=202).run(has_children=False).job_id)
    assert "and 180 more" in words(first)
    assert "2 pending at positions 200 to 201 of 202" in words(follow(first, "later children"))


def test_texts_are_escaped(telha, queue):
    shown = words(telha("jobs", "show", hostile_workflow(queue).job_id))
    assert shown.isprintable()
    assert r"waits for signal <b>\x1b[2J\ud800" in shown
    assert "2 unreadable" in shown


def test_invalid_requests(telha, queue, clock):
    job_id = Ingest(queue, clock).finish().job_id
    for args, message in [
        (("signal", job_id, "a", "yes"), "'yes' is not JSON; write a string in double quotes"),
        (("signal", job_id, "a", "NaN"), "send plain JSON"),
        (("signal", job_id, "a", "null"), "means a timeout"),
        (("signal", job_id, ""), "name"),
        (("signal", uuid4(), "a"), "not found"),
        (("retry", "--all", "--from-step", 1), "requires job IDs"),
        (("retry", job_id, "--from-step", 6), "has no step 6"),
        (("retry", job_id, "--from-step", "²"), "has no step '²'"),
        (("show", job_id, "--step", 10**30), "has no step"),
        (("show", job_id, "--child", 1), "requires --step"),
        (("result", job_id, "--step", 4), "has no value"),
        (("result", job_id, "--step", "spilt"), "has no steps named 'spilt'"),
    ]:
        result = telha("jobs", *args)
        assert (result.exit_code in (1, 2), message in result.stderr) == (True, True), (args, result.stderr)
    assert queue.get(ACME, job_id).state is JobState.DEAD


def test_tokens(telha, queue, clock, path, monkeypatch):
    run = Ingest(queue, clock).run()

    def sign_in(name, scope, *permissions):
        monkeypatch.setenv("TELHA_TOKEN", Tokens(path).create(name, [scope], permissions))

    sign_in("other", Scope.named("globex"), Permission.READ, Permission.WRITE, Permission.ENQUEUE)
    for args in (("show",), ("signal", "approved"), ("signal", "approved", "--scope", "acme")):
        assert telha("jobs", args[0], run.job_id, *args[1:]).exit_code == exits.REJECTED
    sign_in("producer", ACME, Permission.ENQUEUE)
    assert "pass the workflow's --scope" in telha("jobs", "signal", run.job_id, "approved").stderr
    words(telha("jobs", "signal", run.job_id, "approved", "--scope", "acme"))
    sign_in("reader", ACME, Permission.READ)
    assert "received approved" in words(telha("jobs", "show", run.run().job_id))
    run.finish()
    assert "write:work_item" in telha("jobs", "retry", run.job_id, "--from-step", 1).stderr
    sign_in("operator", ACME, Permission.READ, Permission.WRITE)
    words(telha("jobs", "retry", run.job_id, "--from-step", 1))
    assert run.job.events[-1].detail == "by operator"


def test_directory_without_a_server(telha, open_queue, clock):
    with open_queue() as queue:
        run = Ingest(queue, clock)
        run.bad_pages = {2}
        run.run()
    assert "children of step 2: 1 dead, 2 completed" in words(telha("jobs", "show", run.job_id))
    children = json.loads(telha("jobs", "show", run.job_id, "--json").stdout)["workflow"]["children"]
    assert [child["position"] for child in children["items"]] == [2, 0, 1]


def test_postgres(telha, postgres_url, clock, monkeypatch):
    monkeypatch.setenv("TELHA_SERVER", postgres_url)
    with connect(postgres_url, create=True) as queue:
        run = Ingest(queue, clock).run()
        assert "waits for signal approved" in words(telha("jobs", "show", run.job_id))
        words(telha("jobs", "signal", run.job_id, "approved"))
        assert "sleeps until" in words(telha("jobs", "show", run.run().job_id))
        queue.cancel(ACME, run.job_id)
        words(telha("jobs", "retry", run.job_id, "--from-step", "split"))
        assert run.run().calls == ["split"] * 2


def test_export_lets_a_waiting_workflow_run_at_once(telha, queue, clock):
    queue.enqueue(ACME, "plain")
    queue.release(queue.lease_next(ACME, "plain", worker_id="w"), delay_secs=86_400)
    assert "warning" not in telha("jobs", "export").stderr
    Ingest(queue, clock).run()
    assert sum(queue.counts(ACME, "telha.wake").values())
    result = telha("jobs", "export")
    delays = {line["kind"]: "not_before" in line for line in map(json.loads, result.stdout.splitlines())}
    assert delays == {"plain": True, "ingest": False, "embed": False}
    assert "will repeat" not in result.stderr


def test_agent_run_reads_like_a_conversation(telha, queue):
    job = conversation(queue)
    result = telha("jobs", "show", job.job_id)
    expected = [
        "retry A plain retry would replay the stored rejection of step 6 (support: refund)",
        "usage 1,300 input and 35 output tokens",
        "DETAIL user: Where is my order? 1 step support: model request completed",
        "100 input and 10 output tokens model: Let me look. calls: find_order(order=7) calls: refund(order=8)",
        'result: {"status": "lost"} 3 step support: refund rejected',
        "reason: order 8 is not yours",
        "rejected the call of track: Unknown tool 5 step",
    ]
    assert re.search(".*".join(map(re.escape, expected)), words(result)), result.stdout
    assert f"to retry from step 6: telha jobs retry {job.job_id} --from-step 6" in result.stderr
    workflow = json.loads(telha("jobs", "show", job.job_id, "--json").stdout)["workflow"]
    assert (workflow["retry_step"], {step["state"] for step in workflow["steps"]}) == (6, {"completed"})


def test_running_steps_are_shown_before_any_is_stored(telha, queue):
    job = store_agent(queue, running=[*"abcdefghijk"])
    shown = words(telha("jobs", "show", job.job_id))
    assert re.search('workflow is running 11 steps; the oldest, "a", began .* step j running .* 1 more running', shown)
    workflow = json.loads(telha("jobs", "show", job.job_id, "--json").stdout)["workflow"]
    assert (workflow["running"][0]["name"], len(workflow["running"]), workflow["running_count"]) == ("a", 10, 11)


@pytest.mark.parametrize("on_terminal", [False, True])
def test_model_text_stays_text(telha, queue, monkeypatch, on_terminal):
    monkeypatch.setattr("telha_queue.cli.tables.on_terminal", lambda: on_terminal)
    monkeypatch.setenv("NO_COLOR", "1")
    shown = words(telha("jobs", "show", hostile_agent(queue).job_id))
    assert shown.isprintable()
    assert r"result: <b>\x1b[2J\ud800\u202e" in shown


@pytest.mark.quick
def test_frames_of_libraries_are_folded(telha, queue):
    job = store_agent(queue, error='No\n  File "shop.py", line 1\n  File "/lib/site-packages/httpx/a.py", line 2')
    result = telha("jobs", "show", job.job_id)
    assert 'File "shop.py", line 1 … 1 frame in httpx' in words(result)
    assert f"to see all frames: telha jobs show {job.job_id} --all-frames" in result.stderr
    result = telha("jobs", "show", job.job_id, "--all-frames")
    assert ("httpx/a.py" in result.stdout, result.stderr) == (True, "")
