"""A stored job that a newer one has replaced does not run again."""

import pytest

from telha_queue import JobState
from telha_queue.search import JobFilter
from tests.compat import test_stored_workflows
from tests.compat.stored_queue import ACME

app = test_stored_workflows.app
KINDS = "leased", "dead"


@pytest.mark.parametrize(
    "app", [pytest.param("format_1_replaced", marks=pytest.mark.quick), "postgres_5_workflows"], indirect=True
)
def test_stored_replaced_jobs_give_way(app):
    queue = app.queue
    jobs = {(job.kind, job.payload): job for job in queue.list(ACME, kinds=KINDS)}
    for kind in KINDS:
        assert jobs[kind, b"old"].replaced_by == jobs[kind, b"new"].job_id
    queue.reap_expired()
    assert queue.get(ACME, jobs["leased", b"old"].job_id).dead_reason == "cancelled"
    assert queue.bulk("retry", JobFilter(ACME, kinds=KINDS), actor="test").done == 0
    assert [job.payload for job in queue.list(ACME, state=JobState.PENDING, kinds=KINDS)] == [b"new"] * 2
