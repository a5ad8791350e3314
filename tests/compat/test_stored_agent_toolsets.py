"""Agents that an earlier version suspended finish, whatever their toolset, and repeat no call that it stored."""

import pytest

from telha_queue.testing import run_due
from telha_queue.workflows import CONTROL_TASKS
from tests.compat import test_stored_workflows
from tests.compat.stored_queue import ACME

app = test_stored_workflows.app
pytestmark = pytest.mark.timeout(600)


@pytest.mark.parametrize(
    ("app", "has_late_steps"), [("format_1_agent_toolsets", False), ("format_1_agent_steps", True)], indirect=["app"]
)
def test_suspended_agents_finish(app, has_late_steps, tmp_path, caplog):
    pytest.importorskip("fastmcp")
    # Importing pydantic-ai would slow the quick suite by seconds.
    from tests.compat.stored_agent_toolsets import KINDS, declare
    from tests.contrib.pydantic_ai.toolset_kinds import EARLY_KINDS

    resolve = declare(app, requests := [], tmp_path)
    runs = {kind: resolve.handle(app.queue.get_by_idempotency_key(ACME, kind).job_id) for kind in KINDS}
    for run in runs.values():
        run.signal("approve", True)
    run_due(app.queue, CONTROL_TASKS)  # deliver the signals first, so that each workflow resumes only once
    run_due(app.queue, app.tasks)
    for kind, run in runs.items():
        assert run.result(0) == ["ask FIRST", "go A B LAST"]
        has_steps = has_late_steps or kind in (*EARLY_KINDS, "mcp")
        calls = sorted(line for line in (tmp_path / kind).read_text().split() if line != "start")
        assert calls == (["last"] if has_steps else ["a", "b", "first", "last"]), kind
        assert any(step.name == "shop: act" for step in run.steps()) == has_steps  # a run keeps its behavior
    assert (len(requests), caplog.messages) == (len(KINDS), [])
