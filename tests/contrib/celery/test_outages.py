"""The writes that follow a task, while the queue is unreachable or its disk is full."""

import json
import signal
import sys
from contextlib import ExitStack, contextmanager
from contextvars import copy_context
from itertools import count
from types import SimpleNamespace

import celery
import pytest
from celery import chord, states
from celery.app.task import Context
from celery.exceptions import Retry
from kombu.exceptions import OperationalError

from telha_queue import JobState, Queue, connect
from telha_queue.contrib.celery import close_queues, outages
from telha_queue.contrib.celery.location import Location
from telha_queue.contrib.celery.overflow import Overflow, in_worker
from telha_queue.data import Data
from telha_queue.errors import StorageFull
from telha_queue.server import Server, ServerSettings
from telha_queue.testing import memory_queue
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS
from tests.contrib.celery.jobs import FLAGS, ended, jobs_of, summary
from tests.contrib.celery.outcome_tasks import wait_and_end
from tests.contrib.celery.support import CONTROL_SCOPE, SCOPE, Broker, client_app, run_worker, wait_until
from tests.contrib.celery.tasks import echo
from tests.postgres import servers
from tests.selection import narrowed

WAITING = "waiting until the queue is available"
CALLS = {Queue: ("_commit", "enqueue", "cancel", "purge", "counts"), Data: ("get", "scan"), Location: ("open",)}


class Fault:
    """Fails one call to the queue, before or after it has taken effect."""

    def __init__(self, monkeypatch):
        self.calls_left, self.is_applied = -1, False
        for owner, names in CALLS.items():
            for name in names:
                monkeypatch.setattr(owner, name, self._wrap(getattr(owner, name)))

    def _wrap(self, method):
        def call(*args, **kwargs):
            self.calls_left -= 1
            if self.calls_left != -1:
                return method(*args, **kwargs)
            if self.is_applied:
                method(*args, **kwargs)
            raise StorageFull("the disk is full", outcome="unknown")

        return call


@pytest.fixture
def jobs(monkeypatch):
    with memory_queue() as queue:
        monkeypatch.setattr(Location, "open", lambda *_: queue)
        yield queue


@pytest.fixture
def fault(jobs, monkeypatch):
    monkeypatch.setattr(outages, "_MIN_PAUSE_SECS", 1e-6)
    return Fault(monkeypatch)


def as_worker(call, *args):
    context = copy_context()
    context.run(in_worker.set, True)
    return context.run(call, *args)


@pytest.mark.quick
@pytest.mark.parametrize("is_applied", narrowed([False, True], True))
@pytest.mark.parametrize("has_room", narrowed([True, False], True))
def test_chord_starts_its_body_once_whichever_call_fails(jobs, fault, is_applied, has_room):
    fault.is_applied = is_applied
    for position in count():
        with client_app("telha:///unused", task_publish_retry_policy={"max_retries": 0}) as app:
            name = f"q{position}"
            if not has_room:
                jobs.set_limit(name, scope=SCOPE, kinds=[f"{name}:"], waiting=1)
                jobs.enqueue(SCOPE, f"{name}:other")
            part = Context(id=name, group=name, group_index=0, chord=echo.s().set(queue=name))
            app.backend.set_chord_size(name, 1)
            fault.calls_left = position
            as_worker(app.backend.mark_as_done, name, 7, part)
            has_failed, fault.calls_left = fault.calls_left < 0, -1
            assert app.backend.get_result(name) == 7
        jobs.remove_limit(name)
        Overflow(jobs).drain()
        assert len(jobs.list(SCOPE, kinds=f"{name}:echo")) == 1
        assert not jobs.list(CONTROL_SCOPE, state=JobState.DEAD)  # the claim
        if not has_failed:
            break
    assert position > 20


