"""Ready counts and `oldest_ready` under `cost_rate`, with many kinds and mixed costs."""

from __future__ import annotations

from collections import Counter
from random import Random

import pytest
from named_jobs import ACME, GLOBEX

from telha_queue import JobSpec


@pytest.mark.parametrize("seed", range(12))
def test_ready_counts_predict_a_lease(queue, clock, seed):
    random = Random(seed)
    kinds = [f"kind{n}" for n in range(20)]
    queue.set_limit("budget", by=random.choice(["all", "scope"]), cost_rate=(random.choice([100, 400]), 1))
    queue.set_limit("one", by="group", running=1, ordered=True)
    for _ in range(10):
        for _ in range(15):
            options = {"cost": random.choice([0, 1, 2, 5, 30, 90]), "priority": random.choice([1, 128])}
            spec = JobSpec(random.choice(kinds), group=random.choice([None, *"abcd"]), **options)
            queue.enqueue_many(random.choice([ACME, GLOBEX]), [spec])
            clock.advance(secs=0.1)
        scope, wanted = random.choice([None, ACME]), random.choice([None, random.sample(kinds, 12)])
        counts = queue.ready_counts_by_kind(scope, wanted)
        leased = queue.lease_many(scope, 200, wanted, worker_id="w")
        assert counts == Counter(job.kind for job in leased)
        for job in leased:
            random.choice([queue.complete, queue.release])(job)


@pytest.mark.quick
def test_room_is_kept_for_a_job_once_its_holder_is_counted(queue):
    queue.set_limit("one", by="group", running=1, ordered=True)
    queue.enqueue(ACME, "holder", group="a", priority=3)
    queue.release(*queue.lease_many(ACME, 1, worker_id="w"))
    queue.set_limit("budget", by="all", kinds=["held", "before", "after"], cost_rate=(10, 60))
    queue.enqueue(ACME, "held", group="a", priority=1, cost=9)
    queue.enqueue(ACME, "before", priority=2, cost=2)
    queue.enqueue(ACME, "after", priority=4, cost=2)
    assert queue.ready_counts_by_kind() == {"before": 1, "holder": 1}


@pytest.mark.parametrize("by", ["all", "group", "scope", "kind"])
def test_idle_kinds_do_not_change_oldest_ready(queue, clock, by):
    random, kinds = Random(by), [*"abcdefgh"]
    queue.set_limit("budget", by=by, cost_rate=(100, 600))
    for _ in range(200):
        options = {"cost": random.choice([0, 5, 30, 60, 90]), "priority": random.choice([1, 128])}
        scope = random.choice([ACME, GLOBEX])
        queue.enqueue(scope, random.choice(kinds), group=str(random.randrange(40)), **options)
        clock.advance(secs=0.1)
    calls = [(scope, wanted) for scope in (None, ACME, GLOBEX) for wanted in (kinds, *kinds)]
    expected = [queue.oldest_ready(*call) for call in calls]
    queue.enqueue_many(ACME, [JobSpec(f"idle{n}", priority=255) for n in range(40)])
    assert [queue.oldest_ready(*call) for call in calls] == expected


@pytest.mark.parametrize("scope", [None, ACME])
def test_oldest_ready_of_many_kinds(queue, clock, scope):
    kinds = [f"kind{n}" for n in range(40)]
    queue.set_limit("budget", by="all", kinds=kinds, cost_rate=(10, 60))
    jobs = queue.enqueue_many(ACME, [JobSpec(kind, cost=10) for kind in kinds])
    assert queue.oldest_ready(scope) == jobs[0].created_at
    assert len(queue.lease_many(ACME, 40, worker_id="w")) == 1
    delayed = queue.enqueue(ACME, "unlimited", delay_secs=2)
    assert queue.oldest_ready(scope) is None
    clock.advance(secs=3)
    assert queue.oldest_ready(scope) == delayed.not_before
    assert len(queue.lease_many(ACME, 40, worker_id="w")) == 1
    free = queue.enqueue(ACME, "unlimited")
    assert queue.oldest_ready(scope) == free.created_at


def test_oldest_ready_keeps_room_in_each_of_many_groups(queue, clock):
    queue.set_limit("budget", by="group", cost_rate=(10, 60))
    queue.enqueue_many(ACME, [JobSpec(f"kind{n}", group=str(n), cost=6, priority=1) for n in range(40)])
    jobs = []
    for n in range(40):
        clock.advance(secs=1)
        jobs.append(queue.enqueue(ACME, "late", group=str(n), cost=6))
    assert queue.oldest_ready(None, "late") is None
    queue.pause(ACME, "kind39")
    assert queue.oldest_ready(None, "late") == jobs[39].created_at


def test_oldest_ready_is_exact_for_a_large_backlog_of_dozens_of_kinds(queue, clock):
    queue.set_limit("budget", by="all", cost_rate=(100, 60))
    starved = queue.enqueue(ACME, "kind0", priority=255)
    clock.advance(secs=1)
    for _ in range(2):
        queue.enqueue_many(ACME, [JobSpec(f"kind{n % 40}") for n in range(1000)])
    assert queue.oldest_ready() == starved.created_at
