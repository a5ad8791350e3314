"""Under gevent, a remote queue renews leases while a green thread computes without yielding."""

from __future__ import annotations

import pytest

from telha_queue import Queue
from telha_queue.server import Server, ServerSettings

PROGRAM = """
import gevent.monkey
gevent.monkey.patch_all(ssl=False)
import time, telha_queue

with telha_queue.connect(sys.argv[2]) as queue:
    keeper = queue.keeper()
    queue.enqueue(ACME, "x")
    job = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=0.6)
    [hold] = keeper.hold([job])
    deadline = time.monotonic() + 15
    for _ in range(3):
        renew_at_us = hold.renew_at_us
        while hold.renew_at_us == renew_at_us and time.monotonic() < deadline:
            pass
    emit(hold.renew_at_us != renew_at_us, queue.get(ACME, job.job_id).lease_deadline > job.lease_deadline)
    gevent.spawn(queue.release, job)
    emit([lost.over for lost in keeper.wait(600)])
"""
EXPECTED = ["True True", "['lost']"]


@pytest.mark.parametrize("options", [{"grpc": "127.0.0.1:0"}, {}], ids=["tcp", "unix"])
def test_server(run_child, tmp_path, options):
    path = tmp_path / "served"
    with Queue.open(path) as queue, Server(queue, path, ServerSettings(http=None, **options)) as server:
        assert run_child(PROGRAM, server.listeners[0].address) == EXPECTED


def test_postgres(run_child, postgres_url):
    assert run_child(PROGRAM, postgres_url) == EXPECTED
