"""Cancellations reach handlers without a lease renewal, and `on_cancel="interrupt"` stops them."""

import asyncio
import threading
import time
from itertools import pairwise
from unittest.mock import Mock

import pytest
from doomed_worker import spin

from telha_queue import AsyncFlow, Flow, JobState, Queue, Scope
from telha_queue._internal._worker import Phase
from telha_queue.errors import ConfigError, StorageError
from telha_queue.server.access import Permission
from telha_queue.testing import memory_queue
from telha_queue.worker import task
from telha_queue.worker.execution import event_loop
from telha_queue.worker.leasing import cancellations
from telha_queue.worker.processes import process_pool
from tests.app.conftest import live_app as live_app
from tests.app.conftest import served_directory as served_directory
from tests.polling import TIMEOUT_SECS, wait_until
from tests.processes import has_exited
from tests.server.conftest import directory as directory
from tests.server.conftest import jobs as jobs
from tests.server.conftest import serve as serve
from tests.server.conftest import tokens as tokens
from tests.workflows.test_tokens import make_app as make_app

ACME = Scope.named("acme")
INTERVAL_SECS = 0.01
SEVERAL_CHECKS_SECS = 0.1


@pytest.fixture(autouse=True)
def short_intervals(monkeypatch):
    monkeypatch.setattr(cancellations, "INTERVAL_SECS", INTERVAL_SECS)
    monkeypatch.setattr(cancellations, "MIN_RUN_SECS", 0)
    monkeypatch.setattr(event_loop, "CANCEL_TIMEOUT_SECS", INTERVAL_SECS)


@pytest.fixture
def queue(clock):
    with memory_queue(clock=clock) as queue:
        yield queue


@pytest.fixture
def finish(start_worker):
    yield (event := threading.Event())
    event.set()


@pytest.fixture
def run(queue, start_worker, finish):
    """run(style, count, **options): start handlers that ignore `job.lost`. Returns the worker and their jobs."""

    def start(style="coroutine", count=1, on_cancel="interrupt", client=queue, producer=queue, **options):
        started = []

        def thread(job):
            started.append(job)
            finish.wait(60)

        async def to_thread(job):
            await asyncio.to_thread(thread, job)

        async def coroutine(job):
            started.extend(job if isinstance(job, list) else [job])
            while not finish.is_set():
                await asyncio.sleep(INTERVAL_SECS)  # sleep: polls

        handler = {"thread": thread, "to_thread": to_thread, "coroutine": coroutine}[style]
        work = task("work", on_cancel=on_cancel, **options)(handler)
        producer.enqueue_many(ACME, [work.spec()] * count)
        worker = start_worker(work, queue=client, scope=ACME)
        wait_until(lambda: len(started) == count)
        return worker, *started

    return start


def cancel(queue, job):
    queue.cancel(ACME, job.job_id)
    assert job.lost.wait(TIMEOUT_SECS)
    assert job.lost.reason == "cancelled"


def test_coroutine_is_interrupted_with_a_lease_only_token(run, make_app, jobs):
    worker, job = run(client=make_app("worker", ACME, [Permission.LEASE]).queue, producer=jobs)
    cancel(jobs, job)
    wait_until(lambda: worker.counters.total("cancelled") == 1)


@pytest.mark.parametrize(
    ("style", "on_cancel"), [("coroutine", "notify"), ("thread", "interrupt"), ("to_thread", "interrupt")]
)
def test_code_that_goes_on_keeps_its_slot(queue, run, finish, style, on_cancel):
    worker, job = run(style, on_cancel=on_cancel)
    cancel(queue, job)
    assert not worker.wait_idle(SEVERAL_CHECKS_SECS)
    assert worker.abandoned == 0
    finish.set()
    assert worker.wait_idle(TIMEOUT_SECS)


@pytest.mark.quick
def test_timeout_still_abandons_the_thread_of_an_interrupted_coroutine(queue, run, clock):
    worker, job = run("to_thread", timeout_secs=30)
    cancel(queue, job)
    assert not worker.wait_idle(SEVERAL_CHECKS_SECS)
    clock.advance(secs=31)
    assert worker.wait_idle(TIMEOUT_SECS)
    wait_until(lambda: worker.abandoned == 1)


@pytest.mark.quick
def test_batch_is_interrupted_when_all_its_jobs_are_cancelled(queue, run):
    worker, first, second = run(count=2, batch=2)
    cancel(queue, first)
    assert not worker.wait_idle(SEVERAL_CHECKS_SECS)
    assert not second.lost
    cancel(queue, second)
    assert worker.wait_idle(TIMEOUT_SECS)


