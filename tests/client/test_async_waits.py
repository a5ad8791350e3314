"""Tasks that wait at a server: a thousand without a thread each, some cancelled, some whose server is lost."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Callable
from typing import Any

import pytest

from telha_queue import JobSpec, JobState, Queue, Scope
from telha_queue.client import AsyncQueue
from telha_queue.errors import StoreClosed
from tests.client.conftest import Served

ACME = Scope.named("acme")
WAITING = 1000


def test_a_thousand_leases_wait_without_a_thread_each(
    awaiting: Callable[..., None], watch: Callable[..., None]
) -> None:
    def threads() -> int:
        return sum(not thread.name.startswith("telha-grpc") for thread in threading.enumerate())  # the server's own

    async def use(queue: AsyncQueue) -> None:
        asleep = asyncio.Semaphore(0)
        watch(queue._blocking, asleep.release)
        before = threads()
        waiting = [asyncio.create_task(queue.lease_next(ACME, worker_id="w", wait_secs=600)) for _ in range(WAITING)]
        for _ in waiting:
            await asleep.acquire()
        assert threads() == before
        await queue.close()
        assert {type(end) for end in await asyncio.gather(*waiting, return_exceptions=True)} == {StoreClosed}

    awaiting(use)


def test_who_is_woken_looks_again_and_waits_on(awaiting: Callable[..., None], watch: Callable[..., None]) -> None:
    def wake_twice(queue: Queue) -> None:
        queue.wake()
        queue.wake()

    async def use(queue: AsyncQueue) -> None:
        asleep = asyncio.Semaphore(0)
        watch(queue._blocking, asleep.release)
        waiting = asyncio.create_task(queue.lease_next(ACME, worker_id="w", wait_secs=600))
        await asleep.acquire()
        await queue.run(wake_twice)
        await asleep.acquire()
        job = await queue.enqueue(ACME, "mail")
        lease = await waiting
        assert lease is not None
        assert lease.job_id == job.job_id

    awaiting(use)


def test_a_task_that_is_cancelled_ends_its_call(awaiting: Callable[..., None], watch: Callable[..., None]) -> None:
    async def use(queue: AsyncQueue) -> None:
        asleep = asyncio.Semaphore(0)
        watch(queue._blocking, asleep.release)
        waiting = asyncio.create_task(queue.lease_next(ACME, worker_id="w", wait_secs=600))
        await asleep.acquire()
        waiting.cancel()
        with pytest.raises(asyncio.CancelledError):
            await waiting
        assert not queue._blocking._engine.transport._in_flight._callers  # type: ignore[attr-defined]

    awaiting(use)


def test_what_was_leased_for_a_task_as_it_was_cancelled_goes_back_unspent(
    awaiting: Callable[..., None], served: Served, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def use(queue: AsyncQueue) -> None:
        await queue.enqueue(ACME, "mail")
        calls = queue._blocking._engine.transport._calls  # type: ignore[attr-defined]
        lease = calls["LeaseMany"]

        def cancelled(*request: Any, **how: Any) -> Any:
            reply = lease(*request, **how)
            leasing.cancel()
            return reply

        monkeypatch.setitem(calls, "LeaseMany", cancelled)
        leasing = asyncio.create_task(queue.lease_next(ACME, worker_id="w"))
        with pytest.raises(asyncio.CancelledError):
            await leasing

    awaiting(use)
    [job] = served.queue.list(ACME)
    assert (job.state, job.attempts, job.lease_generation) == (JobState.PENDING, 0, 1)


def test_a_close_waits_for_a_call_under_way(
    awaiting: Callable[..., None], served: Served, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def use(queue: AsyncQueue) -> None:
        calls = queue._blocking._engine.transport._calls  # type: ignore[attr-defined]
        enqueue = calls["Enqueue"]
        closing = []

        def meanwhile(*request: Any, **how: Any) -> Any:
            closing.append(asyncio.create_task(queue.close()))
            return enqueue(*request, **how)

        monkeypatch.setitem(calls, "Enqueue", meanwhile)
        job = await queue.enqueue(ACME, "mail")
        await closing[0]
        assert served.queue.find(job.job_id).kind == "mail"
        with pytest.raises(StoreClosed):
            await queue.enqueue(ACME, "mail")

    awaiting(use)


def test_many_who_wait_when_the_server_is_lost_go_on_waiting_at_the_next_one(
    awaiting: Callable[..., None], served: Served, watch: Callable[..., None]
) -> None:
    def restart() -> None:
        served.stop()
        served.start()

    async def use(queue: AsyncQueue) -> None:
        asleep = asyncio.Semaphore(0)
        watch(queue._blocking, asleep.release)
        waiting = [asyncio.create_task(queue.lease_next(ACME, worker_id="w", wait_secs=600)) for _ in range(20)]
        for _ in waiting:
            await asleep.acquire()
        await asyncio.to_thread(restart)
        await queue.enqueue_many(ACME, [JobSpec("mail")] * len(waiting))
        leases = await asyncio.gather(*waiting)
        assert len({lease.job_id for lease in leases if lease is not None}) == len(waiting)

    awaiting(use)
