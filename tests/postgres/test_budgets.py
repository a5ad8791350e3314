"""Budgets across connections, the rows that they read and keep, and their repair."""

import asyncio
from concurrent.futures import ThreadPoolExecutor

import pytest

from telha_queue import Exact, JobSpec, QueueConfig, Scope, Unique, connect, connect_async
from telha_queue.testing import ManualClock
from tests.postgres.activity import wait_until_blocked
from tests.postgres.engines import NOW
from tests.postgres.test_limits import ACME, lease, race
from tests.postgres.test_plans import drop_dead_entries, rows_read

ALL_ROWS = """
SELECT sum(pg_stat_get_xact_tuples_returned(oid))::bigint FROM pg_class
WHERE relnamespace = $1::text::regnamespace AND relname ~ '^(job|lane|scope_head|limit_|key_setting|parked)'
"""
COALESCE = Unique("key", on_conflict="coalesce")


@pytest.fixture
def clock():
    return ManualClock(NOW)


@pytest.fixture
def queue(postgres, clock):
    with postgres.reused_schema() as schema, connect(postgres.url(schema=schema), clock=clock) as queue:
        yield queue
        assert not queue.fsck().findings


def add(queue, *costs, kind="embed", scope=ACME, **options):
    return queue.enqueue_many(scope, [JobSpec(kind, cost=cost, **options) for cost in costs], atomic=True)


def costs_of(jobs):
    return [job.cost for job in jobs]


def count(queue, table):
    return queue.database.read(f"SELECT count(*) FROM {{schema}}.{table}")[0][0]


def lock(queue, connection, job):
    connection.execute(queue.database.sql("SELECT FROM {schema}.job WHERE id = %s FOR UPDATE"), [job.job_id.bytes])


def test_a_lease_counts_a_concurrent_one(postgres, queue):
    queue.set_limit("llm", by="scope", cost_rate=(100, 60))
    add(queue, 60, 40, 1)
    assert costs_of(race(postgres, queue, lambda: lease(queue, 1), lambda: lease(queue))) == [40]


def test_a_lease_counts_a_concurrent_report(postgres, queue):
    queue.set_limit("llm", by="scope", cost_rate=(100, 60))
    add(queue, 10, 10, 10)
    [first] = lease(queue, 1)
    assert costs_of(race(postgres, queue, lambda: queue.report_cost(first, 90), lambda: lease(queue))) == [10]


def test_a_job_whose_cost_changes_during_a_lease_is_not_leased_at_the_old_one(postgres, queue):
    queue.set_limit("llm", by="scope", cost_rate=(100, 60))
    add(queue, 50)
    lease(queue)
    add(queue, 10, unique=COALESCE)
    with ThreadPoolExecutor(1) as pool, postgres.connect(autocommit=False) as connection:
        connection.execute(queue.database.sql("LOCK TABLE {schema}.limit_total"))  # read after the job's cost
        leased = pool.submit(lease, queue)
        wait_until_blocked(postgres)
        add(queue, 70, unique=COALESCE)
    assert leased.result() == lease(queue) == []


def test_a_window_that_grows_during_a_lease_counts_the_earlier_costs(postgres, queue, clock):
    queue.set_limit("llm", by="kind", rate=(100, 10), cost_rate=(100, 10))
    queue.set_limit_override("llm", kind="embed", cost_rate=(100, 10))
    add(queue, 50)
    lease(queue)
    clock.advance(secs=11)
    add(queue, 10, 10)
    with ThreadPoolExecutor(1) as pool, postgres.connect(autocommit=False) as connection:
        connection.execute(queue.database.sql("LOCK TABLE {schema}.limit_start IN SHARE MODE"))  # written for each job
        leased = pool.submit(lease, queue)
        wait_until_blocked(postgres)
        queue.set_limit_override("llm", kind="embed", cost_rate=(100, 60))
    assert costs_of(leased.result()) == [10, 10]
    add(queue, 30, 1)
    assert costs_of(lease(queue)) == [30]


def test_concurrent_clients_fill_a_budget_exactly(postgres, queue, clock):
    queue.set_limit("all", by="all", cost_rate=(1000, 60))
    queue.set_limit("each", by="group", cost_rate=(300, 60))
    queue.enqueue_many(ACME, [JobSpec("embed", cost=10, group=group) for group in "aaabbcd" * 100])

    def work(_):
        with connect(postgres.url(schema=queue.database.schema), clock=clock) as client:
            groups = []
            while jobs := lease(client, 3):
                groups += [client.report_cost(job, 10).group for job in jobs]
                client.complete_many(jobs)
            return groups

    for _ in range(2):
        with ThreadPoolExecutor(4) as pool:
            groups = [group for each in pool.map(work, range(4)) for group in each]
        assert (len(groups), max(map(groups.count, "abcd"))) == (100, 30)
        clock.advance(secs=61)


