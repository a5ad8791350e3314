"""The dashboard on a PostgreSQL queue."""

from __future__ import annotations

import pytest

from telha_queue import JobState, connect
from tests.pages.conftest import ACME
from tests.pages.workload import enqueue_ticks

pytestmark = pytest.mark.quick


@pytest.fixture
def queue(postgres_url):
    with connect(postgres_url) as queue:
        yield queue


@pytest.fixture
def directory():
    return None


def test_find_and_retry_a_cause(client, queue, make_dead_jobs):
    others = make_dead_jobs(3, "index", "disk is full")
    newest = make_dead_jobs(60)[-1]
    assert client.job_ids("/jobs?since=5m")[0] == str(newest.job_id)
    assert len(client.job_ids(client.link("/jobs", "Next page"))) == 13
    assert client.get("/find?q=disk").headers["location"] == "/jobs?error=disk"
    assert client.confirm(client.preview(client.link("/", "Retry 60 jobs…"))[1]) == "/?retried=60"
    assert [job.job_id for job in queue.list(state=JobState.DEAD)] == [job.job_id for job in others]
    queue.announce_worker(ACME, worker_id="spare", started_at=1, schedules=[enqueue_ticks(queue, "backup")])
    assert "spare all kinds acme idle" in client.text_of("/workers")
    assert "completed" in client.text_of("/schedules")
    assert client.confirm(client.preview("/bulk/cancel?kind=mail")[1]) == "/jobs?cancelled=60"
