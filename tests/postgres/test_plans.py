"""The hot statements read a bounded number of rows, whatever else is in the table."""

from itertools import product

import pytest

from telha_queue.engines.postgres.scan_bounds import HEAD, LIFETIME_US, SAMPLE_JOBS, SAMPLE_US, ScanBounds
from telha_queue.job import JobState, position_at
from telha_queue.model.transitions import Operation
from tests.postgres.engines import NOW, OTHER_SCOPE, SCOPE, enqueue, ids_of, lease, open_engine, token_of

WORK = """
SELECT sum(pg_stat_get_xact_tuples_returned(oid))::bigint FROM pg_class
WHERE relnamespace = $1::text::regnamespace AND relname LIKE 'job%'
"""
MAIL = (("mail", True),)


def rows_read(engine, work):
    """Return how many rows and index entries of `job` the server reads during `work`."""
    database = engine.database

    def measure():
        [(before,)] = database.read(WORK, [database.schema])
        work()
        return database.read(WORK, [database.schema])[0][0] - before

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


@pytest.mark.parametrize("analyzes", [False, True])
@pytest.mark.matrix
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


@pytest.mark.matrix
def test_a_paused_backlog_is_not_read(postgres_url):
    with open_engine(postgres_url) as engine:
        enqueue(engine, 2000, scope=OTHER_SCOPE)
        enqueue(engine, 2000, "other")
        engine.pause(OTHER_SCOPE, None, "operator", NOW)
        engine.pause(None, "other", "operator", NOW)
        jobs, leased = enqueue(engine) + enqueue(engine, scope=bytes(32)) + enqueue(engine), []
        assert rows_read(engine, lambda: leased.extend(lease(engine, 5, scope=None))) < 1000
        assert ids_of(leased) == ids_of(jobs)


@pytest.mark.matrix
def test_leases_skip_dead_entries_under_an_old_snapshot(postgres, postgres_url):
    with open_engine(postgres_url) as engine, open_engine(postgres_url) as other, postgres.connect() as reader:
        enqueue(engine, 2 * SAMPLE_JOBS + 10)
        reader.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1")
        assert engine._bounds._read_horizon()
        engine._bounds._read_horizon = lambda: 1  # autovacuum may briefly hold an even older snapshot
        lease(engine, SAMPLE_JOBS)
        lease(engine, SAMPLE_JOBS)
        now = NOW + SAMPLE_US
        assert rows_read(engine, lambda: lease(engine, now=now)) > 2 * SAMPLE_JOBS
        assert rows_read(engine, lambda: lease(engine, now=now)) < 20

        own = enqueue(engine, priority=3)
        assert ids_of(lease(engine, now=now)) == ids_of(own)
        delayed = enqueue(other, priority=2, not_before=now)
        assert ids_of(lease(engine, now=now)) == ids_of(delayed)
        now += LIFETIME_US
        after_expiry = enqueue(other, priority=1)
        assert ids_of(lease(engine, now=now)) == ids_of(after_expiry)
        assert len(lease(engine, 20, now=now)) == 8
        enqueue(engine)
        assert rows_read(engine, lambda: lease(engine, 20, now=now)) < 20
        only_job = enqueue(other, priority=0)
        assert ids_of(lease(engine, now=now)) == ids_of(only_job)


def test_bounds_apply_only_while_the_horizon_stands_still():
    bounds, is_bounded = ScanBounds(iter([1, 2, 2, 2, 3]).__next__), []
    for now in range(NOW, NOW + 6 * SAMPLE_US, SAMPLE_US):
        is_bounded.append(bounds.get(None, now) != HEAD)
        bounds.advance(None, SAMPLE_JOBS, b"place", now)
    assert is_bounded == [False, False, False, False, True, False]
