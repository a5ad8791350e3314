"""Empty stores for the benchmarks, and the processes that serve them."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

from bench.load import Options
from bench.peers.adapters.postgresql import SERVER_SETTINGS
from bench.peers.rounds import scratch_directory
from telha_queue.shared.election import FILE_NAME, Lock, find_holders
from tests.processes import children_of

DIRECTORY, POSTGRES = "directory", "PostgreSQL"


class Store(NamedTuple):
    directory: Path
    """For logs."""
    location: Path | str
    dbos_url: str
    pids: Callable[[], list[int]]
    """Returns the directory's owner, or the database's processes."""


@contextmanager
def empty_store(engine: str, options: Options) -> Iterator[Store]:
    """Yield a new directory or PostgreSQL server, which fsyncs every commit."""
    with scratch_directory(options.folder) as directory:
        if engine == DIRECTORY:
            path = directory / "queue"
            yield Store(directory, path, f"sqlite:///{directory}/dbos.sqlite", lambda: _owner(path))
            return
        from tests.postgres.servers import Server  # needs psycopg

        with Server(SERVER_SETTINGS, parent=directory) as server:
            pid = server.process.pid
            yield Store(directory, server.url(), server.url(), lambda: [pid, *children_of(pid)])


def _owner(path: Path) -> list[int]:
    (owner,) = find_holders(str(path / FILE_NAME), Lock.OWNER)
    return [owner.pid]
