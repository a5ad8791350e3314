"""The request size limit on every transport."""

from __future__ import annotations

import base64
from pathlib import Path

import pytest

from telha_queue import Queue, connect
from telha_queue.errors import PayloadTooLarge
from telha_queue.server import Server, ServerSettings
from tests.conftest import FAST_CONFIG
from tests.server.conftest import ACME, Dial, HttpClientFactory, Serve, read_to_eof

ADDRESSES = ("unix:telha.sock", "127.0.0.1:0")
LARGE = bytes(5 << 20)


def test_limit_follows_max_payload_bytes(tmpfs_path: Path, http_client: HttpClientFactory) -> None:
    path, config = tmpfs_path / "large", FAST_CONFIG._replace(max_payload_bytes=len(LARGE))
    settings = ServerSettings(grpc=ADDRESSES, http="127.0.0.1:0")
    with Queue.open(path, config) as queue, Server(queue, path, settings) as server:
        for listener in server.listeners[:2]:
            with connect(listener.address) as client:
                job = client.enqueue(ACME, "large", LARGE)
                [lease] = client.lease_many(ACME, 1, worker_id="w")
                client.complete(lease, result=LARGE)
            assert queue.find(job.job_id).result == LARGE
        body = {"scope": "acme", "kind": "large", "payload_base64": base64.b64encode(LARGE).decode()}
        assert http_client(server=server).post("/v1/work-items", json=body).status_code == 201


@pytest.mark.quick
@pytest.mark.parametrize("address", ADDRESSES)
def test_server_rejects_oversized_request(jobs: Queue, serve: Serve, address: str) -> None:
    with connect(serve(grpc=address, http=None, max_message_bytes=1000).listeners[0].address) as client:
        transport = client._engine.transport  # type: ignore[attr-defined]
        transport.greeting.max_message_bytes = len(LARGE)  # as announced by the previous server
        with pytest.raises(PayloadTooLarge) as raised:
            client.enqueue(ACME, "large", bytes(500_000))
        assert raised.value.limit_bytes == 1000
        client.enqueue(ACME, "small")
        assert transport.reconnect_count == 0
    assert [job.kind for job in jobs.list()] == ["small"]


def test_http_client_that_sends_before_reading_gets_413(serve: Serve, dial: Dial) -> None:
    sock = dial(serve(http="unix:http.sock"))
    head = (
        f"POST /v1/work-items HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: {len(LARGE)}\r\n\r\n"
    )
    sock.sendall(head.encode() + LARGE)
    assert read_to_eof(sock).startswith(b"HTTP/1.1 413")
