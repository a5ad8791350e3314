"""A process that exits with an open queue does not crash, hang or lose acknowledged jobs."""

from __future__ import annotations

import os
import signal

import pytest

from telha_queue.config import QueueConfig
from telha_queue.job import JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope

ACME = Scope.named("acme")
OS_CONFIG = QueueConfig(durability="os")
TIMEOUT_SECS = 60

OPEN = """
durability = sys.argv[2] if len(sys.argv) > 2 else "os"
queue = Queue.open(PATH, QueueConfig(durability=durability, group_sync_ms=60000, memtable_bytes=65536))
queue.enqueue(ACME, "first", b"x" * 5000)
"""

DAEMONS = """
acknowledged = [0] * 8
barrier = threading.Barrier(9)
def work(n):
    barrier.wait()
    while True:
        queue.enqueue(ACME, "x", b"y" * (5000 if n == 0 else 300))
        acknowledged[n] += 1
        if n % 2:
            lease = queue.lease_next(ACME, worker_id=str(n))
            if lease is not None:
                queue.checkpoint(lease, b"z" * 100)
                queue.fail(lease, "error") if n == 3 else queue.complete(lease)
        if n == 5:
            queue.list(limit=20), queue.reap_expired(), queue.counts()
for n in range(8):
    threading.Thread(target=work, args=(n,), daemon=True).start()
barrier.wait()
while sum(acknowledged) < 200:
    queue.enqueue(ACME, "main")
    acknowledged[7] += 1
"""

WAITERS = """
class WaitSpy:  # signals when a caller is about to block
    def __init__(self, engine, waiters):
        self.engine, self.waiters = engine, waiters
    def __getattr__(self, name):
        return getattr(self.engine, name)
    def wait_ready(self, *args):
        self.waiters.release()
        return self.engine.wait_ready(*args)
waiters = threading.Semaphore(0)
queue._engine = WaitSpy(queue._engine, waiters)
"""

EXIT_MODES = {
    "return": ("", 0, ""),
    "sys.exit": ("sys.exit(7)", 7, ""),
    "exit inside with": ("with queue:\n    sys.exit(7)", 7, ""),
    "exception": ("raise RuntimeError('boom')", 1, "RuntimeError: boom"),
    "exception inside with": ("with queue:\n    raise RuntimeError('boom')", 1, "RuntimeError: boom"),
    "exit in a thread": ("t = threading.Thread(target=sys.exit, args=(7,)); t.start(); t.join()", 0, ""),
    "reference cycle": ("queue.me = queue; cycle = [queue]; cycle.append(cycle)", 0, ""),
    "queue deleted with live record": ("record = queue.enqueue(ACME, 'x'); del queue", 0, ""),
    "reaper": ("queue.start_reaper()", 0, ""),
    "os._exit": ("os._exit(7)", 7, ""),
    "SIGTERM": ("os.kill(os.getpid(), signal.SIGTERM); signal.pause()", -signal.SIGTERM, ""),
    "KeyboardInterrupt": ("raise KeyboardInterrupt", -signal.SIGINT, "KeyboardInterrupt"),
}


def count_stored_jobs(path):
    """Verify the payloads and return the number of stored jobs."""
    with Queue.open(path, OS_CONFIG) as queue:
        page = queue.list(limit=1000)
        assert all(len(job.payload) == job.payload_bytes for job in page)
        return sum(queue.counts().values())


@pytest.mark.parametrize("durability", ["sync", "group", "os"])
@pytest.mark.parametrize("exit_mode", EXIT_MODES)
def test_exit_without_close_keeps_jobs(run_child, path, exit_mode, durability):
    line, code, stderr_suffix = EXIT_MODES[exit_mode]
    run_child(f"{OPEN}\n{line}", durability, code=code, stderr_suffix=stderr_suffix)
    assert count_stored_jobs(path) >= 1


@pytest.mark.parametrize("durability", ["sync", "group", "os"])
@pytest.mark.parametrize("exit_mode", ["return", "sys.exit", "exception", "exit inside with", "SIGTERM", "os._exit"])
def test_exit_with_active_daemon_threads_keeps_jobs(run_child, path, exit_mode, durability):
    line, code, _ = EXIT_MODES[exit_mode]
    print_count = "\nemit(sum(acknowledged) + 1)\n"
    # The daemon threads may print StoreClosed tracebacks.
    out = run_child(OPEN + DAEMONS + print_count + line, durability, code=code, stderr_suffix=None)
    assert count_stored_jobs(path) >= int(out[-1])


@pytest.mark.parametrize("exit_mode", ["return", "sys.exit", "exception", "exit inside with", "SIGTERM"])
def test_waiting_daemon_threads_do_not_block_exit(run_child, path, exit_mode):
    program = """
for n in range(4):
    call = queue.lease_next_any if n % 2 else lambda *k, **kwargs: queue.lease_next(Scope.SYSTEM, *k, **kwargs)
    threading.Thread(target=call, args=("none",), kwargs={"worker_id": "w", "wait_secs": 3600}, daemon=True).start()
for _ in range(4):
    waiters.acquire()
"""
    line, code, _ = EXIT_MODES[exit_mode]
    run_child(OPEN + WAITERS + program + line, code=code, stderr_suffix=None)
    assert count_stored_jobs(path) == 1


