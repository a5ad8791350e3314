"""A handler's fork does not wait for a lock that another thread held during the fork."""

import codecs
import functools
import importlib
import io
import logging
import multiprocessing
import os
import queue
import subprocess
import sys
import threading
from contextlib import ExitStack, closing, contextmanager
from logging.handlers import QueueHandler
from multiprocessing import resource_tracker
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from telha_queue import App, Scope, current_job
from telha_queue.errors import JobError
from telha_queue.tasks import job
from telha_queue.tasks.codecs.typed import TypedCodec
from telha_queue.tasks.task import task
from telha_queue.testing import memory_queue
from telha_queue.worker import Worker
from telha_queue.worker.execution.progress import ProgressBuffer
from telha_queue.worker.processes.child_process import _Channel, _ChildJob
from tests.polling import TIMEOUT_SECS

pytestmark = pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")
FORK = multiprocessing.get_context("fork")


@pytest.fixture(autouse=True, scope="module")
def _start_a_worker():
    with memory_queue() as jobs, Worker(jobs, tasks=[task("idle")(lambda job: None)]):
        pass


def succeeds_in_fork(function):
    child = FORK.Process(target=function)
    child.start()
    child.join(TIMEOUT_SECS)
    child.kill()
    child.join()
    return child.exitcode == 0


class Pause:
    """Stops a thread at a chosen point, only in this process and for the length of a block."""

    def __init__(self):
        self._pid, self._reached, self._resumed = os.getpid(), threading.Event(), threading.Event()

    def __call__(self, *_):
        if os.getpid() == self._pid:
            self._reached.set()
            self._resumed.wait()

    @contextmanager
    def during(self, function):
        thread = threading.Thread(target=function)
        thread.start()
        try:
            assert self._reached.wait(TIMEOUT_SECS)
            yield
        finally:
            self._resumed.set()
            thread.join()

    def holding(self, *locks):
        def hold():
            with ExitStack() as held:
                for lock in locks:
                    held.enter_context(lock)
                self()

        return self.during(hold)


@pytest.mark.parametrize("use", ["stdout", "stderr", "log", "log-update", "log-codecs"])
def test_fork_writes_to_a_stream_that_another_thread_is_writing(tmp_path, monkeypatch, use):
    class Slow(io.FileIO):
        def write(self, data):
            pause()
            return super().write(data)

    pause, raw = Pause(), Slow(tmp_path / "out", "a+")
    buffer = io.BufferedRandom(raw) if use == "log-update" else io.BufferedWriter(raw)
    with codecs.getwriter("utf-8")(buffer) if use == "log-codecs" else io.TextIOWrapper(buffer) as stream:
        handler = logging.StreamHandler(stream) if use.startswith("log") else None

        def write(text):
            if handler:
                handler.handle(logging.makeLogRecord({"msg": text}))
            else:
                print(text, file=stream, flush=True)

        with pause.during(lambda: write("parent")), monkeypatch.context() as patch:
            if not handler:
                patch.setattr(sys, use, stream)
            patch.setattr("multiprocessing.util._flush_std_streams", lambda: None)  # would wait for the pause
            assert succeeds_in_fork(lambda: write("fork"))
    assert (tmp_path / "out").read_text() == "fork\nparent\n"


def test_fork_logs_to_a_queue_handler():
    handler = QueueHandler(queue.Queue())
    with Pause().holding(handler.queue.mutex):
        assert succeeds_in_fork(lambda: handler.handle(logging.makeLogRecord({})))


def test_fork_uses_the_resource_tracker():
    with Pause().holding(resource_tracker._resource_tracker._lock):
        assert succeeds_in_fork(resource_tracker._resource_tracker._lock.acquire)


def test_fork_imports_a_module_that_another_thread_is_importing(tmp_path, monkeypatch):
    (tmp_path / "slow_module.py").write_text("import slow_module_pause\nslow_module_pause.pause()\nVALUE = 1")
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setitem(sys.modules, "slow_module_pause", SimpleNamespace(pause=(pause := Pause())))
    with pause.during(lambda: importlib.import_module("slow_module")):
        assert succeeds_in_fork(lambda: importlib.import_module("slow_module").VALUE)
    del sys.modules["slow_module"]


def test_fork_builds_a_codec_while_another_thread_does(monkeypatch):
    def render(number: int) -> None: ...

    pause, build = Pause(), TypedCodec._build
    monkeypatch.setattr(TypedCodec, "_build", lambda *arguments: pause() or build(*arguments))
    with pause.during(lambda: TypedCodec(render, ["number"])._arguments):
        assert succeeds_in_fork(lambda: TypedCodec(render, ["number"])._arguments)


@pytest.mark.quick
def test_library_avoids_the_cached_property_that_has_a_lock():
    for name, module in sys.modules.copy().items():
        if name.startswith("telha_queue.") and name.split(".")[1] not in ("doctor", "server"):  # they run no handlers
            assert vars(module).get("cached_property") is not functools.cached_property, name


def test_fork_reports_progress_while_another_thread_does():
    pause = Pause()
    buffer = ProgressBuffer(Mock(progress=pause), None)
    with pause.during(lambda: buffer.report((0.1, None))):
        assert succeeds_in_fork(lambda: buffer.report((0.2, None)))


def test_fork_waits_for_a_lost_lease():
    with Pause().holding(job._waiters_lock):
        assert succeeds_in_fork(lambda: job.Lost().wait(0))


def test_fork_completes_its_job_while_output_is_being_written(shared_path):
    app, outcomes = App(shared_path), queue.SimpleQueue()

    def complete(running):
        with running.completing():
            pass

    @app.task(output=str)
    def render() -> None:
        running = current_job()
        running.emit("page")
        with Pause().holding(running._output._write_lock, running._output._buffer_lock):
            outcomes.put(succeeds_in_fork(lambda: complete(running)))

    with closing(app), app.worker():
        render.enqueue()
        assert outcomes.get(timeout=60)


def test_fork_of_a_task_process_logs_and_rejects_requests(monkeypatch):
    def use_job():
        channel.send_log(b"fork")
        for request in (lambda: running.checkpoint(b""), lambda: running.stats("")):
            with pytest.raises(JobError, match="not available in a fork"):
                request()

    monkeypatch.setattr(_Channel, "_read", lambda self: None)
    ours, theirs = FORK.Pipe()
    with memory_queue() as jobs, ours, theirs:
        channel = _Channel(theirs, 0)
        running = _ChildJob(jobs.enqueue(Scope.SYSTEM, "render"), 1, channel, 1, b"")
        with Pause().holding(channel._send_lock, running._request_lock):
            assert succeeds_in_fork(use_job)
        assert ours.recv_bytes().endswith(b"fork")


RUNS_ON_IMPORT = """
import importlib, multiprocessing
from telha_queue import Scope
from telha_queue.testing import memory_queue
from telha_queue.worker import Worker, task

assert multiprocessing.parent_process() is None

@task("fork")
def fork(job):
    child = multiprocessing.get_context("fork").Process(target=importlib.import_module, args=[__name__])
    child.start()
    child.join()
    print(child.exitcode)

with memory_queue() as queue:
    queue.enqueue(Scope.named("app"), "fork")
    Worker(queue, tasks=[fork]).run(until_idle=True)
"""


def test_fork_does_not_repeat_the_import_that_runs_the_worker(tmp_path):
    (tmp_path / "service.py").write_text(RUNS_ON_IMPORT)
    assert subprocess.check_output([sys.executable, "-c", "import service"], cwd=tmp_path, text=True) == "0\n"
