"""Starting processes beside a queue: what is forked early enough or started afresh works, and holds no lock."""

from __future__ import annotations

import fcntl

import pytest

from telha_queue.config import QueueConfig
from telha_queue.queue import Queue


def test_child_forked_before_first_open_can_open_queue(run_child, path):
    program = """
pid = os.fork()
if pid == 0:
    with Queue.open(PATH, QueueConfig(durability="os", memtable_bytes=65536)) as queue:
        for _ in range(100):
            queue.enqueue(ACME, "x", b"y" * 4000)
else:
    assert os.waitpid(pid, 0)[1] == 0
    with Queue.open(PATH, OS_CONFIG) as queue:
        assert queue.counts()[JobState.PENDING] == 100
"""
    run_child(program)


def test_fork_during_first_open_does_not_hang_child(run_child):
    # Import the engine first: a fork during an import can deadlock the child's import, which is a Python limitation.
    program = """
import telha_queue.engines.rocks
opener = threading.Thread(target=lambda: Queue.open(PATH, OS_CONFIG).close())
opener.start()
pid = os.fork()
if pid == 0:
    signal.alarm(20)
    try:
        Queue.open(PATH + "-of-the-child", OS_CONFIG).close()  # succeeds if the fork preceded the parent's open
    except StoreForked:
        pass
    os._exit(0)
code = os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
assert code == 0, code
opener.join()
"""
    for _ in range(10):
        run_child("sys.setswitchinterval(1e-5)\n" + program)


def test_fork_during_open_and_close_does_not_leak_lock(run_child):
    program = """
sys.setswitchinterval(1e-5)
stop = threading.Event()
def reopen(n):
    while not stop.is_set():
        Queue.open(f"{PATH}-{n}", OS_CONFIG).close()
failures = []
threading.excepthook = lambda failure: failures.append(failure.exc_value)
threads = [threading.Thread(target=reopen, args=(n,)) for n in range(3)]
[thread.start() for thread in threads]
children = []
for _ in range(150):
    children.append(os.fork())
    if children[-1] == 0:
        signal.pause()
    if len(children) == 15:
        [(os.kill(pid, signal.SIGKILL), os.waitpid(pid, 0)) for pid in children]
        children.clear()
stop.set()
[thread.join() for thread in threads]
assert not failures, failures
"""
    run_child(program)


def test_subprocess_does_not_inherit_lock(run_child, path):
    program = """
import subprocess
with Queue.open(PATH, OS_CONFIG) as queue:
    for kwargs in ({}, {"close_fds": False}, {"preexec_fn": lambda: None}, {"start_new_session": True}):
        subprocess.run(["true"], check=True, **kwargs)
        queue.enqueue(ACME, "x")
    sleeper = subprocess.Popen(["cat"], stdin=subprocess.PIPE, close_fds=False)
assert queue.lease_next is not None
with Queue.open(PATH, OS_CONFIG) as queue:  # the subprocess is still running
    assert queue.counts()[JobState.PENDING] == 4
sleeper.communicate()
"""
    run_child(program)


def test_concurrent_creation_succeeds_or_raises_store_locked(run_child, quick_path):
    program = """
import telha_queue.engines.rocks
for n in range(10):
    read_fd, write_fd = os.pipe()
    children = []
    for _ in range(4):
        children.append(os.fork())
        if children[-1] == 0:
            code = 1
            os.close(write_fd)
            os.read(read_fd, 1)
            try:
                Queue.open(f"{PATH}-{n}", OS_CONFIG).close()
                code = 0
            except StoreLocked:
                code = 8
            finally:
                os._exit(code)
    os.close(write_fd)  # releases all children together
    os.close(read_fd)
    codes = [os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]) for pid in children]
    assert 0 in codes and set(codes) <= {0, 8}, codes
"""
    run_child(program, directory=quick_path / "queue")


def test_multiprocessing_spawn_works_with_open_queue(run_child, path):
    program = """
import multiprocessing, operator
from multiprocessing import get_context
with Queue.open(PATH, OS_CONFIG) as queue:
    queue.enqueue(ACME, "x")
    with get_context("spawn").Pool(2) as pool:
        assert pool.map(operator.neg, [1, 2, 3]) == [-1, -2, -3]
    queue.enqueue(ACME, "y")
    assert queue.counts()[JobState.PENDING] == 2
"""
    run_child(program)


def test_lock_file_is_flocked_only_while_open(path):
    with Queue.open(path, QueueConfig(durability="os")), pytest.raises(BlockingIOError):
        lock(path)
    lock(path)


def lock(path):
    with (path / "telha.lock").open() as file:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
