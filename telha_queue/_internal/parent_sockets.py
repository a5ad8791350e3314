"""Sockets that a forked child must not keep open.

A child that outlives its parent would keep a listener's address from the next process, and leave the peer of a
connection waiting for a reply. A fork from C runs no fork handler, so it keeps them until it executes a program.
"""

from __future__ import annotations

import _socket  # gevent and eventlet replace the class in `socket`
import os
from collections.abc import Iterable
from contextlib import closing, suppress
from dataclasses import dataclass
from stat import S_ISSOCK
from typing import TypeVar
from weakref import WeakKeyDictionary

from telha_queue._internal.platform import after_fork


@dataclass(eq=False)
class LibrarySocket:
    """A socket that a native library owns. Drop this object when the library closes it."""

    number: int

    def fileno(self) -> int:
        return self.number


S = TypeVar("S", bound=_socket.socket | LibrarySocket)

_inodes: WeakKeyDictionary[_socket.socket | LibrarySocket, int] = WeakKeyDictionary()


def close_in_forks(sock: S) -> S:
    """Have forked children close their copy of `sock`, for as long as the object exists. Returns it."""
    if (inode := _inode(sock.fileno())) is not None:
        _inodes[sock] = inode
    return sock


def open_sockets() -> set[tuple[int, int]]:
    """Return the descriptor and inode of each socket of this process, or nothing without /dev/fd."""
    try:
        numbers = map(int, os.listdir("/dev/fd"))
    except OSError:
        return set()
    return {(number, inode) for number in numbers if (inode := _inode(number)) is not None}


def bound_to(path_or_port: str | int, sockets: Iterable[tuple[int, int]]) -> list[LibrarySocket]:
    """Select those of `open_sockets` that have this local address."""
    found = []
    for number, _ in sockets:
        with suppress(OSError):  # another thread has closed it
            sock = _socket.socket(fileno=number)
            try:
                address = sock.getsockname()
            finally:
                sock.detach()
            if path_or_port == (address[1] if isinstance(address, tuple) else address):
                found.append(LibrarySocket(number))
    return found


def _inode(number: int) -> int | None:
    try:
        status = os.fstat(number)
    except OSError:
        return None
    return status.st_ino if S_ISSOCK(status.st_mode) else None


def _close_inherited() -> None:
    """Put an unconnected socket at each number, so that its owner cannot later close one of the child's files."""
    for sock, inode in list(_inodes.items()):
        if _inode(sock.fileno()) == inode:  # otherwise it was closed, and the number may have been reused
            with suppress(OSError), closing(_socket.socket(_socket.AF_UNIX)) as placeholder:
                os.dup2(placeholder.fileno(), sock.fileno(), inheritable=False)
    _inodes.clear()


after_fork(_close_inherited)
