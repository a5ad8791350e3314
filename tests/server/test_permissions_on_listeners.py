"""The rules of test_permissions.py hold on every HTTP route, page and MCP tool, and for Python clients."""

from __future__ import annotations

import pickle
import re

import pytest

from telha_queue import Unique, connect
from telha_queue.errors import LeaseConflict, PermissionDenied
from telha_queue.job import JobState
from telha_queue.schedules.periodic import PeriodicScheduler
from telha_queue.server.mcp.tools import TOOLS
from telha_queue.server.pages.site import GET_VIEWS, POST_VIEWS
from telha_queue.ticks import TICK_HEADER
from telha_queue.worker import periodic, task
from tests.server.conftest import ACME
from tests.server.test_permissions import ENQUEUE, LEASE, ORDINARY, READ, WRITE, Jobs, state_of, text_of

BODIES = {
    "/v1/work-items": {"kind": "x", "unique": {"key": "dead"}},
    "/v1/bulk/enqueue": [{"kind": "x", "unique": {"key": "leased"}}],
    "/v1/work-items/{job_id}/reschedule": {"priority": 1},
    "/v1/work-items/{job_id}/signals": {"name": "x", "scope": "acme"},
    "/v1/limits": {"name": "x", "running": 1},
    "/v1/limits/remove": {"name": "x"},
    "/v1/limits/overrides": {"name": "per-kind", "kind": "x", "running": 1},
    "/v1/limits/overrides/remove": {"name": "per-kind", "kind": "secret-kind"},
    "/v1/limits/cooldown": {"name": "per-kind", "kind": "x", "secs": 5},
    "/v1/schedules": {"name": "x", "kind": "x", "every_secs": 60},
    **{f"/v1/schedules/{action}": {"name": "x"} for action in ("edit", "pause", "resume", "run", "remove")},
    "/v1/erase": {"scope": "acme", "confirm": "acme"},
    "/v1/weights": {"scope": "acme", "weight": 3},
    "/v1/pause": {"scope": "acme"},
    **{f"/v1/bulk/{action}": {"all": True} for action in ("retry", "cancel", "archive")},
}
WITHOUT_READ = {
    "GET /v1/limits",
    *("POST /v1/work-items", "POST /v1/bulk/enqueue", "POST /v1/pause", "POST /v1/resume"),
    *(f"POST /v1/work-items/{{job_id}}/{action}" for action in ("retry", "cancel", "reschedule", "signals")),
    *("POST /v1/schedules", "GET /schedules/add", "POST /schedules/add"),
    *("POST /pauses", "GET /filter", "GET /limits/find"),
}
"""The requests that a token with every ordinary permission except `read:work_item` may make."""


@pytest.mark.parametrize("granted", [ORDINARY - {READ}, {READ}], ids=["without-read", "only-read"])
def test_every_route_page_and_tool(jobs, http_client, make_token, granted):
    stored = Jobs(jobs)
    http = http_client(make_token("bob", permissions=granted))
    form = {"form_token": re.search(r'name="form_token" value="(\w+)"', http.get("/login").text)[1]}
    form |= {"priority": "1", "paused_scope": "acme", "name": "x"}
    paths = http.get("/openapi.json").json()["paths"]
    routes = [(method.upper(), path) for path, methods in paths.items() for method in methods]
    routes += [("GET", path) for path in (*GET_VIEWS, "/metrics")] + [("POST", path) for path in POST_VIEWS]
    before, allowed, texts = state_of(jobs), set(), []
    for method, path in routes:
        url = path.format(job_id=stored.dead.job_id, action="retry", number=1)
        url += {
            **dict.fromkeys(("/v1/limits/usage", "/v1/limits/overrides", "/limits/overrides"), "?name=per-kind"),
            "/limits/key": "?name=per-kind&key=secret-kind",
            "/v1/schedules/show": "?name=x",
            "/find": f"?q={stored.dead.job_id}",
        }.get(path if method == "GET" else "", "")
        body = {} if method == "GET" else {"json": BODIES.get(path, {})} if path in paths else {"data": form}
        response = http.request(method, url, **body)
        texts.append(response.text)
        if response.status_code != 403:
            allowed.add(f"{method} {path}")
    for name in TOOLS:
        params = {"name": name, "arguments": {"id": str(stored.leased.job_id)} if name.endswith("item") else {}}
        call = {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": params}
        texts.append(http.post("/mcp", json=call, headers={"Accept": "application/json, text/event-stream"}).text)
    if READ in granted:
        reads = {f"GET {path}" for method, path in routes if method == "GET"}
        assert allowed == reads - {
            "GET /erase",
            "GET /schedules/add",
            "GET /schedules/edit",
            *("GET /limits/add", "GET /limits/edit", "GET /limits/key"),
            *("GET /bulk/{action}", "GET /bulk/{action}/selected"),
            "GET /dead/retry",
            "GET /jobs/{job_id}/copy",
            "GET /jobs/{job_id}/steps/{number}/retry",
        }
        assert (state_of(jobs), "secret" in "".join(texts)) == (before, True)
    else:
        assert allowed == WITHOUT_READ
        assert [text for text in texts if "secret" in text] == []


@pytest.mark.parametrize("address", ["unix:telha.sock", "127.0.0.1:0"])
def test_client_decodes_redacted_replies(jobs, serve, make_token, address):
    stored, [listener] = Jobs(jobs), serve(grpc=address, http=None).listeners
    with connect(listener.address, token=make_token("bob", ACME, permissions=[ENQUEUE, WRITE, LEASE])) as client:
        leased = client.enqueue(ACME, "leased-secret", unique=Unique("leased"))
        assert (leased.job_id, leased.state, leased.kind) == (stored.leased.job_id, JobState.LEASED, "leased-secret")
        with pytest.raises(PermissionDenied):
            _ = leased.payload
        with pytest.raises(LeaseConflict) as caught:
            client.complete(stored.lost)
        assert caught.value.holder is None
        replies = [leased, caught.value, client.extend_many([stored.lost]), client.retry(ACME, stored.dead.job_id)]
        assert "secret" not in text_of(replies).replace("leased-secret", "")  # the caller has named that kind
    with connect(listener.address, token=make_token("eve", ACME, permissions=[READ, LEASE])) as client:
        with pytest.raises(LeaseConflict, match="leased by 'secret-worker'") as caught:
            client.complete(stored.lost)
        assert pickle.loads(pickle.dumps(caught.value)).holder == "secret-worker"


@pytest.mark.quick
@pytest.mark.parametrize("unique", [None, Unique("tick", "leased", "replace"), Unique("tick", "leased", "coalesce")])
def test_periodic_worker_needs_only_enqueue_and_lease(jobs, clock, serve, make_token, unique):
    tick = periodic(every_secs=60)(task("tick")(lambda job: None).options(unique=unique))
    jobs.enqueue(ACME, "tick", unique=unique, delay_secs=3600)
    token = make_token("bob", ACME, permissions=[ENQUEUE, LEASE])
    with connect(serve(http=None).listeners[0].address, token=token) as client:
        scheduler = PeriodicScheduler(client, [tick], ACME)
        scheduler.schedule_next()
        scheduler.schedule_next()  # gets a redacted job
        clock.advance(3600)
        assert scheduler.prepare(client.lease_next(ACME, worker_id="w")) is None
    assert [job for job in jobs.list(state=JobState.PENDING) if TICK_HEADER in job.headers]
