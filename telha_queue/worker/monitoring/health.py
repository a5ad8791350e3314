"""The worker's read-only HTTP endpoint, for orchestrators, Prometheus and `telha top`.

    GET /healthz   200 while the worker is healthy, 503 if it needs a restart
    GET /readyz    200 while it accepts jobs, 503 during shutdown or a storage failure
    GET /metrics   Prometheus text format; requires the `metrics` extra
    GET /status    JSON: lanes, kinds and running jobs

HEAD works too. The endpoint is unauthenticated, and `/status` has job IDs, scopes and storage errors, so by default it
listens only on loopback or a Unix socket. A public endpoint may listen anywhere and omits `/status`. The only names
that it reveals are those of kinds and lanes.
"""

from __future__ import annotations

import ipaddress
import json
import socket
import threading

from telha_queue._internal.extras import MISSING_METRICS_BODY, MissingExtra
from telha_queue._internal.unix_socket import SocketFile
from telha_queue.errors import ConfigError, JobError
from telha_queue.worker.metrics import exposition
from telha_queue.worker.monitoring.bounded_http import BoundedHandler, BoundedServer
from telha_queue.worker.monitoring.status import WorkerView

_NO_STATUS = b"a public health endpoint does not serve /status\n"


class HealthServer:
    """HTTP server in a background thread. `address` is "unix:PATH" or "HOST:PORT" (port 0: any free one)."""

    def __init__(self, worker: WorkerView, address: str, is_public: bool) -> None:
        self.address = address
        """The bound address."""
        self._file: SocketFile | None = None
        tcp_address = None if address.startswith("unix:") else _parse_tcp(address, is_public)
        try:
            if tcp_address is None:
                self._file = SocketFile(address.removeprefix("unix:"))
                listener = self._file.listen()
            else:
                is_ipv6 = ":" in tcp_address[0]
                listener = socket.create_server(tcp_address, family=socket.AF_INET6 if is_ipv6 else socket.AF_INET)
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

    def do_GET(self) -> None:  # noqa: N802  # named by the base class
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

    def do_HEAD(self) -> None:  # noqa: N802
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
