"""What differs between Linux, macOS and Windows. Other modules import these names instead of testing `sys.platform`."""

from __future__ import annotations

import errno
import os
import sys

IS_LINUX = sys.platform == "linux"
"""Whether to use the interfaces that only Linux has."""
IS_WINDOWS = sys.platform == "win32"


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
