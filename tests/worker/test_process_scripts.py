"""Scripts with process tasks: process-group signals, a missing __main__ guard, and exit without stop()."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from telha_queue import JobState, Queue, QueueConfig, Scope
from tests.processes import has_exited

ACME = Scope.named("acme")
ROOT = Path(__file__).resolve().parents[2]
CONFIG = QueueConfig(durability="os")
PROGRAM = """
import os, sys, threading
from telha_queue import Queue, QueueConfig, Scope
from telha_queue.worker import Job, Worker, task

@task("wait_for_file", process=True)
def wait_for_file(job: Job) -> None:
    os.write(1, b"%d\\n" % os.getpid())
    while not os.path.exists(job.payload):
        threading.Event().wait(0.02)
    print("handled")

if os.environ.get("SLOW") and __name__ != "__main__":  # simulates a child with slow imports
    os.write(1, b"starting\\n")
    while not os.path.exists(os.environ["SLOW"]):
        threading.Event().wait(0.02)

def main():
    queue = Queue.open(sys.argv[1], QueueConfig(durability="os"))
    worker = Worker(queue, tasks=[wait_for_file], processes=1, grace_secs=60)
    if sys.argv[2] == "run":
        code = worker.run()
        queue.close()
        sys.exit(code)
    worker.start()
    if sys.argv[2] == "exit":
        sys.stdin.readline()
        sys.exit("exiting without stop()")
    worker.wait_idle()
    worker.stop()

"""
GUARDED_PROGRAM = PROGRAM + 'if __name__ == "__main__":\n    main()\n'


@pytest.fixture
def start_script(tmp_path):
    """start_script(source, mode, **environment) enqueues a job, starts the script and returns (process, job)."""
    processes = []

    def start(source: str, mode: str, **environment: str):
        (tmp_path / "program.py").write_text(source)
        with Queue.open(tmp_path / "queue", CONFIG) as queue:
            job = queue.enqueue(ACME, "wait_for_file", str(tmp_path / "go").encode())
        process = subprocess.Popen(
            [sys.executable, str(tmp_path / "program.py"), str(tmp_path / "queue"), mode],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
            env={**os.environ, "PYTHONPATH": str(ROOT), **environment},
            start_new_session=True,
        )
        processes.append(process)
        return process, job

    yield start
    for process in processes:
        process.kill()
        (tmp_path / "go").touch()
        (tmp_path / "slow").touch()
        process.communicate()


def read_job(tmp_path, job):
    with Queue.open(tmp_path / "queue", CONFIG) as queue:
        return queue.get(ACME, job.job_id)


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGINT], ids=str)
@pytest.mark.parametrize("when", ["running", "starting"])
def test_group_signal_lets_process_handler_finish(start_script, tmp_path, number, when):
    slow = {"SLOW": str(tmp_path / "slow")} if when == "starting" else {}
    process, job = start_script(GUARDED_PROGRAM, "run", **slow)
    first = process.stdout.readline()
    assert first == "starting\n" if slow else first.strip().isdigit()
    os.killpg(process.pid, number)
    (tmp_path / "slow").touch()
    (tmp_path / "go").touch()
    assert process.wait(30) == 0, process.stderr.read()
    assert process.stdout.read().endswith("handled\n")
    record = read_job(tmp_path, job)
    assert (record.state, record.attempts, record.crashes) == (JobState.COMPLETED, 0, 0)


@pytest.mark.parametrize("mode", ["killed", "exited"])
def test_child_does_not_outlive_worker(start_script, wait_until, mode):
    process, _ = start_script(GUARDED_PROGRAM, "exit")
    pid = int(process.stdout.readline())
    if mode == "killed":
        process.kill()
    else:
        process.stdin.write("\n")
        process.stdin.flush()
    process.wait(30)
    wait_until(lambda: has_exited(pid))


def test_missing_main_guard_is_reported(start_script, tmp_path):
    process, job = start_script(PROGRAM + "main()\n", "once")
    assert process.wait(60) == 0, process.stderr.read()
    record = read_job(tmp_path, job)
    assert (record.state, record.attempts, record.crashes) == (JobState.PENDING, 1, 0)
    assert record.events[-1].detail.endswith('a script that starts workers needs `if __name__ == "__main__":`')
