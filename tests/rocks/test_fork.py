"""Forks and subprocesses.

A child forked after the first open cannot use a queue and cannot harm its parent's. A child forked before that, or
started with exec, works normally. No child keeps its parent's directory lock.
"""

from __future__ import annotations

import fcntl

import pytest

from telha_queue.config import QueueConfig
from telha_queue.queue import Queue

FORK_PREAMBLE = """
from queue_operations import operations
def in_child(work):
    '''Run `work` in a forked child that ends with os._exit, and return its output.'''
    read, write = os.pipe()
    pid = os.fork()
    if pid == 0:
        try:
            work(lambda *args: os.write(write, (" ".join(map(str, args)) + chr(10)).encode()))
        except BaseException as error:
            os.write(write, f"{type(error).__name__}: {error}".encode())
        os._exit(0)
    os.close(write)
    output = b""
    while chunk := os.read(read, 65536):
        output += chunk
    os.close(read)
    assert os.waitpid(pid, 0)[1] == 0
    return output.decode()

def check_all_rejected(queue, lease, emit):
    open_calls = {
        "open": lambda: Queue.open(PATH + "-of-the-child", OS_CONFIG),
        "open again": lambda: Queue.open(PATH, OS_CONFIG),
    }
    for operation, call in {**operations(queue, lease), **open_calls}.items():
        try:
            call()
            emit(operation, "was not rejected")
        except StoreForked:
            pass
        except Exception as error:
            emit(operation, "raised", repr(error))
    emit("done")

queue = Queue.open(PATH, OS_CONFIG)
queue.enqueue(ACME, "large", b"x" * 5000)
lease = queue.lease_next(ACME, worker_id="w")
"""


def test_forked_child_rejects_open_and_all_operations(run_child, path):
    assert run_child(
        FORK_PREAMBLE + 'print(in_child(lambda emit: check_all_rejected(queue, lease, emit)), end="")'
    ) == ["done"]
    with Queue.open(path, QueueConfig(durability="os")) as queue:
        assert sum(queue.counts().values()) == 1
    assert not path.with_name("queue-of-the-child").exists()


def test_child_forked_during_operations_rejects_all_operations(run_child, path):
    program = """
sys.setswitchinterval(1e-5)
stop = threading.Event()
acknowledged = []
def work():
    while not stop.is_set():
        acknowledged.append(queue.enqueue(ACME, "x", b"y" * 500).job_id)
threads = [threading.Thread(target=work) for _ in range(4)]
threads.append(threading.Thread(target=lambda: queue.lease_next(Scope.SYSTEM, worker_id="w", wait_secs=3600)))
[thread.start() for thread in threads]
queue.start_reaper().wait_pass(beyond=0)
outputs = {in_child(lambda emit: check_all_rejected(queue, lease, emit)) for _ in range(40)}
stop.set()
queue.enqueue(Scope.SYSTEM, "end")
[thread.join() for thread in threads]
emit(*map(repr, outputs))
emit(len(acknowledged))
emit(sum(queue.counts().values()))
assert all(queue.get(ACME, job_id) for job_id in acknowledged)
"""
    outputs, acknowledged, total = run_child(FORK_PREAMBLE + program)
    assert outputs == repr("done\n")
    assert int(total) == int(acknowledged) + 2
    with Queue.open(path, QueueConfig(durability="os")) as queue:
        assert sum(queue.counts().values()) == int(total)


def test_child_forked_while_counts_are_locked_rejects_all_operations(run_child):
    program = """
queue.enqueue_many(ACME, [JobSpec(f"kind{n}") for n in range(1000)])
stop = threading.Event()
def count():
    while not stop.is_set():
        queue.counts()  # holds the lock on the counts while it adds up the kinds
threads = [threading.Thread(target=count) for _ in range(4)]
[thread.start() for thread in threads]
emit(*{in_child(lambda emit: check_all_rejected(queue, lease, emit)).strip() for _ in range(20)})
stop.set()
[thread.join() for thread in threads]
"""
    assert run_child(FORK_PREAMBLE + program) == ["done"]


