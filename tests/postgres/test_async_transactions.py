"""Enqueueing in the application's asynchronous transaction, on psycopg and on asyncpg."""

import asyncio
from contextlib import asynccontextmanager, closing, suppress

import asyncpg
import psycopg
import pytest

from telha_queue import App, JobSpec, Scope, Unique, connect_async, errors
from tests.postgres.activity import wait_until_blocked

SCOPE = Scope.named("shop")
DRIVERS = ["asyncpg", "psycopg"]


class Rollback(Exception):
    pass


@asynccontextmanager
async def transaction(postgres, driver, wrapper=None, **options):
    if wrapper:
        from sqlalchemy.ext.asyncio import AsyncSession, create_async_engine

        engine = create_async_engine(postgres.dsn.replace(":", f"+{driver}:", 1), **options)
        try:
            async with AsyncSession(engine) if wrapper == "session" else engine.connect() as source:
                yield source  # BEGIN has not been sent
                await source.commit()
        finally:
            await engine.dispose()
    elif driver == "psycopg":
        async with await psycopg.AsyncConnection.connect(postgres.dsn) as connection:
            yield connection
    else:
        pool = asyncpg.create_pool(postgres.dsn, min_size=1, **options)
        async with pool, pool.acquire() as proxy, proxy.transaction():
            yield proxy


@pytest.fixture
def run(postgres_url):
    """A decorator that runs a coroutine function with an asynchronous queue and an App's task."""

    def receipt(order: int) -> None: ...

    async def main(scenario):
        with closing(App(postgres_url)) as app:
            async with connect_async(postgres_url) as queue:
                await scenario(queue, app.task()(receipt))

    return lambda scenario: asyncio.run(main(scenario))


@pytest.mark.parametrize("wrapper", ["session", "connection", None])
def test_jobs_commit_and_roll_back(run, postgres, wrapper):
    @run
    async def _(queue, task):
        kept = set()
        for driver in DRIVERS:
            with suppress(Rollback):
                async with transaction(postgres, driver, wrapper) as source:
                    await task.using(source).enqueue_async(1)
                    await queue.using(source).enqueue(SCOPE, "k")
                    raise Rollback
            async with transaction(postgres, driver, wrapper) as source:
                kept.add((await queue.using(source).enqueue(SCOPE, "k")).job_id)
                kept.add((await task.using(source, notify=True).enqueue_async(2)).job_id)
        assert {job.job_id for job in await queue.list()} == kept


@pytest.mark.parametrize("has_limit", [True, False])
def test_asyncpg_sends_every_kind_of_write_without_named_statements(run, postgres, has_limit):
    @run
    async def _(queue, task):
        if has_limit:
            await queue.set_limit("few", kinds="k", waiting=6, running=5)
        await queue.enqueue(SCOPE, "k")
        lease = await queue.lease_next(SCOPE, worker_id="w")
        async with transaction(postgres, "asyncpg", statement_cache_size=0) as connection:
            view = queue.using(connection)
            first = await view.enqueue(SCOPE, "k", bytes(5000), idempotency_key="a", cost=3, group="g")
            assert await view.enqueue(SCOPE, "k", bytes(5000), idempotency_key="a") == first
            jobs = await view.enqueue_many(SCOPE, [JobSpec("k", depends_on=[first.job_id]), JobSpec("k", delay_secs=9)])
            for action in "return", "replace", "coalesce":
                last = await view.enqueue(SCOPE, "k", unique=Unique("u", on_conflict=action))
            if has_limit:
                with pytest.raises(errors.BacklogFull):
                    await view.enqueue_many(SCOPE, [JobSpec("k")] * 9, atomic=True)
            async with view.transaction() as tx:
                tx.complete(lease)
                tx.put("orders", b"1", b"book")
            assert await connection.fetch("TABLE pg_prepared_statements") == []
        assert (await queue.get(SCOPE, first.job_id)).payload == bytes(5000)
        for job in *jobs, last:
            assert await queue.get(SCOPE, job.job_id) == job
        assert await queue.data("orders").get(b"1") == b"book"
        assert not (await queue.fsck()).findings


@pytest.mark.quick
@pytest.mark.parametrize("driver", DRIVERS)
def test_rejections_spare_concurrent_calls(run, postgres, driver):
    @run
    async def _(queue, task):
        async with transaction(postgres, driver) as source:
            tasks = [task.using(source).options(unique=Unique(key, on_conflict="raise")) for key in "aabbc"]
            results = await asyncio.gather(*(each.enqueue_async(1) for each in tasks), return_exceptions=True)
        assert sum(isinstance(each, errors.JobError) for each in results) == 2
        assert len(await queue.list()) == 3


@pytest.mark.parametrize("driver", DRIVERS)
def test_cancelled_enqueue_leaves_the_transaction_usable(run, postgres, driver):
    @run
    async def _(queue, task):
        keyed = task.options(idempotency_key="a", scope=SCOPE)
        async with transaction(postgres, "psycopg") as first, transaction(postgres, driver) as second:
            await keyed.using(first).enqueue_async(1)
            kept = await queue.using(second).enqueue(SCOPE, "k")
            for call in (
                keyed.using(second).enqueue_async(1),
                queue.using(second).enqueue(SCOPE, "k", idempotency_key="a"),
            ):
                blocked = asyncio.create_task(call)
                await asyncio.to_thread(wait_until_blocked, postgres)
                blocked.cancel()
                with pytest.raises(asyncio.CancelledError):
                    await blocked
            await first.rollback()
        assert await queue.list() == [kept]


def test_unusable_asyncpg_connections(run, postgres):
    @run
    async def _(queue, task):
        for level, message in ("AUTOCOMMIT", "autocommit"), ("SERIALIZABLE", "READ COMMITTED"):
            async with transaction(postgres, "asyncpg", "session", isolation_level=level) as session:
                with pytest.raises(errors.InvalidArgument, match=message):
                    await task.using(session).enqueue_async(1)
        async with transaction(postgres, "asyncpg") as proxy:
            with pytest.raises(errors.InvalidType, match="enqueue_async"):
                task.using(proxy).enqueue(1)
            with suppress(asyncpg.DivisionByZeroError):
                await proxy.execute("SELECT 1 / 0")
            with pytest.raises(errors.StorageError, match="already failed"):
                await task.using(proxy).enqueue_async(1)
        with pytest.raises(errors.InvalidArgument, match="back in its pool"):
            await task.using(proxy).enqueue_async(1)
        assert await queue.list() == []


def test_enqueue_async_takes_a_blocking_connection(run, postgres):
    @run
    async def _(queue, task):
        with postgres.connect(autocommit=False) as connection:
            await task.using(connection).enqueue_async(1)
            assert await queue.list() == []
        assert len(await queue.list()) == 1


def test_asyncpg_behind_pgbouncer(run, pgbouncer):
    @run
    async def _(queue, task):
        async with asyncpg.create_pool(pgbouncer.dsn, min_size=1, max_size=1, statement_cache_size=0) as pool:
            for order in range(5):
                async with pool.acquire() as connection, connection.transaction():
                    await task.using(connection).enqueue_async(order)
        assert len(await queue.list()) == 5
