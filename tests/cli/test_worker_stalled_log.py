"""`telha worker` obeys a stop signal although nobody reads its log."""

import os
import signal

import pytest

from telha_queue import Queue, Scope
from tests.polling import wait_until

MODULE = """
import atexit, logging, os, sys, threading, time
from pathlib import Path
from telha_queue.worker import task
from telha_queue.worker.processes import exit_watchdog

exit_watchdog.OVERTIME_SECS = 0
report = open("report", "a")

def fill(descriptor):
    os.set_blocking(descriptor, False)
    try:
        while True:
            os.write(descriptor, b".")
    except BlockingIOError:
        os.set_blocking(descriptor, True)

class Hanging(logging.Handler):
    def emit(self, record):
        threading.Event().wait()

@task("work")
def work(job):
    report.write("done")
    if job.payload == b"handler":
        logging.root.addHandler(Hanging())
    elif job.payload == b"stdout":
        fill(1)
        sys.stdout.write("an unfinished line")
    elif job.payload == b"slow exit":
        atexit.register(lambda: (time.sleep(2), print("closed")))
    else:
        fill(2)
    Path("worked").write_text(str(os.getpid()))
    if job.payload == b"crash":
        os._exit(1)
    if job.payload == b"print":
        print("blocked", file=sys.stderr)
    if job.payload == b"fail":
        raise ConnectionError
"""


@pytest.fixture
def start(telha_process, path, tmp_path, monkeypatch):
    monkeypatch.delenv("PYTHONUNBUFFERED", raising=False)

    def start(payload, *flags):
        (tmp_path / "tasks.py").write_text(MODULE)
        with Queue.open(path) as queue:
            queue.enqueue(Scope.SYSTEM, "work", payload.encode())
        process = telha_process("worker", "tasks", *flags, cwd=tmp_path)
        wait_until((tmp_path / "worked").exists)
        return process

    return start


@pytest.mark.parametrize("payload", ["fail", "print", "handler", "stdout"])
def test_signal_ends_the_worker_and_its_files_are_flushed(start, tmp_path, payload):
    process = start(payload, "--grace-secs", 0)
    process.terminate()
    assert process.wait(60) == 6
    assert (tmp_path / "report").read_text() == "done"


def test_signal_ends_a_worker_with_green_threads(start, tmp_path, monkeypatch):
    pytest.importorskip("gevent")
    (tmp_path / "site").mkdir()
    (tmp_path / "site/sitecustomize.py").write_text("import gevent.monkey; gevent.monkey.patch_all()")
    monkeypatch.setenv("PYTHONPATH", str(tmp_path / "site"), prepend=os.pathsep)
    process = start("fail", "--grace-secs", 0)
    process.terminate()
    assert process.wait(60) == 6


def test_second_signal_ends_the_grace_period(start):
    process = start("fail", "--grace-secs", 3600)
    process.terminate()
    process.send_signal(signal.SIGINT)
    assert process.wait(60) == 6


@pytest.mark.parametrize("payload", ["fail", "crash"], ids=["while-stopping", "before-the-signal"])
def test_supervisor_exits_although_its_own_log_call_blocks(start, tmp_path, payload):
    process = start(payload, "--grace-secs", 0, "--processes", 1)
    if payload == "crash":
        wait_until(lambda: not _exists(int((tmp_path / "worked").read_text() or os.getpid())))
    process.terminate()
    assert process.wait(60) == 6


def _exists(pid):
    try:
        os.kill(pid, 0)
    except ProcessLookupError:
        return False
    return True


def test_slow_exit_is_not_cut_short_while_the_log_is_read(start):
    process = start("slow exit", "--grace-secs", 0.5)
    process.terminate()
    output, _ = process.communicate(timeout=60)
    assert output == "closed\n"
