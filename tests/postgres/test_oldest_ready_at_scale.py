"""`oldest_ready` reads a bounded number of rows for each key that no lease has yet found full."""

import pytest

from telha_queue import JobSpec, Scope, connect
from telha_queue.testing import ManualClock
from tests.postgres.engines import NOW
from tests.postgres.test_budgets import ALL_ROWS
from tests.postgres.test_plans import ACME, drop_dead_entries, rows_read

KEYS = 300


def assert_linear_reads(queue):
    def check():
        assert queue.oldest_ready() is None

    drop_dead_entries(queue.database)
    assert 0 < rows_read(queue._engine, check, ALL_ROWS) / KEYS < 100


@pytest.mark.parametrize("delay_secs", [None, 1])
@pytest.mark.parametrize("wider", [None, "scope", "all"])
@pytest.mark.parametrize("rule", [{"cost_rate": (10, 600)}, {"running": 1}], ids=["budget", "running"])
def test_many_full_groups(postgres_url, rule, wider, delay_secs):
    clock = ManualClock(NOW)
    with connect(postgres_url, clock=clock) as queue:
        queue.set_limit("each", by="group", **rule)
        if wider:
            queue.set_limit("roomy", by=wider, cost_rate=(10**6, 600))
        queue.enqueue_many(ACME, [JobSpec("a", group=str(n), cost=6) for n in range(KEYS)])
        assert len(queue.lease_many(None, KEYS, worker_id="w")) == KEYS
        queue.enqueue_many(ACME, [JobSpec("a", group=str(n), cost=6, delay_secs=delay_secs) for n in range(KEYS)])
        clock.advance(secs=2)
        assert_linear_reads(queue)


def test_many_full_scopes(postgres_url):
    with connect(postgres_url, clock=ManualClock(NOW)) as queue:
        queue.set_limit("each", by="scope", cost_rate=(10, 600))
        for n in [*range(KEYS)] * 2:
            queue.enqueue(Scope.named(str(n)), "a", cost=6)
        assert len(queue.lease_many(None, KEYS, worker_id="w")) == KEYS
        assert_linear_reads(queue)
