"""Workers through a server: tokens, tenants, older servers, HTTP and metrics."""

import asyncio
import threading

import pytest

from telha_queue import Exact, connect, connect_async
from telha_queue.errors import PermissionDenied
from telha_queue.render.schedules import schedules
from telha_queue.render.workers import unserved_kinds
from telha_queue.reports import WorkerSchedule
from telha_queue.server.access import Permission
from telha_queue.server.http import workers as routes
from telha_queue.server.http.schedules import Schedules
from telha_queue.testing import run_due
from telha_queue.worker import Permanent, Worker, periodic, task
from tests.conftest import TIMEOUT_SECS
from tests.polling import wait_until
from tests.server.conftest import ACME, GLOBEX

LEASE = [Permission.LEASE]


@pytest.fixture
def client(serve, make_token):
    """client(name, *scopes, permissions=...) connects with a new token."""
    address = serve(http=None).listeners[0].address
    return lambda *args, **options: connect(address, token=make_token(*args, **options))


def test_worker_needs_only_the_lease_permission(jobs, client, monkeypatch):
    announced, announce = threading.Event(), jobs.announce_worker
    monkeypatch.setattr(jobs, "announce_worker", lambda *args, **kwargs: (announce(*args, **kwargs), announced.set()))
    with (
        client("bob", ACME, permissions=LEASE) as bob,
        Worker(bob, tasks=[task("mail")(lambda job: None)], worker_id="w"),
    ):
        assert announced.wait(TIMEOUT_SECS)
        assert [worker[:3] for worker in jobs.workers()] == [("bob/w", ACME, ("mail",))]


def test_token_controls_only_its_own_workers(jobs, client):
    with client("bob", ACME, permissions=LEASE) as bob, client("eve", ACME, permissions=LEASE) as eve:
        bob.announce_worker(None, "mail", worker_id="w", started_at=1)  # defaults to the scope of the token
        for worker_id in ("w", "bob/w"):
            eve.announce_worker(ACME, "other", worker_id=worker_id, started_at=1)
            eve.withdraw_worker(worker_id, 1)
        assert [worker[:3] for worker in jobs.workers()] == [("bob/w", ACME, ("mail",))]
        bob.withdraw_worker("w", 1)
        foreign = [WorkerSchedule("sweep", GLOBEX, "every 1 s")]
        for scope, periodic_tasks in ((GLOBEX, []), (ACME, foreign)):
            with pytest.raises(PermissionDenied):
                bob.announce_worker(scope, worker_id="w", started_at=1, schedules=periodic_tasks)
    assert jobs.workers() == []


@pytest.mark.quick
def test_full_limits_are_no_kinds_and_those_of_a_shared_worker_are_private(jobs, serve, make_token):
    async def listed_async():
        async with await connect_async(address, token=token) as queue:
            return await queue.workers()

    address, token = serve(http=None).listeners[0].address, make_token("operator")
    jobs.enqueue(ACME, "mail")
    kinds = map(Exact, ["mail", "zip", "telha.full:2 for zip", "telha.full:10 processes"])
    jobs.announce_worker(None, kinds, worker_id="w", started_at=0)
    with connect(address, token=token) as operator, connect(address, token=make_token("acme", ACME)) as tenant:
        for [worker] in jobs.workers(), operator.workers(), asyncio.run(listed_async()):
            assert (worker.kinds, worker.full_limits) == (("mail", "zip"), (("processes", 10), ("for zip", 2)))
        [worker] = tenant.workers(ACME)
    assert (worker.kinds, worker.full_limits) == (("mail",), ())


def test_tenant_sees_the_batch_sizes_of_its_own_kinds(jobs, serve, make_token):
    sizes = {"m" * 128: 4, "zip": 16}
    tasks = [task(kind, batch=size)(lambda jobs: None) for kind, size in sizes.items()]
    jobs.enqueue(ACME, "zip")
    address = serve(http=None).listeners[0].address
    with Worker(jobs, tasks=tasks), connect(address, token=make_token("acme", ACME)) as tenant:
        [own], [worker] = wait_until(lambda: tenant.workers(ACME)), jobs.workers()
    assert (worker.kinds, dict(worker.batch_sizes)) == (tuple(sizes), sizes)
    assert (own.kinds, own.batch_sizes) == (("zip",), (("zip", 16),))


