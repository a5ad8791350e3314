"""`telha serve` as a subprocess: startup, shutdown and exclusive ownership of the queue."""

from __future__ import annotations

import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import httpx2
import pytest

from telha_queue import Queue, Scope, connect
from telha_queue.errors import InvalidPath, ServerUnreachable
from telha_queue.server.serve import Server
from telha_queue.server.settings import ServerSettings
from tests.polling import wait_until
from tests.torture.server.grpc_requests import raw_grpc_request

COMMAND = [sys.executable, "-m", "telha_queue.cli"]
Start = Callable[..., "subprocess.Popen[str]"]


@pytest.fixture
def start(tmpfs_path: Path) -> Iterator[Start]:
    """Start `telha serve` with extra arguments: `start("--http", ...)`."""
    processes: list[subprocess.Popen[str]] = []

    def run(*args: str, folder: str = "jobs") -> subprocess.Popen[str]:
        command = [*COMMAND, "serve", "--path", str(tmpfs_path / folder), "--create", *args]
        processes.append(subprocess.Popen(command, stderr=subprocess.PIPE, text=True, env={**os.environ, "TZ": "UTC"}))
        return processes[-1]

    yield run
    for process in processes:
        process.kill()
        process.communicate()


def address_of(server: subprocess.Popen[str]) -> str:
    """Return the first address the server prints, other than its default socket."""
    assert server.stderr is not None
    for line in server.stderr:
        if line.startswith("serving ") and "telha.sock" not in line:
            return line.split()[-1]
    pytest.fail("the server exited without printing an address")


def test_sigterm_exits_cleanly_and_keeps_jobs(start: Start, tmpfs_path: Path) -> None:
    server = start("--http", "127.0.0.1:0")
    address = address_of(server)
    response = httpx2.post(f"{address}/v1/work-items", json={"kind": "mail"}, trust_env=False)
    assert response.status_code == 201
    server.send_signal(signal.SIGTERM)
    assert server.wait(20) == 0
    with Queue.open(tmpfs_path / "jobs") as queue:
        assert [str(job.job_id) for job in queue.list(Scope.SYSTEM)] == [response.json()["job_id"]]


def test_server_exits_when_its_directory_is_deleted(start: Start, tmpfs_path: Path) -> None:
    server = start("--http", "127.0.0.1:0")
    address_of(server)
    shutil.rmtree(tmpfs_path / "jobs", ignore_errors=True)  # the server may remove its sockets first
    _, stderr = server.communicate(timeout=20)
    assert server.returncode == 4
    assert stderr.endswith(f"telha: {tmpfs_path}/jobs: the queue was deleted while it was open; open it again\n")
    assert not (tmpfs_path / "jobs").exists()


@pytest.mark.quick
@pytest.mark.parametrize("name", ["CURRENT", "telha.lock"])
def test_embedded_server_follows_a_rename_but_stops_after_a_deletion(tmpfs_path: Path, name: str) -> None:
    path, moved = tmpfs_path / "jobs", tmpfs_path / "moved"
    settings = ServerSettings(grpc="127.0.0.1:0", http=None)
    with Queue.open(path) as queue, Server(queue, path, settings) as server:
        path.rename(moved)
        with connect(server.listeners[0].address) as client:
            client.enqueue(Scope.SYSTEM, "mail")
        (moved / name).unlink()
        wait_until(lambda: not (moved / "shared.sock").exists())  # without a call to `wait`
        with pytest.raises(ServerUnreachable):
            connect(server.listeners[0].address, patience_secs=0.1)
        with pytest.raises(InvalidPath, match="was deleted"):
            server.wait()


