"""The resources that other processes use."""

from __future__ import annotations

import os
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path


def total(read: Callable[[int], float], pids: list[int]) -> float:
    """Sum a measurement over a process and its children, which follow it in `pids`."""
    amount = read(pids[0])
    for pid in pids[1:]:
        with suppress(OSError):  # a database's child has exited
            amount += read(pid)
    return amount


def cpu_secs(pid: int) -> float:
    """Return the CPU time of a process and of its children that have exited."""
    children_ticks = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[13:15]
    clock = ~pid << 3 | 2  # clock_getcpuclockid(3), which is far more precise than the ticks
    return time.clock_gettime(clock) + sum(map(int, children_ticks)) / os.sysconf("SC_CLK_TCK")
