"""Kills a task process together with the processes that it has started.

A task process has its own process group, unless the worker has a controlling terminal. There it stays in the worker's
group, the only one that can read the terminal and that receives Ctrl-C and Ctrl-Z, and its descendants are found in
/proc. Either way, a descendant that has moved to another group or session, such as a queue's owner, is spared.
"""

from __future__ import annotations

import fcntl
import os
import signal
import sys
from contextlib import suppress
from pathlib import Path

_VARIABLE = "TELHA_TASK_PROCESS"
"""The group and id of the task process. It identifies a descendant whose parent has exited."""


def track_descendants() -> int:
    """Prepare the calling process for `kill_with_descendants`. Returns its new process group, or 0 if it has none."""
    try:
        os.close(os.open("/dev/tty", os.O_RDONLY | os.O_NONBLOCK))
    except OSError:
        with suppress(OSError):  # it leads a session, or cannot start a process
            return _join_new_group()
    os.environ[_VARIABLE] = f"{os.getpgrp()}:{os.getpid()}"
    return 0


def _join_new_group() -> int:
    """A group's leader cannot call `os.setsid`, which a handler may do. Another process therefore creates the group."""
    leader = os.posix_spawn(sys.executable, [sys.executable, "-ISc", ""], os.environ, setpgroup=0)
    try:
        os.setpgid(0, leader)
    finally:
        with suppress(OSError):  # SIGCHLD is ignored
            os.kill(leader, signal.SIGKILL)
            os.waitpid(leader, 0)
    return leader


def kill_group_on_close(group: int, pipe: int) -> None:
    """Have the kernel kill a process group once a pipe is closed or written to.

    Unlike a thread, this also works while a handler holds the GIL.
    """
    with suppress(OSError):  # a sandbox may not implement it
        fcntl.fcntl(pipe, fcntl.F_SETSIG, signal.SIGKILL)
        fcntl.fcntl(pipe, fcntl.F_SETOWN, -group)
        fcntl.fcntl(pipe, fcntl.F_SETFL, os.O_ASYNC)


def kill_with_descendants(pid: int, group: int) -> None:
    """Send SIGKILL to a task process, which may be the caller or have exited, and to its descendants."""
    if group and not os.path.exists(f"/proc/{group}"):  # its leader has exited, so that would be a reused id
        _send(-group, signal.SIGKILL)
    _send(-pid, signal.SIGKILL)  # the handler may have created a group of its own
    if group:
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
