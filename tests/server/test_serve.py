"""`telha serve` as a process: it starts in one command, ends in order, and is the only one."""

from __future__ import annotations

import json
import os
import signal
import socket
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

import httpx2
import pytest

from telha_queue import Queue, Scope, connect
from tests.torture.server_calls import by_http2

COMMAND = [sys.executable, "-m", "telha_queue.cli"]
Start = Callable[..., "subprocess.Popen[str]"]


@pytest.fixture
def start(quick_path: Path) -> Iterator[Start]:
    """start("--http", ...): serve a queue in a process of its own."""
    started: list[subprocess.Popen[str]] = []

    def run(*words: str) -> subprocess.Popen[str]:
        command = [*COMMAND, "serve", "--path", str(quick_path / "jobs"), "--create", *words]
        started.append(subprocess.Popen(command, stderr=subprocess.PIPE, text=True, env={**os.environ, "TZ": "UTC"}))
        return started[-1]

    yield run
    for process in started:
        process.kill()
        process.communicate()


def address_of(server: subprocess.Popen[str]) -> str:
    """Where it says that it serves."""
    assert server.stderr is not None
    for line in server.stderr:
        if line.startswith("serving ") and "telha.sock" not in line:
            return line.split()[-1]
    pytest.fail("it ended")


def test_it_serves_until_it_is_told_to_stop_and_leaves_its_jobs(start: Start, quick_path: Path) -> None:
    server = start("--http", "127.0.0.1:0")
    where = address_of(server)
    stored = httpx2.post(f"{where}/v1/work-items", json={"kind": "mail"}, trust_env=False)
    assert stored.status_code == 201
    server.send_signal(signal.SIGTERM)
    assert server.wait(20) == 0
    with Queue.open(quick_path / "jobs") as queue:
        assert [str(job.job_id) for job in queue.list(Scope.SYSTEM)] == [stored.json()["job_id"]]


def test_it_says_which_address_is_for_whom(start: Start, quick_path: Path) -> None:
    server = start("--http", "127.0.0.1:0")
    assert server.stderr is not None
    for_clients, for_browsers = (server.stderr.readline().rpartition(" at ") for _ in range(2))
    assert for_clients[0] == "serving telha_queue.connect and gRPC"
    assert for_clients[2] == f"unix:{quick_path}/jobs/telha.sock\n"
    assert for_browsers[0] == "serving HTTP and the dashboard"
    second = start("--path", str(quick_path / "other"), "--http", for_browsers[2].strip().removeprefix("http://"))
    assert second.communicate(timeout=20)[1].endswith(": Address already in use; give --http HOST:PORT or none\n")


def test_a_call_that_is_none_leaves_no_line_in_its_log(start: Start) -> None:
    server = start("--grpc", "127.0.0.1:0", "--http", "none")
    host, _, port = address_of(server).rpartition(":")
    with socket.create_connection((host, int(port)), 20) as connection:
        connection.sendall(by_http2("/", b"", "token").replace(b"trailers", b"nonsense"))
        connection.shutdown(socket.SHUT_WR)
        while connection.recv(65536):
            pass
    server.send_signal(signal.SIGTERM)
    assert server.communicate(timeout=20)[1] == ""


def test_a_second_server_is_told_who_has_the_queue(start: Start) -> None:
    first = start("--http", "127.0.0.1:0")
    address_of(first)
    second = start("--http", "127.0.0.1:0")
    _, told = second.communicate(timeout=20)
    assert second.returncode == 3
    assert f"process {first.pid} is already serving " in told
    assert "/jobs at unix:/" in told


def test_another_address_leaves_the_one_in_the_directory(start: Start, quick_path: Path) -> None:
    """By which commands find the server."""
    server = start("--grpc", "127.0.0.1:0", "--http", "none")
    with connect(address_of(server)) as queue:
        queue.enqueue(Scope.SYSTEM, "mail")
    counted = [*COMMAND, "stats", "--path", str(quick_path / "jobs"), "--json"]
    assert json.loads(subprocess.check_output(counted))["total"]["pending"] == 1
    only = start("--path", str(quick_path / "other"), "--grpc", "none", "--grpc", "127.0.0.1:0", "--http", "none")
    address_of(only)
    assert not (quick_path / "other" / "telha.sock").exists()


def test_a_killed_server_can_be_started_again_at_its_socket(start: Start, quick_path: Path) -> None:
    where = quick_path / "jobs" / "http.sock"
    for _ in range(2):
        server = start("--http", "unix:http.sock")
        assert address_of(server) == f"unix:{where}"
        transport = httpx2.HTTPTransport(uds=str(where))
        with httpx2.Client(transport=transport, base_url="http://localhost") as client:
            assert client.get("/readyz").text == "ready\n"
        server.kill()
        server.wait(20)


def test_an_address_that_others_reach_is_refused_in_one_line(start: Start) -> None:
    server = start("--http", "0.0.0.0:0")
    _, told = server.communicate(timeout=20)
    assert server.returncode == 2
    assert told.startswith("telha: 0.0.0.0:0 is exposed to the network: provide a TLS certificate")
    assert len(told.splitlines()) == 1
