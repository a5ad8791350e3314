"""Creating, checking and upgrading the schema."""

import secrets
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

import psycopg
import pytest

from telha_queue import Scope, connect, errors
from telha_queue.engines.postgres import migration_script, migration_steps
from telha_queue.postgres import latest_version, migrate, migration_sql
from tests.compat.stored_postgres import dump
from tests.postgres.activity import wait_until_blocked
from tests.postgres.schemas import assert_fully_upgraded, create_schema, wait_for_background_upgrade

SCOPE = Scope.named("shop")


@pytest.fixture
def add_migration(tmp_path, monkeypatch):
    """add_migration(sql): simulate a later release, and return the name of its migration."""
    monkeypatch.setattr(
        migration_script, "DIRECTORY", shutil.copytree(migration_script.DIRECTORY, tmp_path / "migrations")
    )

    def add(sql):
        path = migration_script.DIRECTORY / f"{latest_version() + 1:04}_next"
        path.mkdir()
        (path / "change.sql").write_text(sql)
        return path.name

    return add


@pytest.fixture
def role(postgres, postgres_schema):
    """The login options of a role without privileges."""
    login = {"user": f"{postgres_schema}_app", "password": secrets.token_hex()}
    postgres.execute("CREATE ROLE {user} LOGIN PASSWORD '{password}'".format(**login))
    yield login
    postgres.execute("DROP OWNED BY {user} CASCADE; DROP ROLE {user}".format(**login))


def run_job(url):
    with connect(url) as queue:
        queue.enqueue(SCOPE, "k")
        return queue.complete(queue.lease_next(SCOPE, worker_id="w", wait_secs=20)).job_id


def wait_for_blocked_step(server):
    waiting = "SELECT 1 FROM pg_stat_activity WHERE wait_event_type = 'Lock' OR wait_event = 'PgSleep'"
    server.wait_until(lambda: server.execute(waiting))


@pytest.mark.parametrize("version", [1, 2, 3, 5, 0])
@pytest.mark.parametrize("endpoint", ["postgres", "pgbouncer"])
def test_concurrent_connections_create_or_upgrade_the_queue(request, postgres, postgres_schema, endpoint, version):
    url, log_bytes = request.getfixturevalue(endpoint).url(schema=postgres_schema), postgres.log.stat().st_size
    if version:
        create_schema(postgres, postgres_schema, version)
    with ThreadPoolExecutor(6) as threads:
        ids = set(threads.map(run_job, [url] * 6))
    wait_for_background_upgrade()
    assert_fully_upgraded(postgres, postgres_schema)
    assert b"deadlock" not in postgres.log.read_bytes()[log_bytes:]
    with connect(url, create=False) as queue:
        assert {job.job_id for job in queue.list()} == ids


@pytest.mark.parametrize("version", [1, 2, 3])
def test_connect_works_behind_a_long_transaction(postgres, postgres_url, postgres_schema, version, monkeypatch):
    monkeypatch.setattr(migration_steps, "CONNECT_WAIT_SECS", 0)
    create_schema(postgres, postgres_schema, version)
    with postgres.connect(autocommit=False) as application:
        application.execute(f"LOCK {postgres_schema}.job, {postgres_schema}.count_delta IN ROW EXCLUSIVE MODE")
        run_job(postgres_url)
        wait_for_blocked_step(postgres)
        run_job(postgres_url)
    wait_for_background_upgrade()
    assert_fully_upgraded(postgres, postgres_schema)


@pytest.mark.parametrize(("version", "table"), [(1, "job"), (2, "change"), (3, "blob")])
def test_upgrade_yields_to_a_reader_that_then_writes(postgres, postgres_url, postgres_schema, version, table):
    create_schema(postgres, postgres_schema, version)
    log_bytes = postgres.log.stat().st_size
    with ThreadPoolExecutor() as threads, postgres.connect(autocommit=False) as application:
        application.execute(f"SELECT FROM {postgres_schema}.{table}")
        upgrade = threads.submit(migrate, postgres_url)
        wait_for_blocked_step(postgres)
        application.execute(f"LOCK {postgres_schema}.job, {postgres_schema}.count_delta IN ROW EXCLUSIVE MODE")
    assert upgrade.result()
    assert b"deadlock" not in postgres.log.read_bytes()[log_bytes:]
    assert_fully_upgraded(postgres, postgres_schema)


