"""Kills a task process together with the processes that it has started.

A task process has its own process group, unless the worker has a controlling terminal. There it stays in the worker's
group, the only one that can read the terminal and that receives Ctrl-C and Ctrl-Z, and its descendants are found in
/proc or by ps. Either way, a descendant that has moved to another group or session, such as a queue's owner, is spared.

On Windows, the worker puts each task process in a `JobObject` instead.
"""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from telha_queue._internal.platform import IS_LINUX

_VARIABLE = "TELHA_TASK_PROCESS"
"""The group and id of the task process. It identifies a descendant whose parent has exited."""
_WATCHDOG = "trap '' HUP INT TERM; exec 3<&0; { read line <&3; kill -s KILL 0; } &"
"""Kills its own group when its input ends. It runs in the background, so that a handler's `os.wait` ignores it."""


def track_descendants() -> int:
    """Prepare the calling process for `kill_with_descendants`. Returns its new process group, or 0 if it has none."""
    if sys.platform == "win32":
        return 0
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
        with suppress(PermissionError):  # under qemu-user, posix_spawn returns before the group exists
            os.setpgid(leader, leader)
        os.setpgid(0, leader)
    finally:
        with suppress(OSError):  # SIGCHLD is ignored
            os.kill(leader, signal.SIGKILL)
            os.waitpid(leader, 0)
    return leader


def kill_group_on_close(group: int, pipe: int) -> None:
    """Have the kernel, or a shell outside Linux, kill a process group once a pipe is closed.

    Nothing may write to the pipe. Unlike a thread, this also works while a handler holds the GIL.
    """
    with suppress(OSError):  # a sandbox may not implement it
        if sys.platform == "linux" and IS_LINUX:
            import fcntl

            fcntl.fcntl(pipe, fcntl.F_SETSIG, signal.SIGKILL)
            fcntl.fcntl(pipe, fcntl.F_SETOWN, -group)
            fcntl.fcntl(pipe, fcntl.F_SETFL, os.O_ASYNC)
        else:
            subprocess.run(["/bin/sh", "-c", _WATCHDOG], stdin=pipe, process_group=group, check=False)


def process_exists(pid: int) -> bool:
    """Return whether any process has this id. Not for Windows, where signal 0 is Ctrl-C."""
    try:
        os.kill(pid, 0)
    except OSError as error:
        return isinstance(error, PermissionError)
    return True


def kill_with_descendants(pid: int, group: int) -> None:
    """Send SIGKILL to a task process, which may be the caller or have exited, and to its descendants."""
    if sys.platform == "win32":
        return
    if group and not process_exists(group):  # its leader has exited, so that would be a reused id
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
    for pid, parent, environment in _members_from_proc() if IS_LINUX else _members_from_ps():
        parents[pid] = parent
        if mark in environment:
            found.add(pid)
    while children := {pid for pid, parent in parents.items() if parent in found} - found:
        found |= children
    return found


def _members_from_proc() -> Iterator[tuple[int, int, list[bytes]]]:
    """Yield the id, parent and environment of each process in the caller's group."""
    for folder in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):  # it has exited
            if os.getpgid(pid := int(folder.name)) == os.getpgrp():
                parent, environment = int((folder / "stat").read_bytes().rpartition(b")")[2].split()[1]), b""
                with suppress(OSError):  # it belongs to another user
                    environment = (folder / "environ").read_bytes()
                yield pid, parent, environment.split(b"\0")


def _members_from_ps() -> Iterator[tuple[int, int, list[bytes]]]:
    command = ["/bin/ps", "axeww", "-o", "pid,ppid,pgid,command"]
    with suppress(OSError):  # in a new session, so that it does not find itself
        table = subprocess.run(command, capture_output=True, start_new_session=True, check=False).stdout
        for words in map(bytes.split, table.splitlines()):
            if words[2:3] == [b"%d" % os.getpgrp()]:
                yield int(words[0]), int(words[1]), words


def _send(pid: int, number: int) -> None:
    with suppress(OSError):
        os.kill(pid, number)
