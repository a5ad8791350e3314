"""The systems, and one run of a workload on one of them."""

from __future__ import annotations

import json
import socket
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from bench.batching import LIMIT_SECS
from bench.ledger import Ledger
from bench.load import Options, open_shared
from bench.peers.adapters.redis_streams import redis_server
from bench.peers.protocol import Durability, expect
from bench.peers.rounds import scratch_directory
from bench.postgres.databases import database
from bench.programs import Programs
from bench.published import ROOT
from bench.render.text import SUBJECT
from bench.tasks import DOCUMENT

if TYPE_CHECKING:
    from tests.postgres.servers import Server

DOCUMENT_CHARS = 20_000
POSTGRES = "PostgreSQL"
WITH_HOOKS = "small with hooks"
"""The small workload with a lifespan resource and a middleware. The peers run it without any."""


class System(NamedTuple):
    app: str
    """Its module in apps/ and, for a peer, its distribution."""
    workers: tuple[str, ...]
    """The commands that start two worker processes."""
    small_tasks: int
    documents: int
    """Each backlog takes a little under a second to drain."""
    handler: str = "async def"

    @property
    def is_peer(self) -> bool:
        return self.app != "telha"

    @property
    def name(self) -> str:
        return self.app if self.is_peer else f"{SUBJECT}, `{self.handler}`"


def _subjects(small_tasks: int, documents: int) -> list[System]:
    workers = ("telha_queue.cli worker {app}:app --processes 2",)
    return [System("telha", workers, small_tasks, documents, handler) for handler in ("def", "async def")]


BLITZQ = System("blitzq", ("blitzq worker {app}:app --workers 2",), 20_000, 5000)
ARDIQ = System("ardiq", 2 * ("ardiq run {app}:app --quiet",), 6000, 4000)
GYLO = System("gylo", ("./gylo worker --app {app}:app --processes 2 --database-url {location}",), 15_000, 2000)
PGQUEUER = System("pgqueuer", 2 * ("{app}",), 8000, 1200)
PEERS = (BLITZQ, ARDIQ, GYLO, PGQUEUER)
STORES = {
    "os": [*_subjects(36_000, 5000), BLITZQ, ARDIQ],
    "sync": [*_subjects(30_000, 5000), BLITZQ, ARDIQ],
    POSTGRES: [*_subjects(9000, 1600), GYLO, PGQUEUER],
}


@cache
def documents() -> list[str]:
    """Cut the manual into documents. Typographic apostrophes keep them, like most real text, off ASCII fast paths."""
    manual = "".join(page.read_text() for page in sorted((ROOT / "docs").rglob("*.md")))
    text = manual.replace("'", "\N{RIGHT SINGLE QUOTATION MARK}")
    return [text[end - DOCUMENT_CHARS : end] for end in range(DOCUMENT_CHARS, len(text), DOCUMENT_CHARS)]


def measure(
    system: System, store: str, workload: str, options: Options, peers_python: str, postgres: Server | None
) -> dict[str, float]:
    """Return each phase's tasks per second, on a new store."""
    workload, hooks = ("small", "on") if workload == WITH_HOOKS else (workload, "off")
    tasks, texts = (system.documents, documents()) if workload == "document" else (system.small_tasks, [DOCUMENT])
    python = peers_python if system.is_peer else sys.executable
    with scratch_directory(options.folder) as directory, _open_store(system, store, directory, postgres) as location:
        Ledger.create(directory / "started", options.size(tasks, 20))
        (directory / "texts").write_text(json.dumps(texts))
        app = f"bench.batching.apps.{system.app}"
        programs = Programs(
            directory, app, python, location=location, workload=workload, handler=system.handler, hooks=hooks
        )
        with (
            programs.running("bench.batching.producer {app}", is_ready=(directory / "enqueued").exists) as [producer],
            programs.running(*system.workers),
        ):
            expect(producer.wait(LIMIT_SECS) == 0, f"the producer of {system.name} exited with {producer.returncode}")
        return json.loads((directory / "rates").read_text())


@contextmanager
def _open_store(system: System, store: str, directory: Path, postgres: Server | None) -> Iterator[str]:
    if store == POSTGRES:
        with database(postgres) as url:
            # gylo rejects a user name before an empty host, so pass it as a parameter.
            login, _, rest = url.removeprefix("postgresql://").partition("@")
            yield f"postgresql://{rest}&user={login}"
    elif not system.is_peer:
        with open_shared(directory / "queue", store):
            yield str(directory / "queue")
    elif system.app == BLITZQ.app:  # it sets TCP options, which a Unix socket rejects
        with socket.create_server(("127.0.0.1", 0)) as unused:
            port = unused.getsockname()[1]
        with redis_server(directory, Durability(store), port):
            yield f"redis://127.0.0.1:{port}"
    else:
        with redis_server(directory, Durability(store)) as address:
            yield f"unix://{address}"