def test_long_reader_only_postpones_compression(postgres, postgres_url, postgres_schema, monkeypatch, caplog):
    monkeypatch.setattr(migration_steps, "CONNECT_WAIT_SECS", 3600)
    create_schema(postgres, postgres_schema, 3)
    log_bytes = postgres.log.stat().st_size
    with ThreadPoolExecutor() as threads, postgres.connect(autocommit=False) as reader:
        reader.execute(f"SELECT FROM {postgres_schema}.job")
        assert migrate(postgres_url, patience_secs=0)
        assert "lz4 is not enabled yet" in caplog.text
        threads.submit(run_job, postgres_url).result(60)
        assert b"lock timeout" not in postgres.log.read_bytes()[log_bytes:], "writers waited behind a lock request"
    wait_for_background_upgrade()
    assert_fully_upgraded(postgres, postgres_schema)


@pytest.mark.parametrize("condition", ["disk_full", "raise_exception"])
def test_connect_stops_after_a_failed_upgrade(postgres_url, add_migration, condition):
    migrate(postgres_url)
    add_migration(f"DO $$ BEGIN RAISE {condition}; END $$;")
    with pytest.raises(errors.ConfigError, match=r"could not be upgraded to \d+; run telha migrate"):
        connect(postgres_url)
    with pytest.raises(errors.StorageError):
        migrate(postgres_url)


@pytest.mark.parametrize("ends_build", [False, True])
def test_upgrade_continues_after_a_kill(postgres, postgres_url, postgres_schema, ends_build):
    create_schema(postgres, postgres_schema, 1)
    program = "import sys, telha_queue.postgres as p; p.migrate(sys.argv[1])"
    with ThreadPoolExecutor() as threads, postgres.connect(autocommit=False) as application:
        application.execute(f"LOCK {postgres_schema}.job IN ROW EXCLUSIVE MODE")
        with subprocess.Popen([sys.executable, "-c", program, postgres_url]) as child:
            try:
                wait_until_blocked(postgres)
            finally:
                child.kill()
        if ends_build:
            postgres.execute("SELECT pg_terminate_backend(pid, 20000) FROM pg_stat_progress_create_index")
        assert postgres.execute("SELECT count(*) FROM pg_index WHERE NOT indisvalid") == [(1,)]
        upgrade = threads.submit(migrate, postgres_url)
    assert upgrade.result() == []
    assert_fully_upgraded(postgres, postgres_schema)


@pytest.mark.parametrize("version", [1, 2, 3])
def test_printed_sql_upgrades_the_queue(postgres, postgres_url, postgres_schema, version):
    create_schema(postgres, postgres_schema, version)
    with pytest.raises(psycopg.IntegrityError, match="needs schema version"):
        postgres.execute(migration_sql(postgres_url, after=version % 3 + 1))
    postgres.execute(migration_sql(postgres_url))
    assert_fully_upgraded(postgres, postgres_schema)


@pytest.mark.parametrize("version", [1, 2, 3, 4, 5])
def test_role_that_cannot_upgrade(postgres, postgres_url, postgres_schema, role, version):
    create_schema(postgres, postgres_schema, version)
    postgres.execute(f"""
        GRANT USAGE ON SCHEMA {postgres_schema} TO {role["user"]};
        GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA {postgres_schema} TO {role["user"]};
        GRANT SELECT ON ALL SEQUENCES IN SCHEMA {postgres_schema} TO {role["user"]}""")
    url, remedy = postgres.url(schema=postgres_schema, **role), "run telha migrate as the schema's owner"
    with pytest.raises(errors.ConfigError, match=remedy):
        connect(url)
    migrate(postgres_url)
    run_job(url)
    denied = """SELECT relname FROM pg_class WHERE relnamespace = %s::regnamespace AND relkind = 'r'
        AND NOT (has_table_privilege(%s, oid, 'DELETE') AND NOT has_table_privilege(%s, oid, 'TRUNCATE'))"""
    assert postgres.execute(denied, [postgres_schema, role["user"], role["user"]]) == []
    assert dump(postgres, postgres_schema, "--role", role["user"])