def test_wait_handles_signals_of_other_threads_after_a_delay(tmpfs_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def send_signals() -> None:
        try:
            for _ in range(200):
                for thread in (threading.main_thread(), threading.current_thread()):
                    handled.clear()
                    signal.pthread_kill(thread.ident, signal.SIGUSR1)
                    wait_until(lambda: handled, poll_secs=0.0001)
        finally:
            server.stop()

    monkeypatch.setattr("telha_queue.server.serve._STOP_POLL_SECS", 20e-6)  # a signal handler outlasts this
    handled: list[int] = []
    previous = signal.signal(signal.SIGUSR1, lambda number, _: handled.append(number))
    try:
        with Queue.open(tmpfs_path / "jobs") as queue, ThreadPoolExecutor() as pool:
            server = Server(queue, tmpfs_path / "jobs", ServerSettings(http=None))
            sending = pool.submit(send_signals)
            server.wait()
            sending.result()
    finally:
        signal.signal(signal.SIGUSR1, previous)


def test_startup_prints_listener_addresses(start: Start, tmpfs_path: Path) -> None:
    server = start("--http", "127.0.0.1:0")
    assert server.stderr is not None
    grpc_line, http_line = (server.stderr.readline().rpartition(" at ") for _ in range(2))
    assert grpc_line[0] == "serving telha_queue.connect and gRPC"
    assert grpc_line[2] == f"unix:{tmpfs_path}/jobs/telha.sock\n"
    assert http_line[0] == "serving HTTP and the dashboard"
    second = start("--http", http_line[2].strip().removeprefix("http://"), folder="other")
    _, stderr = second.communicate(timeout=20)
    assert stderr.endswith(": Address already in use; use --http HOST:PORT or --http none\n")


def test_malformed_call_is_not_logged(start: Start) -> None:
    server = start("--grpc", "127.0.0.1:0", "--http", "none")
    host, _, port = address_of(server).rpartition(":")
    with socket.create_connection((host, int(port)), 20) as connection:
        connection.sendall(raw_grpc_request("/", b"", "token").replace(b"trailers", b"nonsense"))
        connection.shutdown(socket.SHUT_WR)
        while connection.recv(65536):
            pass
    server.send_signal(signal.SIGTERM)
    assert server.communicate(timeout=20)[1] == ""


def test_second_server_reports_owner(start: Start) -> None:
    first = start("--http", "127.0.0.1:0")
    address_of(first)
    second = start("--http", "127.0.0.1:0")
    _, stderr = second.communicate(timeout=20)
    assert second.returncode == 3
    assert f"process {first.pid} is already serving " in stderr
    assert "/jobs at unix:/" in stderr


def test_extra_grpc_address_keeps_default_socket(start: Start, tmpfs_path: Path) -> None:
    """CLI commands find the server through the socket in the queue directory."""
    server = start("--grpc", "127.0.0.1:0", "--http", "none")
    with connect(address_of(server)) as queue:
        queue.enqueue(Scope.SYSTEM, "mail")
    stats_command = [*COMMAND, "stats", "--path", str(tmpfs_path / "jobs"), "--json"]
    assert json.loads(subprocess.check_output(stats_command))["total"]["pending"] == 1
    only = start("--grpc", "none", "--grpc", "127.0.0.1:0", "--http", "none", folder="other")
    address_of(only)
    assert not (tmpfs_path / "other" / "telha.sock").exists()


def test_restart_after_kill_reuses_socket(start: Start, tmpfs_path: Path) -> None:
    address = tmpfs_path / "jobs" / "http.sock"
    for _ in range(2):
        server = start("--http", "unix:http.sock")
        assert address_of(server) == f"unix:{address}"
        transport = httpx2.HTTPTransport(uds=str(address))
        with httpx2.Client(transport=transport, base_url="http://localhost") as client:
            assert client.get("/readyz").text == "ready\n"
        server.kill()
        server.wait(20)


def test_insecure_network_address_gives_one_line_error(start: Start) -> None:
    server = start("--http", "0.0.0.0:0")
    _, stderr = server.communicate(timeout=20)
    assert server.returncode == 2
    assert stderr.startswith("telha: 0.0.0.0:0 is exposed to the network: provide a TLS certificate")
    assert len(stderr.splitlines()) == 1
