"""The agent runs that an earlier version left in a queue continue."""

import pytest

from telha_queue.errors import NotEnded
from telha_queue.testing import run_due
from tests.compat import test_stored_workflows

app = test_stored_workflows.app
WITH_LAYOUTS = ["format_1_agent_layouts", "postgres_5_workflows"]


def resume(app, effects, **changes):
    from tests.compat.stored_agent import declare  # importing pydantic-ai would slow the quick suite by seconds

    chat = declare(app, effects, **changes)
    [job] = app.queue.list(kinds="chat")
    run_due(app.queue, [chat.task])
    return chat.handle(job.job_id).result(0)


@pytest.mark.parametrize("app", ["format_1_agent", *WITH_LAYOUTS], indirect=True)
def test_stored_run_makes_only_its_remaining_calls(app):
    assert resume(app, effects := []) == ["hello", "olá", "help ORDER STOCK REFUND"]
    assert effects == ["refund", "request"]


@pytest.mark.parametrize("app", ["format_1_agent"], indirect=True)
def test_stored_run_notices_another_prompt(app, caplog):
    assert resume(app, effects := [], prompt="changed")[2] == "changed ORDER STOCK REFUND"
    assert effects == ["refund", "request"]
    assert "has another prompt than its stored run" in caplog.text


@pytest.mark.parametrize("app", WITH_LAYOUTS, indirect=True)
def test_stored_run_with_layouts_refuses_another_prompt(app):
    with pytest.raises(NotEnded, match="StepMismatch: agent 'support' has another prompt"):
        resume(app, effects := [], prompt="changed")
    assert effects == []


@pytest.mark.parametrize("app", ["format_1_agent_launches", "format_1_agent_ids"], indirect=True)
def test_stored_runs_keep_their_ids(app):
    from tests.compat.stored_agent_ids import declare

    chat = declare(app)
    [job] = app.queue.list(kinds="chat")
    assert len(chat.handle(job.job_id).steps()) > 20
    run_due(app.queue, [chat.task])
    ids = chat.handle(job.job_id).result(0)
    assert [len({*each}) for each in ids] == [1] * 5
    assert len({each[0] for each in ids}) == 5


@pytest.mark.parametrize("app", ["format_1_agent_approval"], indirect=True)
def test_approved_tool_that_has_failed_keeps_its_id(app):
    from tests.compat.stored_agent_approval import declare

    chat = declare(app)
    [job] = app.queue.list(kinds="chat")
    assert job.last_error.startswith("ConnectionError: ")
    for _ in range(2):  # the second replay no longer finds the failure that 0.7.0 has stored
        chat.handle(job.job_id).retry()
        run_due(app.queue, [chat.task])
        assert app.queue.get(job.scope, job.job_id).last_error.splitlines()[0] == job.last_error.splitlines()[0]
