"""What workers say of themselves, from another process: `/status` at the address that each was given for its health."""

from __future__ import annotations

import http.client
import json
import socket
from typing import Any

from telha_queue.errors import ConfigError

TIMEOUT_SECS = 5.0


class WorkerSilent(OSError):
    """No worker answers at an address."""


def checked_address(address: str) -> str:
    """HOST:PORT or unix:PATH. Raises ConfigError."""
    if ":" not in address:
        raise ConfigError(f"an address is HOST:PORT or unix:PATH, not {address!r}")
    return address


def status_at(address: str, timeout_secs: float = TIMEOUT_SECS) -> dict[str, Any]:
    """What the worker at that address says, see `telha_queue.worker.status`. Raises WorkerSilent and ConfigError."""
    where = checked_address(address).removeprefix("unix:")
    kind = http.client.HTTPConnection if where == address else _UnixConnection
    connection = kind(where, timeout=timeout_secs)
    try:
        connection.request("GET", "/status")
        answer: dict[str, Any] = json.loads(connection.getresponse().read())
    except (OSError, http.client.HTTPException, ValueError) as error:
        raise WorkerSilent(f"no worker answers at {address}: {error}") from None
    finally:
        connection.close()
    return answer


class _UnixConnection(http.client.HTTPConnection):
    def __init__(self, path: str, timeout: float) -> None:
        super().__init__("localhost", timeout=timeout)
        self._path = path

    def connect(self) -> None:
        self.sock = socket.socket(socket.AF_UNIX)
        self.sock.settimeout(self.timeout)
        self.sock.connect(self._path)
