"""The HTTP door against those who mean it no good: every one is turned away, and everybody else is served."""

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
from tests.server.conftest import ACME, Call, Dial, Serve, answer

ITEMS = "/v1/work-items"


def ask(connection: socket.socket) -> None:
    """A request and its answer, after which the connection is kept."""
    connection.sendall(b"GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n")
    told = b""
    while not told.endswith(b"ok\n"):
        part = connection.recv(65536)
        if not part:
            raise ConnectionError("closed")
        told += part


def until_there_is_room(server: Server, dial: Dial) -> None:
    """Knock until one more connection is served."""
    while True:
        with suppress(ConnectionError):
            ask(dial(server))
            return


def drip(connection: socket.socket, text: bytes) -> bytes:
    """Send a byte now and then, until the other side has had enough."""
    connection.settimeout(0.02)
    for byte in text * 1000:
        try:
            connection.send(bytes([byte]))
            return connection.recv(65536)
        except TimeoutError:
            continue
        except ConnectionError:
            return b""
    pytest.fail("it had all the patience in the world")


@pytest.mark.parametrize("head", [b"", b"GET / HT", b"GET / HTTP/1.1\r\nHost: localhost\r\nX: "], ids=len)
def test_a_head_that_does_not_come_ends_the_connection(serve: Serve, dial: Dial, head: bytes) -> None:
    connection = dial(serve(header_secs=0.1))
    connection.sendall(head)
    assert answer(connection) == b""


@pytest.mark.parametrize("start", [b"", b"PRI * HT", b"GET / HTTP/1.1\r\n\r\n"], ids=len)
def test_a_client_that_does_not_greet_ends_the_connection(serve: Serve, dial: Dial, start: bytes) -> None:
    connection = dial(serve(grpc="127.0.0.1:0", http=None, header_secs=0.2))
    connection.sendall(start)
    assert b"HTTP/1" not in answer(connection)


def test_a_head_that_drips_ends_the_connection(serve: Serve, dial: Dial) -> None:
    assert drip(dial(serve(header_secs=0.2)), b"GET /healthz HTTP/1.1\r\n" + b"X: y\r\n") == b""


def test_the_head_of_a_second_request_has_no_more_time_than_the_first(serve: Serve, dial: Dial) -> None:
    connection = dial(serve(header_secs=0.2))
    ask(connection)
    connection.sendall(b"GET /hea")
    assert answer(connection) == b""


def test_a_body_that_does_not_come_is_given_up(jobs: Queue, serve: Serve, dial: Dial) -> None:
    connection = dial(serve(idle_secs=0.2))
    head = f"POST {ITEMS} HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 12\r\n\r\n"
    connection.sendall(head.encode() + b'{"kind"')
    assert b" 422 " in answer(connection).splitlines()[0]
    assert jobs.list() == []


def test_who_does_not_read_the_answers_is_left(jobs: Queue, serve: Serve, dial: Dial) -> None:
    job = jobs.enqueue(ACME, "x", bytes(1024 * 1024))
    server = serve(idle_secs=0.3, max_connections=1)
    connection = dial(server)
    request = f"GET {ITEMS}/{job.job_id} HTTP/1.1\r\nHost: localhost\r\n\r\n".encode()
    connection.sendall(request * 40)  # 56 MB of answers
    until_there_is_room(server, dial)
    assert answer(connection).count(b"HTTP/1.1 200") < 40


def test_connections_beyond_the_bound_are_closed_and_the_others_served(serve: Serve, dial: Dial) -> None:
    server = serve(max_connections=3)
    first, *_ = kept = [dial(server) for _ in range(3)]
    for connection in kept:
        ask(connection)
    assert answer(dial(server)) == b""
    for connection in kept:
        ask(connection)
    first.close()
    until_there_is_room(server, dial)


def test_a_request_that_is_too_long_is_refused_before_it_is_read(jobs: Queue, call: Call, serve: Serve) -> None:
    server = serve(max_message_bytes=1000)
    client = call(server=server, headers={"Content-Type": "application/json"})
    told = client.post(ITEMS, content=b"{" + b" " * 1000)
    assert (told.status_code, told.json()["error"]) == (413, "PayloadTooLarge")
    chunked = client.post(ITEMS, content=iter([b"{", b" " * 600, b" " * 600]))
    assert (chunked.status_code, chunked.json()["error"]) == (413, "PayloadTooLarge")
    with suppress(httpx2.ReadError, httpx2.WriteError):  # it hangs up on who is still talking, who may miss the answer
        assert client.get("/healthz", headers={"X": "y" * 600_000}).status_code == 400
    assert client.get("/healthz").status_code == 200


def test_a_stranger_is_not_listened_to_for_long(jobs: Queue, tokens: Tokens, call: Call) -> None:
    given = {"kind": "x", "payload": "y" * 20_000}
    known = call(tokens.create("bob", [ACME], [Permission.ENQUEUE]))
    assert call("telha_0_0").post(ITEMS, json=given).status_code == 413
    assert call("telha_0_0").post(ITEMS, json={"kind": "x"}).status_code == 401
    assert known.post(ITEMS, json=given).status_code == 201


@pytest.mark.parametrize("host", ["evil.example", "evil.example:80", "localhost.evil.example", "", "127.0.0.1.evil"])
def test_a_name_that_is_not_the_servers_is_refused(call: Call, host: str) -> None:
    told = call().get(ITEMS, headers={"Host": host})
    assert (told.status_code, told.json()["error"]) == (403, "PermissionDenied")
    assert call().get("/healthz", headers={"Host": host}).status_code == 200


@pytest.mark.parametrize("origin", ["https://evil.example", "null", "", "http://localhost:1", "http://127.0.0.1"])
def test_a_page_of_another_site_is_refused(jobs: Queue, call: Call, origin: str) -> None:
    told = call().post(ITEMS, json={"kind": "x"}, headers={"Origin": origin})
    assert (told.status_code, told.json()["error"]) == (403, "PermissionDenied")
    assert jobs.list() == []


def test_a_page_of_its_own_and_a_name_that_was_given_are_let_in(call: Call, serve: Serve) -> None:
    client = call(server=serve(hosts=("queue.example",)))
    where = str(client.base_url).rstrip("/")
    assert client.post(ITEMS, json={"kind": "x"}, headers={"Origin": where}).status_code == 201
    named = {"Host": "queue.example", "Origin": "https://queue.example"}
    assert client.post(ITEMS, json={"kind": "x"}, headers=named).status_code == 201


def test_a_form_of_another_kind_than_json_changes_nothing(jobs: Queue, call: Call) -> None:
    for kind in ("text/plain", "application/x-www-form-urlencoded", "multipart/form-data; boundary=x"):
        assert call().post(ITEMS, content=b'{"kind": "x"}', headers={"Content-Type": kind}).status_code == 422
    assert jobs.list() == []


def test_noise_harms_nobody(jobs: Queue, serve: Serve, dial: Dial, call: Call) -> None:
    jobs.enqueue(ACME, "x")
    before = [(job.key, job.value) for job in jobs.list()]
    server, dice = serve(), random.Random(26)
    good = f"POST {ITEMS} HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\n".encode() + b'{"kind":1'
    for _ in range(60):
        frame = bytearray(good)
        for _ in range(dice.randrange(1, 20)):
            frame[dice.randrange(len(frame))] = dice.randrange(256)
        connection = dial(server)
        connection.sendall(frame[: dice.randrange(1, len(frame))])
        connection.close()
    assert call(server=server).get("/readyz").status_code == 200
    assert [(job.key, job.value) for job in jobs.list()] == before
