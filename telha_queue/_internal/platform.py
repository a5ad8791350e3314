"""What differs between Linux, macOS and Windows.

Other modules branch on the flags here, or on `sys.platform` where a type checker must follow the test.
"""

from __future__ import annotations

import _thread
import errno
import os
import signal
import struct
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from functools import cache, partial
from typing import TYPE_CHECKING

from telha_queue._internal._codec import IS_LINUX_BUILD
from telha_queue._internal.postgres_url import may_contain_password
from telha_queue.errors import ConfigError

if TYPE_CHECKING:
    import socket

IS_LINUX = IS_LINUX_BUILD
"""Whether to use the interfaces that only Linux has. False in a build with TELHA_PORTABLE."""
IS_WINDOWS = sys.platform == "win32"
O_PATH: int = getattr(os, "O_PATH", 0) if IS_LINUX else os.O_RDONLY
MSG_NOSIGNAL = {"linux": 0x4000, "darwin": 0x80000}.get(sys.platform, 0)  # missing from some builds for macOS

# `uptime_ns` is a monotonic clock that includes the time spent suspended.
if sys.platform == "win32":
    HANGUP_SIGNAL = signal.SIGBREAK  # Ctrl-Break, which is also how one program asks another to stop
    uptime_ns = time.perf_counter_ns
else:
    HANGUP_SIGNAL = signal.SIGHUP
    uptime_ns = partial(time.clock_gettime_ns, getattr(time, "CLOCK_BOOTTIME", time.CLOCK_MONOTONIC))

if sys.platform == "linux":
    try:
        os.confstr("CS_GNU_LIBC_VERSION")
    except (OSError, ValueError):  # musl, whose thread stacks of 128 KiB are too small for Python; use glibc's size
        _thread.stack_size(_thread.stack_size() or 8 << 20)


@cache
def has_rocksdb() -> bool:
    """Return whether this build has the modules for queue directories. Loads none of them."""
    name = "telha_queue._internal._rocks"
    if sys.modules.get(name):  # after setuid, the import below may be impossible
        return True
    from importlib.util import find_spec

    return find_spec(name) is not None


def trim_heap() -> None:
    """Return freed memory to the system. Otherwise each of glibc's arenas keeps the memtables that it once held."""
    with suppress(ImportError, OSError, AttributeError):  # no ctypes, a static Python, or another C library
        import ctypes

        ctypes.CDLL(None).malloc_trim(ctypes.c_size_t(0))


def require_rocksdb(directory: object) -> None:
    """Raise ConfigError unless this build can open a queue directory."""
    if not has_rocksdb():
        name = "" if may_contain_password(str(directory)) else f"{directory}: "  # a misplaced URL
        where = "on Windows" if IS_WINDOWS else "in this build, which has no RocksDB"
        raise ConfigError(
            f"{name}queue directories are not available {where}; "
            "use PostgreSQL (postgresql://HOST/DATABASE) or a server (HOST:PORT)"
        )


def reject_on_windows(feature: str, alternative: str) -> None:
    """Raise ConfigError on Windows."""
    if IS_WINDOWS:
        raise ConfigError(f"{feature} is not available on Windows; {alternative}")


def require_address_family(address: str) -> None:
    """Raise ConfigError for a `unix:` address on Windows."""
    if address.startswith("unix:"):
        reject_on_windows(f"the Unix socket {address}", "use HOST:PORT")


def after_fork(handler: Callable[[], object]) -> None:
    """Have every forked child call `handler`."""
    if sys.platform != "win32":
        os.register_at_fork(after_in_child=handler)


def has_trusted_owner(path: os.PathLike[str]) -> bool:
    """Return whether a file belongs to this user or to the machine's administrator."""
    if sys.platform == "win32":
        from telha_queue._internal import windows

        return windows.has_trusted_owner(os.fspath(path))
    return os.lstat(path).st_uid in (0, os.geteuid())


