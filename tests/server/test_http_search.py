"""Newest-first lists, searches and dependents over HTTP."""

from __future__ import annotations

from datetime import datetime, timedelta, timezone

import pytest

from telha_queue import JobSpec, connect
from telha_queue.search import MAX_SCANNED_JOBS
from telha_queue.server import Server, ServerSettings
from tests.server.conftest import ACME, GLOBEX
from tests.server.test_http import ITEMS, make_dead_job


def ids_of(client, path=ITEMS, **params):
    """Follow the cursors, and return the ids on all pages."""
    ids = []
    while True:
        page = client.get(path, params=params).raise_for_status().json()
        ids += [item["job_id"] for item in page["items"]]
        if page["next"] is None:
            return ids
        params["after"] = page["next"]


@pytest.mark.quick
def test_newest_first_by_end_time(jobs, http_client, clock):
    for _ in range(5):
        clock.advance(1)
        jobs.enqueue(ACME, "x")
    leases = jobs.lease_many(ACME, 5, worker_id="w")
    for position in (3, 0, 4, 1, 2):
        clock.advance(1)
        jobs.fail(leases[position], "boom", retryable=False)
    ids, client = [str(lease.job_id) for lease in leases], http_client()
    assert ids_of(client, status="failed", newest=True, limit=2) == [ids[position] for position in (2, 1, 4, 0, 3)]
    assert ids_of(client, status="failed", limit=2) == ids
    assert client.get(ITEMS).json().keys() == {"items", "next"}


def test_time_range_in_every_format(jobs, http_client, clock):
    ids = []
    for _ in range(3):
        ids.append(make_dead_job(jobs))
        clock.advance(3600)
    client = http_client()
    ended_at = client.get(f"{ITEMS}/{ids[1]}").json()["ended_at"]
    local = datetime.fromtimestamp(ended_at / 1e6, timezone(timedelta(hours=2)))
    for time in (ended_at, "2h", "120m", local.isoformat()):
        assert ids_of(client, since=time) == [ids[2], ids[1]]
        assert ids_of(client, until=time) == [ids[0]]
    assert ids_of(client, since=ended_at, until=ended_at + 1) == [ids[1]]


def test_search_by_each_field(jobs, http_client, clock):
    others = [make_dead_job(jobs, "disk full", scope) for scope in (ACME, GLOBEX)]
    clock.advance(3600)
    jobs.enqueue(ACME, "mail:send", headers={"trace": "a=1"}, idempotency_key="order 7", group="eu")
    wanted = str(jobs.fail(jobs.lease_next(ACME, worker_id="host-b:1"), "timeout after 31 s", retryable=False).job_id)
    client = http_client()
    cause = client.get(ITEMS, params={"kind": "mail:"}).json()["items"][0]["cause"]
    assert cause == "timeout after … s"
    for params in (
        {"id_prefix": wanted.upper()[:18]},
        {"kind": ["mail:", "other"], "newest": True},
        {"group": "eu", "newest": True},
        {"error": "after 31"},
        {"cause": cause},
        {"worker": "host-b"},
        {"header": "trace"},
        {"header": "trace=a=1"},
        {"idempotency_key": "order 7"},
    ):
        assert ids_of(client, **params) == [wanted], params
        assert ids_of(client, **params, state="completed") == [], params
    assert ids_of(client, scope="globex", error="disk") == [others[1]]


def test_key_lookup_covers_the_archive_and_enqueues_nothing(jobs, http_client):
    job = jobs.enqueue(ACME, "x", idempotency_key="k")
    jobs.cancel(ACME, job.job_id)
    jobs.archive(ACME, [job.job_id])
    [found] = http_client().get(ITEMS, params={"idempotency_key": "k"}).json()["items"]
    assert (found["job_id"], found["archived"]) == (str(job.job_id), True)
    assert ids_of(http_client(), idempotency_key="unused") == []
    assert ids_of(http_client(), archived=True, newest=True) == [str(job.job_id)]
    assert jobs.list() == []


