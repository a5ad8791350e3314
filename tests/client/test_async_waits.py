"""Async waits: thread usage, cancellation, closing and server restarts."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Callable
from typing import Any

import pytest

from telha_queue import JobSpec, JobState, Queue, Scope
from telha_queue.client import AsyncQueue
from telha_queue.errors import StoreClosed
from tests.client.conftest import RestartableServer

ACME = Scope.named("acme")
WAITER_COUNT = 1000


def test_async_waiters_need_no_threads(run_async: Callable[..., None], on_wait: Callable[..., None]) -> None:
    def client_threads() -> set[threading.Thread]:
        # The telha-grpc threads belong to the in-process server.
        return {thread for thread in threading.enumerate() if not thread.name.startswith("telha-grpc")}

    async def scenario(queue: AsyncQueue) -> None:
        wait_started = asyncio.Semaphore(0)
        on_wait(queue._blocking, wait_started.release)
        before = client_threads()
        waiting = [
            asyncio.create_task(queue.lease_next(ACME, worker_id="w", wait_secs=600)) for _ in range(WAITER_COUNT)
        ]
        for _ in waiting:
            await wait_started.acquire()
        assert client_threads() <= before  # threads of earlier tests may exit meanwhile
        await queue.close()
        assert {type(outcome) for outcome in await asyncio.gather(*waiting, return_exceptions=True)} == {StoreClosed}

    run_async(scenario)


def test_waiter_resumes_waiting_after_spurious_wake(
    run_async: Callable[..., None], on_wait: Callable[..., None]
) -> None:
    def wake_twice(queue: Queue) -> None:
        queue.wake()
        queue.wake()

    async def scenario(queue: AsyncQueue) -> None:
        wait_started = asyncio.Semaphore(0)
        on_wait(queue._blocking, wait_started.release)
        waiting = asyncio.create_task(queue.lease_next(ACME, worker_id="w", wait_secs=600))
        await wait_started.acquire()
        await queue.run(wake_twice)
        await wait_started.acquire()
        job = await queue.enqueue(ACME, "mail")
        lease = await waiting
        assert lease is not None
        assert lease.job_id == job.job_id

    run_async(scenario)


def test_cancelling_task_cancels_its_call(run_async: Callable[..., None], on_wait: Callable[..., None]) -> None:
    async def scenario(queue: AsyncQueue) -> None:
        wait_started = asyncio.Semaphore(0)
        on_wait(queue._blocking, wait_started.release)
        waiting = asyncio.create_task(queue.lease_next(ACME, worker_id="w", wait_secs=600))
        await wait_started.acquire()
        waiting.cancel()
        with pytest.raises(asyncio.CancelledError):
            await waiting
        assert not queue._blocking._engine.transport.in_flight._callers  # type: ignore[attr-defined]

    run_async(scenario)


def test_cancelled_lease_call_releases_job_without_using_attempt(
    run_async: Callable[..., None], served: RestartableServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def scenario(queue: AsyncQueue) -> None:
        await queue.enqueue(ACME, "mail")
        calls = queue._blocking._engine.transport._calls  # type: ignore[attr-defined]
        lease = calls["LeaseMany"]

        def lease_then_cancel(*request: Any, **options: Any) -> Any:
            reply = lease(*request, **options)
            leasing.cancel()
            return reply

        monkeypatch.setitem(calls, "LeaseMany", lease_then_cancel)
        leasing = asyncio.create_task(queue.lease_next(ACME, worker_id="w"))
        with pytest.raises(asyncio.CancelledError):
            await leasing

    run_async(scenario)
    [job] = served.queue.list(ACME)
    assert (job.state, job.attempts, job.lease_generation) == (JobState.PENDING, 0, 1)


@pytest.mark.quick
def test_async_close_waits_for_in_flight_call(
    run_async: Callable[..., None], served: RestartableServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def scenario(queue: AsyncQueue) -> None:
        calls = queue._blocking._engine.transport._calls  # type: ignore[attr-defined]
        enqueue = calls["Enqueue"]
        closing = []

        def enqueue_during_close(*request: Any, **options: Any) -> Any:
            closing.append(asyncio.create_task(queue.close()))
            return enqueue(*request, **options)

        monkeypatch.setitem(calls, "Enqueue", enqueue_during_close)
        job = await queue.enqueue(ACME, "mail")
        await closing[0]
        assert served.queue.find(job.job_id).kind == "mail"
        with pytest.raises(StoreClosed):
            await queue.enqueue(ACME, "mail")

    run_async(scenario)


def test_async_waiters_survive_server_restart(
    run_async: Callable[..., None], served: RestartableServer, on_wait: Callable[..., None]
) -> None:
    def restart() -> None:
        served.stop()
        served.start()

    async def scenario(queue: AsyncQueue) -> None:
        wait_started = asyncio.Semaphore(0)
        on_wait(queue._blocking, wait_started.release)
        waiting = [asyncio.create_task(queue.lease_next(ACME, worker_id="w", wait_secs=600)) for _ in range(20)]
        for _ in waiting:
            await wait_started.acquire()
        await asyncio.to_thread(restart)
        await queue.enqueue_many(ACME, [JobSpec("mail")] * len(waiting))
        leases = await asyncio.gather(*waiting)
        assert len({lease.job_id for lease in leases if lease is not None}) == len(waiting)

    run_async(scenario)
