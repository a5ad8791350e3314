"""Pages omit completed control jobs and label cancellations, while the API and filters do neither."""

import pytest

from telha_queue import JobSpec
from telha_queue.render import paging
from telha_queue.server.pages import listing
from tests.control_jobs import ACME, bury_jobs
from tests.workflows.harness import Run


@pytest.mark.parametrize("path", ["/jobs", "/jobs?state=completed&since=1h", "/jobs?order=queue"])
def test_pages_skip_a_bounded_number_of_control_jobs(client, queue, clock, monkeypatch, path):
    monkeypatch.setattr(paging, "MAX_SCANNED_JOBS", 5)
    monkeypatch.setattr(listing, "PAGE_JOBS", 2)
    ids, pages = bury_jobs(queue, clock, [3, 0, 0, 25, 1]), [path]
    while following := client.link(pages[-1], "Next page") or client.link(pages[-1], "Search older jobs"):
        pages.append(following)
    assert [job_id for page in pages for job_id in client.job_ids(page)] == (ids if "order" in path else ids[::-1])
    assert any("after examining" in client.text_of(page) for page in pages)


def test_only_completed_control_jobs_of_default_lists_are_omitted(client, queue, clock, make_dead_job):
    make_dead_job("telha.signal")
    assert client.link("/jobs", "List control jobs") is None
    bury_jobs(queue, clock, [2])
    assert len(client.job_ids("/jobs")) == 2
    assert len(client.job_ids(client.link("/jobs?state=completed", "List control jobs"))) == 2
    assert len(client.job_ids("/jobs?text=wake")) == 2
    assert len(client.get("/v1/work-items").json()["items"]) == 4
    assert [kind in client.text_of("/") for kind in ("telha.signal", "telha.wake")] == [True, False]


def test_cancellations_are_labelled_but_still_match_as_dead(client, queue):
    run = Run(queue, lambda flow: flow.gather("all", [JobSpec("part")] * 3))
    run.run()
    queue.fail(queue.lease_next(ACME, "part", worker_id="w"), "no", retryable=False)
    job = queue.cancel(ACME, queue.lease_next(ACME, "part", worker_id="w").job_id, "not needed")
    for path in "/jobs?state=dead", "/jobs?text=dead", f"/jobs/{run.job_id}":
        assert f"{job.job_id} cancelled" in client.text_of(path)
    assert "2 dead 1 pending of 3" in client.text_of(f"/jobs/{run.job_id}")
    assert "Dead:" not in client.text_of(f"/jobs/{job.job_id}")
    assert client.get("/dead").text.count('class="state cancelled"') == 1
    assert client.get(f"/v1/work-items/{job.job_id}").json()["state"] == "dead"


@pytest.mark.quick
def test_guards_count_as_control_jobs(client, queue, clock):
    ids = bury_jobs(queue, clock, [2], "telha.guard")
    assert client.job_ids("/jobs") == ids
    text = client.text_of("/")
    assert "Not counted: 2 control jobs" in text
    assert "telha.guard" not in text
