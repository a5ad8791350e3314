"""Snapshots requested by clients. Clients choose a name within one directory, never a path."""

from __future__ import annotations

import os

from telha_queue.errors import InvalidPath, path_error
from telha_queue.facade import arguments as check
from telha_queue.queue import Queue
from telha_queue.reports import SnapshotReport

MAX_NAME_BYTES = 128
_SUFFIX = ".snapshots"


class Snapshots:
    """The snapshot directory, created on first use. By default it is next to the queue directory."""

    def __init__(self, queue_directory: str, directory: str | None = None) -> None:
        self.path = os.path.abspath(queue_directory) + _SUFFIX if directory is None else os.path.abspath(directory)

    def take(self, queue: Queue, name: str) -> SnapshotReport:
        """Create a named snapshot. Raises InvalidPath if `name` is a path, and the errors of `Queue.snapshot`."""
        check.name("snapshot name", name, MAX_NAME_BYTES)
        if "/" in name or name.startswith("."):
            raise InvalidPath(f"a snapshot on a server takes a name without '/' or a leading '.', not {name!r}")
        try:
            os.makedirs(self.path, 0o700, exist_ok=True)
        except OSError as error:
            raise path_error(self.path, error.errno) from error
        return queue.snapshot(os.path.join(self.path, name))
