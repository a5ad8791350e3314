"""Fetches `/status` from the health endpoint of a worker in another process."""

from __future__ import annotations

import http.client
import json
from typing import Any

from telha_queue._internal.platform import require_address_family
from telha_queue._internal.unix_socket import connect
from telha_queue.errors import ConfigError

TIMEOUT_SECS = 5.0


class WorkerUnreachable(OSError):
    """The worker did not return a valid status."""


def check_address(address: str) -> str:
    """Return `address`, or raise ConfigError unless it has the form HOST:PORT or unix:PATH."""
    if ":" not in address:
        raise ConfigError(f"address must be HOST:PORT or unix:PATH, not {address!r}")
    require_address_family(address)
    return address


def fetch_status(address: str, timeout_secs: float = TIMEOUT_SECS) -> dict[str, Any]:
    """Return the result of `Worker.status` for the worker at `address`. Raises WorkerUnreachable or ConfigError."""
    target = check_address(address).removeprefix("unix:")
    connection_class = http.client.HTTPConnection if target == address else _UnixConnection
    connection = connection_class(target, timeout=timeout_secs)
    try:
        connection.request("GET", "/status")
        response = connection.getresponse()
        if response.status == http.HTTPStatus.NOT_FOUND:
            raise ValueError("/status was not found; a worker with --health-public does not serve it")
        status: dict[str, Any] = json.loads(response.read())
    except (OSError, http.client.HTTPException, ValueError) as error:
        raise WorkerUnreachable(f"no worker answers at {address}: {error}") from None
    finally:
        connection.close()
    return status


class _UnixConnection(http.client.HTTPConnection):
    def __init__(self, path: str, timeout: float) -> None:
        super().__init__("localhost", timeout=timeout)
        self._path = path

    def connect(self) -> None:
        self.sock = connect(self._path, self.timeout)
