"""The limit benchmarks measure the queues that their labels describe."""

from __future__ import annotations

import pytest

from bench.limits import budgets
from bench.limits.scenarios import SCENARIOS
from telha_queue import JobState
from telha_queue.testing import ManualClock, memory_queue

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("name", "pending", "leased", "ready"),
    [("backlog", 10, 1, 0), ("groups", 20, 0, 10), ("saturated", 10, 10, 0), ("tenants", 50, 0, 10)],
)
def test_timed_leases_keep_the_backlog(name, pending, leased, ready):
    scenario = SCENARIOS[name]
    queue = memory_queue(scenario.config)
    scenario.set_limit(queue)
    scenario.fill(queue, 10)
    for jobs in (1, 7, 7):
        scenario.timer(queue, jobs, is_filled=True)()
    assert [len(queue.list(state=state)) for state in (JobState.PENDING, JobState.LEASED)] == [pending, leased]
    assert queue.ready_count() == ready


@pytest.mark.parametrize("is_metered", [False, True])
def test_budget_leases_use_costs_and_overrides_only_in_the_metered_queue(monkeypatch, is_metered):
    monkeypatch.setattr(budgets, "BACKLOG_JOBS", 20)
    queue = memory_queue(clock=ManualClock())
    budgets.CASES[-1]._replace(groups=10).timer(queue, is_metered=is_metered)(10)
    uses = [(usage.starts, usage.cost > 0, usage.override is not None) for usage in queue.limit_usage("bench")]
    assert uses == [(0, True, True) if is_metered else (1, False, False)] * 10
    assert queue.ready_count() == 20
