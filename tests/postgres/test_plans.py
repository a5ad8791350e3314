"""The hot statements read a bounded number of rows, whatever else is in the table."""

from itertools import product

import pytest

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
