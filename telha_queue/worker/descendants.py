"""Kills a task process together with the processes that it has started.

A task process leads a process group, unless the worker has a controlling terminal. There it stays in the worker's
group, the only one that can read the terminal and that receives Ctrl-C and Ctrl-Z, and its descendants are found in
/proc. Either way, a process that has moved to another group or session, such as a queue's owner, is spared.
"""

from __future__ import annotations

import fcntl
import os
import signal
from contextlib import suppress
from pathlib import Path

_VARIABLE = "TELHA_TASK_PROCESS"
"""The group and id of the task process. It identifies a descendant whose parent has exited."""


def track_descendants() -> None:
    """Prepare the calling process for `kill_with_descendants`."""
    try:
        os.close(os.open("/dev/tty", os.O_RDONLY | os.O_NONBLOCK))
    except OSError:
        with suppress(OSError):  # it already leads a session
            os.setpgid(0, 0)
    else:
        os.environ[_VARIABLE] = f"{os.getpgrp()}:{os.getpid()}"


def kill_group_on_close(pipe: int) -> None:
    """Have the kernel kill the group that this process leads, if any, once a pipe is closed or written to.

    Unlike a thread, this also works while a handler holds the GIL.
    """
    if os.getpgrp() == os.getpid():
        with suppress(OSError):  # a sandbox may not implement it
            fcntl.fcntl(pipe, fcntl.F_SETSIG, signal.SIGKILL)
            fcntl.fcntl(pipe, fcntl.F_SETOWN, -os.getpid())
            fcntl.fcntl(pipe, fcntl.F_SETFL, os.O_ASYNC)


def kill_with_descendants(pid: int) -> None:
    """Send SIGKILL to a task process, which may be the caller or have exited, and to its descendants."""
    with suppress(OSError):  # there is no such group
        os.killpg(pid, signal.SIGKILL)
        return
    stopped: set[int] = set()
    while found := _find_in_own_group(pid) - stopped:
        for member in found - {os.getpid()}:
            _send(member, signal.SIGSTOP)  # so that it cannot fork after the last search
        stopped |= found
    for member in (*stopped - {pid}, pid):
        _send(member, signal.SIGKILL)


def _find_in_own_group(root: int) -> set[int]:
    parents, found, mark = {}, {root}, f"{_VARIABLE}={os.getpgrp()}:{root}".encode()
    for folder in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):  # it has exited, or belongs to another user
            if os.getpgid(pid := int(folder.name)) == os.getpgrp():
                parents[pid] = int((folder / "stat").read_bytes().rpartition(b")")[2].split()[1])
                if mark in (folder / "environ").read_bytes().split(b"\0"):
                    found.add(pid)
    while children := {pid for pid, parent in parents.items() if parent in found} - found:
        found |= children
    return found


def _send(pid: int, number: int) -> None:
    with suppress(OSError):
        os.kill(pid, number)
