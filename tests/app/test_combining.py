"""Concurrent enqueues share a write, and each caller keeps its own guarantees."""

import asyncio
import gc
import logging
import os
import signal
import threading
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor

import grpc
import pytest
from opentelemetry.sdk.trace import TracerProvider

from telha_queue import App
from telha_queue.client.channel_pool import NOT_SENT
from telha_queue.client.shielding import CallFailed
from telha_queue.errors import BacklogFull, InvalidArgument, JobError, JobNotFound, StorageError, StorageFull
from telha_queue.facade import combining, shared_waits
from telha_queue.server.grpc.dispatcher import internal_error
from telha_queue.wire.messages import CALLS
from telha_queue.worker import Worker
from tests.polling import TIMEOUT_SECS, run_ready_tasks, wait_until


def echo(text: str) -> str:
    return text


@pytest.fixture
def writes(monkeypatch):
    """The number of jobs in each shared write. The first write waits for `writes.may_start`."""

    class Writes(list):
        may_start = threading.Event()

    writes, store = Writes(), combining._Writer._store

    def record(self, batch):
        writes.append(len(batch))
        assert writes.may_start.wait(TIMEOUT_SECS)
        return store(self, batch)

    monkeypatch.setattr(combining._Writer, "_store", record)
    monkeypatch.setattr(combining, "_OVERDUE_SECS", 3600)
    return writes


def during_a_write(task, writes, calls, before_write=lambda started: None):
    """Start the calls while another is being written, and return their outcomes."""

    async def main():
        task._source.queue()
        task._source.note_codec(task.task)
        first = asyncio.create_task(task.enqueue_async("first"))
        await asyncio.to_thread(wait_until, lambda: writes)
        started = [*map(asyncio.create_task, calls)]
        await run_ready_tasks()
        before_write(started)
        await run_ready_tasks()
        writes.may_start.set()
        return (await asyncio.gather(first, *started, return_exceptions=True))[1:]

    return asyncio.run(main())


@pytest.mark.parametrize("scopes", [1, 20])
def test_callers_share_a_write_and_keep_their_jobs_and_traces(live_app, writes, scopes):
    task, tracer = live_app.task()(echo), TracerProvider().get_tracer("test")

    async def call(number):
        with tracer.start_as_current_span("request") as span:
            handle = await task.options(scope=f"tenant{number % scopes}").enqueue_async(str(number))
        return handle, f"{span.get_span_context().trace_id:032x}"

    outcomes = during_a_write(task, writes, map(call, range(20)))
    assert writes == [1, 20]
    for number, (handle, trace_id) in enumerate(outcomes):
        job = handle.record()
        assert (job.payload, job.scope.name) == (task.spec(str(number)).payload, f"tenant{number % scopes}")
        assert trace_id in job.headers["traceparent"]
    assert [handle.job_id for handle, _ in outcomes] == sorted(handle.job_id for handle, _ in outcomes)


@pytest.mark.parametrize("other_scope", ["app", "other"])
def test_rejected_cancelled_and_large_calls_affect_no_other(live_app, writes, other_scope):
    task = live_app.task()(echo)
    live_app.queue.set_limit("one", by="group", waiting=1)
    full, keyed = task.options(group="full"), task.options(idempotency_key="key")
    calls = [each.enqueue_async("") for each in (task, full, full, task.options(priority=-1), keyed, keyed)]
    calls += [task.options(scope=other_scope).enqueue_async(text) for text in ("", "x" * 100_000)]
    outcomes = during_a_write(task, writes, calls, lambda started: started[0].cancel())
    assert [type(outcomes[index]) for index in (0, 2, 3)] == [asyncio.CancelledError, BacklogFull, InvalidArgument]
    assert outcomes[4].job_id == outcomes[5].job_id
    assert len(live_app.queue.list()) == 6


def test_each_caller_gets_its_own_copy_of_a_storage_error(live_app, writes, monkeypatch):
    def fail(*args):
        raise StorageFull("full", outcome="unknown")

    task = live_app.task()(echo)
    monkeypatch.setattr(live_app.queue._engine, "enqueue_many", fail)
    first, second = during_a_write(task, writes, [task.enqueue_async(text) for text in "ab"])
    assert (writes, first.outcome, type(second), first is second) == ([1, 2], "unknown", StorageFull, False)


def test_later_callers_pass_an_overdue_write(live_app, writes, monkeypatch):
    task = live_app.task()(echo)
    monkeypatch.setattr(combining, "_OVERDUE_SECS", 0)
    during_a_write(task, writes, [task.enqueue_async("")], lambda _: wait_until(live_app.queue.list))
    assert writes == [1]


