"""Limits, groups, ready jobs and wait reasons on the dashboard."""

from __future__ import annotations

from pathlib import Path

import pytest

from telha_queue import JobRecord, Queue, Scope
from telha_queue.render import counts
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.pages.client import DashboardClient

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")


@pytest.fixture(autouse=True)
def jobs(queue: Queue) -> list[JobRecord]:
    """A running job, a job blocked behind it, and a ready job in another group."""
    queue.set_limit("crm", kinds="sync:", by="group", running=1)
    jobs = [queue.enqueue(ACME, "sync:contacts", group=group) for group in ("ann", "ann", "bob")]
    queue.lease_next(ACME, worker_id="w")
    return jobs


def test_limits_page_shows_usage_and_weights(client: DashboardClient, queue: Queue) -> None:
    queue.set_weight(ACME, 3)
    text = client.text_of("/limits")
    assert "crm 1 running per group, for sync:*" in text
    assert "group ann in scope acme full 1 of 1" in text
    assert "Weight acme 3" in text
    assert 'href="/jobs?scope=acme&amp;group=ann&amp;kind=sync%3A"' in client.get("/limits").text


def test_job_pages_explain_waits(client: DashboardClient, jobs: list[JobRecord]) -> None:
    running, blocked, ready = (client.text_of(f"/jobs/{job.job_id}") for job in jobs)
    assert "Waiting" not in running
    assert "Waiting for a free slot of limit crm." in blocked
    assert "Group ann" in blocked
    assert "Waiting for its turn: it is ready" in ready
    assert client.text_of("/jobs").count("at limit crm") == 1


def test_list_filters(client: DashboardClient, jobs: list[JobRecord]) -> None:
    for query, expected in (("group=ann", jobs[:2]), ("state=ready", jobs[2:]), ("state=ready&group=ann", [])):
        text = client.text_of(f"/jobs?{query}")
        assert [job for job in jobs if str(job.job_id) in text] == expected


@pytest.mark.quick
@pytest.mark.parametrize("max_jobs", [1, 2])
def test_overview_counts_ready_jobs_of_small_backlogs(
    client: DashboardClient, monkeypatch: pytest.MonkeyPatch, max_jobs: int
) -> None:
    monkeypatch.setattr(counts, "MAX_READY_SCAN_JOBS", max_jobs)
    assert ("Pending 2 1 ready" in client.text_of("/?scope=acme")) == (max_jobs == 2)


def test_tenant_sees_no_other_tenant(client: DashboardClient, queue: Queue, directory: Path) -> None:
    queue.set_limit("private", scope=ACME, running=5)
    queue.set_limit("quota", scope=GLOBEX, running=5)
    queue.set_weight(ACME, 3)
    client.submit_form("/login", "/login", token=Tokens(directory).create("ci", [GLOBEX], [Permission.READ]))
    words = set(client.text_of("/limits").split())
    assert words & {"quota", "private", "acme", "ann"} == {"quota"}
