"""Grouping of dead jobs by normalized error."""

from __future__ import annotations

from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

import pytest

from telha_queue.bulk import JobFilter
from telha_queue.job import JobRecord, JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.server.pages.causes import MAX_EXAMPLES, causes_of, normalize_error

ACME = Scope.named("acme")
ID = "01a22e7d-ef30-7162-a5ba-c150abd4a25c"


@pytest.mark.parametrize(
    ("error", "expected"),
    [
        ("KeyError: 7", "KeyError: …"),
        ("KeyError: 404", "KeyError: …"),
        ("KeyError: 'user_1'", "KeyError: …"),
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
        ("", "not_retryable"),
    ],
)
def test_normalize_error_masks_variable_parts(
    error: str, expected: str, make_dead_job: Callable[..., JobRecord]
) -> None:
    assert normalize_error(make_dead_job(error=error)) == expected


def test_expired_leases_form_one_cause(make_queue: Callable[..., Queue], clock) -> None:
    queue = make_queue(max_attempts=1)
    for worker in ("host-a:1", "host-b:2"):
        queue.enqueue(ACME, "mail")
        queue.lease_next(ACME, worker_id=worker)
    clock.advance(secs=queue.config.lease_ttl_secs + 1)
    assert queue.reap_expired().dead == 2
    (cause,) = causes_of(queue.list(state=JobState.DEAD)).groups
    assert (cause.text, cause.jobs, cause.search_text) == ("lease of … expired", 2, "lease of")


def test_search_text_matches_all_jobs_of_cause(queue: Queue, make_dead_job: Callable[..., JobRecord]) -> None:
    for number in range(MAX_EXAMPLES + 2):
        make_dead_job("ingest:pdf", f"page {number} of 90 is damaged")
    make_dead_job("mail", "mailbox is full")
    causes = causes_of(queue.list(state=JobState.DEAD))
    assert [(cause.jobs, cause.search_text) for cause in causes.groups] == [
        (MAX_EXAMPLES + 2, "is damaged"),
        (1, "mailbox is full"),
    ]
    assert len(causes.groups[0].examples) == MAX_EXAMPLES
    report = queue.bulk("retry", JobFilter(error=causes.groups[0].search_text), actor="a", dry_run=True)
    assert report.matched == MAX_EXAMPLES + 2


@pytest.mark.parametrize("error", ["", " \n", "a\tb"])
def test_blank_errors_can_be_retried(queue: Queue, make_dead_job: Callable[..., JobRecord], error: str) -> None:
    [cause] = causes_of([make_dead_job(error=error), make_dead_job(error=error)]).groups
    assert queue.bulk("retry", JobFilter(error=cause.search_text), actor="ann").done == 2


def test_cause_without_error_or_reason_offers_no_filter(make_dead_job: Callable[..., JobRecord]) -> None:
    events = make_dead_job(error="").events
    job: Any = SimpleNamespace(kind="mail", scope=ACME, state=JobState.DEAD, events=events, dead_reason=None)
    [cause] = causes_of([job, job]).groups
    assert (cause.text, cause.search_text) == ("no reason was given", "")
