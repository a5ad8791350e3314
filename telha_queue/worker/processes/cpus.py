"""The number of CPUs that this process can use, which in a container is often far below that of the host."""

from __future__ import annotations

import math
import os
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

_PROC = Path("/proc/self")


def usable_cpus() -> int:
    """Return the lowest of the CPU affinity's size and the quotas of the enclosing control groups, rounded up."""
    # From Python 3.13 on, PYTHON_CPU_COUNT overrides the affinity.
    counts = [getattr(os, "process_cpu_count", _affinity_size)() or 1]
    with suppress(OSError, ValueError):  # no /proc
        for group in _control_groups():
            for names in (["cpu.max"], ["cpu.cfs_quota_us", "cpu.cfs_period_us"]):  # versions 2 and 1
                with suppress(OSError, ValueError):  # no such controller, or the quota is "max"
                    quota_us, period_us = (int(word) for name in names for word in (group / name).read_bytes().split())
                    if quota_us > 0:
                        counts.append(math.ceil(quota_us / period_us))
    return min(counts)


def _affinity_size() -> int | None:
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count()


def _control_groups() -> Iterator[Path]:
    """Yield the directories of this process's CPU control group and of its visible ancestors."""
    paths = {}
    for line in os.fsdecode((_PROC / "cgroup").read_bytes()).splitlines():
        _, controllers, path = line.split(":", 2)
        paths.update(dict.fromkeys(controllers.split(","), Path(path)))
    for line in os.fsdecode((_PROC / "mountinfo").read_bytes()).splitlines():
        if " - cgroup" in line:
            _, _, _, root, mount, *_, options = line.split()
            group = paths.get("" if " - cgroup2 " in line else "cpu" if "cpu" in options.split(",") else "-")
            root = root.replace(r"\134", "\\")  # systemd's names contain backslashes, which mountinfo escapes
            if group is not None and group.is_relative_to(root):  # a container may mount only its own group
                relative = group.relative_to(root)
                yield from (mount / each for each in (relative, *relative.parents))
