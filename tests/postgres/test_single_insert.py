"""The statement for one new job must behave as `write_v1` does."""

from concurrent.futures import ThreadPoolExecutor
from unittest.mock import patch

import pytest

from telha_queue.engines.interface import JobGroup, NewJob
from telha_queue.engines.postgres.single_insert import INSERT_ONE, INSERTED
from telha_queue.engines.postgres.write import APPLIED
from tests.postgres.activity import wait_until_blocked
from tests.postgres.engines import NOW, OTHER_SCOPE, SCOPE, enqueue, open_engine

TABLES = ("receipt", "job", "arrival", "count_delta")


@pytest.fixture
def engine(postgres_url):
    with open_engine(postgres_url) as engine:
        yield engine


def statement_of(engine, **options):
    with patch.object(engine.database, "write", wraps=engine.database.write) as write:
        enqueue(engine, **options)
    return write.call_args.args


def take_rows(engine):
    delete = "DELETE FROM {schema}.%s t RETURNING (to_jsonb(t) - 'xid' - 'number')::text"
    return [engine.database.write(delete % table) for table in TABLES]


def test_it_writes_the_same_rows_once(engine):
    """After a migration, compare the statement with `write_v1` and raise the version in it."""
    for not_before in (None, NOW + 1):
        sql, arguments = statement_of(engine, not_before=not_before)
        take_rows(engine)
        assert [engine.database.write(sql, arguments) for _ in range(2)] == [[(INSERTED,)], [(APPLIED,)]]
        rows = take_rows(engine)
        engine.database.write("SELECT {schema}.write_v1($1, $2, $3, $4, $5, $6, $7, $8)", arguments)
        assert take_rows(engine) == rows


def test_it_sees_a_feed_that_was_enabled_while_it_waited(postgres, engine):
    for _ in range(8):  # until the plan is cached
        enqueue(engine)
    with ThreadPoolExecutor() as threads, postgres.connect(autocommit=False) as connection:
        [(start,)] = connection.execute(engine.database.sql("SELECT {schema}.keep_changes_v1(100)"))
        sent = threads.submit(statement_of, engine)
        wait_until_blocked(postgres)
    assert sent.result()[0] is INSERT_ONE
    assert [change.transition for change in engine.changes(None, start, 100).changes] == ["enqueued"]


def test_it_yields_to_a_later_schema_and_is_tried_again_after_tidying(engine):
    for _ in range(8):
        enqueue(engine)
    engine.database.write("CREATE OR REPLACE FUNCTION {schema}.schema_version() RETURNS integer RETURN 99")
    assert [statement_of(engine)[0] is INSERT_ONE for _ in range(2)] == [True, False]
    engine.tidy()
    assert statement_of(engine)[0] is INSERT_ONE


def test_new_jobs_of_several_scopes_need_no_rules(engine):
    job = NewJob("mail", b"payload", 100, None, None, None)
    with patch.object(engine, "commit_rule", side_effect=AssertionError):
        _, groups = engine.transact([], [JobGroup(SCOPE, [job] * 2), JobGroup(OTHER_SCOPE, [job])], [], NOW)
    stored = [[(job.key[:32], job.created_at - NOW) for job in group] for group in groups]
    assert stored == [[(SCOPE, 0), (SCOPE, 1)], [(OTHER_SCOPE, 2)]]
