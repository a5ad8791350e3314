"""Limits and fairness across connections, and the number of rows that a lease under them reads."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from telha_queue import JobSpec, QueueConfig, Scope, connect
from telha_queue.errors import BacklogFull
from tests.postgres.activity import wait_until_blocked
from tests.postgres.engines import NOW
from tests.postgres.test_plans import drop_dead_entries

ACME = Scope.named("acme")
ROWS_READ = """
SELECT sum(pg_stat_get_xact_tuples_returned(oid))::bigint FROM pg_class
WHERE relnamespace = $1::text::regnamespace AND relname ~ '^(job|lane|scope_head|limit_start)'
"""


def open_queue(url, now=NOW, **config):
    return connect(url, clock=lambda: now, config=QueueConfig(**config))


@pytest.fixture
def queue(postgres_url):
    with open_queue(postgres_url) as queue:
        yield queue


def add(queue, groups, kind="mail", scope=ACME):
    return queue.enqueue_many(scope, [JobSpec(kind, b"x", group=group) for group in groups], atomic=True)


def lease(queue, n=10, scope=ACME, **options):
    return queue.lease_many(scope, n, worker_id="w", **options)


def groups_of(jobs):
    return [job.group for job in jobs]


def race(postgres, queue, first, second):
    """Start `second` before `first` commits, require that it waits, and return its result."""
    with ThreadPoolExecutor(1) as pool:

        def work():
            first()
            future = pool.submit(second)
            wait_until_blocked(postgres)
            return future

        return queue._engine.database.transaction(work).result()


@pytest.mark.quick
@pytest.mark.parametrize("rule", [{"running": 1}, {"rate": (1, 60)}])
def test_a_lease_counts_a_concurrent_one(postgres, queue, rule):
    queue.set_limit("one", by="group", **rule)
    add(queue, "aab")
    assert groups_of(race(postgres, queue, lambda: lease(queue, 1), lambda: lease(queue))) == ["b"]


def test_an_enqueue_counts_a_concurrent_one(postgres, queue):
    queue.set_limit("one", by="group", waiting=1)
    with pytest.raises(BacklogFull):
        race(postgres, queue, lambda: add(queue, "a"), lambda: add(queue, "a"))


def test_a_new_limit_finds_a_job_whose_write_was_running(postgres, queue):
    race(postgres, queue, lambda: add(queue, "aa"), lambda: queue.set_limit("one", running=1))
    assert groups_of(lease(queue)) == ["a"]


def test_a_full_backlog_leaves_the_application_transaction_usable(postgres, queue):
    queue.set_limit("one", by="group", running=1, waiting=1)
    with postgres.connect(autocommit=False) as connection:
        add(queue.using(connection), "a")
        with pytest.raises(BacklogFull):
            add(queue.using(connection), "a")
        add(queue, "b")
        assert groups_of(lease(queue)) == ["b"]
    assert groups_of(lease(queue)) == ["a"]


def test_a_locked_job_holds_back_only_its_ordered_key(postgres, queue):
    queue.set_limit("order", by="group", running=1, ordered=True)
    first, *_ = add(queue, "aab") + add(queue, "a", "other")
    with postgres.connect(autocommit=False) as connection:
        lock = queue._engine.database.sql("SELECT FROM {schema}.job WHERE id = %s FOR UPDATE")
        connection.execute(lock, [first.job_id.bytes])
        assert groups_of(lease(queue)) == ["b"]
    assert [job.job_id for job in lease(queue)] == [first.job_id]


def test_jobs_that_arrive_during_a_lease_stay_in_order(postgres, queue):
    queue.set_limit("order", by="group", running=1, ordered=True)
    queue.set_limit("rate", rate=(100, 1))
    _, cancelled = add(queue, "ba")
    queue.cancel(ACME, cancelled.job_id)  # leaves an empty lane for the lease to visit
    with ThreadPoolExecutor(1) as pool, postgres.connect(autocommit=False) as connection:
        connection.execute(queue._engine.database.sql("LOCK TABLE {schema}.limit_start IN SHARE MODE"))
        leased = pool.submit(lease, queue)
        wait_until_blocked(postgres)
        add(queue, "a", "other")
        add(queue, "a")
    assert groups_of(leased.result()) == ["b"]
    assert [job.kind for job in lease(queue)] == ["other"]


def test_kinds_without_limits_do_not_wait_for_the_scheduler(postgres, queue):
    queue.set_limit("one", kinds="sync:", running=1)
    add(queue, ["a", None, "b"])
    with postgres.connect(autocommit=False) as connection:
        connection.execute(queue._engine.database.sql("SELECT {schema}.lock_scheduler_v1()"))
        assert groups_of(lease(queue, kinds="mail")) == ["a", None, "b"]


def test_processes_share_the_turn(postgres_url):
    low, high = sorted([ACME, Scope.named("other")], key=lambda scope: scope.key)
    with open_queue(postgres_url, fairness="fair") as one, open_queue(postgres_url, fairness="fair") as two:
        add(one, "hhh", scope=high)
        add(one, "llll", scope=low)
        one.set_weight(low, 2)
        assert "".join(lease(each, 1, None)[0].group for each in [one, two] * 3) == "llhllh"


def test_starts_may_arrive_out_of_time_order(postgres_url, queue):
    queue.set_limit("rate", rate=(3, 10))
    jobs = add(queue, "abcde")
    with open_queue(postgres_url, NOW + 2_000_000) as ahead:
        assert len(lease(ahead, 2) + lease(queue)) == 3
    with open_queue(postgres_url, NOW + 11_000_000) as later:
        assert groups_of(lease(later)) == ["d"]
        assert [reason.until for reason in later.why_waiting(jobs[-1])] == [NOW + 12_000_000]


def test_a_large_batch_continues_within_its_byte_limit(queue):
    queue.set_limit("many", running=300)
    jobs = add(queue, "a" * 310)
    batches = lease(queue, 500, max_bytes=128), lease(queue, 500)
    assert [len(batch) for batch in batches] == [128, 172]
    assert [job.job_id for batch in batches for job in batch] == [job.job_id for job in jobs[:300]]


def test_a_lease_continues_through_any_number_of_empty_lanes(queue):
    queue.set_limit("one", by="group", running=1)
    queue._engine.database.write(
        "INSERT INTO {schema}.lane_update_v2 SELECT $1, 'mail', int4send(n), int8send(n) || $2::bytea "
        "FROM generate_series(1, 50000) n",
        (ACME.key, bytes(17)),
    )
    add(queue, "a")
    assert groups_of(lease(queue)) == ["a"]


@pytest.mark.parametrize("statistics", ["none", "empty", "current"])
def test_saturated_keys_are_not_read(queue, statistics):
    database = queue._engine.database
    names = "job", "lane_v2", "lane_update_v2", "scope_head_v2", "limit_start"
    tables = ", ".join(f"{{schema}}.{name}" for name in names)

    def run_jobs():
        [(before,)] = database.read(ROWS_READ, [database.schema])
        for scope in (ACME, None):
            add(queue, ["free", None])
            jobs = lease(queue, scope=scope)
            assert groups_of(jobs) == ["free", None]
            queue.complete_many(jobs)
        return database.read(ROWS_READ, [database.schema])[0][0] - before

    if statistics == "empty":
        database.write(f"VACUUM ANALYZE {tables}")
    queue.set_limit("one", by="group", running=1, ordered=True, rate=(100, 60), waiting=5000)
    run_jobs()  # the server caches plans for the empty tables
    add(queue, ["busy"] * 1000)
    add(queue, [str(number // 2) for number in range(1000)])
    assert len(lease(queue, 1000)) == 501
    drop_dead_entries(database)
    if statistics == "current":
        database.write(f"ANALYZE {tables}")
    assert 0 < database.transaction(run_jobs) < 450


@pytest.mark.parametrize(
    "damage",
    [
        "DELETE FROM {schema}.lane_v2",
        "DELETE FROM {schema}.scope_head_v2",
        "INSERT INTO {schema}.lane_epoch VALUES (1, 7, 0)",
        "UPDATE {schema}.lane_v2 SET place = set_byte(place, 0, 0)",
    ],
    ids=["lanes", "heads", "epoch", "priority"],
)
def test_fsck_restores_a_lost_lane(queue, damage):
    queue.set_limit("one", by="group", running=1)
    add(queue, "ab")
    assert not queue.fsck().found
    lease(queue, 1)
    queue._engine.database.write("SELECT {schema}.update_lanes_v1(0)")
    queue._engine.database.write(damage)
    assert queue.fsck(repair=True).repaired == {"limit_wrong": 1}
    assert not queue.fsck().found
    assert groups_of(lease(queue)) == ["b"]
