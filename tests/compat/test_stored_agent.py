"""The agent runs that an earlier version left in a queue continue."""

import pytest

from telha_queue.testing import run_due
from tests.compat import test_stored_workflows

app = test_stored_workflows.app
pytestmark = pytest.mark.parametrize("app", ["format_1_agent"], indirect=True)


def resume(app, effects, **changes):
    from tests.compat.stored_agent import declare  # importing pydantic-ai would slow the quick suite by seconds

    chat = declare(app, effects, **changes)
    [job] = app.queue.list(kinds="chat")
    run_due(app.queue, app.tasks)
    return chat.handle(job.job_id).result(0)


def test_stored_run_makes_only_its_remaining_calls(app):
    assert resume(app, effects := []) == ["hello", "olá", "help ORDER STOCK REFUND"]
    assert effects == ["refund", "request"]


def test_stored_run_notices_another_prompt(app, caplog):
    assert resume(app, effects := [], prompt="changed")[2] == "changed ORDER STOCK REFUND"
    assert effects == ["refund", "request"]
    assert "has another prompt than its stored run" in caplog.text
