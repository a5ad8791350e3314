"""Creating, checking and upgrading the schema."""

import shutil
from concurrent.futures import ThreadPoolExecutor

import psycopg
import pytest

from telha_queue import Scope, connect, errors
from telha_queue.engines.postgres import migration
from telha_queue.postgres import latest_version, migrate, migration_sql

SCOPE = Scope.named("shop")


@pytest.fixture
def add_migration(tmp_path, monkeypatch):
    """add_migration(sql): simulate a later release, and return the name of its migration."""
    monkeypatch.setattr(migration, "DIRECTORY", shutil.copytree(migration.DIRECTORY, tmp_path / "migrations"))

    def add(sql):
        path = migration.DIRECTORY / f"{latest_version() + 1:04}_next"
        path.mkdir()
        (path / "change.sql").write_text(sql)
        return path.name

    return add


def test_concurrent_first_connections_create_one_queue(postgres_url):
    def enqueue(_):
        with connect(postgres_url) as queue:
            return queue.enqueue(SCOPE, "k").job_id

    with ThreadPoolExecutor(6) as threads:
        ids = set(threads.map(enqueue, range(6)))
    with connect(postgres_url, create=False) as queue:
        assert {job.job_id for job in queue.list()} == ids


def test_printed_sql_creates_the_queue(postgres, postgres_url):
    sql = migration_sql(postgres_url)
    assert sql == migration_sql(postgres_url, after=0)
    with pytest.raises(errors.InvalidPath, match="has no queue"):
        connect(postgres_url, create=False)
    postgres.execute(sql)
    assert (migration_sql(postgres_url), migrate(postgres_url)) == ("", [])
    with connect(postgres_url, create=False) as queue:
        assert [queue.enqueue(SCOPE, "k")] == queue.list()


def test_migrate_applies_pending_migrations(postgres, postgres_url, postgres_schema, add_migration):
    with connect(postgres_url) as queue:
        job = queue.enqueue(SCOPE, "k")
    names = [add_migration("ALTER TABLE {schema}.job ADD extra int;"), add_migration("UPDATE job SET extra = 7;")]
    assert migrate(postgres_url) == names
    assert postgres.execute(f"SELECT extra FROM {postgres_schema}.job") == [(7,)]
    with connect(postgres_url) as queue:
        assert queue.list() == [job]


def test_blocked_upgrade_changes_nothing(postgres, postgres_url, postgres_schema, add_migration, monkeypatch):
    migrate(postgres_url)
    names = [add_migration("CREATE TABLE extra ();"), add_migration("ALTER TABLE job ADD extra int;")]
    with postgres.connect(autocommit=False) as reader, monkeypatch.context() as patch:
        patch.setattr(migration, "LOCK_TIMEOUT", "SET LOCAL lock_timeout = 1;")
        reader.execute(f"SELECT FROM {postgres_schema}.job")
        with pytest.raises(errors.TooBusy, match="holds a lock"):
            migrate(postgres_url)
    assert migrate(postgres_url) == names


def test_newer_schema_is_rejected(postgres, postgres_url, postgres_schema):
    migrate(postgres_url)
    postgres.execute(f"UPDATE {postgres_schema}.migration SET telha_version = telha_version + 1000")
    before = postgres.execute(f"TABLE {postgres_schema}.migration")
    for call in connect, migrate, migration_sql:
        with pytest.raises(errors.UnsupportedVersion, match="upgrade telha-queue"):
            call(postgres_url)
    assert postgres.execute(f"TABLE {postgres_schema}.migration") == before


@pytest.mark.parametrize("table", ["job", "migration"])
def test_application_table_is_left_alone(postgres, postgres_url, postgres_schema, table):
    postgres.execute(f"CREATE SCHEMA {postgres_schema} CREATE TABLE {table} (version int)")
    with pytest.raises(errors.ConfigError, match="a schema of its own"):
        connect(postgres_url)
    assert postgres.execute("SELECT tablename FROM pg_tables WHERE schemaname = %s", [postgres_schema]) == [(table,)]
