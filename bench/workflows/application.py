"""The workflows of the parts `sleeping` and `gather`, and the queues and worker processes that run them."""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path

from bench.peers.protocol import expect
from bench.programs import Programs
from bench.workflows import LIMIT_SECS
from bench.workflows.bodies import increment, steps
from telha_queue import App, Flow, Queue

SLEEP_SECS = 7 * 86_400


class Workflows:
    """An `App` with default settings."""

    def __init__(self, location: Path | str) -> None:
        self.app = app = App(location)
        child = app.task()(increment)

        @app.workflow()
        def chain(flow: Flow, number: int) -> int:
            return steps(number, partial(flow.step, "increment", increment))

        @app.workflow()
        def sleeper(flow: Flow) -> None:
            flow.sleep("sleep", SLEEP_SECS)

        @app.workflow()
        def parent(flow: Flow, children: int) -> bool:
            return flow.gather("all", map(child.spec, range(children))) == [*range(1, children + 1)]

        self.chain, self.sleeper, self.parent = chain, sleeper, parent


@contextmanager
def serving(location: Path | str, directory: Path) -> Iterator[tuple[Workflows, int]]:
    """Start a default `telha worker` for a directory or a PostgreSQL URL. Yield a client and the worker's pid."""
    workflows = Workflows(location)
    with running_worker(workflows.app, location, directory, f"{__name__}:app") as pid:
        workflows.chain.enqueue(0).result(LIMIT_SECS / 30)
        yield workflows, pid


@contextmanager
def running_worker(client: App, location: Path | str, directory: Path, *arguments: str) -> Iterator[int]:
    """Run `telha worker` with the location in BENCH_QUEUE, and yield its pid. Closes the client on exit."""
    command = " ".join(["telha_queue.cli worker", *arguments])
    try:
        expect(client.queue.config.durability == "sync", "the queue does not fsync every write")
        with Programs(directory, queue=str(location)).running(command, kills=False) as [worker]:
            yield worker.pid
    finally:
        client.close()
        if isinstance(location, Path):
            Queue.open(location).close()  # stops the idle owner


app = Workflows(os.environ.get("BENCH_QUEUE", "queue")).app
