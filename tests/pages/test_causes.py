"""Grouping of dead jobs by normalized error, and the samples that the groups come from."""

from __future__ import annotations

import re
from collections.abc import Callable

import pytest

from telha_queue.causes import cause_of
from telha_queue.job import JobRecord, JobSpec, JobState
from telha_queue.queue import Queue
from telha_queue.render.causes import causes_of
from telha_queue.scope import Scope
from telha_queue.server.pages import dead
from tests.pages.client import DashboardClient

ACME = Scope.named("acme")
ID = "01a22e7d-ef30-7162-a5ba-c150abd4a25c"
DAY_SECS = 86400


@pytest.mark.parametrize(
    ("error", "expected"),
    [
        ("KeyError: 7", "KeyError: <number>"),
        ("KeyError: 404", "KeyError: <number>"),
        ("KeyError: 'user_1'", "KeyError: '…'"),
        ("page 7 of 12 is damaged", "page … of … is damaged"),
        (f"job {ID} is gone", "job … is gone"),
        ("FileNotFoundError: [Errno 2] No such file: '/a/b.pdf'", "FileNotFoundError: [Errno 2] No such file: …"),
        ("can't open /data/x/y.pdf: it isn't there", "can't open …: it isn't there"),
        ("HTTP 503 Service Unavailable", "HTTP 503 Service Unavailable"),
        ("failed with status 404 after 300 ms", "failed with status 404 after … ms"),
        (
            "Server error '503 Service Unavailable' for url 'https://x/1'",
            "Server error '503 Service Unavailable' for url …",
        ),
        ("GET https://x.example/1?a=b failed", "GET … failed"),
        ("sha256 deadbeefcafe1234 is wrong", "sha256 … is wrong"),
        ("Traceback (most recent call last):\n  File x, line 3\nValueError: 12.5 s", "ValueError: … s"),
        ("added a facade", "added a facade"),
        ("page 3 of b2.pdf is torn", "page … of … is torn"),
        ("scans/2024/q3-v2.tar.gz: no such file", "…: no such file"),
        ("user42 has no mailbox in shard_7_1", "user… has no mailbox in shard_…"),
        ("no answer from db3 within 300ms, at 2026-12-01T08:30:00.125Z", "no answer from db… within …ms, at …"),
        ("sqlite3.OperationalError: no column c7", "sqlite3.OperationalError: no column c…"),
        ("E1042: ERR_17 in parser.py", "E1042: ERR_17 in parser.py"),
        ("sha256 and ipv6 and utf-8 and int64 and http2", "sha256 and ipv6 and utf-8 and int64 and http2"),
        ("socket.gaierror: api.example.com", "socket.gaierror: api.example.com"),
        ("SMTPError: mailbox ann.lee+1@example.com is full", "SMTPError: mailbox … is full"),
        ("no customer cus_NffrFeUfNV2Hib in req_8Xk2LmQ9aB", "no customer … in …"),
        ("order 01ARZ3NDEKTSV4RRFFQ69G5FAV, invoice A12345", "order …, invoice …"),
        ("S3UploadFailedError: ORA-12154: no listener", "S3UploadFailedError: ORA-12154: no listener"),
        ("HTTPError: HTTP Error 503: Failed", "HTTPError: HTTP Error 503: Failed"),
        ("Error code: 429, status=503, status_code=401", "Error code: 429, status=503, status_code=401"),
        ("got HTTP/1.1 503 for 7 rows", "got HTTP/1.1 503 for … rows"),
        ("503 Server Error: down", "503 Server Error: down"),
        ("Traceback (most recent call last):\n  File x, line 3\n    run()\nDbError: busy\n(see docs)", "DbError: busy"),
        ("", "not_retryable"),
    ],
)
def test_cause_masks_variable_parts(error: str, expected: str, make_dead_job: Callable[..., JobRecord]) -> None:
    assert cause_of(make_dead_job(error=error)) == expected


@pytest.mark.quick
def test_expired_leases_form_one_cause(make_queue: Callable[..., Queue], clock) -> None:
    queue = make_queue(max_attempts=1)
    for worker in ("host-a:1", "host-b:2"):
        queue.enqueue(ACME, "mail")
        queue.lease_next(ACME, worker_id=worker)
    clock.advance(secs=queue.config.lease_ttl_secs + 1)
    assert queue.reap_expired().dead == 2
    (cause,) = causes_of(queue.list(state=JobState.DEAD, newest=True), queue.now_us())
    assert (cause.text, cause.jobs) == ("lease of … expired", 2)


def dead_ids(queue: Queue) -> set[object]:
    return {job.job_id for job in queue.list(state=JobState.DEAD, limit=1000)}


@pytest.mark.parametrize("page", ["/", "/dead"])
def test_recent_causes_come_first(client: DashboardClient, clock, make_dead_jobs, page: str) -> None:
    for count, error, secs in ((40, "yesterday", 7200), (20, "earlier", 1200), (2, "rare", 10), (3, "common", 10)):
        make_dead_jobs(count, error=f"{error} fault")
        clock.advance(secs=secs)
    assert list(dict.fromkeys(re.findall(r"(\w+) fault", client.text_of(page)))) == [
        "common",
        "rare",
        "earlier",
        "yesterday",
    ]


