"""`connect_async` on PostgreSQL."""

import asyncio

import pytest

from telha_queue import JobSpec, JobState, Scope, connect, connect_async, errors
from telha_queue.postgres import async_engine
from tests.conftest import TIMEOUT_SECS
from tests.postgres.activity import wait_until_blocked

SCOPE = Scope.named("shop")
LARGE = bytes(5000)


@pytest.fixture
def run(postgres_url):
    """A decorator that runs a coroutine function with a queue that has one connection."""

    async def main(scenario):
        async with connect_async(f"{postgres_url}&pool_size=1") as queue:
            await scenario(queue)

    return lambda scenario: asyncio.run(main(scenario))


@pytest.mark.quick
def test_job_life_cycle(run):
    @run
    async def _(queue):
        async with queue.transaction() as tx:
            tx.enqueue(SCOPE, "k", LARGE)
            tx.put("orders", b"1", b"book")
        assert await queue.data("orders").get(b"1") == b"book"
        finished = asyncio.create_task(queue.wait(SCOPE, tx.jobs[0].job_id, TIMEOUT_SECS))
        lease = await queue.lease_next(SCOPE, worker_id="w")
        assert (lease.payload, lease.scope.name) == (LARGE, "shop")
        await queue.keeper().hold([lease])
        await queue.extend_many([lease], atomic=True)
        await queue.complete(lease, result=LARGE)
        assert (await finished).result == LARGE
        [listed] = await queue.list()
        with pytest.raises(errors.StorageError, match="block the event loop"):
            _ = listed.result


def test_waiters_hold_no_connection_and_end_on_close(run):
    @run
    async def _(queue):
        def lease(kind):
            return asyncio.create_task(queue.lease_next(SCOPE, kind, worker_id="w", wait_secs=100))

        waiters, unserved = [lease("k") for _ in range(20)], lease("other")
        await queue.counts()
        jobs = await queue.enqueue_many(SCOPE, [JobSpec("k")] * 20)
        assert {job.job_id for job in await asyncio.gather(*waiters)} == {job.job_id for job in jobs}
        await queue.close()
        for call in unserved, queue.counts():
            with pytest.raises(errors.StoreClosed):
                await call


def test_blocked_lease_exhausts_the_pool_and_is_released_on_cancel(
    run, postgres, postgres_url, postgres_schema, monkeypatch
):
    @run
    async def _(queue):
        await queue.enqueue(SCOPE, "k")
        with postgres.connect(autocommit=False) as other, monkeypatch.context() as patch:
            other.execute(f"LOCK {postgres_schema}.job")
            lease = asyncio.create_task(queue.lease_next(SCOPE, worker_id="w"))
            await asyncio.to_thread(wait_until_blocked, postgres)
            patch.setattr(async_engine, "MIN_POOL_WAIT_SECS", 0)
            patch.setattr(queue._blocking.database, "patience_secs", 0)
            with pytest.raises(errors.TooBusy, match="pool is exhausted"):
                await queue.enqueue(SCOPE, "k")
            lease.cancel()
            with pytest.raises(asyncio.CancelledError):
                await lease

    with connect(postgres_url) as queue:
        assert [(job.state, job.attempts, job.lease_generation) for job in queue.list()] == [(JobState.PENDING, 0, 1)]


def test_close_does_not_wait_for_a_cancelled_lease_that_is_blocked(postgres, postgres_url, postgres_schema):
    async def main():
        queue = await connect_async(postgres_url, patience_secs=3 * TIMEOUT_SECS)
        with postgres.connect(autocommit=False) as other:
            other.execute(f"LOCK {postgres_schema}.job")
            lease = asyncio.create_task(queue.lease_next(SCOPE, worker_id="w"))
            await asyncio.to_thread(wait_until_blocked, postgres)
            lease.cancel()
            await asyncio.wait([lease])
            await asyncio.wait_for(queue.close(), TIMEOUT_SECS)

    asyncio.run(main())


def test_check_leases_looks_up_no_scope_name(run, monkeypatch):
    @run
    async def _(queue):
        await queue.enqueue(SCOPE, "k")
        lease = await queue.lease_next_any(worker_id="w")
        monkeypatch.setattr(async_engine.AsyncEngine, "scope_of", None)  # each call would wait for a thread
        assert await queue.check_leases([lease]) == ["held"]
