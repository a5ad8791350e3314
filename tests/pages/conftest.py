"""Dashboard fixtures: a server over an in-memory queue with a manual clock, and an HTTP client."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import pytest

from telha_queue.job import Exact, Failure, JobRecord, JobSpec
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.server.serve import Server
from telha_queue.server.settings import ServerSettings
from telha_queue.testing import ManualClock, memory_queue
from tests.conftest import TIMEOUT_SECS
from tests.pages.client import DashboardClient

ACME = Scope.named("acme")


@pytest.fixture
def queue(clock: ManualClock) -> Iterator[Queue]:
    with memory_queue(clock=clock) as queue:
        yield queue


@pytest.fixture
def directory(tmp_path: Path) -> Path:
    """The directory for the server's token file."""
    (tmp_path / "CURRENT").touch()  # Tokens can be created only in a directory that looks like a store.
    return tmp_path


@pytest.fixture(scope="module")
def close_later() -> Iterator[Callable[[ExitStack], None]]:
    """Closes servers while the next test runs, because uvicorn sleeps for up to 0.2 seconds when it stops."""
    closing: list[Future[None]] = []
    with ThreadPoolExecutor() as pool:
        yield lambda stack: closing.append(pool.submit(stack.close))
    for future in closing:
        future.result()


@pytest.fixture
def server(queue: Queue, directory: Path, close_later: Callable[[ExitStack], None]) -> Iterator[str]:
    """The base URL of a running server."""
    stack = ExitStack()
    server = stack.enter_context(Server(queue, directory, ServerSettings(grpc=None, http="127.0.0.1:0")))
    yield server.listeners[0].address
    close_later(stack)


@pytest.fixture
def client(server: str) -> Iterator[DashboardClient]:
    with DashboardClient(base_url=server, timeout=TIMEOUT_SECS, verify=False) as client:  # skips loading CAs
        yield client


@pytest.fixture
def make_dead_job(queue: Queue) -> Callable[..., JobRecord]:
    """Factory for dead jobs: `make_dead_job("mail", "no such mailbox")`."""

    def dead(kind: str = "mail", error: str = "no", scope: Scope = ACME, payload: bytes = b"") -> JobRecord:
        queue.enqueue(scope, kind, payload, priority=0)
        lease = queue.lease_next(scope, worker_id="host-a:1")
        assert lease is not None
        return queue.fail(lease, error, retryable=False)

    return dead


@pytest.fixture
def make_dead_jobs(queue: Queue) -> Callable[..., list[JobRecord]]:
    """Factory for jobs that die at the same time: `make_dead_jobs(500, "mail", "mailbox {} is full")`."""

    def dead(count: int, kind: str = "mail", error: str = "mailbox {} is full") -> list[JobRecord]:
        jobs: list[JobRecord] = []
        while size := min(count - len(jobs), 1000):
            queue.enqueue_many(ACME, [JobSpec(kind)] * size, atomic=True)
            leases = queue.lease_many(ACME, size, Exact(kind), worker_id="host-a:1")
            failures = [Failure(lease, error.format(number), retryable=False) for number, lease in enumerate(leases)]
            jobs += queue.fail_many(failures, atomic=True)
        return jobs

    return dead