@pytest.mark.parametrize("then", ["retry", "purge", "renewal"])
def test_cancellation_during_an_outage_of_reads_interrupts_afterwards(queue, run, monkeypatch, clock, then):
    with monkeypatch.context() as patch:
        patch.setattr(Queue, "check_leases", Mock(side_effect=StorageError("down")))
        _, job = run()
        queue.cancel(ACME, job.job_id)
        if then == "retry":
            queue.retry(ACME, job.job_id)
            wait_until(lambda: queue.list(state=JobState.LEASED))
        elif then == "purge":
            queue.purge(ACME, [job.job_id])
        else:
            clock.advance(secs=150)
            assert job.lost.wait(TIMEOUT_SECS)
    wait_until(lambda: job.phase is Phase.FINISHING)
    assert len(queue.list(state=JobState.LEASED)) == (then == "retry")


@pytest.mark.quick
def test_one_read_per_interval_covers_only_long_jobs(run, start_worker, monkeypatch):
    reads = []

    def check(_, leases):
        reads.append((time.monotonic(), len(leases)))
        return ["held"] * len(leases)

    monkeypatch.setattr(Queue, "check_leases", check)
    monkeypatch.setattr(cancellations, "MIN_RUN_SECS", 3600)
    start_worker(task("idle")(lambda job: None))
    run(count=5)
    threading.Event().wait(SEVERAL_CHECKS_SECS)
    assert not reads
    monkeypatch.setattr(cancellations, "MIN_RUN_SECS", 0)
    wait_until(lambda: len(reads) > 3)
    for (earlier, _), (later, count) in pairwise(reads[:4]):
        assert later - earlier >= INTERVAL_SECS
        assert count == 5


def test_task_process_is_killed(queue, start_worker):
    job, worker = spin.enqueue(queue, ACME, b"report"), start_worker(spin)
    pid = int(wait_until(lambda: queue.get(ACME, job.job_id).continuation))
    cancelled = queue.cancel(ACME, job.job_id)
    assert worker.wait_idle(TIMEOUT_SECS)
    assert has_exited(pid)
    assert queue.get(ACME, job.job_id) == cancelled


def test_process_that_is_killed_while_starting_is_not_replaced(queue, start_worker, monkeypatch):
    job, children = spin.enqueue(queue, ACME), []

    def cancel_before_greeting(child, *_):
        children.append(child)
        queue.cancel(ACME, job.job_id)
        wait_until(lambda: child.is_killed)
        raise EOFError

    monkeypatch.setattr(process_pool._Child, "_receive", cancel_before_greeting)
    assert start_worker(spin).wait_idle(TIMEOUT_SECS)
    assert len(children) == 1


def test_unknown_value_is_rejected():
    with pytest.raises(ConfigError, match="on_cancel must be"):
        task("work", on_cancel="kill")(lambda job: None)


@pytest.mark.parametrize("is_async", [False, True], ids=["sync", "async"])
def test_interrupted_workflow_keeps_its_steps_and_cleans_up(live_app, is_async):
    calls = []

    @live_app.task()
    def clean_up() -> None:
        calls.append("clean-up")

    async def answer() -> None:
        calls.append("started")
        try:
            await asyncio.Event().wait()
        finally:
            await asyncio.sleep(SEVERAL_CHECKS_SECS)  # sleep: a second cancellation would end this
            calls.append("ended")

    async def on_loop(flow: AsyncFlow) -> None:
        await flow.defer("clean", clean_up.spec())
        await flow.step("answer", answer)
        calls.append("continued")

    def in_thread(flow: Flow) -> None:
        def wait() -> None:
            calls.append("started")
            flow.job.lost.wait(60)
            calls.append("ended")

        flow.defer("clean", clean_up.spec())
        flow.step("answer", wait)
        calls.append("continued")

    handle = live_app.workflow(on_cancel="interrupt")(on_loop if is_async else in_thread).enqueue()
    worker = live_app.worker()
    worker.start()
    wait_until(lambda: calls)
    handle.cancel()
    wait_until(lambda: len(calls) >= 3)
    assert worker.wait_idle(TIMEOUT_SECS)
    assert calls == ["started", "ended", "clean-up"]
    assert [step.name for step in handle.steps()] == ["clean"]
