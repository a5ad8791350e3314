"""The HTTP listener rejects slow, oversized, cross-origin and malformed requests, and keeps serving others."""

from __future__ import annotations

import random
import socket
from contextlib import suppress

import httpx2
import pytest

from telha_queue import Queue
from telha_queue.server.access import Permission
from telha_queue.server.serve import Server
from telha_queue.server.tokens import Tokens
from tests.server.conftest import ACME, Dial, HttpClientFactory, Serve, read_to_eof

ITEMS = "/v1/work-items"


def check_health(connection: socket.socket) -> None:
    """Complete one /healthz request, leaving the connection open."""
    connection.sendall(b"GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n")
    response = b""
    while not response.endswith(b"ok\n"):
        chunk = connection.recv(65536)
        if not chunk:
            raise ConnectionError("closed")
        response += chunk


def wait_for_free_connection(server: Server, dial: Dial) -> socket.socket:
    """Reconnect until the server answers a request, and return that connection."""
    while True:
        with suppress(ConnectionError):
            connection = dial(server)
            check_health(connection)
            return connection


def send_slowly(connection: socket.socket, text: bytes) -> bytes:
    """Send one byte every 20 ms until the server responds or disconnects."""
    connection.settimeout(0.02)
    for byte in text * 1000:
        try:
            connection.send(bytes([byte]))
            return connection.recv(65536)
        except TimeoutError:
            continue
        except ConnectionError:
            return b""
    pytest.fail("the server did not time out the connection")


@pytest.mark.parametrize("head", [b"", b"GET / HT", b"GET / HTTP/1.1\r\nHost: localhost\r\nX: "], ids=len)
def test_incomplete_headers_time_out(serve: Serve, dial: Dial, head: bytes) -> None:
    connection = dial(serve(header_secs=0.1))
    connection.sendall(head)
    assert read_to_eof(connection) == b""


@pytest.mark.parametrize("start", [b"", b"PRI * HT", b"GET / HTTP/1.1\r\n\r\n"], ids=len)
def test_incomplete_grpc_preface_times_out(serve: Serve, dial: Dial, start: bytes) -> None:
    connection = dial(serve(grpc="127.0.0.1:0", http=None, header_secs=0.2))
    connection.sendall(start)
    assert b"HTTP/1" not in read_to_eof(connection)


def test_slow_headers_time_out(serve: Serve, dial: Dial) -> None:
    assert send_slowly(dial(serve(header_secs=0.2)), b"GET /healthz HTTP/1.1\r\n" + b"X: y\r\n") == b""


@pytest.mark.quick
def test_header_timeout_applies_to_second_request(serve: Serve, dial: Dial) -> None:
    connection = wait_for_free_connection(serve(header_secs=0.2), dial)  # under load, the first request can time out
    connection.sendall(b"GET /hea")
    assert read_to_eof(connection) == b""


def test_incomplete_body_times_out(jobs: Queue, serve: Serve, dial: Dial) -> None:
    connection = dial(serve(idle_secs=0.2))
    head = f"POST {ITEMS} HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 12\r\n\r\n"
    connection.sendall(head.encode() + b'{"kind"')
    assert b" 422 " in read_to_eof(connection).splitlines()[0]
    assert jobs.list() == []


def test_non_reading_client_disconnected(jobs: Queue, serve: Serve, dial: Dial) -> None:
    job = jobs.enqueue(ACME, "x", bytes(1024 * 1024))
    server = serve(idle_secs=0.3, max_connections=1)
    connection = dial(server)
    request = f"GET {ITEMS}/{job.job_id} HTTP/1.1\r\nHost: localhost\r\n\r\n".encode()
    connection.sendall(request * 40)  # 56 MB of responses
    wait_for_free_connection(server, dial)
    assert read_to_eof(connection).count(b"HTTP/1.1 200") < 40


def test_excess_connections_are_closed(serve: Serve, dial: Dial) -> None:
    server = serve(max_connections=3)
    first, *_ = connections = [dial(server) for _ in range(3)]
    for connection in connections:
        check_health(connection)
    assert read_to_eof(dial(server)) == b""
    for connection in connections:
        check_health(connection)
    first.close()
    wait_for_free_connection(server, dial)


