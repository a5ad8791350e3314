"""`Queue.using`: writes inside the application's own transaction."""

import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import psycopg
import pytest
from psycopg.rows import dict_row

from telha_queue import JobSpec, JobState, Queue, Scope, connect, errors
from telha_queue.engines.memory import MemoryEngine
from tests.postgres.activity import wait_until_blocked

SCOPE = Scope.named("shop")
EXAMPLES = Path(__file__).parents[2] / "docs" / "examples"


@pytest.fixture
def queue(postgres_url):
    with connect(postgres_url) as opened:
        yield opened


@pytest.fixture
def connection(postgres, queue):
    with psycopg.connect(postgres.dsn, row_factory=dict_row) as opened:
        yield opened


@pytest.mark.parametrize("library", ["psycopg", "sqlalchemy", "django"])
def test_example(postgres, library):
    command = [sys.executable, EXAMPLES / f"enqueue_with_{library}.py"]
    try:
        subprocess.run(command, env=os.environ | {"DATABASE_URL": postgres.dsn}, check=True, timeout=60)
        assert postgres.execute("TABLE orders") == [("book",)]
        with connect(postgres.dsn) as queue:
            assert [job.payload for job in queue.list()] == [b"book"]
    finally:
        postgres.execute("DROP TABLE IF EXISTS orders; DROP SCHEMA IF EXISTS telha CASCADE")


def test_jobs_appear_only_on_commit(queue, connection):
    view = queue.using(connection)
    for end, count in (connection.rollback, 0), (connection.commit, 2):
        first = view.enqueue(SCOPE, "k", bytes(5000), idempotency_key="a", durability="sync")
        assert view.enqueue(SCOPE, "k", bytes(5000), idempotency_key="a").job_id == first.job_id
        view.enqueue_many(SCOPE, [JobSpec("k", depends_on=[first.job_id])], atomic=True)
        assert queue.lease_next(SCOPE, worker_id="w") is None
        end()
        assert len(queue.list()) == queue.counts()[JobState.PENDING] == count
    assert first.payload == bytes(5000)


@pytest.mark.parametrize("commits", [False, True])
def test_reset_of_attempts_follows_the_transaction(queue, connection, commits):
    queue.enqueue(SCOPE, "k")
    queue.fail(queue.lease_next(SCOPE, worker_id="w"), "error", delay_secs=0)
    lease = queue.lease_next(SCOPE, worker_id="w")
    with queue.using(connection).transaction() as tx:
        tx.extend(lease, resets_attempts=True)
    (connection.commit if commits else connection.rollback)()
    assert queue.fail(lease, "error").attempts == (1 if commits else 2)  # not computed from a stale cached row


@pytest.mark.quick
def test_completion_follows_the_transaction(queue, connection):
    first = queue.enqueue(SCOPE, "k")
    dependent = queue.enqueue(SCOPE, "k", depends_on=[first.job_id])
    lease = queue.lease_next(SCOPE, worker_id="w")
    for end, state in (connection.rollback, JobState.LEASED), (connection.commit, JobState.COMPLETED):
        with queue.using(connection).transaction() as tx:
            tx.complete(lease)
        end()
        assert queue.find(first.job_id).state == state
    with pytest.raises(errors.LeaseConflict):
        queue.complete(lease)
    queue.reap_expired()
    assert queue.lease_next(SCOPE, worker_id="w").job_id == dependent.job_id


@pytest.mark.parametrize("commits", [False, True])
def test_only_the_same_key_waits_for_the_transaction(postgres, queue, connection, commits):
    held = queue.using(connection).enqueue(SCOPE, "k", idempotency_key="a")
    queue.enqueue(SCOPE, "k", idempotency_key="b")
    with ThreadPoolExecutor() as threads:
        rival = threads.submit(queue.enqueue, SCOPE, "k", idempotency_key="a")
        wait_until_blocked(postgres)
        (connection.commit if commits else connection.rollback)()
    assert (rival.result().job_id == held.job_id) == commits
    assert len(queue.list()) == 2


def test_failed_call_leaves_the_transaction_usable(postgres, queue, connection):
    kept = queue.using(connection).enqueue(SCOPE, "k")
    with postgres.connect() as other, other.transaction(force_rollback=True):
        queue.using(other).enqueue(SCOPE, "k", idempotency_key="a")
        connection.execute("SET LOCAL lock_timeout = 1")
        with pytest.raises(errors.TooBusy, match="holds a lock"):
            queue.using(connection).enqueue(SCOPE, "k", idempotency_key="a")
    connection.commit()
    assert queue.list() == [kept]


def test_sqlalchemy_connection_commits_a_job_without_other_statements(postgres, queue):
    import sqlalchemy

    engine = sqlalchemy.create_engine(postgres.dsn.replace(":", "+psycopg:", 1), poolclass=sqlalchemy.NullPool)
    with engine.connect() as connection:
        job = queue.using(connection).enqueue(SCOPE, "k")
        connection.commit()
    assert queue.list() == [job]


def test_misuse_is_explained(postgres, queue, connection):
    def assert_rejected(source, match, error_type=errors.InvalidArgument):
        with pytest.raises(error_type, match=match):
            queue.using(source).enqueue(SCOPE, "k")

    assert_rejected(postgres.dsn, "not builtins.str", errors.InvalidType)
    with postgres.connect() as other:
        assert_rejected(other, "autocommit")
        with other.pipeline():
            assert_rejected(other, "pipeline")
    assert_rejected(other, "closed")
    with psycopg.connect(postgres.url(database="template1")) as other:
        assert_rejected(other, "'template1', but the queue is in 'postgres'")
    connection.isolation_level = psycopg.IsolationLevel.SERIALIZABLE
    assert_rejected(connection, "not SERIALIZABLE")
    with pytest.raises(psycopg.DataError):
        connection.execute("SELECT 1 / 0")
    assert_rejected(connection, "roll it back", errors.StorageError)
    with pytest.raises(errors.UnsupportedByEngine, match="use the queue"):
        queue.using(connection).lease_next(SCOPE, worker_id="w")
    with Queue(MemoryEngine()) as embedded, pytest.raises(errors.UnsupportedByEngine, match="postgresql://"):
        embedded.using(connection)
    assert queue.list() == []
