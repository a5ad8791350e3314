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
WITH_REAPING = "document with reaping"
"""The document workload with several reaper passes, which otherwise come only after the run has ended."""
REAPER_INTERVAL_SECS = 0.25
BACKLOGS = {"small": (40_000, 20_000), "document": (8000, 3000)}
"""By workload, on a directory or Redis and on PostgreSQL. All systems get the same, since it affects their cost."""


class System(NamedTuple):
    app: str
    """Its module in apps/ and, for a peer, its distribution."""
    workers: tuple[str, ...]
    """The commands that start two worker processes."""
    handler: str = "async def"

    @property
    def is_peer(self) -> bool:
        return self.app != "telha"

    @property
    def name(self) -> str:
        return self.app if self.is_peer else f"{SUBJECT}, `{self.handler}`"


SUBJECTS = [
    System("telha", ("telha_queue.cli worker {app}:app --processes 2",), handler) for handler in ("def", "async def")
]
BLITZQ = System("blitzq", ("blitzq worker {app}:app --workers 2",))
ARDIQ = System("ardiq", 2 * ("ardiq run {app}:app --quiet",))
CAULI = System("cauli", ("{app}",))
GYLO = System("gylo", ("./gylo worker --app {app}:app --processes 2 --database-url {location}",))
PGQUEUER = System("pgqueuer", 2 * ("{app}",))
PEERS = (BLITZQ, ARDIQ, CAULI, GYLO, PGQUEUER)
STORES = {
    "os": [*SUBJECTS, BLITZQ, ARDIQ, CAULI],
    "sync": [*SUBJECTS, BLITZQ, ARDIQ, CAULI],
    POSTGRES: [*SUBJECTS, GYLO, PGQUEUER],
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
    hooks = "on" if workload == WITH_HOOKS else "off"
    settings = {"reaper_interval_secs": REAPER_INTERVAL_SECS} if workload == WITH_REAPING else {}
    workload = workload.split()[0]
    tasks, texts = BACKLOGS[workload][store == POSTGRES], documents() if workload == "document" else [DOCUMENT]
    python = peers_python if system.is_peer else sys.executable
    with (
        scratch_directory(options.folder) as directory,
        _open_store(system, store, directory, postgres, settings) as location,
    ):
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
def _open_store(
    system: System, store: str, directory: Path, postgres: Server | None, settings: dict[str, float]
) -> Iterator[str]:
    if store == POSTGRES:
        with database(postgres) as url:
            # gylo rejects a user name before an empty host, so pass it as a parameter.
            login, _, rest = url.removeprefix("postgresql://").partition("@")
            yield f"postgresql://{rest}&user={login}"
    elif not system.is_peer:
        with open_shared(directory / "queue", store, **settings):
            yield str(directory / "queue")
    elif system in (BLITZQ, CAULI):  # they set TCP options, which a Unix socket rejects
        with socket.create_server(("127.0.0.1", 0)) as unused:
            port = unused.getsockname()[1]
        with redis_server(directory, Durability(store), port):
            yield f"redis://127.0.0.1:{port}"
    else:
        with redis_server(directory, Durability(store)) as address:
            yield f"unix://{address}"
