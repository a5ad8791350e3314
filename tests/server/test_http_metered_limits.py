"""Costs, debouncing, overrides, cooldowns and timed pauses over HTTP and in the metrics."""

from __future__ import annotations

import pytest

from telha_queue.job import UNTIL_LEASED
from telha_queue.server.access import Permission
from tests.metered_workload import ACME, GLOBEX, metered_workload

pytestmark = pytest.mark.quick


def test_limits_overrides_and_cooldowns(jobs, clock, http_client, make_token):
    http = http_client(make_token("admin", permissions=[Permission.ADMIN]))
    budget = {"cost_rate": {"cost": 10**15, "secs": 60}}
    [limit] = http.post("/v1/limits", json={"name": "llm", "by": "scope", **budget}).json()["limits"]
    assert limit["cost_rate"] == budget["cost_rate"]
    acme, globex = ({"name": "llm", "scope": scope} for scope in ("acme", "globex"))
    for key in (acme, globex):
        assert http.post("/v1/limits/overrides", json=key | budget).status_code == 204
    for invalid in (acme, acme | {"running": 1}, acme | budget | {"group": "g"}, acme | budget | {"name": "typo"}):
        assert http.post("/v1/limits/overrides", json=invalid).status_code == 422
    first = http.get("/v1/limits/overrides?name=llm&limit=1").json()
    second = http.get(f"/v1/limits/overrides?name=llm&limit=1&after={first['next']}").json()
    assert {row["scope_name"] for page in (first, second) for row in page["overrides"]} == {"acme", "globex"}
    assert second["next"] is None
    for scope in (ACME, GLOBEX):
        page = http_client(make_token(scope.name, scope)).get("/v1/limits/overrides?name=llm&limit=1").json()
        assert ([row["scope_name"] for row in page["overrides"]], page["next"]) == ([scope.name], None)

    assert http.post("/v1/limits/cooldown", json=acme | {"secs": 30}).status_code == 204
    [usage] = http.get("/v1/limits/usage?name=llm").json()["keys"]
    assert (usage["cooldown_until"], usage["override"]["cost_rate"]) == (clock() + 30_000_000, budget["cost_rate"])
    http.post("/v1/limits/cooldown", json=acme | {"secs": 0})
    assert jobs.limit_usage("llm") == []
    assert [http.post("/v1/limits/overrides/remove", json=acme).json()["removed"] for _ in range(2)] == [True, False]


def test_cost_debounce_and_timed_pause(clock, http_client):
    http = http_client()
    unique = {"key": "k", "on_conflict": "debounce", "max_wait_secs": 15}
    body = {"kind": "index", "delay_secs": 10, "unique": unique}
    first = http.post("/v1/work-items", json=body | {"cost": 1200}).json()
    clock.advance(8)
    second = http.post("/v1/bulk/enqueue", json=[body | {"cost": 0}]).json()["outcomes"][0]["job"]
    assert (first["cost"], second["cost"], second["not_before"]) == (1200, 0, first["created_at"] + 15_000_000)
    assert first["unique_until"] == UNTIL_LEASED
    assert http.post("/v1/work-items", json=body | {"unique": unique | {"max_wait_secs": None}}).status_code == 422

    timed = {"kind": "index", "duration_secs": 600}
    assert http.post("/v1/pause", json=timed).json()["paused"][0]["until"] == clock() + 600_000_000
    assert http.post("/v1/resume", json=timed).status_code == 422


def test_metrics_have_one_series_per_limit(jobs, clock, http_client):
    metered_workload(jobs)
    jobs.set_limit("slots", running=2)
    jobs.pause(kind="other")
    clock.advance(5)
    lines = http_client().get("/metrics").text.splitlines()
    values = {name: float(value) for name, value in (line.split() for line in lines if line[0] != "#")}
    assert {name.removeprefix("telha_queue_limit_"): value for name, value in values.items() if "{limit=" in name} == {
        'keys{limit="llm"}': 2,
        'keys{limit="slots"}': 1,
        'full_keys{limit="llm"}': 0,
        'full_keys{limit="slots"}': 1,
        'cooldown_keys{limit="llm"}': 1,
        'cooldown_keys{limit="slots"}': 0,
        'full_backlogs{limit="llm"}': 1,
        'budget{limit="llm"}': 90_000,
        'cost{limit="llm"}': 181_000,
        'budget_used_ratio{limit="llm"}': 0.9,
        'oversized_jobs{limit="llm"}': 1,
    }
    assert [values[f"telha_queue_{name}"] for name in ("paused", "timed_pauses", "oldest_ready_seconds")] == [2, 1, 0]
