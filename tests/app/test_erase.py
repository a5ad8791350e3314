"""A job that still runs when its scope is erased cannot enqueue into it."""

import asyncio
import threading
from contextvars import copy_context

import pytest

from telha_queue import App, Queue, Scope, connect_async, current_job, current_jobs, erasing
from telha_queue.errors import JobNotFound
from telha_queue.facade import running_jobs
from telha_queue.facade.running_jobs import TRUST_US
from telha_queue.testing import ManualClock, memory_queue
from telha_queue.worker import Worker, task
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.leasing.cancellations import CancellationWatcher
from tests.owners import end_owners
from tests.polling import TIMEOUT_SECS, wait_until

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
process_app = App("unused")


@process_app.task
def index(secret: str) -> None:
    pass


@process_app.task(process=True)
def crawl() -> None:
    index.enqueue("first")
    assert current_job().lost.wait(TIMEOUT_SECS)
    wait_until(lambda: not process_app.queue.scopes())
    with pytest.raises(JobNotFound):
        index.enqueue("late")
    index.options(scope=GLOBEX).enqueue("refused")


@task("explicit", process=True)
def explicit_crawl(job) -> None:
    with Queue.open(job.payload.decode(), shared=True) as queue:
        queue.enqueue(ACME, index.kind)
        wait_until(lambda: not queue.scopes() and not queue.paused())  # the erase has stopped waiting
        with pytest.raises(JobNotFound):
            queue.enqueue(ACME, index.kind)
        queue.enqueue(GLOBEX, index.kind)


def test_no_way_to_enqueue_brings_the_scope_back(live_app):
    started, erased, refused = threading.Barrier(4), threading.Event(), []
    follow_up = live_app.task("follow_up")(index.__wrapped__)

    def in_transaction():
        with live_app.queue.transaction() as tx:
            tx.enqueue_many(ACME, [follow_up.spec("card")])

    def attempt(*calls):
        started.wait(TIMEOUT_SECS)
        assert erased.wait(TIMEOUT_SECS)
        for call in calls:
            with pytest.raises(JobNotFound):
                call()
            refused.append(call)

    @live_app.task
    def export() -> None:
        attempt(
            lambda: follow_up.enqueue("card"),
            lambda: follow_up.options(scope=ACME, priority=1).enqueue("card"),
            lambda: asyncio.run(follow_up.enqueue_async("card")),
            lambda: live_app.queue.enqueue_many(ACME, [follow_up.spec("card")]),
            lambda: live_app.queue.enqueue(ACME, "follow_up", b"card"),
            in_transaction,
        )
        follow_up.options(scope=GLOBEX).enqueue("other tenant")

    @live_app.task(batch=2)
    def embed(text: list[str]) -> None:
        attempt(lambda: follow_up.options(scope=current_jobs()[0].scope).enqueue("card"))

    @live_app.task
    def flood() -> None:
        follow_up.enqueue("card")
        started.wait(TIMEOUT_SECS)
        while not erased.wait(0.05):
            follow_up.enqueue("card")

    export.options(scope=ACME).enqueue()
    embed.options(scope=ACME).enqueue("text")
    flood.options(scope=ACME).enqueue()
    with live_app.worker(exclude=[follow_up], concurrency=4):
        started.wait(TIMEOUT_SECS)
        try:
            live_app.queue.erase(ACME)
        finally:
            erased.set()
    assert (len(refused), live_app.queue.scopes()) == (7, [GLOBEX])


def test_cancelled_job_can_still_enqueue(live_app):
    started = threading.Event()
    clean_up = live_app.task("clean_up")(index.__wrapped__)

    @live_app.task
    def export() -> None:
        started.set()
        assert current_job().lost.wait(TIMEOUT_SECS)
        clean_up.enqueue("file")

    handle = export.options(scope=ACME).enqueue()
    with live_app.worker(exclude=[clean_up]):
        assert started.wait(TIMEOUT_SECS)
        handle.cancel()
    assert len(live_app.queue.list(ACME, kinds="clean_up")) == 1


