"""When many clients wait for the same jobs, each job that becomes ready reaches one of them."""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

import pytest

from telha_queue import JobSpec, Queue, Scope
from tests.conftest import TIMEOUT_SECS

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
CLIENTS = 8


def test_delayed_jobs_due_together_each_wake_a_client(connect: Callable[..., Queue]) -> None:
    queues = [connect() for _ in range(CLIENTS)]
    with ThreadPoolExecutor(CLIENTS) as pool:
        queues[0].enqueue_many(ACME, [JobSpec("x", delay_secs=0.5) for _ in queues])
        leases = [pool.submit(queue.lease_next, ACME, worker_id="w", wait_secs=TIMEOUT_SECS) for queue in queues]
        jobs = [lease.result() for lease in leases]
    assert len({job.job_id for job in jobs if job is not None}) == CLIENTS


def test_disconnected_waiter_does_not_consume_wakeup(connect: Callable[..., Queue]) -> None:
    closing, remaining = connect(), connect()
    with ThreadPoolExecutor(CLIENTS) as pool:
        waiters = [pool.submit(closing.lease_next, ACME, worker_id="w", wait_secs=TIMEOUT_SECS) for _ in range(4)]
        lease = pool.submit(remaining.lease_next, ACME, worker_id="w", wait_secs=TIMEOUT_SECS)
        closing.close()
        job = remaining.enqueue(ACME, "x")
        assert lease.result() == remaining.get(ACME, job.job_id)
        assert all(waiter.exception() for waiter in waiters)
