"""The systems, and one run of all workloads on one of them. Every write is fsynced."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from statistics import median, quantiles
from typing import NamedTuple

from bench.load import Options, open_shared
from bench.peers.adapters.postgresql import SERVER_SETTINGS
from bench.peers.adapters.redis_streams import redis_server
from bench.peers.protocol import Durability
from bench.peers.server import accepts
from bench.programs import Programs
from bench.web import CALLERS
from bench.web.arrivals import measure_latencies

REQUESTS_PER_SEC = 500


class System(NamedTuple):
    name: str
    app: str
    """Its module in apps/."""
    store: Callable[[Path], AbstractContextManager[str]]
    enqueues: Sequence[str] = ("coroutines",)
    """The workloads of callers.py that run without a worker."""
    result_worker: str = ""
    """Python's arguments to start the worker whose results are awaited."""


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
    "directory", "telha", _directory, ("coroutines", "scopes", "threads"), f"{_WORKER} --concurrency {CALLERS}"
)
POSTGRES = DIRECTORY._replace(name="PostgreSQL", store=_postgres)
TASKIQ = System("taskiq", "taskiq", _redis, result_worker="taskiq worker {app}:broker --workers 1 --log-level WARNING")
PGQUEUER = System("pgqueuer", "pgqueuer", _postgres)
SYSTEMS = (DIRECTORY, TASKIQ, POSTGRES, PGQUEUER)


def measure(system: System, directory: Path, options: Options) -> dict[str, float]:
    """Return each workload's calls per second, and the HTTP latencies "p50" and "p99" in seconds."""
    is_peer = system.app != "telha"
    figures, socket = {}, directory / "http"
    with system.store(directory) as location:
        programs = Programs(directory, f"bench.web.apps.{system.app}", location=location)
        callers = f"bench.web.callers {{app}} {0.05 if options.quick else 0.8}"
        if system.result_worker:
            with programs.running(system.result_worker, kills=is_peer):
                figures |= programs.call(f"{callers} results")
        requests = options.size(2 * REQUESTS_PER_SEC, 100)
        with programs.running("bench.web.api {app} http", is_ready=lambda: accepts(socket), kills=is_peer):
            measure_latencies(socket, REQUESTS_PER_SEC, requests // 8)  # warm-up
            latencies = measure_latencies(socket, REQUESTS_PER_SEC, requests)
        figures |= {"p50": median(latencies), "p99": quantiles(latencies, n=100, method="inclusive")[-1]}
        return figures | programs.call(" ".join([callers, *system.enqueues]))
