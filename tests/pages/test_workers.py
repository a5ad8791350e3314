"""The workers and schedules pages, and the overview's warning about kinds without a worker."""

from __future__ import annotations

from pathlib import Path

import pytest

from telha_queue import JobState, Queue, Scope
from telha_queue.job import Exact
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.pages.client import DashboardClient
from tests.pages.conftest import ACME
from tests.pages.workload import enqueue_ticks

GLOBEX = Scope.named("globex")


def test_idle_busy_and_unannounced_workers_are_listed(client: DashboardClient, queue: Queue, clock) -> None:
    for worker_id in ("busy", "script"):
        job = queue.enqueue(ACME, "mail")
        queue.lease_next(ACME, worker_id=worker_id, lease_ttl_secs=5 if worker_id == "script" else 60)
    clock.advance(secs=7)
    queue.announce_worker(ACME, [Exact("mail"), "sync:"], worker_id="busy", started_at=1, concurrency=4, running=1)
    queue.announce_worker(None, worker_id="spare", started_at=1)
    text = client.text_of("/workers")
    assert "busy mail, sync:* acme 1 of 4 7 s" in text
    assert "script lease expired 2 s ago mail 1 7 s known only from its leases" in text
    assert "spare all kinds all idle" in text
    assert "Leased 2 3 workers" in client.text_of("/")
    assert client.job_ids(client.link("/workers", "script")) == [str(job.job_id)]


def test_kind_without_a_worker_is_flagged(client: DashboardClient, queue: Queue, clock) -> None:
    served, waiting = (queue.enqueue(scope, "mail") for scope in (ACME, GLOBEX))
    clock.advance(secs=60)
    assert "No worker for mail (2 pending)" in client.text_of("/")
    queue.announce_worker(served.scope, "mail", worker_id="w", started_at=1)
    assert "No worker for mail in scope globex (1 pending)" in client.text_of("/")
    assert "No worker for" not in client.text_of("/?scope=acme")
    assert "mail globex 1 1 min" in client.text_of("/workers")
    assert client.job_ids(client.link("/workers", "mail")) == [str(waiting.job_id)]
    queue.announce_worker(None, worker_id="any", started_at=1)
    assert "no worker" not in (client.text_of("/") + client.text_of("/workers")).lower()


def test_schedules_show_next_and_last_run(client: DashboardClient, queue: Queue, clock) -> None:
    schedule = enqueue_ticks(queue, "backup", "disk is full")
    clock.advance(secs=600)
    queue.announce_worker(None, worker_id="w", started_at=1, schedules=[schedule])
    text = client.text_of("/schedules")
    assert "backup every 1 h acme 1 in 50 min" in text
    assert all(part in text for part in ("10 min ago", "UTC", "disk is full"))
    for label, state in (("in 50 min", JobState.PENDING), ("failed", JobState.DEAD)):
        assert client.link("/schedules", label) == f"/jobs/{queue.list(state=state)[0].job_id}"
    clock.advance(secs=3600)
    assert "acme none overdue by 10 min" in client.text_of("/schedules")


def test_tenant_sees_no_other_tenant(client: DashboardClient, queue: Queue, directory: Path) -> None:
    queue.announce_worker(ACME, worker_id="private", started_at=1, schedules=[enqueue_ticks(queue, "backup")])
    queue.announce_worker(GLOBEX, worker_id="own", started_at=1)
    client.submit_form("/login", "/login", token=Tokens(directory).create("ci", [GLOBEX], [Permission.READ]))
    words = {word for page in ("/", "/workers", "/schedules") for word in client.text_of(page).split()}
    assert words & {"own", "private", "backup", "acme"} == {"own"}


@pytest.mark.quick
def test_run_times_and_full_limits_cover_only_a_tenants_own_jobs(client, queue, clock, directory) -> None:
    for scope, kind, secs in ((ACME, "<i>parse", 3), (GLOBEX, "mail", 1)):
        queue.enqueue(scope, kind)
        lease = queue.lease_next(scope, worker_id="w")
        clock.advance(secs)
        queue.complete(lease)
    kinds = map(Exact, ["<i>parse", "mail", "telha.full:2 for <i>parse"])
    queue.announce_worker(None, kinds, worker_id="w", started_at=1, concurrency=16, running=2)
    assert "<i>parse 3 s 75% mail 1 s 25% Estimated from the leases of the newest jobs: 2 runs" in client.text_of("/")
    assert "w <i>parse, mail all 2 of 2 for <i>parse" in client.text_of("/workers")
    client.submit_form("/login", "/login", token=Tokens(directory).create("ci", [GLOBEX], [Permission.READ]))
    text = client.text_of("/")
    assert "mail 1 s 100%" in text
    assert "parse" not in text
