"""The finished jobs that release 0.8.0 stored or exported keep their outcomes."""

import shutil
from contextlib import closing

import pytest
from click.testing import CliRunner

from telha_queue import App, JobState, Queue
from telha_queue.cli.app import telha
from telha_queue.testing import START_US, ManualClock, run_due
from tests.compat import test_stored_workflows
from tests.compat.stored_outcomes import DUE_US, RECORDING, RESULTS, declare
from tests.compat.stored_queue import ACME, CONFIG

app = test_stored_workflows.app


@pytest.mark.quick
def test_retry_restores_the_stored_due_time(tmp_path):
    directory = shutil.copytree(RECORDING / "queue", tmp_path / "queue")
    with Queue.open(directory, CONFIG, ManualClock(START_US), create=False) as queue:
        [reminder] = queue.list(ACME, kinds="reminder")
        assert queue.retry(ACME, reminder.job_id).not_before == DUE_US


@pytest.mark.parametrize("app", [RECORDING.name], indirect=True)
def test_gather_continues_after_its_stored_admitted_child(app):
    _, parent = declare(app, effects := [])
    [child], [job] = app.queue.list(ACME, kinds="shout"), app.queue.list(ACME, kinds="parent")
    assert "telha-admitted" in child.headers
    app.queue.remove_limit("backlog")
    run_due(app.queue, app.tasks)
    assert (parent.handle(job.job_id).result(0), effects) == (["C", "D"], ["c", "d"])


@pytest.fixture
def imported(request, shared_path):
    """An app on a queue into which the named export has been imported."""
    with closing(App(shared_path, scope=ACME, config=CONFIG)) as app:
        options = "--jsonl", str(RECORDING / request.param), "--path", str(shared_path), "--create"
        result = CliRunner().invoke(telha, ["jobs", "enqueue", *options], catch_exceptions=False)
        assert result.exit_code == 0, result.output
        yield app
        assert not app.queue.fsck().findings


@pytest.mark.parametrize("imported", ["all.jsonl"], indirect=True)
def test_stored_export_keeps_results_and_dead_jobs(imported):
    queue = imported.queue
    assert {job.kind: job.result for job in queue.list(ACME, state=JobState.COMPLETED)} == RESULTS
    dead = queue.list(ACME, state=JobState.DEAD)
    assert {job.kind: job.dead_reason for job in dead} == {"reminder": "cancelled", "paused": "cancelled"}
    assert [job.payload for job in queue.list(ACME, kinds="index")] == [b"new"]


@pytest.mark.parametrize("imported", ["dead.jsonl"], indirect=True)
def test_stored_export_of_dead_jobs_resumes_those_that_were_not_replaced(imported):
    paused, _ = declare(imported, effects := [])
    ids = {job.kind: job.job_id for job in imported.queue.list(ACME, state=JobState.PENDING)}
    assert ids.keys() == {"reminder", "paused"}
    run_due(imported.queue, imported.tasks)
    assert (paused.handle(ids["paused"]).result(0), effects) == ("AB", ["b"])
