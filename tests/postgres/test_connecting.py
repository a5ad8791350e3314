"""URLs, connection errors, the pool, the clock, forks and interrupts."""

import logging
import re
import signal
import subprocess
import sys
import threading
import traceback
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import pytest

from telha_queue import JobState, QueueConfig, Scope, Unique, connect, errors
from telha_queue._internal.postgres_url import redact
from telha_queue.engines.postgres import database as database_module
from telha_queue.engines.postgres.address import parse_url
from telha_queue.engines.postgres.database import Database
from tests.checks.pages import page
from tests.conftest import TIMEOUT_SECS
from tests.postgres.activity import disconnect, wait_until_blocked
from tests.postgres.servers import Server, url_of

SCOPE = Scope.named("shop")
SECRET = "hunter2"
HOUR_US = 3_600_000_000


@pytest.fixture
def assert_fails(caplog):
    """assert_fails(url, error_type, match): connecting fails without revealing the password."""

    def check(url, error_type, match, patience_secs=0):
        with caplog.at_level(logging.DEBUG), pytest.raises(error_type, match=match) as caught:
            connect(url, patience_secs=patience_secs)
        assert SECRET not in "".join(traceback.format_exception(caught.value)) + caplog.text
        assert getattr(caught.value, "outcome", "none") == "none"

    return check


@pytest.fixture
def role_url(postgres, postgres_schema):
    postgres.execute(f"CREATE ROLE shop LOGIN PASSWORD '{SECRET}@/'")
    yield postgres.url(schema=postgres_schema, user="shop", password=f"{SECRET}@/")
    postgres.execute("DROP OWNED BY shop CASCADE; DROP ROLE shop")


@pytest.fixture
def database(postgres_url):
    with closing(Database(f"{postgres_url}&pool_size=1", patience_secs=0, checks_schema=False)) as opened:
        yield opened


def run_program(program, url):
    result = subprocess.run([sys.executable, "-c", program, url], capture_output=True, text=True, timeout=60)
    assert result.returncode == 0, result.stderr
    return result.stdout


@pytest.mark.quick
@pytest.mark.parametrize("scheme", ["postgres", "postgresql", "postgresql+psycopg"])
def test_url_is_split(scheme):
    address = parse_url(f"{scheme}://u:a%40b@h1:1,h2:2/db?schema=Q&sslpassword=x&pool_size=3&listen_port=9\n")
    assert (address.schema, address.pool_size, address.listen_overrides) == ("Q", 3, {"port": "9"})
    assert address.name == f"{scheme}://u@h1:1,h2:2/db?schema=Q"
    assert {"password": "a@b", "host": "h1,h2", "port": "1,2"}.items() <= address.parameters.items()
    assert "a@b" not in repr(address)


@pytest.mark.quick
@pytest.mark.parametrize(
    "rest",
    ["u:a@{}@h/d", "u:{}/a@h/d", "u:{}%zz@h/d", "h?password=a@{}", "h/d?password=a&{}", "u:{}@[h", "u:{}", "u:{}\0@h"],
)
def test_malformed_url_is_not_quoted(rest):
    url = "postgresql://" + rest.format(SECRET)
    with pytest.raises(errors.ConfigError, match="percent-encode") as caught:
        parse_url(url)
    assert SECRET not in "".join(traceback.format_exception(caught.value)) + redact(url)


@pytest.mark.quick
@pytest.mark.parametrize("address", [f"postgressql://u:{SECRET}@h/d", f"host=h password={SECRET}"])
def test_mistyped_address_is_not_quoted(assert_fails, address):
    assert_fails(address, errors.ConfigError, "postgresql://")


@pytest.mark.parametrize("option", ["schema=", "schema=a%22b", "schema=pg_x", "pool_size=0", "sslmode=maybe"])
def test_invalid_option_is_named(assert_fails, postgres, option):
    assert_fails(f"{postgres.dsn}&{option}", errors.ConfigError, option.partition("=")[0])


def test_options_of_the_other_backend_are_rejected(postgres_url, tmp_path):
    with pytest.raises(errors.ConfigError, match="sslmode"):
        connect(postgres_url, tls=True)
    with pytest.raises(errors.ConfigError, match="only to PostgreSQL"):
        connect(f"unix:{tmp_path}/s", config=QueueConfig())


def test_settings_come_from_the_argument_or_the_environment(postgres_url, monkeypatch):
    monkeypatch.setenv("TELHA_JOBS_MAX_ATTEMPTS", "1")
    for config, state in (None, JobState.DEAD), (QueueConfig(), JobState.PENDING):
        with connect(postgres_url, config=config) as queue:
            queue.enqueue(SCOPE, "k")
            assert queue.fail(queue.lease_next(SCOPE, worker_id="w"), "no").state == state


def test_unreachable_server(assert_fails, postgres):
    url = url_of(postgres.directory / "certificates", password=SECRET)
    assert_fails(url, errors.ServerUnreachable, "unreachable", patience_secs=0.02)


