"""A worker's fork obeys its parent's signals at once, and postpones others while the worker is stopping."""

import multiprocessing
import os
import signal
import subprocess
import sys
from contextlib import closing, contextmanager, suppress
from functools import partial

import pytest

from telha_queue import JobState, Queue, Scope
from telha_queue.worker.processes.signals import ShutdownSignals, protecting_forks
from telha_queue.worker.processes.stop_notice import StopNotice
from tests.polling import TIMEOUT_SECS, wait_until

pytestmark = pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")
FORK = multiprocessing.get_context("fork")


def serve(connection):
    while True:
        connection.send(connection.recv()())


@contextmanager
def fork():
    """Yield a running fork. Its `call` runs a function there."""
    ours, theirs = FORK.Pipe()
    child = FORK.Process(target=serve, args=[theirs])
    with theirs:
        child.start()

    def call(function):
        ours.send(function)
        assert ours.poll(TIMEOUT_SECS)
        return ours.recv()

    child.call = call
    try:
        call(os.getpid)
        yield child
    finally:
        child.kill()
        child.join()
        ours.close()


def signal_from_elsewhere(child, name="TERM"):
    subprocess.run(["/bin/sh", "-c", f"kill -s {name} {child.pid}"], check=True)


def exit_code(child):
    child.join(TIMEOUT_SECS)
    return child.exitcode


@pytest.mark.parametrize("name", ["TERM", "INT", "HUP"])
def test_only_the_parent_ends_a_fork_while_the_worker_is_stopping(name):
    with ShutdownSignals() as signals, fork() as child:
        signal_from_elsewhere(child, name)
        signals.stop_notice.announce()  # a service manager signals the processes one after another
        assert child.call(os.getpid) == child.pid
        child.terminate()
        assert exit_code(child) == -signal.SIGTERM


@pytest.mark.parametrize(("name", "code"), [("TERM", -signal.SIGTERM), ("HUP", -signal.SIGHUP), ("INT", 1)])
@pytest.mark.usefixtures("default_sigint")
def test_any_signal_ends_a_fork_of_a_running_worker(name, code):
    previous = signal.signal(signal.SIGHUP, signal.SIG_DFL)
    try:
        with ShutdownSignals(), fork() as child:
            signal_from_elsewhere(child, name)
            assert exit_code(child) == code
    finally:
        signal.signal(signal.SIGHUP, previous)


def test_fork_that_outlives_the_worker_can_be_ended_again():
    signals = ShutdownSignals().__enter__()
    with fork() as child:
        signals.stop_notice.announce()
        signals.__exit__()
        wait_until(lambda: signal_from_elsewhere(child) or child.exitcode)
        assert child.exitcode == -signal.SIGTERM


def test_programs_handler_gets_the_parents_signal_before_the_groups():
    previous = signal.signal(signal.SIGTERM, lambda *_: os._exit(5))
    try:
        with ShutdownSignals() as signals, fork() as child:
            signals.stop_notice.announce()
            signal_from_elsewhere(child)
            assert child.call(os.getpid) == child.pid
            child.terminate()
            assert exit_code(child) == 5
    finally:
        signal.signal(signal.SIGTERM, previous)


@pytest.mark.parametrize("name", ["TERM", "INT"])
@pytest.mark.usefixtures("default_sigint")
def test_postponed_signal_takes_effect_when_the_worker_has_stopped(name):
    signals = ShutdownSignals().__enter__()
    try:
        with fork() as child, fork() as unsignalled:
            signals.stop_notice.announce()
            signal_from_elsewhere(child, name)
            assert child.call(os.getpid) == child.pid
            signals.__exit__()
            assert exit_code(child) == {"TERM": -signal.SIGTERM, "INT": 1}[name]
            assert unsignalled.call(os.getpid) == unsignalled.pid
    finally:
        signals.__exit__()


