"""The addresses on which the health endpoint can listen."""

from __future__ import annotations

import socket
import stat
from contextlib import closing
from http.client import HTTPConnection

import pytest

from telha_queue.errors import ConfigError
from telha_queue.worker import Job, task
from telha_queue.worker.monitoring.status_client import fetch_status

pytestmark = pytest.mark.quick


@task("noop")
def noop(job: Job) -> None: ...


def test_ipv6_loopback(start_worker):
    try:
        socket.create_server(("::1", 0), family=socket.AF_INET6).close()
    except OSError:
        pytest.skip("no IPv6 loopback")
    worker = start_worker(noop, health="[::1]:0")
    assert worker._health.address.startswith("[::1]:")
    assert fetch_status(worker._health.address, 20)["worker"] == worker.worker_id


def test_long_socket_path(start_worker, tmp_path, monkeypatch):
    monkeypatch.delattr("os.umask")
    path = tmp_path / ("d" * 150) / "health.sock"
    path.parent.mkdir()
    worker = start_worker(noop, health=f"unix:{path}")
    assert stat.S_IMODE(path.stat().st_mode) == 0o600
    assert fetch_status(f"unix:{path}", 20)["worker"] == worker.worker_id
    worker.stop()
    assert not path.exists()


@pytest.mark.parametrize("name", ["missing/health.sock", "n" * 150], ids=["missing", "long"])
def test_unusable_path_leaks_no_keeper(queue, start_worker, tmp_path, name):
    with pytest.raises(ConfigError, match="cannot listen on unix:"):
        start_worker(noop, health=f"unix:{tmp_path / name}")
    assert not queue._keepers


def test_methods_and_query_strings(start_worker):
    address, replies = start_worker(noop, health="127.0.0.1:0")._health.address, []
    for method, path in (("GET", "/healthz?probe=1"), ("HEAD", "/readyz"), ("HEAD", "/other"), ("POST", "/healthz")):
        with closing(HTTPConnection(address, timeout=20)) as connection:
            connection.request(method, path)
            response = connection.getresponse()
            replies.append((response.status, response.length, response.fp.read()))
    assert replies == [(200, 3, b"ok\n"), (200, 0, b""), (404, 0, b""), (405, 19, b"method not allowed\n")]
