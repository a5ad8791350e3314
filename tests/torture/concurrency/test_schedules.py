"""Short runs of the `schedules` and `wakeups` harnesses, and checks that they detect planted bugs."""

from __future__ import annotations

from telha_queue.queue import Queue
from tests.torture import runner
from tests.torture.concurrency import schedules, wakeups
from tests.torture.concurrency.scenarios import SCENARIOS


def test_all_interleavings_are_linearizable():
    runner.check(schedules.HARNESS)


def test_no_wakeup_is_lost():
    runner.check(wakeups.HARNESS)


def test_detects_ineffective_complete(monkeypatch, tmp_path):
    monkeypatch.setattr(schedules, "CLOSE_SCHEDULES", 0)
    monkeypatch.setattr(schedules, "SCENARIOS", SCENARIOS[:1])
    monkeypatch.setattr(Queue, "complete", lambda queue, lease, **_: queue.get(lease.scope, lease.job_id))
    result = runner.run(schedules.HARNESS, "ci", 1, cycles=0, folder=tmp_path)
    assert any("wrong number of successful actors" in failure for failure in result.failures)


def test_detects_ignored_idempotency_key(monkeypatch, tmp_path):
    original = Queue.enqueue
    monkeypatch.setattr(Queue, "enqueue", lambda queue, scope, kind, **_: original(queue, scope, kind))
    monkeypatch.setattr(schedules, "CLOSE_SCHEDULES", 0)
    monkeypatch.setattr(schedules, "SCENARIOS", SCENARIOS[-1:])
    result = runner.run(schedules.HARNESS, "ci", 1, cycles=0, folder=tmp_path)
    assert any("an idempotency key maps to two jobs" in failure for failure in result.failures)


def test_detects_unleased_job(monkeypatch, tmp_path):
    original = Queue.enqueue
    monkeypatch.setattr(wakeups, "TIMEOUT_SECS", 0.5)
    monkeypatch.setattr(
        Queue,
        "enqueue",
        lambda queue, scope, kind, **kwargs: original(queue, scope, kind, **{"delay_secs": 3600, **kwargs}),
    )
    result = runner.run(wakeups.HARNESS, "ci", 1, folder=tmp_path)
    assert any("no waiter leased" in failure for failure in result.failures)
