"""The job list's order, filters and paging, and the search box."""

from __future__ import annotations

import re
from html import unescape
from uuid import uuid4

import pytest

from telha_queue import JobSpec, Queue, Scope
from tests.pages.client import DashboardClient
from tests.pages.conftest import ACME


def ids(*jobs) -> list[str]:
    return [str(job.job_id) for job in jobs]


def test_newest_first_by_end_time(client: DashboardClient, queue: Queue, clock) -> None:
    first, second, pending = (queue.enqueue(ACME, "mail") for _ in range(3))
    for lease in reversed(queue.lease_many(ACME, 2, worker_id="w")):
        clock.advance(secs=600)
        queue.complete(lease)
    assert client.job_ids("/jobs") == ids(first, second, pending)
    assert client.job_ids(client.link("/jobs", "5 minutes")) == ids(first)
    assert client.job_ids("/jobs?since=15m&until=5m") == ids(second)
    assert client.job_ids(client.link("/jobs", "List in queue order")) == ids(pending, first, second)


@pytest.mark.parametrize("query", ["kind=mail", "order=queue", "state=ready"])
def test_pages_cover_all_jobs(client: DashboardClient, queue: Queue, query: str) -> None:
    jobs = ids(*queue.enqueue_many(ACME, [JobSpec("mail")] * 120))
    path, pages = f"/jobs?{query}", []
    while path:
        pages.append(client.job_ids(path))
        path = client.link(path, "Next page")
    assert [len(page) for page in pages] == [50, 50, 20]
    assert [job for page in pages for job in page] == (jobs[::-1] if query == "kind=mail" else jobs)


@pytest.fixture
def wanted(queue: Queue, clock):
    """A dead job that differs from a newer one in every field that can be searched."""
    job = queue.enqueue(Scope.named("globex"), "sync", idempotency_key="order-7", headers={"user": "ann"}, group="eu")
    queue.fail(queue.lease_next(job.scope, worker_id="host-b:7"), "disk 3 is torn", retryable=False)
    clock.advance(secs=3600)
    queue.enqueue(ACME, "index", idempotency_key="order-8", headers={"user": "bob"})
    queue.fail(queue.lease_next(ACME, worker_id="host-a:1"), "timeout", retryable=False)
    return job


def test_every_filter_selects(client: DashboardClient, wanted) -> None:
    queries = "kind=sync", "kind=sync&exact=1", "scope=globex", "group=eu", "error=torn", "cause=disk … is torn"
    queries += "worker=host-b", "header=user=ann", f"id={wanted.job_id.hex[:10].upper()}", "key=order-7", "until=5m"
    for query in queries:
        assert client.job_ids(f"/jobs?state=Dead&{query}") == client.job_ids(f"/dead?{query}") == ids(wanted), query
    assert client.job_ids("/jobs?kind=sy") == []
    assert len(client.job_ids("/jobs?kind=&exact=1&group=&since=+&id=+")) == 2


def test_invalid_filter_is_explained(client: DashboardClient) -> None:
    for query, message in {
        "since=yesterday": "Since:</b> invalid time",
        "since=1m&until=1h": "since is later than until",
        "id=12": "8 to 32 hexadecimal digits",
        "after=x": "cursor",
        "order=oldest": "order must be queue",
        "order=queue&error=x": "error applies only to lists that are newest first",
    }.items():
        response = client.get(f"/jobs?{query}")
        assert (response.status_code, message in response.text) == (422, True), query


