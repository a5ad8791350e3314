"""The queue under unusual settings of the server, the role or the application's connection."""

import psycopg
import pytest

from telha_queue import Scope, connect
from telha_queue.errors import ConfigError, ServerUnreachable
from tests.polling import wait_until
from tests.postgres.servers import Server

SCOPE = Scope.named("shop")


def test_commits_stay_durable_after_a_configuration_reload():
    with Server() as server, connect(server.url(pool_size=1)) as queue:
        server.execute("ALTER SYSTEM SET synchronous_commit = off")
        server.execute("ALTER SYSTEM SET work_mem = '7MB'")
        server.execute("SELECT pg_reload_conf()")
        server.wait_until(lambda: queue.database.read("SHOW work_mem") == [("7MB",)])
        assert queue.database.read("SHOW synchronous_commit") == [("on",)]


def test_snapshots_have_no_time_limit(postgres, postgres_schema):
    options = "-c statement_timeout=1h -c idle_in_transaction_session_timeout=1h"
    limits = "SELECT current_setting('statement_timeout'), current_setting('idle_in_transaction_session_timeout')"
    with connect(postgres.url(schema=postgres_schema, options=options)) as queue:
        assert queue.database.transaction(lambda: queue.database.read(limits), snapshot=True) == [("0", "0")]
        assert queue.database.read(limits) == [("1h", "1h")]


def test_leasing_with_legacy_string_escapes(postgres, postgres_schema):
    with connect(postgres.url(schema=postgres_schema, options="-c standard_conforming_strings=off")) as queue:
        queue.enqueue(SCOPE, "mail", b"welcome")
        assert queue.lease_next(SCOPE, worker_id="w").payload == b"welcome"


def test_application_connection_with_another_encoding(postgres):
    postgres.execute('CREATE DATABASE "café"')
    url = postgres.url(database="café")
    try:
        with connect(url) as queue:
            with psycopg.connect(url, client_encoding="LATIN1") as connection:
                queue.using(connection).enqueue(SCOPE, "日本")
            assert queue.lease_next(SCOPE, worker_id="w").kind == "日本"
    finally:
        postgres.execute('DROP DATABASE "café" WITH (FORCE)')


@pytest.mark.quick
@pytest.mark.parametrize("parameters", [{"schema": "information_schema"}, {"options": "-cfoo"}, {"options": "foo"}])
def test_unusable_parameters_are_configuration_errors(postgres, parameters):
    with pytest.raises(ConfigError, match=r"information_schema|foo"):
        connect(postgres.url(**parameters), patience_secs=1)


def test_snapshots_outlast_transaction_timeout(postgres, postgres_schema, postgres_url):
    if not postgres.execute("SELECT 1 FROM pg_settings WHERE name = 'transaction_timeout'"):
        pytest.skip("needs PostgreSQL 17")
    connect(postgres_url).close()
    with connect(postgres.url(schema=postgres_schema, options="-c transaction_timeout=500"), patience_secs=0) as queue:
        database = queue.database
        database.transaction(lambda: database.read("SELECT true FROM pg_sleep(0.6)"), snapshot=True)
        with pytest.raises(ServerUnreachable, match="transaction timeout"):
            database.read("SELECT true FROM pg_sleep(20)")


def test_idle_session_timeout_ends_only_pooled_connections(postgres, postgres_schema, postgres_url):
    connect(postgres_url).close()
    with connect(postgres.url(schema=postgres_schema, options="-c idle_session_timeout=200")) as queue:
        queue.database.notifications.listen()
        listener = wait_until(lambda: queue.database.notifications._listener)
        [(pooled,)] = queue.database.read("SELECT pg_backend_pid()")
        wait_until(lambda: not postgres.execute(f"SELECT 1 FROM pg_stat_activity WHERE pid = {pooled}"))
        queue.enqueue(SCOPE, "k")
        assert postgres.execute(f"SELECT 1 FROM pg_stat_activity WHERE pid = {listener.pgconn.backend_pid}")
