"""Leases follow the same rules as on the memory engine if the lanes move to a new epoch after each of them."""

import random

import pytest

from telha_queue import JobSpec, Queue, QueueConfig, Scope, connect
from telha_queue.engines.memory.engine import MemoryEngine
from telha_queue.testing import ManualClock

MOVE_AFTER_EVERY_LEASE = """
CREATE OR REPLACE FUNCTION {schema}.count_dead_reads_v1(p_reads bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    v_epoch CONSTANT bigint := {schema}.lane_epoch_v1();
BEGIN
    ASSERT {schema}.move_lanes_v1(v_epoch, 20000);
    DELETE FROM {schema}.lane_epoch;
    INSERT INTO {schema}.lane_epoch VALUES (v_epoch + 1, v_epoch + 1, 0);
END $$"""
SCOPES = [Scope.named("a"), Scope.named("b")]
KINDS = ["crm", "mail", "sync"]
RULES = [{"running": 2}, {"running": 1, "ordered": True}, {"rate": (3, 10)}, {"cost_rate": (10, 10)}]


def set_random_limit(queue, choose, name):
    by = choose(["group", "group", "group", "scope", "kind", "all"])
    queue.set_limit(name, by=by, kinds=choose([None, None, None, "mail"]), **choose(RULES))


def random_job(choose, name):
    return JobSpec(
        choose(KINDS),
        name.encode(),
        group=choose(["g", "g", "h", None]),
        cost=choose([1, 1, 1, 2, 2, 8, 11]),
        priority=choose([0, 100, 100, 101, 255]),
        delay_secs=choose([None, None, None, 3]),
    )


def observations(queue, clock, seed):
    """Run a random workload, and yield the ready count and the payloads of each lease."""
    choose, held = random.Random(seed).choice, []
    for name in "first", "second":
        set_random_limit(queue, choose, name)
    for step in range(100):
        clock.advance(choose([0.001, 0.001, 0.001, 1.5]))
        match choose(["enqueue"] * 5 + ["lease"] * 9 + ["complete"] * 6 + ["retry"] * 3 + ["pause", "limit"]):
            case "enqueue":
                queue.enqueue_many(choose(SCOPES), [random_job(choose, f"{step}.{n}") for n in range(choose([1, 6]))])
            case "lease":
                scope, kinds = choose([None, None, *SCOPES]), choose([None, None, None, "mail"])
                ready = queue.ready_count(scope, kinds)
                jobs = queue.lease_many(scope, choose([1, 1, 4]), kinds, worker_id="w", lease_ttl_secs=3000)
                held += jobs
                yield step, ready, [job.payload for job in jobs]
            case "complete" if held:
                queue.complete(held.pop(choose([0, -1])))
            case "retry" if held:
                queue.release(held.pop(choose([0, -1])), delay_secs=choose([0, 2]))
            case "pause":
                queue.pause(choose(SCOPES), choose([None, *KINDS]), duration_secs=4)
            case "limit":
                set_random_limit(queue, choose, "first")


@pytest.mark.parametrize("seed", range(6))
def test_random_leases_match_the_memory_engine(postgres, postgres_url, seed):
    config = QueueConfig(fairness="fair") if seed % 2 else QueueConfig()
    clock = ManualClock()
    with Queue(MemoryEngine(config), config, clock) as reference:
        expected = list(observations(reference, clock, seed))
    clock = ManualClock()
    with connect(postgres_url, config=config, clock=clock) as queue:
        database = queue._engine.database
        postgres.execute(database.sql(MOVE_AFTER_EVERY_LEASE))
        assert list(observations(queue, clock, seed)) == expected
        assert database.read("SELECT {schema}.lane_epoch_v1() > 0") == [(True,)]
        assert not queue.fsck().found
