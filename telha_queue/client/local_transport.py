"""Unix-socket transport for a local server; much cheaper per call than gRPC.

The server announces the socket in its greeting. Calls fall back to gRPC if there is none or it is unreachable.
"""

from __future__ import annotations

import os
import select
import socket
import threading
import time
from collections import deque
from contextlib import suppress
from typing import Any, Self

import grpc

from telha_queue._internal import unix_socket
from telha_queue._internal.platform import IS_WINDOWS
from telha_queue._internal.process import reserve_standard_descriptors
from telha_queue.client.address import UNIX, ServerAddress
from telha_queue.client.shielding import CallFailed
from telha_queue.client.transport import Transport
from telha_queue.wire import messages
from telha_queue.wire.frames import FramedSocket
from telha_queue.wire.messages import CALLS
from telha_queue.wire.status_codes import error_of

Headers = tuple[tuple[str, str], ...]
_IDLE_SECS = 60
_SIGNAL_POLL_MS = 50


class LocalTransport(Transport):
    """A transport with a pool of local sockets, one for each concurrent call."""

    def __init__(self, address: ServerAddress) -> None:
        self._idle: deque[tuple[float, FramedSocket]] = deque()
        """Idle connections with the time of their last use, oldest first."""
        self.streams: set[FramedSocket] = set()
        super().__init__(address)

    def stream(self, name: str, first: Any) -> Any:
        """Open a bidirectional stream, on the local socket if possible."""
        self.require_open()
        frames = self._send_call(name, CALLS[name].encode_request(first), self._headers)
        if frames is None:
            return super().stream(name, first)
        self.streams.add(frames)
        return _Stream(self, name, frames)

    def connect_beside(self, path: str) -> socket.socket:
        """Connect to a socket whose path is relative to the directory of the gRPC socket. Raises OSError."""
        reserve_standard_descriptors()
        directory = os.path.dirname(self._address.target.removeprefix(UNIX))
        return unix_socket.connect(os.path.join(directory, path), self.timeout_secs)

    def _disconnect(self) -> None:
        for frames in list(self.streams):
            frames.shutdown()
        while self._idle:
            self._idle.pop()[1].socket.close()
        super()._disconnect()

    def _attempt(self, name: str, data: bytes, metadata: Headers, **options: Any) -> Any:
        frames = self._send_call(name, data, metadata, options.get("timeout"))
        if frames is None:
            return super()._attempt(name, data, metadata, **options)
        reply = _receive(frames)
        self._return_to_pool(frames)
        return CALLS[name].decode_reply(_unwrap(reply))

    def _return_to_pool(self, frames: FramedSocket) -> None:
        """Return a connection to the pool, and close connections that have been idle for too long."""
        if self.is_closed:  # closed by a signal handler during the call
            frames.socket.close()
            return
        now = time.monotonic()
        self._idle.append((now, frames))
        with suppress(IndexError):  # other threads may empty the pool
            while now - self._idle[0][0] > _IDLE_SECS:
                self._idle.popleft()[1].socket.close()

    def _start_wait(self, name: str, data: bytes) -> Any:
        frames = self._send_call(name, data, self._headers)
        return super()._start_wait(name, data) if frames is None else _Wait(frames)

    def _send_call(
        self, name: str, data: bytes, metadata: Headers, timeout_secs: float | None = None
    ) -> FramedSocket | None:
        """Send a call and return its connection, or None if the caller should fall back to gRPC."""
        frames = self._connection()
        if frames is None:
            return None
        call = messages.LocalCall(name=name, request=data)
        for header, value in metadata:
            call.headers.add(name=header, value=value)
        try:
            frames.socket.settimeout(timeout_secs)
            frames.send(call.SerializeToString())
        except OSError:  # the server ignores a partial frame, so falling back is safe
            frames.socket.close()
            return None
        except BaseException:  # Ctrl-C
            frames.socket.close()
            raise
        return frames

    def _connection(self) -> FramedSocket | None:
        """Return an idle or new connection, or None if the local socket is unavailable."""
        with suppress(IndexError):
            return self._idle.pop()[1]
        if not self.greeting.local_socket or IS_WINDOWS:  # a TCP proxy can lead to a Unix socket
            return None
        try:
            sock = self.connect_beside(self.greeting.local_socket)
        except OSError:
            return None
        frames = FramedSocket(sock)
        try:
            server_id = frames.receive()  # None if the server accepts no more connections
        except OSError:
            server_id = None
        if server_id == self.greeting.server_id.encode():
            return frames
        sock.close()
        if server_id is not None:  # the server restarted, or the socket belongs to a different server
            self.refresh_handshake()
        return None


