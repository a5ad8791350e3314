"""Retrying, cancelling and archiving by filter over HTTP."""

from __future__ import annotations

from functools import partial
from uuid import UUID

import pytest

from telha_queue import JobSpec, JobState
from telha_queue.server.access import Permission
from tests.server.conftest import ACME, GLOBEX
from tests.server.test_http import make_dead_job

ACTIONS = ("retry", "cancel", "archive")


def act(client, action, **body):
    return client.post(f"/v1/bulk/{action}", json=body).raise_for_status().json()


def ids_in(jobs, state, **options):
    return {str(job.job_id) for job in jobs.list(state=state, **options)}


def test_preview_then_retry_one_cause(jobs, http_client, rows):
    wanted = {make_dead_job(jobs, f"timeout after {secs} s", scope) for secs in (1, 2) for scope in (ACME, GLOBEX)}
    other, client, before = make_dead_job(jobs, "disk full"), http_client(), rows(jobs)
    which = {"cause": "timeout after … s"}
    preview = act(client, "retry", filter=which, dry_run=True)
    assert (preview["matched"], preview["done"], preview["next"]) == (4, 0, None)
    assert {group["scope_name"]: group["matched"] for group in preview["groups"]} == {"acme": 2, "globex": 2}
    assert {job["job_id"] for job in preview["sample"]} == wanted
    assert rows(jobs) == before
    result = act(client, "retry", filter=which, preview=preview["preview"], reason="fixed")
    assert (result["matched"], result["done"], result["skipped"]) == (4, 4, 0)
    assert (ids_in(jobs, JobState.PENDING), ids_in(jobs, JobState.DEAD)) == (wanted, {other})
    assert jobs.find(UUID(min(wanted))).events[-1].detail == "by owner: fixed"


@pytest.mark.parametrize("action", ["retry", "archive"])
def test_confirmation_excludes_jobs_that_died_after_the_preview(jobs, http_client, clock, action):
    jobs.enqueue(ACME, "ingest:pdf")
    running = jobs.lease_next(ACME, worker_id="w")
    make_dead_job(jobs)
    filters = {"kind": "ingest:"}, {"kind": "ingest:", "until": "2100-01-01"}, {"since": "5s"}
    client = http_client()
    token = act(client, action, filter=filters[0], dry_run=True)["preview"]
    clock.advance(10)
    later = {str(jobs.fail(running, "boom", retryable=False).job_id), make_dead_job(jobs)}
    assert [act(client, action, filter=each, preview=token, dry_run=True)["matched"] for each in filters] == [1] * 3
    assert act(client, action, filter=filters[2], preview=token)["done"] == 1
    assert ids_in(jobs, JobState.DEAD) == later


@pytest.mark.quick
def test_confirmation_excludes_jobs_enqueued_after_the_preview(jobs, http_client, clock):
    for _ in range(2):
        jobs.enqueue(ACME, "x")
    jobs.lease_next(ACME, worker_id="w")
    preview = act(http_client(), "cancel", all=True, dry_run=True)
    clock.advance(1)
    later = jobs.enqueue(ACME, "x")
    assert act(http_client(), "cancel", all=True, preview=preview["preview"])["done"] == preview["matched"] == 2
    assert ids_in(jobs, JobState.PENDING) == {str(later.job_id)}


def test_confirmation_excludes_older_jobs_that_became_pending(jobs, http_client, clock):
    retried = UUID(make_dead_job(jobs))
    jobs.enqueue(ACME, "x")
    running, shown = jobs.lease_next(ACME, worker_id="w"), jobs.enqueue(ACME, "x")
    cancel = partial(act, http_client(), "cancel", filter={"state": "pending"})
    token = cancel(dry_run=True)["preview"]
    clock.advance(1)
    jobs.retry(ACME, retried)
    jobs.fail(running, "transient")
    assert cancel(preview=token)["done"] == 1
    assert ids_in(jobs, JobState.DEAD) == {str(shown.job_id)}


@pytest.mark.parametrize("which", [{"scope": "acme"}, {"since": "1m"}], ids=["by key", "by time"])
def test_repeated_confirmation_changes_only_its_batch(jobs, http_client, clock, which):
    jobs.enqueue_many(ACME, [JobSpec("x")] * 5)
    cancel, after = partial(act, http_client(), "cancel", filter=which), None
    for count in (2, 2, 1):
        preview, before = cancel(dry_run=True, limit=2, after=after), ids_in(jobs, JobState.DEAD)
        clock.advance(25)
        results = [cancel(preview=preview["preview"]) for _ in range(2)]
        assert [(result["done"], result["skipped"]) for result in results] == [(count, 0), (0, count)]
        assert ids_in(jobs, JobState.DEAD) - before == {job["job_id"] for job in preview["sample"]}
        after = preview["next"]
        assert [result["next"] for result in results] == [after] * 2
    assert after is None