def run_stopping_worker(connection):
    with ShutdownSignals() as signals, fork() as child:
        signals.stop_notice.announce()
        signal_from_elsewhere(child)
        connection.send(child.call(os.getpid))
        signal.pause()


def test_postponed_signal_takes_effect_when_the_worker_dies():
    ours, theirs = FORK.Pipe()
    worker = FORK.Process(target=run_stopping_worker, args=[theirs])
    with ours:
        with theirs:
            worker.start()
        pid = ours.recv()
        worker.kill()
        has_ended = ours.poll(TIMEOUT_SECS)  # the fork holds the last copy of the other end
    if not has_ended:
        os.kill(pid, signal.SIGKILL)
    worker.join()
    assert has_ended


def test_parents_signal_that_the_kernel_merges_with_the_groups_is_not_lost():
    signals = ShutdownSignals().__enter__()
    try:
        with fork() as child:
            signals.stop_notice.announce()
            child.call(partial(signal.pthread_sigmask, signal.SIG_BLOCK, [signal.SIGTERM]))
            signal_from_elsewhere(child)
            child.terminate()
            child.call(partial(signal.pthread_sigmask, signal.SIG_UNBLOCK, [signal.SIGTERM]))
            signals.__exit__()
            assert exit_code(child) == -signal.SIGTERM
    finally:
        signals.__exit__()


@pytest.mark.quick
@pytest.mark.usefixtures("default_sigint")
def test_lifespans_fork_gets_ctrl_c_during_the_drain():
    with closing(StopNotice()) as notice, protecting_forks(notice), fork() as child:
        notice.announce()
        signal_from_elsewhere(child, "INT")
        assert exit_code(child) == 1


def install_handler():
    signal.signal(signal.SIGTERM, lambda *_: os._exit(5))


def test_handler_that_a_fork_installs_gets_every_signal():
    with ShutdownSignals() as signals, fork() as child:
        signals.stop_notice.announce()
        child.call(install_handler)
        signal_from_elsewhere(child)
        assert exit_code(child) == 5


def end_a_program():
    return subprocess.run(["/bin/sh", "-c", "kill -s TERM $$"], check=False).returncode


def end_a_fork():
    with fork() as child:
        child.terminate()
        return exit_code(child)


@pytest.mark.parametrize("function", [end_a_program, end_a_fork])
def test_descendants_of_a_fork_can_be_ended_while_the_worker_is_stopping(function):
    with ShutdownSignals() as signals, fork() as child:
        signals.stop_notice.announce()
        assert child.call(function) == -signal.SIGTERM


def drain_by_group_signal(source, kind, options, shared_path, tmp_path):
    """Signal a worker's process groups while a job is in `wait_for_test`, and return the job's final state."""
    (tmp_path / "tasks.py").write_text(source.replace("PATH", repr(str(shared_path))))
    with Queue.open(shared_path) as queue:
        job = queue.enqueue(Scope.named("app"), kind, b"{}", max_attempts=1)
    command = [sys.executable, "-m", "telha_queue.cli", "worker", "tasks:app", *options.split()]
    with subprocess.Popen(command, cwd=tmp_path, start_new_session=True) as worker:
        try:
            pids = tmp_path / "pids"
            wait_until(lambda: pids.exists() and pids.read_text().endswith("\n"), 120)
            for group in {worker.pid, *(os.getpgid(int(pid)) for pid in pids.read_text().split())}:
                os.killpg(group, signal.SIGTERM)
            (tmp_path / "signalled").touch()
            assert worker.wait(60) == 0
        finally:
            with suppress(ProcessLookupError):
                os.killpg(worker.pid, signal.SIGKILL)
    with Queue.open(shared_path, shared=True) as queue:
        return queue.find(job.job_id).state


