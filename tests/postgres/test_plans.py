"""The hot statements read a bounded number of rows, whatever else is in the table."""

from itertools import product

import pytest

from telha_queue import JobSpec, Scope, connect
from telha_queue.job import JobState, position_at
from telha_queue.model.transitions import Operation
from telha_queue.search import JobFilter
from tests.polling import wait_until
from tests.postgres.engines import NOW, OTHER_SCOPE, SCOPE, enqueue, ids_of, lease, open_engine, token_of

WORK = """
SELECT sum(pg_stat_get_xact_tuples_returned(oid))::bigint FROM pg_class
WHERE relnamespace = $1::text::regnamespace AND relname LIKE 'job%'
"""
SCANS = """
SELECT sum(pg_stat_get_xact_numscans(oid))::bigint FROM pg_class WHERE relnamespace = $1::text::regnamespace
"""
OTHER_TRANSACTIONS = """
SELECT pid FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND (backend_xid IS NOT NULL OR backend_xmin IS NOT NULL)
"""
ACME = Scope.named("acme")
MAIL = (("mail", True),)


def drop_dead_entries(database):
    """Rebuild the indexes once no other transaction, such as autovacuum's, can see the dead rows."""
    wait_until(lambda: not database.read(OTHER_TRANSACTIONS))
    database.write("REINDEX SCHEMA {schema}")


def rows_read(engine, work, query=WORK):
    """Return how many rows and index entries of `job` the server reads during `work`, or with `SCANS`, its scans."""
    database = engine.database

    def measure():
        [(before,)] = database.read(query, [database.schema])
        work()
        return database.read(query, [database.schema])[0][0] - before

    return database.transaction(measure)


@pytest.mark.parametrize("statistics", ["none", "empty", "current"])
def test_a_backlog_is_not_read(postgres_url, statistics):
    selections = [(SCOPE, MAIL), (SCOPE, (("ma", False),)), (None, MAIL), (SCOPE, None), (None, None)]
    with open_engine(postgres_url) as engine:

        def run_jobs():
            for scope, kinds in selections:
                enqueue(engine, not_before=NOW + 1)
                [job] = lease(engine, 1, kinds, scope=scope, now=NOW + 1)
                engine.complete(token_of(job), False, None, NOW + 1)
            enqueue(engine, 2)
            engine.complete_many([token_of(job) for job in lease(engine, 2, MAIL)], False, True, NOW + 1)

        if statistics == "empty":
            engine.database.write("VACUUM ANALYZE {schema}.job")
        run_jobs()  # the server caches plans for the empty table
        enqueue(engine, 500, priority=0, not_before=2 * NOW)
        enqueue(engine, 500, "other", priority=0)
        enqueue(engine, 500, priority=0, scope=OTHER_SCOPE)
        enqueue(engine, 500)
        if statistics == "current":
            engine.database.write("ANALYZE {schema}.job")
        assert 0 < rows_read(engine, run_jobs) < 250


def test_reading_by_keys_does_not_keep_the_plan_for_a_small_table(postgres_url):
    keys = [str(number) for number in range(500)]
    with connect(postgres_url) as queue:

        def read_children():
            assert [job.idempotency_key for job in queue._engine.key_owners(ACME.key, keys[:48])] == keys[:4]

        queue.enqueue_many(ACME, [JobSpec("mail", idempotency_key=key) for key in keys[:4]])
        queue._engine.database.write("ANALYZE {schema}.job, {schema}.job_key")
        for _ in range(6):  # the server then keeps a generic plan
            read_children()
        queue.enqueue_many(ACME, [JobSpec("mail", idempotency_key=key) for key in keys[48:]])
        assert 0 < rows_read(queue._engine, read_children) < 50


@pytest.mark.parametrize("analyzes", [False, True])
def test_newest_first_reads_only_its_page(postgres_url, analyzes):
    with open_engine(postgres_url) as engine:
        for at, scope in enumerate((SCOPE, OTHER_SCOPE), NOW):
            enqueue(engine, 900, scope=scope)
            engine.complete_many([token_of(job) for job in lease(engine, 300, scope=scope)], False, True, at)
            engine.operate_many(lease(engine, 300, scope=scope), Operation.CANCEL, None, at + 2)
        engine.database.write(f"VACUUM (ANALYZE {analyzes}) {{schema}}.job")  # dead index entries would count as reads

        def list_pages():
            for scope, state in product((None, SCOPE), (JobState.PENDING, JobState.COMPLETED, JobState.DEAD)):
                assert len(engine.list_newest(scope, state, False, 0, position_at(2 * NOW), 5)) == 5

        assert rows_read(engine, list_pages) < 100


def test_a_paused_backlog_is_not_read(postgres_url):
    with open_engine(postgres_url) as engine:
        enqueue(engine, 2000, scope=OTHER_SCOPE)
        enqueue(engine, 2000, "other")
        engine.pause(OTHER_SCOPE, None, "operator", NOW)
        engine.pause(None, "other", "operator", NOW)
        jobs, leased = enqueue(engine) + enqueue(engine, scope=bytes(32)) + enqueue(engine), []
        assert rows_read(engine, lambda: leased.extend(lease(engine, 5, scope=None))) < 1000
        assert ids_of(leased) == ids_of(jobs)


def fill_groups(queue, groups, jobs_per_group):
    for _ in range(jobs_per_group):
        queue.enqueue_many(ACME, [JobSpec("mail", b"", group=str(group)) for group in range(groups)])


@pytest.mark.parametrize("rule", [{"running": 1, "ordered": True}, {"rate": (1, 60)}])
def test_counting_ready_jobs_does_not_seek_to_each_short_lane(postgres_url, rule):
    with connect(postgres_url) as queue:
        queue.set_limit("one", by="group", **rule)
        fill_groups(queue, 500, 2)
        assert len(queue.lease_many(ACME, 200, worker_id="w")) == 200
        counts = []
        assert rows_read(queue._engine, lambda: counts.append(queue.ready_count()), SCANS) < 50
        assert counts == [300]


def test_counting_ready_jobs_does_not_read_long_lanes(postgres_url):
    with connect(postgres_url) as queue:
        queue.set_limit("two", by="group", running=2)
        queue.enqueue_many(ACME, [JobSpec("mail", b"", group=group) for group in "abc" * 300])
        counts = []
        assert rows_read(queue._engine, lambda: counts.append(queue.ready_count())) < 20
        assert counts == [6]


def test_the_lease_after_a_bulk_action_does_not_visit_each_lane(postgres_url):
    with connect(postgres_url) as queue:
        queue.set_limit("one", by="group", running=1)
        fill_groups(queue, 1000, 2)
        leased = []
        for action, count in ("cancel", 0), ("retry", 1):
            queue.bulk(action, JobFilter(), actor="operator")
            assert rows_read(queue._engine, lambda: leased.extend(queue.lease_many(ACME, 1, worker_id="w")), SCANS) < 50
            assert len(leased) == count
        assert not queue.fsck().found


@pytest.mark.quick
@pytest.mark.parametrize("scope", [None, SCOPE], ids=["all scopes", "one scope"])
def test_listing_a_state_does_not_read_the_dead_entries_of_later_ones(postgres_url, scope):
    with open_engine(postgres_url) as engine:
        jobs = enqueue(engine, 300)
        for operation in Operation.CANCEL, Operation.RETRY:
            jobs = engine.operate_many(jobs, operation, None, NOW)
        leased, listed = lease(engine), []
        assert rows_read(engine, lambda: listed.extend(engine.list(scope, JobState.LEASED, None, 10, None))) < 10
        assert ids_of(listed) == ids_of(leased)
