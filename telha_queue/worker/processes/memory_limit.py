"""Compares a worker's resident memory with its limit, to decide when the worker is recycled."""

from __future__ import annotations

import logging
import mmap
import time
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from telha_queue._internal.platform import IS_LINUX
from telha_queue._internal.text import size
from telha_queue.errors import ConfigError

log = logging.getLogger("telha_queue.worker")

HEADROOM_BYTES = 16 << 20
"""Required above the start-up size. Without it, threads and connections would pass the limit before any job runs."""
CHECK_INTERVAL_SECS = 0.25
_format = partial(size, units=["MiB"], factor=2**20)


class MemoryLimit:
    """A limit on the resident memory of this process and its task processes together. Used by one thread."""

    def __init__(self, limit_bytes: int, task_pids: Callable[[], Sequence[int]]) -> None:
        if type(limit_bytes) is not int or limit_bytes < 1:
            raise ConfigError(f"max_memory_bytes must be a positive integer, not {limit_bytes!r}")
        if not IS_LINUX:
            raise ConfigError(
                "--max-memory (max_memory_bytes) is available only on Linux; "
                "use --max-tasks (max_jobs) and restart the worker when it exits"
            )
        self._limit_bytes = limit_bytes
        self._task_pids = task_pids
        self._check_at = 0.0

    def check_startup(self, task_processes: int) -> None:
        """Raise ConfigError if a new worker would be recycled at once. It may start up to `task_processes`."""
        size_bytes = resident_bytes("self")
        if not size_bytes:
            raise ConfigError("a memory limit needs /proc/self/statm, which cannot be read; mount /proc")
        if size_bytes + HEADROOM_BYTES > self._limit_bytes:
            raise ConfigError(
                f"the memory limit of {_format(self._limit_bytes)} is too low: the worker starts at "
                f"{_format(size_bytes)} and needs at least {_format(HEADROOM_BYTES)} more; "
                "raise --max-memory (max_memory_bytes)"
            )
        if size_bytes * (1 + task_processes) > self._limit_bytes:  # an estimate: they may import less
            log.warning(
                "the memory limit of %s also covers up to %d task processes of about %s each; "
                "raise it, or the worker may be recycled whenever it is busy",
                *(_format(self._limit_bytes), task_processes, _format(size_bytes)),
            )

    def describe_excess(self) -> str | None:
        """Describe the memory in use if it exceeds the limit. Returns None without measuring if called too soon."""
        if (now := time.monotonic()) < self._check_at:
            return None
        self._check_at = now + CHECK_INTERVAL_SECS
        task_bytes = sum(map(resident_bytes, self._task_pids()))
        total_bytes = resident_bytes("self") + task_bytes
        if total_bytes <= self._limit_bytes:
            return None
        part = f" ({_format(task_bytes)} in task processes)" if task_bytes else ""
        return f"{_format(total_bytes)} of memory{part}, over its limit of {_format(self._limit_bytes)}"


def resident_bytes(pid: int | str) -> int:
    """Return the resident set size of a process, or 0 if it has exited or cannot be read."""
    try:
        return int(Path(f"/proc/{pid}/statm").read_bytes().split()[1]) * mmap.PAGESIZE
    except OSError:
        return 0
