"""The task queues, and one end-to-end run of a scenario on one of them."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from statistics import median, quantiles
from typing import NamedTuple

from bench.ledger import Ledger
from bench.load import open_shared, pause
from bench.peers.adapters.redis_streams import redis_server
from bench.peers.protocol import Durability, expect
from bench.peers.server import running
from bench.report import ROOT
from bench.tasks import ASYNC_CONCURRENCY, HANDLER_SECS
from telha_queue import JobState

TIMED_CALLS = 5000
"""The most tasks that are enqueued singly. Only telha-queue has a longer backlog, whose rest is added in batches."""
LIMIT_SECS = 60


class System(NamedTuple):
    """A task queue. Its lowercase name is that of its distribution and, up to a hyphen, of its module in apps/."""

    name: str
    backlog: int
    """Enough tasks for about a second of work."""
    command: str
    """Python's arguments to start a worker."""
    async_flag: str | None = ""
    """The flag that sets the concurrency. Empty if the app sets it, and None if `async` handlers are unsupported."""
    commands: int = 1
    """How often the command must run to give two processes."""


SUBJECT = System("telha-queue", 40_000, "telha_queue.cli worker --path queue --processes 2 {app}", "--concurrency")
PEERS = (
    System("taskiq", 4000, "taskiq worker {app}:broker --workers 2 --log-level WARNING", "--max-async-tasks"),
    System("Dramatiq", 2500, "dramatiq {app} --processes 2", "--threads"),
    System("Celery", 700, "celery --app {app} worker --concurrency 2 --without-mingle --without-gossip", None),
    System("SAQ", 1200, "saq {app}.settings --quiet", commands=2),
    System("BullMQ", 1500, "{app}", commands=2),
    System("Huey", 3000, "huey.bin.huey_consumer {app}.huey -w 2 -k process --quiet", None),
)


class Scenario(NamedTuple):
    handler: str
    """A key of HANDLER_SECS."""
    durability: Durability = Durability.OS
    gap_secs: float = 0
    """If set, the worker starts first, and the producer pauses this long before each task."""

    def applies_to(self, system: System) -> bool:
        return self.handler != "async" or system.async_flag is not None


def measure(system: System, scenario: Scenario, tasks: int, directory: Path) -> dict[str, float]:
    """Return rates in tasks per second, or delays in seconds if the scenario has gaps. Each task must run once."""
    sent = Ledger.create(directory / "sent", min(tasks, TIMED_CALLS))
    started = Ledger.create(directory / "started", tasks)
    app = f"bench.tasks.apps.{system.name.lower().partition('-')[0]}"
    # Inherited settings, such as CELERY_BROKER_URL, would override the benchmark's own servers.
    python = ["env", *(f"-u{name}" for name in os.environ if name.upper().startswith(("CELERY", "DRAMATIQ", "TELHA")))]
    python += [f"PYTHONPATH={ROOT}", f"BENCH_HANDLER={scenario.handler}", "C_FORCE_ROOT=1", sys.executable, "-m"]
    worker = [*python, *system.command.format(app=app).split()]
    if scenario.handler == "async" and system.async_flag:
        worker += [system.async_flag, str(ASYNC_CONCURRENCY)]
    log = directory / "worker.log"

    def enqueue() -> None:
        command = [*python, "bench.tasks.producer", app, str(scenario.gap_secs)]
        process = subprocess.run(command, cwd=directory, capture_output=True, text=True, timeout=LIMIT_SECS)
        expect(process.returncode == 0, f"{system.name} could not enqueue:\n{process.stderr}")

    def wait_for(condition: Callable[[], bool]) -> None:
        deadline = time.monotonic() + LIMIT_SECS
        while not condition():
            expect(time.monotonic() < deadline, f"{system.name} did not finish:\n{log.read_text()[-2000:]}")
            pause(0.05)

    with ExitStack() as stack:
        if system is SUBJECT:
            queue = stack.enter_context(open_shared(directory / "queue", scenario.durability))
        else:
            stack.enter_context(redis_server(directory, scenario.durability))
        if not scenario.gap_secs:
            enqueue()
        # Some peers take seconds to stop. The queue's workers must close it before it can be deleted.
        stop = signal.SIGTERM if system is SUBJECT else signal.SIGKILL
        for _ in range(system.commands):
            stack.enter_context(running(worker, lambda: True, log, stop=stop))
        if scenario.gap_secs:
            enqueue()
        wait_for(started.is_complete)
        if system is SUBJECT:
            wait_for(lambda: queue.counts()[JobState.COMPLETED] == tasks)
    calls, starts = sent.times(), started.times()
    if scenario.gap_secs:  # the first task waits for the worker to start
        delays = [start - call for call, start in zip(calls[1:], starts[1:], strict=True)]
        return {"p50": median(delays), "p99": quantiles(delays, n=100, method="inclusive")[-1]}
    return {
        "enqueueing": (len(calls) - 2) / (calls[-1] - calls[1]),  # the first call connects
        "working": tasks / (max(starts) - min(starts) + HANDLER_SECS[scenario.handler]),
    }