def test_upgrade_by_a_superuser_keeps_the_owner(postgres, postgres_url, postgres_schema, role, add_migration):
    postgres.execute(f"CREATE SCHEMA {postgres_schema} AUTHORIZATION {role['user']}")
    url = postgres.url(schema=postgres_schema, **role)
    migrate(url)
    function = "FUNCTION extra_v1() RETURNS int LANGUAGE sql RETURN 1;"
    add_migration(f"CREATE TABLE extra (id int PRIMARY KEY); CREATE TYPE pair AS (a int); CREATE {function}")
    migrate(postgres_url)
    name = add_migration(f"ALTER TABLE extra ADD more int; DROP TYPE pair; CREATE OR REPLACE {function}")
    assert migrate(url) == [name]


@pytest.mark.parametrize("owns_schema", [True, False])
def test_owner_upgrades_functions_that_a_superuser_added(postgres, postgres_schema, role, owns_schema):
    create_schema(postgres, postgres_schema, 2)
    objects = postgres.execute(
        """SELECT CASE relkind WHEN 'r' THEN 'TABLE ' ELSE 'TYPE ' END || oid::regclass FROM pg_class
        WHERE relnamespace = %(schema)s::regnamespace AND relkind IN ('r', 'c')
        UNION ALL SELECT 'FUNCTION ' || oid::regprocedure FROM pg_proc WHERE pronamespace = %(schema)s::regnamespace
            AND proname NOT IN ('list_finished_v1', 'list_bands_v1', 'list_unfinished_v1')""",
        {"schema": postgres_schema},
    )
    postgres.execute("".join(f"ALTER {name} OWNER TO {role['user']};" for (name,) in objects))
    rights = "ALTER SCHEMA {} OWNER TO {}" if owns_schema else "GRANT ALL ON SCHEMA {} TO {}"
    postgres.execute(rights.format(postgres_schema, role["user"]))
    postgres.execute(f"REVOKE EXECUTE ON FUNCTION {postgres_schema}.list_bands_v1 FROM PUBLIC")
    assert migrate(postgres.url(schema=postgres_schema, **role))
    privileges = f"SELECT has_function_privilege('public', '{postgres_schema}.list_bands_v1'::regproc, 'EXECUTE')"
    assert postgres.execute(privileges) == [(False,)]
    postgres.execute(f"GRANT EXECUTE ON FUNCTION {postgres_schema}.list_bands_v1 TO PUBLIC")
    if not owns_schema:
        postgres.execute(f"REVOKE ALL ON SCHEMA {postgres_schema} FROM {role['user']}")
    assert_fully_upgraded(postgres, postgres_schema)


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


@pytest.mark.quick
def test_later_migration_delivers_an_edited_function(postgres, postgres_url, add_migration, monkeypatch, tmp_path):
    migrate(postgres_url)
    monkeypatch.setattr(migration_script, "FUNCTIONS", shutil.copytree(migration_script.FUNCTIONS, tmp_path / "edited"))
    source = migration_script.FUNCTIONS / "write.sql"
    source.write_text(source.read_text().replace("\nBEGIN\n", "\nBEGIN -- edited\n", 1))
    name = add_migration("-- Only functions change.")
    assert migrate(postgres_url) == [name]
    assert postgres.execute("SELECT count(*) FROM pg_proc WHERE prosrc LIKE '%BEGIN -- edited%'") == [(1,)]


def test_blocked_upgrade_changes_nothing(postgres, postgres_url, postgres_schema, add_migration):
    migrate(postgres_url)
    names = [add_migration("CREATE TABLE extra ();"), add_migration("ALTER TABLE job ADD extra int;")]
    with postgres.connect(autocommit=False) as reader:
        reader.execute(f"SELECT FROM {postgres_schema}.job")
        with pytest.raises(errors.TooBusy, match="holds a lock"):
            migrate(postgres_url, patience_secs=0)
    assert migrate(postgres_url) == names


def test_later_additive_migration_is_tolerated(postgres, postgres_url, postgres_schema, add_migration):
    name = add_migration("DROP INDEX {schema}.job_ended;")
    migrate(postgres_url)
    shutil.rmtree(migration_script.DIRECTORY / name)
    run_job(postgres_url)
    assert (migrate(postgres_url), migration_sql(postgres_url)) == ([], "")
    assert postgres.execute(f"SELECT to_regclass('{postgres_schema}.job_ended')") == [(None,)]


def test_later_incompatible_migration_is_rejected(postgres, postgres_url, postgres_schema, add_migration):
    name = add_migration(f"INSERT INTO migration VALUES ({latest_version() + 1});")
    run_job(postgres_url)
    shutil.rmtree(migration_script.DIRECTORY / name)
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
