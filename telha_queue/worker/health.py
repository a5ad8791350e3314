"""The worker's read-only HTTP endpoint, for orchestrators, Prometheus and `telha top`.

    GET /healthz   200 while the worker is healthy, 503 if it needs a restart
    GET /readyz    200 while it accepts jobs, 503 during shutdown or a storage failure
    GET /metrics   Prometheus text format; requires the `metrics` extra
    GET /status    JSON: lanes, kinds and running jobs

It is unauthenticated, so it listens only on loopback or a Unix socket. It exposes job kinds and IDs but no payloads.
"""

from __future__ import annotations

import ipaddress
import json
import os
import socket
import socketserver
import stat
import threading
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

from telha_queue.errors import ConfigError
from telha_queue.worker.extras import MissingExtra
from telha_queue.worker.metrics import exposition
from telha_queue.worker.status import WorkerView

_TIMEOUT_SECS = 5


class HealthServer:
    """HTTP server in a background thread. `address` is "unix:PATH" or a loopback "HOST:PORT" (port 0: any free one)."""

    def __init__(self, worker: WorkerView, address: str) -> None:
        self._server = _UnixServer(address[5:], worker) if address.startswith("unix:") else _bind_tcp(address, worker)
        self._thread = threading.Thread(
            target=self._server.serve_forever, args=(0.2,), name="telha-health", daemon=True
        )

    @property
    def address(self) -> str:
        """The bound address."""
        address: Any = self._server.server_address
        return f"unix:{address}" if isinstance(address, str) else f"{address[0]}:{address[1]}"

    def start(self) -> None:
        self._thread.start()

    def stop(self) -> None:
        if self._thread.is_alive():
            self._server.shutdown()
        self._server.server_close()


class _Handler(BaseHTTPRequestHandler):
    timeout = _TIMEOUT_SECS
    server: _TcpServer | _UnixServer

    def do_GET(self) -> None:
        worker = self.server.worker
        if self.path == "/healthz":
            self._respond(
                200 if worker.is_healthy else 503, "text/plain", b"ok\n" if worker.is_healthy else b"broken\n"
            )
        elif self.path == "/readyz":
            self._respond(
                200 if worker.is_ready else 503, "text/plain", b"ready\n" if worker.is_ready else b"not ready\n"
            )
        elif self.path == "/metrics":
            self._metrics(worker)
        elif self.path == "/status":
            self._respond(200, "application/json", json.dumps(worker.status()).encode())
        else:
            self._respond(404, "text/plain", b"not found\n")

    def _metrics(self, worker: WorkerView) -> None:
        try:
            self._respond(200, "text/plain; version=0.0.4; charset=utf-8", exposition(worker))
        except MissingExtra as error:
            self._respond(501, "text/plain", f"{error}\n".encode())

    def _respond(self, code: int, content_type: str, body: bytes) -> None:
        self.send_response(code)
        self.send_header("Content-Type", content_type)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Cache-Control", "no-store")
        self.end_headers()
        self.wfile.write(body)

    def address_string(self) -> str:
        return "local"

    def log_message(self, format: str, *args: object) -> None:
        pass  # frequent probes would flood the log


class _TcpServer(ThreadingHTTPServer):
    daemon_threads = True

    def __init__(self, address: tuple[str, int], worker: WorkerView) -> None:
        self.worker = worker
        super().__init__(address, _Handler)


class _UnixServer(socketserver.ThreadingMixIn, socketserver.UnixStreamServer):
    daemon_threads = True

    def __init__(self, path: str, worker: WorkerView) -> None:
        self.worker = worker
        self._path: str | None = None  # set after binding, so a failed bind never unlinks an existing file
        if is_dead_socket(path):
            os.unlink(path)
        try:
            super().__init__(path, _Handler)
            self._path = path
            os.chmod(path, 0o600)
        except OSError as error:
            raise ConfigError(f"health endpoint cannot listen on unix:{path}: {error}") from None

    def server_close(self) -> None:
        super().server_close()
        if self._path is not None:
            with suppress(FileNotFoundError):
                os.unlink(self._path)


def _bind_tcp(address: str, worker: WorkerView) -> _TcpServer:
    host, _, port = address.rpartition(":")
    try:
        is_local = host == "localhost" or ipaddress.ip_address(host.strip("[]")).is_loopback
        port_number = int(port)
    except ValueError:
        raise ConfigError(f"address must be HOST:PORT or unix:PATH, not {address!r}") from None
    if not is_local:
        raise ConfigError(f"the health endpoint is unauthenticated: use a loopback address or unix:PATH, not {host}")
    try:
        return _TcpServer((host.strip("[]"), port_number), worker)
    except (OSError, OverflowError) as error:
        raise ConfigError(f"health endpoint cannot listen on {address}: {error}") from None


def is_dead_socket(path: str) -> bool:
    """Return True if `path` is a socket with no listener, as left by a killed process, and so is safe to remove."""
    try:
        if not stat.S_ISSOCK(os.lstat(path).st_mode):
            return False
    except OSError:
        return False
    with socket.socket(socket.AF_UNIX) as probe:
        try:
            probe.connect(path)
        except ConnectionRefusedError:
            return True
        except OSError:
            return False
    return False
