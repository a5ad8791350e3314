"""The systems, and one run of a workload on one of them."""

from __future__ import annotations

import json
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from bench.batching import ASYNC_CONCURRENCY, DRAIN, LIMIT_SECS, SERVER_CPU, WORKLOADS
from bench.batching.corpus import documents
from bench.ledger import Ledger
from bench.load import Options, open_shared
from bench.peers.adapters.redis_streams import redis_server
from bench.peers.protocol import Durability, expect
from bench.peers.rounds import scratch_directory
from bench.peers.server import unused_port
from bench.postgres.databases import analyze, database, server_cpu_secs
from bench.programs import Programs
from bench.render.batching import OURS
from bench.tasks import DOCUMENT
from tests.polling import wait_until

if TYPE_CHECKING:
    from tests.postgres.servers import Server

POSTGRES = "PostgreSQL"


class Case(NamedTuple):
    workload: str
    store: str
    """POSTGRES, or the durability of a directory and of Redis."""

    def __str__(self) -> str:
        return f"{self.workload}, {self.store if self.store == POSTGRES else f'`{self.store}`'}"


class System(NamedTuple):
    app: str
    """Its module in apps/."""
    workers: tuple[str, ...]
    """The commands that start two worker processes."""
    concurrency_flag: str = ""
    """Needed only for a handler that sleeps."""
    variant: str = ""
    is_peer: bool = True


DEF, ASYNC = OURS
_TELHA = System("telha", ("telha_queue.cli worker {app}:app --processes 2",), "--concurrency", is_peer=False)
CELERY = System("celery", ("celery --app {app} worker --concurrency 2 --without-mingle --without-gossip",))
PEERS = {
    "blitzq": System("blitzq", ("blitzq worker {app}:app --workers 2",), "--concurrency"),
    "ardiq": System("ardiq", 2 * ("ardiq run {app}:app --quiet",)),
    "cauli": System("cauli", ("{app}",)),
    "gylo": System("gylo", ("./gylo worker --app {app}:app --processes 2 --database-url {location}",)),
    "pgqueuer": System("pgqueuer", 2 * ("{app}",)),
    "taskiq": System("taskiq", ("taskiq worker {app}:broker --workers 2 --log-level WARNING",), "--max-async-tasks"),
    "Dramatiq": System("dramatiq", ("dramatiq {app} --processes 2",)),
    "Celery": CELERY._replace(variant="acks_late"),
    "SAQ": System("saq", 2 * ("saq {app}.settings --quiet",)),
    "BullMQ": System("bullmq", 2 * ("{app}",)),
    "Huey": System("huey", ("huey.bin.huey_consumer {app}.huey -w 2 -k process --quiet",)),
}
"""By the name of the distribution."""
SYSTEMS = {DEF: _TELHA, ASYNC: _TELHA._replace(variant="async def"), **PEERS}


def measure(
    system: System,
    case: Case,
    tasks: int,
    options: Options,
    peers_python: str = sys.executable,
    postgres: Server | None = None,
) -> dict[str, int]:
    """Return the workload's figures on a new store, the length of any drain as "ms", and SERVER_CPU on PostgreSQL."""

    def server_secs() -> float:
        return server_cpu_secs(postgres) if case.store == POSTGRES else 0

    workload = WORKLOADS[case.workload]
    python = peers_python if system.is_peer else sys.executable
    flags = f" {system.concurrency_flag} {ASYNC_CONCURRENCY}" if workload.sleep_secs else ""
    with scratch_directory(options.folder) as directory, _open_store(system, case, directory, postgres) as location:
        ledger = Ledger.create(directory / "started", options.size(tasks, 20))
        (directory / "texts").write_text(json.dumps(documents() if workload.has_documents else [DOCUMENT]))
        app = f"bench.batching.apps.{system.app}"
        programs = Programs(directory, app, python, location=location, workload=case.workload, variant=system.variant)
        with programs.running("bench.batching.producer {app}") as [producer]:
            wait_until(lambda: (directory / "ready").exists() or producer.poll(), LIMIT_SECS, poll_secs=0.05)
            if case.store == POSTGRES:  # otherwise the plans would depend on whether autovacuum has run
                analyze(location)
            secs_before = server_secs()
            with programs.running(*(each + flags for each in system.workers), kills=system.is_peer):
                expect(producer.wait(LIMIT_SECS) == 0, f"the producer exited with {producer.returncode}")
                server_us = 1e6 * (server_secs() - secs_before) / len(ledger)
        if DRAIN in workload.figures and not options.quick:  # one process can finish a short backlog
            expect(len((directory / "joined").read_text().split()) >= 2, "only one worker process ran tasks")
        figures = json.loads((directory / "figures").read_text())
        if case.store == POSTGRES:
            figures[SERVER_CPU] = server_us
        return {name: round(value) for name, value in figures.items()}


@contextmanager
def _open_store(system: System, case: Case, directory: Path, postgres: Server | None) -> Iterator[str]:
    if case.store == POSTGRES:
        with database(postgres) as url:
            # gylo rejects a user name before an empty host, so pass it as a parameter.
            login, _, rest = url.removeprefix("postgresql://").partition("@")
            yield f"postgresql://{rest}&user={login}"
    elif not system.is_peer:
        interval_secs = WORKLOADS[case.workload].reaper_interval_secs
        settings = {"reaper_interval_secs": interval_secs} if interval_secs else {}
        with open_shared(directory / "queue", case.store, **settings):
            yield str(directory / "queue")
    else:
        port = unused_port() if system.app in ("blitzq", "cauli") else 0  # a Unix socket rejects their TCP options
        with redis_server(directory, Durability(case.store), port) as address:
            yield f"redis://127.0.0.1:{port}" if port else f"unix://{address}"
