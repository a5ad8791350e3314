"""Message framing for the local Unix socket: a 4-byte little-endian length, then the message."""

from __future__ import annotations

import socket
from contextlib import suppress

from telha_queue.errors import PayloadTooLarge

_LENGTH_BYTES = 4
_READ_BYTES = 64 * 1024
_ENVELOPE_BYTES = 64 * 1024
"""Allowance for a call's name and headers, on top of the request size limit."""


class FramedSocket:
    """A connection that sends and receives whole messages. One thread may send while another receives."""

    def __init__(self, sock: socket.socket, max_bytes: int | None = None) -> None:
        self.socket = sock
        self._max_bytes = max_bytes
        self._buffer = b""
        """Buffered bytes of the next frame."""

    def send(self, message: bytes) -> None:
        """Send one message. Raises OSError if it was not sent completely; the peer ignores a partial frame."""
        self.socket.sendall(len(message).to_bytes(_LENGTH_BYTES, "little") + message)

    def receive(self) -> bytes | None:
        """Return the next message, or None at end of stream.

        Raises OSError, or PayloadTooLarge after discarding an oversized message, which leaves the connection usable.
        """
        data = self._buffer or self.socket.recv(_READ_BYTES)
        while len(data) < _LENGTH_BYTES:
            chunk = self.socket.recv(_READ_BYTES)
            if not chunk:
                return None
            data += chunk
        size = int.from_bytes(data[:_LENGTH_BYTES], "little")
        end = _LENGTH_BYTES + size
        if self._max_bytes is not None and size > self._max_bytes + _ENVELOPE_BYTES:
            while len(data) < end:
                end -= len(data)
                if not (data := self.socket.recv(_READ_BYTES)):
                    return None
            self._buffer = data[end:]
            raise PayloadTooLarge("the request", size_bytes=size, limit_bytes=self._max_bytes)
        if len(data) < end:
            frame = bytearray(data)
            while len(frame) < end:
                chunk = self.socket.recv(min(end - len(frame), 16 * _READ_BYTES))
                if not chunk:
                    return None
                frame += chunk
            data = bytes(frame)
        self._buffer = data[end:]
        return data[_LENGTH_BYTES:end]

    @property
    def has_more(self) -> bool:
        """Whether bytes of the next frame are already buffered."""
        return bool(self._buffer)

    def is_readable(self) -> bool:
        """Return whether data or end of stream can be read without blocking."""
        return self.has_more or self._peek() is not None

    def is_open(self) -> bool:
        """Return False if the peer has closed the connection."""
        return self._peek() != b""

    def _peek(self) -> bytes | None:
        """Return the next byte without consuming it: empty at end of stream, None if nothing has arrived."""
        try:
            return self.socket.recv(1, socket.MSG_PEEK | socket.MSG_DONTWAIT)
        except BlockingIOError:
            return None
        except OSError:
            return b""

    def close_send(self) -> None:
        """Half-close the connection. The peer reads the remaining messages, then end of stream."""
        self.socket.shutdown(socket.SHUT_WR)

    def shutdown(self) -> None:
        """Shut down both directions, from any thread. A blocked `receive` returns None."""
        with suppress(OSError):  # already disconnected
            self.socket.shutdown(socket.SHUT_RDWR)
