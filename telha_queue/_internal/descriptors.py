"""Descriptors that the application may close without our knowledge, as it does when it becomes a daemon.

The number may then refer to one of the application's files, so it is compared with the original file before each use.
"""

from __future__ import annotations

import os
import socket
import sys
import weakref
from functools import cache
from typing import TYPE_CHECKING, Any

from telha_queue._internal.platform import O_PATH

if sys.platform != "win32":  # which has neither queue directories nor Unix sockets
    import fcntl

    _FIXED_FLAGS = os.O_ACCMODE | O_PATH | os.O_NOFOLLOW

_Identity = tuple[int, int, int]

_claims: dict[int, _Claim] = {}
"""The latest claim to each number. A second `Descriptor` of the same file often gets the number of a closed one."""


class _Claim:
    def __init__(self, number: int) -> None:
        self.number = number
        self.identities = {_identify(number)}
        _claims[number] = self

    def is_valid(self) -> bool:
        return _claims.get(self.number) is self and _identify(self.number) in self.identities

    def close(self) -> None:
        if self.is_valid():
            del _claims[self.number]
            os.close(self.number)


class Descriptor:
    """Owns a descriptor, and closes it when the object is collected."""

    def __init__(self, number: int) -> None:
        self._claim = _Claim(number)
        self._finalizer = weakref.finalize(self, self._claim.close)
        self._finalizer.atexit = False  # exit handlers may still use the queue

    def fileno(self) -> int:
        """Return the number, or -1 if this object or the application has closed it."""
        return self._claim.number if self._claim.is_valid() else -1

    def replace(self, source: int) -> None:
        """Make the number refer to the same file as `source`. Thread-safe. Raises OSError."""
        self._claim.identities.add(_identify(source))
        os.dup2(source, self.fileno(), inheritable=False)

    def close(self) -> None:
        """Close the descriptor, unless the application has. Idempotent."""
        if self._finalizer.detach():
            self._claim.close()

    def forget(self) -> None:
        """Never close the descriptor."""
        self._finalizer.detach()


def unix_socket() -> socket.socket:
    """Return a stream socket that never closes or shuts down a number that is no longer its own."""
    sock: socket.socket = _guarded(socket.socket)(socket.AF_UNIX)
    return sock


class _SocketGuard(socket.socket if TYPE_CHECKING else object):  # type: ignore[misc]
    _identity: _Identity | None = None

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        # eventlet sets these on the instance, where they would hide the methods below.
        self._methods = {name: self.__dict__.pop(name, None) for name in ("close", "shutdown")}
        self._identity = _identify(self.fileno())

    def shutdown(self, how: int) -> None:
        self._detach_if_lost()
        (self._methods["shutdown"] or super().shutdown)(how)

    def close(self) -> None:
        self._detach_if_lost()
        (self._methods["close"] or super().close)()

    def __del__(self) -> None:
        if self._identity is not None:
            self.close()

    def _detach_if_lost(self) -> None:
        if self.fileno() >= 0 and _identify(self.fileno()) != self._identity:
            self.detach()


@cache
def _guarded(base: type) -> type:
    """Derive from the current socket class, which gevent and eventlet may replace after this module is imported."""
    return type("GuardedSocket", (_SocketGuard, base), {})


def _identify(number: int) -> _Identity | None:
    try:
        status = os.fstat(number)
        return status.st_dev, status.st_ino, fcntl.fcntl(number, fcntl.F_GETFL) & _FIXED_FLAGS
    except OSError:
        return None
