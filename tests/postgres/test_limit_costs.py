"""A limit costs only the jobs that it covers, and stays cheap and exact while an old snapshot keeps dead rows."""

import random
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest

from telha_queue import Exact, JobSpec, JobState, QueueConfig, Scope, connect
from telha_queue.engines.postgres import scan_bounds
from telha_queue.testing import ManualClock
from tests.compat.released_code import build_release
from tests.postgres.activity import wait_until_blocked
from tests.postgres.engines import ids_of
from tests.postgres.schemas import create_schema
from tests.postgres.test_limits import ACME, add, lease, open_queue
from tests.postgres.test_plans import rows_read

ENTRIES = """
SELECT sum(pg_stat_get_xact_tuples_returned(oid))::bigint FROM pg_class WHERE relnamespace = $1::text::regnamespace
"""
UPDATE_ENTRIES = ENTRIES + "AND relname ~ '^lane_(update|watermark)'"
LANE_ENTRIES = ENTRIES + "AND relname ~ '^(lane|scope_head|limit_total|job_in_group|job_ready)'"
LANE_WRITES = "SELECT n_tup_upd FROM pg_stat_xact_user_tables WHERE schemaname = $1 AND relname = 'lane_v2'"


@pytest.fixture
def queue(postgres_url):
    with open_queue(postgres_url) as queue:
        yield queue


@pytest.fixture
def old_snapshot(postgres, queue):
    with postgres.connect() as reader:
        reader.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1")
        yield


def run_before_the_upgrade(url, calls, **config):
    """Run statements that use `queue` in the previous release, which can work on a schema that it cannot upgrade."""
    program = f"""
from unittest.mock import Mock
from telha_queue.engines.postgres import migration
from telha_queue.errors import PermissionDenied
from tests.postgres.test_limits import ACME, JobSpec, add, lease, open_queue

migration.upgrade = Mock(side_effect=PermissionDenied("not the owner"))
with open_queue({url!r}, **{config!r}) as queue:
{calls}"""
    subprocess.run([sys.executable, "-c", program], cwd=build_release(), check=True)


def rows_in(queue, table):
    return queue._engine.database.read(f"SELECT count(*) FROM {{schema}}.{table}")[0][0]


@pytest.mark.parametrize("kinds", [None, [Exact("crm"), Exact("mail")]], ids=["any kind", "exact kinds"])
@pytest.mark.parametrize(
    "rule", [{"running": 1}, {"rate": (1, 60)}, {"running": 1, "by": "group"}, {"running": 1, "by": "scope"}], ids=str
)
def test_uncovered_jobs_do_not_wait_for_the_scheduler(postgres, queue, rule, kinds):
    def lease_beside_scheduler(n):
        with postgres.connect(autocommit=False) as connection:
            connection.execute(queue._engine.database.sql("SELECT {schema}.lock_scheduler_v1()"))
            return ids_of(lease(queue, n, None, kinds=kinds))

    queue.set_limit("crm", kinds="crm", **rule)
    assert ids_of(add(queue, "ab")) == lease_beside_scheduler(10)
    earlier, limited = add(queue, "ab"), add(queue, "aa", "crm")
    assert ids_of(earlier) == lease_beside_scheduler(2)
    assert ids_of(lease(queue)) == ids_of(limited[:1])
    assert ids_of(add(queue, "ab")) == lease_beside_scheduler(10)


@pytest.mark.parametrize("by", ["all", "scope", "group"])
def test_uncovered_jobs_do_not_overtake_one_whose_slot_was_freed(queue, by):
    queue.set_limit("crm", kinds="crm", running=1, by=by)
    _, second = add(queue, "aa", "crm")
    queue.complete_many(lease(queue))
    add(queue, "a")
    assert ids_of(lease(queue, 1)) == ids_of([second])


def test_skipping_a_locked_job_does_not_overtake_a_limited_one(postgres, queue):
    queue.set_limit("crm", kinds="crm", running=1)
    [first], limited, _ = add(queue, "a"), add(queue, "a", "crm"), add(queue, "a")
    with postgres.connect(autocommit=False) as connection:
        lock = queue._engine.database.sql("SELECT FROM {schema}.job WHERE id = %s FOR UPDATE")
        connection.execute(lock, [first.job_id.bytes])
        assert ids_of(lease(queue, 1)) == ids_of(limited)


@pytest.mark.parametrize(
    ("config", "rule"),
    [
        ({}, {"running": 100}),
        ({}, {"running": 100, "by": "group"}),
        ({}, {"rate": (1000, 60)}),
        ({}, {"cost_rate": (1000, 60)}),
        ({"fairness": "fair"}, {"running": 100}),
        ({"fairness": "fair"}, {"waiting": 1000}),
    ],
    ids=str,
)
def test_a_lease_does_not_read_what_earlier_ones_left(postgres_url, old_snapshot, monkeypatch, config, rule):
    monkeypatch.setattr(scan_bounds, "MIN_BUFFERS", 0)
    monkeypatch.setattr(scan_bounds, "ADVANCE_CLAIMS", 1)
    with open_queue(postgres_url, **config) as queue:
        queue.set_limit("most", **rule)
        add(queue, "a" * 420)
        for n in [50] * 8 + [1]:
            queue.complete_many(lease(queue, n, None))
        leased = []
        assert rows_read(queue._engine, lambda: leased.extend(lease(queue, 10, None)), ENTRIES) < 1500
        assert len(leased) == 10