@pytest.mark.parametrize("is_explicit", [False, True], ids=["app", "explicit"])
def test_task_in_a_process(request, tmp_path, is_explicit):
    request.addfinalizer(lambda: end_owners(tmp_path))
    request.addfinalizer(process_app.close)
    process_app._source.relocate(App(tmp_path / "jobs")._source.location)
    queue = process_app.queue
    queue.enqueue_many(ACME, [explicit_crawl.spec(bytes(tmp_path / "jobs")) if is_explicit else crawl.spec()])
    with process_app.worker(only=[crawl, explicit_crawl], tasks=[explicit_crawl]):
        wait_until(lambda: queue.list(ACME, kinds=index.kind))
        queue.erase(ACME)
        wait_until(queue.scopes)
    assert queue.scopes() == [GLOBEX]


@pytest.fixture
def stalled(monkeypatch):
    """A queue and its clock. No worker notices a cancellation, as if its process were stopped."""
    monkeypatch.setattr(CancellationWatcher, "start", lambda watcher: None)
    monkeypatch.setattr(erasing, "NOTICE_SECS", 0)
    with memory_queue(clock=(clock := ManualClock())) as queue:
        yield queue, clock


def run_one(queue, handler):
    """Run a job of an explicit task, and wait for its handler."""
    has_returned = threading.Event()

    @task("export")
    def export(job):
        try:
            handler(job)
        finally:
            has_returned.set()

    export.enqueue(queue, ACME)
    with Worker(queue, tasks=[export], scope=ACME):
        assert has_returned.wait(TIMEOUT_SECS)


def test_stalled_worker_reads_before_an_explicit_task_enqueues(stalled):
    (queue, clock), refused = stalled, []

    def handler(job):
        queue.erase(ACME)
        clock.advance(TRUST_US / 1e6 + 0.1)
        with pytest.raises(JobNotFound):
            job.queue.enqueue(ACME, "follow_up", b"card")
        refused.append(bool(job.lost))

    run_one(queue, handler)
    assert (refused, queue.scopes()) == ([False], [])


def test_one_read_confirms_a_lease_for_a_while(stalled, monkeypatch):
    (queue, clock), reads, counts, check_leases = stalled, [], [], Queue.check_leases
    monkeypatch.setattr(Queue, "check_leases", lambda *args: reads.append(1) or check_leases(*args))

    def handler(job):
        for secs in 0, TRUST_US / 1e6 + 0.1, 0:
            clock.advance(secs)
            queue.enqueue(ACME, "follow_up")
            counts.append(len(reads))

    run_one(queue, handler)
    assert counts == [0, 1, 1]


def test_thread_that_outlives_a_purged_job_can_enqueue(stalled):
    (queue, clock), contexts = stalled, []
    run_one(queue, lambda job: contexts.append(copy_context()))
    assert queue.purge(ACME, [job.job_id for job in queue.list(ACME)])
    clock.advance(60)
    assert contexts[0].run(queue.enqueue, ACME, "later").is_new


def test_one_job_of_a_batch_stands_for_its_scope(stalled, monkeypatch):
    (queue, clock), reads, check_leases, has_returned = stalled, [], Queue.check_leases, threading.Event()
    monkeypatch.setattr(Queue, "check_leases", lambda *args: reads.append(1) or check_leases(*args))

    @task("embed", batch=3)
    def embed(jobs):
        clock.advance(TRUST_US / 1e6 + 0.1)
        for _ in jobs:
            queue.enqueue(ACME, "follow_up")
        has_returned.set()

    queue.enqueue_many(ACME, [embed.spec()] * 3)
    with Worker(queue, tasks=[embed], scope=ACME):
        assert has_returned.wait(TIMEOUT_SECS)
    assert (len(reads), len(queue.list(ACME, kinds="follow_up"))) == (1, 3)


@pytest.mark.parametrize("location", ["server", "postgresql"])
def test_async_queue_confirms_a_lease_without_blocking_its_loop(request, monkeypatch, location):
    is_server, readers = location == "server", []
    target = request.getfixturevalue("served_directory" if is_server else "postgres_url")
    address = f"unix:{target}/telha.sock" if is_server else target
    monkeypatch.setattr(running_jobs, "TRUST_US", -60_000_000)  # every lease is in doubt
    monkeypatch.setattr(RunningJob, "_confirm_lease", lambda job: readers.append(threading.get_ident()))
    request.addfinalizer((app := App(address)).close)

    @app.task(max_attempts=1)
    async def export() -> int:
        async with connect_async(address) as queue:
            await queue.enqueue(app.scope, "follow_up")
        return threading.get_ident()

    with app.worker():
        loop_thread = export.enqueue().result(TIMEOUT_SECS)
    assert len(readers) == 1
    assert loop_thread not in readers
