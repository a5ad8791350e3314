"""The systems, and one run of all workloads on one of them. Every write is fsynced."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, ExitStack, contextmanager
from pathlib import Path
from statistics import median, quantiles
from typing import NamedTuple

from bench.ledger import Ledger
from bench.load import Options, open_shared
from bench.peers.adapters.postgresql import SERVER_SETTINGS
from bench.peers.adapters.redis_streams import redis_server
from bench.peers.protocol import Durability, expect
from bench.peers.server import accepts, running
from bench.report import ROOT
from bench.web import CALLERS, LIMIT_SECS
from bench.web.arrivals import measure_latencies
from tests.polling import wait_until

REQUESTS_PER_SEC = 500


class System(NamedTuple):
    name: str
    app: str
    """Its module in apps/."""
    store: Callable[[Path], AbstractContextManager[str]]
    enqueues: Sequence[str] = ("lone", "coroutines")
    """The workloads of callers.py that run without a worker."""
    result_worker: str = ""
    """Python's arguments to start the worker whose results are awaited."""
    backlog_workers: Sequence[str] = ()
    """Likewise for the two processes that drain a backlog."""


@contextmanager
def _directory(directory: Path) -> Iterator[str]:
    with open_shared(directory / "queue", Durability.SYNC):
        yield str(directory / "queue")


@contextmanager
def _postgres(directory: Path) -> Iterator[str]:
    from tests.postgres.servers import Server  # needs psycopg

    with Server(SERVER_SETTINGS, parent=directory) as server:
        yield server.url()


@contextmanager
def _redis(directory: Path) -> Iterator[str]:
    with redis_server(directory, Durability.SYNC) as socket:
        yield f"unix://{socket}"


_WORKER = "telha_queue.cli worker {app}:app"
DIRECTORY = System(
    "directory", "telha", _directory, ("lone", "coroutines", "scopes", "threads"), f"{_WORKER} --concurrency {CALLERS}"
)
POSTGRES = DIRECTORY._replace(name="PostgreSQL", store=_postgres, backlog_workers=(f"{_WORKER} --processes 2",))
TASKIQ = System("taskiq", "taskiq", _redis, result_worker="taskiq worker {app}:broker --workers 1 --log-level WARNING")
PGQUEUER = System("pgqueuer", "pgqueuer", _postgres, backlog_workers=("{app}", "{app}"))
SYSTEMS = (DIRECTORY, TASKIQ, POSTGRES, PGQUEUER)


def measure(system: System, directory: Path, options: Options) -> dict[str, float]:
    """Return each workload's calls or tasks per second, and the HTTP latencies "p50" and "p99" in seconds."""
    started = Ledger.create(directory / "started", options.size(4000, 100))
    figures, socket = {}, directory / "http"
    with system.store(directory) as location:
        programs = _Programs(system, directory, location, secs=0.05 if options.quick else 0.8)
        if system.backlog_workers:
            figures |= programs.call("backlog")
            with programs.running(*system.backlog_workers):
                wait_until(started.is_complete, LIMIT_SECS, poll_secs=0.05)
            figures["workers"] = started.rate()
        if system.result_worker:
            with programs.running(system.result_worker):
                figures |= programs.call("results")
        requests = options.size(2 * REQUESTS_PER_SEC, 100)
        with programs.running("bench.web.api {app} http", is_ready=lambda: accepts(socket)):
            measure_latencies(socket, REQUESTS_PER_SEC, requests // 8)  # warm-up
            latencies = measure_latencies(socket, REQUESTS_PER_SEC, requests)
        figures |= {"p50": median(latencies), "p99": quantiles(latencies, n=100, method="inclusive")[-1]}
        return figures | programs.call(*system.enqueues)


class _Programs:
    """Starts the processes of one run."""

    def __init__(self, system: System, directory: Path, location: str, secs: float) -> None:
        self._app, self._directory, self._secs = f"bench.web.apps.{system.app}", directory, secs
        inherited = [f"-u{name}" for name in os.environ if name.startswith(("TELHA", "PG"))]
        self._python = ["env", *inherited, f"PYTHONPATH={ROOT}", f"BENCH_LOCATION={location}", sys.executable, "-m"]

    def call(self, *workloads: str) -> dict[str, float]:
        command = [*self._python, "bench.web.callers", self._app, str(self._secs), *workloads]
        process = subprocess.run(command, cwd=self._directory, capture_output=True, text=True, timeout=2 * LIMIT_SECS)
        expect(process.returncode == 0, f"the callers of {self._app} failed:\n{process.stderr}")
        return json.loads(process.stdout)

    @contextmanager
    def running(self, *commands: str, is_ready: Callable[[], bool] = lambda: True) -> Iterator[None]:
        # Some peers take seconds to stop. Ours must record their last outcomes.
        stop = signal.SIGTERM if self._app.endswith(DIRECTORY.app) else signal.SIGKILL
        log = self._directory / "programs.log"
        with ExitStack() as stack:
            for command in commands:
                arguments = command.format(app=self._app).split()
                stack.enter_context(running([*self._python, *arguments], is_ready, log, stop=stop))
            try:
                yield
            except Exception:
                print(log.read_text()[-2000:], file=sys.stderr)
                raise
