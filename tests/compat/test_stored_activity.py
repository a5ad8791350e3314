"""What release 0.7.0 stored for the operators of agents is still shown, and those agents finish."""

import json
import shutil
from random import Random

import pytest
from click.testing import CliRunner

from telha_queue import Queue
from telha_queue.cli.app import telha
from telha_queue.testing import START_US, run_due
from tests.compat import test_stored_workflows
from tests.compat.stored_queue import ACME, CONFIG, STORED

app = test_stored_workflows.app
RECORDING = "format_1_activity"


@pytest.fixture
def directory(tmp_path):
    return shutil.copytree(STORED / RECORDING / "queue", tmp_path / "queue")


def show(directory, job_id):
    arguments = ["jobs", "show", str(job_id), "--path", str(directory), "--json"]
    return json.loads(CliRunner().invoke(telha, arguments, catch_exceptions=False).stdout)["workflow"]


def test_stored_activity_and_conversation_are_shown(directory):
    with Queue.open(directory, CONFIG, create=False) as queue:
        ids = [queue.get_by_idempotency_key(ACME, key).job_id for key in ("dead", "running")]
    dead, running = (show(directory, job_id) for job_id in ids)
    assert (dead["retry_step"], dead["steps"][5]["tool_result"]["text"]) == (6, "the warehouse is offline")
    assert [(step["name"], step["started_at"]) for step in running["running"]] == [("shop: count", START_US)]
    assert running["running_count"] == 1
    for workflow in dead, running:
        first, survey, _, after_output, after_call = workflow["steps"][:5]
        assert first["reply"]["prompt"] == "Há pão?"
        assert (survey["state"], survey["usage"]) == ("handled", {"input_tokens": 700, "output_tokens": 7})
        assert after_output["reply"]["rejected"] == [{"tool": None, "reason": "count first"}]
        reason = "shelf: Input should be a valid integer, unable to parse string as an integer"
        assert after_call["reply"]["rejected"] == [{"tool": "count", "reason": reason}]


@pytest.mark.quick
def test_result_is_read_from_a_file_without_compression(directory):
    vector = Random(1).randbytes(5000)
    [content] = [each for each in (file.read_bytes() for file in directory.glob("*.sst")) if vector in each]
    assert b"NoCompression" in content
    with Queue.open(directory, CONFIG, create=False) as queue:
        assert queue.get_by_idempotency_key(ACME, "vector").result == vector


@pytest.mark.parametrize("app", [RECORDING], indirect=True)
def test_stored_agents_make_only_their_remaining_calls(app, caplog):
    from tests.compat.stored_activity import declare  # importing pydantic-ai would slow the quick suite by seconds

    stock = declare(app, effects := [])
    dead, running = (stock.handle(app.queue.get_by_idempotency_key(ACME, key).job_id) for key in ("dead", "running"))
    dead.retry(from_step=6)
    app.queue.reap_expired()
    app.queue.reschedule(ACME, running.job_id, delay_secs=0)
    run_due(app.queue, app.tasks)
    assert (dead.result(0), running.result(0)) == (("counted from 0", 750), ("counted from 40", 750))
    assert (effects, caplog.messages) == (["count", "request"] * 2, [])
