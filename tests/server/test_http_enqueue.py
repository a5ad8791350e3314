"""JSON payloads and lists of jobs over HTTP."""

from __future__ import annotations

import json
from unittest.mock import Mock
from uuid import UUID, uuid4

from telha_queue import Unique
from telha_queue import queue as queue_module
from telha_queue.cli import job_lines
from telha_queue.config import MAX_BATCH_BYTES
from telha_queue.errors import StorageError
from telha_queue.server.access import Permission
from telha_queue.server.http.models import NewWorkItem
from telha_queue.server.session import Session
from telha_queue.tasks.codecs import job_fields
from telha_queue.worker import JSON, Worker, task
from tests.conftest import TIMEOUT_SECS
from tests.server.conftest import ACME, GLOBEX
from tests.server.test_http import ITEMS

BULK = "/v1/bulk/enqueue"
PARTIAL = f"{BULK}?atomic=false"


def post(client, path, body):
    """Send JSON as Python writes it, including NaN and lone surrogates."""
    return client.post(path, content=json.dumps(body), headers={"Content-Type": "application/json"})


def statuses_of(response):
    return [outcome["status"] for outcome in response.raise_for_status().json()["outcomes"]]


def test_payload_fields(jobs, http_client):
    client = http_client()
    for fields, stored in [
        ({}, b""),
        ({"payload": None}, b""),
        ({"payload": '{"a": 1}'}, b'{"a": 1}'),
        ({"payload": {"a": "é", "b": [1.0, None, 2**70]}}, '{"a":"é","b":[1.0,null,1180591620717411303424]}'.encode()),
        ({"payload": []}, b"[]"),
        ({"payload": 0}, b"0"),
        ({"payload": False}, b"false"),
        ({"payload_json": "text"}, b'"text"'),
        ({"payload_json": None}, b"null"),
        ({"payload_json": {}}, b"{}"),
    ]:
        body = {"kind": "x"} | fields
        stored_jobs = post(client, ITEMS, body).json(), post(client, BULK, [body]).json()["outcomes"][0]["job"]
        assert [jobs.find(UUID(job["job_id"])).payload for job in stored_jobs] == [stored] * 2, fields


def test_exported_line_can_be_posted(jobs, http_client, clock):
    assert set(NewWorkItem.model_fields) == job_fields.FIELDS
    client, times = http_client(), {"not_before": clock() + 60_000_001, "expires_at": clock() + 90_000_002}
    options = {"priority": 3, "group": "g", "headers": {"a": "ü"}, "max_attempts": 7, "idempotency_key": "k"}
    job = jobs.enqueue(ACME, "x", b"\xff", unique=Unique("u", "leased"), **times, **options)
    line, names = json.loads(job_lines.format_line(job, clock())), ("scope", "payload", "unique_key", *times, *options)
    expected = [getattr(job, name) for name in names]
    for path, body in ((ITEMS, line), (BULK, [line]), (ITEMS, line | times)):
        jobs.cancel(ACME, job.job_id)
        jobs.purge(ACME, [job.job_id])
        post(client, path, body).raise_for_status()
        (job,) = jobs.list()
        assert [getattr(job, name) for name in names] == expected
    for fields in ({"not_before": "soon"}, {"expires_at": 1.5}, {"not_before": clock(), "delay_secs": 1}):
        response = post(client, ITEMS, {"kind": "x"} | fields)
        assert (response.status_code, next(iter(fields)) in response.text) == (422, True)


def test_exported_job_that_has_finished_is_refused(jobs, http_client, clock):
    client = http_client()
    jobs.enqueue(ACME, "charge")
    completed = jobs.complete(jobs.lease_next(ACME, worker_id="w"), result=b"x" * 20_000)
    dead = jobs.cancel(ACME, jobs.enqueue(ACME, "ship").job_id)
    lines = [json.loads(job_lines.format_line(job, clock())) for job in (completed, dead)]
    retried = json.loads(job_lines.format_line(dead, clock(), retries=True))
    foreign = {"kind": "x", "source": {"state": "completed"}}
    assert "would run again" in post(client, ITEMS, lines[0]).text
    assert statuses_of(post(client, PARTIAL, [*lines, retried, foreign])) == [422, 422, 201, 201]


def test_json_payload_runs_in_a_json_task(jobs, http_client):
    @task("greet", codec=JSON, keeps_result=True)
    def greet(job, name: str, times: int) -> str:
        return name * times

    body = {"kind": "greet", "scope": "acme", "payload": {"name": "Zoë", "times": 2}}
    job_id = UUID(http_client().post(ITEMS, json=body).json()["job_id"])
    with Worker(jobs, tasks=[greet]):
        assert json.loads(jobs.wait(ACME, job_id, TIMEOUT_SECS).result) == "ZoëZoë"


def test_list_is_stored_whole_or_not_at_all(jobs, http_client):
    jobs.set_limit("full", kinds="limited", waiting=1)
    held = [jobs.enqueue(ACME, "limited", idempotency_key="k")]
    client, good = http_client(), [{"kind": "a", "scope": name} for name in ("globex", "acme", "globex")]
    for fields, status, message in [
        ({"colour": "red"}, 422, "item 3: unknown field 'colour'"),
        ({"kind": "x\n"}, 422, "item 3: kind "),
        ({"idempotency_key": "k"}, 409, ""),
        ({"depends_on": [str(uuid4())]}, 404, ""),
        ({"kind": "limited"}, 429, ""),
    ]:
        response = client.post(BULK, json=[*good, {"kind": "x", "scope": "acme"} | fields])
        assert (response.status_code, jobs.list()) == (status, held)
        assert response.json()["message"].startswith(message)
    response = client.post(BULK, json=[*good, {"kind": "limited", "scope": "acme", "idempotency_key": "k"}])
    assert statuses_of(response) == [201, 201, 201, 200]
    assert [each["job"]["scope_name"] for each in response.json()["outcomes"]] == ["globex", "acme", "globex", "acme"]


