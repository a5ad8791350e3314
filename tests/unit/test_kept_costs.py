"""A budget's running total matches `Budget.kept_for`, and does not visit every kind for every job."""

from __future__ import annotations

from cProfile import Profile
from random import Random

import pytest

from telha_queue import JobSpec
from telha_queue.engines.rules.kept_costs import KeptCosts
from telha_queue.testing import memory_queue
from tests.engine.named_jobs import ACME


@pytest.mark.quick
@pytest.mark.parametrize("size", [1, 10, 100, 300, 10_000])
def test_total_matches_a_scan(size):
    random, kept, jobs = Random(size), KeptCosts(), []
    for _ in range(100):
        jobs.append((str(random.randrange(50)), random.choice([0, 1, 2, 7, 40, 99]), random.random() < 0.3))
        kept.add(*jobs[-1])
        for own in map(str, random.sample(range(50), 10)):
            heads, total = {}, 0
            for kind, cost, is_outside in jobs:
                if kind != own or is_outside:
                    heads.setdefault(kind, cost)
            for cost in heads.values():
                total += cost if total + cost <= size else 0
            assert kept.total(own, size) == total


def calls_to_count(kinds):
    """Count the function calls of a ready count in which each kind has a blocked job, cheap or expensive."""
    with memory_queue() as queue:
        queue.set_limit("budget", by="all", cost_rate=(10_000, 60))
        queue.set_limit("one", by="group", running=1)
        queue.enqueue_many(ACME, [JobSpec(f"k{n}", group="a", cost=6000 if n % 2 else 1) for n in range(kinds)])
        queue.enqueue_many(ACME, [JobSpec(f"k{n}", priority=200) for n in range(kinds)])
        with Profile() as profile:
            assert queue.ready_count() == kinds + 1
    return sum(entry.callcount for entry in profile.getstats())


def test_ready_counts_are_not_quadratic_in_kinds():
    assert calls_to_count(400) < 6 * calls_to_count(100)
