"""The two systems. Each publishes a backlog, drains it with one worker, and checks the outcome."""

from __future__ import annotations

import gc
import sys
import time
from collections.abc import Callable
from contextlib import AbstractContextManager
from pathlib import Path
from typing import NamedTuple, TypeVar

from kombu import pools

from bench.celery.app import create_app
from bench.ledger import Ledger
from bench.load import open_shared, pause
from bench.peers.adapters.redis_streams import redis_server
from bench.peers.protocol import Durability, expect
from bench.peers.server import running
from bench.report import ROOT
from telha_queue import JobState
from telha_queue.contrib.celery import close_queues
from telha_queue.contrib.celery.options import Options

T = TypeVar("T")

WORKER_FLAGS = ("--pool=prefork", "--concurrency=2", "--without-mingle", "--without-gossip")
DRAIN_SECS = 60


class Workload(NamedTuple):
    durability: Durability
    keeps_results: bool


class Rates(NamedTuple):
    """Tasks per second."""

    publishing: float
    consuming: float


def celery_on_redis(directory: Path, workload: Workload, tasks: int) -> Rates:
    import redis  # only in the `peers` extra

    with redis_server(directory, workload.durability) as address:
        rates = _run_celery(f"redis+socket://{address}", directory, workload, tasks)
        with redis.Redis(unix_socket_path=str(address)) as connection:
            expect(not connection.exists("celery", "unacked"), "Redis still has messages")
    return rates


def celery_on_telha(directory: Path, workload: Workload, tasks: int) -> Rates:
    with open_shared(directory / "queue", workload.durability) as queue:
        try:
            rates = _run_celery(f"telha://{directory}/queue", directory, workload, tasks)
        finally:
            close_queues()
        completed = queue.counts(Options.parse({}).scope)[JobState.COMPLETED]
        expect(completed == tasks, f"{completed} of {tasks} jobs are completed")
    return rates


def _run_celery(url: str, directory: Path, workload: Workload, tasks: int) -> Rates:
    ledger = Ledger.create(directory / "ledger", tasks)
    command = ["env", f"BENCH_URL={url}", f"BENCH_LEDGER={ledger.path}", "C_FORCE_ROOT=1", f"PYTHONPATH={ROOT}"]
    command += [f"BENCH_RESULTS={'1' if workload.keeps_results else ''}"]
    command += [sys.executable, "-m", "celery", "--app=bench.celery.app", "worker", *WORKER_FLAGS]
    with create_app(url, workload.keeps_results, ledger) as app:
        try:
            noop = app.tasks["noop"]
            ids, publishing = _publish(lambda number: noop.delay(number).id, tasks)
            _drain(running(command, ledger.has_started, directory / "worker.log"), ledger)
            if workload.keeps_results:
                _check_results([app.backend.get_result(task_id) for task_id in ids])
        finally:
            pools.reset()
    return Rates(publishing, ledger.rate())


def _publish(publish: Callable[[int], T], tasks: int) -> tuple[list[T], float]:
    """Return the ids of the tasks, and the rate. The first call connects, so it is not timed."""
    ids = [publish(0)]
    gc.collect()
    started = time.perf_counter()
    ids += map(publish, range(1, tasks))
    return ids, (tasks - 1) / (time.perf_counter() - started)


def _drain(worker: AbstractContextManager[object], ledger: Ledger) -> None:
    with worker:
        deadline = time.monotonic() + DRAIN_SECS
        while not ledger.is_complete() and time.monotonic() < deadline:
            pause(0.05)


def _check_results(results: list[object]) -> None:
    expect(results == list(range(len(results))), "a stored result is missing or wrong")