def fsync(fd: int) -> None:
    """Make a file or directory durable. On macOS, `os.fsync` leaves the data in the drive's cache."""
    if sys.platform == "darwin":
        import fcntl

        try:
            fcntl.fcntl(fd, fcntl.F_FULLFSYNC)
            return
        except OSError as error:
            # Some network file systems lack it. After any other error, a second sync could falsely succeed.
            if error.errno not in (errno.ENOTSUP, errno.ENOTTY, errno.EINVAL):
                raise
    os.fsync(fd)


def unacknowledged_bytes(sock: socket.socket) -> int | None:
    """Return how much output the peer of a TCP socket has yet to acknowledge, or None if the system does not tell."""
    if sys.platform == "linux":
        import fcntl
        import termios

        with suppress(OSError):
            return int.from_bytes(fcntl.ioctl(sock, termios.TIOCOUTQ, bytes(4)), sys.byteorder)
    return None


# The rest serves queue directories, which Windows lacks. The macOS numbers and layouts are from its <sys/fcntl.h>,
# <sys/un.h> and <sys/ucred.h>, because Python does not define them all.

MAX_SOCKET_PATH_BYTES = 107 if IS_LINUX else 103
_DESCRIPTORS = "/proc/self/fd"


def descriptor_path(fd: int) -> str | None:
    """Return a path that leads to an open directory for as long as it is open, if the system has one."""
    return f"{_DESCRIPTORS}/{fd}" if IS_LINUX and os.path.isdir(_DESCRIPTORS) else None


def path_of(fd: int) -> str:
    """Return the present path of an open file. The caller must verify it, since it may be deleted. Raises OSError."""
    if sys.platform == "darwin":
        import fcntl

        return os.fsdecode(fcntl.fcntl(fd, fcntl.F_GETPATH, bytes(1024)).partition(b"\0")[0])
    return os.readlink(f"{_DESCRIPTORS}/{fd}")


def lock_range(fd: int, kind: int, start: int, length: int, *, is_test: bool = False) -> int:
    """Set or test an open file description lock without waiting. A test returns the kind of a conflicting lock."""
    import fcntl

    if sys.platform == "darwin":
        request = struct.pack("qqihh", start, length, 0, kind, os.SEEK_SET)
        return int(struct.unpack("qqihh", fcntl.fcntl(fd, 92 if is_test else 90, request))[3])
    request = struct.pack("hhqqi0q", kind, os.SEEK_SET, start, length, 0)
    reply = fcntl.fcntl(fd, fcntl.F_OFD_GETLK if is_test else fcntl.F_OFD_SETLK, request)
    return int(struct.unpack_from("h", reply)[0])


def peer_of(sock: socket.socket) -> tuple[int, int]:
    """Return the pid and user id at the other end of a Unix socket. Raises OSError."""
    if sys.platform == "darwin":
        sol_local, local_peercred, local_peerpid, xucred_bytes = 0, 1, 2, 76
        _version, uid = struct.unpack_from("II", sock.getsockopt(sol_local, local_peercred, xucred_bytes))
        return sock.getsockopt(sol_local, local_peerpid), uid
    from socket import SO_PEERCRED, SOL_SOCKET

    pid, uid, _gid = struct.unpack("iII", sock.getsockopt(SOL_SOCKET, SO_PEERCRED, 12))
    return pid, uid


def watch_cpu() -> Callable[[], bool]:
    """Return a function by which one other thread asks whether this one has run since the previous call.

    macOS has no clock for another thread, so there it considers all but the asking thread, and ignores idle wakeups.
    """
    read_ns: Callable[[], int]
    if IS_LINUX and sys.platform == "linux":
        read_ns, idle_ns = partial(time.clock_gettime_ns, time.pthread_getcpuclockid(_thread.get_ident())), 0
    else:
        read_ns, idle_ns = lambda: time.process_time_ns() - time.thread_time_ns(), 2_000_000
    last_ns = 0

    def has_run() -> bool:
        nonlocal last_ns
        previous_ns, last_ns = last_ns, read_ns()
        return last_ns - previous_ns > idle_ns

    return has_run
