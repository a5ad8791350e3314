"""The API as operators and programs use it: find what failed, read why, put it back, see it done."""

from __future__ import annotations

import base64
import json
from uuid import UUID, uuid4

import pytest

from telha_queue import JobState, Queue
from telha_queue.render import describe
from telha_queue.server.http.models import Event, WholeWorkItem, WorkItem
from telha_queue.testing import ManualClock
from tests.server.conftest import ACME, GLOBEX, Call

ITEMS = "/v1/work-items"


def killed(queue: Queue, error: str = "no such file", scope: object = ACME) -> str:
    """A dead job's id."""
    queue.enqueue(scope, "ingest:pdf", b"q3.pdf")  # type: ignore[arg-type]
    lease = queue.lease_next(scope, worker_id="w")  # type: ignore[arg-type]
    assert lease is not None
    return str(queue.fail(lease, error, retryable=False).job_id)


def test_a_failed_job_is_found_read_and_retried(jobs: Queue, call: Call) -> None:
    dead, client = killed(jobs), call()
    jobs.enqueue(ACME, "other")
    [found] = client.get(ITEMS, params={"status": "failed"}).json()["items"]
    assert (found["job_id"], found["state"], found["status"]) == (dead, "dead", "failed")
    assert (found["kind"], found["scope_name"], found["last_error"]) == ("ingest:pdf", "acme", "no such file")
    whole = client.get(f"{ITEMS}/work_item:{dead}").json()
    assert base64.b64decode(whole["payload_base64"]) == b"q3.pdf"
    assert [event["transition"] for event in whole["events"]] == ["enqueued", "leased", "dead"]
    retried = client.post(f"{ITEMS}/work_item:{dead}/retry")
    assert (retried.status_code, retried.json()["status"], retried.json()["attempts"]) == (200, "runnable", 0)
    again = client.post(f"{ITEMS}/{dead}/retry")
    assert (again.status_code, again.json()["error"]) == (409, "InvalidTransition")


@pytest.mark.parametrize("words", [("pending", "runnable"), ("leased", "running"), ("completed", "done")])
def test_a_status_is_asked_for_in_either_vocabulary(jobs: Queue, call: Call, words: tuple[str, str]) -> None:
    for _ in range(3):
        jobs.enqueue(ACME, "x")
    _, done = jobs.lease_many(ACME, 2, worker_id="w")
    jobs.complete(done)
    for word in words:
        for name in ("status", "state"):
            [found] = call().get(ITEMS, params={name: word}).json()["items"]
            assert (found["state"], found["status"]) == words
    assert call().get(ITEMS, params={"status": words[0], "state": words[0]}).status_code == 422


@pytest.mark.parametrize("path", [ITEMS, f"{ITEMS}/{UUID(int=1)}", "/v1/counts", "/v1/paused"])
def test_a_parameter_that_there_is_not_is_refused(call: Call, path: str) -> None:
    answer = call().get(path, params={"sate": "dead"})
    assert (answer.status_code, answer.json()["error"]) == (422, "InvalidArgument")
    assert "there is no parameter 'sate' here" in answer.json()["message"]


def test_pages_follow_each_other_though_jobs_move_on_between_them(jobs: Queue, call: Call) -> None:
    ids = [killed(jobs) for _ in range(5)]
    client, seen, after = call(), [], None
    while True:
        page = client.get(ITEMS, params={"status": "failed", "limit": 2} | ({"after": after} if after else {})).json()
        seen += [item["job_id"] for item in page["items"]]
        after = page["next"]
        if after is None:
            break
        jobs.retry(ACME, jobs.list(ACME, state=JobState.DEAD)[0].job_id)
    assert seen == ids


def test_a_list_is_of_a_scope_and_of_kinds(jobs: Queue, call: Call) -> None:
    for scope in (ACME, GLOBEX):
        for kind in ("ingest:pdf", "ingest:md", "mail"):
            jobs.enqueue(scope, kind)
    found = call().get(ITEMS, params=[("scope", "acme"), ("kind", "ingest:p"), ("kind", "mail")]).json()["items"]
    assert [(item["scope_name"], item["kind"]) for item in found] == [("acme", "ingest:pdf"), ("acme", "mail")]


def test_a_job_is_stored_once_for_its_key(jobs: Queue, call: Call) -> None:
    given = {"kind": "mail", "scope": "acme", "payload": "hé", "idempotency_key": "5", "headers": {"trace": "1"}}
    first, again = (call().post(ITEMS, json=given) for _ in range(2))
    assert (first.status_code, first.json()["is_new"]) == (201, True)
    assert (again.status_code, again.json()["is_new"]) == (200, False)
    other = call().post(ITEMS, json=given | {"kind": "post"})
    assert (other.status_code, other.json()["error"]) == (409, "IdempotencyConflict")
    [stored] = jobs.list(ACME)
    assert (stored.payload.decode(), dict(stored.headers)) == ("hé", {"trace": "1"})


def test_a_job_is_held_until_others_are_completed(jobs: Queue, call: Call) -> None:
    first = jobs.enqueue(ACME, "page")
    given = {"kind": "join", "scope": "acme", "depends_on": [str(first.job_id)], "dependency_policy": "cancel"}
    held = call().post(ITEMS, json=given).json()
    assert (held["waits_for"], held["dependency_policy"]) == ([str(first.job_id)], "cancel")
    jobs.cancel(ACME, first.job_id)
    assert call().get(f"{ITEMS}/{held['job_id']}").json()["dead_reason"] == "dependency"
    assert call().post(ITEMS, json=given | {"scope": "other"}).json()["error"] == "JobNotFound"