def test_search_reports_its_bounded_work(jobs, http_client, clock):
    wanted = str(jobs.enqueue(ACME, "x", headers={"rare": "1"}).job_id)
    clock.advance(1)
    for _ in range(MAX_SCANNED_JOBS // 1000):
        jobs.enqueue_many(ACME, [JobSpec("x")] * 1000)
    first = http_client().get(ITEMS, params={"header": "rare"}).json()
    assert (first["items"], first["scanned"]) == ([], MAX_SCANNED_JOBS)
    assert ids_of(http_client(), header="rare", after=first["next"]) == [wanted]


def test_invalid_search_names_the_problem(jobs, http_client, clock):
    for _ in range(2):
        jobs.enqueue(ACME, "x")
    client = http_client()
    listed, searched = (client.get(ITEMS, params={"limit": 1, "newest": each}).json()["next"] for each in (False, True))
    for params, words in [
        ({"since": "yesterday"}, "since: invalid time"),
        ({"until": ""}, "until: invalid time"),
        ({"since": clock() // 1_000_000}, "too small for microseconds"),
        ({"since": clock() // 1000}, "too small for microseconds"),
        ({"since": "1m", "until": "1h"}, "later than until"),
        ({"id_prefix": "01"}, "8 to 32"),
        ({"error": ""}, "error"),
        ({"worker": "w", "ready": True}, "ready cannot be combined with worker"),
        ({"newest": True, "after": listed}, "cursor"),
        ({"after": searched}, "cursor"),
    ]:
        response = client.get(ITEMS, params=params)
        assert response.status_code == 422, params
        assert words in response.json()["message"]


def test_dependents_are_paged(jobs, http_client):
    first = jobs.enqueue(ACME, "page")
    ids = sorted(str(jobs.enqueue(ACME, "join", depends_on=[first]).job_id) for _ in range(3))
    assert ids_of(http_client(), f"{ITEMS}/work_item:{first.job_id}/dependents", limit=2) == ids
    assert ids_of(http_client(), f"{ITEMS}/{ids[0]}/dependents") == []


def test_tenant_finds_only_its_own_jobs(jobs, http_client, make_token):
    own, foreign = (jobs.enqueue(scope, "x", idempotency_key="k", headers={"h": "1"}) for scope in (GLOBEX, ACME))
    client = http_client(make_token("tenant", GLOBEX))
    for params in ({"newest": True}, {"since": "1h"}, {"idempotency_key": "k"}, {"header": "h"}):
        assert ids_of(client, **params) == [str(own.job_id)]
        assert client.get(ITEMS, params=params | {"scope": "acme"}).status_code == 403
    assert client.get(ITEMS, params={"id_prefix": foreign.job_id.hex}).json() == {
        "items": [],
        "next": None,
        "scanned": 0,
    }
    assert client.get(f"{ITEMS}/{foreign.job_id}/dependents").status_code == 404


def test_enqueue_search_and_retry_on_postgres(postgres_url, http_client):
    settings = ServerSettings(grpc=None, http="127.0.0.1:0")
    with connect(postgres_url) as queue, Server(queue, None, settings) as server:
        client = http_client(server=server)
        items = [{"kind": "x", "scope": "acme", "idempotency_key": key, "payload": {}} for key in "aba"]
        outcomes = client.post("/v1/bulk/enqueue", json=items).json()["outcomes"]
        assert [outcome["status"] for outcome in outcomes] == [201, 201, 200]
        first, second = queue.lease_many(ACME, 2, worker_id="w")
        queue.fail(second, "boom", retryable=False)
        body = {"filter": {"error": "boom"}}
        preview = client.post("/v1/bulk/retry", json=body | {"dry_run": True}).json()
        queue.fail(first, "boom", retryable=False)
        assert ids_of(client, since="1h", limit=1) == [str(first.job_id), str(second.job_id)]
        assert client.post("/v1/bulk/retry", json=body | {"preview": preview["preview"]}).json()["done"] == 1
        assert ids_of(client, idempotency_key=second.idempotency_key, state="pending") == [str(second.job_id)]
