"""The poller's wait for jobs, which on a shared queue is a call to another process."""

import threading

import pytest

from telha_queue import Queue, Scope
from telha_queue.errors import Unauthenticated
from telha_queue.testing import memory_queue
from telha_queue.worker import Worker, task
from telha_queue.worker.execution.stop_deadline import StopDeadline
from telha_queue.worker.leasing import poller

pytestmark = pytest.mark.quick


def test_finished_job_does_not_end_a_wait_for_every_kind(monkeypatch, wait_until):
    finish, wakes, wake = threading.Event(), [], Queue.wake
    monkeypatch.setattr(Queue, "wake", lambda queue: (wakes.append(queue), wake(queue)))
    with memory_queue() as queue:
        queue.enqueue(Scope.SYSTEM, "x")
        with Worker(queue, tasks=[task("x")(lambda job: finish.wait())]) as worker:
            wait_until(lambda: worker._poller._is_asleep)
            finish.set()
            wait_until(lambda: worker.load()["general"].used == 0)
            queue.enqueue(Scope.SYSTEM, "x")
            wait_until(lambda: worker.counters.total("completed") == 2)
            assert queue not in wakes


@pytest.mark.parametrize("grace_secs", [0, 3600])
def test_idle_worker_stops_although_the_queue_does_not_respond(monkeypatch, wait_until, grace_secs):
    resume = threading.Event()
    monkeypatch.setattr("telha_queue.worker.execution.stop_deadline.LOCAL_IDLE_SECS", 0.1)
    for method in ("wait_ready", "wake"):
        monkeypatch.setattr(Queue, method, lambda *args: resume.wait())
    with memory_queue() as queue, Worker(queue, tasks=[task("x")(lambda job: None)]) as worker:
        wait_until(lambda: worker._poller._is_asleep)
        assert worker.stop(grace_secs)
        resume.set()
        wait_until(lambda: not worker._poller.is_alive)


def test_rejected_call_in_a_handler_thread_ends_the_wait(monkeypatch, wait_until):
    finish, revoked = threading.Event(), Unauthenticated("revoked")

    def reject(*args, **kwargs):
        raise revoked

    monkeypatch.setattr(poller, "POLL_INTERVAL_SECS", 3600)
    with memory_queue() as queue:
        queue.enqueue(Scope.SYSTEM, "x")
        with Worker(queue, tasks=[task("x")(lambda job: finish.wait())], concurrency=2) as worker:
            wait_until(lambda: worker._poller._is_asleep)
            monkeypatch.setattr(Queue, "lease_many", reject)
            monkeypatch.setattr(Queue, "finish_many", reject)
            finish.set()
            wait_until(lambda: worker._poller.rejection is revoked)


def test_stop_with_a_running_handler_does_not_wait_for_the_limits(monkeypatch, wait_until, caplog):
    resume = threading.Event()
    monkeypatch.setattr("telha_queue.worker.execution.stop_deadline.LOCAL_IDLE_SECS", 0.1)
    with memory_queue() as queue, Worker(queue, tasks=[task("x")(lambda job: resume.wait())]) as worker:
        queue.enqueue(Scope.SYSTEM, "x")
        wait_until(lambda: any(job.started_ns for job in worker._slots.running()))
        for method in ("_limit_specs", "release"):
            monkeypatch.setattr(Queue, method, lambda *args, **options: (resume.wait(), [])[1])
        assert not worker.stop(grace_secs=0)
        resume.set()
    assert "without storing every outcome" in caplog.text
    assert "freeing its slot" not in caplog.text


def test_rejected_releases_count_as_answers(monkeypatch, wait_until):
    resume, answers = threading.Event(), []
    monkeypatch.setattr(StopDeadline, "note_answer", lambda self: answers.append(threading.current_thread().name))
    monkeypatch.setattr(StopDeadline, "remaining_secs", lambda self: 5)
    with memory_queue() as queue, Worker(queue, tasks=[task("x")(lambda job: resume.wait())]) as worker:
        job = queue.enqueue(Scope.SYSTEM, "x")
        wait_until(lambda: any(job.started_ns for job in worker._slots.running()))
        queue.cancel(job.scope, job.job_id)
        worker.stop(grace_secs=0)
        resume.set()
    assert answers.count("telha-outcomes") == 1
