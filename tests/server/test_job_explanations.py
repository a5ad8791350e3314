"""Every reason that a job waits, and lookups by id prefix, in the page, HTTP, MCP and the command line."""

from __future__ import annotations

import json
import time

import pytest
from click.testing import CliRunner

from telha_queue.cli.app import telha as command
from telha_queue.render.waiting import waits_of
from telha_queue.server.access import Permission
from tests.server.conftest import ACME, GLOBEX
from tests.server.test_http import ITEMS


@pytest.fixture
def run(directory):
    """Run `telha jobs` through the server."""

    def invoke(*args, token=None):
        env = {"TELHA_QUEUE_PATH": str(directory), "TELHA_TOKEN": token}
        return CliRunner().invoke(command, ["jobs", *args], env=env, catch_exceptions=False)

    return invoke


def show_over_mcp(client, job_id):
    call = {"name": "show_work_item", "arguments": {"id": job_id}}
    message = {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": call}
    reply = client.post("/mcp", json=message, headers={"Accept": "application/json, text/event-stream"})
    return reply.json()["result"]["content"][0]["text"]


def test_every_view_gives_every_reason(jobs, http_client, run, clock):
    clock.advance(int(time.time()) - clock() // 1_000_000)  # the command reads the real clock
    client = http_client()
    jobs.set_limit("smtp", kinds="mail", rate=(1, 3600))
    jobs.enqueue(ACME, "mail")
    dead = jobs.fail(jobs.lease_next(ACME, worker_id="w"), "boom", retryable=False)
    job_id = str(jobs.enqueue(ACME, "mail", delay_secs=60, depends_on=[dead]).job_id)
    jobs.pause(ACME, actor="ann")
    jobs.pause(None, kind="mail", duration_secs=600)
    jobs.pause(GLOBEX)
    expected = {
        "until it is due, in 1 min",
        "for the pause of scope acme by ann, which ends when resumed",
        "for the pause of kind mail in every scope, which ends in 10 min",
        "for 1 job that it depends on, which is dead; retry what died, or cancel this job",
        "until limit smtp allows another start, in 1 h",
        "for a worker, because none is listed for kind mail in scope acme; start one",
    }
    for document in (client.get(f"{ITEMS}/{job_id}/waiting").text, show_over_mcp(client, job_id)):
        assert {wait["text"] for wait in json.loads(document)["wait_reasons"]} == expected
    page = client.get(f"/jobs/{job_id}").text
    assert [text for text in expected if text not in page] == []
    reasons = ["delay", "pause", "pause", "dependencies", "rate", "no_worker"]
    assert [wait["reason"] for wait in json.loads(run("show", job_id, "--json").stdout)["wait_reasons"]] == reasons
    assert run("show", job_id).stdout.count("\nwaiting ") == len(expected)


@pytest.mark.quick
def test_backoff_workers_and_readiness(jobs, clock):
    def reasons():
        return [wait.reason for wait in waits_of(jobs, job)]

    job = jobs.enqueue(ACME, "mail")
    jobs.announce_worker(GLOBEX, "mail", worker_id="a", started_at=clock())
    jobs.announce_worker(None, "sms", worker_id="b", started_at=clock())
    assert reasons() == ["no_worker"]
    jobs.enqueue(ACME, "mail", priority=0)
    other = jobs.lease_next(ACME, worker_id="unlisted")
    assert reasons() == ["ready"]
    jobs.complete(other)
    assert reasons() == ["ready"]
    clock.advance(11)
    assert reasons() == ["no_worker"]
    jobs.announce_worker(ACME, "ma", worker_id="c", started_at=clock())
    job = jobs.fail(jobs.lease_next(ACME, worker_id="c"), "boom", delay_secs=30)
    assert [wait.text for wait in waits_of(jobs, job)] == ["until its backoff after 1 failed attempt ends, in 30 s"]
    job = jobs.reschedule(ACME, job.job_id, priority=1)
    assert reasons() == ["backoff"]
    job = jobs.reschedule(ACME, job.job_id, delay_secs=50)
    assert reasons() == ["delay"]


def test_id_prefix_finds_only_jobs_in_the_tokens_scopes(jobs, http_client, make_token, run, clock):
    own, foreign = (str(jobs.enqueue(scope, "mail").job_id) for scope in (ACME, GLOBEX))
    clock.advance(100)
    hidden = str(jobs.enqueue(GLOBEX, "mail").job_id)[:8]
    token, prefix = make_token("tenant", ACME), own[:8]
    tenant, admin = http_client(token), http_client(make_token("admin", permissions=[*Permission]))
    for text in (prefix, own[:13].upper(), own.replace("-", "")[:11], f"work_item:{prefix}…"):
        assert tenant.get(f"{ITEMS}/{text}").json()["job_id"] == own
    for found in (tenant.get(f"/jobs/{prefix}").text, show_over_mcp(tenant, prefix)):
        assert (own in found, foreign in found) == (True, False)
    for listed in (admin.get(f"{ITEMS}/{prefix}").text, admin.get(f"/jobs/{prefix}").text, run("show", prefix).stderr):
        assert all(part in listed for part in (f"2 jobs have an id that starts with {prefix}", own, foreign))
    assert [tenant.get(f"{path}/{hidden}").status_code for path in (ITEMS, "/jobs")] == [404, 404]
    assert [admin.get(f"{ITEMS}/{text}").status_code for text in (prefix, prefix[:7])] == [422, 422]
    assert admin.post(f"{ITEMS}/{hidden}/cancel").status_code == 422
    assert own in run("show", prefix, token=token).stdout
    assert [run("show", text).exit_code for text in (prefix, "f" * 8, "f")] == [2, 1, 2]
    jobs.complete(jobs.lease_next(ACME, worker_id="w"), result=b"ok")
    assert [run(name, own[:-1]).exit_code for name in ("result", "wait", "watch", "graph")] == [0] * 4
