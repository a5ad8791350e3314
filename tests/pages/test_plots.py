"""The job timeline."""

from __future__ import annotations

import pytest

from telha_queue.job import JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.server.pages.timeline import timeline_of
from telha_queue.testing import ManualClock

pytestmark = pytest.mark.quick

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
SECOND = 1_000_000


def test_timeline_phase_durations(queue: Queue, clock: ManualClock) -> None:
    queue.enqueue(ACME, "mail", max_attempts=1)
    clock.advance(secs=10)
    lease = queue.lease_next(ACME, worker_id="w")
    assert lease is not None
    clock.advance(secs=30)
    dead = queue.fail(lease, "no")
    clock.advance(secs=20)
    assert timeline_of(dead, clock()).totals_us == {"waiting": 10 * SECOND, "running": 30 * SECOND, "dead": 0}
    retried = queue.retry(ACME, dead.job_id)
    clock.advance(secs=60)
    timeline = timeline_of(retried, clock())
    assert [(segment.phase, segment.duration_us // SECOND) for segment in timeline.segments] == [
        ("waiting", 10),
        ("running", 30),
        ("dead", 20),
        ("waiting", 60),
    ]
    assert sum(segment.width for segment in timeline.segments) == pytest.approx(1000, abs=1)
    assert retried.state == JobState.PENDING


def test_short_segment_has_minimum_width(queue: Queue, clock: ManualClock) -> None:
    queue.enqueue(ACME, "mail")
    clock.advance(secs=100_000)
    lease = queue.lease_next(ACME, worker_id="w")
    assert lease is not None
    clock.advance(secs=1)
    timeline = timeline_of(queue.complete(lease), clock())
    assert [segment.phase for segment in timeline.segments] == ["waiting", "running"]
    assert timeline.segments[1].width > 5
