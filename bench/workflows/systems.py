"""The compared systems, and one turn of a system on a new store."""

from __future__ import annotations

import socket
import sys
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from typing import NamedTuple

from bench.load import Options, open_shared
from bench.peers.server import unused_port
from bench.programs import Programs
from bench.render.text import SUBJECT
from bench.workflows import WORKLOADS
from bench.workflows.apps import WAIT_SECS, WORKER_READY
from bench.workflows.driver import SOCKET_NAME, Channel
from bench.workflows.stores import DIRECTORY, POSTGRES, empty_store
from bench.workflows.workloads import QUICK, Size

POSTGRES_SETTINGS = {"fsync": "on"}
"""PostgreSQL's defaults, so that no tuning favors one system."""
WARM_UP_SECS = {"children": 0.2, "steps": 1}
CONCURRENT_WORKLOADS = ("steps", "children")
"""All of a system's clients run these, and one client runs the others."""


class System(NamedTuple):
    label: str
    app: str
    """Its module in apps/."""
    stores: tuple[str, ...]
    clients: int = 1
    servers: tuple[str, ...] = ()
    """The commands of its other processes."""
    packages: tuple[str, ...] = ()
    """The distributions that a peer needs."""
    program: str = ""
    """A program that it needs beside the peers' interpreter."""
    workloads: tuple[str, ...] = WORKLOADS
    poll_secs: float = 0.25
    """The range of the pauses before idle samples. It is a whole polling interval of the system's worker, if any."""

    @property
    def is_peer(self) -> bool:
        return self.app != "telha"


_TELHA = System(
    f"{SUBJECT}, `def`", "telha", (DIRECTORY, POSTGRES), servers=("telha_queue.cli worker --processes 2 {app}:app",)
)
SYSTEMS = {
    "def": _TELHA,
    "async": _TELHA._replace(label=f"{SUBJECT}, `async def`"),
    "linger": _TELHA._replace(label=f"{SUBJECT}, `linger_secs=30`", workloads=("agent", "chat")),
    "restate": System(
        "Restate",
        "restate",
        (DIRECTORY,),
        clients=2,
        servers=(
            "./restate-server --no-logo --log-filter warn --listen-mode unix --base-dir restate --node-name node "
            "--default-num-partitions 1",
            "granian --interface asginl --http 2 --loop uvloop --workers 2 --host 127.0.0.1 --port {port} {app}:app",
        ),
        packages=("restate-sdk", "granian", "uvloop"),
        program="restate-server",
    ),
    "unhinged": System("unhinged", "absurd", (DIRECTORY,), packages=("unhinged",)),
    "dbos": System("DBOS", "dbos", (POSTGRES,), clients=2, packages=("dbos",)),
    "absurd": System("Absurd", "absurd", (POSTGRES,), clients=4, packages=("absurd-sdk", "absurdctl")),
}
"""An application that serves several systems finds this key in BENCH_VARIANT."""
WITH_WORKERS = {
    "unhinged-worker": SYSTEMS["unhinged"]._replace(servers=("{app}",)),
    "dbos-worker": SYSTEMS["dbos"]._replace(servers=("{app}",), poll_secs=1),
    "absurd-worker": SYSTEMS["absurd"]._replace(servers=("{app}",)),
}
"""The second set-up of the peers that otherwise run workflows in their clients."""


def measure(engine: str, name: str, workloads: Sequence[str], options: Options, peers_python: str) -> dict[str, float]:
    """Return the figure of each of these workloads that the system runs."""
    system, size = SYSTEMS[name], QUICK if options.quick else Size()
    with started(engine, name, system, options, peers_python) as drivers:
        for workload, secs in WARM_UP_SECS.items():
            run_workload(drivers, workload, size._replace(secs=min(secs, size.secs)))
        return {each: round(run_workload(drivers, each, size), 3) for each in system.workloads if each in workloads}


@contextmanager
def started(engine: str, name: str, system: System, options: Options, peers_python: str) -> Iterator[list[Channel]]:
    """Start a system on a new store, and yield the connections to its clients."""

    def is_ready() -> bool:
        return name not in WITH_WORKERS or (store.directory / WORKER_READY).exists()

    with empty_store(engine, options, POSTGRES_SETTINGS) as store, ExitStack() as stack:
        if engine == DIRECTORY and not system.is_peer:
            stack.enter_context(open_shared(store.location, "sync"))
        programs = Programs(
            store.directory,
            f"bench.workflows.apps.{system.app}",
            peers_python if system.is_peer else sys.executable,
            location=str(store.location),
            variant=name,
            port=str(unused_port()),
        )
        stack.enter_context(programs.running(*system.servers, is_ready=is_ready, kills=system.is_peer))
        yield stack.enter_context(_drivers(programs, store.directory, system.clients))


@contextmanager
def _drivers(programs: Programs, directory: Path, count: int) -> Iterator[list[Channel]]:
    """Start each client process once the previous one is ready, and kill them on exit."""
    with socket.create_server(str(directory / SOCKET_NAME), family=socket.AF_UNIX) as listener, ExitStack() as stack:
        listener.settimeout(WAIT_SECS)
        channels = []
        for _ in range(count):
            stack.enter_context(programs.running("bench.workflows.driver {app}"))
            channel = stack.enter_context(closing(Channel(listener.accept()[0], WAIT_SECS)))
            channel.receive()
            channels.append(channel)
        yield channels


def run_workload(drivers: list[Channel], workload: str, size: Size) -> float:
    """Return a workload's figure."""
    active = drivers if workload in CONCURRENT_WORKLOADS else drivers[:1]
    for driver in active:
        driver.send([workload, size])
    return sum(driver.receive() for driver in active)
