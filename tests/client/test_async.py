"""AsyncQueue offers the methods of `Queue` as coroutines."""

from __future__ import annotations

import asyncio
import inspect
from collections.abc import Callable
from typing import Any

import pytest

from telha_queue import JobState, Queue, Scope
from telha_queue.client import AsyncQueue, connect_async
from telha_queue.client.async_queue import AsyncData, AsyncKeeper
from telha_queue.data import Data
from telha_queue.errors import InvalidArgument, LeaseConflict, ServerUnreachable, StorageError, StoreClosed
from telha_queue.keeper import LeaseKeeper
from telha_queue.worker import Job, task
from tests.async_adapter import in_loop
from tests.client.conftest import RestartableServer
from tests.conftest import TIMEOUT_SECS

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
LARGE_PAYLOAD = b"x" * 10_000
"""Large enough to be stored separately from the job record."""
BLOCKING_ONLY = {
    "open": "only the owning process opens a directory",
    "start_reaper": "the server runs the reaper",
    "abandon": "only used in forked children",
}


@task("mail")
def send(job: Job) -> None:
    """Enqueued by these tests, but never run."""


def public_names(cls: type) -> set[str]:
    return {name for name in dir(cls) if not name.startswith("_")}


@pytest.mark.parametrize(
    ("blocking", "asynchronous"), [(Queue, AsyncQueue), (Data, AsyncData), (LeaseKeeper, AsyncKeeper)]
)
def test_async_api_matches_blocking_signatures(blocking: type, asynchronous: type) -> None:
    names = public_names(blocking) - BLOCKING_ONLY.keys()
    assert public_names(asynchronous) == names | {"run"}
    for name in names:
        method, async_method = getattr(blocking, name), getattr(asynchronous, name)
        assert callable(method) == callable(async_method)
        if callable(method):
            assert [*inspect.signature(async_method).parameters.values()] == [
                *inspect.signature(method).parameters.values()
            ]
            assert inspect.iscoroutinefunction(async_method) == (name not in ("transaction", "data", "keeper", "using"))


def test_async_job_life_cycle(run_async: Callable[..., None], served: RestartableServer) -> None:
    async def scenario(queue: AsyncQueue) -> None:
        job = await queue.run(send.enqueue, ACME, b"hello")
        lease = await queue.lease_next(ACME, worker_id="w")
        assert lease is not None
        assert (lease.job_id, lease.scope.name) == (job.job_id, "acme")
        async with queue.transaction() as tx:
            tx.complete(lease, result=LARGE_PAYLOAD)
            tx.put("sent", b"a", b"1")
        assert [done.state for done in tx.jobs] == [JobState.COMPLETED]
        assert await queue.data("sent").get(b"a") == b"1"
        with pytest.raises(LeaseConflict):
            await queue.complete(lease)
        with pytest.raises(LeaseConflict):
            async with queue.transaction() as tx:
                tx.fail(lease, "too late")
        assert (await queue.wait(ACME, job.job_id, 5)).result == LARGE_PAYLOAD
        assert await queue.failure is None
        assert queue.config.durability == served.queue.config.durability

    run_async(scenario)


def test_blocking_and_async_clients_see_same_jobs(
    run_async: Callable[..., None], connect: Callable[..., Queue]
) -> None:
    blocking = connect()
    stored = blocking.enqueue(ACME, "mail")

    async def scenario(queue: AsyncQueue) -> None:
        lease = await queue.lease_next(ACME, worker_id="w")
        finished = asyncio.create_task(asyncio.to_thread(blocking.wait, ACME, stored.job_id, TIMEOUT_SECS))
        await queue.complete(lease)  # type: ignore[arg-type]
        assert (await finished).state is JobState.COMPLETED

    run_async(scenario)


def test_large_payload_access_never_blocks_event_loop(
    run_async: Callable[..., None],
) -> None:
    async def scenario(queue: AsyncQueue) -> None:
        job = await queue.enqueue(ACME, "mail", LARGE_PAYLOAD)
        (listed,) = await queue.list(ACME)
        with pytest.raises(StorageError, match=r"await queue\.get"):
            _ = listed.payload
        assert await queue.run(lambda _: listed.payload) == LARGE_PAYLOAD
        assert (await queue.get(ACME, job.job_id)).payload == LARGE_PAYLOAD
        [lease] = await queue.lease_many(ACME, 5, worker_id="w")
        assert lease.payload == LARGE_PAYLOAD

    run_async(scenario)


def test_async_keeper_renews_until_lease_is_lost(run_async: Callable[..., None], served: RestartableServer) -> None:
    async def scenario(queue: AsyncQueue) -> None:
        job = await queue.enqueue(ACME, "mail")
        lease = await queue.lease_next(ACME, worker_id="w", lease_ttl_secs=0.2)
        assert lease is not None
        keeper = queue.keeper()
        [held] = await keeper.hold([lease])
        while (await queue.get(ACME, job.job_id)).lease_deadline == lease.lease_deadline:
            assert await keeper.wait(0.01) == []
        await queue.cancel(ACME, job.job_id)
        assert await keeper.wait(TIMEOUT_SECS) == [held]
        assert held.over == "lost"

    run_async(scenario)


async def open_async(address: str, **options: Any) -> AsyncQueue:
    return await connect_async(address, **options)


def test_call_from_other_event_loop_is_rejected(served: RestartableServer) -> None:
    queue = in_loop(open_async(served.address))
    with pytest.raises(InvalidArgument, match="event loop"):
        asyncio.run(queue.counts())
    assert in_loop(queue.counts())[JobState.PENDING] == 0
    in_loop(queue.close())
    with pytest.raises(StoreClosed):
        in_loop(queue.counts())


def test_connect_async_times_out_without_server(served: RestartableServer) -> None:
    served.stop()
    with pytest.raises(ServerUnreachable):
        asyncio.run(open_async(served.address, patience_secs=0.1))
    served.start()
