"""Celery's tasks and control messages in the dashboard and the HTTP API."""

import pytest

from telha_queue import Scope
from telha_queue.facade.framework_tasks import STARTED
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.celery_jobs import CALL, CELERY, SECRET, TASK_ID, enqueue_events, enqueue_task


def test_task_is_shown_and_found_by_its_id(queue, client):
    job = enqueue_task(queue, origin="<script>")
    enqueue_task(queue, "<b>", argsrepr="<script>\ud800")
    for path in ("/jobs", f"/jobs/{job.job_id}"):
        html = client.get(path).text
        assert all(text in html for text in (CALL, TASK_ID, "&lt;script&gt;"))
        assert not any(text in html for text in (SECRET, "<script>", "<b>"))
    assert client.get(f"/v1/work-items/{job.job_id}").json()["celery_task"]["call"] == CALL
    assert {item["celery_task"]["id"] for item in client.get("/v1/work-items").json()["items"]} == {TASK_ID, "<b>"}

    def found():
        return client.get("/find", params={"q": TASK_ID}, follow_redirects=False).headers["location"]

    assert found() == f"/jobs/{job.job_id}"
    enqueue_task(queue, retries=1)
    assert found() == f"/jobs?header=task_id%3D{TASK_ID}"
    for each in queue.list(CELERY):
        queue.cancel(CELERY, each.job_id)
    queue.operate_many("archive", queue.list(CELERY))
    assert found().endswith("&state=archived")


@pytest.mark.quick
def test_token_of_another_scope_does_not_find_the_task(queue, client, directory):
    enqueue_task(queue)
    token = Tokens(directory).create("other", [Scope.named("other")], [Permission.READ])
    response = client.get("/find", params={"q": TASK_ID}, headers={"Authorization": f"Bearer {token}"})
    assert response.status_code == 404
    assert "shop.total" not in response.text


def test_internal_scope_is_counted_only_if_selected(queue, client, clock):
    enqueue_events(queue)
    clock.advance(60)
    for path in ("/", "/jobs", "/jobs?order=queue", "/dead", "/workers", "/v1/counts", "/v1/ready", "/v1/work-items"):
        assert "celery" not in client.get(path).raise_for_status().text
        selected = path + ("&" if "?" in path else "?") + "scope=celery.control"
        assert "celeryev" in client.get(selected + "&by_kind=true" * (path == "/v1/counts")).text
    metrics = client.get("/metrics").text
    assert "celery" not in metrics + client.get("/v1/workers").text
    assert 'telha_queue_ended_total{ending="completed"} 0.0' in metrics
    assert "telha_queue_oldest_ready_seconds 0.0" in metrics


def test_time_in_the_prefetch_buffer_is_waiting(queue, client, clock):
    enqueue_task(queue)
    job = queue.lease_next(CELERY, worker_id="w")
    clock.advance(5)
    assert "running 5 s" not in client.get(f"/jobs/{job.job_id}").text
    queue.checkpoint(job, STARTED)
    clock.advance(2)
    assert "waiting 5 s, running 2 s" in client.get(f"/jobs/{job.job_id}").text
