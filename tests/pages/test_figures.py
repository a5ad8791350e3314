"""The numbers behind the pictures: samples, curves, and the bar of a job's life."""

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


def test_a_scope_has_a_history_of_its_own_from_when_it_is_looked_at(session: Session, clock: ManualClock) -> None:
    histories = Histories(session)
    for scope in (ACME, GLOBEX):
        session.enqueue(scope, "mail")
    clock.advance(secs=7)
    assert [sample.wait_us for sample in histories.of(ACME)] == [7 * SECOND]
    lease = session.lease_next(ACME, worker_id="w")
    assert lease is not None
    session.complete(lease)
    histories.sample()
    assert [(sample.completed, sample.wait_us) for sample in histories.of(ACME)] == [(0, 7 * SECOND), (1, 0)]
    assert histories.of(None)[-1].completed == 1
    assert histories.of(GLOBEX)[-1].completed == 0


def test_histories_are_bounded_in_length_and_number(
    session: Session, clock: ManualClock, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(history, "MAX_SCOPES", 2)
    histories = Histories(session)
    for _ in range(history.KEPT_SECS // history.EVERY_SECS + 5):
        clock.advance(secs=history.EVERY_SECS)
        histories.sample()
    kept = histories.of(None)
    assert kept[-1].at_us - kept[0].at_us == history.KEPT_SECS * SECOND
    histories.of(ACME)
    histories.sample()
    histories.of(GLOBEX)
    assert len(histories.of(None)) == len(kept)  # that of all is never dropped
    assert len(histories.of(ACME)) == 1  # it had been, and begins anew


def test_throughput_is_what_ended_between_samples() -> None:
    samples = [
        Sample(at * SECOND, completed, failed, 0) for at, completed, failed in ((0, 0, 0), (5, 60, 0), (10, 70, 5))
    ]
    plot = plots.throughput(samples)
    assert plot.top == "20 a second"
    completed, failed = plot.curves
    assert completed.line == "M997.2 40.0L1000.0 90.0"  # 12 a second, and 2
    assert (completed.now, failed.now) == (7, 0.5)


def test_a_plot_of_nothing_is_empty() -> None:
    plot = plots.throughput([Sample(0, 0, 0, 0)])
    assert [curve.line for curve in plot.curves] == ["", ""]
    assert plots.waits([Sample(0, 0, 0, 0)]).top == "1 s"


def test_a_life_tells_how_long_a_job_waited_and_was_worked_on(queue: Queue, clock: ManualClock) -> None:
    queue.enqueue(ACME, "mail", max_attempts=1)
    clock.advance(secs=10)
    lease = queue.lease_next(ACME, worker_id="w")
    assert lease is not None
    clock.advance(secs=30)
    dead = queue.fail(lease, "no")
    clock.advance(secs=20)
    assert timeline_of(dead, clock()).sums == {"waiting": 10 * SECOND, "at work": 30 * SECOND, "dead": 0}
    retried = queue.retry(ACME, dead.job_id)
    clock.advance(secs=60)
    life = timeline_of(retried, clock())
    assert [(one.what, one.us // SECOND) for one in life.stretches] == [
        ("waiting", 10),
        ("at work", 30),
        ("dead", 20),
        ("waiting", 60),
    ]
    assert sum(one.width for one in life.stretches) == pytest.approx(1000, abs=1)
    assert retried.state == JobState.PENDING


def test_a_short_stretch_of_a_long_life_can_be_seen(queue: Queue, clock: ManualClock) -> None:
    queue.enqueue(ACME, "mail")
    clock.advance(secs=100_000)
    lease = queue.lease_next(ACME, worker_id="w")
    assert lease is not None
    clock.advance(secs=1)
    life = timeline_of(queue.complete(lease), clock())
    assert [one.what for one in life.stretches] == ["waiting", "at work"]
    assert life.stretches[1].width > 5
