"""How an HTTP connection ends: after an incomplete or malformed request, and at shutdown."""

import asyncio
import gc
import logging
import socket
import ssl
import struct
import threading
import weakref
from base64 import b64encode
from concurrent.futures import ThreadPoolExecutor

import pytest

from telha_queue import JobState
from telha_queue.server.http.route import ApiRoute
from tests.polling import wait_until
from tests.server.conftest import ACME, TIMEOUT_SECS, read_to_eof

ITEMS = "/v1/work-items"
CHUNKED = "Transfer-Encoding: chunked"
BAD_CHUNK = b"not a size\r\n"
BAD_REQUEST = b"not a request\r\n\r\n"
HEALTH_CHECK = b"GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n"
FORBIDDEN_HOST = "other.example"
MAIL_JOB = b'{"scope": "acme", "kind": "mail"}'


@pytest.fixture
def dial_tls(dial, ca, monkeypatch):
    """Like `dial`, with TLS. The client never confirms a close, and asyncio's wait for that outlasts the test."""
    monkeypatch.setattr(asyncio.constants, "SSL_SHUTDOWN_TIMEOUT", 3600)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    ca.configure_trust(context)
    return lambda server: context.wrap_socket(dial(server), server_hostname="localhost")


@pytest.fixture(params=["this system", "without acknowledgements"])
def any_system(request, monkeypatch):
    """Repeat a test as on a system that does not report what the peer has acknowledged."""
    if request.param != "this system":
        monkeypatch.setattr("telha_queue.server.http.listener.unacknowledged_bytes", lambda sock: None)


@pytest.fixture
def may_authenticate(monkeypatch):
    """An event for which the authentication of each request waits."""
    event, handle = threading.Event(), ApiRoute.handle

    async def handle_late(*args):
        await asyncio.to_thread(event.wait, TIMEOUT_SECS)
        return await handle(*args)

    monkeypatch.setattr(ApiRoute, "handle", handle_late)
    return event


def head(request, framing, host="localhost"):
    return f"{request} HTTP/1.1\r\nHost: {host}\r\nContent-Type: application/json\r\n{framing}\r\n\r\n".encode()


def uvicorn_state(server):
    return server.listeners[-1]._server.server_state


def wait_for_requests(server):
    wait_until(lambda: not uvicorn_state(server).tasks)


def logged_errors(caplog):
    return [record.getMessage() for record in caplog.records if record.levelno >= logging.ERROR]


@pytest.mark.parametrize("method", ["POST", "HEAD"])
def test_bad_chunk_before_the_response(serve, dial, caplog, method):
    connection = dial(server := serve())
    connection.sendall(head(f"{method} {ITEMS}", CHUNKED, FORBIDDEN_HOST) + BAD_CHUNK)
    assert read_to_eof(connection).startswith(b"HTTP/1.1 400 ")
    wait_for_requests(server)
    assert logged_errors(caplog) == []


@pytest.mark.parametrize(("host", "status"), [(FORBIDDEN_HOST, b" 403 "), ("localhost", b" 413 ")])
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


@pytest.mark.quick
def test_whole_request_runs_if_its_client_leaves_during_authentication(jobs, serve, dial, may_authenticate):
    connection = dial(server := serve())
    connection.sendall(head(f"POST {ITEMS}", f"Content-Length: {len(MAIL_JOB)}") + MAIL_JOB)
    connection.shutdown(socket.SHUT_WR)
    assert read_to_eof(connection) == b""
    may_authenticate.set()
    wait_for_requests(server)
    assert [job.kind for job in jobs.list()] == ["mail"]


def test_line_end_after_the_last_request_is_ignored(jobs, serve, dial, may_authenticate):
    connection = dial(server := serve())
    connection.sendall(head(f"POST {ITEMS}", f"Content-Length: {len(MAIL_JOB)}\r\nConnection: close") + MAIL_JOB)
    wait_until(lambda: uvicorn_state(server).tasks)
    connection.sendall(b"\r\n")
    may_authenticate.set()
    assert read_to_eof(connection).startswith(b"HTTP/1.1 201 ")
    assert [job.kind for job in jobs.list()] == ["mail"]