def test_rejected_login(assert_fails, postgres, role_url):
    assert_fails(postgres.url(user="shop", password=SECRET), errors.Unauthenticated, "password authentication failed")
    assert_fails(postgres.url(user="shop"), errors.Unauthenticated, "no password")
    assert_fails(postgres.url(database="absent"), errors.ConfigError, '"absent" does not exist')
    postgres.execute("ALTER ROLE shop CONNECTION LIMIT 0")
    assert_fails(role_url, errors.TooBusy, "too many connections")


def test_privileges(assert_fails, postgres, postgres_url, postgres_schema, role_url):
    assert_fails(role_url, errors.PermissionDenied, "for database postgres")
    connect(postgres_url).close()
    assert_fails(role_url, errors.PermissionDenied, "for schema")
    schema = f"SCHEMA {postgres_schema} TO shop"
    postgres.execute(f"GRANT USAGE ON {schema}; GRANT SELECT ON ALL TABLES IN {schema}")
    with connect(role_url) as queue:
        with pytest.raises(errors.PermissionDenied, match="for table"):
            queue.enqueue(SCOPE, "k")
        postgres.execute(f"GRANT INSERT, UPDATE, DELETE ON ALL TABLES IN {schema}")
        postgres.execute(f"GRANT USAGE ON ALL SEQUENCES IN {schema}")
        queue.keep_changes()
        queue.enqueue(SCOPE, "k")
        assert queue.complete(queue.lease_next(SCOPE, worker_id="w")).state == JobState.COMPLETED
        queue.reap_expired()


def test_grants_of_the_guide_need_no_privilege_of_public(postgres, postgres_url, postgres_schema, role_url):
    connect(postgres_url).close()
    postgres.execute(f"REVOKE ALL ON ALL ROUTINES IN SCHEMA {postgres_schema} FROM PUBLIC")
    grants = re.findall(r"^(GRANT .*) telha TO app;$", page("docs/guides/postgres.md"), re.MULTILINE)
    postgres.execute(";".join(f"{grant} {postgres_schema} TO shop" for grant in grants))
    with connect(role_url) as queue:
        queue.keep_changes()
        queue.configure(max_attempts=2)
        queue.set_limit("api", running=1, rate=(5, 1), cost_rate=(5, 1), waiting=5)
        queue.pause(SCOPE, kind="other")
        job = queue.enqueue(SCOPE, "k", unique=Unique("k"))
        assert queue.complete(queue.lease_next(SCOPE, worker_id="w")).state == JobState.COMPLETED
        queue.reap_expired()
        assert queue.counts()[JobState.COMPLETED] == 1
        assert queue.purge(SCOPE, [job.job_id])[0].job_id == job.job_id
        assert not queue.fsck().findings


def test_owning_an_empty_schema_is_enough(postgres, postgres_schema, role_url):
    postgres.execute(f"CREATE SCHEMA {postgres_schema} AUTHORIZATION shop")
    with connect(role_url) as queue:
        assert queue.list() == []


@pytest.mark.parametrize("attributes", ["read-write", "any"])
def test_read_only_server(assert_fails, postgres, attributes):
    url = postgres.url(options="-c default_transaction_read_only=on", target_session_attrs=attributes)
    assert_fails(url, errors.ServerUnreachable, "standby or is read-only")


def test_standby_is_skipped_and_an_outage_is_reported(assert_fails):
    with Server() as primary, Server(standby_of=primary) as standby:
        assert_fails(standby.url(), errors.ServerUnreachable, "is a standby")
        with connect(url_of(standby.directory, primary.directory), patience_secs=0) as queue:
            job = queue.enqueue(SCOPE, "k")
            primary.stop()
            with pytest.raises(errors.ServerUnreachable) as caught:
                queue.enqueue(SCOPE, "k")
            assert (caught.value.outcome, queue.failure) == ("none", str(caught.value))
            primary.start()
            assert (queue.list(), queue.failure) == ([job], None)


def test_unsafe_session_defaults_are_overridden(postgres):
    url = postgres.url(options="-c default_transaction_isolation=serializable -c synchronous_commit=off")
    with closing(Database(url, checks_schema=False)) as database:
        assert database.read("SHOW transaction_isolation") == [("read committed",)]
        assert database.read("SHOW synchronous_commit") == [("on",)]


def test_exhausted_pool_still_renews_leases(postgres, postgres_url, monkeypatch):
    with connect(f"{postgres_url}&pool_size=1") as queue, ThreadPoolExecutor() as threads, postgres.connect() as other:
        queue.enqueue(SCOPE, "k")
        lease = queue.lease_next(SCOPE, worker_id="w")
        other.execute("SELECT pg_advisory_lock(1)")
        threads.submit(queue.database.read, "SELECT pg_advisory_xact_lock(1)")
        wait_until_blocked(postgres)
        monkeypatch.setattr(database_module, "MIN_POOL_WAIT_SECS", 0)
        queue.database.patience_secs = 0
        with pytest.raises(errors.TooBusy, match=r"pool is exhausted; raise pool_size \(now 1\)"):
            queue.counts()
        assert queue.extend_many([lease])[0].state == JobState.LEASED


