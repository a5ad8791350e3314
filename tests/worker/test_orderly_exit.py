"""A program that ends without `Worker.stop` releases its jobs."""

from __future__ import annotations

import os
import subprocess
import sys
import threading
from pathlib import Path

import pytest

from telha_queue import JobState, Queue, Scope
from telha_queue.worker import Job, Worker, task

PROGRAM = """
import asyncio, os, signal, sys, threading
from telha_queue import Queue
if sys.argv[2] == "late_import" and __name__ == "__main__":
    queue = Queue.open(sys.argv[1])
from telha_queue.worker import Worker, task

def hang(job):
    job.stats("started")
    threading.Event().wait()

@task("process", process=True)
def in_process(job): hang(job)

@task("loop")
async def on_loop(job): await asyncio.to_thread(hang, job)

def wait_started():
    while any(job.events[-1].detail != "started" for job in queue.list()):
        threading.Event().wait(0.01)

if __name__ == "__main__":
    if sys.argv[2] != "late_import":
        queue = Queue.open(sys.argv[1])
    worker = Worker(queue, tasks=[task("thread")(hang), in_process, on_loop], grace_secs=0.1)
    if sys.argv[2] == "hangup":
        sys.stderr = None
        signal.signal(signal.SIGHUP, signal.SIG_DFL)
        threading.Thread(target=lambda: (wait_started(), os.killpg(os.getpid(), signal.SIGHUP)), daemon=True).start()
        sys.exit(worker.run())
    worker.start()
    wait_started()
    if sys.argv[2] == "close":
        queue.close()
        os._exit(0)
"""


@pytest.mark.parametrize(("mode", "code"), [("exit", 0), ("late_import", 0), ("close", 0), ("hangup", 6)])
def test_orderly_exit_releases_running_jobs(tmp_path, mode, code):
    (tmp_path / "program.py").write_text(PROGRAM)
    with Queue.open(tmp_path / "queue") as queue:
        for kind in ("thread", "process", "loop"):
            queue.enqueue(Scope.SYSTEM, kind)
    process = subprocess.run(
        [sys.executable, tmp_path / "program.py", tmp_path / "queue", mode],
        env={**os.environ, "PYTHONPATH": str(Path(__file__).resolve().parents[2])},
        capture_output=True,
        start_new_session=True,
        timeout=60,
        check=False,
    )
    assert (process.returncode, process.stderr) == (code, b"")
    with Queue.open(tmp_path / "queue") as queue:
        assert [(job.events[-1].transition, job.attempts) for job in queue.list()] == [("released", 0)] * 3


@pytest.mark.quick
def test_interrupted_stop_releases_running_jobs(queue, start_worker, monkeypatch):
    started = threading.Event()

    @task("export")
    def export(job: Job) -> None:
        started.set()
        job.lost.wait()

    def interrupt(*args, **kwargs):
        raise KeyboardInterrupt

    export.enqueue(queue, Scope.SYSTEM)
    worker = start_worker(export)
    assert started.wait(20)
    monkeypatch.setattr(worker._slots, "wait_drained", interrupt)
    with pytest.raises(KeyboardInterrupt):
        worker.stop()
    assert [(job.state, job.attempts) for job in queue.list()] == [(JobState.PENDING, 0)]


def test_run_returns_when_a_handler_closes_the_queue(queue):
    queue.enqueue(Scope.SYSTEM, "close")
    worker = Worker(queue, tasks=[task("close")(lambda job: queue.close())])
    assert worker.run() == 7
    assert worker.counters.total("released") == 1


@pytest.mark.quick
def test_run_returns_after_stop_from_another_thread(queue):
    queue.enqueue(Scope.SYSTEM, "stop")
    worker = Worker(queue, tasks=[task("stop")(lambda job: threading.Thread(target=worker.stop).start())])
    assert worker.run() == 0


@pytest.mark.quick
def test_stop_before_start_frees_socket_and_keeper(queue, tmp_path):
    worker = Worker(queue, tasks=[task("x")(lambda job: None)], health=f"unix:{tmp_path}/health")
    assert worker.stop()
    assert not (tmp_path / "health").exists()
    assert not queue._keepers


def test_stop_releases_a_job_that_a_handler_thread_is_leasing(queue, monkeypatch):
    leased = threading.Event()
    jobs = [queue.enqueue(Scope.SYSTEM, "quick") for _ in range(2)]
    worker = Worker(queue, tasks=[task("quick")(lambda job: None)], concurrency=1)
    finish_many = queue.finish_many

    def lease_slowly(*args, **kwargs):
        reply = finish_many(*args, **kwargs)
        leased.set()
        worker._poller._stopping.wait(20)
        return reply

    monkeypatch.setattr(queue, "finish_many", lease_slowly)
    worker.start()
    assert leased.wait(20)
    is_drained = worker.stop(0)
    assert [queue.find(job.job_id).events[-1].transition for job in jobs] == ["completed", "released"]
    assert is_drained


def test_job_released_before_its_thread_starts_does_not_run(queue, monkeypatch, wait_until):
    submitted, ran = [], []
    queue.enqueue(Scope.SYSTEM, "late")
    worker = Worker(queue, tasks=[task("late")(lambda job: ran.append(job.job_id))])
    monkeypatch.setattr(worker._executor._threads, "submit", submitted.append)
    monkeypatch.setattr(worker._writer, "put", lambda job, outcome: None)  # the release is not written yet
    with worker:
        wait_until(lambda: submitted)
        worker._executor.requeue(submitted[0])
        worker._executor._run_in_thread(submitted[0])
        worker.hurry()
    assert ran == []
