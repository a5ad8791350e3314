"""A client process that runs workloads on request: python -m bench.workflows.driver APPLICATION.

The benchmark controls it with lines of JSON on a Unix socket, so that several clients start a workload together.
"""

from __future__ import annotations

import json
import socket
import sys
import traceback
from importlib import import_module
from typing import Any

from bench.peers.protocol import PeerFailed, expect
from bench.workflows import workloads

SOCKET_NAME = "drivers.sock"


class Channel:
    """One end of the connection between the benchmark and a driver."""

    def __init__(self, connection: socket.socket, timeout_secs: float | None = None) -> None:
        connection.settimeout(timeout_secs)
        self._connection = connection
        self._lines = connection.makefile()

    def send(self, message: object) -> None:
        self._connection.sendall(f"{json.dumps(message)}\n".encode())

    def receive(self) -> Any:
        """Return the next message. Raises PeerFailed if the other end has failed."""
        line = self._lines.readline()
        expect(bool(line), "the other process has exited")
        message = json.loads(line)
        if isinstance(message, dict):
            raise PeerFailed(message["error"])
        return message

    def close(self) -> None:
        self._lines.close()
        self._connection.close()


def main(application: str) -> None:
    connection = socket.socket(socket.AF_UNIX)
    connection.connect(SOCKET_NAME)
    channel = Channel(connection)
    try:
        client = import_module(application).connect()
        channel.send("ready")
        while True:
            name, size = channel.receive()
            channel.send(workloads.BY_NAME[name](client, workloads.Size(*size)))
    except Exception:  # noqa: BLE001  a peer's threads could keep the process from exiting
        channel.send({"error": traceback.format_exc()})


if __name__ == "__main__":
    main(sys.argv[1])
