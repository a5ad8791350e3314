"""No scan bound hides a job after an upgrade or a crash."""

import os
import signal

import pytest

from telha_queue.engines.postgres import migration_steps, scan_bounds
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.engine import PostgresEngine
from telha_queue.engines.postgres.migration_script import transaction
from tests.postgres.engines import SCOPE, enqueue, ids_of, lease, open_engine
from tests.postgres.schemas import create_schema
from tests.postgres.servers import FAST_SETTINGS, PgBouncer, Server
from tests.postgres.test_scan_bounds import find_bound

WAL_WRITER = "SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter'"


@pytest.fixture(autouse=True)
def bound_every_head(monkeypatch):
    monkeypatch.setattr(scan_bounds, "MIN_BUFFERS", 0)


def has_bound_after_polls(engine):
    for _ in range(3 * scan_bounds.ADVANCE_CLAIMS + 1):
        lease(engine, 0)
    return engine._claim_bounds._scans[SCOPE, None].bound is not None


@pytest.mark.parametrize("first_write", ["before", "during", "after"])
def test_transaction_that_spans_the_upgrade(postgres, postgres_url, postgres_schema, monkeypatch, first_write):
    monkeypatch.setattr(migration_steps, "finish_in_background", lambda address: None)
    create_schema(postgres, postgres_schema, 2)
    old = PostgresEngine(Database(postgres_url, checks_clock=False, checks_schema=False))

    def write_if(moment):
        jobs = enqueue(old) if moment == first_write else []
        if jobs and moment == "after":  # as if it had already entered the previous function
            old.database.write("DELETE FROM {schema}.arrival")
        return jobs

    def span_upgrade():
        jobs = write_if("before")
        with postgres.connect() as upgrader:
            upgrader.execute(old.database.sql(transaction(2, includes_steps=False)).removesuffix("COMMIT;\n"))
            jobs += write_if("during")
            upgrader.execute("COMMIT")
        with open_engine(postgres_url) as engine:
            assert not has_bound_after_polls(engine)
            jobs += write_if("after")
            assert not has_bound_after_polls(engine)
        return jobs

    try:
        jobs = old.database.transaction(span_upgrade)
    finally:
        old.close()
    with open_engine(postgres_url) as engine, postgres.connect() as later:
        later.execute("BEGIN; SELECT pg_current_xact_id()")
        assert has_bound_after_polls(engine)
        assert ids_of(lease(engine)) == ids_of(jobs)


def test_lease_that_a_crash_undoes_behind_a_pooler():
    settings = FAST_SETTINGS | {"autovacuum": "off", "bgwriter_lru_maxpages": "0"}
    with Server(settings) as server, PgBouncer(server) as pooler, open_engine(pooler.dsn) as engine:
        jobs = enqueue(engine)
        [(wal_writer,)] = server.execute(WAL_WRITER)
        os.kill(wal_writer, signal.SIGSTOP)  # so that the asynchronous commit stays in memory
        try:
            engine.database.transaction(
                lambda: (engine.database.write("SET LOCAL synchronous_commit = off"), lease(engine))
            )
            find_bound(engine)
        finally:
            os.kill(wal_writer, signal.SIGKILL)  # the postmaster survives, and with it the server's start time
        server.wait_until(lambda: server.execute(WAL_WRITER) not in ([], [(wal_writer,)]))
        assert server.execute("SELECT ready FROM telha.job") == [(True,)]
        assert ids_of(lease(engine)) == ids_of(jobs)
