"""A shared queue in a program that forks, handles signals, exits or uses gevent."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

from telha_queue import JobState, Queue

PREAMBLE = """
import os, pathlib, signal, sys, threading
from telha_queue import JobState, Queue, QueueConfig, Scope
from telha_queue.errors import *
from telha_queue.shared.launch import describe
PATH, ACME = sys.argv[1], Scope.named("acme")
queue = Queue.open(PATH, QueueConfig(durability="os"), shared=True)
def sockets():
    return sum(path.is_socket() for path in pathlib.Path("/dev/fd").iterdir())
def until_blocked():
    while not any(each.is_waiting and each.probe_time for each in queue._engine._pool._connections()):
        threading.Event().wait(0.001)
def wait_for_job():
    try:
        print(queue.lease_next(ACME, "awaited", worker_id="w", wait_secs=600).kind)
    except (StoreClosed, KeyboardInterrupt, OSError) as error:
        print(type(error).__name__)
"""
GEVENT = "import gevent.monkey; gevent.monkey.patch_all(ssl=False)\n"


@pytest.fixture
def run(shared_path):
    def run(program, before=""):
        warnings = ["-Werror::ResourceWarning", "-Wignore::DeprecationWarning"]
        command = [sys.executable, "-u", *warnings, "-c", before + PREAMBLE + program, shared_path]
        env = os.environ | {"PYTHONPATH": str(Path(__file__).parents[2])}
        result = subprocess.run(command, input="", capture_output=True, text=True, env=env, timeout=60, check=False)
        assert (result.returncode, result.stderr) == (0, ""), result.stderr
        return result.stdout.split()

    return run


@pytest.mark.quick
def test_forked_child_reconnects_and_leaves_the_parent_alone(run):
    program = """
queue.enqueue(ACME, "parent")
lease, keeper = queue.lease_next(ACME, worker_id="w"), queue.keeper()
waiter = threading.Thread(target=wait_for_job)
waiter.start()
until_blocked()
queue.counts()
slots = {each.slot for each in queue._engine._pool._connections()}
if os.fork() == 0:
    print(sockets(), queue.complete(lease).state, queue.enqueue(ACME, "child").kind)
    print(slots.isdisjoint(each.slot for each in queue._engine._pool._idle))
    try:
        keeper.wait(0)
    except StoreForked:
        print(len(queue.keeper().hold([queue.lease_next(ACME, worker_id="w")])))
    sys.exit()
print(os.wait()[1])
queue.enqueue(ACME, "awaited")
waiter.join()
"""
    assert run(program) == ["0", "completed", "child", "True", "1", "0", "awaited"]


@pytest.mark.parametrize("fork", ["os.fork", "ctypes.PyDLL(None).fork"])
def test_parent_and_children_get_their_own_replies(run, fork):
    program = f"""
import ctypes
is_child = any({fork}() == 0 for _ in range(3))
for n in range(200):
    kind = f"{{os.getpid()}}-{{n}}"
    assert queue.enqueue(ACME, kind).kind == kind
if not is_child:
    print(sum(os.wait()[1] for _ in range(3)), queue.counts()[JobState.PENDING])
"""
    assert run(program) == ["0", "800"]


@pytest.mark.parametrize("threads", ["threads", "gevent"])
def test_signal_handler_can_raise_call_and_close(run, threads):
    if threads == "gevent":
        pytest.importorskip("gevent")
    program = """
def fail(*_):
    raise BrokenPipeError
handlers = [signal.default_int_handler, lambda *_: queue.enqueue(ACME, "awaited"), lambda *_: queue.close()]
if "gevent" in sys.modules:  # its event loop runs the handler, and cannot wait for a new connection
    handlers[1] = lambda *_: gevent.spawn(queue.enqueue, ACME, "awaited")
else:
    handlers.insert(0, fail)
for handler in handlers:
    signal.signal(signal.SIGALRM, handler)
    threading.Thread(target=lambda: until_blocked() or signal.setitimer(signal.ITIMER_REAL, 0.02)).start()
    wait_for_job()
"""
    expected = ["KeyboardInterrupt", "awaited", "StoreClosed"]
    if threads == "gevent":
        assert run("gevent.get_hub().exception_stream = None" + program, GEVENT) == expected
    else:
        assert run(program) == ["BrokenPipeError", *expected]


def test_exit_without_close_is_silent(run, shared_path):
    program = """
from contextlib import suppress
from telha_queue.worker import Worker, task
@task("x")
def handler(job): pass
def poll(wait_secs):
    with suppress(StoreClosed):
        while True:
            queue.lease_next(ACME, "none", worker_id="w", wait_secs=wait_secs)
for wait_secs in (0, 600):
    threading.Thread(target=poll, args=(wait_secs,), daemon=True).start()
Worker(queue, tasks=[handler]).start()
queue.start_reaper().wait_pass(0)
queue.wait(ACME, queue.enqueue(ACME, "x").job_id, 600)
"""
    assert run(program) == []
    with Queue.open(shared_path) as queue:
        assert queue.counts()[JobState.COMPLETED] == 1


def test_green_threads_share_few_connections_and_survive_a_killed_owner(run):
    pytest.importorskip("gevent")
    program = """
waiter = gevent.spawn(wait_for_job)
until_blocked()
os.kill(describe(PATH).pid, signal.SIGKILL)
gevent.joinall([gevent.spawn(queue.enqueue, ACME, "x") for _ in range(300)], raise_error=True)
print(queue.counts()[JobState.PENDING], sockets() < 40)
queue.enqueue(ACME, "awaited")
waiter.join()
with gevent.Timeout(0.01, False):
    wait_for_job()
gevent.spawn(lambda: until_blocked() or queue.close())
wait_for_job()
"""
    assert run(program, GEVENT) == ["300", "True", "awaited", "StoreClosed"]
