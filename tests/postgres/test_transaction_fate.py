"""A job shares the fate of its caller's transaction, and needs no other connection."""

import asyncio
import inspect
import subprocess
import sys
import threading
from contextlib import AsyncExitStack, closing, nullcontext
from unittest.mock import Mock

import asyncpg
import psycopg
import pytest
from sqlalchemy import NullPool, create_engine, orm, text
from sqlalchemy.ext import asyncio as async_orm

from telha_queue import App, Scope, connect, connect_async, errors
from telha_queue.app.location import Location
from telha_queue.errors import TooBusy
from telha_queue.postgres.asyncpg_session import AsyncpgSession
from tests.polling import TIMEOUT_SECS, wait_until
from tests.postgres.activity import wait_until_blocked
from tests.postgres.servers import PgBouncer, Server

SCOPE = Scope.named("shop")
KINDS = ["scoped", "psycopg", "connection", "async-psycopg", "async-asyncpg", "scoped-psycopg", "scoped-asyncpg"]


@pytest.fixture
def app(postgres_url):
    with closing(App(postgres_url, scope=SCOPE)) as opened:
        yield opened


@pytest.fixture
def task(app):
    @app.task
    def receipt(orders: list[int]) -> None: ...

    return receipt


async def done(result):
    return await result if inspect.isawaitable(result) else result


async def next_iteration():
    await asyncio.create_task(done(None))


class Caller(AsyncExitStack):
    """An application's connection or session of any kind, in a transaction."""

    def __init__(self, dsn, kind):
        super().__init__()
        self._dsn, self._kind = dsn, kind

    async def __aenter__(self):
        url = self._dsn.replace(":", "+asyncpg:" if "asyncpg" in self._kind else "+psycopg:", 1)
        match self._kind:
            case "psycopg":
                self.source = psycopg.connect(self._dsn)
            case "async-psycopg":
                self.source = await psycopg.AsyncConnection.connect(self._dsn)
            case "async-asyncpg":
                self.source = await asyncpg.connect(self._dsn)
            case "connection":
                self.source = create_engine(url, poolclass=NullPool).connect()
            case "scoped":
                self.source = orm.scoped_session(orm.sessionmaker(create_engine(url, poolclass=NullPool)))
            case _:
                factory = async_orm.async_sessionmaker(async_orm.create_async_engine(url, poolclass=NullPool))
                self.source = async_orm.async_scoped_session(factory, asyncio.current_task)
        self.push_async_callback(lambda: done(self.source.close()))
        await self.begin()
        return self

    async def begin(self):
        statement = {"async-asyncpg": "BEGIN", "psycopg": "SELECT 1", "async-psycopg": "SELECT 1"}
        await done(self.source.execute(statement.get(self._kind, text("SELECT 1"))))

    async def end(self, how):
        await done(self.source.execute(how) if self._kind == "async-asyncpg" else getattr(self.source, how)())


@pytest.mark.parametrize("kind", KINDS)
def test_calls_in_other_tasks_join_the_callers_transaction(postgres, app, task, kind):
    async def main():
        async with Caller(postgres.dsn, kind) as caller:
            bound = task.using(caller.source).options(priority=7)
            assert inspect.iscoroutinefunction(bound.enqueue_async)
            for how in "rollback", "commit":
                await asyncio.gather(*(bound.enqueue_async([]) for _ in range(3)))
                assert app.queue.list() == []
                await caller.end(how)
                if kind == "async-asyncpg":  # the others must begin by themselves
                    await caller.begin()

    asyncio.run(main())
    assert [job.priority for job in app.queue.list()] == [7] * 3


