"""The HTTP routes and the MCP tool for workflows, and who may use them."""

from __future__ import annotations

from uuid import uuid4

import pytest

from telha_queue import JobState
from telha_queue.server.access import Permission
from telha_queue.server.http import workflows
from tests.sample_agent import conversation, hostile_agent, store_agent
from tests.sample_workflow import Ingest, hostile_workflow
from tests.server.conftest import ACME, GLOBEX
from tests.server.test_mcp import call_tools
from tests.workflows.test_trees import Pages, dead_page, tree

READ, WRITE, ENQUEUE = Permission.READ, Permission.WRITE, Permission.ENQUEUE
APPROVAL = {"name": "approved"}


def test_tenant_inspects_signals_and_retries_a_workflow(jobs, clock, http_client, make_token):
    run, http = Ingest(jobs, clock).run(), http_client(make_token("ops", ACME, permissions=[READ, WRITE, ENQUEUE]))
    url = f"/v1/work-items/{run.job_id}"
    first = http.get(f"{url}/steps?limit=2").json()
    assert workflows.WorkflowSteps.model_validate(first).model_dump() == first
    assert first["activity"].startswith("waits for signal approved, until ")
    assert [(step["name"], step["duration_us"]) for step in first["steps"]] == [("split", 2e6), ("embed", 1.5e6)]
    last = http.get(f"{url}/steps?start={first['next']}").json()
    assert ([step["signals"] for step in last["steps"]], last["next"]) == ([["approved"]], None)

    value = http.get(f"{url}/steps/1/value")
    assert (value.text, value.headers["content-disposition"]) == (first["steps"][0]["value_preview"], "attachment")
    assert [http.get(f"{url}/steps/{number}/value").status_code for number in (3, 4)] == [204, 422]
    children = http.get(f"{url}/steps/2/children?start=1&limit=1").json()
    assert workflows.WorkflowChildren.model_validate(children).model_dump() == children
    [child] = children["items"]
    assert (child["position"], child["job"]["state"], children["total"], children["next"]) == (1, "completed", 3, 2)
    assert http.get(f"/v1/work-items/{child['job']['job_id']}").json()["parent_id"] == str(run.job_id)
    assert "parent_id" not in http.get(url).json()
    assert http.get(f"/v1/work-items/{child['job']['job_id']}/steps").json()["steps"] == []

    body = {**APPROVAL, "value": {"by": "ada"}, "idempotency_key": "once"}
    assert [http.post(f"{url}/signals", json=body).status_code for _ in range(2)] == [201, 200]
    run.run()
    assert http.get(f"{url}/steps/3/value").json() == {"by": "ada"}
    assert http.post(f"{url}/steps/1/retry").status_code == 409
    clock.advance(3600)
    run.run().publish_error = None
    assert http.post(f"{url}/steps/6/retry").status_code == 422
    assert http.post(f"{url}/steps/1/retry").json()["state"] == "pending"
    assert run.job.events[-1].detail == "by ops"
    assert (run.finish().job.state, run.calls) == (JobState.COMPLETED, ["split", "publish"] * 2)
    assert http.post(f"{url}/signals", json=APPROVAL).status_code == 409


@pytest.mark.quick
def test_tenant_sees_and_repairs_a_tree(jobs, http_client, make_token):
    (run := tree(jobs, pages := Pages(1, 11))).run()
    http = http_client(make_token("ops", ACME, permissions=[READ, WRITE]))
    counts = http.get(f"/v1/work-items/{run.job_id}/counts?step=documents").json()
    assert workflows.WorkflowCounts.model_validate(counts).model_dump() == counts
    assert (counts["dead"], counts["total"]) == (2, 2)
    documents = http.get(f"/v1/work-items?parent={run.job_id}&step=1&state=dead").json()["items"]
    assert http.get("/v1/work-items?parent=nonsense").status_code == 422
    pages.broken.clear()
    for document, expected in zip(documents, [{"retried": 1, "dead_children": 1}, {"retried": 2}], strict=True):
        body = {"filter": {"parent": document["job_id"]}}
        preview = http.post("/v1/bulk/retry", json=body | {"dry_run": True}).json()
        report = http.post("/v1/bulk/retry", json=body | {"preview": preview["preview"]}).json()
        assert (report["done"], preview["workflows"], report["workflows"]) == (1, expected, expected)
    assert run.result() == 36


def test_only_a_worker_may_exceed_a_waiting_limit(jobs, http_client, make_token):
    http = http_client(make_token("producer", ACME, permissions=[ENQUEUE, WRITE]))
    response = http.post("/v1/work-items", json={"kind": "page", "headers": {"telha-admitted": "1"}})
    assert (response.status_code, "only a worker" in response.text) == (403, True)


