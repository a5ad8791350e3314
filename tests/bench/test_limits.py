"""The limit benchmarks measure the queues that their labels describe."""

from __future__ import annotations

import pytest

from bench.limits.scenarios import SCENARIOS
from telha_queue import JobState
from telha_queue.testing import memory_queue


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