def test_threads_share_the_pool(database):
    database.patience_secs = TIMEOUT_SECS
    with ThreadPoolExecutor(8) as threads:
        rows = list(threads.map(lambda n: database.read("SELECT $1::int, pg_backend_pid()", [n])[0], range(200)))
    assert rows == [(n, rows[0][1]) for n in range(200)]


def test_only_a_lost_write_has_an_unknown_outcome(database):
    for call, outcome in (database.read, "none"), (database.write, "unknown"):
        with pytest.raises(errors.ServerUnreachable) as caught:
            call("SELECT pg_terminate_backend(pg_backend_pid())")
        assert caught.value.outcome == outcome


def test_outcome_stays_unknown_if_resending_is_rejected(postgres, role_url):
    with closing(Database(role_url, checks_schema=False)) as database:
        postgres.execute("ALTER ROLE shop PASSWORD 'rotated'")
        with pytest.raises(errors.StorageError, match="authentication failed") as caught:
            database.write("SELECT pg_terminate_backend(pg_backend_pid())")
        assert caught.value.outcome == "unknown"


def test_idle_connection_is_replaced(postgres, database):
    database.patience_secs = TIMEOUT_SECS
    [(pid,)] = database.read("SELECT pg_backend_pid()", prepare=True)
    disconnect(postgres, f"pid = {pid}")
    assert database.read("SELECT pg_backend_pid()", prepare=True) != [(pid,)]


def test_blocked_statement_times_out(postgres, database, monkeypatch):
    monkeypatch.setattr(database_module, "MIN_STATEMENT_SECS", 0)
    with postgres.connect() as other:
        other.execute("SELECT pg_advisory_lock(1)")
        with pytest.raises(errors.ServerUnreachable, match="waiting for a lock"):
            database.read("SELECT pg_advisory_xact_lock(1)")
    wait_until_blocked(postgres, 0)


def test_ctrl_c_ends_a_blocked_call_and_frees_its_connection(postgres, database):
    def interrupt():
        wait_until_blocked(postgres)
        signal.pthread_kill(threading.main_thread().ident, signal.SIGINT)

    database.patience_secs = 100
    with ThreadPoolExecutor() as threads, postgres.connect() as other:
        other.execute("SELECT pg_advisory_lock(1)")
        threads.submit(interrupt)
        with pytest.raises(KeyboardInterrupt):
            database.transaction(lambda: database.write("SELECT pg_advisory_xact_lock(1)"))
        assert database.read("SELECT 1") == [(1,)]
    wait_until_blocked(postgres, 0)


def test_awkward_text_round_trips(postgres_url):
    text = "a\0'\"\\%s{schema}$1é😀"
    name = text.replace("\0", "")
    scope = Scope.named(name)
    with connect(postgres_url) as queue, connect(postgres_url) as reader:
        job = queue.enqueue(scope, name, text.encode(), idempotency_key=name, unique=Unique(name), headers={"h": name})
        failed = queue.fail(queue.lease_next(scope, name, worker_id=name), text)
        with queue.transaction() as tx:
            tx.put("notes", text.encode(), text.encode())
        found = reader.find(job.job_id)
        assert (found.scope.name, found.kind, found.payload) == (name, name, text.encode())
        assert (found.idempotency_key, found.headers["h"]) == (name, name)
        assert found.events == failed.events
        assert reader.data("notes").get(text.encode()) == text.encode()


def test_clock_follows_a_database_that_steps_back(postgres_url):
    with connect(postgres_url) as queue:
        future_us = queue.now_us() + HOUR_US
        with pytest.raises(errors.InvalidArgument, match="database's clock"):
            queue.reap_expired(future_us)
        queue.database.clock.sync(lambda: future_us)
        assert queue.now_us() >= future_us
        with pytest.raises(errors.StorageError, match="NTP"):
            queue.enqueue(SCOPE, "k")
        assert queue.enqueue(SCOPE, "k").created_at < future_us


def test_fork_and_asyncio_work_without_grpc(postgres_url):
    program = """if True:
        import asyncio, os, sys
        sys.modules["grpc"] = sys.modules["google"] = None
        from telha_queue import Scope, connect, connect_async
        queue, scope = connect(sys.argv[1] + "&pool_size=1"), Scope.named("s")
        backend = lambda: queue.database.read("SELECT pg_backend_pid()")
        before, job = backend(), queue.enqueue(scope, "k")
        if os.fork() == 0:
            queue.complete(queue.lease_next(scope, worker_id="child"))
            sys.exit(backend() == before)
        assert os.wait()[1] == 0 and backend() == before
        async def main():
            async with connect_async(sys.argv[1]) as queue:
                print((await queue.find(job.job_id)).state.name)
        asyncio.run(main())
    """
    assert run_program(program, postgres_url) == "COMPLETED\n"


def test_missing_extra_is_named(postgres_url):
    program = "import sys, telha_queue; sys.modules['psycopg'] = None; telha_queue.connect(sys.argv[1])"
    with pytest.raises(AssertionError, match="ConfigError: PostgreSQL dependencies are missing"):
        run_program(program, postgres_url)
