from __future__ import annotations

from collections.abc import Iterator

import pytest

from telha_queue.job import JobRecord, shown_error
from telha_queue.queue import Queue
from telha_queue.render import describe
from telha_queue.scope import Scope
from telha_queue.testing import ManualClock, memory_queue

pytestmark = pytest.mark.quick

SECOND = 1_000_000


@pytest.fixture
def queue(clock: ManualClock) -> Iterator[Queue]:
    with memory_queue(clock=clock) as queue:
        yield queue


def lease_job(queue: Queue, **spec: object) -> JobRecord:
    queue.enqueue(Scope.SYSTEM, "system:gc", **spec)  # type: ignore[arg-type]
    lease = queue.lease_next(Scope.SYSTEM, worker_id="w1")
    assert lease is not None
    return lease


def test_delayed_job_shows_due_time(queue: Queue, clock: ManualClock) -> None:
    job = queue.enqueue(Scope.SYSTEM, "system:gc", delay_secs=12)
    assert describe.status_note(job, clock()) == "due in 12 s"
    assert describe.status_note(job, clock() + 12 * SECOND) == ""


def test_leased_job_shows_worker_and_deadline(queue: Queue, clock: ManualClock) -> None:
    job = lease_job(queue)
    assert describe.status_note(job, clock() + 260 * SECOND) == "worker w1, lease ends in 40 s"
    assert describe.status_note(job, clock() + 303 * SECOND) == "worker w1, lease ended 3 s ago"


def test_last_error_is_from_latest_attempt(queue: Queue) -> None:
    queue.fail(lease_job(queue), "first")
    job = queue.fail(lease_job(queue), "second\nmore", retryable=False)
    assert shown_error(job) == "second\nmore"
    assert describe.error_line(job) == "second"


def test_error_line_uses_last_line_of_traceback(queue: Queue) -> None:
    job = queue.fail(lease_job(queue), "Traceback (most recent call last):\n  File x\nValueError: boom\n")
    assert describe.error_line(job) == "ValueError: boom"


def test_failure_without_a_message_shows_no_error(queue: Queue) -> None:
    assert shown_error(queue.fail(lease_job(queue), "", retryable=False)) is None


def test_expiry_of_a_released_job_keeps_its_error(queue: Queue) -> None:
    queue.enqueue(Scope.SYSTEM, "mail", expires_at=queue.now_us() + 60_000_000)
    queue.fail(queue.lease_next(Scope.SYSTEM, worker_id="w1"), "boom", delay_secs=0)
    job = queue.release(queue.lease_next(Scope.SYSTEM, worker_id="w1"), delay_secs=120)
    assert (job.dead_reason, shown_error(job), job.last_error) == ("expired", "boom", "boom")


def test_retry_clears_last_error(queue: Queue) -> None:
    job = queue.fail(lease_job(queue), "boom", retryable=False)
    assert shown_error(queue.retry(job.scope, job.job_id)) is None


def test_completed_job_has_no_error(queue: Queue, clock: ManualClock) -> None:
    queue.fail(lease_job(queue), "boom")
    clock.advance(60)
    lease = queue.lease_next(Scope.SYSTEM, worker_id="w2")
    assert lease is not None
    assert shown_error(queue.complete(lease)) is None


def test_reaped_job_error_names_worker(queue: Queue, clock: ManualClock) -> None:
    job = lease_job(queue)
    clock.advance(301)
    queue.reap_expired()
    assert shown_error(queue.find(job.job_id)) == "lease of w1 expired"


def test_trail_shows_intervals_and_merges_heartbeats(queue: Queue, clock: ManualClock) -> None:
    lease = lease_job(queue)
    for _ in range(3):
        clock.advance(60)
        queue.extend(lease)
    clock.advance(1.2)
    steps = describe.trail_rows(queue.complete(lease))
    assert [(gap, step, detail) for _, gap, step, detail in steps] == [
        ("", "enqueued", ""),
        ("+0.0 ms", "leased", "w1"),
        ("+1 min", "extended", "3 times in 2 min"),
        ("+1.2 s", "completed", ""),
    ]
    assert steps[0][0] == "2025-06-15T15:06:40.000Z"


def test_trail_marks_dropped_events(queue: Queue) -> None:
    lease = lease_job(queue)
    for number in range(300):
        lease = queue.stats(lease, f"page {number}")
    job = queue.find(lease.job_id)
    assert job.events_dropped > 0
    assert describe.trail_rows(job)[1] == ("", "", "…", f"{job.events_dropped} events dropped here")


def test_multiline_detail_gets_one_row_per_line(queue: Queue) -> None:
    job = queue.fail(lease_job(queue), "one\ntwo")
    assert [row[3] for row in describe.trail_rows(job)][-2:] == ["one", "two"]


@pytest.mark.parametrize(
    ("payload", "expected"),
    [
        (b"", "0 bytes"),
        (b"hello", "5 bytes: hello"),
        ("größe".encode(), "7 bytes: größe"),
        (b"\xff\x00", "2 bytes, not text"),
        (b"\x1b[31m", "5 bytes, not text"),
        (b"\xe2\x82", "2 bytes, not text"),
    ],
)
def test_payload_preview_requires_printable_text(payload: bytes, expected: str) -> None:
    assert describe.payload_summary(payload) == expected


def test_long_payload_is_truncated_at_character_boundary() -> None:
    summary = describe.payload_summary("€".encode() * 100_000)
    assert summary == f"300.0 kB: {'€' * 199}…"


def test_headers_get_one_row_each(queue: Queue) -> None:
    job = queue.enqueue(Scope.SYSTEM, "embed", headers={"traceparent": "00-1", "b": "2"})
    output = describe.fields(job, job.scope, job.payload, job.created_at)
    assert [field for field in output if field[0] == "header"] == [("header", "traceparent: 00-1"), ("header", "b: 2")]
    assert describe.as_json(job, job.scope, job.payload)["headers"] == {"traceparent": "00-1", "b": "2"}
    assert "headers" not in describe.as_json(job, job.scope)


def test_json_summary_and_full_forms(queue: Queue) -> None:
    job = lease_job(queue, payload=b"\x00\x01")
    short, full = describe.as_json(job, job.scope), describe.as_json(job, job.scope, job.payload)
    assert short["state"] == "leased"
    assert short["payload_bytes"] == 2
    assert "events" not in short
    assert full["payload_base64"] == "AAE="
    assert [event["transition"] for event in full["events"]] == ["enqueued", "leased"]