def test_inherited_reaper_does_not_wait_for_its_lock(run_child):
    program = """
reaper = queue.start_reaper()
reaper.wait_pass(beyond=0)
barrier = threading.Barrier(2)
def hold():
    with reaper._condition:
        barrier.wait()
        barrier.wait()
threading.Thread(target=hold).start()
barrier.wait()
emit(in_child(lambda emit: emit(reaper.wait_pass(reaper.run_now()), reaper.stop())).strip())
barrier.wait()
"""
    assert run_child(FORK_PREAMBLE + program) == ["False None"]


@pytest.mark.parametrize("with_reaper", [False, True])
def test_close_and_garbage_collection_in_child_are_no_ops(run_child, path, with_reaper):
    program = """
with_reaper = sys.argv[2] == "True"
if with_reaper:
    queue.start_reaper().wait_pass(beyond=0)
def close_and_collect(emit):
    global queue, lease
    queue.close()
    queue.close()
    del queue, lease
    gc.collect()
    emit("done")
assert in_child(close_and_collect).startswith("done")
for _ in range(100):
    queue.enqueue(ACME, "x", b"y" * 1000)
queue.complete(lease)
queue.close()
"""
    run_child(FORK_PREAMBLE + program, with_reaper)
    with Queue.open(path, QueueConfig(durability="os")) as queue:
        assert list(queue.counts().values()) == [100, 0, 1, 0, 0]


@pytest.mark.parametrize("flushed", [False, True])
@pytest.mark.parametrize("exit_mode", ["return", "sys.exit", "raise"])
def test_normal_child_exit_does_not_hang_or_affect_parent(run_child, path, exit_mode, flushed):
    program = """
exit_mode, flushed = sys.argv[2:]
if flushed == "True":  # start RocksDB's background threads, which the child does not inherit
    queue.close()
    queue = Queue.open(PATH, QueueConfig(durability="os", memtable_bytes=65536))
    for _ in range(200):
        queue.enqueue(ACME, "x", b"y" * 4000)
before = queue.counts()
pid = os.fork()
if pid == 0:
    signal.alarm(30)
    if exit_mode == "raise":
        os.dup2(os.open(os.devnull, os.O_WRONLY), 2)
        raise RuntimeError
    if exit_mode == "sys.exit":
        sys.exit(0)
else:
    code = os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
    assert code == (exit_mode == "raise"), code
    queue.enqueue(ACME, "after")
    assert sum(queue.counts().values()) == sum(before.values()) + 1
    queue.close()
    queue = Queue.open(PATH, OS_CONFIG)
    assert sum(queue.counts().values()) == sum(before.values()) + 1
"""
    run_child(FORK_PREAMBLE + program, exit_mode, flushed)


def test_orphaned_child_does_not_keep_directory_locked(start_child, path):
    program = """
read, write = os.pipe()
pid = os.fork()
if pid == 0:
    os.close(write)
    os.read(read, 1)  # returns when the parent dies
    emit("orphan")
    sys.stdin.read()  # returns when the test ends
    os._exit(0)
emit("ready")
"""
    child = start_child(FORK_PREAMBLE + program + "signal.pause()")
    assert child.stdout.readline() == "ready\n"
    child.kill()
    assert child.stdout.readline() == "orphan\n"
    child.wait()
    with Queue.open(path, QueueConfig(durability="os")) as queue:
        assert sum(queue.counts().values()) == 1
    child.stdin.close()


def test_fork_during_atexit_registration_does_not_hang_child(run_child):
    run_child("""
import ctypes
libc = ctypes.CDLL(None)
free = ctypes.cast(libc.free, ctypes.c_void_p)
queue = Queue.open(PATH, OS_CONFIG)
stop = threading.Event()
def register():
    for _ in range(400_000):
        if stop.is_set():
            return
        libc.__cxa_atexit(free, None, None)
for _ in range(3):
    threading.Thread(target=register, daemon=True).start()
for _ in range(50):
    pid = os.fork()
    if pid == 0:
        os._exit(0)
    os.waitpid(pid, 0)  # blocks forever if the child hangs
stop.set()
""")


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


def test_concurrent_creation_succeeds_or_raises_store_locked(run_child, tmpfs_path):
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
    run_child(program, directory=tmpfs_path / "queue")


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


@pytest.mark.quick
def test_lock_file_is_flocked_only_while_open(path):
    with Queue.open(path, QueueConfig(durability="os")), pytest.raises(BlockingIOError):
        lock(path)
    lock(path)


def lock(path):
    with (path / "telha.lock").open() as file:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