def test_call_may_start_while_another_begins_the_transaction(postgres, app, task, monkeypatch):
    execute, calls = asyncpg.Connection.execute, []

    async def main():
        async with Caller(postgres.dsn, "scoped-asyncpg") as caller:
            await caller.end("commit")
            bound = task.using(caller.source)

            async def begin_slowly(connection, query):
                """Start another call after the server has answered BEGIN, and before asyncpg has logged it."""
                monkeypatch.setattr(asyncpg.Connection, "execute", execute)
                with connection._time_and_log(query, (), None):
                    tag = await execute(connection, query)
                    calls.append(asyncio.create_task(late_call))
                    while len(connection._query_loggers) < 2:
                        await next_iteration()
                return tag

            monkeypatch.setattr(asyncpg.Connection, "execute", begin_slowly)
            late_call = bound.enqueue_async([])
            await bound.enqueue_async([])
            await calls[0]
            await caller.end("commit")

    asyncio.run(main())
    assert app.queue.ready_count() == 2


@pytest.mark.parametrize("how", ["rollback", "commit"])
@pytest.mark.parametrize("kind", KINDS)
def test_call_never_joins_the_next_transaction(postgres, app, task, monkeypatch, kind, how):
    may_open, open_queue = threading.Event(), Location.open
    monkeypatch.setattr(Location, "open", lambda self: may_open.wait(TIMEOUT_SECS) and open_queue(self))
    waits = "asyncpg" not in kind

    async def main():
        async with Caller(postgres.dsn, kind) as caller:
            call = asyncio.create_task(task.using(caller.source).enqueue_async([]))
            await next_iteration()
            if waits:
                may_open.set()
            await caller.end(how)
            await caller.begin()
            may_open.set()
            with nullcontext() if waits else pytest.raises(errors.InvalidArgument, match="ended during"):
                await call
            await caller.end("commit" if how == "rollback" else "rollback")

    asyncio.run(main())
    assert app.queue.ready_count() == (waits and how == "commit")


@pytest.mark.parametrize("kind", KINDS)
def test_transaction_ends_before_the_call_runs(postgres, task, kind):
    async def main():
        async with Caller(postgres.dsn, kind) as caller:
            call = task.using(caller.source).enqueue_async([])
            await caller.end("commit")
            with pytest.raises(errors.InvalidArgument, match=r"ended during|no open transaction"):
                await call

    asyncio.run(main())


@pytest.mark.parametrize("ending", ["ROLLBACK", "ROLLBACK; BEGIN", "ROLLBACK TO mine"])
def test_asyncpg_rollback_between_any_two_statements(postgres, app, task, monkeypatch, ending):
    wait_for, countdown = AsyncpgSession._wait_for, 0

    def interfere(session, statement):
        nonlocal countdown
        if (countdown := countdown - 1) == 0:
            wait_for(session, session._connection.execute(ending))
        return wait_for(session, statement)

    monkeypatch.setattr(AsyncpgSession, "_wait_for", interfere)

    async def main():
        nonlocal countdown
        async with Caller(postgres.dsn, "async-asyncpg") as caller:
            for position in range(1, 100):
                countdown = position
                await caller.source.execute("SAVEPOINT mine")
                [outcome] = await asyncio.gather(task.using(caller.source).enqueue_async([]), return_exceptions=True)
                if countdown > 0:
                    break
                assert "ended during" in str(outcome)
                assert await caller.source.execute("COMMIT") == "COMMIT"
                await caller.begin()
            assert position > 3

    asyncio.run(main())
    assert app.queue.list() == []


def test_asyncpg_call_that_starts_during_the_rollback(postgres, task, monkeypatch):
    may_open, open_queue = threading.Event(), Location.open
    monkeypatch.setattr(Location, "open", lambda self: may_open.wait(TIMEOUT_SECS) and open_queue(self))

    async def main():
        async with Caller(postgres.dsn, "async-asyncpg") as caller:
            call = asyncio.create_task(task.using(caller.source).enqueue_async([]))
            await caller.end("rollback")
            await caller.begin()
            may_open.set()
            with pytest.raises(errors.InvalidArgument, match="ended during"):
                await call

    asyncio.run(main())


