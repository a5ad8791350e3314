"""The /v1 HTTP API and the monitoring endpoints."""

from __future__ import annotations

import base64
import json
import sys
from uuid import UUID, uuid4

import pytest

from telha_queue import JobState, Queue
from telha_queue.render import describe
from telha_queue.server.access import Permission
from telha_queue.server.http.models import Event, WholeWorkItem, WorkItem
from telha_queue.testing import ManualClock
from tests.server.conftest import ACME, GLOBEX, HttpClientFactory

ITEMS = "/v1/work-items"


def make_dead_job(queue: Queue, error: str = "no such file", scope: object = ACME) -> str:
    """Create a dead job and return its id."""
    queue.enqueue(scope, "ingest:pdf", b"q3.pdf")  # type: ignore[arg-type]
    lease = queue.lease_next(scope, worker_id="w")  # type: ignore[arg-type]
    assert lease is not None
    return str(queue.fail(lease, error, retryable=False).job_id)


def test_list_show_and_retry_dead_job(jobs: Queue, http_client: HttpClientFactory) -> None:
    dead, client = make_dead_job(jobs), http_client()
    jobs.enqueue(ACME, "other")
    [found] = client.get(ITEMS, params={"status": "failed"}).json()["items"]
    assert (found["job_id"], found["state"], found["status"]) == (dead, "dead", "failed")
    assert (found["kind"], found["scope_name"], found["last_error"]) == ("ingest:pdf", "acme", "no such file")
    details = client.get(f"{ITEMS}/work_item:{dead}").json()
    assert base64.b64decode(details["payload_base64"]) == b"q3.pdf"
    assert [event["transition"] for event in details["events"]] == ["enqueued", "leased", "dead"]
    retried = client.post(f"{ITEMS}/work_item:{dead}/retry")
    assert (retried.status_code, retried.json()["status"], retried.json()["attempts"]) == (200, "runnable", 0)
    again = client.post(f"{ITEMS}/{dead}/retry")
    assert (again.status_code, again.json()["error"]) == (409, "InvalidTransition")


@pytest.mark.parametrize("words", [("pending", "runnable"), ("leased", "running"), ("completed", "done")])
def test_filter_accepts_state_and_status_names(
    jobs: Queue, http_client: HttpClientFactory, words: tuple[str, str]
) -> None:
    for _ in range(3):
        jobs.enqueue(ACME, "x")
    _, done = jobs.lease_many(ACME, 2, worker_id="w")
    jobs.complete(done)
    for word in words:
        for name in ("status", "state"):
            [found] = http_client().get(ITEMS, params={name: word}).json()["items"]
            assert (found["state"], found["status"]) == words
    assert http_client().get(ITEMS, params={"status": words[0], "state": words[0]}).status_code == 422


@pytest.mark.parametrize("path", [ITEMS, f"{ITEMS}/{UUID(int=1)}", "/v1/counts", "/v1/paused"])
def test_unknown_query_parameter_rejected(http_client: HttpClientFactory, path: str) -> None:
    response = http_client().get(path, params={"sate": "dead"})
    assert (response.status_code, response.json()["error"]) == (422, "InvalidArgument")
    assert "unknown query parameter 'sate'" in response.json()["message"]


def test_pagination_survives_state_changes(jobs: Queue, http_client: HttpClientFactory) -> None:
    ids = [make_dead_job(jobs) for _ in range(5)]
    client, seen, after = http_client(), [], None
    while True:
        page = client.get(ITEMS, params={"status": "failed", "limit": 2} | ({"after": after} if after else {})).json()
        seen += [item["job_id"] for item in page["items"]]
        after = page["next"]
        if after is None:
            break
        jobs.retry(ACME, jobs.list(ACME, state=JobState.DEAD)[0].job_id)
    assert seen == ids


@pytest.mark.quick
def test_list_filters_by_scope_and_kind(jobs: Queue, http_client: HttpClientFactory) -> None:
    for scope in (ACME, GLOBEX):
        for kind in ("ingest:pdf", "ingest", "mail", "mailbox"):
            jobs.enqueue(scope, kind)
    found = http_client().get(ITEMS, params=[("scope", "acme"), ("kind", "ingest:"), ("kind", "mail")]).json()["items"]
    assert [(item["scope_name"], item["kind"]) for item in found] == [("acme", "ingest:pdf"), ("acme", "mail")]


def test_enqueue_with_idempotency_key(jobs: Queue, http_client: HttpClientFactory) -> None:
    body = {"kind": "mail", "scope": "acme", "payload": "hé", "idempotency_key": "5", "headers": {"trace": "1"}}
    first, again = (http_client().post(ITEMS, json=body) for _ in range(2))
    assert (first.status_code, first.json()["is_new"]) == (201, True)
    assert (again.status_code, again.json()["is_new"]) == (200, False)
    other = http_client().post(ITEMS, json=body | {"kind": "post"})
    assert (other.status_code, other.json()["error"]) == (409, "IdempotencyConflict")
    [stored] = jobs.list(ACME)
    assert (stored.payload.decode(), dict(stored.headers)) == ("hé", {"trace": "1"})


