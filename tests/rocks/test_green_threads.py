"""Programs that gevent has monkey-patched either work or get an error with the remedy."""

from __future__ import annotations

import pytest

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
