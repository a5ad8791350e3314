"""The memory engine's work for each job does not grow with the backlog, whatever limit applies."""

import sys

import pytest

from telha_queue import QueueConfig, Scope
from telha_queue.testing import ManualClock, memory_queue

ACME = Scope.named("acme")
LIMITS = {
    "none": None,
    "ample budget": {"cost_rate": (10**6, 3600)},
    "tight budget": {"cost_rate": (7, 1)},
    "ample rate": {"rate": (10**6, 3600)},
    "tight rate": {"rate": (2, 1)},
    "ample running": {"running": 10**4},
    "tight running": {"running": 2},
    "ordered": {"running": 1, "ordered": True, "by": "group"},
    "waiting": {"waiting": 10**4},
}


def drain(limit, count, fairness):
    """Lease until the limit refuses, ask how long to wait, and finish those jobs, as a worker does."""
    clock = ManualClock()
    with memory_queue(QueueConfig(fairness=fairness), clock=clock) as queue:
        if limit:
            queue.set_limit("limit", **limit)
        for number in range(count):
            queue.enqueue(ACME, f"kind{number % 2}", group=f"group{number % 3}", cost=3)
        while count:
            jobs = list(iter(lambda: queue.lease_next_any(worker_id="w"), None))
            assert jobs
            queue._engine.next_due_us(None, None, queue.now_us())
            count -= len(queue.complete_many(jobs))
            clock.advance(secs=1)


def calls_of(function, *arguments):
    """Count the calls of Python and C functions, and the resumptions of generators."""
    calls, previous = 0, sys.getprofile()

    def count(frame, event, argument):
        nonlocal calls
        calls += event.endswith("call")

    sys.setprofile(count)
    try:
        function(*arguments)
    finally:
        sys.setprofile(previous)
    return calls


@pytest.mark.parametrize(
    ("name", "fairness"), [*((name, "priority") for name in LIMITS), ("tight budget", "fair"), ("ordered", "fair")]
)
@pytest.mark.matrix(keep=["tight budget-priority"])
def test_work_is_linear(name, fairness):
    small, large = (calls_of(drain, LIMITS[name], count, fairness) for count in (30, 120))
    assert large < 4.4 * small
