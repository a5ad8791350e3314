"""The replay of a lease finds the same ready jobs as the memory engine, under random mixes of limits."""

from __future__ import annotations

from random import Random

import pytest

from telha_queue import JobSpec, connect
from telha_queue.testing import ManualClock, memory_queue
from tests.engine.named_jobs import ACME, GLOBEX, add, names

SCOPES, KINDS, GROUPS = (ACME, GLOBEX), ("mail", "sync"), ("a", "b", "c")


def random_rules(random, used):
    rules = {"running": random.randint(1, 6), "rate": (random.randint(1, 8), random.randint(1, 6))}
    rules["cost_rate"] = random.randint(3, 20), random.randint(1, 6)
    return {name: rules[name] for name in used}


def set_limits(queue, random):
    for name in "xyz"[: random.randint(1, 3)]:
        by, scope = random.choice(["group", "group", "scope", "kind", "all"]), random.choice([None, None, ACME])
        used = random.sample(["running", "rate", "cost_rate"], random.randint(1, 2))
        order = {"running": 1, "ordered": True} if random.random() < 0.3 else {}
        kinds = random.choice([None, None, "mail"])
        queue.set_limit(name, by=by, scope=scope, kinds=kinds, **random_rules(random, used) | order)
        for _ in range(random.randrange(5) if by != "all" else 0):
            key = {"kind": kinds or random.choice(KINDS)} if by == "kind" else {"scope": scope or random.choice(SCOPES)}
            key |= {"group": random.choice(GROUPS)} if by == "group" else {}
            if random.random() < 0.3:
                queue.cool_down(name, random.randint(1, 6), **key)
            elif own := [rule for rule in used if rule not in order]:
                queue.set_limit_override(name, **key, **random_rules(random, own))


def observe(queue, clock, seed):
    """Run a random workload, and yield the ready jobs and their counts for several filters after each round."""
    random, leased = Random(seed), []
    set_limits(queue, random)
    for turn in range(8):
        for number in range(random.randrange(12)):
            options = {"priority": random.choice([1, 128]), "delay_secs": random.choice([None, None, 1])}
            options |= {"group": random.choice([None, *GROUPS]), "cost": random.choice([0, 1, 1, 3, 8])}
            queue.enqueue_many(
                random.choice(SCOPES), [JobSpec(random.choice(KINDS), b"%d.%d" % (turn, number), **options)]
            )
            clock.advance(secs=0.001)
        if random.random() < 0.2:
            queue.pause(random.choice(SCOPES), random.choice([None, *KINDS]), duration_secs=2)
        leased += queue.lease_many(None, random.randint(1, 4), random.choice([None, *KINDS]), worker_id="w")
        for _ in range(random.randint(0, len(leased))):
            random.choice([queue.complete, queue.release])(leased.pop(0))
        clock.advance(secs=random.choice([0, 1, 2]))
        for scope, kinds in (None, None), (ACME, None), (None, "mail"), (GLOBEX, "sync"):
            yield names(queue.list(scope, kinds=kinds, ready=True, limit=100)), queue.ready_counts_by_kind(scope, kinds)


@pytest.mark.parametrize("seed", range(20))
def test_ready_jobs_match_the_memory_engine(postgres_url, seed):
    clock, memory_clock = ManualClock(), ManualClock()
    with connect(postgres_url, clock=clock) as queue, memory_queue(clock=memory_clock) as reference:
        assert [*observe(queue, clock, seed)] == [*observe(reference, memory_clock, seed)]


@pytest.mark.parametrize("idle_keys", [0, 1, 10])
def test_settings_apply_however_many_other_keys_have_some(postgres_url, idle_keys):
    with connect(postgres_url) as queue:
        queue.set_limit("one", by="group", running=1)
        for number in range(idle_keys):
            queue.set_limit_override("one", scope=ACME, group=str(number), running=9)
        queue.set_limit_override("one", scope=ACME, group="wide", running=2)
        queue.cool_down("one", 600, scope=ACME, group="cooling")
        for group, words in ("wide", "a b c"), ("cooling", "d"), ("plain", "e f"):
            add(queue, words, group=group)
        assert names(queue.list(ready=True)) == "a b e"
