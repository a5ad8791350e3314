"""Empty stores for the benchmarks, and the processes that serve them."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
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
    pids: Callable[[], list[int]]
    """Returns the directory's owner, or the database's processes."""


@contextmanager
def empty_store(engine: str, options: Options, settings: Mapping[str, str] = SERVER_SETTINGS) -> Iterator[Store]:
    """Yield a new directory or PostgreSQL server, which fsyncs every commit. `settings` are PostgreSQL's."""
    with scratch_directory(options.folder) as directory:
        if engine == DIRECTORY:
            path = directory / "queue"
            yield Store(directory, path, lambda: _owner(path))
            return
        from tests.postgres.servers import Server  # needs psycopg

        with Server(settings, parent=directory) as server:
            pid = server.process.pid
            yield Store(directory, server.url(), lambda: [pid, *children_of(pid)])


def _owner(path: Path) -> list[int]:
    (owner,) = find_holders(str(path / FILE_NAME), Lock.OWNER)
    return [owner.pid]
