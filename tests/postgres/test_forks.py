"""A queue that was opened before a fork, including one from C, which runs none of Python's fork handlers."""

import json
import socket
import subprocess
import sys
import sysconfig
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

import telha_queue
from telha_queue import JobState, Scope, connect
from tests.polling import TIMEOUT_SECS
from tests.postgres.programs import find_program
from tests.postgres.test_connecting import run_program

PRELUDE = """if True:
    import asyncio, ctypes, os, signal, sys, threading, traceback
    from telha_queue import Scope, connect, connect_async, errors
    from telha_queue.worker import Worker, task
    from tests.polling import wait_until
    queue, scope = connect(sys.argv[1] + "&pool_size=1"), Scope.named("s")
    backend = lambda: queue.database.read("SELECT pg_backend_pid()")
    sys.setswitchinterval(100)  # a fork from C hangs if another thread has just asked for the GIL

    def positions():
        others = sys._current_frames()
        del others[threading.get_ident()]
        return [(frame.f_code, frame.f_lasti) for frame in others.values()]

    def threads_are_idle():
        before = positions()
        threading.Event().wait(0.1)
        return positions() == before

    def in_child(function):
        wait_until(threads_are_idle)  # the child's GIL would try to wake a waiting thread that it does not have
        if (pid := ctypes.PyDLL(None).fork()) == 0:
            signal.alarm(20)
            try:
                function()
            except BaseException:
                traceback.print_exc()
                os._exit(1)
            os._exit(0)
        assert os.waitpid(pid, 0)[1] == 0
"""
APPLICATION = """
import json, os
from telha_queue import Scope, connect
queue, scope = connect(os.environ["QUEUE_URL"]), Scope.named("web")
queue.counts()

def application(environ, respond):
    name = environ["PATH_INFO"][1:]
    job = queue.enqueue(scope, name, name.encode())
    done = queue.complete(queue.lease_next(scope, name, worker_id="web", wait_secs=5))
    respond("200 OK", [])
    return [json.dumps([os.getpid(), done.job_id == job.job_id, done.payload.decode()]).encode()]
"""


def test_each_first_call_notices_a_fork_from_c(postgres_url):
    program = """
    before, _ = backend(), queue.enqueue(scope, "k")
    keeper, reaper = queue.keeper(), queue.start_reaper()
    reaper.wait_pass(0)
    queue.database.notifications.listen()
    listener = wait_until(lambda: queue.database.notifications._listener)

    def reads():
        assert backend() != before

    def enqueues():
        queue.enqueue(scope, "k")
        queue.complete(queue.lease_next(scope, "k", worker_id="child"))

    def listens():
        queue.database.notifications.listen()
        assert wait_until(lambda: queue.database.notifications._listener) is not listener

    def reaps():
        assert queue.start_reaper() is not reaper

    def holds():
        try:
            keeper.hold([])
        except errors.StoreForked:
            return
        raise AssertionError("the keeper has no thread here")

    held, done = threading.Event(), threading.Event()

    def hold_locks():
        with queue._engine._created_lock, queue._engine._leases._lock, queue._reaper_lock:
            held.set()
            done.wait()

    threading.Thread(target=hold_locks, daemon=True).start()
    held.wait()
    for first_call in reads, enqueues, listens, reaps, holds, queue.close, queue.database._finalizer:
        in_child(first_call)
    done.set()
    assert backend() == before
    ticket = queue.ready_ticket(scope)
    with connect(sys.argv[1]) as other:
        other.enqueue(scope, "k")
    wait_until(lambda: queue.ready_ticket(scope) != ticket)
    assert queue.database.notifications._listener is listener
    """
    run_program(PRELUDE + program, postgres_url)


def test_child_leaves_the_jobs_of_its_parents_worker_alone(postgres_url):
    program = """
    from telha_queue.worker.worker import _stop_all
    started, finish = threading.Event(), threading.Event()
    job = queue.enqueue(scope, "k")
    with Worker(queue, tasks=[task("k")(lambda job: (started.set(), finish.wait()) and None)]) as worker:
        started.wait()

        def exits():
            _stop_all()
            queue.close()
            assert not worker._worker_lifecycle.is_stopped

        in_child(exits)
        finish.set()
    assert [event.transition for event in queue.find(job.job_id).events] == ["enqueued", "leased", "completed"]
    """
    run_program(PRELUDE + program, postgres_url)


def test_child_keeps_a_descriptor_that_it_has_reused(postgres_url):
    program = """
    descriptor = queue.database.run(lambda session: session.pgconn.socket)

    def daemonizes():
        reader, writer = os.pipe()
        os.dup2(writer, descriptor)
        backend()
        assert os.write(descriptor, b"x") == 1

    in_child(daemonizes)
    """
    run_program(PRELUDE + program, postgres_url)


def test_asyncio_queue_works_after_a_fork(postgres_url):
    program = """
    async def open_queue():
        opened = await connect_async(sys.argv[1])
        await opened.enqueue(scope, "k")
        return opened

    loop = asyncio.new_event_loop()
    opened = loop.run_until_complete(open_queue())
    in_child(lambda: loop.run_until_complete(opened.enqueue(scope, "k")))
    assert len(queue.list()) == 2
    """
    run_program(PRELUDE + program, postgres_url)


def test_uwsgi_with_four_processes(postgres_url, tmp_path):
    try:
        uwsgi = find_program("uwsgi_python{}{}".format(*sys.version_info))
    except FileNotFoundError:
        pytest.skip("Debian's uwsgi-plugin-python3 is missing, or is for another version of Python")
    (tmp_path / "web.py").write_text(APPLICATION)
    listener, processes = socket.create_server(("127.0.0.1", 0)), set()
    options = ["--master", "--processes=4", "--enable-threads", "--die-on-term", "--need-app", "--disable-logging"]
    options += [f"--http-socket=fd://{listener.fileno()}", f"--wsgi-file={tmp_path}/web.py"]
    options += [
        f"--pythonpath={path}" for path in (sysconfig.get_path("platlib"), Path(telha_queue.__path__[0]).parent)
    ]

    def request(number):
        with socket.create_connection(listener.getsockname(), TIMEOUT_SECS) as client, client.makefile("rb") as reply:
            client.sendall(b"GET /job%d HTTP/1.0\r\n\r\n" % number)
            process, *answer = json.loads(reply.read().partition(b"\r\n\r\n")[2])
        assert answer == [True, f"job{number}"]
        return process

    requests = 0
    environment = {"QUEUE_URL": postgres_url}
    with listener, subprocess.Popen([uwsgi, *options], env=environment, pass_fds=[listener.fileno()]) as master:
        try:
            with ThreadPoolExecutor(8) as threads:
                while len(processes) < 4 or requests < 200:
                    processes.update(threads.map(request, range(requests, requests := requests + 40)))
        finally:
            master.terminate()
    with connect(postgres_url) as queue:
        assert queue.counts(Scope.named("web"))[JobState.COMPLETED] == requests