@pytest.mark.parametrize("options", [{"idempotency_key": "key"}, {"group": "limited"}])
def test_locked_row_holds_up_only_its_caller(postgres, postgres_url, writes, options):
    app = App(postgres_url + "&pool_size=2")
    task = app.task()(echo)
    with app.queue, postgres.connect(autocommit=False) as connection:
        app.queue.set_limit("few", by="group", waiting=5)
        task.options(**options).using(connection).enqueue("")

        async def other():
            await task.enqueue_async("")
            connection.rollback()

        *held, _ = during_a_write(task, writes, [*map(task.options(**options).enqueue_async, [""] * 4), other()])
        assert (writes[:2], [each.record().kind for each in held]) == ([1, 5], ["echo"] * 4)


def test_threads_keep_their_order_and_get_their_results(live_app, monkeypatch):
    for module in combining, shared_waits:
        monkeypatch.setattr(module, "DIRECT_CALLS", 1)
    task = live_app.task()(echo)

    def produce(thread):
        texts = [f"{thread} {number}" * (2000 if number == 3 else 1) for number in range(5)]
        handles = [*map(task.enqueue, texts)]
        ids = [handle.job_id for handle in handles]
        return ids == sorted(ids) and [handle.result(TIMEOUT_SECS) for handle in handles] == texts

    with live_app.worker(), ThreadPoolExecutor(8) as threads:
        assert all(threads.map(produce, range(8)))


def test_long_waits_are_woken_and_a_purged_job_fails_only_its_own(live_app, monkeypatch):
    monkeypatch.setattr(shared_waits, "_NEW_SECS", 0)
    monkeypatch.setattr(shared_waits, "_WATCH_SECS", 3600)
    task = live_app.task()(echo)
    never, purged, later = task.options(delay_secs=3600).enqueue(""), task.enqueue(""), task.enqueue("x" * 5000)
    purged.cancel()
    live_app.queue.purge(purged.scope, [purged.job_id])

    async def main():
        waits = [asyncio.create_task(each.result_async(3600)) for each in (never, purged, later)]
        with pytest.raises(JobNotFound):
            await waits[1]
        with live_app.worker():
            assert await asyncio.wait_for(waits[2], TIMEOUT_SECS) == "x" * 5000

    asyncio.run(main())


@pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")
@pytest.mark.parametrize("live_app", ["directory", "postgresql"], indirect=True)
def test_forked_child_has_its_own_threads(live_app):
    task = live_app.task()(echo)

    async def call():
        return await (await task.enqueue_async("a")).result_async(TIMEOUT_SECS)

    with live_app.worker():
        assert asyncio.run(call()) == "a"
        if not (pid := os.fork()):
            try:
                os._exit(asyncio.run(call()) + asyncio.run(call()) != "aa")
            finally:
                os._exit(2)
        assert os.waitpid(pid, 0)[1] == 0


@pytest.mark.parametrize("live_app", ["postgresql"], indirect=True)
def test_steps_share_a_write_and_a_lost_lease_fails_only_its_own(live_app, writes, monkeypatch):
    monkeypatch.setattr(combining, "DIRECT_CALLS", 0)
    workflow = live_app.workflow("flow")(lambda flow, text: flow.step("a", echo, text))
    runs = [
        workflow.handle(job.job_id) for job in live_app.queue.enqueue_many(live_app.scope, map(workflow.spec, "abcd"))
    ]
    with live_app.worker():
        waiting = live_app._source.access().combiner._thread._inbox.requests
        wait_until(lambda: sum(writes) + len(waiting) == 4)
        runs[2].cancel()
        writes.may_start.set()
        assert [runs[index].result(TIMEOUT_SECS) for index in (0, 1, 3)] == [*"abd"]
    assert (max(writes) > 1, runs[2].steps()) == (True, [])


def test_closing_stores_the_jobs_of_callers_that_have_left(live_app, monkeypatch):
    monkeypatch.setattr(combining, "_OVERDUE_SECS", 3600)  # a call that passes a slow write can still be cancelled
    task = live_app.task()(echo)

    async def main():
        await task.enqueue_async("")
        return [asyncio.create_task(task.enqueue_async("")) for _ in range(50)]

    asyncio.run(main())
    live_app.close()
    assert len(live_app.queue.list()) == 51


def test_code_of_the_application_does_not_run_on_the_loop(live_app):
    threads = set()

    @live_app.task()
    def total(numbers: Iterable[int]) -> None: ...

    for _ in range(2):
        asyncio.run(total.enqueue_async(threads.add(threading.get_ident()) or 1 for _ in "a"))
    assert threads
    assert threading.get_ident() not in threads


@pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")
@pytest.mark.parametrize("live_app", ["postgresql"], indirect=True)
def test_forked_worker_stores_steps_through_an_inherited_queue(live_app, monkeypatch):
    monkeypatch.setattr(combining, "DIRECT_CALLS", 0)
    monkeypatch.setattr(combining, "_OVERDUE_SECS", 3600)
    run = live_app.workflow("flow")(lambda flow: flow.step("a", echo, "a")).enqueue()
    queue = live_app.queue
    if not (pid := os.fork()):
        try:
            Worker(queue, tasks=live_app.tasks).run()
        finally:
            os._exit(2)
    try:
        assert run.result(TIMEOUT_SECS) == "a"
    finally:
        os.kill(pid, signal.SIGKILL)
        os.waitpid(pid, 0)