class _Wait:
    """A blocking call with the interface of `grpc.Future`."""

    def __init__(self, frames: FramedSocket) -> None:
        self._frames = frames
        self._is_cancelled = False

    def result(self) -> None:
        """Wait for the reply. Raises the server's error, or FutureCancelledError."""
        try:
            with self._frames.socket:
                _wait_readable(self._frames)
                _unwrap(_receive(self._frames))
        except grpc.RpcError:
            if self._is_cancelled:
                raise grpc.FutureCancelledError from None
            raise

    def cancel(self) -> None:
        """Interrupt `result`, from any thread."""
        self._is_cancelled = True
        self._frames.shutdown()


class _Stream:
    """A bidirectional stream that sends and receives in the calling thread."""

    def __init__(self, transport: LocalTransport, name: str, frames: FramedSocket) -> None:
        self._transport = transport
        self._encode = CALLS[name].encode_request
        self._decode = CALLS[name].decode_reply
        self._frames = frames
        self._is_send_closed = False

    def __iter__(self) -> Self:
        return self

    def __next__(self) -> Any:
        if not self._transport.is_owner_process():  # an exiting forked child must not consume the parent's replies
            raise StopIteration
        try:
            _wait_readable(self._frames)
            return self._decode(_unwrap(_receive(self._frames)))
        except BaseException as error:
            self._transport.streams.discard(self._frames)
            self._frames.socket.close()
            if self._is_send_closed and isinstance(error, grpc.RpcError):
                raise StopIteration from None
            raise

    def send(self, request: Any) -> bool:
        """Send a request. Returns whether the jobs it acknowledges may be handed to the application.

        If sending fails because the server is gone, the jobs stay leased and may be used. If it fails because this
        client has closed, the server releases them.
        """
        if not self._transport.is_owner_process():
            return False
        try:
            self._frames.send(messages.LocalCall(request=self._encode(request)).SerializeToString())
        except OSError:
            return not self._transport.is_closed
        return True

    def close_send(self) -> None:
        """Half-close the stream. Thread-safe and idempotent; does nothing in a forked child."""
        self._is_send_closed = True
        if self._transport.is_owner_process():
            with suppress(OSError):
                self._frames.close_send()


def _wait_readable(frames: FramedSocket) -> None:
    """In the main thread, poll until data arrives, so that Ctrl-C is handled promptly.

    A signal delivered just before a blocking recv() does not interrupt it, and would be handled only after the reply.
    """
    if threading.current_thread() is threading.main_thread():
        poller = select.poll()
        with suppress(ValueError):  # the socket is closed
            poller.register(frames.socket, select.POLLIN)
            while not (frames.has_more or poller.poll(_SIGNAL_POLL_MS)):
                pass


def _receive(frames: FramedSocket) -> Any:
    """Receive a `LocalReply`. Raises grpc.RpcError if the connection breaks."""
    try:
        message = frames.receive()
        if message is not None:
            return messages.LocalReply.FromString(message)
        failure = CallFailed(grpc.StatusCode.UNAVAILABLE, "the server closed the connection")
    except TimeoutError:
        failure = CallFailed(grpc.StatusCode.DEADLINE_EXCEEDED, "timed out")
    except OSError as error:
        failure = CallFailed(grpc.StatusCode.UNAVAILABLE, str(error))
    except BaseException:  # Ctrl-C
        frames.socket.close()
        raise
    frames.socket.close()
    raise failure


def _unwrap(message: Any) -> bytes:
    """Return the encoded reply in a `LocalReply`, or raise its error."""
    if message.HasField("problem"):
        raise error_of(message.problem)
    return bytes(message.reply)
