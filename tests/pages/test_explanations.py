"""Pages lead to what is wrong, and give true reasons."""

from __future__ import annotations

import json
import re
from html import unescape
from urllib.parse import quote

import pytest

from telha_queue import Exact, JobSpec, Scope, Unique
from telha_queue.model.workflow_rows import Rows
from telha_queue.schedules import set_schedule
from telha_queue.server.pages import submissions
from telha_queue.worker import Permanent
from tests.pages.conftest import ACME
from tests.sample_workflow import put_rows
from tests.workflows.harness import Run


def test_the_flooding_tenant_and_the_failing_one_are_on_the_first_page(client, queue, make_dead_job):
    for number in [*range(40), *[39] * 9]:
        make_dead_job(scope=Scope.named(f"tenant{number:02}"))
    queue.enqueue_many(Scope.named("tenant99"), [JobSpec("mail")] * 600)
    assert re.findall(r"tenant\d+", client.text_of("/"))[:2] == ["tenant99", "tenant39"]


def test_a_killed_worker_does_not_count_as_working(client, queue, clock):
    _, waiting = queue.enqueue_many(ACME, [JobSpec("mail")] * 2)
    queue.announce_worker(ACME, worker_id="w", started_at=1, concurrency=2)
    lease = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=300)
    clock.advance(secs=31)
    assert re.search("No worker for mail .* no workers, 1 silent .* w silent for 31 s", client.text_of("/"))
    assert "Waiting for a worker" in client.text_of(f"/jobs/{waiting.job_id}")
    queue.extend(lease)
    assert "1 worker" in client.text_of("/")
    assert "Waiting for its turn" in client.text_of(f"/jobs/{waiting.job_id}")


@pytest.mark.parametrize("padding", [0, 5000])
@pytest.mark.parametrize(
    ("stored", "typed"),
    [
        (r"C:\Users\ann\budget.xlsx", r"C:\Users\ann\budget.xlsx"),
        ('the "final" draft', 'the "final" draft'),
        ("r\u00e9sum\u00e9", "re\u0301sume\u0301"),
        ("at 9.41\u202fAM", "9.41 AM"),
    ],
)
def test_search_finds_names_as_they_are_typed(client, queue, stored, typed, padding):
    job = queue.enqueue(ACME, "read", json.dumps({"name": stored, "body": "x" * padding}).encode())
    queue.enqueue(ACME, "read", b'{"name": "other"}')
    found = client.get(f"/find?q={quote(typed)}").headers["location"]
    assert client.job_ids(found) == [str(job.job_id)]
    assert 'read name="' in client.text_of(found)


def test_the_ready_tab_keeps_the_search(client, queue):
    ready = queue.enqueue(ACME, "mail", b"ann")
    queue.enqueue_many(ACME, [JobSpec("mail", b"bob"), JobSpec("mail", b"ann", delay_secs=60)])
    assert client.job_ids(client.link("/jobs?text=ann", "Ready")) == [str(ready.job_id)]


@pytest.mark.quick
def test_a_cancelled_step_is_named_and_explains_a_full_worker(client, queue):
    page = f"/jobs/{queue.enqueue(ACME, 'sync').job_id}"
    job = queue.lease_next(ACME, worker_id="w")
    running = {"lease": job.lease_generation, "steps": [["upload", queue.now_us()]], "count": 1}
    put_rows(queue, [(Rows(queue, ACME, job.job_id).running_steps, json.dumps(running).encode())])
    queue.announce_worker(ACME, worker_id="w", started_at=1, concurrency=1, running=1)
    client.submit_form(page, f"{page}/cancel")
    assert 'Cancelled; was running the step "upload"' in client.text_of(page)
    assert "cancelled by dashboard" in client.text_of("/dead")
    client.submit_form(page, f"{page}/retry")
    assert re.search("every worker for kind sync is full; .* restart w if it hangs", client.text_of(page))
    queue.announce_worker(ACME, worker_id="w", started_at=1, concurrency=1, running=0)
    assert "Waiting for its turn" in client.text_of(page)


@pytest.mark.quick
def test_a_retried_workflow_names_the_deferred_job_that_it_waits_for(client, queue):
    def function(flow):
        flow.defer("release", JobSpec("release"))
        raise Permanent("down")

    run = Run(queue, function)
    run.run()
    retry = f"/jobs/{run.job_id}/steps/1/retry"
    client.submit_form(retry, retry)
    run.run()
    text = client.text_of(f"/jobs/{run.job_id}")
    assert f"waits for its deferred job {queue.list(kinds='release')[0].job_id} (release)" in text
    assert not re.search("due in|Due|Run now", text)


def test_a_preview_counts_cancelled_jobs_and_taken_unique_keys(client, queue, make_dead_jobs):
    make_dead_jobs(12)
    for key in ("free", "twice", "twice", "held"):
        queue.cancel(ACME, queue.enqueue(ACME, "sync", unique=Unique(key)).job_id)
    queue.enqueue(ACME, "sync", unique=Unique("held"))
    text = client.text_of("/bulk/retry")
    assert "4 of these jobs did not fail, but were cancelled. 2 of these jobs will be skipped, because another" in text
    assert client.confirm(client.preview("/bulk/retry")[1]) == "/dead?retried=14&refused=2"


def test_errors_name_fields_as_the_form_does(client):
    assert "the duration must" in client.submit_form("/pauses", "/pauses", kind="mail", duration="9999d").text


@pytest.mark.quick
def test_a_repeat_does_no_harm_at_a_server_that_has_not_seen_the_form(client, queue, monkeypatch):
    monkeypatch.setattr(submissions, "MAX_REMEMBERED", 0)
    set_schedule(queue, ACME, "nightly", JobSpec("report"), every_secs=60)
    form = dict(re.findall(r'type="hidden" name="(\w+)" value="([^"]*)"', client.get("/schedules").text))
    assert len({client.post("/schedules/run", data=form).headers["location"] for _ in range(2)}) == 1
    assert [client.post("/schedules/pause", data=form).status_code for _ in range(2)] == [303, 409]


@pytest.mark.parametrize(
    ("options", "listed"),
    [({"kinds": "mail"}, {"mail:", "mail:send"}), ({"kinds": Exact("mail:")}, {"mail:"}), ({"by": "kind"}, {"mail:"})],
)
def test_a_limit_links_to_the_jobs_that_it_counts(client, queue, options, listed):
    queue.set_limit("one", running=5, **options)
    jobs = queue.enqueue_many(ACME, [JobSpec("mail:"), JobSpec("mail:send")])
    queue.lease_next(ACME, worker_id="w")
    link = unescape(re.search(r'href="([^"]*)"', client.get("/limits").text.partition("<tbody>")[2])[1])
    assert {job.kind for job in jobs if str(job.job_id) in client.job_ids(link)} == listed
