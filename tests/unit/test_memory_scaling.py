"""The memory engine's work for each job does not grow with the backlog, whatever limit applies."""

import random
import sys

import pytest

from telha_queue import QueueConfig, Scope
from telha_queue.engines.memory.usage import Usage
from telha_queue.testing import ManualClock, memory_queue
from tests.selection import scaled

ACME = Scope.named("acme")
LIMITS = {
    "none": None,
    "ample budget": {"cost_rate": (10**6, 3600)},
    "tight budget": {"cost_rate": (7, 1)},
    "tight budget by group": {"cost_rate": (7, 1), "by": "group"},
    "ample rate": {"rate": (10**6, 3600)},
    "tight rate": {"rate": (2, 1)},
    "ample running": {"running": 10**4},
    "tight running": {"running": 2},
    "ordered": {"running": 1, "ordered": True, "by": "group"},
    "waiting": {"waiting": 10**4},
}


def drain(limit, count, fairness, group_of=lambda number: number % 3):
    """Lease until the limit refuses, ask how long to wait, and finish those jobs, as a worker does."""
    clock = ManualClock()
    with memory_queue(QueueConfig(fairness=fairness), clock=clock) as queue:
        if limit:
            queue.set_limit("limit", **limit)
        for number in range(count):
            queue.enqueue(ACME, f"kind{number % 2}", group=f"group{group_of(number)}", cost=3)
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
def test_work_is_linear(name, fairness):
    small, large = (calls_of(drain, LIMITS[name], count, fairness) for count in (30, 120))
    assert large < 4.4 * small


@pytest.mark.parametrize("name", ["tight budget", "tight budget by group", "tight rate", "tight running"])
def test_work_is_linear_in_the_groups(name):
    small, large = (calls_of(drain, LIMITS[name], count, "priority", lambda number: number // 4) for count in (32, 128))
    assert large < 4.4 * small


def run_randomly(seed):
    """Return the answers to random calls under a budget by group."""
    pick, clock, held, answers = random.Random(seed).choice, ManualClock(), [], []
    with memory_queue(QueueConfig(fairness=pick(["fair", "priority"])), clock=clock) as queue:
        queue.set_limit("budget", by="group", cost_rate=(6, 20))
        for number in range(250):
            action, group = pick(range(40)), pick("gh")
            if action < 12:
                timing = pick([{}, {}, {}, {"delay_secs": 2}, {"expires_secs": 2}])
                options = {"group": group, "cost": pick(range(1, 7)), "priority": pick([1, 128]), **timing}
                queue.enqueue(ACME, pick("ab"), b"%d" % number, **options)
            elif action < 30:
                held += (jobs := queue.lease_many(None, n=pick([1, 3]), worker_id="w", lease_ttl_secs=3600))
                answers.append([job.payload for job in jobs])
            elif action < 33:
                clock.advance(secs=pick([1, 8]))
            elif action < 35 and held:
                pick([queue.complete, queue.release])(held.pop())
            elif action == 35 and held:
                queue.report_cost(held[-1], pick([0, 6]))
            elif action == 36:
                queue.set_limit_override("budget", scope=ACME, group=group, cost_rate=(pick([4, 9]), pick([5, 20])))
            elif action == 37:
                queue.set_limit("other", **pick([{"cost_rate": (3, 1)}, {"running": 1, "ordered": True}]))
            elif action == 38:
                queue.remove_limit(pick(["other", "other", "budget"]))
                answers.append([job.payload for job in queue.lease_many(None, n=1, worker_id="w")])
                queue.set_limit("budget", by="group", cost_rate=(pick([6, 9]), 20))
            else:
                answers.append((queue.oldest_ready(None), queue._engine.next_due_us(None, None, queue.now_us())))
    return answers


def test_parking_changes_no_answer(monkeypatch):
    seeds = range(scaled(40))
    answers = [*map(run_randomly, seeds)]
    monkeypatch.setattr(Usage, "park_refused", lambda self: None)
    assert answers == [*map(run_randomly, seeds)]
