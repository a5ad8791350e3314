"""Tells the forks of handlers whether their worker is stopping. ext/_forks.pyx reads it."""

from __future__ import annotations

import socket
import struct
import sys
import time
from contextlib import suppress

_TIME_MS = struct.Struct("q")
_NOT_YET_MS = 2**63 - 1


class StopNotice:
    """A socket that holds the time until which the worker is stopping. Readers only peek, so that all of them see it.

    Unlike anonymous shared memory, it can be passed to a task process.
    """

    def __init__(self) -> None:
        self._is_announced = False
        self._sockets: tuple[socket.socket, socket.socket] | None = None

    def reader(self) -> socket.socket:
        """Return the end for the forks, opening it on first use. Calls must not overlap."""
        if self._sockets is None:
            self._sockets = socket.socketpair()
            if self._is_announced:
                self._send(_NOT_YET_MS)
        return self._sockets[0]

    def announce(self) -> None:
        """Say that the worker is stopping. Takes no lock, so it is safe in any thread and in a signal handler."""
        if not self._is_announced:
            self._is_announced = True
            self._send(_NOT_YET_MS)

    def close(self) -> None:
        """Say that the worker has stopped, after which signals end its remaining forks again."""
        if self._is_announced and sys.platform != "win32":
            self._send(time.clock_gettime_ns(time.CLOCK_MONOTONIC) // 1_000_000)
        for sock in self._sockets or ():
            sock.close()

    def _send(self, until_ms: int) -> None:
        if self._sockets is not None:
            with suppress(OSError):  # it is closed
                self._sockets[1].send(_TIME_MS.pack(until_ms))
