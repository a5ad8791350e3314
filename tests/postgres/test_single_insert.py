"""The statement for one new job must behave as `write_v1` does."""

from concurrent.futures import ThreadPoolExecutor
from unittest.mock import patch

import pytest

from telha_queue import JobSpec, Scope, connect
from telha_queue.engines.interface import JobGroup, NewJob
from telha_queue.engines.postgres.write import APPLIED, APPLIED_UNDER_LIMITS
from tests.postgres.activity import wait_until_blocked
from tests.postgres.engines import NOW, OTHER_SCOPE, SCOPE, enqueue, open_engine

TABLES = ("receipt", "job", "arrival", "count_delta", "blob")


@pytest.fixture
def engine(postgres_url):
    with open_engine(postgres_url) as engine:
        yield engine


def needs_write_v1(engine):
    with patch.object(engine, "_statement_of", wraps=engine._statement_of) as statement_of:
        enqueue(engine)
    return statement_of.called


def take_rows(engine):
    delete = "DELETE FROM {schema}.%s t RETURNING (to_jsonb(t) - 'xid' - 'number')::text"
    return [engine.database.write(delete % table) for table in TABLES]


def test_it_writes_the_same_rows_once(postgres_url):
    """After a migration, compare the statement with `write_v1` and raise the version in it."""
    cases = {}, {"delay_secs": 5, "max_attempts": 9}, {"payload": bytes(9000)}, {"group": "eu", "expires_secs": 9}
    with connect(postgres_url) as queue:
        engine = queue._engine
        for options in cases:
            with patch.object(engine, "_note_inserted", wraps=engine._note_inserted) as note_inserted:
                queue.enqueue(Scope.SYSTEM, "mail", **options)
            assert engine._tries_insert_one
            statement = engine._statement_of(note_inserted.call_args.args[0].as_write())
            engine.database.write(*statement)  # finds the receipt
            rows = take_rows(engine)
            engine.database.write(*statement)
            assert take_rows(engine) == rows


def test_it_sees_a_feed_that_was_enabled_while_it_waited(postgres, engine):
    for _ in range(8):  # until the plan is cached
        enqueue(engine)
    with ThreadPoolExecutor() as threads, postgres.connect(autocommit=False) as connection:
        [(start,)] = connection.execute(engine.database.sql("SELECT {schema}.keep_changes_v1(100)"))
        sent = threads.submit(needs_write_v1, engine)
        wait_until_blocked(postgres)
    assert sent.result()
    assert [change.transition for change in engine.changes(None, start, 100).changes] == ["enqueued"]


def test_it_yields_to_a_later_schema_and_is_tried_again_after_tidying(engine):
    for _ in range(8):
        enqueue(engine)
    engine.database.write("CREATE OR REPLACE FUNCTION {schema}.schema_version() RETURNS integer RETURN 99")
    assert needs_write_v1(engine)
    engine.database.write("CREATE OR REPLACE FUNCTION {schema}.schema_version() RETURNS integer RETURN 6")
    assert needs_write_v1(engine)
    engine.tidy()
    assert not needs_write_v1(engine)


def test_limit_slows_only_the_writes_of_its_kinds(postgres_url):
    with connect(postgres_url) as queue:
        engine = queue._engine
        queue.set_limit("api", kinds="api", running=1)
        with patch.object(engine, "_announce", wraps=engine._announce) as announce:
            for kinds in ["mail", "mail"], ["mail", "api"]:
                queue.enqueue_many(Scope.SYSTEM, [JobSpec(kind) for kind in kinds])
        assert [call.args[1] for call in announce.call_args_list] == [APPLIED, APPLIED_UNDER_LIMITS]
        for kind, is_single in ("mail", True), ("api", False):
            queue.enqueue(Scope.SYSTEM, kind)
            assert engine._tries_insert_one == is_single
        assert not queue.fsck().findings


def test_new_jobs_of_several_scopes_need_no_rules(engine):
    job = NewJob("mail", b"payload", 100, None, None, None)
    with patch.object(engine, "commit_rule", side_effect=AssertionError):
        _, groups = engine.transact([], [JobGroup(SCOPE, [job] * 2), JobGroup(OTHER_SCOPE, [job])], [], NOW)
    stored = [[(job.key[:32], job.created_at - NOW) for job in group] for group in groups]
    assert stored == [[(SCOPE, 0), (SCOPE, 1)], [(OTHER_SCOPE, 2)]]


@pytest.mark.quick
def test_a_transaction_of_one_new_job_uses_the_statement(engine):
    group = JobGroup(SCOPE, [NewJob("mail", b"payload", 100, None, None, None)])
    with patch.object(engine, "_commit", side_effect=AssertionError):
        changed, [[job]] = engine.transact([], [group], [], NOW)
    assert (changed, job.payload, len(take_rows(engine)[1])) == ([], b"payload", 1)
