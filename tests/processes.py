"""Inspects processes that need not be children: through /proc on Linux, and elsewhere through the slower `ps`."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

HAS_PROC = sys.platform == "linux"


def command_lines() -> dict[int, str]:
    """Return the arguments of each process, joined by spaces."""
    if not HAS_PROC:
        return _ps("command", "-A")
    return {pid: text.removesuffix("\0").replace("\0", " ") for pid, text in _read_all("cmdline")}


def children_of(parent: int) -> list[int]:
    if not HAS_PROC:
        return [pid for pid, text in _ps("ppid", "-A").items() if int(text) == parent]
    return [pid for pid, text in _read_all("stat") if int(text.rpartition(")")[2].split()[1]) == parent]


def has_exited(pid: int) -> bool:
    """Return whether all threads of a process have ended. It need not have been reaped."""
    if not HAS_PROC:
        return _ps("state", "-p", str(pid)).get(pid, "Z").startswith("Z")
    try:
        status = Path(f"/proc/{pid}/status").read_bytes()
    except (FileNotFoundError, ProcessLookupError):
        return True
    return b"\nState:\tZ" in status and b"\nThreads:\t1\n" in status


def is_stopped(pid: int) -> bool:
    """Return whether SIGSTOP has taken effect. Until one thread has received it, the others go on."""
    if not HAS_PROC:
        return _ps("state", "-p", str(pid))[pid].startswith("T")
    return b"\nState:\tT" in Path(f"/proc/{pid}/status").read_bytes()


def _read_all(name: str) -> Iterator[tuple[int, str]]:
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with suppress(OSError):
            yield int(pid), os.fsdecode(Path("/proc", pid, name).read_bytes())


def _ps(column: str, *selection: str) -> dict[int, str]:
    command = ["/bin/ps", "-ww", *selection, "-o", "pid=", "-o", f"{column}="]
    locale = {"LC_ALL": "en_US.UTF-8" if sys.platform == "darwin" else "C.UTF-8"}  # or it escapes all but ASCII
    lines = subprocess.run(command, stdout=subprocess.PIPE, env=locale, check=False).stdout.splitlines()
    return {int(pid): os.fsdecode(text.strip()) for pid, _, text in (line.strip().partition(b" ") for line in lines)}
