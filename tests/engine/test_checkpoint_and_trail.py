"""Checkpoints, lease extension and the event trail."""

from __future__ import annotations

import pytest

from telha_queue.job import JobState
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


@pytest.fixture
def lease(queue):
    """A job in scope ACME, leased to worker "w" for 300 s."""
    queue.enqueue(ACME, "embed")
    return queue.lease_next(ACME, worker_id="w")


def transitions(job):
    return [event.transition for event in job.events]


def test_checkpoint_stores_continuation_and_extends_lease(queue, clock, lease):
    clock.advance(secs=100)
    updated = queue.checkpoint(lease, b"page 7", lease_ttl_secs=250)
    assert (updated.state, updated.continuation) == (JobState.LEASED, b"page 7")
    assert updated.lease_deadline == clock() + 250_000_000
    assert updated.events[-1][:3] == (clock(), "checkpoint", "6 bytes")
    assert queue.get(ACME, lease.job_id).continuation == b"page 7"


def test_latest_checkpoint_wins(queue, lease):
    for page in range(4):
        queue.checkpoint(lease, b"page %d" % page)
    assert queue.get(ACME, lease.job_id).continuation == b"page 3"
    assert queue.checkpoint(lease, b"").continuation == b""


@pytest.mark.parametrize("size_bytes", [255, 256, 4097, 65536, 1024 * 1024])
def test_continuation_round_trips(queue, lease, size_bytes):
    assert queue.checkpoint(lease, b"c" * size_bytes).continuation == b"c" * size_bytes
    assert queue.get(ACME, lease.job_id).continuation == b"c" * size_bytes


@pytest.mark.parametrize("end", ["release", "fail", "die", "reap", "complete"])
def test_continuation_is_cleared_when_lease_ends(queue, clock, lease, end):
    queue.checkpoint(lease, b"page 7")
    if end == "release":
        queue.release(lease)
    elif end == "fail":
        queue.fail(lease, "error")
    elif end == "die":
        queue.fail(lease, "error", retryable=False)
    elif end == "reap":
        clock.advance(secs=300)
        queue.reap_expired()
    else:
        queue.complete(lease)
    assert queue.get(ACME, lease.job_id).continuation is None
    clock.advance(secs=3600)
    successor = queue.lease_next(ACME, worker_id="w2")
    assert successor is None or successor.continuation is None


def test_extend_is_relative_to_now(queue, clock, lease):
    clock.advance(secs=200)
    assert queue.extend(lease).lease_deadline == clock() + 300_000_000
    assert queue.extend(lease, lease_ttl_secs=400.5).lease_deadline == clock() + 400_500_000


def test_heartbeat_defaults_to_original_ttl(queue, clock):
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=7.5)
    for heartbeat in (
        queue.extend,
        lambda job: queue.checkpoint(job, b"x"),
        lambda job: queue.extend_any(job.job_id, "w", 1),
    ):
        clock.advance(secs=5)
        assert heartbeat(lease).lease_deadline == clock() + 7_500_000
    queue.release(lease)
    lease = queue.lease_next(ACME, worker_id="w")
    clock.advance(secs=5)
    assert queue.extend(lease).lease_deadline == clock() + 300_000_000


def test_extend_never_shortens_lease(queue, lease):
    assert queue.extend(lease, lease_ttl_secs=1).lease_deadline == lease.lease_deadline
    assert queue.checkpoint(lease, b"x", lease_ttl_secs=1).lease_deadline == lease.lease_deadline


def test_extend_any_needs_no_scope(queue, clock, lease):
    clock.advance(secs=1)
    extended = queue.extend_any(lease.job_id, "w", 1, lease_ttl_secs=500)
    assert extended.lease_deadline == clock() + 500_000_000
    assert extended.scope == ACME


def test_trail_records_full_life_cycle(queue, clock, lease):
    for step in (queue.extend, lambda job: queue.checkpoint(job, b"12"), lambda job: queue.stats(job, "3 pages")):
        clock.advance(secs=1)
        step(lease)
    queue.fail(lease, "timeout")
    clock.advance(secs=10)
    clock.set_us(queue.lease_next(ACME, worker_id="w2").lease_deadline)
    queue.reap_expired()
    clock.advance(secs=3600)
    queue.fail(queue.lease_next(ACME, worker_id="w3"), "not a PDF", retryable=False)
    queue.retry(ACME, lease.job_id)
    queue.release(queue.lease_next(ACME, worker_id="w4"))
    job = queue.complete(queue.lease_next(ACME, worker_id="w5"))
    assert [event[1:3] for event in job.events] == [
        ("enqueued", None),
        ("leased", "w"),
        ("extended", None),
        ("checkpoint", "2 bytes"),
        ("stats", "3 pages"),
        ("failed", "timeout"),
        ("leased", "w2"),
        ("reaped", "w2"),
        ("leased", "w3"),
        ("dead", "not a PDF"),
        ("retried", None),
        ("leased", "w4"),
        ("released", None),
        ("leased", "w5"),
        ("completed", None),
    ]
    times = [event.at for event in job.events]
    assert times == sorted(times)
    assert job.events_dropped == 0


def test_consecutive_heartbeats_coalesce_into_one_event(queue, clock, lease):
    first_us = clock.advance(secs=1)
    queue.extend(lease)
    assert queue.get(ACME, lease.job_id).events[-1] == (first_us, "extended", None, 1, None)
    for _ in range(9):
        clock.advance(secs=1)
        job = queue.extend(lease)
    assert job.events[-1] == (first_us, "extended", None, 10, clock())
    queue.stats(lease, "half")
    job = queue.extend(lease)
    assert transitions(job) == ["enqueued", "leased", "extended", "stats", "extended"]
    assert job.events[-1].count == 1


def test_heartbeats_do_not_grow_record(queue, clock, lease):
    queue.extend(lease)
    clock.advance(secs=1)
    size = len(queue.extend(lease).value)
    for _ in range(120):
        clock.advance(secs=1)
        record = queue.extend(lease)
    assert len(record.value) == size
    assert record.events[-1].count == 122


def test_trail_keeps_first_and_newest_events(queue, lease):
    for line in range(400):
        job = queue.stats(lease, f"line {line}")
    assert len(job.events) == 257
    assert job.events_dropped == 402 - 257
    assert job.events[0].transition == "enqueued"
    assert [event.detail for event in job.events[1:]] == [f"line {line}" for line in range(144, 400)]


def test_record_size_is_bounded_under_repeated_release(queue, lease):
    queue.release(lease)
    sizes = []
    for _ in range(600):
        sizes.append(len(queue.release(queue.lease_next(ACME, worker_id="w")).value))
    assert sizes[-1] <= sizes[300] + 8
    job = queue.get(ACME, lease.job_id)
    assert (job.attempts, job.lease_generation, job.events_dropped) == (0, 601, 1 + 601 * 2 - 257)


def test_long_event_details_evict_older_events(queue, lease):
    for line in range(40):
        job = queue.stats(lease, f"{line:02d}" + "x" * 4094)
    details = [event.detail for event in job.events if event.transition == "stats"]
    assert [detail[:2] for detail in details] == [f"{line:02d}" for line in range(24, 40)]
    assert job.events[0].transition == "enqueued"
    assert job.events_dropped == 25
    assert len(job.value) < 70_000