def test_oversized_request_rejected(jobs: Queue, http_client: HttpClientFactory, serve: Serve) -> None:
    server = serve(max_message_bytes=1000)
    client = http_client(server=server, headers={"Content-Type": "application/json"})
    response = client.post(ITEMS, content=b"{" + b" " * 1000)
    assert (response.status_code, response.json()["error"]) == (413, "PayloadTooLarge")
    chunked = client.post(ITEMS, content=iter([b"{", b" " * 600, b" " * 600]))
    assert (chunked.status_code, chunked.json()["error"]) == (413, "PayloadTooLarge")
    with suppress(httpx2.ReadError, httpx2.WriteError):  # The server may close while the client is still sending.
        assert client.get("/healthz", headers={"X": "y" * 600_000}).status_code == 400
    assert client.get("/healthz").status_code == 200


def test_unauthenticated_body_limit(jobs: Queue, tokens: Tokens, http_client: HttpClientFactory) -> None:
    body = {"kind": "x", "payload": "y" * 20_000}
    authenticated = http_client(tokens.create("bob", [ACME], [Permission.ENQUEUE]))
    assert http_client("telha_0_0").post(ITEMS, json=body).status_code == 413
    assert http_client("telha_0_0").post(ITEMS, json={"kind": "x"}).status_code == 401
    assert authenticated.post(ITEMS, json=body).status_code == 201


@pytest.mark.parametrize("host", ["evil.example", "evil.example:80", "localhost.evil.example", "", "127.0.0.1.evil"])
def test_unknown_host_rejected(http_client: HttpClientFactory, host: str) -> None:
    response = http_client().get(ITEMS, headers={"Host": host})
    assert (response.status_code, response.json()["error"]) == (403, "PermissionDenied")
    assert http_client().get("/healthz", headers={"Host": host}).status_code == 200


@pytest.mark.parametrize("origin", ["https://evil.example", "null", "", "http://localhost:1", "http://127.0.0.1"])
def test_cross_origin_request_rejected(jobs: Queue, http_client: HttpClientFactory, origin: str) -> None:
    response = http_client().post(ITEMS, json={"kind": "x"}, headers={"Origin": origin})
    assert (response.status_code, response.json()["error"]) == (403, "PermissionDenied")
    assert jobs.list() == []


def test_default_port_of_the_origin_may_be_explicit(http_client: HttpClientFactory) -> None:
    client = http_client()
    for host, origin, status in (
        ("localhost:443", "https://localhost", 201),
        ("localhost", "https://localhost:443", 201),
        ("localhost:80", "http://localhost", 201),
        ("[::1]:443", "https://[::1]", 201),
        ("localhost:443", "http://localhost", 403),
        ("localhost:80", "https://localhost", 403),
        ("localhost:8443", "https://localhost", 403),
        ("localhost:443", "https://localhost:8443", 403),
    ):
        response = client.post(ITEMS, json={"kind": "x"}, headers={"Host": host, "Origin": origin})
        assert response.status_code == status, (host, origin)


def test_same_origin_and_configured_host_accepted(http_client: HttpClientFactory, serve: Serve, make_token) -> None:
    client = http_client(make_token("ann", permissions=["admin"]), server=serve(hosts=("queue.example",)))
    base_url = str(client.base_url).rstrip("/")
    assert client.post(ITEMS, json={"kind": "x"}, headers={"Origin": base_url}).status_code == 201
    proxy_headers = {"Host": "queue.example", "Origin": "https://queue.example"}
    assert client.post(ITEMS, json={"kind": "x"}, headers=proxy_headers).status_code == 201


def test_non_json_content_type_rejected(jobs: Queue, http_client: HttpClientFactory) -> None:
    for kind in ("text/plain", "application/x-www-form-urlencoded", "multipart/form-data; boundary=x"):
        assert http_client().post(ITEMS, content=b'{"kind": "x"}', headers={"Content-Type": kind}).status_code == 422
    assert jobs.list() == []


def test_corrupted_requests_change_nothing(
    jobs: Queue, serve: Serve, dial: Dial, http_client: HttpClientFactory
) -> None:
    jobs.enqueue(ACME, "x")
    before = [(job.key, job.value) for job in jobs.list()]
    server, rng = serve(), random.Random(26)
    valid = f"POST {ITEMS} HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\n".encode() + b'{"kind":1'
    for _ in range(60):
        frame = bytearray(valid)
        for _ in range(rng.randrange(1, 20)):
            frame[rng.randrange(len(frame))] = rng.randrange(256)
        connection = dial(server)
        connection.sendall(frame[: rng.randrange(1, len(frame))])
        connection.close()
    assert http_client(server=server).get("/readyz").status_code == 200
    assert [(job.key, job.value) for job in jobs.list()] == before
