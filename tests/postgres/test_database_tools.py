"""What backups, restores, logical replication and test-cleaning tools do to a queue."""

import subprocess
from functools import partial

import pytest

from telha_queue import JobState, Scope, connect, errors
from telha_queue.postgres import migrate
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.postgres.programs import bin_directory
from tests.postgres.schemas import create_schema
from tests.postgres.servers import FAST_SETTINGS, Server

SCOPE = Scope.named("shop")


def tool(name, *arguments, **options):
    return subprocess.run([bin_directory() / name, *arguments], stdout=subprocess.PIPE, check=True, **options).stdout


def tables(server, schema):
    rows = server.execute("SELECT tablename FROM pg_tables WHERE schemaname = %s ORDER BY 1", [schema])
    return [f"{schema}.{name}" for (name,) in rows]


def has_same_rows(publisher, subscriber):
    queries = [f"SELECT t::text FROM {name} t ORDER BY 1" for name in tables(publisher, "telha")]
    with publisher.connect() as source, subscriber.connect() as copy:
        return all(source.execute(query).fetchall() == copy.execute(query).fetchall() for query in queries)


def fill(queue):
    """Leave a running job, a job that its limit holds back, a dependent and a token. Returns a feed cursor."""
    queue.set_limit("one", kinds="sync", by="scope", running=1, rate=(100, 60))
    cursor = queue.keep_changes()
    first = queue.enqueue(SCOPE, "sync", b"x" * 100_000, idempotency_key="first")
    queue.enqueue(SCOPE, "sync")
    queue.enqueue(SCOPE, "report", depends_on=[first.job_id])
    assert queue.lease_next(SCOPE, worker_id="w", lease_ttl_secs=600).job_id == first.job_id
    assert queue.lease_next(SCOPE, worker_id="w") is None
    Tokens(queue).create("reader", [SCOPE], [Permission.READ])
    return cursor


def drain(queue, cursor):
    """Check and finish what `fill` left."""
    assert queue.lease_next(SCOPE, worker_id="w") is None
    [first] = queue.list(state=JobState.LEASED)
    assert queue.enqueue(SCOPE, "sync", b"x" * 100_000, idempotency_key="first").job_id == first.job_id
    queue.complete(first)
    jobs = queue.lease_many(SCOPE, 5, worker_id="w")
    assert sorted(queue.complete(job).kind for job in jobs) == ["report", "sync"]
    states = [change.state for change in queue.changes(cursor).changes if change.job_id == first.job_id]
    assert states == [JobState.PENDING, JobState.LEASED, JobState.COMPLETED]
    assert len(Tokens(queue).read_all()) == 1
    queue.reap_expired()
    assert not queue.fsck().findings


@pytest.fixture
def cursor(postgres_url):
    with connect(postgres_url) as queue:
        return fill(queue)


@pytest.fixture(scope="module")
def other_server():
    with Server() as server:
        yield server


@pytest.fixture
def target(other_server, postgres, postgres_schema):
    """Another cluster, whose transaction ids are lower."""
    postgres.execute("DO $$ BEGIN FOR i IN 1..5000 LOOP PERFORM pg_current_xact_id(); COMMIT; END LOOP; END $$")
    yield other_server
    other_server.execute(f"DROP SCHEMA IF EXISTS {postgres_schema} CASCADE")


@pytest.fixture
def restore(postgres, postgres_schema, cursor, target, tmp_path):
    """restore(*options): run pg_restore on the target with a dump of the filled queue."""
    tool("pg_dump", "-Fc", "-f", tmp_path / "dump", "-n", postgres_schema, postgres.dsn)
    return lambda *options: tool("pg_restore", "--exit-on-error", "-d", target.dsn, *options, tmp_path / "dump")


@pytest.mark.quick
def test_every_table_has_a_replica_identity(postgres, postgres_url, postgres_schema):
    migrate(postgres_url)
    query = """SELECT relname FROM pg_class c WHERE relnamespace = %s::regnamespace AND relkind = 'r'
        AND relreplident <> 'f' AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indisprimary)"""
    assert postgres.execute(query, [postgres_schema]) == []


@pytest.mark.parametrize("method", ["truncate", "delete", "delete-as-replica", "drop"])
def test_emptied_queue_works_in_a_running_process(postgres, postgres_url, postgres_schema, method):
    with connect(postgres_url) as queue:
        drain(queue, fill(queue))
        queue.enqueue(SCOPE, "k")
        job, names = queue.lease_next(SCOPE, worker_id="w"), tables(postgres, postgres_schema)
        if method == "truncate":
            postgres.execute(f"TRUNCATE {', '.join(names)} RESTART IDENTITY")
        elif method == "drop":
            postgres.execute(f"DROP SCHEMA {postgres_schema} CASCADE")
            with pytest.raises(errors.StorageError, match="schema was dropped"):
                queue.enqueue(SCOPE, "k")
            migrate(postgres_url)
        else:
            role = "origin" if method == "delete" else "replica"
            postgres.execute(f"SET session_replication_role = {role};" + "".join(f"DELETE FROM {n};" for n in names))
        with pytest.raises(errors.JobNotFound):
            queue.complete(job)
        drain(queue, fill(queue))
    assert postgres.execute(f"SELECT max(telha_version) FROM {postgres_schema}.migration") == [(2,)]


@pytest.mark.parametrize("version", [1, 2])
def test_emptied_earlier_schema_is_upgraded(postgres, postgres_url, postgres_schema, version):
    create_schema(postgres, postgres_schema, version)
    postgres.execute(f"TRUNCATE {', '.join(tables(postgres, postgres_schema))}")
    with connect(postgres_url, create=False) as queue:
        drain(queue, fill(queue))


