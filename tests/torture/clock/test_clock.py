"""Short runs of the `clock` and `backoff` harnesses, and a check that time going backwards is detected."""

from __future__ import annotations

from telha_queue import queue as queue_module
from telha_queue._internal.clock import MAX_TIME_US, GuardedClock
from tests.torture import runner
from tests.torture.clock import backoff, jumps


def test_time_is_monotonic_across_clock_jumps():
    runner.check(jumps.HARNESS)


def test_backoff_and_limits_saturate():
    runner.check(backoff.HARNESS)


def test_detects_unguarded_clock(monkeypatch, tmp_path):
    class UnguardedClock(GuardedClock):
        def __init__(self, clock, **_):
            self.clock = clock

        def __call__(self):
            return min(self.clock(), MAX_TIME_US)

    monkeypatch.setattr(queue_module, "GuardedClock", UnguardedClock)
    result = runner.run(jumps.HARNESS, "ci", 1, folder=tmp_path)
    assert any("the queue's time was between" in failure for failure in result.failures)