def test_locked_jobs_close_no_lane(postgres, queue):
    queue.set_limit("llm", by="scope", cost_rate=(100, 60))
    add(queue, 50)
    lease(queue)
    oversized, cheap, _ = add(queue, 101, 10, 60)
    with postgres.connect(autocommit=False) as connection:
        lock(queue, connection, oversized)
        lock(queue, connection, cheap)
        assert lease(queue) == []
    assert costs_of(lease(queue)) == [10]


def test_an_override_waits_for_a_locked_oversized_job_without_stopping_leases(postgres, queue):
    queue.set_limit("llm", by="scope", cost_rate=(100, 60))
    [oversized] = add(queue, 101)
    assert lease(queue) == []
    add(queue, 5)
    with ThreadPoolExecutor(1) as pool, postgres.connect(autocommit=False) as connection:
        lock(queue, connection, oversized)
        raised = pool.submit(queue.set_limit_override, "llm", scope=ACME, cost_rate=(200, 60))
        wait_until_blocked(postgres)
        assert costs_of(lease(queue)) == [5]
    raised.result()
    assert costs_of(lease(queue)) == [101]


def test_a_cost_commits_with_the_application_transaction(postgres, queue):
    queue.set_limit("llm", by="scope", cost_rate=(100, 60))
    with postgres.connect(autocommit=False) as connection:
        add(queue.using(connection), 99)
        connection.rollback()
        add(queue.using(connection), 60)
        add(queue.using(connection), 30, 60, unique=COALESCE)
    assert count(queue, "job_cost") == 2
    assert costs_of(lease(queue)) == [60]


def test_an_async_waiter_gets_a_job_when_a_cost_is_lowered(postgres_url):
    async def main():
        async with connect_async(postgres_url) as queue:
            await queue.set_limit("llm", by="scope", cost_rate=(100, 3600))
            await add(queue, 90, 90)
            [first] = await lease(queue)
            waiter = asyncio.create_task(lease(queue, wait_secs=20))
            await queue.report_cost(first, 10)
            return await waiter

    assert costs_of(asyncio.run(main())) == [90]


@pytest.mark.parametrize("statistics", ["none", "empty", "current"])
@pytest.mark.parametrize("by", ["group", "scope", "all"])
def test_windows_overrides_and_oversized_jobs_are_not_read(postgres_url, clock, by, statistics):
    def run_jobs():
        for scope in (ACME, None):
            add(queue, 2, kind="embed:small", group="g", priority=0)
            add(queue, 3, group="g", priority=1)
            jobs = lease(queue, scope=scope, kinds=Exact("embed")) + lease(queue, scope=scope)
            assert costs_of(jobs) == [3, 2]
            queue.complete_many([queue.report_cost(job, 1) for job in jobs])

    with connect(postgres_url, clock=clock) as queue:
        if statistics == "empty":
            queue.database.write("VACUUM ANALYZE")
        queue.set_limit("llm", kinds="embed", by=by, cost_rate=(10_000, 60))
        run_jobs()  # the server caches plans for the empty tables
        for cost in (2, 10_001, 10_001):
            add(queue, *[cost] * 1000, group="g")
        add(queue, *[10_001] * 1000, group="g", kind="embed:large", priority=0)
        queue.complete_many(lease(queue, 1000, kinds=Exact("embed")))
        queue.database.write(
            "INSERT INTO {schema}.key_setting (name, key, per, cost_count, cost_us) "
            "SELECT 'llm', sha256(int4send(n)), $1, 1, 1 FROM generate_series(1, 1000) n",
            (by,),
        )
        assert lease(queue) == []
        drop_dead_entries(queue.database)
        if statistics == "current":
            queue.database.write("ANALYZE")
        assert 0 < rows_read(queue._engine, run_jobs, ALL_ROWS) < 600
        assert queue.limit_usage("llm")[0].oversized == 3000


@pytest.mark.parametrize("by", ["group", "scope"])
@pytest.mark.parametrize("is_kept", [False, True])
def test_saturated_keys_are_not_visited(queue, by, is_kept):
    queue.set_limit("llm", by=by, cost_rate=(100, 60))
    keys = [{"scope": Scope.named(str(n)) if by == "scope" else ACME, "group": str(n)} for n in range(150)]
    for key in keys:
        add(queue, 30, **key)
        add(queue, 60, kind="index" if is_kept else "embed", **key)
        add(queue, 30, **key)
    assert len(lease(queue, 1000, None, kinds="embed")) == (150 if is_kept else 300)
    add(queue, 7, group="free")
    drop_dead_entries(queue.database)
    leased = []
    assert rows_read(queue._engine, lambda: leased.extend(lease(queue, 5, None, kinds="embed")), ALL_ROWS) < 100
    assert costs_of(leased) == [7]
    assert queue.next_due(None, "embed", queue.ready_ticket(None)) == NOW + 60_000_000


