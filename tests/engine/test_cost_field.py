"""A job's cost: every way to enqueue stores it, and it survives every transition."""

from __future__ import annotations

import pytest

from telha_queue import Unique
from telha_queue._internal._codec import decode_record
from telha_queue.errors import InvalidArgument, InvalidType
from telha_queue.job import JobSpec
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
COSTS = [0, 1, 1200, 1, 10**12]
OPTIONS = {
    "plain": lambda n: {},
    "group": lambda n: {"group": "g"},
    "idempotent": lambda n: {"idempotency_key": str(n)},
    "headers": lambda n: {"headers": {"a": "b"}},
    "unique": lambda n: {"unique": Unique(str(n))},
}
"""Each of these takes another path through validation, a codec or an engine."""


def test_every_way_to_enqueue_stores_the_cost(queue):
    numbers = iter(range(1000))
    for name, options in OPTIONS.items():

        def specs(options=options):
            return [JobSpec("embed", cost=cost, **options(next(numbers))) for cost in COSTS]

        scope = Scope.named(name)
        queue.enqueue(scope, "first")
        queue.complete(queue.lease_next(scope, worker_id="w"), then=specs())
        returned = [queue.enqueue(scope, **spec._asdict()) for spec in specs()]
        returned += queue.enqueue_many(scope, specs())
        with queue.transaction() as tx:
            for spec in specs():
                tx.enqueue(scope, **spec._asdict())
            tx.enqueue_many(scope, specs())
        assert [job.cost for job in returned + tx.jobs] == COSTS * 4, name
        assert [job.cost for job in queue.lease_many(scope, 100, worker_id="w")] == COSTS * 5, name


def test_default_cost_takes_no_space(queue):
    jobs = [queue.enqueue(ACME, "embed", **options) for options in ({}, {"cost": 1}, {"cost": 1, "delay_secs": 5})]
    assert [(job.cost, decode_record(job.value).cost) for job in jobs] == [(1, None)] * 3


def test_cost_survives_transitions(queue):
    job = queue.enqueue(ACME, "embed", cost=1200)
    failed = queue.fail(queue.lease_next(ACME, worker_id="w"), "it broke", retryable=False)
    retried = queue.retry(ACME, job.job_id)
    done = queue.complete(queue.lease_next(ACME, worker_id="w"), result=b"r")
    assert [record.cost for record in (failed, retried, done, queue.get(ACME, job.job_id))] == [1200] * 4


def test_cost_survives_reopening(queue, reopen):
    job = queue.enqueue(ACME, "embed", cost=1200)
    assert reopen(queue).get(ACME, job.job_id).cost == 1200


def test_coalescing_replaces_the_cost_and_a_duplicate_does_not(queue):
    job = queue.enqueue(ACME, "embed", cost=7, unique=Unique("k"), idempotency_key="i")
    assert queue.enqueue(ACME, "embed", cost=8, unique=Unique("k")).cost == 7
    assert queue.enqueue(ACME, "embed", cost=8, idempotency_key="i").cost == 7
    for cost in COSTS:
        assert queue.enqueue(ACME, "embed", cost=cost, unique=Unique("k", on_conflict="coalesce")).cost == cost
        assert queue.get(ACME, job.job_id).cost == cost


@pytest.mark.parametrize(
    ("cost", "error"),
    [
        *[(cost, InvalidArgument) for cost in (-1, 10**12 + 1, 2**64)],
        *[(cost, InvalidType) for cost in (1.0, True, "1", None)],
    ],
)
def test_invalid_cost_is_rejected(queue, assert_rejected, cost, error):
    with assert_rejected(queue, error) as caught:
        queue.enqueue(ACME, "embed", cost=cost)
    assert str(caught.value).startswith("cost must be")
    valid, invalid = queue.enqueue_many(ACME, [JobSpec("embed", cost=2), JobSpec("embed", cost=cost)], atomic=False)
    assert (valid.cost, type(invalid)) == (2, error)
