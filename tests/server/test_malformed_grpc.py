"""The gRPC listener with excess connections, malformed requests and unresponsive clients."""

from __future__ import annotations

import socket
from contextlib import closing

import grpc
import pytest

from telha_queue import connect
from telha_queue.wire.messages import CALLS
from tests.server.conftest import ACME, Dial, Serve, read_to_eof
from tests.torture.server.grpc_requests import raw_grpc_request

pytestmark = pytest.mark.quick

HANDSHAKE = (
    b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + bytes([0, 0, 0, 4, 0, 0, 0, 0, 0]) + bytes([0, 0, 0, 4, 1, 0, 0, 0, 0])
)
"""The HTTP/2 client preface, an empty SETTINGS frame and a SETTINGS acknowledgement."""


def is_accepted(connection: socket.socket) -> bool:
    """Return whether the server sends its SETTINGS frame instead of closing the connection."""
    try:
        return connection.recv(1000) != b""
    except ConnectionError:
        return False


@pytest.mark.parametrize("address", ["127.0.0.1:0", "unix:telha.sock"])
def test_excess_connections_are_closed(serve: Serve, dial: Dial, address: str) -> None:
    server = serve(grpc=address, http=None, max_connections=3)
    with connect(server.listeners[0].address) as queue:
        first, second = (dial(server) for _ in range(2))
        assert is_accepted(first)
        assert is_accepted(second)
        assert read_to_eof(dial(server)) == b""
        queue.enqueue(ACME, "mail")
        first.close()
        while not is_accepted(dial(server)):
            pass
        assert queue.counts(ACME)[0] == 1


def test_malformed_request_rejected_without_logging(serve: Serve, dial: Dial, caplog: pytest.LogCaptureFixture) -> None:
    server, path = serve(grpc="127.0.0.1:0", http=None), CALLS["Get"].path
    with grpc.insecure_channel(server.listeners[0].address) as channel, pytest.raises(grpc.RpcError) as caught:
        channel.unary_unary(path)(b"\xff")
    assert caught.value.code() is grpc.StatusCode.INVALID_ARGUMENT
    connection = dial(server)
    connection.sendall(raw_grpc_request(path, b"", "token").replace(b"trailers", b"\x83railers"))
    connection.shutdown(socket.SHUT_WR)
    read_to_eof(connection)
    assert caplog.records == []


def test_unresponsive_client_disconnected(serve: Serve, dial: Dial) -> None:
    with closing(dial(serve(grpc="127.0.0.1:0", http=None, idle_secs=0.2))) as connection:
        connection.sendall(HANDSHAKE)
        assert b"ping_timeout" in read_to_eof(connection)
