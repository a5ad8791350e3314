"""Helpers for the tests of stored schedules."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from telha_queue import Queue
from telha_queue.testing import ManualClock, run_due

HOUR_START_US = 1_800_000_000_000_000
"""2027-01-15 08:00:00 UTC."""


@pytest.fixture
def clock() -> ManualClock:
    return ManualClock(HOUR_START_US)


@pytest.fixture
def tick(clock: ManualClock) -> Callable[..., None]:
    """tick(queue, secs) advances the clock and runs the due schedules, but not the jobs that they create."""

    def run(queue: Queue, secs: float = 0, **settings: object) -> None:
        clock.advance(secs)
        run_due(queue, [], stored_schedules=True, **settings)

    return run
