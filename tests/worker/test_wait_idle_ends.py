"""`wait_idle` ends with the worker, whatever it is waiting for."""

import math
import threading
from unittest.mock import Mock

import pytest

from telha_queue import Queue, QueueConfig, Scope
from telha_queue.errors import StorageError, StoreClosed, Unauthenticated
from telha_queue.testing import memory_queue
from telha_queue.worker import Worker, task
from telha_queue.worker.leasing.limited_backlog import LimitedBacklog
from telha_queue.worker.leasing.poll_passes import PollPasses
from telha_queue.worker.leasing.reclaimer import Reclaimer
from telha_queue.worker.slots import Slots

pytestmark = pytest.mark.quick

quick = task("x")(lambda job: None)


@pytest.fixture(autouse=True)
def short_stop(monkeypatch):
    monkeypatch.setattr("telha_queue.worker.execution.stop_deadline.LOCAL_IDLE_SECS", 0.1)


@pytest.fixture
def resume():
    """An event that is set when the test has ended."""
    event = threading.Event()
    yield event
    event.set()


@pytest.fixture
def hang(resume):
    """A call that blocks, and then finds the queue closed."""

    def call(*args, **options):
        resume.wait()
        raise StoreClosed("the test has ended")

    return Mock(side_effect=call)


@pytest.fixture
def start_waiting(monkeypatch, wait_until):
    """Call `wait_idle` in a thread until it reaches a method. Returns the list that gets its result."""

    def start(worker, owner, name, **options):
        results, callers, method = [], set(), getattr(owner, name)

        def note_caller(*args):
            callers.add(threading.current_thread())
            return method(*args)

        def wait():
            results.append(worker.wait_idle(math.inf, **options))

        monkeypatch.setattr(owner, name, note_caller)
        thread = threading.Thread(target=wait, daemon=True)
        thread.start()
        wait_until(lambda: thread in callers)
        return results

    return start


@pytest.mark.parametrize("is_hung", [False, True], ids=["failing", "hung"])
def test_stop_ends_the_wait_for_a_poll(monkeypatch, start_waiting, wait_until, hang, is_hung):
    with memory_queue() as queue:
        lease_many = hang if is_hung else Mock(side_effect=StorageError("down"))
        monkeypatch.setattr(queue, "lease_many", lease_many)
        with Worker(queue, tasks=[quick]) as worker:
            wait_until(lambda: lease_many.called)
            results = start_waiting(worker, Slots, "notify")
        wait_until(lambda: results == [False])
        assert worker.wait_idle(math.inf) is False
        assert worker._poller.poll_now(60)  # a poll that never ran has not found the queue empty


def test_blocked_wake_delays_neither_the_timeout_nor_stop(monkeypatch, start_waiting, wait_until, hang, resume):
    wake = Mock(side_effect=resume.wait)  # as while a directory's owner is suspended
    with memory_queue() as queue:
        monkeypatch.setattr(queue, "wait_ready", hang)
        monkeypatch.setattr(queue, "wake", wake)
        with Worker(queue, tasks=[quick]) as worker:
            wait_until(lambda: hang.called)
            results = start_waiting(worker, Slots, "notify")
            wait_until(lambda: wake.called)
            assert [worker.wait_idle(0.01) for _ in range(3)] == [False] * 3
            assert wake.call_count == 1
        wait_until(lambda: results == [False])


def test_later_call_repeats_a_lost_wake(monkeypatch, wait_until, resume):
    wait_ready, lost_wake = Mock(side_effect=lambda *args: resume.wait()), Mock()
    with memory_queue() as queue:
        monkeypatch.setattr(queue, "wait_ready", wait_ready)
        monkeypatch.setattr(queue, "wake", lost_wake)
        with Worker(queue, tasks=[quick]) as worker:
            wait_until(lambda: wait_ready.called)
            wait_until(lambda: not worker.wait_idle(0.01) and lost_wake.called)
            monkeypatch.setattr(queue, "wake", resume.set)
            wait_until(lambda: worker.wait_idle(1))