@pytest.mark.quick
@pytest.mark.parametrize(
    ("caller", "settings", "result"),
    [
        (lambda call, *args: call(*args), {}, 7),
        (as_worker, {"result_backend_always_retry": False}, 7),
        (as_worker, {"result_backend_max_retries": 3}, 7),
        (as_worker, {}, Retry("cancelled by Celery")),
    ],
)
def test_results_that_are_not_waited_for(fault, caller, settings, result):
    with client_app("telha:///unused", **settings) as app:
        fault.calls_left = 0
        with pytest.raises(StorageFull):
            caller(app.backend.store_result, "id", result, states.RETRY)


@pytest.mark.quick
@pytest.mark.parametrize(("caller", "retries"), [(lambda call, *args: call(*args), True), (as_worker, False)])
def test_messages_that_are_not_waited_for(fault, caller, retries):
    with client_app("telha:///unused", task_publish_retry=retries, task_publish_retry_policy={"max_retries": 0}):
        echo.delay(1)
        fault.calls_left = 0
        with pytest.raises(OperationalError, match="the disk is full"):
            caller(echo.delay, 1)


@pytest.mark.quick
def test_worker_waits_although_an_earlier_one_of_its_process_has_stopped(fault, monkeypatch):
    monkeypatch.setattr(outages, "SHUTDOWN_SECS", -1)
    step = outages.ShutdownStep(None)
    with client_app("telha:///unused") as app:
        step.close(None)
        fault.calls_left = 0
        with pytest.raises(StorageFull):
            as_worker(app.backend.mark_as_done, "id", 7)
        step.include(SimpleNamespace(steps=[]))
        fault.calls_left = 0
        as_worker(app.backend.mark_as_done, "id", 7)
        assert app.backend.get_result("id") == 7


@pytest.mark.quick
def test_repeated_message_that_has_filled_the_backlog_is_stored_once(jobs, fault):
    fault.is_applied = True
    for position in count():
        name = f"q{position}"
        jobs.set_limit(name, scope=SCOPE, kinds=[f"{name}:"], waiting=1)
        with client_app("telha:///unused", task_publish_retry_policy={"max_retries": 0}):
            fault.calls_left = position
            as_worker(echo.s(1).set(queue=name).delay)
            has_failed, fault.calls_left = fault.calls_left < 0, -1
        jobs.remove_limit(name)
        Overflow(jobs).drain()
        assert len(jobs.list(SCOPE, kinds=f"{name}:echo")) == 1
        if not has_failed:
            break


@pytest.fixture
def store():
    return "server"


@pytest.fixture
def service(store, tmpfs_path):
    """A broker, and a context in which its server is down."""
    with ExitStack() as stack:
        if store == "postgres":
            database = stack.enter_context(servers.Server())
            url, queue = f"telha+{database.url()}", stack.enter_context(connect(database.url()))
            stop, start = database.stop, database.start
        else:
            path = tmpfs_path / "queue"
            url, queue = f"telha+unix://{path}/telha.sock", stack.enter_context(Queue.open(path, FAST_CONFIG))
            serving = stack.enter_context(ExitStack())
            stop = serving.close

            def start():
                serving.enter_context(Server(queue, path, ServerSettings(http=None, grace_secs=0.1)))

            start()

        @contextmanager
        def outage():
            stop()
            yield
            start()

        stack.callback(close_queues)
        yield SimpleNamespace(broker=Broker(url, queue, tmpfs_path), outage=outage)


@pytest.fixture
def broker(service):
    return service.broker


@contextmanager
def hasty_worker(broker, *flags, **settings):
    """Yield a worker whose calls give up at once, and a function that counts the times that it has begun to wait."""
    log, options = broker.folder / "log", {"patience_secs": 0.1}
    settings |= {
        "broker_transport_options": options,
        "result_backend_transport_options": options,
    }
    with run_worker(broker, *FLAGS, f"--logfile={log}", *flags, **settings) as worker:
        try:
            yield worker, lambda: log.read_text().count(WAITING)
        finally:
            sys.stderr.write(log.read_text())


