"""`oldest_ready` and waiting leases among more saturated keys or jobs than an engine examines one by one."""

import pytest

from telha_queue import JobSpec, Scope

KEYS = 50
RULES = [{"running": 1}, {"rate": (1, 60)}, {"cost_rate": (10, 60)}]


def add(queue, by, name, cost=6):
    scope, group = (Scope.named(name), None) if by == "scope" else (Scope.named("acme"), name)
    return queue.enqueue(scope, "embed", group=group, cost=cost)


def lease_all(queue):
    return queue.lease_many(None, 1000, worker_id="w", lease_ttl_secs=3600)


@pytest.mark.parametrize("rule", RULES, ids=lambda rule: next(iter(rule)))
@pytest.mark.parametrize("by", ["scope", "group"])
def test_a_free_key_is_found_behind_saturated_ones(queue, clock, by, rule):
    queue.set_limit("llm", by=by, **rule)
    for number in [*range(KEYS)] * 2:
        add(queue, by, str(number))
    assert len(lease_all(queue)) == KEYS
    assert queue.oldest_ready() is None
    clock.advance(secs=1)
    free = add(queue, by, "free")
    assert queue.oldest_ready() == free.created_at


@pytest.mark.parametrize("rule", RULES, ids=lambda rule: next(iter(rule)))
@pytest.mark.parametrize("by", ["scope", "group"])
def test_a_shared_key_blocks_and_frees_all(queue, clock, by, rule):
    queue.set_limit("each", by=by, running=10)
    queue.set_limit("llm", **rule)
    jobs = []
    for number in range(KEYS):
        jobs.append(add(queue, by, str(number)))
        clock.advance(secs=0.001)
    (lease,) = lease_all(queue)
    assert queue.oldest_ready() is None
    queue.complete(lease)
    clock.advance(secs=60)
    assert queue.oldest_ready() == jobs[1].created_at


@pytest.mark.parametrize("delay_secs", [None, 1])
@pytest.mark.parametrize("by", ["all", "scope", "group"])
def test_a_job_starved_by_priority_is_found(queue, clock, by, delay_secs):
    acme = Scope.named("acme")
    queue.set_limit("roomy", by=by, running=1000)
    starved = queue.enqueue(acme, "embed", group="a", priority=200, delay_secs=delay_secs)
    clock.advance(secs=3600)
    queue.enqueue_many(acme, [JobSpec("embed", group="a", priority=100)] * KEYS)
    queue.lease_next(acme, worker_id="w")
    assert queue.oldest_ready() == queue.oldest_ready(acme) == (starved.not_before or starved.created_at)
