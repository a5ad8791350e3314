"""A proxy between two Unix sockets that delays the server's replies. Unlike netem, it needs no privileges."""

from __future__ import annotations

import socket
import sys
import threading
from contextlib import suppress

from bench.load import pause

DELAY_SECS = 0.001
_BUFFER_BYTES = 1 << 20


def serve(address: str, target: str) -> None:
    with socket.create_server(address, family=socket.AF_UNIX) as listener:
        while True:
            client, _ = listener.accept()
            server = socket.socket(socket.AF_UNIX)
            server.connect(target)
            for direction in ((client, server, 0), (server, client, DELAY_SECS)):
                threading.Thread(target=_forward, args=direction, daemon=True).start()


def _forward(source: socket.socket, sink: socket.socket, delay_secs: float) -> None:
    buffer = memoryview(bytearray(_BUFFER_BYTES))
    with suppress(OSError):
        while size := source.recv_into(buffer):
            if delay_secs:
                pause(delay_secs)
            sink.sendall(buffer[:size])
    with suppress(OSError):
        sink.shutdown(socket.SHUT_RDWR)


if __name__ == "__main__":
    serve(*sys.argv[1:])
