"""A handler's forks inherit neither the worker's signal handlers nor a listening socket."""

import multiprocessing
import os
import signal
import socket
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import pytest

from telha_queue import Queue
from telha_queue._internal.parent_sockets import LibrarySocket, close_in_forks, open_sockets
from telha_queue.worker.monitoring.group_status import GroupStatus
from telha_queue.worker.monitoring.health import HealthServer
from telha_queue.worker.processes.signals import ShutdownSignals

pytestmark = pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")
FORK = multiprocessing.get_context("fork")
DRAINED_POOL = """
import multiprocessing, os, signal, time
from telha_queue import Scope
from telha_queue.testing import memory_queue
from telha_queue.worker import Worker, task

def total(job):
    with multiprocessing.get_context("fork").Pool(1) as pool:
        os.kill(os.getpid(), signal.SIGTERM)
        print(sum(pool.map(abs, range(5))))
        pool.apply_async(time.sleep, [30]).wait(0.05)

with memory_queue() as queue:
    job = queue.enqueue(Scope.SYSTEM, "total")
    print(Worker(queue, tasks=[task("total")(total)], grace_secs=10).run(), queue.find(job.job_id).state)
"""


def in_fork(function):
    reader, writer = FORK.Pipe(duplex=False)
    child = FORK.Process(target=lambda: writer.send(function()))
    with reader:
        with writer:
            child.start()
        child.join()
        return reader.recv()


def listeners():
    found = set()
    for number, inode in open_sockets():
        with socket.socket(fileno=os.dup(number)) as sock:
            if sock.getsockopt(socket.SOL_SOCKET, socket.SO_ACCEPTCONN):
                found.add(inode)
    return found


def test_job_with_a_busy_pool_drains_after_a_signal_to_the_worker():
    output = subprocess.check_output([sys.executable, "-c", DRAINED_POOL], text=True, timeout=60)
    assert output.splitlines() == ["10", "0 completed"]


@pytest.mark.quick
def test_sigterm_straight_after_the_fork_ends_the_child():
    def terminate_child():
        child = FORK.Process(target=signal.pause)
        child.start()
        child.terminate()
        child.join(10)
        child.kill()
        return child.exitcode, signal.pthread_sigmask(signal.SIG_BLOCK, ())

    with ShutdownSignals(), ThreadPoolExecutor(1) as thread:
        assert thread.submit(terminate_child).result() == (-signal.SIGTERM, set())


def test_fork_has_the_programs_handlers_and_no_wakeup_descriptor():
    def state():
        return signal.getsignal(signal.SIGINT), signal.getsignal(signal.SIGTERM), signal.set_wakeup_fd(-1)

    original = signal.getsignal(signal.SIGINT)
    with ShutdownSignals():
        signal.signal(signal.SIGTERM, signal.SIG_IGN)
        assert in_fork(state) == (original, signal.SIG_IGN, -1)


@pytest.mark.linux(tool="SO_ACCEPTCONN")
@pytest.mark.parametrize("address", ["127.0.0.1:0", "unix:{}/health"])
def test_fork_keeps_only_the_programs_listeners(tmp_path, address):
    with socket.create_server(("127.0.0.1", 0)):
        own = listeners()
        health = HealthServer(GroupStatus(), address.format(tmp_path), is_public=False)
        try:
            assert in_fork(listeners) <= own < listeners()
            assert in_fork(listeners)
        finally:
            health.stop()


@pytest.mark.linux(tool="SO_ACCEPTCONN")
@pytest.mark.parametrize("address", ["127.0.0.1:0", "unix:{}/grpc"])
def test_fork_keeps_no_listener_of_a_server(tmp_path, address):
    from telha_queue.server import Server, ServerSettings

    own, path = listeners(), tmp_path / "jobs"
    settings = ServerSettings(grpc=address.format(tmp_path), http="127.0.0.1:0")
    with closing(Queue.open(path)) as queue, Server(queue, path, settings):
        assert in_fork(listeners) <= own < listeners()


def test_fork_keeps_a_file_that_has_reused_the_number(tmp_path):
    with socket.socket() as sock, (tmp_path / "file").open("w") as file:
        stale = close_in_forks(LibrarySocket(sock.fileno()))
        os.dup2(file.fileno(), stale.number)
        assert in_fork(lambda: os.write(stale.number, b"x")) == 1