def test_tenant_learns_nothing_about_other_tenants(jobs, clock, client):
    for scope, kind in ((ACME, "mail"), (ACME, "lonely"), (GLOBEX, "globex:secret"), (GLOBEX, "globex:lonely")):
        jobs.enqueue(scope, kind)
    clock.advance(secs=60)
    own, foreign = WorkerSchedule("mail", ACME, "every 9 s"), WorkerSchedule("globex:secret", GLOBEX, "every 9 s")
    for name, scope, kinds in (
        ("shared", None, [Exact("mail"), Exact("globex:secret")]),
        ("irrelevant", None, "globex:s"),
        ("acme", ACME, "mail"),
        ("globex", GLOBEX, "mail"),
    ):
        jobs.announce_worker(scope, kinds, worker_id=name, started_at=0, running=1, schedules=[own, foreign])
    with client("acme", ACME) as tenant, client("operator") as operator:
        assert [(each.worker_id, each.kinds, each.running, each.schedules) for each in tenant.workers(ACME)] == [
            ("acme", ("mail",), 1, (own,)),
            ("shared", ("mail",), None, (own,)),
        ]
        assert [entry.kind for entry in unserved_kinds(tenant, ACME)] == ["lonely"]
        assert [status.kind for status in schedules(tenant, ACME)] == ["mail"]
        assert tenant.workers() == tenant.workers(ACME)
        with pytest.raises(PermissionDenied):
            tenant.workers(GLOBEX)
        assert operator.workers() == jobs.workers()


def test_http_and_metrics(jobs, clock, http_client, make_token):
    @periodic(every_secs=60, scope=ACME)
    @task("sweep")
    def sweep(job):
        raise Permanent("disk full")

    run_due(jobs, [sweep])
    jobs.enqueue(GLOBEX, "lonely")
    clock.advance(secs=60)
    [failed] = run_due(jobs, [sweep])
    [upcoming] = jobs.list(ACME, limit=1)
    jobs.announce_worker(ACME, Exact("sweep"), worker_id="w", started_at=5, concurrency=4)
    operator, tenant = http_client(make_token("operator")), http_client(make_token("acme", ACME))
    acme = {"scope": str(ACME.tenant_id), "scope_name": "acme"}

    document = operator.get("/v1/workers").json()
    assert document == routes.Workers(**document).model_dump(exclude={"next"})
    kinds = [{"kind": "sweep", "exact": True}]
    times = {"started_at": 5, "seen_at": clock()}
    assert document["workers"] == [{"worker_id": "w", **acme, "kinds": kinds, "concurrency": 4, "running": 0, **times}]
    assert [(entry["kind"], entry["pending"]) for entry in document["unserved"]] == [("lonely", 1)]
    assert tenant.get("/v1/workers").json() == document | {"unserved": []}

    document = tenant.get("/v1/schedules").json()
    assert document == Schedules(**document).model_dump(exclude={"next"})
    [schedule] = document["schedules"]
    assert (schedule["next_at"], schedule["next_job_id"]) == (upcoming.not_before, str(upcoming.job_id))
    assert (schedule["last_run"]["job_id"], schedule["last_run"]["outcome"]) == (str(failed.job_id), "failed")
    assert "disk full" in schedule["last_run"]["error"]
    for route in ("/v1/workers", "/v1/schedules"):
        assert tenant.get(route, params={"scope": "globex"}).status_code == 403

    metrics = operator.get("/metrics").text.splitlines()
    expected = "workers 1.0", 'unserved{kind="lonely"} 1.0', 'unserved{kind="sweep"} 0.0'
    assert {f"telha_queue_{line}" for line in expected} <= set(metrics)
