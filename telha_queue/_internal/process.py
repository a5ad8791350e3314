"""Process-level helpers: closing queues at exit, disabling them after fork, descriptors and exit statuses."""

from __future__ import annotations

import atexit
import errno
import os
import signal
import sys
from contextlib import ExitStack, suppress
from functools import cache
from typing import Generic, Protocol, TypeVar
from weakref import WeakSet

from telha_queue._internal.platform import O_PATH, after_fork

T = TypeVar("T")


class PerProcess(Generic[T]):
    """Holds a value for each process. Takes no lock.

    A forked child starts without one. It keeps its parent's alive, whose finalizers could disturb the parent.
    """

    def __init__(self) -> None:
        self._values: dict[int, T] = {}

    def get(self) -> T | None:
        """Return this process's value, if any."""
        return self._values.get(os.getpid())

    def setdefault(self, value: T) -> T:
        """Store a value unless this process has one, and return the one that it then has."""
        return self._values.setdefault(os.getpid(), value)

    def pop(self) -> T | None:
        """Remove and return this process's value, if any."""
        return self._values.pop(os.getpid(), None)


class OpenQueue(Protocol):
    """The methods of `Queue` that the exit and fork handlers call."""

    def close(self) -> None: ...

    def _abandon(self) -> None: ...


_open_queues: WeakSet[OpenQueue] = WeakSet()


def watch(queue: OpenQueue) -> None:
    """Arrange to close the queue at exit and disable it in forked children."""
    _open_queues.add(queue)


def unwatch(queue: OpenQueue) -> None:
    """Stop tracking the queue."""
    _open_queues.discard(queue)


@atexit.register
def _close_all() -> None:
    """Close the remaining queues while their threads and the interpreter can still shut down cleanly."""
    with ExitStack() as queues:  # one failure must not leave the others open
        for queue in list(_open_queues):
            queues.callback(queue.close)


@cache
def close_queues_before_stores() -> None:
    """Call after importing the compiled core, whose exit handler closes the stores. The latest handler runs first."""
    atexit.register(_close_all)


def reserve_standard_descriptors() -> None:
    """Open /dev/null on any closed descriptor from 0 to 2. Call before opening a socket or a file for writing.

    A new file gets the lowest free descriptor, so it would receive whatever a library prints to a closed stream.
    ext/storage/process.hpp does the same for RocksDB's files.
    """
    for standard in range(3):
        try:
            os.get_inheritable(standard)
        except OSError:
            with suppress(OSError):  # out of descriptors, which the caller is about to report
                _occupy_lowest_descriptor()


def _occupy_lowest_descriptor() -> None:
    try:
        descriptor = os.open(os.devnull, os.O_RDWR)
    except OSError:  # a chroot without /dev
        descriptor = os.open("/", O_PATH)
    if descriptor in range(3):
        os.set_inheritable(descriptor, os.path.exists(os.devnull))  # Python cannot start with a directory as stdin
    else:  # another thread took the free descriptor first
        os.close(descriptor)


def _abandon_all() -> None:
    for queue in list(_open_queues):
        queue._abandon()


after_fork(_abandon_all)


def describe_exit(code: int) -> str:
    """Describe a return code, which is negative for a signal."""
    if code >= 0:
        return f"exit code {code}"
    try:
        return f"signal {signal.Signals(-code).name}"
    except ValueError:  # a real-time signal
        return f"signal {-code}"


def pidfd_open(pid: int) -> int:
    """Like `os.pidfd_open`, which is missing from a Python built against old kernel headers, such as conda-forge's."""
    if sys.platform != "linux":  # the number below is another call there
        raise OSError(errno.ENOSYS, "only Linux has pidfd_open")
    if hasattr(os, "pidfd_open"):
        return os.pidfd_open(pid)
    import ctypes

    number = 434  # SYS_pidfd_open on x86-64 and AArch64
    descriptor: int = ctypes.CDLL(None, use_errno=True).syscall(*map(ctypes.c_long, (number, pid, 0)))
    if descriptor < 0:
        raise OSError(ctypes.get_errno(), "pidfd_open failed")
    return descriptor
