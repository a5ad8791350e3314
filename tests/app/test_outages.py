"""Timeouts and retry periods count from the call, and a process opens its queue once."""

from __future__ import annotations

import asyncio
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from contextvars import copy_context
from functools import partial
from types import SimpleNamespace

import pytest

from telha_queue import App, Queue, Scope, connect, connect_async
from telha_queue._internal import retry_period
from telha_queue.app.location import Location
from telha_queue.client import greenlets
from telha_queue.errors import JobFailed, NotEnded, ServerUnreachable, TooBusy
from telha_queue.facade.queue_cache import QueueCache
from tests.polling import TIMEOUT_SECS, wait_until
from tests.postgres.servers import Server


def note() -> None: ...


@pytest.fixture
def short_last_attempt(monkeypatch):
    monkeypatch.setattr(retry_period, "LAST_ATTEMPT_SECS", 0.01)
    monkeypatch.setattr("telha_queue.app.source.LAST_ATTEMPT_SECS", 0.01)


def test_timeouts_do_not_wait_for_a_silent_queue(live_app, monkeypatch, short_last_attempt):
    handle, resumed = live_app.task(note).enqueue(), threading.Event()
    for method in "wait", "data":
        monkeypatch.setattr(Queue, method, lambda *_: resumed.wait(TIMEOUT_SECS))

    async def main():
        calls = [handle.result_async(secs) for secs in [0.01] * 40]
        calls += [anext(handle.output_async(timeout_secs=0.01)) for _ in range(4)]
        return await asyncio.gather(*calls, return_exceptions=True)

    outcomes = asyncio.run(main())
    resumed.set()
    assert all(isinstance(each, NotEnded) and isinstance(each, ServerUnreachable) for each in outcomes)
    assert all("did not answer" in each.__notes__[0] for each in outcomes)


@pytest.mark.parametrize("error", [ServerUnreachable, TooBusy])
def test_timeout_is_also_the_error_that_was_being_retried(live_app, monkeypatch, error):
    def fail(*_):
        raise error("no answer")

    handle = live_app.task(note).enqueue()
    monkeypatch.setattr(Queue, "wait", fail)
    with pytest.raises(error) as raised:
        handle.result(1e-6)
    assert isinstance(raised.value, NotEnded)


def test_zero_timeout_waits_for_a_slow_queue(live_app, monkeypatch):
    monkeypatch.setattr("telha_queue.app.source.LAST_ATTEMPT_SECS", 0)  # every read is too slow
    handle, wait = live_app.task(note).enqueue(), Queue.wait
    handle.cancel()

    def patient_wait(*arguments):
        assert retry_period.remaining_secs(3600) > 60
        return wait(*arguments)

    monkeypatch.setattr(Queue, "wait", patient_wait)
    for call in partial(handle.result, 0), lambda: asyncio.run(handle.result_async(0)):
        with pytest.raises(JobFailed):
            call()


def test_first_calls_open_the_queue_once(live_app, monkeypatch):
    opened, open_queue, task = [], Location.open, live_app.task(note)
    monkeypatch.setattr(Location, "open", lambda self: opened.append(self) or open_queue(self))

    async def main():
        await asyncio.gather(*(task.enqueue_async() for _ in range(40)))

    asyncio.run(main())
    assert (len(opened), live_app.queue.ready_count()) == (1, 40)


@pytest.mark.quick
def test_failed_open_is_repeated_and_may_be_reentered():
    cache, queue = QueueCache(), object()

    def fail():
        raise ServerUnreachable("down")

    with pytest.raises(ServerUnreachable):
        cache.get("q", fail)
    with ThreadPoolExecutor() as threads:
        assert threads.submit(cache.get, "q", lambda: cache.get("q", lambda: queue)).result(TIMEOUT_SECS) is queue