def test_overview_omits_old_jobs_if_there_are_recent_ones(
    client: DashboardClient, queue: Queue, clock, make_dead_jobs
) -> None:
    old = make_dead_jobs(7)
    clock.advance(secs=30 * DAY_SECS)
    assert client.link("/", "Retry 7 jobs…")
    make_dead_jobs(3)
    assert "Covers the last 24 hours: 3 of 10 dead jobs" in client.text_of("/")
    assert "10 jobs, 3 in the last 5 minutes" in client.text_of("/dead")
    assert client.link(client.link("/dead", "5 minutes"), "Retry 3 jobs…")
    assert client.confirm(client.preview(client.link("/", "Retry 3 jobs…"))[1]) == "/?retried=3"
    assert dead_ids(queue) == {job.job_id for job in old}


def test_samples_are_labelled(client: DashboardClient, make_dead_jobs) -> None:
    make_dead_jobs(500)
    assert "sample" not in client.text_of("/") + client.text_of("/dead")
    make_dead_jobs(501)
    assert "sample: the newest 500 of 1,001 dead jobs" in client.text_of("/")
    assert "sample: the newest 1,000 of 1,001 dead jobs" in client.text_of("/dead")
    assert "sample: the next 1 of 1,001 dead jobs" in client.text_of(client.link("/dead", "Older dead jobs"))


@pytest.mark.parametrize(
    ("error", "similar"),
    [
        ("mailbox {} is full", "mailbox 7 is full again"),
        ("{} " + "x" * 300, "y" + "x" * 300),
        ("a\tb \nmore", "a\tb"),
        ("", "no"),
        (" \n", "no"),
        ("50% & more + less #a", "50% "),
    ],
)
def test_retry_changes_only_the_jobs_of_its_cause(
    client: DashboardClient, queue: Queue, clock, make_dead_jobs, error: str, similar: str
) -> None:
    make_dead_jobs(12, error=error)
    others = make_dead_jobs(2, error=similar)
    link = client.link("/dead", "Retry 12 jobs…")
    clock.advance(secs=1)
    others += make_dead_jobs(1, error=error)
    label, target = client.preview(link)
    assert (label, client.confirm(target)) == ("Retry 12 jobs", "/dead?retried=12")
    assert dead_ids(queue) == {job.job_id for job in others}


def test_retry_keeps_to_its_page_among_jobs_that_died_at_once(
    client: DashboardClient, queue: Queue, clock, make_dead_jobs, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(dead, "PAGE_JOBS", 4)
    queue.enqueue_many(ACME, [JobSpec("mail")] * 11)
    clock.advance(secs=1)
    jobs = queue.fail_many([(job, "no") for job in queue.lease_many(ACME, 11, worker_id="w")], retryable=False)
    assert len({job.ended_at for job in jobs}) == 1
    page = client.link("/dead", "Older dead jobs")
    shown, link = client.job_ids(page), client.link(page, "Retry 4 jobs…")
    assert client.preview(client.link(link, "Include all older and newer jobs with this cause"))[0] == "Retry 11 jobs"
    client.confirm(client.preview(link)[1])
    assert [str(job.job_id) for job in queue.list(state=JobState.PENDING, newest=True)] == shown
    assert shown == [str(job.job_id) for job in reversed(jobs[3:7])]


def test_retry_keeps_the_filter_of_its_page(client: DashboardClient, queue: Queue, make_dead_jobs) -> None:
    make_dead_jobs(2, "mail")
    others = make_dead_jobs(3, "index")
    assert (
        client.confirm(client.preview(client.link("/dead?kind=mail", "Retry 2 jobs…"))[1])
        == "/dead?kind=mail&retried=2"
    )
    assert dead_ids(queue) == {job.job_id for job in others}


def test_retry_covers_jobs_found_by_id_or_key(client: DashboardClient, queue: Queue, clock) -> None:
    jobs = [queue.enqueue(Scope.named(name), "mail", idempotency_key="order-7") for name in "abc"]
    for index in (2, 0, 1):  # Searches by id and key are in id order, unlike the times of death.
        clock.advance(secs=60)
        queue.fail(queue.lease_next(jobs[index].scope, worker_id="w"), "no", retryable=False)
    for page in ("/dead?key=order-7", f"/dead?id={jobs[0].job_id.hex[:8]}"):
        assert "most recent 0.0 ms ago" in client.text_of(page)
        assert client.preview(client.link(page, "Retry 3 jobs…"))[0] == "Retry 3 jobs"


def test_every_cause_can_be_reached(client: DashboardClient, make_dead_job, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(dead, "PAGE_CAUSES", 2)
    jobs = [str(make_dead_job(error=error).job_id) for error in "xyz"]
    assert sorted(client.job_ids("/dead") + client.job_ids(client.link("/dead", "More causes"))) == jobs
    assert client.job_ids(f"/dead?after={jobs[1]}") == jobs[:1]
