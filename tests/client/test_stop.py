"""Waiting clients do not delay a graceful shutdown, and they resume when the server restarts."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest

import telha_queue
from telha_queue import JobSpec, JobState, Queue, Scope
from telha_queue.client import LeaseStream
from tests.client.conftest import RestartableServer
from tests.conftest import TIMEOUT_SECS

ACME = Scope.named("acme")
HOUR_SECS = 3600


def lease(queue: Queue) -> Any:
    return queue.lease_next(ACME, worker_id="w", wait_secs=HOUR_SECS)


def wait_until_finished(queue: Queue) -> Any:
    [job] = queue.list(ACME)
    return queue.wait(ACME, job.job_id, HOUR_SECS)


@pytest.fixture(params=["unix:telha.sock", "127.0.0.1:0"])
def server(tmpfs_path: Path, request: pytest.FixtureRequest) -> Iterator[RestartableServer]:
    """A server with a one-hour grace period, so any call that delays shutdown hangs the test."""
    served = RestartableServer(tmpfs_path / "queue")
    served.start(grpc=request.param, grace_secs=HOUR_SECS)
    yield served
    served.stop()


@pytest.mark.parametrize("wait", [lease, wait_until_finished])
def test_waits_resume_after_graceful_restart(
    server: RestartableServer, on_wait: Callable[..., None], wait: Callable[[Queue], Any]
) -> None:
    wait_started = threading.Event()
    server.queue.enqueue(ACME, "mail", delay_secs=HOUR_SECS)
    with telha_queue.connect(server.address) as queue, ThreadPoolExecutor(1) as waiter:
        on_wait(queue, wait_started.set)
        waiting = waiter.submit(wait, queue)
        assert wait_started.wait(TIMEOUT_SECS)
        server.stop()
        assert not waiting.done(), waiting.exception()
        server.start(grpc=server.address, grace_secs=HOUR_SECS)
        [job] = server.queue.list(ACME)
        server.queue.reschedule(ACME, job.job_id, delay_secs=0)
        if wait is wait_until_finished:
            server.queue.cancel(ACME, job.job_id)
        assert waiting.result(TIMEOUT_SECS).job_id == job.job_id


@pytest.mark.quick
def test_stream_without_credit_does_not_delay_shutdown(server: RestartableServer) -> None:
    for _ in range(3):
        server.queue.enqueue(ACME, "mail")
    with (
        telha_queue.connect(server.address) as queue,
        LeaseStream(queue, ACME, worker_id="w", n=1, ahead=1) as stream,
    ):
        batches = iter(stream)
        first = next(batches)
        server.stop()
        server.start(grpc=server.address, grace_secs=HOUR_SECS)
        assert {job.job_id for job in next(batches)}.isdisjoint(job.job_id for job in first)
        batches.close()


def test_buffered_leases_stay_valid_after_restart(server: RestartableServer) -> None:
    """The server stops after sending leases that the client has not yet read."""
    server.queue.enqueue_many(ACME, [JobSpec("mail")] * 20)
    with telha_queue.connect(server.address) as queue:
        batches = iter(LeaseStream(queue, ACME, worker_id="w", n=1, ahead=20))
        leases = next(batches)
        ticket = server.queue.ready_ticket(ACME)
        while server.queue.counts(ACME)[JobState.LEASED] < 20:
            server.queue.wait_ready(ACME, None, ticket, 0.01)
        server.stop()
        server.start(grpc=server.address, grace_secs=HOUR_SECS)
        while len(leases) < 20:
            leases += next(batches)
        batches.close()
        assert [job.state for job in queue.complete_many(leases)] == [JobState.COMPLETED] * 20  # type: ignore[union-attr]
