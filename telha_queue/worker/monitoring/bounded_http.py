"""The standard library's HTTP server, with bounds on threads, on request size and on the life of a connection."""

from __future__ import annotations

import io
import socket
import socketserver
import sys
import threading
import time
from contextlib import suppress
from http.server import BaseHTTPRequestHandler
from typing import Any

MAX_CONNECTIONS = 32
"""Also bounds the threads, since each connection has one."""
MAX_REQUEST_BYTES = 16 * 1024
CONNECTION_SECS = 10.0
"""Total time for sending the request and reading the response."""
_EVICTION_SECS = 1.0


class BoundedHandler(BaseHTTPRequestHandler):
    """Answers one request without a body."""

    def handle(self) -> None:
        head = bytearray()
        while not head.endswith((b"\n\r\n", b"\n\n")):
            line = self.rfile.readline(MAX_REQUEST_BYTES - len(head))
            if not line:  # disconnected, or too long
                return
            head += line
        self.rfile.close()
        self.rfile = io.BytesIO(head)
        self.handle_one_request()

    def version_string(self) -> str:
        return "telha"

    def address_string(self) -> str:
        return "local"

    def log_message(self, format: str, *args: object) -> None:
        pass  # frequent probes would flood the log


class BoundedServer(socketserver.ThreadingTCPServer):
    """Serves a listening socket of any address family.

    At the limit, a new connection replaces the oldest. Refusing it would let idle clients fail a liveness probe.
    """

    daemon_threads = True

    def __init__(self, listener: socket.socket, handler: type[BoundedHandler]) -> None:
        socketserver.BaseServer.__init__(self, listener.getsockname(), handler)  # TCPServer would open its own socket
        self.socket = listener
        self._changed = threading.Condition()
        self._deadlines: dict[socket.socket, float] = {}
        """The connections that have a thread. A deadline is on the monotonic clock."""

    def verify_request(self, request: Any, client_address: Any) -> bool:
        with self._changed:
            if len(self._deadlines) >= MAX_CONNECTIONS:
                self._disconnect(until=min(self._deadlines.values()))
                if not self._changed.wait_for(lambda: len(self._deadlines) < MAX_CONNECTIONS, _EVICTION_SECS):
                    return False
            self._deadlines[request] = time.monotonic() + CONNECTION_SECS
            return True

    def shutdown_request(self, request: Any) -> None:
        with self._changed:
            self._deadlines.pop(request, None)
            self._changed.notify()
        super().shutdown_request(request)

    def service_actions(self) -> None:
        self._disconnect(until=time.monotonic())

    def server_close(self) -> None:
        self._disconnect(until=float("inf"))
        super().server_close()

    def handle_error(self, request: Any, client_address: Any) -> None:
        if not isinstance(sys.exception(), OSError):  # otherwise any client could flood the log by disconnecting
            super().handle_error(request, client_address)

    def _disconnect(self, until: float) -> None:
        """Wake the threads of the connections whose deadline is at most `until`. Each then closes its socket."""
        with self._changed:
            for connection, deadline in self._deadlines.items():
                if deadline <= until:
                    with suppress(OSError):
                        connection.shutdown(socket.SHUT_RDWR)