TASKS = """
import asyncio, multiprocessing, os, pathlib, time
from concurrent.futures import ProcessPoolExecutor
from telha_queue import App

app, FORK = App(PATH), multiprocessing.get_context("fork")

def wait_for_test():
    pathlib.Path("pids").write_text(f"{os.getppid()} {os.getpid()}\\n")
    while not os.path.exists("signalled"):
        time.sleep(0.01)

def use_pool():
    with FORK.Pool(1) as pool:
        pool.apply(wait_for_test)
        pool.apply_async(time.sleep, [600]).wait(0.05)  # leaving the block must terminate it

def use_nested_pools():
    with ProcessPoolExecutor(1, FORK) as pool:
        pool.submit(use_pool).result()

@app.task
def thread():
    use_nested_pools()

@app.task
async def coroutine():
    use_nested_pools()

@app.task(process=True)
def process():
    use_nested_pools()
"""


@pytest.mark.parametrize(
    ("kind", "options"), [("thread", ""), ("coroutine", ""), ("process", ""), ("thread", "--processes 2")]
)
def test_signal_to_the_whole_service_drains_a_job_with_nested_pools(shared_path, tmp_path, kind, options):
    assert drain_by_group_signal(TASKS, kind, options, shared_path, tmp_path) is JobState.COMPLETED


JOINS_AT_EXIT = """
import multiprocessing, os, pathlib, time
from telha_queue import App

def serve():
    pathlib.Path("pid").write_text(f"{os.getpid()}\\n")
    time.sleep(600)

def helpers():
    yield
    pool.apply(int)
    pool.close()
    pool.join()
    for each in multiprocessing.active_children():
        each.join()
        print(each.exitcode, flush=True)

app = App(PATH, lifespan={"helpers": helpers})

@app.task(process=IS_PROCESS)
def start():
    global pool
    pool = multiprocessing.get_context("fork").Pool(1)
    multiprocessing.get_context("fork").Process(target=serve).start()
"""


@pytest.mark.parametrize("is_process", [False, True])
def test_resource_may_close_signalled_forks_or_wait_for_them(shared_path, tmp_path, is_process):
    (tmp_path / "tasks.py").write_text(f"PATH, IS_PROCESS = {str(shared_path)!r}, {is_process}{JOINS_AT_EXIT}")
    with Queue.open(shared_path) as queue:
        queue.enqueue(Scope.named("app"), "start", b"{}")
    command = [sys.executable, "-m", "telha_queue.cli", "worker", "tasks:app"]
    with subprocess.Popen(command, cwd=tmp_path, start_new_session=True, stdout=subprocess.PIPE) as worker:
        try:
            pid = tmp_path / "pid"
            wait_until(lambda: pid.exists() and pid.read_text().endswith("\n"), 120)
            for group in {worker.pid, os.getpgid(int(pid.read_text()))}:
                os.killpg(group, signal.SIGTERM)
            assert int(worker.communicate(timeout=TIMEOUT_SECS)[0]) == -signal.SIGTERM
        finally:
            with suppress(ProcessLookupError):
                os.killpg(worker.pid, signal.SIGKILL)


POOL_RESOURCE = """
import multiprocessing, os, pathlib, time
from telha_queue import App, current_job

def wait_for_test():
    pathlib.Path("pids").write_text(f"{os.getpid()}\\n")
    while not os.path.exists("signalled"):
        time.sleep(0.01)

def sync_pool():
    with multiprocessing.get_context("fork").Pool(1) as pool:
        yield pool

async def async_pool():
    for pool in sync_pool():
        yield pool

app = App(PATH, lifespan={"pool": RESOURCE})

@app.task
def compute():
    current_job().resources["pool"].apply(wait_for_test)
"""


@pytest.mark.parametrize(
    ("resource", "options"), [("sync_pool", ""), ("async_pool", ""), ("sync_pool", "--processes 2")]
)
def test_signal_to_the_whole_service_drains_a_job_in_a_lifespans_pool(shared_path, tmp_path, resource, options):
    source = POOL_RESOURCE.replace("RESOURCE", resource)
    assert drain_by_group_signal(source, "compute", options, shared_path, tmp_path) is JobState.COMPLETED
