"""`oldest_ready` equals its definition, wherever the oldest job that no limit blocks is."""

import random

import pytest

from telha_queue import JobSpec, Scope
from tests.stats_checks import assert_oldest_ready_matches

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
MANY = 40


def lease(queue, n=1, scope=None):
    return queue.lease_many(scope, n, worker_id="w", lease_ttl_secs=3600)


@pytest.mark.quick
@pytest.mark.parametrize("delay_secs", [None, 1])
def test_a_starved_job_is_found_behind_an_older_saturated_key(queue, clock, delay_secs):
    queue.set_limit("one", by="group", running=1)
    queue.enqueue_many(ACME, [JobSpec("a", group="full", priority=200, delay_secs=delay_secs)] * MANY)
    clock.advance(secs=2)
    lease(queue)
    starved = queue.enqueue(ACME, "a", group="free", priority=200, delay_secs=delay_secs)
    clock.advance(secs=60)
    queue.enqueue_many(ACME, [JobSpec("a", group="free", priority=100)] * MANY)
    assert queue.oldest_ready() == queue.oldest_ready(ACME) == (starved.not_before or starved.created_at)


@pytest.mark.quick
@pytest.mark.parametrize("cost", [6, 11], ids=["refused", "oversized"])
def test_a_job_that_fits_is_found_behind_later_ones_that_do_not(queue, clock, cost):
    queue.set_limit("llm", cost_rate=(10, 60))
    queue.enqueue(ACME, "a", cost=6)
    lease(queue)
    queue.enqueue_many(ACME, [JobSpec("a", cost=cost, priority=200)] * MANY)
    clock.advance(secs=1)
    fitting = queue.enqueue(ACME, "a", cost=4, priority=200)
    clock.advance(secs=1)
    queue.enqueue(ACME, "a", cost=1, priority=100)
    assert queue.oldest_ready() == fitting.created_at


@pytest.mark.parametrize("by", ["group", "scope", "all"])
def test_jobs_behind_a_refused_next_job_are_held_back(queue, clock, by):
    queue.set_limit("llm", by=by, cost_rate=(10, 60))
    queue.enqueue(ACME, "a", group="g", cost=6)
    lease(queue)
    cheap = queue.enqueue(ACME, "a", group="g", cost=1, priority=200)
    clock.advance(secs=1)
    refused = queue.enqueue(ACME, "a", group="g", cost=6)
    assert queue.oldest_ready() is queue.oldest_ready(ACME) is None
    assert not lease(queue)
    assert queue.oldest_ready() is queue.oldest_ready(ACME) is None
    queue.cancel(ACME, refused.job_id)
    assert queue.oldest_ready() == cheap.created_at


@pytest.mark.parametrize("by", ["group", "scope"])
def test_a_job_is_found_behind_many_keys_that_no_lease_has_found_refused(queue, clock, by):
    def add(name):
        return queue.enqueue(Scope.named(name) if by == "scope" else ACME, "a", group=name, cost=6)

    queue.set_limit("llm", by=by, cost_rate=(10, 60))
    for number in [*range(MANY)] * 2:
        add(str(number))
        clock.advance(secs=0.001)
    lease(queue, MANY)
    assert add("free").created_at == queue.oldest_ready()


@pytest.mark.quick
def test_a_scope_waits_behind_the_refused_job_of_another(queue, clock):
    queue.set_limit("llm", cost_rate=(10, 60))
    queue.enqueue(ACME, "a", cost=6)
    lease(queue)
    cheap = queue.enqueue(GLOBEX, "a", cost=1, priority=200)
    clock.advance(secs=1)
    refused = queue.enqueue(ACME, "a", cost=6)
    assert queue.oldest_ready(GLOBEX) is None
    assert not lease(queue, scope=GLOBEX)
    queue.cancel(ACME, refused.job_id)
    assert queue.oldest_ready(GLOBEX) == cheap.created_at


@pytest.mark.quick
def test_a_scope_is_ready_if_its_lease_may_pass_a_refused_job(queue, clock):
    queue.set_limit("llm", cost_rate=(10, 60))
    queue.set_limit("one", by="group", running=1)
    queue.enqueue(ACME, "a", group="full", cost=6)
    lease(queue)
    queue.enqueue(ACME, "a", group="full", cost=1, priority=1)  # the only job for which GLOBEX must leave room
    queue.enqueue(ACME, "a", cost=6, priority=2)
    cheap = queue.enqueue(GLOBEX, "a", cost=1)
    assert queue.oldest_ready() is None
    assert queue.oldest_ready(GLOBEX) == cheap.created_at
    assert lease(queue, scope=GLOBEX)


@pytest.mark.quick
def test_a_key_is_free_once_its_reserved_slot_has_ended(queue, clock):
    queue.set_limit("one", by="group", running=1)
    queue.enqueue_many(ACME, [JobSpec("a", group="full")] * MANY)
    queue.enqueue(ACME, "a", group="g")
    clock.advance(secs=1)
    waiting = queue.enqueue(ACME, "a", group="g")
    lease(queue)
    queue.cancel(ACME, queue.lease_next(ACME, worker_id="w", lease_ttl_secs=10).job_id)
    assert not lease(queue)
    assert queue.oldest_ready() is None
    clock.advance(secs=30)
    assert queue.oldest_ready() == waiting.created_at


@pytest.mark.parametrize("seed", range(12))
def test_random_histories_match_the_definition(queue, clock, seed):
    rng = random.Random(seed)
    rules = [{"running": 2}, {"running": 1, "ordered": True}, {"rate": (2, 20)}, *[{"cost_rate": (8, 20)}] * 3]
    queue.set_limit("narrow", by="group", **rng.choice(rules))
    queue.set_limit("wide", by=rng.choice(["scope", "kind", "all"]), cost_rate=(rng.choice([12, 40]), 10))
    queue.configure(fairness="fair" if seed % 2 else "priority")
    leases = []
    for _ in range(12):
        for _ in range(rng.randrange(8)):
            queue.enqueue(
                rng.choice([ACME, GLOBEX]),
                rng.choice("aab"),
                group=rng.choice([None, "g", "h"]),
                priority=rng.choice([1, 128, 255]),
                delay_secs=rng.choice([None, None, 1, 5]),
                cost=rng.choice([0, 1, 3, 6, 9]),
            )
            clock.advance(secs=0.01)
        if leases:
            rng.choice([queue.complete, queue.release])(leases.pop(rng.randrange(len(leases))))
        leases += lease(queue, rng.choice([1, 3, 20]), rng.choice([None, ACME]))
        clock.advance(secs=rng.choice([0.5, 2, 6]))
        for scope in None, ACME, GLOBEX:
            assert_oldest_ready_matches(queue, scope)
        assert (queue.oldest_ready() is None) == (queue.ready_count() == 0)
        scope = rng.choice([ACME, GLOBEX])
        oldest, leased = queue.oldest_ready(scope), lease(queue, 1, scope)
        assert (oldest is None) == (not leased)
        leases += leased
