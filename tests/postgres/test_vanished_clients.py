"""A client that stops in the middle of a request or a reply must not keep its locks."""

import os
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from functools import partial
from types import SimpleNamespace

import pytest

from telha_queue import JobSpec, JobState, Scope, connect
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.session import Session
from telha_queue.errors import StorageError
from tests.polling import wait_until
from tests.postgres.servers import FAST_SETTINGS, HBA, PgBouncer, Server, url_of

SCOPE = Scope.SYSTEM
LARGE_BYTES = 32_000_000
"""More than the socket buffers of a server and a pooler hold."""


@pytest.fixture
def client(monkeypatch):
    """`client.run(call)` runs a call in a thread, which vanishes in the first request after `client.vanish_next()`."""
    state, resume, receive = threading.local(), threading.Event(), Session._receive

    def stalling(session, deadline):
        if vars(state).pop("vanishes", False):
            session.pgconn.flush()
            resume.wait()
        return receive(session, deadline)

    monkeypatch.setattr(Session, "_receive", stalling)
    with ThreadPoolExecutor(16) as threads:
        yield SimpleNamespace(run=threads.submit, vanish_next=lambda: vars(state).update(vanishes=True))
        resume.set()


@pytest.mark.parametrize("endpoint", ["postgres", "pgbouncer"])
def test_unread_batch_holds_no_lock(request, postgres, postgres_schema, postgres_url, endpoint, client):
    url = request.getfixturevalue(endpoint).url(schema=postgres_schema)
    with connect(postgres_url) as healthy, connect(url, patience_secs=0) as unlucky:
        healthy.set_limit("crm", kinds="sync", running=1000)
        assert not unlucky.lease_many(SCOPE, 128, worker_id="unlucky")  # so that the next request is not a PREPARE
        healthy.enqueue_many(SCOPE, [JobSpec("sync", b"x" * 4000)] * 129)
        client.run(lambda: (client.vanish_next(), unlucky.lease_many(SCOPE, 128, worker_id="unlucky")))
        wait_until(lambda: healthy.counts()[JobState.LEASED])
        assert healthy.lease_next(SCOPE, worker_id="healthy")
        unlucky.database._pool.close(0)


def test_large_statement_may_lock_rows_or_fail(postgres_url):
    with connect(f"{postgres_url}&pool_size=1") as queue:
        read = partial(queue.database.read, is_large=True)
        backend = read("SELECT pg_backend_pid() FROM {schema}.meta FOR UPDATE")
        for failing in "SELECT absent", "SELECT 1 / (random() * 0)::int":
            with pytest.raises(StorageError) as caught:
                read(failing)
            assert type(caught.value) is StorageError
        assert read("SELECT pg_backend_pid()") == backend


def test_server_ends_stalled_sessions(client):
    host = "127.{}.{}.2".format(*os.urandom(2))
    large = f"SELECT repeat('x', {LARGE_BYTES})"

    def stall(database, how, key):
        def in_transaction():
            database.read("SELECT pg_advisory_xact_lock($1)", (key,))
            if how == "request":
                prepare = database._thread.session._prepare
                database._thread.session._prepare = lambda *args: (prepare(*args), client.vanish_next())[0]
                database.read("SELECT length($1::bytea)", (bytes(LARGE_BYTES),))
            client.vanish_next()
            database.read(large if how == "reply" else "SELECT 1")

        if how == "statement":
            client.vanish_next()
            database.read(f"{large}, pg_advisory_xact_lock($1)", (key,))
        else:
            database.transaction(in_transaction)

    with ExitStack() as stack:
        server = Server(FAST_SETTINGS | {"listen_addresses": host})
        server._write("hba.conf", [*HBA, "host all all 127.0.0.0/8 trust"])
        stack.enter_context(server)
        pooler = stack.enter_context(PgBouncer(SimpleNamespace(directory=host), pool_size=8))
        cases = [(url, how) for url in (url_of(host), pooler.dsn) for how in ("statement", "idle", "request", "reply")]
        locks = "SELECT objid::int FROM pg_locks WHERE locktype = 'advisory'"
        for key, (url, how) in enumerate(cases):
            client.run(stall, database := Database(url, patience_secs=0, checks_schema=False), how, key)
            stack.callback(database._pool.close, 0)
            wait_until(lambda key=key: (key,) in server.execute(locks))
        wait_until(lambda: not server.execute(locks), poll_secs=0.1)