def test_another_tenant_learns_and_changes_nothing(jobs, clock, http_client, make_token):
    run = Ingest(jobs, clock).finish()
    http = http_client(make_token("other", GLOBEX, permissions=[READ, WRITE, ENQUEUE]))
    before = jobs.counts(None)
    for job_id in (run.job_id, uuid4()):
        url = f"/v1/work-items/{job_id}"
        responses = [http.get(f"{url}/steps{path}") for path in ("", "/1/value", "/2/children")]
        responses += [http.post(f"{url}/steps/1/retry"), http.get(f"{url}/counts")]
        assert http.get(f"/v1/work-items?parent={job_id}").json()["items"] == []
        responses += [http.post(f"{url}/signals", json=APPROVAL | to) for to in ({}, {"scope": "globex"})]
        assert {response.status_code for response in responses} == {404}
        assert http.post(f"{url}/signals", json=APPROVAL | {"scope": "acme"}).status_code == 403
    assert jobs.counts(None) == before


def test_tokens_with_few_rights(jobs, clock, http_client, make_token):
    run = Ingest(jobs, clock).finish()
    url = f"/v1/work-items/{run.job_id}"

    def statuses(name, *scopes, permissions, **body):
        http = http_client(make_token(name, *scopes, permissions=permissions))
        signal = http.post(f"{url}/signals", json={"name": name, **body})
        return [
            response.status_code for response in (http.get(f"{url}/steps"), http.post(f"{url}/steps/1/retry"), signal)
        ]

    assert statuses("reader", ACME, permissions=[READ]) == [200, 403, 403]
    assert statuses("writer", ACME, permissions=[WRITE]) == [403, 403, 403]
    assert statuses("producer", ACME, permissions=[ENQUEUE]) == [403, 403, 201]
    assert statuses("stranger", GLOBEX, permissions=[ENQUEUE]) == [403, 403, 201]
    assert statuses("two", ACME, GLOBEX, permissions=[ENQUEUE]) == [403, 403, 422]
    assert statuses("all", permissions=[ENQUEUE]) == [403, 403, 422]
    assert statuses("scoped", permissions=[ENQUEUE], scope="acme") == [403, 403, 201]
    Ingest(jobs, clock, scope=GLOBEX).run()
    assert run.run().job.state is JobState.DEAD
    signals = http_client(make_token("check")).get(f"{url}/steps").json()["signals"]
    assert [(each["name"], each["value_preview"]) for each in signals] == [("producer", "true"), ("scoped", "true")]


def test_invalid_signal_is_rejected(jobs, clock, http_client):
    run, http = Ingest(jobs, clock), http_client()
    values = ("null", "NaN", '{"a": [1e999]}', "[" * 5000 + "]" * 5000)
    bodies = ['{"name": "a", "value": %s}' % value for value in values]  # noqa: UP031
    for body in (*bodies, "{}", '{"name": "\\u0000"}', '{"name": "\\ud800"}', '{"name": "a", "valu": 1}'):
        response = http.post(
            f"/v1/work-items/{run.job_id}/signals", content=body, headers={"Content-Type": "application/json"}
        )
        assert response.status_code == 422, body
    assert jobs.counts(ACME)[JobState.PENDING] == 1


def test_malformed_rows_over_http_and_mcp(jobs, http_client, serve):
    job, server = hostile_workflow(jobs), serve()
    assert len(http_client(server=server).get(f"/v1/work-items/{job.job_id}/steps").json()["steps"]) == 5
    _, [shown] = call_tools(server, None, ("show_work_item", {"id": str(job.job_id)}))
    workflow = shown.structured_content["workflow"]
    assert workflow["steps"][-1]["signals"][0] == r"<b>\x1b[2J\ud800"
    assert workflow["steps"][-1]["started_at_iso"] == "1970-01-01T00:00:00.000001Z"
    assert workflow["activity"].startswith(r"waits for signal <b>\x1b")


def test_steps_describe_an_agent(jobs, http_client, make_token):
    http = http_client(make_token("ops", ACME, permissions=[READ]))
    for job in store_agent(jobs, running=["fetch"]), hostile_agent(jobs), conversation(jobs):
        status = http.get(f"/v1/work-items/{job.job_id}/steps").json()
        assert workflows.WorkflowSteps.model_validate(status).model_dump() == status
    assert status["usage"] == {"input_tokens": 1300, "output_tokens": 35, "has_restarted": False}
    first, _, third, *_ = status["steps"]
    assert first["reply"]["tool_calls"][0] == {"tool": "find_order", "arguments": "order=7"}
    assert (third["state"], third["tool_result"]) == (
        "completed",
        {"outcome": "rejected", "text": "order 8 is not yours"},
    )


@pytest.mark.parametrize("permissions", [[READ, WRITE], [WRITE]], ids=["reader", "only a writer"])
def test_retry_by_id_reports_the_workflows_above(jobs, http_client, make_token, permissions):
    (run := tree(jobs, pages := Pages(1, 11))).run()
    pages.broken.clear()
    http = http_client(make_token("ops", ACME, permissions=permissions))
    replies = [http.post(f"/v1/work-items/{dead_page(jobs, number).job_id}/retry").json() for number in (1, 11)]
    expected = [{"retried": 1, "dead_children": 1}, {"retried": 2}] if READ in permissions else [None, None]
    assert [reply.get("workflows") for reply in replies] == expected
    assert run.result() == 36
