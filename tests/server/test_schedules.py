"""Stored schedules over HTTP, and in workers whose tokens have few rights."""

from __future__ import annotations

import pytest

from telha_queue import Exact, JobSpec, JobState
from telha_queue.client import connect
from telha_queue.schedules import set_schedule
from telha_queue.server.access import Permission
from telha_queue.server.http import schedules as routes
from telha_queue.worker import Worker
from telha_queue.worker.leasing.permissions import may_enqueue
from tests.polling import wait_until
from tests.server.conftest import ACME, GLOBEX

pytestmark = pytest.mark.quick

READ, WRITE, ENQUEUE, LEASE = Permission.READ, Permission.WRITE, Permission.ENQUEUE, Permission.LEASE
NIGHTLY = {"name": "a/b"}


def test_the_life_of_a_schedule(jobs, http_client, make_token):
    set_schedule(jobs, GLOBEX, "a/b", JobSpec("secret"), every_secs=60)
    http = http_client(make_token("bob", ACME, permissions=[READ, WRITE, ENQUEUE]))

    def post(action, status=200, **body):
        response = http.post(f"/v1/schedules{action}", json=NIGHTLY | body)
        assert response.status_code == status, response.text
        return response.json()

    added = post("", kind="report", cron="@daily", payload={"path": "inbox"}, group="g", unique={"key": "k"})
    assert added == routes.StoredSchedule(**added).model_dump()
    assert post("", 409, kind="report", every_secs=60)["error"] == "ScheduleExists"
    edited = post("/edit", every_secs=60, group=None)["definition"]
    assert (edited["cron"], edited["every_secs"]) == (None, 60)
    assert edited["job"] == added["definition"]["job"] | {"group": None}
    assert post("/pause")["state"] == "paused"
    run = post("/run", 201)
    assert jobs.list(ACME, kinds="report")[0].payload == b'{"path":"inbox"}'
    assert post("/run", 409)["error"] == "UniqueConflict"
    assert post("", kind="other", every_secs=5, replace=True)["state"] == "paused"
    assert post("/resume") == http.get("/v1/schedules/show", params=NIGHTLY).json()

    jobs.announce_worker(ACME, Exact("telha.schedule"), worker_id="w", started_at=1)
    jobs.announce_worker(GLOBEX, Exact("telha.schedule"), worker_id="foreign", started_at=1)
    listed = http.get("/v1/schedules").json()
    assert listed == routes.Schedules(**listed).model_dump(exclude={"next"})
    [stored] = listed["stored"]
    assert (stored["state"], stored["workers"], stored["last_run"]["job_id"]) == ("active", 1, run["job_id"])

    for invalid in ({"cron": "never"}, {"every_secs": None}, {"kind": None}, {"idempotency_key": "k"}):
        post("/edit", 422, **invalid)
    post("/remove", 403, scope="globex")
    assert post("/remove") == {"removed": True}
    assert post("/edit", 404, priority=1)["error"] == "ScheduleNotFound"


def test_a_worker_needs_only_lease_and_enqueue(jobs, serve, make_token, clock, caplog):
    set_schedule(jobs, ACME, "hourly", JobSpec("report"), cron="@hourly")
    clock.advance(3600)
    [listener] = serve(grpc="127.0.0.1:0", http=None).listeners
    with connect(listener.address, token=make_token("lease", ACME, permissions=[LEASE])) as client:
        assert not may_enqueue(client, ACME)
    with connect(listener.address, token=make_token("both", ACME, permissions=[LEASE, ENQUEUE])) as client:
        assert may_enqueue(client, ACME)
        with Worker(client, tasks=[], scope=ACME, stored_schedules=True) as worker:
            wait_until(lambda: worker.counters.total("completed") == 1)
    assert jobs.counts(ACME, "report")[JobState.PENDING] == 1
    assert [record.message for record in caplog.records if record.name == "telha_queue.worker"] == []
