"""The space that a queue uses, and the space that is left for it."""

from __future__ import annotations

import os
import shutil
from contextlib import suppress
from typing import TYPE_CHECKING, Any, NamedTuple

from telha_queue._internal.last_snapshot import snapshot_age_secs
from telha_queue.errors import path_error

if TYPE_CHECKING:
    from telha_queue.queue import Queue


class DiskUsage(NamedTuple):
    """A queue's size and its file system's capacity. PostgreSQL does not report the latter."""

    size_bytes: int
    free_bytes: int | None = None
    """The space available to an unprivileged user, regardless of quotas."""
    total_bytes: int | None = None
    snapshot_age_secs: float | None = None
    """The time since a directory's last snapshot, or infinity if none is recorded."""


def disk_usage(queue: Queue) -> DiskUsage | None:
    """Measure a queue in a directory or on PostgreSQL. Returns None for one in memory or behind a server."""
    if (directory := directory_of(queue)) is not None:
        return directory_usage(directory)
    engine: Any = queue._engine
    return DiskUsage(engine.size_bytes()) if engine.capabilities.has_database else None


def directory_of(queue: Queue) -> str | None:
    """Return the current path of an exclusive or shared queue, or None for any other."""
    directory = queue._engine.directory()
    return None if directory is None else os.fsdecode(directory)


def directory_usage(directory: str) -> DiskUsage:
    """Measure a queue directory. Uses stat only: opening and closing a lock file could release the lock."""
    size_bytes = 0
    try:
        with os.scandir(directory) as entries:
            for entry in entries:
                with suppress(FileNotFoundError):  # the owner deletes files as it compacts
                    size_bytes += entry.stat().st_size if entry.is_file(follow_symlinks=False) else 0
        space, age_secs = shutil.disk_usage(directory), snapshot_age_secs(directory)
    except OSError as error:
        raise path_error(directory, error.errno) from None
    return DiskUsage(size_bytes, space.free, space.total, age_secs)
