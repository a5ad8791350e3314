"""An HTTP request runs only if its body arrived whole, and a malformed body puts no error in the server's log."""

import asyncio
import logging
import socket
import threading

import pytest

from telha_queue import JobState
from telha_queue.server.http.auth import Authenticator
from tests.polling import wait_until
from tests.server.conftest import ACME, TIMEOUT_SECS, read_to_eof

ITEMS = "/v1/work-items"
CHUNKED = "Transfer-Encoding: chunked"
BAD_CHUNK = b"not a size\r\n"


def head(request, framing, host="localhost"):
    return f"{request} HTTP/1.1\r\nHost: {host}\r\nContent-Type: application/json\r\n{framing}\r\n\r\n".encode()


def wait_for_requests(server):
    wait_until(lambda: not server.listeners[-1]._server.server_state.tasks)


def logged_errors(caplog):
    return [record.getMessage() for record in caplog.records if record.levelno >= logging.ERROR]


@pytest.mark.parametrize("method", ["POST", "HEAD"])
def test_bad_chunk_before_the_response(serve, dial, caplog, method):
    connection = dial(server := serve())
    connection.sendall(head(f"{method} {ITEMS}", CHUNKED, "other.example") + BAD_CHUNK)
    assert read_to_eof(connection).startswith(b"HTTP/1.1 400 ")
    wait_for_requests(server)
    assert logged_errors(caplog) == []


@pytest.mark.parametrize(("host", "status"), [("other.example", b" 403 "), ("localhost", b" 413 ")])
def test_bad_chunk_after_the_response_has_begun(serve, dial, caplog, host, status):
    connection = dial(server := serve(max_message_bytes=1000))
    connection.sendall(head(f"POST {ITEMS}", CHUNKED, host) + b"800\r\n" + bytes(0x800) + b"\r\n")
    assert status in connection.recv(65536)
    connection.sendall(BAD_CHUNK)
    assert b"HTTP/1.1" not in read_to_eof(connection)
    wait_for_requests(server)
    assert logged_errors(caplog) == []


@pytest.mark.parametrize(("framing", "body"), [("Content-Length: 20", b""), (CHUNKED, b""), (CHUNKED, BAD_CHUNK)])
def test_incomplete_request_does_not_run(jobs, serve, dial, framing, body):
    job = jobs.enqueue(ACME, "x")
    connection = dial(server := serve())
    connection.sendall(head(f"POST {ITEMS}/{job.job_id}/cancel", framing) + body)
    connection.shutdown(socket.SHUT_WR)
    read_to_eof(connection)
    wait_for_requests(server)
    assert jobs.get(ACME, job.job_id).state == JobState.PENDING


def test_whole_request_runs_if_its_client_leaves_during_authentication(jobs, serve, dial, monkeypatch):
    has_left, authenticate = threading.Event(), Authenticator.session_async

    async def authenticate_late(*args):
        await asyncio.to_thread(has_left.wait, TIMEOUT_SECS)
        return await authenticate(*args)

    monkeypatch.setattr(Authenticator, "session_async", authenticate_late)
    body = b'{"scope": "acme", "kind": "mail"}'
    connection = dial(server := serve())
    connection.sendall(head(f"POST {ITEMS}", f"Content-Length: {len(body)}") + body)
    connection.shutdown(socket.SHUT_WR)
    assert read_to_eof(connection) == b""
    has_left.set()
    wait_for_requests(server)
    assert [job.kind for job in jobs.list()] == ["mail"]
