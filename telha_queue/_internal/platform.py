"""What differs between Linux, macOS and Windows.

Other modules test `sys.platform` only around names that a platform lacks, because type checkers follow no other test.
"""

from __future__ import annotations

import _thread
import errno
import os
import signal
import sys
import time
from collections.abc import Callable
from functools import cache, partial

from telha_queue._internal.postgres_url import may_contain_password
from telha_queue.errors import ConfigError

IS_LINUX = sys.platform == "linux"
"""Whether to use the interfaces that only Linux has."""
IS_WINDOWS = sys.platform == "win32"
O_PATH: int = getattr(os, "O_PATH", 0) if IS_LINUX else os.O_RDONLY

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
    from importlib.util import find_spec

    return find_spec("telha_queue._internal._rocks") is not None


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
