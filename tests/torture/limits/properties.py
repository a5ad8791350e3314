"""Runs random sequences with changing limits, clock steps and restarts, and compares each result with the oracle.

RocksDB also restarts from a copy of its open directory, which is what a kill leaves. PostgreSQL has three clients that
take turns, so each must notice the changes of the others.
"""

from __future__ import annotations

import traceback
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from telha_queue import Queue, QueueConfig, connect
from telha_queue.testing import ManualClock, memory_queue
from tests.postgres.servers import Server
from tests.torture.crash.live_copy import copy_live_directory
from tests.torture.harness import Harness, Request, Result, total
from tests.torture.limits.sequence import Sequence

STEPS = 300
LOGGED_STEPS = 12
Restart = Callable[[bool], list[Queue]]


@contextmanager
def in_memory(config: QueueConfig, clock: ManualClock) -> Iterator[Restart]:
    with memory_queue(config, clock) as queue:
        yield lambda _: [queue]


@contextmanager
def on_rocks(parent: Path, config: QueueConfig, clock: ManualClock) -> Iterator[Restart]:
    with TemporaryDirectory(dir=parent) as folder, ExitStack() as opened:
        paths = [Path(folder, "0")]

        def restart(crashes: bool) -> list[Queue]:
            if crashes:
                paths.append(Path(folder, str(len(paths))))
                copy_live_directory(*paths[-2:])
            opened.close()
            return [opened.enter_context(Queue.open(paths[-1], config, clock))]

        yield restart


@contextmanager
def on_postgres(server: Server, config: QueueConfig, clock: ManualClock) -> Iterator[Restart]:
    with server.schema() as schema, ExitStack() as opened:
        url = server.url(schema=schema)

        def restart(_: bool) -> list[Queue]:
            opened.close()
            return [opened.enter_context(connect(url, config=config, clock=clock)) for _ in range(3)]

        yield restart


def run(request: Request, storage: Callable) -> Result:
    return total(_run_sequence(request, storage, number) for number in range(request.cycles))


def _run_sequence(request: Request, storage: Callable, number: int) -> Result:
    clock, fairness, failures = ManualClock(), ("priority", "fair")[number % 2], ()
    config = QueueConfig(fairness=fairness, durability="os", lease_ttl_secs=10, max_attempts=3, window_jobs=16)
    with storage(config, clock) as restart:
        sequence = Sequence(restart, clock, request.rng(number))
        try:
            for _ in range(STEPS):
                sequence.step()
            sequence.check_storage()
            sequence.drain()
        except Exception as error:  # noqa: BLE001  # any error needs the calls that led to it
            problem = error if isinstance(error, AssertionError) else traceback.format_exc(-3)
            lines = [f"sequence {number} ({fairness}): {problem}", sequence.state(), *sequence.log[-LOGGED_STEPS:]]
            failures = ("\n        ".join(lines),)
            if request.keep:
                (request.keep / f"limits-{request.seed}-{number}.log").write_text("\n".join(sequence.log))
    return Result(1, counters=sequence.counters, failures=failures)


def _run_on_postgres(request: Request) -> Result:
    with Server() as server:
        return run(request, partial(on_postgres, server))


ROCKS = Harness(
    name="limit-rules",
    description="Checks each lease against changing limits, across restarts and clock steps",
    unit="sequences",
    ci=2,
    nightly=1000,
    run=lambda request: run(request, partial(on_rocks, request.folder)),
    metrics=("leases", "restarts", "clock steps"),
)
POSTGRES = Harness(
    name="pg-limit-rules",
    description="Checks each lease of three PostgreSQL clients against changing limits",
    unit="sequences",
    ci=2,
    nightly=200,
    run=_run_on_postgres,
    metrics=ROCKS.metrics,
)
