"""The worker avoids needless reaping and garbage."""

import gc
import threading
import weakref
from contextvars import copy_context

import pytest

from telha_queue import QueueConfig, Scope
from telha_queue.testing import memory_queue
from telha_queue.worker import Job, Worker, task

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


@pytest.mark.parametrize("remote", [False, True])
def test_worker_reaps_unless_the_engine_is_remote(monkeypatch, remote):
    calls = set()
    with memory_queue(QueueConfig(lease_grace_secs=1)) as queue:
        monkeypatch.setattr(queue._engine, "capabilities", queue._engine.capabilities._replace(remote=remote))
        monkeypatch.setattr(queue, "start_reaper", lambda: calls.add("start"))
        monkeypatch.setattr(queue, "reap_expired", lambda: calls.add("reap"))
        with Worker(queue, tasks=[task("x")(lambda job: None)]) as worker:
            assert worker.wait_idle()
    assert calls == (set() if remote else {"start", "reap"})


def test_worker_reaps_when_it_polls_once_a_grace_is_stored(monkeypatch, wait_until):
    passes = []
    with memory_queue() as queue:
        monkeypatch.setattr(queue, "start_reaper", lambda: None)
        monkeypatch.setattr(queue, "reap_expired", lambda: passes.append(1))
        with Worker(queue, tasks=[task("x")(lambda job: None)]) as worker:
            assert (worker.wait_idle(), passes) == (True, [])
            queue.configure(lease_grace_secs=1)
            queue.enqueue(ACME, "x")
            wait_until(lambda: passes)


@pytest.mark.parametrize("is_async", [False, True])
def test_finished_jobs_are_freed_without_garbage_collection(wait_until, is_async):
    callbacks = []

    def handler(job: Job) -> None:
        def callback() -> None:
            """Lives as long as the job."""

        job.lost.on_set(callback)
        callbacks.append(weakref.ref(callback))

    async def async_handler(job: Job) -> None:
        handler(job)

    x = task("x")(async_handler if is_async else handler)
    gc.disable()
    try:
        with memory_queue() as queue:
            queue.enqueue_many(ACME, [x.spec()] * 20)
            with Worker(queue, tasks=[x]) as worker:
                assert worker.wait_idle()
        wait_until(lambda: [callback() for callback in callbacks] == [None] * 20)
    finally:
        gc.enable()


def test_write_leaves_no_context_variable_for_later_jobs_to_copy():
    sizes = set()
    x = task("x")(lambda job: sizes.add(len(copy_context())))
    with memory_queue() as queue:
        queue.enqueue_many(ACME, [x.spec()] * 5)
        with Worker(queue, tasks=[x], concurrency=1) as worker:
            assert worker.wait_idle()
    assert len(sizes) == 1


@pytest.mark.parametrize("is_async", [False, True])
def test_event_loop_writes_outcomes_unless_a_resource_uses_it(monkeypatch, is_async):
    def hook(*job):
        yield

    async def async_hook():
        yield

    @task("x")
    async def x(job: Job) -> None:
        pass

    def finish(*args, **kwargs):
        threads.add(threading.current_thread().name)
        return finish_many(*args, **kwargs)

    with memory_queue() as queue:
        threads, finish_many = set(), queue.finish_many
        monkeypatch.setattr(queue, "finish_many", finish)
        x.enqueue(queue, ACME)
        with Worker(queue, tasks=[x], middleware=[hook], lifespan={"db": async_hook if is_async else hook}) as worker:
            assert worker.wait_idle()
    assert ("telha-loop" in threads) != is_async
