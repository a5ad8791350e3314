"""The async methods of an App's tasks and handles."""

from __future__ import annotations

import asyncio
import gc
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest

from telha_queue import App, AsyncFlow, JobState
from telha_queue.app.source import QueueSource
from telha_queue.errors import InvalidArgument, JobFailed, NotEnded
from tests.polling import TIMEOUT_SECS, wait_until


class _Unusable(ThreadPoolExecutor):
    def submit(self, *args, **kwargs):
        raise AssertionError("the default executor belongs to the application")


def echo(number: int) -> int:
    return number


def test_async_methods_never_use_the_queue_on_the_loop(live_app: App, monkeypatch) -> None:
    threads, get_queue = set(), QueueSource.queue
    monkeypatch.setattr(QueueSource, "queue", lambda self: threads.add(threading.get_ident()) or get_queue(self))
    task = live_app.task()(echo)

    @live_app.workflow()
    async def approve(flow: AsyncFlow) -> str:
        return await flow.wait("answer")

    async def main() -> None:
        run, cancelled = await approve.enqueue_async(), await task.enqueue_async(1)
        await run.signal_async("answer", "yes")
        with pytest.raises(NotEnded, match=r"still pending after 0\.01 s"):
            await cancelled.result_async(0.01)
        with pytest.raises(InvalidArgument, match="timeout_secs"):
            await cancelled.result_async(-1)
        await (await task.handle_async(cancelled.job_id)).cancel_async()
        assert (await cancelled.record_async()).state is JobState.DEAD
        with pytest.raises(JobFailed):
            await cancelled.result_async(0)
        with await asyncio.to_thread(live_app.worker):
            assert await run.result_async(TIMEOUT_SECS) == "yes"

    asyncio.run(main())
    assert threads
    assert threading.get_ident() not in threads


@pytest.mark.parametrize("count", [40, 3000])
def test_waiters_share_a_few_threads_and_starve_nothing(live_app: App, count: int) -> None:
    task = live_app.task()(echo)
    handles = [task.enqueue(number) for number in range(count)]

    async def main() -> None:
        asyncio.get_running_loop().set_default_executor(_Unusable())
        before = set(threading.enumerate())
        waits = asyncio.gather(*(handle.result_async(3600) for handle in handles))
        async with asyncio.timeout(3 * TIMEOUT_SECS):
            late = await task.enqueue_async(-1)
            with pytest.raises(NotEnded):
                await late.result_async(0)
            assert sum(each.name.startswith("telha-result") for each in set(threading.enumerate()) - before) <= 2
            with live_app.worker():
                assert await waits == [*range(count)]

    asyncio.run(main())


@pytest.mark.quick
def test_cancelling_ends_the_wait_and_frees_its_thread(live_app: App) -> None:
    before = set(threading.enumerate())
    handle = live_app.task()(echo).enqueue(1)

    async def main() -> None:
        waits = [asyncio.create_task(handle.result_async(3600)) for _ in range(30)]
        await asyncio.create_task(handle.record_async())  # tasks start in order, so the waits have started
        for wait in waits:
            wait.cancel()
        await asyncio.wait(waits, timeout=TIMEOUT_SECS)
        assert all(wait.cancelled() for wait in waits)

    asyncio.run(main())
    live_app.close()
    gc.collect()
    wait_until(lambda: not any(each.name.startswith("telha-result") for each in set(threading.enumerate()) - before))
    assert handle.record().state is JobState.PENDING
