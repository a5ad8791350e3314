"""Pausing lets running handlers finish, stops new jobs from starting, and appears in the worker's status."""

from __future__ import annotations

import threading

import pytest
from rich.console import Console

from telha_queue.cli.top import WorkersSample, workers_view
from telha_queue.job import JobState
from telha_queue.scope import Scope
from telha_queue.worker import Job, task

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


def test_pause_lets_running_job_finish_and_delays_next(queue, start_worker, wait_until):
    started, proceed = threading.Semaphore(0), threading.Event()

    @task("hold")
    def hold(job: Job) -> None:
        started.release()
        proceed.wait(20)

    first, second = hold.enqueue(queue, ACME), hold.enqueue(queue, ACME)
    worker = start_worker(hold, concurrency=1)
    assert started.acquire(timeout=20)
    queue.pause(kind="hold", actor="alice")
    proceed.set()
    wait_until(lambda: queue.get(ACME, first.job_id).state is JobState.COMPLETED)
    assert worker.wait_idle(20)
    assert queue.get(ACME, second.job_id).state is JobState.PENDING
    [paused] = worker.status()["paused"]
    assert (paused["scope"], paused["kind"], paused["actor"], paused["until"]) == (None, "hold", "alice", None)
    console = Console(width=100)
    with console.capture() as capture:
        console.print(
            workers_view(WorkersSample([worker.status()] * 2, {}), WorkersSample([worker.status()] * 2, {}), 1)
        )
    lines = [line.split()[:3] for line in capture.get().splitlines()]
    assert lines.count(["all", "hold", "alice"]) == 1
    queue.resume(kind="hold")
    wait_until(lambda: queue.get(ACME, second.job_id).state is JobState.COMPLETED)
    assert worker.status()["paused"] == []


def test_status_lists_no_pauses_after_queue_closes(queue, start_worker):
    @task("x")
    def noop(job: Job) -> None:
        pass

    worker = start_worker(noop, reaper=False)
    queue.pause(ACME)
    queue.close()
    assert worker.status()["paused"] == []
