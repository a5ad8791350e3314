"""Programs that gevent has monkey-patched either work or get an error with the remedy."""

from __future__ import annotations

import pytest

from telha_queue import Queue
from telha_queue.server import Server, ServerSettings

PATCH = """
import gevent.monkey
gevent.monkey.patch_all(ssl=False)
queue = Queue.open(PATH, OS_CONFIG)
"""


def test_waits_let_other_green_threads_run(run_child):
    program = """
gevent.spawn(queue.enqueue, ACME, "x")
lease = queue.lease_next(ACME, worker_id="w", wait_secs=600)
gevent.spawn(queue.complete, lease)
emit(queue.wait(ACME, lease.job_id, 600).state)
emit(queue.lease_next(ACME, worker_id="w", wait_secs=0.01))

keeper = queue.keeper()
queue.enqueue(ACME, "x")
gevent.spawn(keeper.hold, [queue.lease_next(ACME, worker_id="w")], timeout_secs=0.001)
emit(len(keeper.wait(600)))

gevent.spawn(queue.close)
try:
    queue.lease_next(ACME, worker_id="w", wait_secs=600)
except StoreClosed:
    emit("closed")
"""
    assert run_child(PATCH + program) == ["completed", "None", "1", "closed"]


def test_worker_runs_plain_and_async_tasks(run_child):
    program = """
from telha_queue.worker import Worker, task
@task("plain")
def plain(job): pass
@task("coroutine")
async def coroutine(job): pass
with Worker(queue, tasks=[plain, coroutine]) as worker:
    for kind in ("plain", "coroutine"):
        worker.wait_idle()
        emit(queue.wait(ACME, queue.enqueue(ACME, kind).job_id, 600).state)
"""
    assert run_child(PATCH + program) == ["completed"] * 2


def test_worker_replaces_a_hung_green_thread(run_child):
    program = """
from telha_queue.worker import Worker, task
hang = task("hang", timeout_secs=0.01, max_attempts=1)(lambda job: gevent.sleep(600))
plain = task("plain")(lambda job: None)
hang.enqueue(queue, ACME)
with Worker(queue, tasks=[hang, plain], concurrency=1) as worker:
    emit(queue.wait(ACME, plain.enqueue(queue, ACME).job_id, 20).state)
"""
    assert run_child(PATCH + program, stderr_suffix="abandoning its thread") == ["completed"]


@pytest.mark.parametrize(
    ("before", "call", "remedy"),
    [
        ("import telha_queue.worker", "Worker(queue, tasks=[task('x')(handler)])", "patch first"),
        ("", "Worker(queue, tasks=[task('x', process=True)(handler)])", "not patched"),
        ("", "from telha_queue.server.serve import Server; Server(queue, PATH)", "telha serve"),
    ],
)
def test_unsupported_features_name_the_remedy(run_child, before, call, remedy):
    program = f"""
from telha_queue.worker import Worker, task
def handler(job): pass
try:
    {call}
except ConfigError as error:
    emit(error)
"""
    [message] = run_child(before + PATCH + program)
    assert "gevent's green threads" in message
    assert remedy in message


def test_wait_over_tcp_lets_other_green_threads_run(run_child, tmp_path):
    program = """
import telha_queue
with telha_queue.connect(sys.argv[2]) as remote:
    gevent.spawn_later(0.05, remote.enqueue, ACME, "x")
    emit(remote.lease_next(ACME, worker_id="w", wait_secs=600).kind)
"""
    settings = ServerSettings(grpc="127.0.0.1:0", http=None)
    with Queue.open(tmp_path / "served") as queue, Server(queue, tmp_path / "served", settings) as server:
        assert run_child(PATCH + program, server.listeners[0].address, stderr_suffix=None) == ["x"]


def test_stream_on_a_unix_socket_lets_other_green_threads_run(run_child, tmp_path):
    program = """
import telha_queue
from telha_queue.client import LeaseStream
with telha_queue.connect(sys.argv[2]) as remote, LeaseStream(remote, ACME, worker_id="w") as stream:
    gevent.spawn_later(0.05, remote.enqueue, ACME, "x")
    for jobs in stream:
        emit(jobs[0].kind)
        break
"""
    with (
        Queue.open(tmp_path / "served") as queue,
        Server(queue, tmp_path / "served", ServerSettings(http=None)) as server,
    ):
        assert run_child(PATCH + program, server.listeners[0].address, stderr_suffix=None) == ["x"]