def test_enqueue_with_dependencies(jobs: Queue, http_client: HttpClientFactory) -> None:
    first = jobs.enqueue(ACME, "page")
    body = {"kind": "join", "scope": "acme", "depends_on": [str(first.job_id)], "dependency_policy": "cancel"}
    blocked = http_client().post(ITEMS, json=body).json()
    assert (blocked["waits_for"], blocked["dependency_policy"]) == ([str(first.job_id)], "cancel")
    jobs.cancel(ACME, first.job_id)
    assert http_client().get(f"{ITEMS}/{blocked['job_id']}").json()["dead_reason"] == "dependency"
    assert http_client().post(ITEMS, json=body | {"scope": "other"}).json()["error"] == "JobNotFound"


def test_enqueue_with_base64_payload_and_unique_key(jobs: Queue, http_client: HttpClientFactory) -> None:
    body = {"kind": "x", "payload_base64": "/wA=", "unique": {"key": "k", "on_conflict": "raise"}}
    assert http_client().post(ITEMS, json=body).status_code == 201
    assert jobs.list()[0].payload == b"\xff\0"
    assert http_client().post(ITEMS, json=body).json()["error"] == "UniqueConflict"


@pytest.mark.parametrize(
    "body",
    [
        {},
        {"kind": ""},
        {"kind": "a\nb"},
        {"kind": "x", "priority": 256},
        {"kind": "x", "priority": "5"},
        {"kind": "x", "priority": True},
        {"kind": "x", "payload": "a", "payload_base64": "YQ=="},
        {"kind": "x", "payload": {}, "payload_json": {}},
        {"kind": "x", "payload_json": 0, "payload_base64": ""},
        {"kind": "x", "payload": {"n": float("nan")}},
        {"kind": "x", "payload_base64": "?"},
        {"kind": "x", "scope": "0" * 30},
        {"kind": "x", "colour": "red"},
        {"kind": "x", "delay_secs": 1e300},
        {"kind": "x", "payload": "\ud800"},
    ],
    ids=str,
)
def test_invalid_body_stores_nothing(jobs: Queue, http_client: HttpClientFactory, body: object) -> None:
    response = http_client().post(ITEMS, content=json.dumps(body), headers={"Content-Type": "application/json"})
    assert (response.status_code, response.json()["outcome"]) == (422, "none")
    assert response.json()["error"] in ("InvalidArgument", "InvalidScope")
    assert jobs.list() == []


def test_wrong_content_type_error_names_header(jobs: Queue, http_client: HttpClientFactory) -> None:
    form = {"Content-Type": "application/x-www-form-urlencoded"}  # what curl -d sends
    response = http_client().post(ITEMS, content=b'{"kind": "x"}', headers=form)
    assert response.status_code == 422
    assert "Content-Type: application/json" in response.json()["message"]
    assert jobs.list() == []


@pytest.mark.quick
def test_result_returned_verbatim(jobs: Queue, http_client: HttpClientFactory) -> None:
    for result in (b"\0<script>", b"", None):
        jobs.enqueue(ACME, "x")
        lease = jobs.lease_next(ACME, worker_id="w")
        assert lease is not None
        jobs.complete(lease, result=result)
        response = http_client().get(f"{ITEMS}/{lease.job_id}/result")
        assert (response.status_code, response.content) == (204 if result is None else 200, result or b"")
        assert result is None or response.headers["content-type"] == "application/octet-stream"


def test_reschedule_and_cancel(jobs: Queue, http_client: HttpClientFactory, clock: ManualClock) -> None:
    job = jobs.enqueue(ACME, "x")
    rescheduled = http_client().post(f"{ITEMS}/{job.job_id}/reschedule", json={"priority": 3, "delay_secs": 60}).json()
    assert (rescheduled["priority"], rescheduled["not_before"]) == (3, clock() + 60_000_000)
    cancelled = http_client().post(f"{ITEMS}/{job.job_id}/cancel", json={"reason": "not wanted"}).json()
    assert (cancelled["status"], cancelled["dead_reason"]) == ("failed", "cancelled")
    assert cancelled["last_error"] == "by owner: not wanted"


def test_counts_by_scope_and_kind(jobs: Queue, http_client: HttpClientFactory, clock: ManualClock) -> None:
    jobs.enqueue(ACME, "mail")
    jobs.enqueue(GLOBEX, "mail")
    clock.advance(2)
    counts = http_client().get("/v1/counts", params={"by_kind": True, "scope": "acme"}).json()
    assert counts["total"] == {"pending": 1, "leased": 0, "completed": 0, "dead": 0}
    [scope] = counts["scopes"]
    assert (scope["scope_name"], scope["pending"], scope["kinds"][0]["kind"]) == ("acme", 1, "mail")
    assert scope["wait_us"] == scope["kinds"][0]["wait_us"] == 2_000_000
    assert http_client().get("/v1/counts").json()["total"]["pending"] == 2


