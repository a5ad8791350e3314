"""The gRPC door against those who take its connections, and say nothing."""

from __future__ import annotations

import socket
from contextlib import closing

import grpc
import pytest

from telha_queue import connect
from telha_queue.wire.messages import CALLS
from tests.server.conftest import ACME, Dial, Serve, answer
from tests.torture.server_calls import by_http2

GREETING = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + bytes([0, 0, 0, 4, 0, 0, 0, 0, 0]) + bytes([0, 0, 0, 4, 1, 0, 0, 0, 0])
"""What a client says first, with settings of which there are none, and that it has read those of the server."""


def is_let_in(connection: socket.socket) -> bool:
    """Whether the server tells its settings."""
    try:
        return connection.recv(1000) != b""
    except ConnectionError:
        return False


@pytest.mark.parametrize("address", ["127.0.0.1:0", "unix:telha.sock"])
def test_connections_beyond_the_bound_are_closed_and_the_others_served(serve: Serve, dial: Dial, address: str) -> None:
    server = serve(grpc=address, http=None, max_connections=3)
    with connect(server.doors[0].address) as queue:
        first, second = (dial(server) for _ in range(2))
        assert is_let_in(first)
        assert is_let_in(second)
        assert answer(dial(server)) == b""
        queue.enqueue(ACME, "mail")
        first.close()
        while not is_let_in(dial(server)):
            pass
        assert queue.counts(ACME)[0] == 1


def test_what_cannot_be_read_is_refused_and_leaves_no_line_in_the_log(
    serve: Serve, dial: Dial, caplog: pytest.LogCaptureFixture
) -> None:
    server, path = serve(grpc="127.0.0.1:0", http=None), CALLS["Get"].path
    with grpc.insecure_channel(server.doors[0].address) as channel, pytest.raises(grpc.RpcError) as refused:
        channel.unary_unary(path)(b"\xff")
    assert refused.value.code() is grpc.StatusCode.INVALID_ARGUMENT
    connection = dial(server)
    connection.sendall(by_http2(path, b"", "token").replace(b"trailers", b"\x83railers"))
    connection.shutdown(socket.SHUT_WR)
    answer(connection)
    assert caplog.records == []


def test_a_client_that_does_not_answer_any_more_is_left(serve: Serve, dial: Dial) -> None:
    with closing(dial(serve(grpc="127.0.0.1:0", http=None, idle_secs=0.2))) as connection:
        connection.sendall(GREETING)
        assert b"ping_timeout" in answer(connection)
