"""Tests of the power-cut checker: only the most recent calls may be lost, and only if the durability mode allows it."""

from __future__ import annotations

import pytest

from telha_queue import JobRecord, JobSpec, Queue, Scope
from telha_queue.testing import ManualClock
from tests.torture.crash.history import History, may_be_unreported
from tests.torture.crash.inspector import Inspection
from tests.torture.crash.observer import true_facts

ACME = Scope.named("acme")
CUT = 100

Results = list[list[JobRecord]]


@pytest.fixture
def results(queue: Queue) -> Results:
    """The records returned by four calls: enqueue, lease, enqueue, and a batch of two."""
    first = queue.enqueue(ACME, "first")
    leased = queue.lease_next(ACME, worker_id="w")
    assert leased is not None
    second = queue.enqueue(ACME, "second")
    batch = queue.enqueue_many(ACME, [JobSpec("third"), JobSpec("fourth")])
    return [[first], [leased], [second], [*batch]]


@pytest.fixture
def history(results: Results) -> History:
    history = History()
    for n, jobs in enumerate(results):
        history.add_line("t0 try operation -", 10 * n)
        rows = " ".join(f"{job.key.hex()} {job.value.hex()}" for job in jobs)
        history.add_line(f"t0 ok operation {rows}", 10 * n + 5)
    return history


def stored(*jobs: JobRecord) -> Inspection:
    return Inspection({job.job_id.bytes: job for job in jobs})


def test_accepts_complete_state(history: History, results: Results) -> None:
    (_,), (leased,), (second,), batch = results
    assert history.check(stored(leased, second, *batch), CUT, durable_until=CUT) == []


def test_only_unsynced_calls_may_be_lost(history: History, results: Results) -> None:
    (_,), (leased,), _, _ = results
    assert history.check(stored(leased), CUT, durable_until=0) == []
    assert history.check(stored(), CUT, durable_until=0) == []
    assert any("lost" in text for text in history.check(stored(leased), CUT, durable_until=CUT))


def test_in_flight_call_may_or_may_not_survive(history: History, results: Results) -> None:
    (_,), (leased,), (second,), _ = results
    assert history.check(stored(leased), 23, durable_until=23) == []
    assert history.check(stored(leased, second), 23, durable_until=23) == []


def test_detects_hole(history: History, results: Results) -> None:
    (_,), (leased,), (second,), batch = results
    assert any("hole" in text for text in history.check(stored(leased, *batch), CUT, durable_until=0))
    assert any("hole" in text for text in history.check(stored(second, *batch), CUT, durable_until=0))


def test_detects_lost_transition(history: History, results: Results) -> None:
    (first,), _, (second,), batch = results
    assert any("hole" in text for text in history.check(stored(first, second, *batch), CUT, durable_until=0))


def test_detects_partial_batch(history: History, results: Results) -> None:
    (_,), (leased,), (second,), batch = results
    assert any("half" in text for text in history.check(stored(leased, second, batch[0]), CUT, durable_until=0))


def test_detects_phantom_write(history: History, results: Results, queue: Queue) -> None:
    (_,), (leased,), (second,), batch = results
    other = queue.enqueue(ACME, "other")
    assert any("phantom" in text for text in history.check(stored(leased, second, *batch, other), CUT, durable_until=0))
    assert any("phantom" in text for text in history.check(stored(leased), 5, durable_until=0))


def test_accepts_unreported_reap_then_expiry(queue: Queue, clock: ManualClock) -> None:
    history = History()
    queue.enqueue(ACME, "late", expires_secs=3600)
    leased = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=1)
    assert leased is not None
    for secs in (60, 3600):
        clock.advance_us(secs * 1_000_000)
        queue.reap_expired()
    expired = queue.find(leased.job_id)
    assert [event.transition for event in expired.events] == ["enqueued", "leased", "reaped", "expired"]
    assert any("phantom" in text for text in history.check(stored(expired), CUT, durable_until=CUT))
    history.add_line("t0 try lease_next -", 0)
    history.add_line(f"t0 ok lease_next {leased.key.hex()} {leased.value.hex()}", 5)
    assert history.check(stored(expired), CUT, durable_until=CUT) == []


@pytest.mark.parametrize(
    ("steps", "allowed"),
    [
        ("reaped", True),
        ("reaped replaced", True),
        ("settled settled dead", True),
        ("expired reaped", False),
        ("expired expired", False),
        ("reaped reaped", False),
        ("reaped leased", False),
    ],
)
def test_unreported_transitions_follow_state_machine(steps: str, allowed: bool) -> None:
    assert may_be_unreported(steps.split()) == allowed


def test_answer_to_a_reader_must_survive(results: Results) -> None:
    (first,), (leased,), _, _ = results
    history = History(has_faults=True)
    history.add_line(f"told {' '.join(true_facts([leased]))}", 10)
    assert history.check(stored(leased), CUT, durable_until=CUT) == []
    assert history.check(stored(first), CUT, durable_until=10) == []
    assert len(history.check(stored(first), CUT, durable_until=11)) == 2  # the event and the generation