@pytest.mark.quick
def test_time_in_the_queue_is_deducted(monkeypatch):
    now, periods, calls = 0, [], retry_period.QueuedCalls()
    monkeypatch.setattr(retry_period, "time", SimpleNamespace(monotonic=lambda: now))

    def retry():
        nonlocal now
        periods.append(retry_period.remaining_secs(30))
        now += periods[-1]
        raise ServerUnreachable("down", outcome="unknown")

    for called_at, outcome in (0, "unknown"), (0, "none"), (10, "unknown"), (5, "none"):
        with pytest.raises(ServerUnreachable) as raised:
            calls.run(called_at, retry)
        assert raised.value.outcome == outcome
    assert periods == [30, 10]
    remaining = partial(retry_period.remaining_secs, 30)
    assert calls.run(now, remaining) == 30
    assert calls.run(0, remaining) == retry_period.LAST_ATTEMPT_SECS  # the server is back, so a late call is sent


def test_unsent_enqueues_fail_with_the_write_ahead(live_app, monkeypatch):
    task, writes = live_app.task(note), []
    asyncio.run(task.enqueue_async())
    combiner, submitted = live_app._source.access().combiner, threading.Event()

    def store(batch):
        writes.append(batch)
        submitted.wait(TIMEOUT_SECS)
        wait_until(lambda: time.monotonic() > combiner._writer._due_at)
        raise ServerUnreachable("down", outcome="unknown")

    monkeypatch.setattr("telha_queue.facade.combining.MAX_BATCH_JOBS", 1)
    monkeypatch.setattr(combiner._writer, "admits", lambda _: True)
    monkeypatch.setattr(combiner._writer, "_store", store)

    async def main():
        calls = asyncio.gather(*(task.enqueue_async() for _ in range(3)), return_exceptions=True)
        asyncio.get_running_loop().call_soon(submitted.set)
        return await calls

    assert [each.outcome for each in asyncio.run(main())] == ["unknown", "none", "none"]
    assert len(writes) == 1


def test_late_enqueue_does_not_join_a_new_write(live_app, monkeypatch):
    task, combiner = live_app.task(note), live_app._source.access().combiner
    monkeypatch.setattr(combiner, "_is_crowded", lambda: True)
    monkeypatch.setattr(combiner._thread, "submit", lambda _: pytest.fail("the retry period would start again"))
    retry_period.QueuedCalls().run(time.monotonic() - 10, task.options(priority=7).enqueue)
    assert live_app.queue.ready_count() == 1


def test_blocking_timeouts_end_the_retries(postgres, monkeypatch, short_last_attempt):
    monkeypatch.setattr(Location, "open", lambda self: connect(self.address, patience_secs=3600))
    with Server() as server, closing(App(server.dsn)) as app:
        handle = app.task(note).enqueue()
        server.stop()
        wait = partial(app.queue.wait, handle.scope, handle.job_id, 0.01)
        for call in wait, partial(handle.result, 0.01), partial(next, handle.output(timeout_secs=0.01)):
            with pytest.raises(NotEnded) as raised:
                call()
            assert isinstance(raised.value.__cause__, ServerUnreachable)


def test_async_wait_ends_the_retries(postgres, short_last_attempt):
    async def main(server):
        async with connect_async(server.dsn, patience_secs=3600) as queue:
            job = await queue.enqueue(Scope.named("shop"), "note", b"")
            server.stop()
            waits = [queue.wait(job.scope, job.job_id, 0.01) for _ in range(30)]
            return await asyncio.gather(*waits, return_exceptions=True)

    with Server() as server:
        assert all(
            isinstance(each, ServerUnreachable) and isinstance(each, NotEnded) for each in asyncio.run(main(server))
        )


@pytest.mark.quick
def test_deadline_does_not_reach_other_tasks():
    both_started = asyncio.Barrier(2)

    def remaining():
        greenlets.wait(both_started.wait())
        return retry_period.remaining_secs(30)

    async def main():
        return await asyncio.gather(greenlets.run(retry_period.run_until, 0, remaining), greenlets.run(remaining))

    assert asyncio.run(main()) == [retry_period.LAST_ATTEMPT_SECS, 30]
    assert retry_period.run_until(0, copy_context).run(retry_period.remaining_secs, 30) == 30
