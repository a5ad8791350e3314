"""A worker is not ready while a log call keeps it from storing outcomes."""

import logging
import threading
from contextlib import contextmanager

import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import StorageError
from telha_queue.worker import Throttled, task
from telha_queue.worker.leasing import outcome_writer
from telha_queue.worker.monitoring import log_stalls, outcome_reporter

pytestmark = pytest.mark.quick


@contextmanager
def stalled_log(text):
    """Block the first log call whose message has `text`. Yields an event that is set once it blocks."""
    has_stalled, is_read = threading.Event(), threading.Event()

    class Stalling(logging.Handler):
        def emit(self, record):
            if text in record.getMessage():
                has_stalled.set()
                is_read.wait()

    handler, log = Stalling(), logging.getLogger("telha_queue.worker")
    log.addHandler(handler)
    try:
        yield has_stalled
    finally:
        is_read.set()
        log.removeHandler(handler)


@pytest.fixture(autouse=True)
def _log_everything(caplog):
    caplog.set_level(logging.INFO, "telha_queue.worker")


@task("charge")
def charge(job):
    if job.payload == b"fail":
        raise ConnectionError("the payment service is down")
    if job.payload == b"throttle":
        raise Throttled(3600)


@pytest.mark.parametrize(("payload", "text"), [(b"fail", "failed"), (b"throttle", "is throttled")])
def test_worker_is_not_ready_until_a_long_log_call_returns(queue, start_worker, wait_until, monkeypatch, payload, text):
    worker = start_worker(charge)
    with stalled_log(text) as has_stalled:
        queue.enqueue(Scope.SYSTEM, "charge", payload)
        assert has_stalled.wait(60)
        monkeypatch.setattr(log_stalls, "STALL_SECS", 3600)
        assert worker.is_ready
        monkeypatch.setattr(log_stalls, "STALL_SECS", 0)
        assert (worker.is_ready, worker.status()["ready"], worker.is_healthy) == (False, False, True)
    wait_until(lambda: worker.is_ready)


def test_write_that_is_retried_is_no_stalled_log(queue, start_worker, wait_until, monkeypatch):
    tries = []

    def fail(*arguments):
        tries.append(log_stalls.has_stalled_call())
        raise StorageError("the server is unreachable")

    monkeypatch.setattr(log_stalls, "STALL_SECS", 0)
    with monkeypatch.context() as patch:
        patch.setattr(outcome_writer, "requeue", fail)
        start_worker(charge)
        queue.enqueue(Scope.SYSTEM, "charge", b"throttle")
        wait_until(lambda: len(tries) > 1)
    assert not any(tries)


def test_timed_record_names_its_caller(caplog):
    outcome_reporter.log.warning("called")
    assert caplog.records[-1].funcName == "test_timed_record_names_its_caller"


def test_stop_releases_waiting_jobs_before_it_logs(queue, start_worker, wait_until):
    may_return = threading.Event()
    for _ in range(2):
        queue.enqueue(Scope.SYSTEM, "wait")
    worker = start_worker(task("wait")(lambda job: may_return.wait() and None), concurrency=1, prefetch=1)
    wait_until(lambda: queue.counts()[JobState.LEASED] == 2)
    stopping = threading.Thread(target=worker.stop, args=[60])
    with stalled_log("is stopping") as has_stalled:
        stopping.start()
        try:
            assert has_stalled.wait(60)
            assert log_stalls.would_block()
            wait_until(lambda: queue.counts()[JobState.PENDING] == 1)
        finally:
            may_return.set()
    stopping.join()
