"""Retrying jobs, waiting workflows and control jobs, on pages and over HTTP."""

from __future__ import annotations

import re

import pytest

from telha_queue import JobSpec, Scope
from telha_queue.config import CONTROL_KINDS
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import InvalidArgument
from telha_queue.model.workflow_rows import Rows
from telha_queue.search import JobFilter
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.sample_workflow import ACME, Ingest


def fail_once(queue, error="relay is down", scope=ACME):
    queue.enqueue(scope, "mail")
    return queue.fail(queue.lease_next(scope, "mail", worker_id="w"), error)


def listed(client, query):
    return [item["job_id"] for item in client.get(f"/v1/work-items?{query}").raise_for_status().json()["items"]]


def test_retrying_jobs_are_grouped_listed_and_cancelled(client, queue, make_dead_job):
    make_dead_job()
    ids = [str(fail_once(queue, f"relay {number} is down").job_id) for number in range(2)][::-1]
    queue.enqueue(ACME, "fresh")
    assert "Jobs relay … is down mail 2 Failure causes" in client.text_of("/")
    assert client.job_ids("/jobs?state=retrying") == listed(client, "retrying=true") == ids
    assert client.get("/jobs?state=retrying&order=queue").status_code == 422
    assert client.link("/jobs?state=retrying", "Retry matching…") is None
    with pytest.raises(InvalidArgument, match="not retrying or waiting jobs"):
        queue.bulk("retry", JobFilter(retrying=True), actor="ann")
    label, target = client.preview(client.link("/jobs?state=retrying", "Cancel matching…"))
    client.confirm(target)
    assert (label, len(listed(client, "state=pending"))) == ("Cancel 2 jobs", 1)
    assert "Being retried" not in client.text_of("/")


def test_workflows_are_listed_by_awaited_signal(client, queue, clock):
    run = Ingest(queue, clock).run()
    assert client.job_ids("/jobs?signal=approved") == listed(client, "signal=approved") == [str(run.job_id)]
    assert listed(client, "signal=approve") == []
    assert "waits for signal approved, times out in" in client.text_of("/jobs?signal=approved")
    assert queue.bulk("cancel", JobFilter(signal="approved"), actor="ann", dry_run=True).matched == 1
    for row, note in {
        b'{"type":"gather"}': "waits for its children",
        b'{"type":"wait","signals":["\\ud800"],"until":"x"}': "waits for signal",
        b'{"type":"wait","signals":["approved"],"error":"x"}': "due in",
        b'{"type":"wait","signals":[1]}': "due in",
        b"[" * 70_000: "due in",
    }.items():
        with queue.transaction() as tx:
            tx.put(STEPS_FAMILY, Rows(queue, ACME, run.job_id).open_step, row)
        assert note in client.text_of("/jobs?state=pending")
        assert listed(client, "signal=approved") == []


def test_control_jobs_are_not_in_the_totals(client, queue, make_dead_job):
    make_dead_job("telha.signal")
    queue.enqueue_many(ACME, [JobSpec(kind) for kind in CONTROL_KINDS] + [JobSpec("mail", delay_secs=60)])
    assert re.search(
        r"Pending 1 0 ready .* Dead 0 none .* 4 control jobs .* 1 dead.* acme 1 0 0 0", client.text_of("/")
    )


@pytest.mark.quick
def test_a_backlog_does_not_hide_retries(client, queue, monkeypatch):
    monkeypatch.setattr("telha_queue.server.pages.overview._SAMPLED_JOBS", 4)
    for scope in (ACME, Scope.named("globex")):
        fail_once(queue, scope=scope)
        queue.enqueue_many(scope, [JobSpec("mail")] * 5)
    assert "relay is down mail 2 Based on a sample" in client.text_of("/")
    assert "relay is down mail 1 Based on a sample" in client.text_of("/?scope=acme")


def test_completed_jobs_do_not_hide_others_from_search(client, queue, clock, make_dead_job, monkeypatch):
    monkeypatch.setattr("telha_queue.queue.MAX_SCANNED_JOBS", 4)
    jobs = make_dead_job(payload=b"order-7"), queue.enqueue(ACME, "mail", b"order-7")
    clock.advance(secs=1)
    queue.enqueue_many(ACME, [JobSpec("resize")] * 9)
    queue.complete_many(queue.lease_many(ACME, 9, "resize", worker_id="w"))
    assert client.job_ids("/find?q=order-7") == [str(job.job_id) for job in jobs]
    assert re.search("(?s)None of the jobs examined.*Search older jobs:", client.get("/find?q=order-8").text)


def test_a_tenant_sees_only_its_own_waits_and_errors(client, queue, clock, directory):
    Ingest(queue, clock).run()
    fail_once(queue)
    for scope in (ACME, Scope.named("globex")):
        client.submit_form("/login", "/login", token=Tokens(directory).create(scope.name, [scope], [Permission.READ]))
        assert ("relay is down" in client.text_of("/")) == (scope == ACME)
        assert ("waits for signal" in client.text_of("/jobs?signal=approved")) == (scope == ACME)
