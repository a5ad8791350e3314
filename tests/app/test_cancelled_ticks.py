"""Cancellations and the next run of a periodic task."""

from __future__ import annotations

import pytest

from telha_queue import App, JobState
from telha_queue.membership import FUTURE_TICKS
from telha_queue.search import JobFilter
from telha_queue.testing import ManualClock
from telha_queue.worker import periodic

pytestmark = pytest.mark.quick


@pytest.fixture
def inline():
    """An app's queue in which a task has just enqueued its first tick, which is due in a minute."""
    app = App("unused")
    periodic(every_secs=60)(app.task("sweep")(lambda: None))
    with app.testing(clock=ManualClock(1_800_000_000_000_000)) as queue:
        queue.run_due()
        yield queue


@pytest.mark.parametrize("which", [JobFilter(), JobFilter(kinds="sweep")])
def test_bulk_cancel_skips_the_next_tick(inline, which):
    report = inline.bulk("cancel", which, actor="ops")
    assert (report.done, report.reasons) == (0, {FUTURE_TICKS: 1})
    assert len(inline.advance(180)) == 3


def test_bulk_cancel_includes_a_tick_that_is_due(inline):
    inline.clock.advance(60)
    assert inline.bulk("cancel", JobFilter(), actor="ops").done == 1
    assert len(inline.advance(120)) == 2


def test_later_ticks_run_after_one_is_cancelled_by_id(inline):
    [tick] = inline.list(state=JobState.PENDING)
    inline.cancel(tick.scope, tick.job_id)
    assert len(inline.advance(180)) == 2