def test_dropped_tables_are_reported(postgres, postgres_url, postgres_schema):
    migrate(postgres_url)
    postgres.execute(f"DROP TABLE {', '.join(tables(postgres, postgres_schema))} CASCADE")
    with pytest.raises(errors.ConfigError, match="DROP SCHEMA"):
        connect(postgres_url)


@pytest.mark.parametrize("method", ["plain", "parallel", "schema-then-data", "migrate-then-data", "clean"])
def test_restored_queue_works(postgres, postgres_schema, cursor, target, restore, method):
    url = target.url(schema=postgres_schema)
    if method == "plain":
        tool("psql", "-Xv", "ON_ERROR_STOP=1", target.dsn, input=tool("pg_dump", "-n", postgres_schema, postgres.dsn))
    elif method == "parallel":
        restore("--jobs=3")
    elif method == "schema-then-data":
        restore("--schema-only")
        restore("--data-only")
    else:
        migrate(url)
        restore("--clean" if method == "clean" else "--data-only")
    with connect(url, create=False) as queue:
        drain(queue, cursor)


def test_data_is_restored_into_a_queue_that_once_had_limits(postgres_schema, cursor, target, restore):
    url = target.url(schema=postgres_schema)
    with connect(url) as queue:
        queue.set_limit("earlier", running=1)
        target.execute(f"SELECT {postgres_schema}.count_dead_reads_v1(10000)")  # starts a new epoch
        queue.remove_limit("earlier")
    restore("--data-only")
    with connect(url, create=False) as queue:
        assert not queue.fsck().findings
        drain(queue, cursor)


def test_schema_only_restore_is_an_empty_queue(postgres_schema, target, restore):
    restore("--schema-only")
    with connect(target.url(schema=postgres_schema), create=False) as queue:
        drain(queue, fill(queue))


def test_unfinished_restore_is_rejected(postgres_schema, cursor, target, restore):
    url = target.url(schema=postgres_schema)
    for section in "pre-data", "data":
        restore("--section", section)
        with pytest.raises(errors.StorageError, match="wait for its restore"):
            connect(url)
    restore("--section", "post-data")
    with connect(url) as queue:
        drain(queue, cursor)


def test_renamed_schema_is_rejected_but_a_renamed_dump_works(postgres, postgres_schema, cursor):
    text = tool("pg_dump", "-n", postgres_schema, postgres.dsn)
    with postgres.schema() as renamed, postgres.schema() as restored:
        postgres.execute(f"ALTER SCHEMA {postgres_schema} RENAME TO {renamed}")
        with pytest.raises(errors.ConfigError, match=f"was created as {postgres_schema}.*rename it back"):
            connect(postgres.url(schema=renamed))
        text = text.replace(postgres_schema.encode(), restored.encode())
        tool("psql", "-Xv", "ON_ERROR_STOP=1", postgres.dsn, input=text)
        with connect(postgres.url(schema=restored), create=False) as queue:
            drain(queue, cursor)


def test_database_created_from_a_template_has_its_own_queue(other_server):
    other_server.execute("CREATE DATABASE original")
    with connect(other_server.url(database="original")) as queue:
        cursor = fill(queue)
    other_server.execute("CREATE DATABASE clone TEMPLATE original")
    for database in "clone", "original":
        with connect(other_server.url(database=database), create=False) as queue:
            drain(queue, cursor)


@pytest.mark.parametrize("subscriber_schema", ["migrate", "pg_dump"])
def test_logical_subscriber_follows_and_takes_over(subscriber_schema):
    with Server({**FAST_SETTINGS, "wal_level": "logical"}) as publisher, Server() as subscriber:
        has_caught_up = partial(has_same_rows, publisher, subscriber)
        with connect(publisher.dsn) as queue:
            publisher.execute("CREATE PUBLICATION everything FOR ALL TABLES")
            if subscriber_schema == "migrate":
                migrate(subscriber.dsn)
            else:
                tool("psql", "-X", subscriber.dsn, input=tool("pg_dump", "-s", "-n", "telha", publisher.dsn))
            subscriber.execute(f"CREATE SUBSCRIPTION copy CONNECTION '{publisher.dsn}' PUBLICATION everything")
            subscriber.wait_until(has_caught_up)
            drain(queue, fill(queue))
            subscriber.wait_until(has_caught_up)
            publisher.execute(f"TRUNCATE {', '.join(tables(publisher, 'telha'))} RESTART IDENTITY")
            cursor = fill(queue)
        subscriber.wait_until(has_caught_up)
        subscriber.execute("DROP SUBSCRIPTION copy")
        with connect(subscriber.dsn, create=False) as queue:
            drain(queue, cursor)


def test_subscriber_that_is_upgraded_first_keeps_following():
    with Server({**FAST_SETTINGS, "wal_level": "logical"}) as publisher, Server() as subscriber:
        create_schema(publisher, "telha", 2)
        migrate(subscriber.dsn)
        publisher.execute("CREATE PUBLICATION everything FOR ALL TABLES")
        subscriber.execute(f"CREATE SUBSCRIPTION copy CONNECTION '{publisher.dsn}' PUBLICATION everything")
        with connect(publisher.dsn) as queue:
            drain(queue, fill(queue))
        subscriber.execute("ALTER SUBSCRIPTION copy REFRESH PUBLICATION")
        subscriber.wait_until(lambda: has_same_rows(publisher, subscriber))
