"""A limit costs only the jobs that it covers, and stays cheap and exact while an old snapshot keeps dead rows."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from telha_queue import Exact, JobSpec, Scope
from telha_queue.engines.postgres import migration, migration_script, scan_bounds
from telha_queue.errors import TooBusy
from tests.postgres.activity import wait_until_blocked
from tests.postgres.engines import ids_of
from tests.postgres.schemas import create_schema
from tests.postgres.test_limits import ACME, add, lease, open_queue
from tests.postgres.test_plans import rows_read

ENTRIES = """
SELECT sum(pg_stat_get_xact_tuples_returned(oid))::bigint FROM pg_class WHERE relnamespace = $1::text::regnamespace
"""
UPDATE_ENTRIES = ENTRIES + "AND relname ~ '^(lane_update|freed_)'"
LANE_WRITES = """
SELECT sum(n_tup_upd)::bigint FROM pg_stat_xact_user_tables WHERE schemaname = $1 AND relname IN ('lane', 'scope_head')
"""


@pytest.fixture
def queue(postgres_url):
    with open_queue(postgres_url) as queue:
        yield queue


@pytest.fixture
def old_snapshot(postgres, queue):
    with postgres.connect() as reader:
        reader.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1")
        yield


def leave_dead_updates(queue):
    """Under an old snapshot, make writers switch to `freed_slot`."""
    database = queue._engine.database
    database.write("INSERT INTO {schema}.lane_update SELECT '', '', '' FROM generate_series(1, 200)")
    for _ in range(2):
        database.write("SELECT {schema}.update_lanes_v1(0)")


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


@pytest.mark.parametrize("by", ["group", "scope"])
def test_passing_full_keys_rarely_rewrites_their_lanes(queue, old_snapshot, by):
    queue.set_limit("one", kinds="mail", by=by, running=1, ordered=True)
    backlogs = [add(queue, key * 30, scope=Scope.named(key) if by == "scope" else ACME) for key in "abcdefghijklmnop"]
    writes, leased = [], []
    for firsts in zip(*backlogs, strict=True):
        uncovered = add(queue, "a", "other")
        leased.clear()
        writes.append(rows_read(queue._engine, lambda: leased.extend(lease(queue, 20, None)), LANE_WRITES))
        assert ids_of(leased) == ids_of([*firsts, *uncovered])
        queue.complete_many(leased)
    assert sum(writes[-8:]) <= 16


def test_fair_leases_stop_rewriting_the_heads_of_full_scopes(postgres_url, old_snapshot):
    with open_queue(postgres_url, fairness="fair") as queue:
        queue.set_limit("one", by="scope", running=1)
        scopes = sorted(map(Scope.named, "abc"), key=lambda scope: scope.key)
        backlogs = [add(queue, "a" * 30, scope=scope) for scope in scopes]
        writes, leased = [], []
        for firsts in zip(*backlogs, strict=True):
            leased.clear()
            writes.append(rows_read(queue._engine, lambda: leased.extend(lease(queue, 10, None)), LANE_WRITES))
            assert ids_of(leased) == ids_of(firsts)
            queue.complete_many(leased)
        assert sum(writes[-8:]) <= 8


@pytest.mark.parametrize("rule", [{"running": 1, "ordered": True}, {"cost_rate": (1000, 60)}], ids=str)
def test_a_lease_does_not_reread_freed_slots(postgres, queue, rule):
    queue.set_limit("each", by="group", **rule)
    add(queue, "a" * 30)
    reads = []
    with postgres.connect(autocommit=False) as writer:
        writer.execute("SELECT pg_current_xact_id()")
        leave_dead_updates(queue)
        for _ in range(30):
            reads.append(rows_read(queue._engine, lambda: queue.complete(*lease(queue, 1)), UPDATE_ENTRIES))
    assert min(reads[-5:]) <= max(reads[:5])
    assert rows_in(queue, "freed_slot") == 1

    queue._engine.database.write("TRUNCATE {schema}.lane_update")  # a vacuum would depend on other tests' snapshots
    add(queue, "a")
    queue.complete(*lease(queue))
    assert rows_in(queue, "freed_slot") == 0


@pytest.mark.parametrize("leases_first", [False, True])
def test_a_slot_that_an_older_transaction_frees_is_used(queue, old_snapshot, leases_first):
    leave_dead_updates(queue)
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
    leave_dead_updates(queue)
    queue.set_limit("one", by="group", running=1, ordered=True)
    _, second = add(queue, "aa")
    queue.complete_many(lease(queue))
    queue._engine.database.write("UPDATE {schema}.freed_watermark SET server_start = 'epoch', next_xid = 1e15")
    assert ids_of(lease(queue)) == ids_of([second])
    assert rows_in(queue, "freed_slot") == 0


def test_a_fair_lease_does_not_read_earlier_turns(postgres_url, old_snapshot):
    with open_queue(postgres_url, fairness="fair") as queue:
        add(queue, "aa")
        lease(queue, 1, None)
        queue._engine.database.write("DO 'BEGIN FOR i IN 1..500 LOOP UPDATE {schema}.turn SET at = at; END LOOP; END'")
        assert rows_read(queue._engine, lambda: lease(queue, 1, None), ENTRIES + "AND relname = 'turn_pkey'") == 1


@pytest.mark.parametrize("table", ["lane_update", "freed_slot"])
def test_an_ordered_key_that_is_freed_during_a_lease_keeps_its_order(postgres, queue, old_snapshot, table):
    if table == "freed_slot":
        leave_dead_updates(queue)
    queue.set_limit("one", by="group", running=1, ordered=True)
    queue.set_limit("rate", kinds="slow", rate=(100, 60))
    _, second = add(queue, "aa")
    [running] = lease(queue)
    between = add(queue, "b", "slow")
    add(queue, "a", "crm")
    with ThreadPoolExecutor(1) as pool, postgres.connect(autocommit=False) as connection:
        connection.execute(queue._engine.database.sql("LOCK TABLE {schema}.limit_start IN SHARE MODE"))
        leased = pool.submit(lease, queue)
        wait_until_blocked(postgres)
        queue.complete(running)
        assert rows_in(queue, table) > 0
    assert ids_of(leased.result() + lease(queue)) == ids_of([*between, second])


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


@pytest.mark.matrix
def test_a_lease_that_spans_the_upgrade_is_counted(postgres, postgres_url, postgres_schema, monkeypatch):
    def refuse(*_):
        raise TooBusy("locked")

    create_schema(postgres, postgres_schema, 3)
    monkeypatch.setattr(migration, "upgrade", refuse)
    with open_queue(postgres_url) as queue, postgres.connect() as reader:
        sql = queue._engine.database.sql
        reader.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1")
        add(queue, "a" * 210)
        queue.complete_many(lease(queue, 200))
        queue.set_limit("three", running=3, rate=(100, 60))
        with ThreadPoolExecutor(1) as pool, postgres.connect(autocommit=False) as connection:
            connection.execute(sql("LOCK TABLE {schema}.limit_start IN SHARE MODE"))
            leased = pool.submit(lease, queue)
            wait_until_blocked(postgres)
            postgres.execute(sql(migration_script.transaction(3, includes_steps=False)))
        assert len(leased.result() + lease(queue)) == 3
