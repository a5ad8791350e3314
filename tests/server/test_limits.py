"""Groups, limits and ready counts through the server: HTTP, MCP, metrics, tenant isolation and older servers."""

from __future__ import annotations

from functools import partial

import pytest

from telha_queue import Exact, JobSpec, connect
from telha_queue.errors import BacklogFull, PermissionDenied
from telha_queue.limits import Limit, LimitUsage, WaitReason
from telha_queue.server.access import Permission
from telha_queue.wire import jobs as wire_jobs
from tests.server.conftest import ACME, GLOBEX
from tests.server.test_mcp import call_tools

TENANT_PERMISSIONS = [each for each in Permission if each is not Permission.ADMIN]


def enqueue_in_transaction(client):
    with client.transaction() as transaction:
        transaction.enqueue(ACME, "x", group="g")


GROUPED_WRITES = (
    lambda client: client.enqueue(ACME, "x", group="g"),
    lambda client: client.enqueue_many(ACME, [JobSpec("x"), JobSpec("x", group="g")]),
    enqueue_in_transaction,
)


@pytest.fixture
def address(serve):
    return serve(grpc="127.0.0.1:0", http=None).listeners[-1].address


@pytest.fixture
def blocked(jobs):
    """A job that waits for the only slot of group a. Group b has one ready job and one behind it."""
    jobs.set_limit("crm", by="group", running=1)
    stored = [jobs.enqueue(ACME, "sync", group=group) for group in "aabb"]
    jobs.enqueue(ACME, "later", delay_secs=60)
    jobs.lease_next(ACME, worker_id="w")
    return stored[1]


@pytest.mark.quick
def test_http_changes_limits_and_weights(jobs, http_client):
    http = http_client()
    kinds = [{"kind": "mail", "exact": True}, {"kind": "sync:", "exact": False}]
    body = {"name": "a/b", "kinds": kinds, "by": "group", "running": 1, "ordered": True, "waiting": 1}
    body["rate"] = {"starts": 6, "secs": 1.5}
    [limit] = http.post("/v1/limits", json=body | {"scope": "acme"}).json()["limits"]
    assert limit == body | {"scope": limit["scope"], "scope_name": "acme", "cost_rate": None}
    assert http.post("/v1/limits", json=body | {"running": 2}).status_code == 422
    assert jobs.limits() == [Limit("a/b", ACME, (Exact("mail"), "sync:"), "group", 1, (6, 1.5), True, 1)]

    enqueue = partial(http.post, "/v1/work-items", json={"scope": "acme", "kind": "mail", "group": "g"})
    assert enqueue().json()["group"] == "g"
    full = enqueue()
    assert (full.status_code, full.json()["error"], full.headers["Retry-After"]) == (429, "BacklogFull", "1")
    assert [http.post("/v1/limits/remove", json={"name": "a/b"}).json()["removed"] for _ in range(2)] == [True, False]

    [weight] = http.post("/v1/weights", json={"scope": "acme", "weight": 3}).json()["weights"]
    assert (weight["scope_name"], weight["weight"], jobs.weights()) == ("acme", 3, {ACME: 3})


def test_http_and_metrics_report_ready_and_waiting_jobs(blocked, http_client):
    get = http_client().get
    assert get("/v1/ready").json() == {"ready": 1, "kinds": {"sync": 1}}
    assert get("/v1/ready?kind=later").json() == get("/v1/ready?scope=globex").json() == {"ready": 0, "kinds": {}}
    for query, groups in (("ready=true", ["b"]), ("group=a", ["a", "a"]), ("group=a&ready=true", [])):
        assert [job["group"] for job in get(f"/v1/work-items?{query}").json()["items"]] == groups
    assert get(f"/v1/work-items/{blocked.job_id}/waiting").json()["waiting"] == [
        {"reason": "running", "limit": "crm", "until": None, "jobs": []}
    ]
    assert [(key["key"], key["running"]) for key in get("/v1/limits/usage?name=crm").json()["keys"]] == [("a", 1)]
    assert 'ready_jobs{kind="later"} 0.0\ntelha_queue_ready_jobs{kind="sync"} 1.0\n' in get("/metrics").text


@pytest.mark.quick
def test_mcp_reports_ready_and_waiting_jobs(blocked, serve):
    lists = [("list_work_items", {"ready": True}), ("list_work_items", {"group": "a"})]
    _, results = call_tools(serve(), None, ("counts", {}), ("show_work_item", {"id": str(blocked.job_id)}), *lists)
    counts, shown, *pages = (result.structured_content for result in results)
    assert (counts["ready"], counts["limits"][0]["name"], shown["waiting"][0]["limit"]) == (1, "crm", "crm")
    assert [[job["group"] for job in page["work_items"]] for page in pages] == [["b"], ["a", "a"]]


@pytest.mark.quick
def test_job_message_has_its_group(blocked):
    assert wire_jobs.job_message(blocked, as_row=False).group == "a"


def test_tenant_cannot_change_its_own_limits(jobs, address, make_token, assert_rejected):
    jobs.set_limit("own", scope=ACME, waiting=1)
    jobs.enqueue(ACME, "x")
    with connect(address, token=make_token("acme", ACME, permissions=TENANT_PERMISSIONS)) as client:
        for change in (
            partial(client.set_limit, "own", scope=ACME, waiting=9),
            partial(client.remove_limit, "own"),
            partial(client.set_weight, ACME, 9),
        ):
            with assert_rejected(jobs, PermissionDenied):
                change()
        with pytest.raises(BacklogFull) as caught:
            client.enqueue(ACME, "x")
        assert (caught.value.limit, caught.value.waiting) == ("own", 1)


def test_tenant_sees_only_its_own_keys(jobs, address, make_token):
    for by in ("all", "group", "kind"):
        jobs.set_limit(by, by=by, running=9)
    for scope, count in ((ACME, 1), (GLOBEX, 2)):
        jobs.set_limit(scope.name, scope=scope, by="kind", running=9)
        jobs.set_weight(scope, 2)
        jobs.enqueue_many(scope, [JobSpec(scope.name, group="g")] * count)
        jobs.lease_many(scope, count, worker_id="w")
    with connect(address, token=make_token("acme", ACME)) as client:
        assert [limit.name for limit in client.limits()] == ["acme", "all", "group", "kind"]
        assert client.weights() == {ACME: 2}
        assert client.limit_usage("group", max_keys=1) == [LimitUsage(ACME, "g", 1, 0)]
        assert client.limit_usage("acme") == [LimitUsage(None, "acme", 1, 0)]
        assert [client.limit_usage(name) for name in ("all", "kind", "globex", "unknown")] == [[]] * 4


@pytest.mark.parametrize("scope", [ACME, GLOBEX], ids=["own", "foreign"])
def test_ordered_holder_is_named_only_to_its_tenant(jobs, address, make_token, scope):
    jobs.set_limit("serial", running=1, ordered=True)
    holder = jobs.enqueue(scope, "x")
    jobs.fail(jobs.lease_next(scope, worker_id="w"), "again")
    job = jobs.enqueue(ACME, "x")
    with connect(address, token=make_token("acme", ACME)) as client:
        named = (holder.job_id,) if scope == ACME else ()
        assert client.why_waiting(job) == [WaitReason("ordered", "serial", jobs=named)]