@pytest.mark.quick
@pytest.mark.parametrize("live_app", ["server"], indirect=True)
def test_write_that_may_have_been_applied_is_not_repeated(live_app, writes, monkeypatch):
    task, engine = live_app.task()(echo), live_app.queue._engine
    store = engine.enqueue_many

    def store_and_fail(*args):
        store(*args)
        raise internal_error(CALLS["EnqueueMany"])

    monkeypatch.setattr(engine, "enqueue_many", store_and_fail)
    outcomes = during_a_write(task, writes, map(task.enqueue_async, "ab"))
    assert len(live_app.queue.list()) == 3
    assert all(isinstance(each, JobError) for each in outcomes)


@pytest.mark.parametrize("live_app", ["server"], indirect=True)
def test_resend_to_a_busy_server_has_an_unknown_outcome(live_app, monkeypatch):
    task, transport = live_app.task()(echo), live_app.queue._engine.transport
    asyncio.run(task.enqueue_async("first"))
    attempt, codes = transport._attempt, [grpc.StatusCode.RESOURCE_EXHAUSTED, grpc.StatusCode.UNAVAILABLE]

    def lose_reply_then_refuse(name, *args, **options):
        if name != "Enqueue" or not codes:
            return attempt(name, *args, **options)
        if (code := codes.pop()) is grpc.StatusCode.UNAVAILABLE:
            attempt(name, *args, **options)
        raise CallFailed(code, "injected")

    monkeypatch.setattr(live_app.queue._engine, "_call", lambda *_: NOT_SENT)
    monkeypatch.setattr(transport, "_attempt", lose_reply_then_refuse)
    outcome = None
    try:
        asyncio.run(task.enqueue_async("once"))
    except StorageError as error:
        outcome = error.outcome
    assert (outcome, len(live_app.queue.list())) == ("unknown", 2)


@pytest.mark.parametrize("live_app", ["postgresql"], indirect=True)
def test_log_handler_can_enqueue_during_a_shared_write(live_app, monkeypatch):
    monkeypatch.setattr(combining, "DIRECT_CALLS", 0)
    task, handler = live_app.task()(echo), logging.NullHandler()
    handler.handle = lambda record: task.enqueue("alert")
    task.options(scope="acme").enqueue("")
    monkeypatch.setattr(logging.getLogger("telha_queue"), "handlers", [handler])
    threading.Thread(target=task.options(scope="acme ").enqueue, args=[""], daemon=True).start()  # logs a warning
    wait_until(lambda: len(live_app.queue.list()) == 3)


@pytest.mark.parametrize("live_app", ["postgresql"], indirect=True)
def test_log_handler_can_enqueue_a_job_whose_write_logs(live_app, monkeypatch):
    monkeypatch.setattr(combining, "DIRECT_CALLS", 0)
    task, handler, log = live_app.task()(echo), logging.Handler(), logging.getLogger("telha_queue")
    handler.emit = lambda record: record.msg == "alert" and task.options(scope="acme ").enqueue("")  # logs a warning
    task.options(scope="acme").enqueue("")
    monkeypatch.setattr(log, "handlers", [handler])
    threading.Thread(target=log.error, args=["alert"], daemon=True).start()
    try:
        wait_until(lambda: len(live_app.queue.list()) == 2)
    except BaseException:
        handler.createLock()  # the exit would wait for the old one
        raise


@pytest.mark.parametrize("live_app", ["postgresql"], indirect=True)
def test_writer_needs_no_log_handler_and_its_records_keep_their_order(live_app, monkeypatch, caplog):
    task, store = live_app.task()(echo), combining._Writer._store
    names = ["psycopg", "telha_queue.postgres", "asyncio", "root", "created.during.the.write"] * 5

    def log_and_store(self, batch):
        for name in names:
            logging.getLogger(name).warning("writing")
        return store(self, batch)

    task.enqueue("")
    monkeypatch.setattr(combining, "DIRECT_CALLS", 0)
    monkeypatch.setattr(combining._Writer, "_store", log_and_store)
    with ThreadPoolExecutor(1) as threads, caplog.handler.lock:
        threads.submit(task.enqueue, "").result(TIMEOUT_SECS)
    live_app.close()
    assert [record.name for record in caplog.records if record.msg == "writing"] == names


@pytest.mark.parametrize("is_closed", [True, False])
def test_writer_ends_with_its_app(tmp_path, is_closed):
    before, app = set(threading.enumerate()), App(tmp_path / "jobs")
    task = app.task()(echo)
    for _ in range(2):
        asyncio.run(task.enqueue_async(""))
    [writer] = [each for each in set(threading.enumerate()) - before if each.name == "telha-write"]
    if is_closed:
        app.close()
    else:
        del app, task
    wait_until(lambda: gc.collect() >= 0 and not writer.is_alive())
