"""The listener for the local Unix socket, a cheaper transport for the RPCs in `jobs.proto`.

Only the owner of the queue's files and root can connect.

HTTP/2 costs more than processing a batch of jobs, and so does passing the GIL between threads. A single leader thread
therefore serves all calls in arrival order. If a call blocks on a job, the disk or a slow client, its connection is
detached: the blocked thread serves only that connection from then on, and a new thread becomes the leader.
"""

from __future__ import annotations

import os
import select
import socket
import threading
from collections.abc import Callable
from contextlib import suppress

from telha_queue._internal.parent_sockets import close_in_forks
from telha_queue._internal.process import reserve_standard_descriptors
from telha_queue._internal.unix_socket import SocketFile
from telha_queue.server.address import Address
from telha_queue.server.grpc.dispatcher import Dispatcher
from telha_queue.server.grpc.local_connection import LocalConnection
from telha_queue.server.sockets import listen
from telha_queue.wire.frames import FramedSocket

_ACCEPT_RETRY_SECS = 1
_SLOW_CALL_SECS = 0.02
"""A connection is detached if one of its calls takes longer than this."""


class LocalListener:
    """Listens on a second socket next to the gRPC socket."""

    def __init__(self, dispatcher: Dispatcher, address: Address, max_connections: int) -> None:
        self._dispatcher = dispatcher
        self._address = address
        self._file = SocketFile(str(address.path))
        self._max_connections = max_connections
        self._is_closing = threading.Event()
        self._lock = threading.RLock()
        self._call_started = threading.Condition(self._lock)  # wakes the watchdog after an idle period
        self._connection_closed = threading.Condition(self._lock)
        self._connections: dict[int, LocalConnection] = {}  # by descriptor
        self._current: LocalConnection | None = None
        """The connection that the leader is serving."""
        self._call_count = 0
        self._is_watchdog_active = False
        self._is_closed = False

    def open(self) -> None:
        """Start serving in background threads. Raises ConfigError if the address cannot be bound."""
        self._socket = listen(self._address, self._file)
        self._stop_fd = os.eventfd(0)
        """Signalled to make the leader exit."""
        self._epoll = select.epoll()
        """Watches `_stop_fd` and every connection that is not detached."""
        self._epoll.register(self._stop_fd, select.EPOLLIN)
        self._accept_thread = _thread(self._accept)
        self._accept_thread.start()
        _thread(self._lead).start()
        _thread(self._watchdog).start()

    def close(self, grace_secs: float) -> None:
        """Stop accepting calls and wait up to `grace_secs` for those already received."""
        self._is_closing.set()
        self._socket.shutdown(socket.SHUT_RDWR)
        self._accept_thread.join()
        self._socket.close()
        self._file.remove()
        with self._lock:
            for connection in self._connections.values():
                with suppress(OSError):
                    connection.frames.socket.shutdown(socket.SHUT_RD)  # buffered requests can still be read
            self._connection_closed.wait_for(lambda: not self._connections, grace_secs)
            for connection in self._connections.values():
                connection.frames.shutdown()  # a later reply would only report that the queue is closed
            self._is_closed = True
            self._call_started.notify()
        os.eventfd_write(self._stop_fd, 1)

    def _accept(self) -> None:
        while True:
            try:
                reserve_standard_descriptors()
                sock, _ = self._socket.accept()
            except OSError:  # closed, or temporarily out of file descriptors
                if self._is_closing.wait(_ACCEPT_RETRY_SECS):
                    return
                continue
            frames = FramedSocket(close_in_forks(sock), self._dispatcher.max_message_bytes)
            with self._lock, suppress(OSError):  # the client has disconnected
                if len(self._connections) < self._max_connections:
                    frames.send(self._dispatcher.server_id.encode())
                    self._epoll.register(sock, select.EPOLLIN)
                    self._connections[sock.fileno()] = LocalConnection(self._dispatcher, frames, self._detach)
                    continue
            sock.close()  # without the server id, the client falls back to gRPC

    def _lead(self) -> None:
        """Serve all connections as the leader. If detached, serve that one connection until it closes."""
        while ready := [descriptor for descriptor, _ in self._epoll.poll() if descriptor != self._stop_fd]:
            for descriptor in ready:
                connection = self._start_call(descriptor)
                keep_open = connection.serve_one()
                while keep_open and connection.frames.has_more:  # epoll does not see buffered frames
                    keep_open = connection.serve_one()
                with self._lock:
                    is_leader = self._current is connection
                    if is_leader:
                        self._current = None
                while keep_open and not is_leader:
                    keep_open = connection.serve_one()
                if not keep_open:
                    self._close_connection(descriptor, is_leader)
                if not is_leader:
                    return
        self._epoll.close()
        os.close(self._stop_fd)

    def _start_call(self, descriptor: int) -> LocalConnection:
        with self._lock:
            connection = self._current = self._connections[descriptor]
            self._call_count += 1
            if not self._is_watchdog_active:
                self._is_watchdog_active = True
                self._call_started.notify()
            return connection

    def _close_connection(self, descriptor: int, is_registered: bool) -> None:
        with self._lock:
            connection = self._connections.pop(descriptor)
            if is_registered:
                self._epoll.unregister(descriptor)
            connection.frames.socket.close()
            self._connection_closed.notify()

    def _detach(self, connection: LocalConnection) -> bool:
        """Dedicate the current leader thread to `connection` and start a new leader, unless already detached.

        Returns False if no thread can be started. The other connections then have to wait for this call.
        """
        with self._lock:
            if self._current is not connection:
                return True
            descriptor = connection.frames.socket.fileno()
            self._epoll.unregister(descriptor)
            self._current = None
            try:
                _thread(self._lead).start()
            except RuntimeError:
                self._current = connection
                self._epoll.register(descriptor, select.EPOLLIN)
                return False
            return True

    def _watchdog(self) -> None:
        """Detach any connection that keeps the leader busy for longer than `_SLOW_CALL_SECS`."""
        with self._lock:
            while not self._is_closed:
                call_count = self._call_count
                self._call_started.wait(_SLOW_CALL_SECS if self._is_watchdog_active else None)
                if self._call_count != call_count:
                    continue
                if self._current is None:
                    self._is_watchdog_active = False
                else:
                    self._detach(self._current)


def _thread(work: Callable[[], None]) -> threading.Thread:
    return threading.Thread(target=work, name="telha-local", daemon=True)
