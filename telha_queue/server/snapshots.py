"""Where a server makes the snapshots that it is asked for: in one directory, by names. No caller says a path."""

from __future__ import annotations

import os

from telha_queue import _arguments as check
from telha_queue.errors import InvalidPath, path_error
from telha_queue.queue import Queue
from telha_queue.reports import SnapshotReport

MAX_NAME_BYTES = 128
_ENDING = ".snapshots"


class Snapshots:
    """A directory with snapshots, made when the first one is. Beside that of the queue unless it is another."""

    def __init__(self, queue_directory: str, directory: str | None = None) -> None:
        self.path = os.path.abspath(queue_directory) + _ENDING if directory is None else os.path.abspath(directory)

    def take(self, queue: Queue, name: str) -> SnapshotReport:
        """Make a snapshot of that name. Raises as `Queue.snapshot` does, and InvalidPath for more than a name."""
        check.name("a snapshot's name", name, MAX_NAME_BYTES)
        if "/" in name or name.startswith("."):
            raise InvalidPath(f"a server has a directory for snapshots: give a name and no path, not {name!r}")
        try:
            os.makedirs(self.path, 0o700, exist_ok=True)
        except OSError as error:
            raise path_error(self.path, error.errno) from error
        return queue.snapshot(os.path.join(self.path, name))
