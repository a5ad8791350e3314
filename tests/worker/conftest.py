"""Fixtures for starting workers and waiting for their effects."""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from telha_queue import Queue
from telha_queue.testing import run_due
from telha_queue.worker import Worker
from tests import polling
from tests.polling import TIMEOUT_SECS

sys.path.append(str(Path(__file__).parent))  # lets child processes import worker_tasks


@pytest.fixture
def start_worker(queue: Queue) -> Iterator[Callable[..., Worker]]:
    """start_worker(*tasks, **settings) starts a worker on the test queue. It is stopped at teardown."""
    workers: list[Worker] = []

    def start(*tasks: Any, **settings: Any) -> Worker:
        worker = Worker(settings.pop("queue", queue), tasks=tasks, **settings)
        workers.append(worker)
        worker.start()
        return worker

    yield start
    for worker in workers:
        worker.stop(grace_secs=TIMEOUT_SECS)


@pytest.fixture
def wait_until() -> Callable[..., Any]:
    """wait_until(condition) polls until the condition is true, and fails the test on timeout."""
    return polling.wait_until


@pytest.fixture(params=["worker", "inline"])
def run_jobs(request, start_worker) -> Callable[..., None]:
    """run_jobs(queue, *tasks, **settings) runs all due jobs, with a Worker or with run_due."""

    def run(queue: Queue, *tasks: Any, **settings: Any) -> None:
        if request.param == "inline":
            run_due(queue, tasks, **settings)
        else:
            worker = start_worker(*tasks, queue=queue, **settings)
            assert worker.wait_idle(TIMEOUT_SECS)
            assert worker.stop()

    return run