def test_room_is_kept_for_a_job_behind_a_paused_backlog(queue):
    queue.set_limit("llm", by="all", cost_rate=(100, 60))
    paused, other = Scope.named("paused"), Scope.named("other")
    queue.pause(paused)
    add(queue, *[1] * 300, kind="index", scope=paused)
    add(queue, 80, kind="index", scope=other)
    add(queue, 20, 1)
    assert costs_of(lease(queue)) == [20]


def test_oldest_ready_finds_a_free_lane_behind_blocked_ones(queue):
    queue.set_limit("llm", by="group", cost_rate=(100, 60))
    queue.enqueue_many(ACME, [JobSpec("embed", cost=60, group=str(group)) for group in range(50)] * 2)
    assert len(lease(queue, 50)) == 50
    assert queue.oldest_ready() is None
    [free] = add(queue, 60, group="free")
    assert queue.oldest_ready() == queue.oldest_ready(ACME) == free.created_at


def test_rows_are_deleted_once_they_have_no_effect(queue, clock):
    tables = "limit_spend", "limit_total", "limit_start", "key_setting", "pause", "pause_end", "job_cost", "parked_job"
    queue.set_limit("llm", by="group", cost_rate=(100, 60), rate=(10, 60))
    queue.set_limit_override("llm", scope=ACME, group="slow", cost_rate=(100, 600), rate=(10, 600))
    jobs = add(queue, 101, 5, group="slow") + add(queue, 5, group="fast")
    queue.complete_many(lease(queue))
    queue.cool_down("llm", 30, scope=ACME, group="fast")
    queue.pause(ACME, duration_secs=30)
    for secs, rows in (0, [2, 2, 2, 2, 1, 1]), (71, [1, 1, 1, 1, 0, 0]), (540, [0, 0, 0, 1, 0, 0]):
        clock.advance(secs=secs)
        queue.reap_expired()
        assert [count(queue, table) for table in tables] == [*rows, 3, 1]
        assert not queue.fsck().findings
    queue.cancel(ACME, jobs[0].job_id)
    queue.purge(ACME, [job.job_id for job in jobs])
    assert count(queue, "job_cost") == count(queue, "parked_job") == 0


@pytest.mark.parametrize(
    "damage",
    [
        "DELETE FROM {schema}.job_cost WHERE cost = 70",
        "INSERT INTO {schema}.job_cost VALUES ('gone', 5)",
        "UPDATE {schema}.limit_total SET total = 0",
        "DELETE FROM {schema}.limit_total",
        "INSERT INTO {schema}.limit_total VALUES ('gone', '', 0, 0)",
        "INSERT INTO {schema}.limit_budget VALUES ('gone', NULL, 'all', '{}', 1, 1)",
        "INSERT INTO {schema}.key_setting VALUES ('llm', 'embed', 'kind', 1)",
    ],
)
def test_fsck_repairs_the_rows_of_budgets(queue, damage):
    queue.set_limit("llm", by="all", cost_rate=(100, 60))
    add(queue, 101, 60, 70)
    lease(queue)
    queue.database.write(damage)
    assert queue.fsck(repair=True).repaired == {"limit_wrong": 1}
    assert lease(queue) == []


def test_fsck_releases_a_job_that_is_no_longer_oversized(queue):
    queue.set_limit("llm", by="all", cost_rate=(100, 60))
    add(queue, 101)
    lease(queue)
    queue.database.write("UPDATE {schema}.limit_budget SET cost_count = 101")
    assert queue.fsck(repair=True).repaired == {"limit_wrong": 1}
    assert costs_of(lease(queue)) == [101]


def test_fair_lease_takes_no_later_job_of_a_refused_group(postgres_url, clock):
    with connect(postgres_url, config=QueueConfig(fairness="fair"), clock=clock) as queue:
        queue.set_limit("tokens", by="group", cost_rate=(10, 60))
        for group, cost in ("a", 5), ("a", 8), ("b", 1), ("a", 2):
            add(queue, cost, group=group)
        assert [costs_of(lease(queue, 1, None)) for _ in range(3)] == [[5], [1], []]


@pytest.mark.quick
def test_the_priorities_of_one_group_do_not_hide_when_another_fits(postgres_url, clock):
    with connect(postgres_url, clock=clock) as queue:
        queue.set_limit("one", by="group", running=1)
        queue.set_limit("tokens", cost_rate=(10, 60))
        add(queue, 10, group="full")
        lease(queue, 1)
        queue.enqueue_many(ACME, [JobSpec("llm", group="full", priority=n) for n in range(20)])
        queue.enqueue(ACME, "llm", group="other")
        database = queue._engine.database
        database.write("SELECT {schema}.update_lanes_v1(0)")
        opening = database.read("SELECT {schema}.next_opening_v1(NULL, '{a,z}', $1)", (clock(),))
        assert opening == [(clock() + 60_000_000,)]
