"""A job's page: running it now, changing its priority, copying it and following its dependencies."""

from __future__ import annotations

import re

import pytest

from telha_queue import JobSpec, Queue, Unique
from telha_queue.server.pages.payload_field import MAX_EDITABLE_BYTES
from tests.pages.client import DashboardClient
from tests.pages.conftest import ACME


def copy_of(client: DashboardClient, job, **fields: str):
    page = f"/jobs/{job.job_id}/copy"
    return client.submit_form(page, page, **fields)


def test_run_now_and_change_priority(client: DashboardClient, queue: Queue) -> None:
    queue.enqueue(ACME, "mail")
    job = queue.enqueue(ACME, "mail", delay_secs=3600)
    page = f"/jobs/{job.job_id}"
    assert "Run now" in client.text_of(page)
    for priority in ("", "high", "256", "-1", "1.5"):
        assert client.submit_form(page, f"{page}/priority", priority=priority).status_code == 422
    assert queue.find(job.job_id) == job
    client.submit_form(page, f"{page}/priority", priority=" 0")
    assert queue.find(job.job_id).not_before == job.not_before
    client.submit_form(page, f"{page}/run")
    assert "Run now" not in client.text_of(page)
    assert queue.lease_next(ACME, worker_id="w").job_id == job.job_id
    assert "Change priority" not in client.text_of(page)
    assert client.submit_form(page, f"{page}/run").status_code == 409


def test_dependencies_lead_both_ways(client: DashboardClient, queue: Queue) -> None:
    parents = queue.enqueue_many(ACME, [JobSpec("ingest")] * 12)
    children = queue.enqueue_many(ACME, [JobSpec("index", depends_on=parents)] * 12)
    done = queue.complete(queue.lease_next(ACME, worker_id="w"))
    queue.purge(ACME, [done.job_id])
    for job, label, expected in (
        (children[0], "More dependencies", [*parents[1:], done]),
        (parents[1], "More dependents", children),
    ):
        page = f"/jobs/{job.job_id}"
        listed = client.job_ids(page) + client.job_ids(client.link(page, label))
        assert listed == [str(other.job_id) for other in expected]
    assert client.link(f"/jobs/{children[0].job_id}", "ingest") == f"/jobs/{parents[1].job_id}"
    assert "purged" in client.text_of(f"/jobs/{children[0].job_id}?dependencies_page=2")


def test_copy_applies_edits_and_keeps_the_rest(client: DashboardClient, queue: Queue) -> None:
    headers = {"a": " 1 ", "b": "2"}
    job = queue.enqueue(ACME, "mail", b"x", priority=7, max_attempts=2, group="eu", headers=headers, delay_secs=9)
    response = copy_of(client, job, kind=" sms ", payload="é", name1="", value1="", name2="c", value2="=3")
    copy = queue.lease_next(ACME, worker_id="w")
    assert response.headers["location"] == f"/jobs/{copy.job_id}"
    assert (copy.kind, copy.payload, dict(copy.headers)) == ("sms", "é".encode(), {"a": " 1 ", "c": "=3"})
    assert (copy.priority, copy.max_attempts, copy.group) == (7, 2, "eu")
    assert queue.find(job.job_id) == job


@pytest.mark.quick
@pytest.mark.parametrize(
    ("payload", "submitted", "expected"),
    [
        (b"a\nb", "a\r\nc", b"a\nc"),
        (b"a\r\nb", "a\r\nc", b"a\r\nc"),
        (b"a", "", b""),
        (b"\xff", "AAEC\r\n/w==\r\n", b"\0\1\2\xff"),
        (b"x" * (MAX_EDITABLE_BYTES + 1), "", b"x" * (MAX_EDITABLE_BYTES + 1)),
    ],
    ids=["LF", "CRLF", "cleared", "binary", "large"],
)
def test_edited_payload_keeps_its_format(client: DashboardClient, queue: Queue, payload, submitted, expected) -> None:
    copy_of(client, queue.enqueue(ACME, "mail", payload), payload=submitted)
    assert [job.payload for job in queue.list()] == [payload, expected]


def test_rejected_copy_keeps_the_input(client: DashboardClient, queue: Queue) -> None:
    job = queue.enqueue(ACME, "mail", b"\xff")
    for message, fields in {
        "not valid Base64": {"payload": "not base64!"},
        "kind must be": {"kind": ""},
        "priority must be": {"priority": "300"},
        "the attempt limit must be": {"max_attempts": "many"},
        "occurs twice": {"name0": "a", "name1": "a"},
        "has no name": {"value0": "1"},
    }.items():
        response = copy_of(client, job, group="new group", **fields)
        assert (response.status_code, message in response.text) == (422, True), message
        assert 'value="new group"' in response.text
    assert queue.list() == [job]


def test_form_submitted_twice_enqueues_one_copy(client: DashboardClient, queue: Queue) -> None:
    job = queue.cancel(ACME, queue.enqueue(ACME, "mail", unique=Unique("ann")).job_id)
    page = f"/jobs/{job.job_id}/copy"
    first, second = (re.search(r'"form_token" value="(\w+)"', client.get(page).text)[1] for _ in "12")
    assert len({copy_of(client, job, form_token=first, unique="1").headers["location"] for _ in range(2)}) == 1
    copy_of(client, job, form_token=first, priority="7")
    copy_of(client, job, form_token=second, priority="7")
    assert [each.priority for each in queue.list() if each != job] == [7, 7, 128]


@pytest.mark.parametrize("until", ["done", "leased", 60])
def test_copy_never_resolves_to_the_original(client: DashboardClient, queue: Queue, clock, until) -> None:
    job = queue.enqueue(ACME, "mail", idempotency_key="order-7", unique=Unique("ann", until, "replace"))
    assert copy_of(client, job, unique="1").status_code == 409
    assert queue.list() == [job]
    copy_of(client, job)
    queue.cancel(ACME, job.job_id)
    clock.advance(secs=61)
    copy_of(client, job, unique="1")
    keys = [(each.idempotency_key[:5], each.unique_key) for each in queue.list()]
    assert keys == [("copy:", None), ("copy:", "ann"), ("order", "ann")]