@pytest.mark.parametrize(
    ("config", "rule"),
    [
        ({"fairness": "fair"}, {"running": 100}),
        ({"fairness": "fair"}, {"cost_rate": (1000, 1)}),
        ({}, {"running": 1, "by": "group", "ordered": True}),
        ({}, {"rate": (1, 1.5), "by": "scope"}),
    ],
    ids=str,
)
def test_continuous_enqueues_do_not_raise_the_cost_of_a_lease(postgres_url, old_snapshot, monkeypatch, config, rule):
    monkeypatch.setattr(scan_bounds, "MIN_BUFFERS", 0)
    clock, choose = ManualClock(), random.Random(1).choice
    with connect(postgres_url, config=QueueConfig(**config), clock=clock) as queue:
        queue.set_limit("most", **rule)
        reads, leased = [], []
        for _ in range(450):
            clock.advance(1)
            scope = Scope.named(choose("ab"))
            queue.enqueue(scope, choose(["mail", "crm"]), group=choose("xy"), priority=choose([1, 5]))
            reads.append(rows_read(queue._engine, lambda: leased.extend(lease(queue, 2, None)), LANE_ENTRIES))
            queue.complete_many(leased + lease(queue, 1, None))  # a bound advances only outside a transaction
            leased.clear()
        assert queue.counts()[JobState.COMPLETED] > 400
        ignored = 128 * len(reads[300:])  # fewer dead reads per lease do not end an epoch
        assert sum(reads[300:]) < max(1.5 * sum(reads[50:200]), ignored)
        assert not queue.fsck().found


def test_a_new_epoch_keeps_open_and_closed_lanes(queue):
    queue.set_limit("one", by="group", running=1, ordered=True)
    queue.set_limit("two", by="scope", running=2)
    _, closed, _, waiting = add(queue, "aabc")
    running = lease(queue)
    database = queue._engine.database
    database.write("SELECT true FROM {schema}.count_dead_reads_v1(10000)")
    assert database.read("SELECT {schema}.lane_epoch_v1()") == [(1,)]
    assert not queue.fsck().found
    queue.complete_many(running)
    assert ids_of(lease(queue)) == ids_of([closed, waiting])


@pytest.mark.parametrize("rule", [{"running": 1, "ordered": True}, {"cost_rate": (1000, 60)}], ids=str)
def test_a_lease_does_not_reread_freed_slots(postgres, queue, rule):
    queue.set_limit("each", by="group", **rule)
    add(queue, "a" * 30)
    reads = []
    with postgres.connect(autocommit=False) as writer:
        writer.execute("SELECT pg_current_xact_id()")
        for _ in range(30):
            reads.append(rows_read(queue._engine, lambda: queue.complete(*lease(queue, 1)), UPDATE_ENTRIES))
    assert min(reads[-5:]) <= max(reads[:5])


@pytest.mark.parametrize("leases_first", [False, True])
def test_a_slot_that_an_older_transaction_frees_is_used(queue, old_snapshot, leases_first):
    queue.set_limit("one", by="group", running=1, ordered=True)
    *_, waiting = add(queue, "aba")
    slow, quick = lease(queue)
    database = queue._engine.database

    def finish_slowly():
        database.read("SELECT pg_current_xact_id()::text")
        with ThreadPoolExecutor(1) as pool:
            pool.submit(queue.complete, quick).result()
            assert not (lease(queue) if leases_first else pool.submit(lease, queue).result())
        queue.complete(slow)

    database.transaction(finish_slowly)
    assert ids_of(lease(queue)) == ids_of([waiting])


def test_the_watermark_of_another_cluster_is_ignored(queue, old_snapshot):
    queue.set_limit("one", by="group", running=1, ordered=True)
    _, second = add(queue, "aa")
    queue.complete_many(lease(queue))
    queue._engine.database.write("UPDATE {schema}.lane_watermark SET server_start = 'epoch', next_xid = 1e15")
    assert ids_of(lease(queue)) == ids_of([second])
    assert rows_in(queue, "lane_update") == 0


def test_a_fair_lease_does_not_read_earlier_turns(postgres_url, old_snapshot):
    with open_queue(postgres_url, fairness="fair") as queue:
        add(queue, "aa")
        lease(queue, 1, None)
        queue._engine.database.write("DO 'BEGIN FOR i IN 1..500 LOOP UPDATE {schema}.turn SET at = at; END LOOP; END'")
        assert rows_read(queue._engine, lambda: lease(queue, 1, None), ENTRIES + "AND relname = 'turn_pkey'") == 1