def test_confirming_an_empty_preview_changes_nothing(jobs, http_client):
    token = act(http_client(), "cancel", all=True, dry_run=True)["preview"]
    jobs.enqueue(ACME, "x")  # in the same microsecond
    assert act(http_client(), "cancel", all=True, preview=token)["done"] == 0


@pytest.mark.parametrize("which", [{"scope": "acme"}, {"since": "1m"}], ids=["by key", "by time"])
def test_cursor_continues_with_the_same_jobs(jobs, http_client, clock, which):
    jobs.enqueue(ACME, "x", priority=255)
    running = jobs.lease_next(ACME, worker_id="w")
    for _ in range(5):
        make_dead_job(jobs)
    results = [act(http_client(), "archive", filter=which, limit=2)]
    clock.advance(61)
    jobs.fail(running, "boom", retryable=False)
    while results[-1]["next"] is not None:
        results.append(act(http_client(), "archive", filter=which, limit=2, after=results[-1]["next"]))
    assert [result["done"] for result in results] == [2, 2, 1]
    assert ids_in(jobs, JobState.DEAD) == {str(running.job_id)}
    assert act(http_client(), "retry", filter={"archived": True})["done"] == 5


def test_empty_or_misspelled_filter_changes_nothing(jobs, http_client, rows):
    make_dead_job(jobs)
    jobs.enqueue(ACME, "x")
    client, before = http_client(), rows(jobs)
    empty = [{name: ""} for name in ("scope", "kind", "group", "error", "since", "id_prefix", "idempotency_key")]
    filters = [{}, None, {"knd": "x"}, {"kind": []}, {"kind": None}, {"archived": False}, {"since": 5}, *empty]
    bodies = [
        *({"filter": each} for each in filters),
        *(None, {}, {"kind": "x"}, {"all": False}, {"filter": {"scope": "acme", "eror": "x"}}),
        *({"all": True} | each for each in ({"dryrun": True}, {"dry_run": "true"}, {"limit": 10_001})),
        *({"all": True, "after": each} for each in ("", "x", "1~0", f"{jobs.now_us()}~~~1")),
        *({"all": True, "preview": each} for each in ("", "x", jobs.now_us(), f"{jobs.now_us()}~", "1~~0~1")),
        {"filter": {"status": "failed", "state": "pending"}},
    ]
    for action in ACTIONS:
        for body in bodies:
            assert client.post(f"/v1/bulk/{action}", json=body).status_code == 422, (action, body)
        assert client.post(f"/v1/bulk/{action}?dry_run=true", json={"all": True}).status_code == 422
    assert "applies to dead jobs" in client.post("/v1/bulk/retry", json={"filter": {"status": "done"}}).text
    assert rows(jobs) == before


@pytest.mark.parametrize("action", ACTIONS)
def test_tenant_acts_only_on_its_own_jobs(jobs, http_client, make_token, action):
    for scope in (ACME, GLOBEX):
        for _ in range(2):
            make_dead_job(jobs, scope=scope)
        for _ in range(2):
            jobs.enqueue(scope, "x")
    foreign, path = jobs.list(ACME), f"/v1/bulk/{action}"
    cursor = act(http_client(), action, filter={"scope": "acme"}, limit=1, dry_run=True)["next"]
    for permission in (Permission.READ, Permission.WRITE):
        client = http_client(make_token(permission.name, GLOBEX, permissions=[permission]))
        assert [client.post(path, json={"all": True, "dry_run": each}).status_code for each in (True, False)] == [
            403
        ] * 2
    assert http_client().post(path, json={"all": True}).status_code == 401
    tenant = http_client(make_token("tenant", GLOBEX, permissions=[Permission.READ, Permission.WRITE]))
    assert tenant.post(path, json={"filter": {"scope": "acme"}}).status_code == 403
    assert tenant.post(path, json={"all": True, "after": cursor}).status_code == 422
    assert [act(tenant, action, filter={"id_prefix": job.job_id.hex})["matched"] for job in foreign] == [0] * 4
    result = act(tenant, action, all=True)
    assert (result["done"], {job["scope_name"] for job in result["sample"]}) == (2, {"globex"})
    assert jobs.list(ACME) == foreign
