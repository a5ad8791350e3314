"""A preloaded gunicorn application beside `telha worker`, with no server."""

from __future__ import annotations

import json
import os
import signal
import socket
import subprocess
import sys
from collections.abc import Callable
from contextlib import ExitStack, closing, suppress
from http.client import HTTPConnection
from pathlib import Path

import pytest

from telha_queue import JobState, Queue
from tests.owners import owner_pids, wait_exit

WEB_WORKERS = 4
TIMEOUT_SECS = 60
TASKS = """
from telha_queue.worker import task

@task("shout", keeps_result=True)
def shout(job):
    return job.payload.upper()
"""
APPLICATION = f"""
import json, multiprocessing, os
from telha_queue import Queue, QueueConfig, Scope

queue = Queue.open(os.environ["TELHA_QUEUE_PATH"], QueueConfig(max_attempts=3), shared=True)
queue.enqueue(Scope.SYSTEM, "shout", b"before the fork")
barrier = multiprocessing.get_context("fork").Barrier({WEB_WORKERS})

def application(environ, start_response):
    barrier.wait({TIMEOUT_SECS})  # makes each process take one request
    job = queue.enqueue(Scope.SYSTEM, "shout", environ["PATH_INFO"].encode())
    result = queue.wait(Scope.SYSTEM, job.job_id, {TIMEOUT_SECS}).result
    start_response("200 OK", [])
    return [json.dumps([os.getpid(), result.decode()]).encode()]
"""


def kill_group(process: subprocess.Popen[str]) -> None:
    with suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)
    process.communicate()


@pytest.mark.parametrize("order", ["gunicorn-worker", "worker-gunicorn"])
def test_preloaded_workers_share_queue_with_worker(
    telha_process: Callable[..., subprocess.Popen[str]], path: Path, tmp_path: Path, order: str
) -> None:
    (tmp_path / "shout_tasks.py").write_text(TASKS)
    (tmp_path / "web.py").write_text(APPLICATION)
    # gunicorn may create a control socket in either directory.
    environment = os.environ | {"HOME": str(tmp_path), "XDG_RUNTIME_DIR": str(tmp_path)}
    options = {"cwd": tmp_path, "env": environment, "stderr": subprocess.PIPE, "text": True, "start_new_session": True}
    with socket.create_server(("127.0.0.1", 0)) as listener, ExitStack() as stack:
        processes = []
        for name in order.split("-"):
            if name == "worker":
                process = telha_process("worker", "--create", "shout_tasks", **options)
            else:
                flags = ["--preload", f"--workers={WEB_WORKERS}", f"--bind=fd://{listener.fileno()}", "--timeout=0"]
                command = [sys.executable, "-m", "gunicorn", *flags, "web"]
                process = subprocess.Popen(command, pass_fds=[listener.fileno()], **options)
                stack.callback(kill_group, process)
            processes.append(process)
            assert any("works on" in line or "Listening at" in line for line in process.stderr)

        clients = [stack.enter_context(closing(HTTPConnection(*listener.getsockname()))) for _ in range(WEB_WORKERS)]
        for number, client in enumerate(clients):
            client.request("GET", f"/job{number}")
        results = dict(json.load(client.getresponse()) for client in clients)
        assert list(results.values()) == [f"/JOB{number}" for number in range(WEB_WORKERS)]

        [owner] = owner_pids(path)
        for process in processes:
            process.terminate()
            _, log = process.communicate(timeout=TIMEOUT_SECS)
            assert (process.returncode, "Traceback" in log) == (0, False), log
            with pytest.raises(ProcessLookupError):
                os.killpg(process.pid, 0)
    wait_exit(owner)
    assert owner_pids(path) == []
    with Queue.open(path) as queue:
        assert queue.counts()[JobState.COMPLETED] == sum(queue.counts().values()) == WEB_WORKERS + 1
