"""Snapshots of a shared queue, which the owner writes to a path that the caller has chosen.

The two may have different mounts, working directories and locales. The caller therefore creates a directory with a
random name beside the destination, has the owner write into it, and renames the result. An owner that sees another file
system at that path does not find the directory.
"""

from __future__ import annotations

import os
import shutil
from collections.abc import Callable
from contextlib import suppress

from telha_queue._internal.directory import DirectoryHandle
from telha_queue._internal.last_snapshot import record_snapshot
from telha_queue.engines.rocks.paths import validate_path
from telha_queue.engines.rocks.snapshots import check_destination, snapshot_report, staging_path
from telha_queue.errors import InvalidPath, JobError, StorageError
from telha_queue.reports import SnapshotReport


def snapshot_through_owner(
    call: Callable[[str, tuple[str]], object], source: DirectoryHandle, directory: str | os.PathLike[str]
) -> SnapshotReport:
    """Snapshot the queue in `source`. `call` runs a method in its owner."""
    destination = check_destination(validate_path(directory), source.current_path())
    with staging_path(destination) as staged:
        owners_path = os.fsencode(os.path.realpath(staged)).decode(errors="surrogateescape")  # the owner uses UTF-8
        try:
            call("snapshot", (owners_path,))
        except JobError as error:
            if not os.path.isdir(staged):  # it appears atomically, so only the reply was lost
                raise _explain(error, owners_path, destination) from None
        finally:
            _remove_unfinished(staged)
    record_snapshot(source.fileno())
    return snapshot_report(destination)


def _explain(error: JobError, owners_path: str, destination: str) -> JobError:
    if isinstance(error, InvalidPath) and "parent directory does not exist" in str(error):
        return InvalidPath(
            f"{destination}: the queue's owner does not see this directory, probably because it runs in another "
            "container; mount the directory at the same path there, or choose one on a volume that both share"
        )
    if type(error) in (InvalidPath, StorageError):
        error.args = (str(error).replace(owners_path, destination),)
    return error


def _remove_unfinished(staged: str) -> None:
    """Remove what an owner that exited during the call has left beside the snapshot."""
    with suppress(OSError), os.scandir(os.path.dirname(staged)) as entries:
        for entry in entries:
            if entry.path != staged:
                shutil.rmtree(entry.path, ignore_errors=True)
