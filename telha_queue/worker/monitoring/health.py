"""The worker's read-only HTTP endpoint, for orchestrators, Prometheus and `telha top`.

    GET /healthz   200 while the worker is healthy, 503 if it needs a restart
    GET /readyz    200 while it accepts jobs, 503 during shutdown, a storage failure or a stalled log
    GET /metrics   Prometheus text format; requires the `metrics` extra
    GET /status    JSON: lanes, kinds and running jobs

HEAD works too. The endpoint is unauthenticated, and `/status` has job IDs, scopes and storage errors, so by default it
listens only on loopback or a Unix socket. A public endpoint may listen anywhere and omits `/status`. The only names
that it reveals are those of kinds and lanes.
"""

from __future__ import annotations

import io
import ipaddress
import json
import socket
import socketserver
import sys
import threading
import time
from contextlib import suppress
from http.server import BaseHTTPRequestHandler
from typing import Any

from telha_queue._internal.extras import MISSING_METRICS_BODY, MissingExtra
from telha_queue._internal.parent_sockets import close_in_forks
from telha_queue._internal.platform import require_address_family
from telha_queue._internal.unix_socket import SocketFile
from telha_queue.errors import ConfigError, JobError
from telha_queue.worker.metrics import exposition
from telha_queue.worker.monitoring.status import WorkerView

MAX_CONNECTIONS = 32
"""Also bounds the threads, since each connection has one."""
MAX_REQUEST_BYTES = 16 * 1024
CONNECTION_SECS = 10.0
"""Total time for sending the request and reading the response."""
_EVICTION_SECS = 1.0
_NO_STATUS = b"a public health endpoint does not serve /status\n"


class BoundedHandler(BaseHTTPRequestHandler):
    """Answers one request of bounded size, without a body."""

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
    """Serves a listening socket of any address family, with bounds on threads and on the life of a connection.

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


class HealthServer:
    """HTTP server in a background thread. `address` is "unix:PATH" or "HOST:PORT" (port 0: any free one)."""

    def __init__(self, worker: WorkerView, address: str, is_public: bool) -> None:
        self.address = address
        """The bound address."""
        self._file: SocketFile | None = None
        require_address_family(address)
        tcp_address = None if address.startswith("unix:") else _parse_tcp(address, is_public)
        try:
            if tcp_address is None:
                self._file = SocketFile(address.removeprefix("unix:"))
                listener = self._file.listen()
            else:
                is_ipv6 = ":" in tcp_address[0]
                listener = socket.create_server(tcp_address, family=socket.AF_INET6 if is_ipv6 else socket.AF_INET)
                close_in_forks(listener)
                host, port = listener.getsockname()[:2]
                self.address = f"[{host}]:{port}" if is_ipv6 else f"{host}:{port}"
        except (OSError, JobError) as error:
            raise ConfigError(f"health endpoint cannot listen on {address}: {error}") from None
        self._server = _Server(listener, worker, is_public)
        self._thread = threading.Thread(
            target=self._server.serve_forever, args=(0.1,), name="telha-health", daemon=True
        )

    def start(self) -> None:
        self._thread.start()

    def stop(self) -> None:
        if self._thread.is_alive():
            self._server.shutdown()
        if self._file is not None:
            self._file.remove()  # while still listening, so that it cannot be a successor's socket
        self._server.server_close()


class _Handler(BoundedHandler):
    server: _Server

    def do_GET(self) -> None:  # named by the base class
        worker, path = self.server.worker, self.path.partition("?")[0]
        if path == "/healthz":
            self._respond(
                200 if worker.is_healthy else 503, "text/plain", b"ok\n" if worker.is_healthy else b"broken\n"
            )
        elif path == "/readyz":
            self._respond(
                200 if worker.is_ready else 503, "text/plain", b"ready\n" if worker.is_ready else b"not ready\n"
            )
        elif path == "/metrics":
            self._metrics(worker)
        elif path == "/status" and self.server.is_public:
            self._respond(404, "text/plain", _NO_STATUS)
        elif path == "/status":
            self._respond(200, "application/json", json.dumps(worker.status()).encode())
        else:
            self._respond(404, "text/plain", b"not found\n")

    def do_HEAD(self) -> None:
        self.do_GET()

    def _reject_method(self) -> None:
        self._respond(405, "text/plain", b"method not allowed\n")

    do_POST = do_PUT = do_PATCH = do_DELETE = do_OPTIONS = _reject_method  # noqa: N815  # named by the base class

    def _metrics(self, worker: WorkerView) -> None:
        try:
            self._respond(200, "text/plain; version=0.0.4; charset=utf-8", exposition(worker))
        except MissingExtra:
            self._respond(501, "text/plain", MISSING_METRICS_BODY)

    def _respond(self, code: int, content_type: str, body: bytes) -> None:
        self.send_response(code)
        self.send_header("Content-Type", content_type)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Cache-Control", "no-store")
        self.send_header("Allow", "GET, HEAD")
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)


class _Server(BoundedServer):
    def __init__(self, listener: socket.socket, worker: WorkerView, is_public: bool) -> None:
        super().__init__(listener, _Handler)
        self.worker = worker
        self.is_public = is_public


def _is_loopback(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:  # any other name may resolve to any address
        return host == "localhost"


def _parse_tcp(address: str, is_public: bool) -> tuple[str, int]:
    host, _, port = address.rpartition(":")
    host = host.strip("[]")
    if not host or not port.removeprefix("-").isdecimal():
        raise ConfigError(f"address must be HOST:PORT or unix:PATH, not {address!r}")
    port_number = int(port)
    if not is_public and not _is_loopback(host):
        raise ConfigError(
            f"the health endpoint is unauthenticated: use a loopback address or unix:PATH, not {host}, "
            "or pass --health-public (health_public=True) to serve probes and metrics there without job data"
        )
    if not 0 <= port_number <= 65535:
        raise ConfigError(f"health endpoint cannot listen on {address}: the port must be from 0 to 65535")
    return host, port_number