def test_pause_and_resume(jobs: Queue, http_client: HttpClientFactory) -> None:
    jobs.enqueue(ACME, "mail")
    [pause] = http_client().post("/v1/pause", json={"scope": "acme", "kind": "mail"}).json()["paused"]
    assert (pause["scope_name"], pause["kind"], pause["actor"]) == ("acme", "mail", "owner")
    assert jobs.lease_next(ACME, worker_id="w") is None
    assert [http_client().post("/v1/resume", json={"scope": "acme", "kind": "mail"}).json() for _ in range(2)] == [
        {"resumed": True},
        {"resumed": False},
    ]
    assert jobs.lease_next(ACME, worker_id="w") is not None
    assert http_client().post("/v1/pause", json={}).status_code == 422


@pytest.mark.quick
def test_pause_warns_if_it_matches_nothing(jobs, http_client):
    jobs.enqueue(ACME, "ingest:pdf")
    assert "warning" not in http_client().post("/v1/pause", json={"kind": "ingest:pdf"}).json()
    response = http_client().post("/v1/pause", json={"kind": "ingest"}).json()
    assert "did you mean ingest:pdf?" in response["warning"]
    assert len(response["paused"]) == len(jobs.paused()) == 2


def test_pause_warning_reveals_only_readable_jobs(jobs, http_client, make_token):
    jobs.enqueue(ACME, "ingest:pdf")
    tenant = http_client(make_token("tenant", GLOBEX, permissions=[Permission.READ, Permission.WRITE]))
    assert "pdf" not in tenant.post("/v1/pause", json={"kind": "ingest"}).json()["warning"]
    writer = http_client(make_token("writer", ACME, permissions=[Permission.WRITE]))
    assert writer.post("/v1/pause", json={"kind": "ingest"}).json() == {"paused": []}
    assert {pause.scope for pause in jobs.paused()} == {ACME, GLOBEX}


def test_unknown_job_and_route_return_404(http_client: HttpClientFactory) -> None:
    for method, path in [("GET", ""), ("GET", "/dependents"), ("POST", "/retry"), ("POST", "/cancel")]:
        response = http_client().request(method, f"{ITEMS}/{uuid4()}{path}")
        assert (response.status_code, response.json()["error"]) == (404, "JobNotFound")
    assert http_client().get("/v1/nothing").status_code == 404
    assert http_client().delete(ITEMS).headers["allow"]


def test_metrics_names_missing_extra(http_client: HttpClientFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "prometheus_client", None)
    response = http_client().get("/metrics")
    assert response.status_code == 501
    assert response.text == "the metrics extra is required: pip install prometheus-client\n"


def test_health_and_metrics_endpoints(jobs: Queue, http_client: HttpClientFactory) -> None:
    jobs.enqueue(ACME, "mail")
    assert [http_client().get(path).text for path in ("/healthz", "/readyz")] == ["ok\n", "ready\n"]
    text = http_client().get("/metrics").text
    assert 'telha_queue_jobs{kind="mail",state="pending"} 1.0' in text
    assert "telha_queue_ended_total" in text


@pytest.mark.quick
def test_models_match_rendered_fields(jobs: Queue) -> None:
    job = jobs.enqueue(ACME, "x")
    assert list(describe.as_json(job, ACME)) == list(WorkItem.model_fields)
    assert set(describe.as_json(job, ACME, b"")) == set(WholeWorkItem.model_fields) - {"parent_id", "celery_task"}
    assert list(job.events[0]._fields) == list(Event.model_fields)


def test_ready_count_selects_exact_kinds(jobs, http_client):
    for kind in ("mail", "mailbox", "sync:crm"):
        jobs.enqueue(ACME, kind)
    assert http_client().get("/v1/ready?kind=mail&kind=sync:").json()["kinds"] == {"mail": 1, "sync:crm": 1}


def test_repeated_parameter_is_refused(jobs, http_client):
    for url in (f"{ITEMS}?header=a=1&header=b=2", "/v1/counts?scope=acme&scope=globex", "/bulk/cancel?kind=a&kind=b"):
        response = http_client().get(url)
        assert (response.status_code, "is given 2 times" in response.text) == (422, True), url


@pytest.mark.parametrize("body", ["", "null"])
def test_missing_body_is_explained(http_client, body):
    response = http_client().post("/v1/pause", content=body, headers={"Content-Type": "application/json"})
    assert response.status_code == 422
    assert response.json()["message"].startswith("the body is empty or null")