@pytest.mark.parametrize("uses_tls", [False, True])
@pytest.mark.parametrize("data", [BAD_REQUEST, HEALTH_CHECK])
def test_connection_is_freed_after_a_reset(serve, dial, dial_tls, certificate, uses_tls, data):
    server = serve(header_secs=3600, idle_secs=3600, tls_cert=certificate if uses_tls else None)
    with (dial_tls if uses_tls else dial)(server) as connection:
        connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))  # Closing sends a reset.
        wait_until(lambda: uvicorn_state(server).connections)
        protocols = weakref.WeakSet(uvicorn_state(server).connections)
        connection.sendall(data)
        assert connection.recv(65536).startswith(b"HTTP/1.1 ")
        wait_for_requests(server)

    def is_freed():
        gc.collect()
        return not protocols

    wait_until(is_freed)


@pytest.mark.quick
def test_shutdown_while_a_tls_client_stays_after_a_bad_chunk(serve, dial_tls, certificate, caplog):
    with dial_tls(server := serve(tls_cert=certificate)) as connection:
        connection.sendall(head(f"POST {ITEMS}", CHUNKED, FORBIDDEN_HOST))
        assert b" 403 " in connection.recv(65536)
        connection.sendall(BAD_CHUNK)
        read_to_eof(connection)
        server.listeners[-1].close(TIMEOUT_SECS)
        assert not uvicorn_state(server).connections
    assert logged_errors(caplog) == []


@pytest.mark.parametrize("data", [BAD_REQUEST, head(f"POST {ITEMS}", CHUNKED) + BAD_CHUNK])
@pytest.mark.usefixtures("any_system")
def test_400_disconnects_a_tls_client(serve, dial_tls, certificate, data):
    with dial_tls(server := serve(tls_cert=certificate, header_secs=2)) as connection:
        connection.sendall(data)
        assert read_to_eof(connection).startswith(b"HTTP/1.1 400 ")
        wait_until(lambda: not uvicorn_state(server).connections)


@pytest.mark.usefixtures("any_system")
def test_shutdown_disconnects_an_idle_tls_client(serve, dial_tls, certificate, caplog):
    with dial_tls(server := serve(tls_cert=certificate)) as connection:
        connection.sendall(HEALTH_CHECK)
        assert b" 200 " in connection.recv(65536)
        server.listeners[-1].close(TIMEOUT_SECS)
        assert not uvicorn_state(server).connections
    assert logged_errors(caplog) == []


@pytest.mark.usefixtures("any_system")
def test_shutdown_answers_a_tls_request_in_flight(serve, dial_tls, certificate, may_authenticate, caplog):
    with dial_tls(server := serve(tls_cert=certificate)) as connection, ThreadPoolExecutor() as pool:
        connection.sendall(head(f"POST {ITEMS}", f"Content-Length: {len(MAIL_JOB)}") + MAIL_JOB)
        wait_until(lambda: uvicorn_state(server).tasks)
        (protocol,) = uvicorn_state(server).connections
        closed = pool.submit(server.listeners[-1].close, TIMEOUT_SECS)
        wait_until(lambda: not protocol.cycle.keep_alive)
        may_authenticate.set()
        assert read_to_eof(connection).startswith(b"HTTP/1.1 503 ")  # A stopping server authenticates nobody.
        closed.result()
    assert logged_errors(caplog) == []


@pytest.mark.linux
def test_shutdown_sends_a_slow_tls_client_its_whole_response(jobs, serve, dial_tls, certificate, caplog):
    payload = bytes(900_000)  # more than the client's socket can buffer
    job = jobs.enqueue(ACME, "large", payload)
    with dial_tls(server := serve(tls_cert=certificate)) as connection, ThreadPoolExecutor() as pool:
        connection.sendall(head(f"GET {ITEMS}/{job.job_id}", "Content-Length: 0"))
        wait_until(lambda: uvicorn_state(server).total_requests)
        (protocol,) = uvicorn_state(server).connections
        closed = pool.submit(server.listeners[-1].close, TIMEOUT_SECS)
        wait_until(protocol.transport.is_closing)
        connection.sendall(HEALTH_CHECK)  # A closed socket would answer with a reset.
        assert b64encode(payload) in read_to_eof(connection)
        closed.result()
    assert logged_errors(caplog) == []


@pytest.mark.parametrize(("length", "status"), [(100, b"503"), (2000, b"413")])
def test_upload_that_outlasts_the_grace_period(serve, dial, caplog, length, status):
    connection = dial(server := serve(max_message_bytes=1000))
    connection.sendall(head(f"POST {ITEMS}", f"Content-Length: {length}\r\nExpect: 100-continue"))
    connection.recv(1, socket.MSG_PEEK)  # The server has authenticated the request.
    server.listeners[-1].close(0.1)
    assert b"HTTP/1.1 " + status in read_to_eof(connection)
    assert not any(record.exc_info for record in caplog.records)
