"""The handlers of one worker share their writes, and each call keeps its own guarantees."""

import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from unittest.mock import Mock

import pytest

from telha_queue import App, JobSpec, JobState, Scope, Unique, connect, current_job
from telha_queue.errors import BacklogFull, LeaseConflict, StorageFull
from telha_queue.facade import combining
from telha_queue.server import Server, ServerSettings
from tests.polling import TIMEOUT_SECS, wait_until

HANDLERS = 4


class Handlers:
    """Holds running jobs, whose calls the test makes from its own threads."""

    def __init__(self, app, monkeypatch, stack):
        self.app, self.jobs, self.writes = app, [], []
        self.may_write, may_return = threading.Event(), threading.Event()
        self._monkeypatch = monkeypatch
        serve, store = combining._Writer.serve, combining._Writer._store
        monkeypatch.setattr(combining, "_OVERDUE_SECS", 3600)
        monkeypatch.setattr(combining._Writer, "serve", lambda *args: self.may_write.wait() and serve(*args))
        monkeypatch.setattr(combining._Writer, "_store", lambda *args: self.writes.append(len(args[1])) or store(*args))

        @app.task
        def hold() -> None:
            self.jobs.append(current_job())
            may_return.wait()

        app.workflow("sync")(lambda flow, text: flow.step("a", text.upper))

        @app.workflow("async")
        async def _(flow, text):
            return await flow.step("a", text.upper)

        app.queue.enqueue_many(app.scope, [hold.spec()] * HANDLERS)
        stack.enter_context(app.worker())
        stack.callback(may_return.set)
        self.threads = stack.enter_context(ThreadPoolExecutor(HANDLERS))
        stack.callback(self.may_write.set)
        wait_until(lambda: len(self.jobs) == HANDLERS)

    def crowd(self):
        self._monkeypatch.setattr(combining, "DIRECT_CALLS", 0)

    @contextmanager
    def one_write(self):
        """Let the writer run only when it has a request from every handler."""
        self.crowd()
        yield
        wait_until(lambda: len(self.app._source.access().combiner._thread._inbox.requests) == HANDLERS)
        self.may_write.set()

    def together(self, call):
        """Return the futures of `call(job)` for each job."""
        with self.one_write():
            return [self.threads.submit(call, job) for job in self.jobs]


@pytest.fixture(params=["postgresql", "server"])
def handlers(request, postgres_url, monkeypatch):
    with ExitStack() as stack:
        url = postgres_url
        if request.param == "server":
            server = Server(stack.enter_context(connect(url)), None, ServerSettings(grpc="127.0.0.1:0", http=None))
            url = stack.enter_context(server).listeners[0].address
        app = App(url)
        stack.callback(app.close)
        yield Handlers(app, monkeypatch, stack)


def stored(job):
    return job.queue.get(job.scope, job.job_id)


# Each call checks, as soon as it returns, that its write is committed.


def complete(job, **options):
    own = job.job_id.bytes
    with job.completing(result=own) as tx:
        tx.enqueue(job.scope, "next", own, **options)
        tx.enqueue(Scope.named(own.hex()), "other", own, delay_secs=60)
        tx.put("rows", own, own)
    assert [(each.kind, each.payload) for each in tx.jobs[1:]] == [("next", own), ("other", own)]
    assert (tx.jobs[0].job_id, stored(job).result, job.queue.data("rows").get(own)) == (job.job_id, own, own)


def checkpoint(job):
    job.checkpoint(job.job_id.bytes, durable=True)
    assert stored(job).durable_continuation == job.job_id.bytes


def errors_of(calls):
    return [(error := call.exception(TIMEOUT_SECS)) and type(error) for call in calls]


@pytest.mark.parametrize("call", [complete, checkpoint])
def test_calls_share_one_write_and_return_once_it_is_committed(handlers, call):
    assert (errors_of(handlers.together(call)), handlers.writes) == ([None] * HANDLERS, [HANDLERS])


@pytest.mark.parametrize("kind", ["sync", "async"])
def test_steps_share_one_write(handlers, kind):
    queue, scope = handlers.app.queue, handlers.app.scope
    with handlers.one_write():
        jobs = queue.enqueue_many(scope, [JobSpec(kind, b'{"text":"%c"}' % text) for text in b"abcd"])
    assert [queue.wait(scope, job.job_id, TIMEOUT_SECS).result for job in jobs] == [b'"%c"' % text for text in b"ABCD"]
    assert handlers.writes == [HANDLERS]


def test_direct_reports_of_progress_share_a_write(handlers):
    calls = handlers.together(lambda job: job.queue.progress(job.record, 0.25))
    assert ([call.result(TIMEOUT_SECS).progress for call in calls], handlers.writes) == ([0.25] * HANDLERS, [HANDLERS])


@pytest.mark.quick
@pytest.mark.parametrize("call", [complete, checkpoint])
def test_lost_lease_fails_alone(handlers, call):
    lost = handlers.jobs[1]
    lost.queue.cancel(lost.scope, lost.job_id)
    assert errors_of(handlers.together(call)) == [None, LeaseConflict, None, None]
    assert lost.job_id.bytes not in [job.payload for job in lost.queue.list()]


def test_rejected_enqueue_fails_only_its_transaction(handlers):
    handlers.app.queue.set_limit("few", kinds="next", waiting=HANDLERS - 1)
    errors = errors_of(handlers.together(complete))
    assert (errors.count(None), stored(handlers.jobs[errors.index(BacklogFull)]).state) == (3, JobState.LEASED)


def test_write_with_an_unknown_outcome_is_not_repeated(handlers, monkeypatch):
    monkeypatch.setattr(handlers.app.queue._engine, "transact", Mock(side_effect=StorageFull("x", outcome="unknown")))
    assert (errors_of(handlers.together(complete)), handlers.writes) == ([StorageFull] * HANDLERS, [HANDLERS])


@pytest.mark.parametrize("call", [complete, checkpoint])
def test_locked_job_delays_only_itself(handlers, postgres, postgres_schema, call):
    with postgres.connect(autocommit=False) as other:
        other.execute(f"SELECT FROM {postgres_schema}.job WHERE id = %s FOR UPDATE", [handlers.jobs[0].job_id.bytes])
        locked, *free = handlers.together(call)
        assert (errors_of(free), locked.done()) == ([None] * 3, False)
    locked.result(TIMEOUT_SECS)


def test_lone_keyed_and_large_calls_wait_for_nobody(handlers):
    def fan_out(job):
        with job.completing() as tx:
            tx.enqueue_many(job.scope, [JobSpec("next")] * 100)

    lone, keyed, large, _ = handlers.jobs
    for call in (lambda job: job.progress(0.5), checkpoint, complete):
        handlers.threads.submit(call, lone).result(TIMEOUT_SECS)
    handlers.crowd()
    calls = handlers.threads.submit(complete, keyed, idempotency_key="key"), handlers.threads.submit(fan_out, large)
    assert (errors_of(calls), handlers.writes) == ([None, None], [])


@pytest.mark.parametrize("handlers", ["postgresql"], indirect=True)
@pytest.mark.parametrize("option", ["unique", "depends_on"])
def test_transaction_that_refers_to_another_job_shares_no_write(handlers, option):
    """A shared write applies all updates before any enqueue, so another handler's could change the result."""
    job, other, *_ = handlers.jobs
    handlers.crowd()
    handlers.may_write.set()
    complete(job, **{option: Unique("key") if option == "unique" else [other.job_id]})
    assert handlers.writes == []
    complete(other)
    assert handlers.writes == [1]