def test_invalid_field_is_shown_in_the_form(client: DashboardClient) -> None:
    for name, label, fields in (
        ("since", "Since", {"since": "yesterday"}),
        ("until", "Until", {"since": "1m", "until": "1h"}),
        ("id", "Job id prefix", {"id": '"12'}),
        ("scope", "Scope", {"scope": "01936f2e-7c1a-7abc-8def-01"}),
        ("group", "Group", {"group": "x" * 256}),
    ):
        for path in ("/jobs", "/dead"):
            response = client.get(path, params={"kind": "mail", **fields})
            assert (response.status_code, f"<b>{label}:</b>" in response.text) == (422, True), (path, name)
            values = re.findall(r'<input name="(\w+)" value="([^"]+)"', response.text)
            assert {field: unescape(value) for field, value in values} == {"kind": "mail", **fields}
            assert re.findall(r'name="(\w+)"[^>]* aria-invalid', response.text) == [name]
            assert 'data-live=""' in response.text  # a live update would reload the page endlessly


@pytest.mark.quick
def test_filter_form_trims_only_what_was_typed(client: DashboardClient) -> None:
    fields = {"from": "/dead?scope=acme+&group=+&error=x&page=2", "scope": "acme ", "group": " ", "kind": " mail "}
    assert client.get("/filter", params=fields).headers["location"] == "/dead?scope=acme+&kind=mail&group=+"
    assert client.get("/filter?scope=+acme+&from=//other.example").headers["location"] == "/jobs?scope=acme"


def test_search_box_finds_a_cause_as_it_is_displayed(client: DashboardClient, make_dead_job) -> None:
    job = make_dead_job(error="row 7:\tno  such column \nmore")
    make_dead_job(error="row 7: no such column")
    displayed = "row …:\\tno such column"
    assert displayed in client.text_of("/dead")
    assert client.job_ids(client.get("/find", params={"q": displayed}).headers["location"]) == ids(job)


@pytest.mark.quick
def test_search_box_finds_each_field(client: DashboardClient, queue: Queue, wanted) -> None:
    def found(text: str) -> str:
        return client.get("/find", params={"q": text}).headers["location"]

    for text, query in {
        "sync": "kind=sync",
        "syn": "text=syn",
        "globex": "scope=globex",
        "is torn": "error=is+torn",
        "disk … is torn": "state=dead&cause=disk+%E2%80%A6+is+torn",
        "host-b": "worker=host-b",
        "user=ann": "header=user%3Dann",
    }.items():
        assert found(text) == f"/jobs?{query}"
    queue.archive(wanted.scope, [wanted.job_id])
    for text in (f" work_item:{wanted.job_id}", str(wanted.job_id)[:13], "order-7"):
        assert found(text) == f"/jobs/{wanted.job_id}"
    keyed = queue.enqueue(ACME, "mail", idempotency_key=str(uuid4()))
    assert found(keyed.idempotency_key) == f"/jobs/{keyed.job_id}"
    for text in (uuid4(), "x" * 5000, "\0"):
        assert client.get("/find", params={"q": str(text)}).status_code == 404


def test_search_box_offers_every_field_that_matches(client: DashboardClient, queue: Queue, wanted) -> None:
    other = queue.enqueue(ACME, "disk:check")
    assert client.job_ids(client.get("/find?q=disk").headers["location"]) == ids(other, wanted)
    keyed = queue.enqueue(ACME, "mail", idempotency_key="disk")
    assert client.job_ids("/find?q=disk") == ids(other, wanted, keyed)
    assert client.link("/find?q=disk", "List these jobs") == "/jobs?text=disk"


def test_search_states_its_bound_and_continues(
    client: DashboardClient, queue: Queue, wanted, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("telha_queue.queue.MAX_SCANNED_JOBS", 4)
    queue.enqueue_many(ACME, [JobSpec("mail")] * 5)
    text = client.text_of("/jobs?error=torn")
    assert "stopped after examining 4 jobs" in text
    assert "No jobs match" not in text
    assert client.job_ids(client.link("/jobs?error=torn", "Search older jobs")) == ids(wanted)
    assert client.job_ids(client.link("/jobs?kind=sync", "Queue order")) == ids(wanted)
    assert client.job_ids(client.get("/find?q=torn").headers["location"]) == ids(wanted)
