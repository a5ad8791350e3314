"""Predicts which processes of a prefork pool exit because of `worker_max_memory_per_child`.

A process compares its peak memory with the limit only after it has reported its task, and does not announce its exit.
The worker therefore reads the same peak from /proc.
"""

from __future__ import annotations

import re
import time
from collections.abc import Collection
from math import inf
from pathlib import Path
from typing import NamedTuple

EXIT_SECS = 5.0
"""A process that outlasts this gets tasks again. The kernel's counters are approximate, so it may have read less."""


class _Excess(NamedTuple):
    peak_kib: float
    seen_at: float


class MemoryRecycling:
    """The processes that have been seen above the limit. Used by the event loop's thread."""

    def __init__(self, limit_kib: int | None) -> None:
        self._limit_kib = limit_kib or 0
        self._excesses: dict[int, _Excess] = {}

    def on_ended(self, pid: int) -> None:
        """Note that a process has ended a task. A peak that it has already survived does not count again."""
        if self._limit_kib > 0:
            allowed_kib = self._excesses[pid].peak_kib if pid in self._excesses else self._limit_kib
            if (peak_kib := _peak_kib(pid)) > allowed_kib:
                self._excesses[pid] = _Excess(peak_kib, time.monotonic())

    def exiting(self, pids: Collection[int]) -> list[int]:
        """Given all processes of the pool, return those that are about to exit."""
        self._excesses = {pid: excess for pid, excess in self._excesses.items() if pid in pids}
        return [pid for pid, excess in self._excesses.items() if time.monotonic() - excess.seen_at < EXIT_SECS]


def _peak_kib(pid: int) -> float:
    """Return a process's peak resident memory: infinite if it has already exited, and 0 if it is unknown."""
    try:
        status = Path(f"/proc/{pid}/status").read_bytes()
    except OSError:
        return 0
    sizes_kib = re.findall(rb"^Vm(?:HWM|RSS):\s*(\d+)", status, re.MULTILINE)  # some sandboxes report no peak
    return max(map(float, sizes_kib), default=inf)
