"""The health endpoint beyond loopback, and its bounds on clients."""

from __future__ import annotations

import socket
from contextlib import ExitStack, closing, suppress
from http.client import HTTPConnection

import pytest

from telha_queue import Scope
from telha_queue.errors import ConfigError, StorageError
from telha_queue.testing import memory_queue
from telha_queue.worker import Job, task
from telha_queue.worker.monitoring import health
from telha_queue.worker.monitoring.status_client import WorkerUnreachable, fetch_status
from tests.polling import TIMEOUT_SECS

pytestmark = pytest.mark.quick


@task("fail")
def fail(job: Job) -> None:
    raise ValueError("secret-error")


@pytest.fixture
def queue():
    with memory_queue() as queue:
        yield queue


@pytest.fixture
def worker(start_worker):
    return start_worker(fail, health="0.0.0.0:0", health_public=True, worker_id="secret-host")


def address_of(worker) -> tuple[str, int]:
    """Only a wildcard listener answers at this loopback address."""
    return "127.0.0.2", int(worker._health.address.rpartition(":")[2])


def get(worker, path: str) -> tuple[int, str]:
    with closing(HTTPConnection(*address_of(worker), timeout=TIMEOUT_SECS)) as connection:
        connection.request("GET", path)
        response = connection.getresponse()
        return response.status, f"{response.headers}{response.read().decode()}"


def is_dropped(connection: socket.socket) -> bool:
    with suppress(ConnectionResetError):
        return connection.recv(1) == b""
    return True


@pytest.mark.linux(tool="127.0.0.2")
def test_public_endpoint_has_no_job_data(queue, worker):
    job = queue.enqueue(Scope.named("secret-tenant"), "fail", b'"secret-payload"')
    assert worker.wait_idle(TIMEOUT_SECS)
    worker.store_error = StorageError("/secret-path")
    replies = [get(worker, path) for path in ("/healthz", "/readyz", "/metrics", "/status", "/status?a", "//status")]
    assert [status for status, _ in replies] == [200, 503, 200, 404, 404, 404]
    text = "".join(text for _, text in replies)
    assert 'telha_worker_jobs_total{ending="failed",kind="fail"} 1.0' in text
    assert [word for word in ("secret", str(job.job_id), "Python") if word in text] == []
    with pytest.raises(WorkerUnreachable, match="--health-public does not serve it"):
        fetch_status("{}:{}".format(*address_of(worker)))


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"health": "0.0.0.0:0"}, "pass --health-public"),
        ({"health": "[::]:0"}, "pass --health-public"),
        ({"health": "worker.invalid:0"}, "pass --health-public"),
        ({"health": "0.0.0.0:0", "health_public": "false"}, "must be True or False"),
        ({"health": ":0", "health_public": True}, "must be HOST:PORT"),
        ({"health_public": True}, "requires an address"),
    ],
)
def test_exposure_is_explicit(start_worker, settings, message):
    with pytest.raises(ConfigError, match=message):
        start_worker(fail, **settings)


@pytest.mark.linux(tool="127.0.0.2")
def test_idle_clients_cannot_block_a_probe(worker, monkeypatch):
    monkeypatch.setattr(health, "MAX_CONNECTIONS", 3)
    monkeypatch.setattr(health, "CONNECTION_SECS", 3600)
    monkeypatch.setattr(health, "_EVICTION_SECS", TIMEOUT_SECS)
    with ExitStack() as stack:
        idle = [stack.enter_context(socket.create_connection(address_of(worker), TIMEOUT_SECS)) for _ in range(5)]
        assert get(worker, "/healthz")[0] == 200
        assert all(map(is_dropped, idle[:3]))
        idle[3].sendall(b"GET /healthz HTTP/1.0\r\n\r\n")
        assert idle[3].recv(12) == b"HTTP/1.0 200"


@pytest.mark.parametrize(
    ("secs", "data"),
    [(0.05, b"GET /healthz HTTP/1.0\r\n"), (3600, b"GET / HTTP/1.0\r\nA: " + b"a" * 17_000 + b"\r\n\r\n")],
    ids=["slow", "large"],
)
@pytest.mark.linux(tool="127.0.0.2")
def test_slow_or_large_request_is_dropped(worker, monkeypatch, capsys, secs, data):
    monkeypatch.setattr(health, "CONNECTION_SECS", secs)
    with socket.create_connection(address_of(worker), TIMEOUT_SECS) as connection:
        connection.sendall(data)
        assert is_dropped(connection)
    assert "Traceback" not in capsys.readouterr().err