def test_only_a_write_that_changed_nothing_invites_a_retry(http_client, monkeypatch):
    client = http_client()
    for outcome, expected in ("none", (503, "1")), ("unknown", (500, None)):
        monkeypatch.setattr(Session, "enqueue", Mock(side_effect=StorageError("disk failed", outcome=outcome)))
        response = client.post(ITEMS, json={"kind": "x"})
        assert (response.status_code, response.headers.get("retry-after")) == expected


def test_bad_items_are_reported_by_index_and_harm_no_other(jobs, http_client):
    jobs.set_limit("full", kinds="limited", waiting=1)
    cases = [
        ({"kind": "a", "scope": "acme", "idempotency_key": "k"}, 201),
        ("text", 422),
        (None, 422),
        ({"kind": "x", "colour": "red"}, 422),
        ({"kind": "b", "scope": "globex"}, 201),
        ({"kind": "x\n", "scope": "acme"}, 422),
        ({"kind": "a", "scope": "acme", "idempotency_key": "k"}, 200),
        ({"kind": "x", "scope": "acme", "idempotency_key": "k"}, 409),
        ({"kind": "x", "scope": "acme", "depends_on": [str(uuid4())]}, 404),
        ({"kind": "x", "payload": [float("inf")]}, 422),
        ({"kind": "x", "payload": "y" * (jobs.config.max_payload_bytes + 1)}, 413),
        ({"kind": "x", "scope": "\ud800"}, 422),
        ({"kind": "x", "\ud800": 1}, 422),
        ({"kind": "x", "headers": {"\ud800": 1}}, 422),
        ({"kind": "limited"}, 201),
        ({"kind": "limited"}, 429),
        ({"kind": "c", "scope": "acme"}, 201),
    ]
    response = post(http_client(), PARTIAL, [item for item, _ in cases])
    assert statuses_of(response) == [status for _, status in cases]
    result = response.json()
    assert (result["created"], result["existing"], result["failed"]) == (4, 1, 12)
    assert [outcome["index"] for outcome in result["outcomes"]] == list(range(len(cases)))
    assert result["outcomes"][3]["error"]["message"].startswith("unknown field 'colour'")
    assert result["outcomes"][5]["error"]["message"].startswith("kind ")
    assert sorted(job.kind for job in jobs.list()) == ["a", "b", "c", "limited"]


def test_request_that_is_not_a_list_of_at_most_1000(jobs, http_client):
    client, item = http_client(), {"kind": "x"}
    assert [client.post(BULK, json=body).status_code for body in (item, [item] * 1001)] == [422, 422]
    assert BULK in client.post(ITEMS, json=[item]).json()["message"]
    assert statuses_of(client.post(BULK, json=[])) == jobs.list() == []
    assert client.post(BULK, json=[item] * 1000).json()["created"] == 1000


def test_list_larger_than_one_write(jobs, serve, http_client):
    size_bytes = jobs.config.max_payload_bytes
    items = [{"kind": "x", "payload": "y" * size_bytes}] * (MAX_BATCH_BYTES // size_bytes + 1)
    client = http_client(server=serve(max_message_bytes=2 * MAX_BATCH_BYTES))
    assert (client.post(BULK, json=items).status_code, jobs.list()) == (413, [])
    assert statuses_of(client.post(PARTIAL, json=items)) == [201] * len(items)


def test_failed_write_does_not_hide_stored_jobs(jobs, http_client, monkeypatch):
    def fail_for_globex(engine, scope, *arguments):
        if scope == GLOBEX.key:
            raise StorageError("disk failed", outcome="unknown")
        return enqueue_valid(engine, scope, *arguments)

    enqueue_valid = queue_module._enqueue_valid
    monkeypatch.setattr(queue_module, "_enqueue_valid", fail_for_globex)
    response = http_client().post(PARTIAL, json=[{"kind": "x", "scope": name} for name in ("acme", "globex", "acme")])
    assert statuses_of(response) == [201, 500, 201]
    assert response.json()["outcomes"][1]["error"]["outcome"] == "unknown"


def test_tenant_enqueues_only_into_its_own_scope(jobs, http_client, make_token):
    foreign = jobs.enqueue(ACME, "x", idempotency_key="k")
    client = http_client(make_token("tenant", GLOBEX, permissions=[Permission.ENQUEUE]))
    extras = {}, {"scope": "acme"}, {"scope": "system"}, {"idempotency_key": "d", "depends_on": [str(foreign.job_id)]}
    response = client.post(PARTIAL, json=[{"kind": "x", "idempotency_key": "k"} | extra for extra in extras])
    assert client.post(BULK, json=[{"kind": "x"}, {"kind": "x", "scope": "acme"}]).status_code == 403
    assert statuses_of(response) == [201, 403, 403, 404]
    assert (jobs.list(ACME), len(jobs.list())) == ([foreign], 2)
    assert http_client().post(BULK, json=[]).status_code == 401
