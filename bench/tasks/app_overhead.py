"""An App's task, relative to the same task declared with `@task`, on a shared queue.

Both use the `TYPED` codec, and they alternate for 30 rounds of 5,000 jobs.
"""

from __future__ import annotations

import gc
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from bench.load import SCOPE, Measurement, Options, PairedTimings, time_call
from bench.peers.protocol import expect
from bench.tasks import DOCUMENT
from bench.tasks.overhead import CASES, DRAIN_SECS
from bench.workloads import check_counts
from telha_queue import App, QueueConfig
from telha_queue.shared.launch import idle_owner_stopped
from telha_queue.worker import Worker

EXPLICIT = CASES["TYPED with results"]

Phases = tuple[Callable[[], None], Callable[[], None]]
"""Enqueues jobs, and runs a worker until they are completed."""


def echo(number: int, document: str) -> int:
    return number


def run(options: Options) -> Iterator[Measurement]:
    jobs, rounds = options.size(5000, 100), options.size(30, 2)
    timings = PairedTimings([], []), PairedTimings([], [])
    with paired_phases(options.folder, jobs) as (app, explicit, subject):
        for number in range(rounds):
            sides = [(explicit, "base"), (subject, "subject")]
            for phases, side in reversed(sides) if number % 2 else sides:  # the queue grows, so alternate the order
                for pair, phase in zip(timings, phases, strict=True):
                    gc.collect()
                    getattr(pair, side).append(time_call(phase))
        check_counts(app.queue, completed=2 * rounds * jobs)
    for phase, pair in zip(("enqueue", "worker"), timings, strict=True):
        yield pair.throughput(f"App, {phase}", jobs, "of @task")


@contextmanager
def paired_phases(folder: Path, jobs: int) -> Iterator[tuple[App, Phases, Phases]]:
    """Yield an app on an empty queue, and the phases of the explicit task and of the app's."""
    with TemporaryDirectory(dir=folder) as parent:
        path = Path(parent) / "queue"
        with closing(App(path, scope=SCOPE, config=QueueConfig(durability="os"))) as app:
            task, queue = app.task("other")(echo), app.queue

            def enqueue_explicitly() -> None:
                for number in range(jobs):
                    EXPLICIT.enqueue(queue, SCOPE, number, DOCUMENT)

            def enqueue_with_app() -> None:
                for number in range(jobs):
                    task.enqueue(number, DOCUMENT)

            explicit = enqueue_explicitly, partial(_drain, partial(Worker, queue, tasks=[EXPLICIT]))
            yield app, explicit, (enqueue_with_app, partial(_drain, app.worker))
        with idle_owner_stopped(path):
            pass


def _drain(create_worker: Callable[[], Worker]) -> None:
    with create_worker() as worker:
        expect(worker.wait_idle(DRAIN_SECS), f"the worker did not finish in {DRAIN_SECS} s")
