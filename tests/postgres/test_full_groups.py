"""Leases pass many full groups a set at a time, and do not hold jobs meanwhile."""

import re
from concurrent.futures import ThreadPoolExecutor
from unittest.mock import patch

import pytest

from telha_queue import JobSpec, Queue, QueueConfig, connect
from telha_queue.engines.memory.engine import MemoryEngine
from telha_queue.engines.postgres import migration_script
from telha_queue.engines.postgres.clock import DatabaseClock
from telha_queue.testing import ManualClock
from tests.postgres.engines import ids_of
from tests.postgres.test_batches import leases
from tests.postgres.test_lane_epochs import observations
from tests.postgres.test_limit_costs import LANE_WRITES
from tests.postgres.test_limits import ACME, add, lease, open_queue
from tests.postgres.test_plans import rows_read

GROUPS = [str(number) for number in range(300)]
SINGLE_CHECKS = "SELECT coalesce(pg_stat_get_xact_function_calls(($1 || '.check_limits_v1')::regproc), 0)"


def set_constants(postgres, queue, **values):
    """Define the SQL functions again, with other initial values for some of their variables."""
    functions = migration_script.functions()
    for name, value in values.items():
        functions, count = re.subn(rf"(?m)^(    {name} (CONSTANT )?\w+ :=) .*;", rf"\1 {value};", functions)
        assert count == 1
    postgres.execute(queue._engine.database.sql(functions))


def fill_groups(queue, cause):
    """Start one job of each group, and leave it in a state that blocks the others."""
    queue.set_limit("one", by="group", **{"rate": (1, 60)} if cause == "rate" else {"running": 1, "ordered": True})
    add(queue, GROUPS * 2)
    running = lease(queue, len(GROUPS))
    assert len(running) == len(GROUPS)
    for job in running:
        if cause == "reserved slot":
            queue.cancel(ACME, job.job_id)
        elif cause == "holder":
            queue.release(job, delay_secs=60)


@pytest.mark.parametrize("cause", ["running", "rate", "reserved slot", "holder"])
def test_full_groups_are_closed_a_set_at_a_time(postgres_url, cause):
    with open_queue(postgres_url) as queue:
        fill_groups(queue, cause)
        free, leased = add(queue, ["free"]), []

        def lease_and_track():
            queue._engine.database.write("SET LOCAL track_functions = pl")
            leased.extend(lease(queue))

        assert 0 < rows_read(queue._engine, lease_and_track, SINGLE_CHECKS) < 50
        assert ids_of(leased) == ids_of(free)
        assert not queue.fsck().found


def test_a_change_does_not_rewrite_the_lanes_that_stay_full(postgres_url):
    with open_queue(postgres_url) as queue:
        fill_groups(queue, "running")
        assert not lease(queue)
        queue.set_limit("one", by="group", running=1)
        queue.set_limit_override("one", scope=ACME, group="7", running=2)
        leased = []
        assert rows_read(queue._engine, lambda: leased.extend(lease(queue)), LANE_WRITES) < 10
        assert [job.group for job in leased] == ["7"]


@pytest.mark.parametrize("seed", range(4))
@pytest.mark.parametrize("workload", [leases, observations])
def test_sets_of_any_size_match_the_memory_engine(postgres, postgres_url, workload, seed):
    config = QueueConfig(fairness="fair") if seed % 2 else QueueConfig()
    clock = ManualClock()
    with Queue(MemoryEngine(config), config, clock) as reference:
        expected = list(workload(reference, clock, 100 + seed))
    clock = ManualClock()
    with connect(postgres_url, config=config, clock=clock) as queue:
        set_constants(postgres, queue, v_next_page_at=1, v_min_checked=1 if seed % 3 else 256)
        assert list(workload(queue, clock, 100 + seed)) == expected
        assert not queue.fsck().found


def test_a_call_that_holds_jobs_stops_searching(postgres_url, monkeypatch):
    monkeypatch.setenv("PGOPTIONS", "-c telha.search_time=-1s")  # each claim ends after one correction
    with open_queue(postgres_url) as queue:
        fill_groups(queue, "running")
        first, last = queue.enqueue_many(ACME, [JobSpec("mail", priority=0), JobSpec("mail", group="free")])
        with patch.object(queue._engine, "_send", wraps=queue._engine._send) as send:
            assert ids_of(lease(queue)) == ids_of([first])
            assert send.call_count <= 2
            assert ids_of(lease(queue)) == ids_of([last])
            assert send.call_count > 100


@pytest.mark.parametrize(("claim_secs", "jobs"), [(0, 300), (400, 256)])
def test_a_large_call_ends_when_half_of_the_ttl_has_passed(postgres_url, monkeypatch, claim_secs, jobs):
    with connect(postgres_url) as queue:
        queue.set_limit("wide", running=1000)
        add(queue, GROUPS)
        now_us = queue._engine.database.clock()
        with patch.object(queue._engine, "_send", wraps=queue._engine._send) as send:
            monkeypatch.setattr(DatabaseClock, "__call__", lambda _: now_us + send.call_count * claim_secs * 10**6)
            assert len(lease(queue, 1000, lease_ttl_secs=1000)) == jobs


@pytest.mark.quick
def test_a_call_that_holds_jobs_does_not_wait_long_for_the_scheduler(postgres, postgres_url):
    with connect(postgres_url) as queue, ThreadPoolExecutor(1) as pool, postgres.connect(autocommit=False) as holder:
        queue.set_limit("wide", running=1000)
        add(queue, GROUPS)

        def take_lock(*_):
            holder.execute(queue._engine.database.sql("SELECT {schema}.lock_scheduler_v1()"))
            return False

        with patch.object(queue._engine, "_is_half_over", take_lock):
            assert len(pool.submit(lease, queue, 1000, lease_ttl_secs=1).result(10)) == 128


def test_a_large_call_applies_all_lane_updates_before_it_holds_jobs(postgres, postgres_url):
    with open_queue(postgres_url) as queue:
        add(queue, sorted(GROUPS[:150] * 2))
        queue.set_limit("one", by="group", running=1)
        set_constants(postgres, queue, v_batch=20)
        assert len(lease(queue, 1000)) == 150
