"""Tells the forks of handlers and lifespans whether their worker is stopping. ext/_forks.pyx reads it."""

from __future__ import annotations

import socket
import threading
from contextlib import suppress

from telha_queue._internal.parent_sockets import close_in_forks

_RELEASE_SECS = 5.0
_BUFFER_BYTES = 2**20
"""Each fork that postpones a signal leaves a message in the socket. Linux's default has room for fewer than 300."""


class StopNotice:
    """A socket that holds a byte once the worker is stopping, and closes soon after it has drained, or when it dies.

    Readers only peek, so that all of them see the byte.
    Unlike anonymous shared memory, it can be passed to a task process.
    """

    def __init__(self) -> None:
        self._is_announced = False
        self._sockets: tuple[socket.socket, socket.socket] | None = None
        self._timer: threading.Timer | None = None

    def reader(self) -> socket.socket:
        """Return the end for the forks, opening it on first use. Calls must not overlap."""
        if self._sockets is None:
            reader, writer = socket.socketpair()
            self._sockets = reader, close_in_forks(writer)
            with suppress(OSError):  # some systems reject a size above their limit
                reader.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, _BUFFER_BYTES)
            if self._is_announced:
                self._send()
        return self._sockets[0]

    def announce(self) -> None:
        """Say that the worker is stopping. Takes no lock, so it is safe in any thread and in a signal handler."""
        if not self._is_announced:
            self._is_announced = True
            self._send()

    def release_soon(self) -> None:
        """Before the resources close, limit how much longer the forks postpone their signals.

        One resource may need its forks alive to close them, as for a `Pool`. Another may wait for a signal to end them.
        """
        if self._sockets is not None and self._timer is None:
            self._timer = threading.Timer(_RELEASE_SECS, self._sockets[1].close)
            self._timer.daemon = True
            with suppress(RuntimeError):  # no thread can start during exit
                self._timer.start()

    def close(self) -> None:
        """Say that the worker has stopped, upon which its remaining forks get the signals that they have postponed."""
        if self._timer is not None and self._timer.is_alive():
            self._timer.cancel()
            self._timer.join()
        for sock in self._sockets or ():
            sock.close()

    def _send(self) -> None:
        if self._sockets is not None:
            with suppress(OSError):  # it is closed
                self._sockets[1].send(b"s")
