"""One job's context variables, hung threads and startup time must not affect another job."""

from __future__ import annotations

import asyncio
import contextvars
import decimal
import importlib
import sys
import threading
from queue import SimpleQueue

import pytest

from telha_queue import JobState, Scope
from telha_queue.testing import memory_queue, run_due
from telha_queue.worker import Job, task
from telha_queue.worker.execution import event_loop
from telha_queue.worker.execution.thread_pool import ThreadPool

ACME = Scope.named("acme")
SLOW_MODULE = """
import multiprocessing, pathlib, threading
from telha_queue.worker import task

if multiprocessing.parent_process():
    pathlib.Path(__file__).with_name("importing").touch()
    while not pathlib.Path(__file__).with_name("go").exists():
        threading.Event().wait(0.01)

@task("parse", process=True, timeout_secs=2, max_attempts=1)
def parse(job):
    job.stats("started")
    threading.Event().wait()
"""


@pytest.fixture
def queue(clock):
    with memory_queue(clock=clock) as queue:
        yield queue


@pytest.mark.parametrize("inline", [False, True])
def test_context_variables_do_not_reach_the_next_job(queue, start_worker, inline):
    tenant, seen = contextvars.ContextVar("tenant", default=None), []

    def observe(job: Job) -> None:
        seen.append((tenant.get(), decimal.getcontext().prec))
        tenant.set("alice")
        decimal.getcontext().prec = 3

    async def observe_async(job: Job) -> None:
        observe(job)

    tasks = [task("thread")(observe), task("loop")(observe_async)]
    for kind in ("thread", "thread", "loop", "loop", "thread"):
        queue.enqueue(ACME, kind)
    with decimal.localcontext():
        assert run_due(queue, tasks) if inline else start_worker(*tasks, concurrency=1).wait_idle()
    assert seen == [(None, 28)] * 5


@pytest.mark.parametrize("hangs", [False, True])
def test_process_timeout_starts_after_import(queue, clock, start_worker, wait_until, tmp_path, monkeypatch, hangs):
    (tmp_path / "slow_tasks.py").write_text(SLOW_MODULE)
    monkeypatch.syspath_prepend(tmp_path)
    parse = importlib.import_module("slow_tasks").parse
    del sys.modules["slow_tasks"]
    parse.enqueue(queue, ACME)
    worker = start_worker(parse, reaper=False)
    wait_until((tmp_path / "importing").exists)
    clock.advance(secs=300 if hangs else 60)
    if not hangs:
        (tmp_path / "go").touch()
        wait_until(lambda: any(event.detail == "started" for event in queue.list()[0].events))
        clock.advance(secs=2)
    assert worker.wait_idle()
    assert ("did not start within 300 s" if hangs else "ran longer than 2") in queue.list()[0].last_error


@pytest.mark.quick
def test_coroutine_timeout_excludes_waiting_for_the_loop(queue, clock, start_worker, wait_until):
    proceed, started = threading.Event(), threading.Event()

    @task("blocks")
    async def blocks(job: Job) -> None:
        proceed.wait(20)

    @task("quick", timeout_secs=2)
    async def quick(job: Job) -> None: ...

    @task("witness", timeout_secs=3, max_attempts=1)
    def witness(job: Job) -> None:
        started.set()
        job.lost.wait()
        proceed.set()

    queue.enqueue_many(ACME, [blocks.spec(), quick.spec(), witness.spec()])
    worker = start_worker(blocks, quick, witness)
    assert started.wait(20)
    clock.advance(secs=3)
    assert worker.wait_idle()
    assert queue.list(kinds="quick")[0].state is JobState.COMPLETED


def test_every_coroutine_gets_a_thread(queue, start_worker):
    barrier = threading.Barrier(40)

    @task("meet")
    async def meet(job: Job) -> None:
        await asyncio.to_thread(barrier.wait, 20)

    queue.enqueue_many(ACME, [meet.spec()] * 40)
    assert start_worker(meet, concurrency=40).wait_idle()
    assert queue.counts()[JobState.COMPLETED] == 40


@pytest.mark.quick
def test_hung_loop_threads_are_replaced_and_reported(queue, clock, start_worker, wait_until, monkeypatch):
    monkeypatch.setattr(event_loop, "CANCEL_TIMEOUT_SECS", 0)
    monkeypatch.setattr("telha_queue.worker.execution.event_loop.usable_cpus", lambda: 1)  # 6 threads at concurrency=1
    started, proceed = threading.Barrier(7), threading.Event()

    @task("hang", timeout_secs=1, max_attempts=1)
    async def hang(job: Job) -> None:
        await asyncio.gather(*(asyncio.to_thread(lambda: (started.wait(20), proceed.wait(60))) for _ in range(6)))

    @task("quick", max_attempts=1)
    async def quick(job: Job) -> None:
        await asyncio.to_thread(int, "x")

    queue.enqueue_many(ACME, [hang.spec(), quick.spec()])
    worker = start_worker(hang, quick, concurrency=1)
    started.wait(20)
    clock.advance(secs=1)
    assert worker.wait_idle(20)
    assert "ValueError: invalid literal" in queue.list(kinds="quick")[0].last_error
    assert (worker.abandoned, worker.is_healthy) == (6, False)
    proceed.set()
    wait_until(lambda: worker.abandoned == 0)
    assert worker.is_healthy


@pytest.mark.quick
@pytest.mark.parametrize("queued_first", [False, True])
def test_full_pool_replaces_an_abandoned_thread(queued_first):
    started = SimpleQueue()
    pool = ThreadPool("test", 1, lambda event: (started.put(threading.get_ident()), event.wait(60)))
    first, hung = threading.Event(), threading.Event()
    pool.submit(first)
    pool.submit(hung)
    first.set()
    [ident] = {started.get(timeout=20), started.get(timeout=20)}
    if queued_first:
        pool.submit(first)
    pool.abandon(ident)
    if not queued_first:
        pool.submit(first)
    assert started.get(timeout=20) != ident
    hung.set()
    pool.stop()


def test_pool_that_cannot_start_a_thread_uses_those_it_has(monkeypatch, caplog):
    def refuse(thread):
        raise RuntimeError("can't start new thread")

    started, proceed = SimpleQueue(), threading.Event()
    pool = ThreadPool("test", 4, lambda item: (started.put(item), proceed.wait(20)))
    pool.submit(1)
    assert started.get(timeout=20) == 1
    with monkeypatch.context() as patch:
        patch.setattr(threading.Thread, "start", refuse)
        pool.submit(2, 3)
        proceed.set()
        assert [started.get(timeout=20) for _ in range(2)] == [2, 3]
    pool.stop()
    assert "can't start new thread" in caplog.text


def test_slow_item_after_quick_ones_delays_no_other():
    def run(item):
        if item == "slow":
            assert last_ran.wait(20)
            finished.set()
        elif item == "last":
            last_ran.set()

    def submit_more():
        with is_submitting:  # a thread that skipped its turn could leave both asleep with batches left
            if batch := next(batches, None):
                pool.submit(*batch)

    last_ran, finished, is_submitting = threading.Event(), threading.Event(), threading.Lock()
    batches = iter([["quick"] * 8] * 200 + [["slow", "last"]])
    pool = ThreadPool("test", 2, run, submit_more)
    pool.submit("quick")
    assert finished.wait(20)
    pool.stop()