@pytest.mark.parametrize("full", ["group", "scope"])
def test_an_ordered_key_that_is_freed_during_a_lease_keeps_its_order(postgres, queue, old_snapshot, full):
    queue.set_limit("one", by="group", running=1, ordered=True)
    queue.set_limit("rate", kinds="slow", rate=(100, 60))
    queue.set_limit("other", kinds=["mail", "crm"], by=full, running=1)
    _, second = add(queue, "aa" if full == "group" else "ca")
    [running] = lease(queue)
    between = add(queue, "b", "slow")
    add(queue, "a", "crm")
    with ThreadPoolExecutor(1) as pool, postgres.connect(autocommit=False) as connection:
        connection.execute(queue._engine.database.sql("LOCK TABLE {schema}.limit_start IN SHARE MODE"))
        leased = pool.submit(lease, queue)
        wait_until_blocked(postgres)
        queue.complete(running)
        assert rows_in(queue, "lane_update") > 0
    assert ids_of(leased.result() + lease(queue)) == ids_of([*between, second])


@pytest.mark.quick
def test_leases_from_the_front_leave_few_lanes(queue):
    queue.set_limit("one", by="group", running=1)
    add(queue, map(str, range(65)))
    assert len(lease(queue, 63)) == 63
    assert rows_in(queue, "lane") + rows_in(queue, "lane_update") == 65
    assert len(lease(queue, 1)) == 1
    assert rows_in(queue, "lane") + rows_in(queue, "lane_update") == 1


@pytest.mark.parametrize("by", ["all", "kind", "scope", "group"])
def test_a_listed_key_stays_exact(queue, old_snapshot, by):
    queue.set_limit("crm", kinds="crm", running=3, by=by)
    add(queue, "a" * 20, "crm")
    [oldest] = lease(queue, 1)
    queue.enqueue_many(ACME, [JobSpec("mail", group="a")] * 200)
    queue.complete_many(lease(queue, 200, kinds="mail"))
    for _ in range(3):
        released, completed = lease(queue)
        queue.release(released)
        queue.complete(completed)
    assert 0 < rows_in(queue, "lease_list") <= 3
    queue.cancel(ACME, oldest.job_id)  # its slot stays reserved
    assert len(lease(queue, 1)) == 1

    queue.set_limit("crm", kinds="other", running=3, by=by)
    [unlisted] = lease(queue, 1)
    queue.set_limit("crm", kinds="crm", running=3, by=by)
    assert not lease(queue)
    queue.complete(unlisted)
    assert len(lease(queue)) == 1

    queue._engine.database.write("UPDATE {schema}.lease_list SET started_at = 0")
    queue._engine.database.write("SELECT true FROM {schema}.tidy_scheduler_v1(0)")
    assert rows_in(queue, "lease_list") == 0
    assert not lease(queue)


def test_the_lanes_of_schema_3_are_adopted_with_every_priority(postgres, postgres_url, postgres_schema):
    create_schema(postgres, postgres_schema, 3)
    calls = """
    queue.set_limit("one", by="group", running=1)
    queue.enqueue_many(ACME, [JobSpec("mail", group="a", priority=n) for n in (1, 2, 4)], atomic=True)
    lease(queue, 10, None)
    queue.enqueue_many(ACME, [JobSpec("mail", group="b", priority=n) for n in (3, 5)], atomic=True)
    """
    run_before_the_upgrade(postgres_url, calls, fairness="fair")
    with open_queue(postgres_url, fairness="fair") as queue:
        by_priority = {job.priority: job for job in queue.list()}
        leased = [by_priority[1]]
        assert not queue.fsck().found
        assert queue.oldest_ready(ACME) is not None
        for expected in ([by_priority[2], by_priority[3]], [by_priority[4], by_priority[5]]):
            queue.complete_many(leased)
            leased = lease(queue, 10, None)
            assert ids_of(leased) == ids_of(expected)
            assert not queue.fsck().found


def test_a_full_group_does_not_rewrite_every_priority(queue):
    queue.set_limit("one", by="group", running=1)
    jobs = queue.enqueue_many(ACME, [JobSpec("mail", group="a", priority=n) for n in range(100)])
    leased = lease(queue)
    for _ in range(3):
        queue.complete(leased[-1])
        assert rows_read(queue._engine, lambda: leased.extend(lease(queue)), LANE_WRITES) < 10
    assert ids_of(leased) == ids_of(jobs[:4])


def test_a_lease_passes_a_locked_job_for_a_later_priority(postgres, queue):
    queue.set_limit("one", by="group", running=1)
    *_, last = queue.enqueue_many(ACME, [JobSpec("mail", group="a", priority=n) for n in range(3)])
    queue.complete_many(lease(queue))
    with postgres.connect(autocommit=False) as connection:
        connection.execute(
            queue._engine.database.sql("SELECT FROM {schema}.job WHERE get_byte(place, 0) = 1 FOR UPDATE")
        )
        assert ids_of(lease(queue)) == ids_of([last])


def test_a_budget_does_not_visit_the_kinds_of_finished_jobs(queue):
    for name, rule in ("earlier", {"running": 1, "ordered": True}), ("later", {"cost_rate": (1000, 60)}):
        queue.set_limit(name, **rule)
        for number in range(10):
            add(queue, "a", f"{name}{number}")
            queue.complete_many(lease(queue, 1))
    assert rows_in(queue, "lane") == 1
