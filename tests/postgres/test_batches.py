"""A scheduled claim decides its jobs together, in the usual order, and holds up no outcome."""

import random
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from unittest.mock import patch

import pytest

from telha_queue import JobSpec, JobState, Queue, QueueConfig, Scope, connect
from telha_queue._internal.skip_locked import skipping_locked
from telha_queue.engines.memory.engine import MemoryEngine
from telha_queue.engines.postgres import base
from telha_queue.engines.postgres.database import MIN_STATEMENT_SECS
from telha_queue.engines.rules import settings
from telha_queue.testing import ManualClock
from tests.postgres.activity import wait_until_blocked
from tests.postgres.engines import ids_of
from tests.postgres.test_limits import add, lease, open_queue

SCOPES = [Scope.named(name) for name in "abcde"]
KINDS = ["crm", "mail"]
ORDERED = {"by": "group", "running": 1, "ordered": True}
RULES = [
    ORDERED,
    {"by": "group", "running": 2},
    {"by": "scope", "running": 6},
    {"by": "scope", "rate": (8, 5)},
    {"by": "kind", "running": 14},
    {"by": "all", "running": 25, "rate": (40, 5)},
]
GRANTS = "SELECT pg_stat_get_xact_function_calls('{schema}.grant_v1'::regproc)"


def leases(queue, clock, seed):
    """Run a random workload with deep backlogs and wide limits, and yield the payloads of each lease."""
    choose, held = random.Random(seed).choice, []
    queue.set_limit("tenant", by="scope", running=50, rate=(100, 5), kinds=choose([None, "mail", "other"]))
    for name in range(choose([0, 1, 1, 2])):
        queue.set_limit(f"limit{name}", kinds=choose([None, None, "mail"]), **choose(RULES))
    for step in range(100):
        clock.advance(choose([0.001, 0.001, 1]))
        scope = choose(SCOPES)
        match choose(["enqueue", "lease"] * 6 + ["complete"] * 3 + ["retry", "cancel", "weigh", "pause", "override"]):
            case "enqueue":
                groups, priority = [None, *"ghijklmnop"], choose([1, 5, 5, 5, 5])
                names = [f"{step}.{number}".encode() for number in range(choose([2, 20]))]
                specs = [JobSpec(choose(KINDS), name, group=choose(groups), priority=priority) for name in names]
                queue.enqueue_many(scope, specs)
            case "lease":
                options = {"kinds": choose([None, None, "mail"]), "max_bytes": choose([20, 1000, 1000])}
                jobs = lease(queue, choose([2, 5, 16]), choose([None, None, scope]), lease_ttl_secs=3000, **options)
                held += jobs
                yield step, [job.payload for job in jobs]
            case "complete" if held:
                queue.complete_many(held)
                held.clear()
            case "retry" if held:
                queue.release(held.pop(), delay_secs=choose([0, 2]))
            case "cancel" if held:
                job = held.pop()
                queue.cancel(job.scope, job.job_id)
            case "weigh":
                queue.set_weight(scope, choose([1, 2, 3, 7]))
            case "pause":
                queue.pause(scope, choose([None, *KINDS]), duration_secs=2)
            case "override":
                queue.set_limit_override("tenant", scope=scope, **choose([{"running": 3}, {"rate": (4, 2)}]))


@pytest.mark.parametrize("seed", range(12))
def test_batches_match_the_memory_engine(postgres_url, seed):
    config = QueueConfig(fairness="fair") if seed % 3 else QueueConfig()
    clock = ManualClock()
    with Queue(MemoryEngine(config), config, clock) as reference:
        expected = list(leases(reference, clock, seed))
    clock = ManualClock()
    with connect(postgres_url, config=config, clock=clock) as queue:
        assert list(leases(queue, clock, seed)) == expected
        assert not queue.fsck().found


@pytest.mark.parametrize("config", [{}, {"fairness": "fair"}], ids=str)
@pytest.mark.parametrize("rule", [{"by": "scope", "running": 100}, {"rate": (100, 60)}, ORDERED], ids=str)
def test_a_cycle_is_one_statement_with_one_batch(postgres_url, monkeypatch, config, rule):
    monkeypatch.setattr(settings, "REFRESH_SECS", 1000)
    with open_queue(postgres_url, **config) as queue:
        queue.set_limit("wide", **rule)
        for scope in SCOPES:
            add(queue, "ghijklmnop", scope=scope)
        database = queue._engine.database

        def lease_and_count():
            database.write("SET LOCAL track_functions = pl")
            return lease(queue, 16, None), database.read(GRANTS)

        jobs, grants = database.transaction(lease_and_count)
        assert (len(jobs), grants) == (16, [(1,)])
        jobs = refill(queue, jobs)
        with patch.object(database, "run", wraps=database.run) as run:
            assert len(refill(queue, jobs)) == 16
        assert run.call_count == 1


def test_a_group_that_is_freed_during_a_fair_claim_keeps_its_order(postgres, postgres_url, monkeypatch):
    monkeypatch.setattr(settings, "REFRESH_SECS", 1000)
    with open_queue(postgres_url, fairness="fair") as queue:
        queue.set_limit("one", by="group", running=1)
        _, a2, _, c1, _, d1 = add(queue, "aabcad")
        a1, _ = lease(queue, 2, None)  # closes the lane of group a, and moves the head past it
        with ThreadPoolExecutor(1) as pool, postgres.connect(autocommit=False) as connection:
            connection.execute(queue._engine.database.sql("LOCK {schema}.weight"))  # read after the lanes are updated
            leased = pool.submit(lease, queue, 3, None)
            wait_until_blocked(postgres)
            queue.complete(a1)
        assert ids_of(leased.result() + lease(queue, 3, None)) == ids_of([c1, d1, a2])


def refill(queue, jobs):
    return queue.finish_many(jobs, n=len(jobs), scope=None, worker_id="w")[1]


@contextmanager
def busy_scheduler(postgres, queue):
    with postgres.connect(autocommit=False) as connection:
        connection.execute(queue._engine.database.sql("SELECT {schema}.lock_scheduler_v1()"))
        yield


def test_outcomes_commit_before_their_lease_waits_for_the_scheduler(postgres, postgres_url):
    with open_queue(postgres_url, fairness="fair") as queue:
        jobs = add(queue, "abcd")
        running = lease(queue, 2, None)
        with ThreadPoolExecutor(1) as pool, busy_scheduler(postgres, queue):
            leased = pool.submit(refill, queue, running)
            wait_until_blocked(postgres)
            assert queue.counts()[JobState.COMPLETED] == 2
        assert ids_of(leased.result()) == ids_of(jobs[2:])


@pytest.mark.parametrize("tidy_writes", [base.TIDY_WRITES, 1])
def test_a_workers_writer_returns_while_the_scheduler_is_busy(postgres, postgres_url, monkeypatch, tidy_writes):
    monkeypatch.setattr(base, "TIDY_WRITES", tidy_writes)
    with open_queue(postgres_url) as queue:
        queue.set_limit("wide", running=10)
        add(queue, "abcd")
        running = lease(queue, 2)
        with ThreadPoolExecutor(1) as pool, busy_scheduler(postgres, queue):
            for job in running:
                assert not pool.submit(skipping_locked, refill, queue, [job]).result(MIN_STATEMENT_SECS)
            assert queue.counts()[JobState.COMPLETED] == 2
