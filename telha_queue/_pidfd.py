"""Process file descriptors on every Python build."""

from __future__ import annotations

import os


def pidfd_open(pid: int) -> int:
    """Like `os.pidfd_open`, which is missing from a Python built against old kernel headers, such as conda-forge's."""
    if hasattr(os, "pidfd_open"):
        return os.pidfd_open(pid)
    import ctypes

    number = 434  # SYS_pidfd_open on x86-64 and AArch64
    descriptor: int = ctypes.CDLL(None, use_errno=True).syscall(*map(ctypes.c_long, (number, pid, 0)))
    if descriptor < 0:
        raise OSError(ctypes.get_errno(), "pidfd_open failed")
    return descriptor
