"""Worker.run in a subprocess: signals, exit codes, GIL contention and SIGKILL."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from telha_queue import JobState, Queue, QueueConfig, Scope

ACME = Scope.named("acme")
ROOT = Path(__file__).resolve().parents[2]
CONFIG = QueueConfig(durability="os")
PROGRAM = """
import ctypes, glob, os, sys, threading, time
from telha_queue import Queue, QueueConfig, Scope
from telha_queue.worker import Job, Worker, task

TTL_US = 300_000

def report_started():
    os.write(1, b"started\\n")

def block_for_three_ttls(job, libc):
    # Blocks until the WAL shows three renewals, and two more after three TTLs. The second of those began after them.
    wal = os.open(max(glob.glob(sys.argv[1] + "/*.log")), os.O_RDONLY)
    def wait_for_renewals(count):
        for _ in range(count):
            size = libc.lseek(wal, ctypes.c_long(0), os.SEEK_END)
            while libc.lseek(wal, ctypes.c_long(0), os.SEEK_END) == size:
                libc.usleep(1000)
    report_started()
    end_us = time.time_ns() // 1000 + 3 * TTL_US
    wait_for_renewals(3)
    while time.time_ns() // 1000 < end_us:
        wait_for_renewals(1)
    wait_for_renewals(2)
    assert queue.find(job.record.job_id).lease_deadline > end_us

@task("wait")
def wait(job: Job) -> None:
    report_started()
    threading.Event().wait(60)

@task("quick")
def quick(job: Job) -> None:
    report_started()
    threading.Event().wait(0.3)

@task("hold_gil")
def hold_gil(job: Job) -> None:
    sys.setswitchinterval(1000)  # no other thread can demand the GIL
    block_for_three_ttls(job, ctypes.PyDLL(None))  # PyDLL does not release it

@task("block_loop")
async def block_loop(job: Job) -> None:
    block_for_three_ttls(job, ctypes.CDLL(None))

queue = Queue.open(sys.argv[1], QueueConfig(durability="os"))
tasks = [wait, quick, hold_gil, block_loop]
# No reaper: a loaded machine can delay any renewal past the deadline.
worker = Worker(queue, tasks=tasks, grace_secs=float(sys.argv[2]), lease_ttl_secs=TTL_US / 1e6, reaper=False)
code = worker.run()
queue.close()
sys.exit(code)
"""


@pytest.fixture
def spawn_worker(tmp_path):
    """spawn_worker(kind) returns (process, queue path, job) once the handler for a job of that kind has started."""
    processes = []

    def start(kind: str, grace_secs: float = 30):
        path = tmp_path / "queue"
        with Queue.open(path, CONFIG) as queue:
            job = queue.enqueue(ACME, kind)
        environment = {**os.environ, "PYTHONPATH": str(ROOT)}
        command = [sys.executable, "-c", PROGRAM, str(path), str(grace_secs)]
        process = subprocess.Popen(
            command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, env=environment, start_new_session=True
        )
        processes.append(process)
        assert process.stdout.readline() == "started\n", process.stderr.read()
        return process, path, job

    yield start
    for process in processes:
        process.kill()
        process.communicate()


def read_job(path, job):
    with Queue.open(path, CONFIG) as queue:
        return queue.get(ACME, job.job_id)


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGINT], ids=str)
def test_signal_lets_handler_finish(spawn_worker, number):
    process, path, job = spawn_worker("quick")
    process.send_signal(number)
    assert process.wait(30) == 0, process.stderr.read()
    assert read_job(path, job).state is JobState.COMPLETED


def test_job_is_released_after_grace_period(spawn_worker):
    process, path, job = spawn_worker("wait", grace_secs=0.2)
    process.terminate()
    assert process.wait(30) == 6, process.stderr.read()
    record = read_job(path, job)
    assert (record.state, record.attempts, record.crashes, record.not_before) == (JobState.PENDING, 0, 0, None)
    assert record.events[-1].transition == "released"


@pytest.mark.quick
def test_second_signal_skips_grace_period(spawn_worker):
    process, path, job = spawn_worker("wait", grace_secs=600)
    process.terminate()
    process.terminate()
    process.send_signal(signal.SIGINT)
    assert process.wait(30) == 6, process.stderr.read()
    assert read_job(path, job).state is JobState.PENDING


@pytest.mark.parametrize("kind", ["hold_gil", "block_loop"])
def test_lease_survives_blocked_gil_or_loop_for_three_ttls(spawn_worker, kind):
    process, path, job = spawn_worker(kind)
    process.terminate()  # handled once the GIL is released
    assert process.wait(30) == 0, process.stderr.read()
    record = read_job(path, job)
    assert (record.state, record.lease_generation, record.attempts) == (JobState.COMPLETED, 1, 0)
    assert sum(event.count for event in record.events if event.transition == "extended") >= 3


def test_sigkill_keeps_job_and_counts_crash(spawn_worker):
    process, path, job = spawn_worker("wait")
    process.kill()
    process.wait()
    with Queue.open(path, CONFIG) as queue:
        record = queue.get(ACME, job.job_id)
        assert record.state is JobState.LEASED
        queue.reap_expired(now_us=record.lease_deadline)
        after = queue.get(ACME, job.job_id)
        assert (after.state, after.attempts, after.crashes) == (JobState.PENDING, 1, 1)
