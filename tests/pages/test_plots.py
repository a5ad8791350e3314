"""Sample history, plots and the job timeline."""

from __future__ import annotations

import pytest

from telha_queue.job import JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.server.access import OWNER
from telha_queue.server.pages import history, plots
from telha_queue.server.pages.history import Histories, Sample
from telha_queue.server.pages.timeline import timeline_of
from telha_queue.server.session import Session
from telha_queue.server.throughput import ThroughputCounter
from telha_queue.testing import ManualClock

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
SECOND = 1_000_000


@pytest.fixture
def session(queue: Queue) -> Session:
    throughput = ThroughputCounter()
    throughput.watch(queue)
    return Session(queue, OWNER, throughput)


def test_scope_history_starts_at_first_view(session: Session, clock: ManualClock) -> None:
    histories = Histories(session)
    for scope in (ACME, GLOBEX):
        session.enqueue(scope, "mail")
    clock.advance(secs=7)
    assert [sample.wait_us for sample in histories.samples(ACME)] == [7 * SECOND]
    lease = session.lease_next(ACME, worker_id="w")
    assert lease is not None
    session.complete(lease)
    histories.sample()
    assert [(sample.completed, sample.wait_us) for sample in histories.samples(ACME)] == [(0, 7 * SECOND), (1, 0)]
    assert histories.samples(None)[-1].completed == 1
    assert histories.samples(GLOBEX)[-1].completed == 0


def test_histories_are_bounded_in_length_and_number(
    session: Session, clock: ManualClock, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(history, "MAX_SCOPES", 2)
    histories = Histories(session)
    for _ in range(history.RETENTION_SECS // history.INTERVAL_SECS + 5):
        clock.advance(secs=history.INTERVAL_SECS)
        histories.sample()
    series = histories.samples(None)
    assert series[-1].at_us - series[0].at_us == history.RETENTION_SECS * SECOND
    histories.samples(ACME)
    histories.sample()
    histories.samples(GLOBEX)
    assert len(histories.samples(None)) == len(series)  # The queue-wide series is never evicted.
    assert len(histories.samples(ACME)) == 1  # This series was evicted and starts again.


def test_throughput_is_rate_between_samples() -> None:
    samples = [
        Sample(at * SECOND, completed, failed, 0) for at, completed, failed in ((0, 0, 0), (5, 60, 0), (10, 70, 5))
    ]
    plot = plots.throughput(samples)
    assert plot.top == "20 per second"
    completed, failed = plot.curves
    assert completed.line == "M997.2 40.0L1000.0 90.0"  # 12/s, then 2/s
    assert (completed.now, failed.now) == (7, 0.5)


def test_single_sample_gives_empty_plot() -> None:
    plot = plots.throughput([Sample(0, 0, 0, 0)])
    assert [curve.line for curve in plot.curves] == ["", ""]
    assert plots.waits([Sample(0, 0, 0, 0)]).top == "1 s"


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
