"""When a queue directory was last backed up: the modification time of an empty file, which needs no free block."""

from __future__ import annotations

import logging
import math
import os
import time
from pathlib import Path

FILE_NAME = "telha.last-snapshot"
_log = logging.getLogger("telha_queue")


def record_snapshot(directory_fd: int) -> None:
    """Record that a snapshot of the queue has just been finished. A failure is only logged: the snapshot is valid."""
    try:
        os.close(os.open(FILE_NAME, os.O_WRONLY | os.O_CREAT, 0o600, dir_fd=directory_fd))
        os.utime(FILE_NAME, dir_fd=directory_fd)
    except OSError as error:
        _log.warning("the snapshot is complete, but monitors will not show it: %s", error)


def snapshot_age_secs(directory: str) -> float:
    """Return the time since the last snapshot, or infinity if none is recorded. Raises OSError."""
    try:
        return max(time.time() - Path(directory, FILE_NAME).stat().st_mtime, 0)
    except FileNotFoundError:
        return math.inf