def test_bytes_go_in_as_base64_and_a_unique_key_is_held(jobs: Queue, call: Call) -> None:
    given = {"kind": "x", "payload_base64": "/wA=", "unique": {"key": "k", "on_conflict": "raise"}}
    assert call().post(ITEMS, json=given).status_code == 201
    assert jobs.list()[0].payload == b"\xff\0"
    assert call().post(ITEMS, json=given).json()["error"] == "UniqueConflict"


@pytest.mark.parametrize(
    "given",
    [
        {},
        {"kind": ""},
        {"kind": "a\nb"},
        {"kind": "x", "priority": 256},
        {"kind": "x", "priority": "5"},
        {"kind": "x", "priority": True},
        {"kind": "x", "payload": "a", "payload_base64": "YQ=="},
        {"kind": "x", "payload_base64": "?"},
        {"kind": "x", "scope": "0" * 30},
        {"kind": "x", "colour": "red"},
        {"kind": "x", "delay_secs": 1e300},
        {"kind": "x", "payload": "\ud800"},
    ],
    ids=str,
)
def test_what_does_not_fit_is_refused_and_nothing_is_stored(jobs: Queue, call: Call, given: object) -> None:
    answer = call().post(ITEMS, content=json.dumps(given), headers={"Content-Type": "application/json"})
    assert (answer.status_code, answer.json()["outcome"]) == (422, "none")
    assert answer.json()["error"] in ("InvalidArgument", "InvalidScope")
    assert jobs.list() == []


def test_a_body_that_is_not_said_to_be_json_is_told_the_header(jobs: Queue, call: Call) -> None:
    form = {"Content-Type": "application/x-www-form-urlencoded"}  # what curl -d sends
    answer = call().post(ITEMS, content=b'{"kind": "x"}', headers=form)
    assert answer.status_code == 422
    assert "Content-Type: application/json" in answer.json()["message"]
    assert jobs.list() == []


def test_a_result_is_given_as_it_is(jobs: Queue, call: Call) -> None:
    for kept in (b"\0<script>", b"", None):
        jobs.enqueue(ACME, "x")
        lease = jobs.lease_next(ACME, worker_id="w")
        assert lease is not None
        jobs.complete(lease, result=kept)
        told = call().get(f"{ITEMS}/{lease.job_id}/result")
        assert (told.status_code, told.content) == (204 if kept is None else 200, kept or b"")
        assert kept is None or told.headers["content-type"] == "application/octet-stream"


def test_a_job_is_cancelled_and_rescheduled(jobs: Queue, call: Call, clock: ManualClock) -> None:
    job = jobs.enqueue(ACME, "x")
    moved = call().post(f"{ITEMS}/{job.job_id}/reschedule", json={"priority": 3, "delay_secs": 60}).json()
    assert (moved["priority"], moved["not_before"]) == (3, clock() + 60_000_000)
    ended = call().post(f"{ITEMS}/{job.job_id}/cancel", json={"reason": "not wanted"}).json()
    assert (ended["status"], ended["dead_reason"]) == ("failed", "cancelled")
    assert ended["last_error"] == "by owner: not wanted"


def test_counts_are_told_by_scope_and_kind(jobs: Queue, call: Call, clock: ManualClock) -> None:
    jobs.enqueue(ACME, "mail")
    jobs.enqueue(GLOBEX, "mail")
    clock.advance(2)
    told = call().get("/v1/counts", params={"by_kind": True, "scope": "acme"}).json()
    assert told["total"] == {"pending": 1, "leased": 0, "completed": 0, "dead": 0}
    [scope] = told["scopes"]
    assert (scope["scope_name"], scope["pending"], scope["kinds"][0]["kind"]) == ("acme", 1, "mail")
    assert scope["wait_us"] == scope["kinds"][0]["wait_us"] == 2_000_000
    assert call().get("/v1/counts").json()["total"]["pending"] == 2


def test_what_is_paused_is_leased_again_when_it_is_resumed(jobs: Queue, call: Call) -> None:
    jobs.enqueue(ACME, "mail")
    [pause] = call().post("/v1/pause", json={"scope": "acme", "kind": "mail"}).json()["paused"]
    assert (pause["scope_name"], pause["kind"], pause["actor"]) == ("acme", "mail", "owner")
    assert jobs.lease_next(ACME, worker_id="w") is None
    assert [call().post("/v1/resume", json={"scope": "acme", "kind": "mail"}).json() for _ in range(2)] == [
        {"resumed": True},
        {"resumed": False},
    ]
    assert jobs.lease_next(ACME, worker_id="w") is not None
    assert call().post("/v1/pause", json={}).status_code == 422


def test_an_unknown_job_and_an_unknown_route_are_not_found(call: Call) -> None:
    for method, path in [("GET", ""), ("POST", "/retry"), ("POST", "/cancel")]:
        answer = call().request(method, f"{ITEMS}/{uuid4()}{path}")
        assert (answer.status_code, answer.json()["error"]) == (404, "JobNotFound")
    assert call().get("/v1/nothing").status_code == 404
    assert call().delete(ITEMS).headers["allow"]


def test_the_machines_that_watch_the_server_are_answered(jobs: Queue, call: Call) -> None:
    jobs.enqueue(ACME, "mail")
    assert [call().get(path).text for path in ("/healthz", "/readyz")] == ["ok\n", "ready\n"]
    text = call().get("/metrics").text
    assert 'telha_queue_jobs{kind="mail",state="pending"} 1.0' in text
    assert "telha_queue_ended_total" in text


def test_the_schema_has_the_fields_that_are_given(jobs: Queue) -> None:
    job = jobs.enqueue(ACME, "x")
    assert list(describe.as_json(job, ACME)) == list(WorkItem.model_fields)
    assert set(describe.as_json(job, ACME, b"")) == set(WholeWorkItem.model_fields)
    assert list(job.events[0]._fields) == list(Event.model_fields)