@pytest.mark.parametrize(("store", "pool"), [("server", "prefork"), ("server", "gevent"), ("postgres", "threads")])
def test_tasks_that_end_during_an_outage(app, service, broker, gate, pool):
    def task(how):
        return wait_and_end.s(gate.getsockname(), how)

    ways = ["return", "raise", "retry", "replace", *(["kill"] if pool == "prefork" else [])]
    chords = {how: chord([task(how)], echo.s())() for how in ways}
    chain = (task("chain") | echo.s())()
    with hasty_worker(broker, f"--pool={pool}", f"--concurrency={len(ways) + 1}") as (_, waits):
        running = [gate.accept()[0] for _ in range(len(ways) + 1)]
        with service.outage():
            for connection in running:
                connection.close()
            wait_until(lambda: waits() >= len(ways))
        values = {how: result.get(timeout=2 * TIMEOUT_SECS, propagate=False) for how, result in chords.items()}
        assert chain.get(timeout=TIMEOUT_SECS) == "chain"
        ends = {how: summary(ended(broker, result.parent.results[0])) for how, result in chords.items()}
    assert [values[how] for how in ("return", "retry", "replace")] == [["return"], ["retry"], [1]]
    assert [ends[how]["state"] for how in ("return", "retry", "replace")] == ["SUCCESS", "RETRY", "REPLACED"]
    assert "order 17" in str(values["raise"])
    assert ends["raise"].startswith("KeyError")
    assert "kill" not in ways or "WorkerLostError" in repr(values["kill"])
    assert [len(jobs_of(broker, result)) for result in (chain, chords["return"])] == [1, 1]


@pytest.mark.parametrize("acks_late", [False, True])
def test_lease_that_is_reaped_during_an_outage(app, service, broker, gate, acks_late):
    result = chord([wait_and_end.s(gate.getsockname(), "return")], echo.s())()
    [part] = result.parent.results
    with hasty_worker(broker, "--concurrency=1", task_acks_late=acks_late) as (_, waits):
        with gate.accept()[0] as running, service.outage():
            running.close()
            wait_until(waits)
            broker.queue.pause(SCOPE, "celery:wait_and_end")  # so the job is not delivered again
            assert broker.queue.reclaim(jobs_of(broker, part)[0]).state == JobState.PENDING
        assert result.get(timeout=2 * TIMEOUT_SECS) == ["return"]
        assert json.loads(ended(broker, part).result)["state"] == "SUCCESS"


def test_warm_shutdown_waits_for_the_queue(app, service, broker, gate):
    result = wait_and_end.delay(gate.getsockname(), "return")
    with hasty_worker(broker, "--concurrency=1") as (worker, waits):
        with gate.accept()[0] as running, service.outage():
            worker.terminate()
            running.close()
            wait_until(waits)
        worker.wait(2 * TIMEOUT_SECS)
    assert (result.state, ended(broker, result).state) == (states.SUCCESS, JobState.COMPLETED)


@pytest.mark.parametrize(
    ("pool", "how", "shutdown_secs"),
    [("prefork", signal.SIGTERM, 0.1), ("prefork", signal.SIGQUIT, 3600), ("threads", signal.SIGQUIT, 3600)],
)
def test_shutdown_ends_although_the_outage_lasts(app, service, broker, gate, pool, how, shutdown_secs):
    if how is signal.SIGQUIT and celery.VERSION < (5, 6):
        pytest.skip("this Celery announces a cold shutdown only after its pool has stopped")
    wait_and_end.delay(gate.getsockname(), "return")
    with (
        hasty_worker(broker, f"--pool={pool}", "--concurrency=1", shutdown_secs=shutdown_secs) as (worker, waits),
        gate.accept()[0] as running,
        service.outage(),
    ):
        running.close()
        wait_until(waits)
        worker.send_signal(how)
        worker.wait(2 * TIMEOUT_SECS)