_DJANGO_PROGRAM = """
import asyncio, sys
from django.conf import settings
from django.db import connection, connections, transaction
from psycopg.conninfo import conninfo_to_dict
from telha_queue import App

database = {"ENGINE": "django.db.backends.postgresql", "NAME": "postgres", "OPTIONS": conninfo_to_dict(sys.argv[1])}
settings.configure(DATABASES={"default": database})
app = App(sys.argv[2])

@app.task
def receipt() -> None: ...

for source in connection, connections["default"]:
    for rolls_back in True, False:
        with transaction.atomic():
            asyncio.run(receipt.using(source).enqueue_async())
            transaction.set_rollback(rolls_back)
"""


def test_djangos_connection_is_the_callers(postgres, postgres_url, app):
    subprocess.run([sys.executable, "-c", _DJANGO_PROGRAM, postgres.dsn, postgres_url], check=True, timeout=60)
    assert app.queue.ready_count() == 2


@pytest.mark.quick
def test_async_queue_uses_the_callers_scoped_session(postgres, postgres_url):
    async def main():
        async with connect_async(postgres_url) as queue, Caller(postgres.dsn, "scoped-psycopg") as caller:
            job = await asyncio.create_task(queue.using(caller.source).enqueue(SCOPE, "k"))
            await caller.end("commit")
            assert await queue.list() == [job]

    asyncio.run(main())


def test_cancelled_calls_leave_a_blocking_connection(postgres, app, task):
    keyed = task.options(idempotency_key="a")

    async def main():
        with postgres.connect(autocommit=False) as first, postgres.connect(autocommit=False) as second:
            keyed.using(first).enqueue([])
            kept = await task.using(second).enqueue_async([])
            calls = [asyncio.create_task(keyed.using(second).enqueue_async([])) for _ in range(2)]
            await asyncio.to_thread(wait_until_blocked, postgres)
            for call in calls:
                call.cancel()
            await asyncio.wait(calls)
            first.rollback()
        assert [job.job_id for job in app.queue.list()] == [kept.job_id]

    asyncio.run(main())


def test_open_transaction_does_not_hold_a_new_name(postgres, postgres_schema, task, monkeypatch):
    monkeypatch.setattr("telha_queue.engines.postgres.scope_names._STALL_SECS", 60)
    with postgres.connect(autocommit=False) as connection:
        task.using(connection).enqueue([])
        assert postgres.execute(f"SELECT name FROM {postgres_schema}.scope FOR UPDATE NOWAIT") == [(b"shop",)]


def test_scope_name_commits_with_its_job_on_one_connection(postgres, postgres_schema, app, task, monkeypatch):
    with monkeypatch.context() as patch, postgres.connect(autocommit=False) as connection:
        patch.setattr(app.queue.database, "run", Mock(side_effect=TooBusy("no connection")))
        for end in connection.rollback, connection.commit:
            connection.execute("SET LOCAL lock_timeout = '7s'")
            for _ in range(2):
                assert task.using(connection).enqueue([]).scope.name == "shop"
            assert connection.execute("SHOW lock_timeout").fetchone() == ("7s",)
            end()
    assert postgres.execute(f"SELECT name FROM {postgres_schema}.scope") == [(b"shop",)]


@pytest.mark.parametrize("is_transactional", [True, False])
def test_uncommitted_name_neither_blocks_nor_is_lost(postgres, postgres_schema, task, is_transactional, monkeypatch):
    monkeypatch.setattr("telha_queue.engines.postgres.scope_names.DeferredNames.store_promptly", lambda *_: False)
    with postgres.connect(autocommit=False) as first, postgres.connect(autocommit=False) as second:
        task.using(first).enqueue([])
        (task.using(second) if is_transactional else task).enqueue([])
        first.rollback()
    wait_until(lambda: postgres.execute(f"SELECT name FROM {postgres_schema}.scope") == [(b"shop",)])


def test_poolers_only_connection_suffices_even_after_a_restart(pgbouncer):
    with Server() as server, PgBouncer(server, pool_size=1) as pooler, connect(pooler.dsn) as queue:
        server.stop()
        server.start()
        pooler.wait_until(lambda: pooler.execute("SELECT 1"))
        with pooler.connect(autocommit=False) as connection:
            job = queue.using(connection).enqueue(SCOPE, "k")
        assert queue.list() == [job]