@pytest.mark.parametrize("error", [Unauthenticated("revoked"), StoreClosed("closed")], ids=["revoked", "closed"])
def test_end_of_leasing_ends_the_wait_for_a_poll(monkeypatch, wait_until, start_waiting, error):
    with memory_queue() as queue, Worker(queue, tasks=[quick]) as worker:
        wait_until(lambda: worker._poller._is_asleep)
        monkeypatch.setattr(queue, "lease_many", Mock(side_effect=error))
        results = start_waiting(worker, Slots, "notify")
        wait_until(lambda: results == [False])


def test_revoked_token_ends_the_wait_for_a_limit(monkeypatch, wait_until, start_waiting, clock):
    with memory_queue(clock=clock) as queue:
        queue.set_limit("slow", rate=(1, 60))
        queue.enqueue_many(Scope.SYSTEM, [quick.spec()] * 2)
        with Worker(queue, tasks=[quick]) as worker:
            assert worker.wait_idle()
            results = start_waiting(worker, LimitedBacklog, "reasons", wait_for_limits=True)
            monkeypatch.setattr(queue, "lease_many", Mock(side_effect=Unauthenticated("revoked")))
            worker._poller.interrupt()
            wait_until(lambda: results == [False])


def test_call_before_the_poller_exits_waits_for_running_jobs(monkeypatch, start_waiting, wait_until, hang):
    may_finish = threading.Event()
    with memory_queue() as queue:
        queue.enqueue(Scope.SYSTEM, "x")
        monkeypatch.setattr(queue, "wait_ready", hang)  # keeps the poller from exiting first
        with Worker(queue, tasks=[task("x")(lambda job: may_finish.wait(30))], concurrency=2) as worker:
            wait_until(lambda: hang.called)
            threading.Thread(target=worker.stop).start()
            wait_until(lambda: not worker._poller.is_polling)
            results = start_waiting(worker, Slots, "wait_drained")
            assert results == []
            may_finish.set()
            wait_until(lambda: results == [False])
            assert worker.counters.total("completed") == 1


def test_stop_ends_the_wait_for_an_outcome(monkeypatch, start_waiting, wait_until, hang):
    with memory_queue() as queue:
        queue.enqueue(Scope.SYSTEM, "x")
        monkeypatch.setattr(queue, "finish_many", hang)
        with Worker(queue, tasks=[quick], grace_secs=0) as worker:
            wait_until(lambda: hang.called)
            results = start_waiting(worker, Slots, "wait_drained")
        wait_until(lambda: results == [False])


def test_stop_ends_the_wait_for_a_reaper_pass(monkeypatch, start_waiting, wait_until, hang, clock):
    with memory_queue(QueueConfig(lease_grace_secs=1), clock=clock) as queue:
        queue.enqueue(Scope.SYSTEM, "x")
        queue.lease_next(Scope.SYSTEM, worker_id="gone", lease_ttl_secs=10)
        monkeypatch.setattr(queue, "start_reaper", lambda: None)
        monkeypatch.setattr(queue, "reap_expired", hang)
        with Worker(queue, tasks=[quick]) as worker:
            wait_until(lambda: worker._poller._is_asleep)
            clock.advance(secs=11)
            results = start_waiting(worker, PollPasses, "wait")
            monkeypatch.setattr(queue, "lease_many", hang)
            worker._poller.interrupt()
            wait_until(lambda: hang.call_count == 2)
        wait_until(lambda: results == [False])


def test_stop_ends_the_wait_for_the_search_for_dead_workers(monkeypatch, start_waiting, wait_until, resume, tmp_path):
    monkeypatch.setattr(Reclaimer, "_reclaim_all", lambda *args: resume.wait())
    with Queue.open(tmp_path / "jobs") as queue:
        with Worker(queue, tasks=[quick]) as worker:
            results = start_waiting(worker, Reclaimer, "await_first_pass")
        wait_until(lambda: results == [False])