def test_exit_while_daemon_threads_open_and_close_queues(run_child):
    program = """
opened = threading.Semaphore(0)
def work(n):
    while True:
        with Queue.open(f"{PATH}-{n}", QueueConfig(durability="os", memtable_bytes=65536)) as thread_queue:
            thread_queue.enqueue(ACME, "x", b"y" * 5000)
        opened.release()
for n in range(4):
    threading.Thread(target=work, args=(n,), daemon=True).start()
for _ in range(12):
    opened.acquire()
"""
    run_child(OPEN + program, stderr_suffix=None)


def test_exit_while_daemon_thread_is_in_close(run_child, path):
    program = """
for _ in range(50):
    queue.enqueue(ACME, "x", b"y" * 4000)
closing = threading.Event()
def close():
    closing.set()
    queue.close()
threading.Thread(target=close, daemon=True).start()
closing.wait()
"""
    run_child(OPEN + program)
    assert count_stored_jobs(path) == 51


def test_exit_handler_closes_other_queues_after_close_error(run_child, path):
    program = """
others = [Queue.open(f"{PATH}-{n}", OS_CONFIG) for n in range(8)]
def failing_close():
    raise StorageError("the disk is gone")
for other in others:
    other.enqueue(ACME, "x")
queue.close = failing_close
import atexit
atexit._run_exitfuncs()
for other in others:
    try:
        other.counts()
        emit("open")
    except StoreClosed:
        emit("closed")
os._exit(0)
"""
    assert run_child(OPEN + program, stderr_suffix=None) == ["closed"] * 8


@pytest.mark.parametrize("call", ["lease_next(ACME, 'none'", "lease_many(ACME, 9, 'none'", "lease_next_any('none'"])
def test_sigint_interrupts_wait_and_queue_stays_usable(start_child, path, call):
    program = f"""
def interrupt():
    waiters.acquire()
    emit("waiting")
threading.Thread(target=interrupt).start()
try:
    queue.{call}, worker_id="w", wait_secs=3600)
except KeyboardInterrupt:
    queue.complete(queue.lease_next(ACME, worker_id="w"))
    queue.close()
    emit("interrupted")
"""
    child = start_child(OPEN + WAITERS + program)
    assert child.stdout.readline() == "waiting\n"
    child.send_signal(signal.SIGINT)
    out, err = child.communicate(timeout=TIMEOUT_SECS)
    assert (out, err, child.returncode) == ("interrupted\n", "", 0)
    with Queue.open(path, OS_CONFIG) as queue:
        assert queue.counts()[JobState.COMPLETED] == 1


def test_uncaught_sigint_exits_and_keeps_jobs(start_child, path):
    child = start_child(
        OPEN + WAITERS + "threading.Thread(target=lambda: (waiters.acquire(), emit('waiting'))).start()\n"
        "with queue:\n    queue.lease_next(ACME, 'none', worker_id='w', wait_secs=3600)"
    )
    assert child.stdout.readline() == "waiting\n"
    child.send_signal(signal.SIGINT)
    _, err = child.communicate(timeout=TIMEOUT_SECS)
    assert child.returncode == -signal.SIGINT
    assert err.endswith("KeyboardInterrupt\n")
    assert count_stored_jobs(path) == 1


def test_wait_continues_after_signal_handler_returns(start_child):
    program = """
signal.signal(signal.SIGUSR1, lambda *_: emit("handled"))
def feed():
    waiters.acquire()
    emit("waiting")
    sys.stdin.readline()
    queue.enqueue(ACME, "late")
threading.Thread(target=feed).start()
leased = queue.lease_next(ACME, "late", worker_id="w", wait_secs=3600)
emit(leased.kind)
"""
    child = start_child(OPEN + WAITERS + program)
    assert child.stdout.readline() == "waiting\n"
    os.kill(child.pid, signal.SIGUSR1)
    assert child.stdout.readline() == "handled\n"
    out, err = child.communicate("go\n", timeout=TIMEOUT_SECS)
    assert (out, err, child.returncode) == ("late\n", "", 0)


def test_call_is_rejected_after_daemon_thread_dies_holding_write_turn(run_child, path):
    # At shutdown, Python terminates a daemon thread when it requests the GIL, so it never releases its write turn.
    program = """
queue = Queue.open(PATH, OS_CONFIG)
def work():
    while True:
        try:
            queue.enqueue(ACME, "x")
        except StoreClosed:
            pass
for _ in range(2):
    threading.Thread(target=work, daemon=True).start()
class EnqueueOnFinalize:
    def __del__(self, queue=queue, scope=ACME, emit=emit):
        try:
            queue.enqueue(scope, "last")
        except Exception:  # StoreClosed, unless the interpreter has already cleared its modules
            emit("rejected")
import builtins
builtins.finalizer = EnqueueOnFinalize()
threading.Event().wait(0.2)
"""
    for _ in range(3):
        assert run_child(program, directory=path) == ["rejected"]
