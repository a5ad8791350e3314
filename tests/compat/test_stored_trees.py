"""The shared children and counts that release 0.8.0 stored are still read, and their workflows finish."""

import pytest

from telha_queue import JobState
from telha_queue.testing import run_due
from tests.compat import test_stored_workflows
from tests.compat.stored_queue import ACME
from tests.compat.stored_trees import declare, make_gathers_large

app = test_stored_workflows.app


@pytest.mark.parametrize(
    "app", [pytest.param("format_1_trees", marks=pytest.mark.quick), "postgres_5_workflows"], indirect=True
)
def test_stored_trees_are_shown_and_finish(app, monkeypatch):
    make_gathers_large(monkeypatch)
    sharing, large = declare(app, effects := [])
    ids = {key: app.queue.get_by_idempotency_key(ACME, key).job_id for key in ("owner", "sharer", "large")}
    owner, sharer, waiting = sharing.handle(ids["owner"]), sharing.handle(ids["sharer"]), large.handle(ids["large"])
    assert [*waiting.counts().by_state.values()] == [1, 0, 3, 0]
    [page] = sharer.children(state=JobState.DEAD).jobs
    assert [job.job_id for job in owner.children().jobs] == [page.job_id]
    run_due(app.queue, [sharing.task])
    assert owner.record().state is sharer.record().state is JobState.DEAD
    app.queue.retry(ACME, page.job_id)
    app.queue.reschedule(ACME, waiting.children(state=JobState.PENDING).jobs[0].job_id, delay_secs=0)
    run_due(app.queue, app.tasks)
    assert ([run.result(0) for run in (owner, sharer, waiting)], sorted(effects)) == ([1, 1, 4], [-1, 3])
