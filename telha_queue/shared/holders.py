"""Finds the processes that hold a lock of the election file.

`fcntl` reports no process for an open file description lock, but /proc lists such locks with each descriptor.
"""

from __future__ import annotations

import os
import re
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

_WRITE_LOCK = re.compile(r"^lock:.* OFDLCK +ADVISORY +WRITE .* (\d+) (\d+)$", re.MULTILINE)


class Holder(NamedTuple):
    """A process that holds a lock."""

    pid: int
    name: str
    is_suspended: bool
    """It was stopped by a signal, as by Ctrl-Z, or by a debugger."""

    def __str__(self) -> str:
        return f"{'suspended ' if self.is_suspended else ''}process {self.pid} ({self.name!r})"


def find_holders(path: str, offset: int) -> list[Holder]:
    """Return the holders of the write lock on one byte of a file, except those that /proc hides from this process."""
    holders = []
    with suppress(OSError):
        status = os.stat(path)
        for pid in filter(str.isdigit, os.listdir("/proc")):
            with suppress(OSError):  # it has exited, or belongs to another user
                descriptors = Path("/proc", pid, "fd").iterdir()
                if any(_has_lock(link, os.path.basename(path), status, offset) for link in descriptors):
                    head, _, tail = Path("/proc", pid, "stat").read_text(errors="replace").rpartition(") ")
                    holders.append(Holder(int(pid), head.partition("(")[2], tail.startswith(("T", "t"))))
    return holders


def _has_lock(link: Path, name: str, status: os.stat_result, offset: int) -> bool:
    with suppress(FileNotFoundError):  # closed since the listing
        # The name comes first, because stat() would hang on another process's file on a dead network mount.
        if link.readlink().name == name and os.path.samestat(link.stat(), status):
            ranges = _WRITE_LOCK.findall((link.parent.with_name("fdinfo") / link.name).read_text())
            return any(int(first) <= offset <= int(last) for first, last in ranges)
    return False
