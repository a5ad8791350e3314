"""Listener addresses, TLS, socket files and startup errors."""

from __future__ import annotations

import os
import socket
import ssl
import stat
import threading
from contextlib import ExitStack
from pathlib import Path

import httpx2
import pytest
import trustme

from telha_queue import Queue, connect
from telha_queue.errors import ConfigError
from telha_queue.server.access import Permission
from telha_queue.server.address import Address, Exposure
from telha_queue.server.serve import Server
from telha_queue.server.session import Session
from telha_queue.server.settings import ServerSettings
from telha_queue.server.snapshots import Snapshots
from telha_queue.server.sockets import listen
from telha_queue.server.tokens import Tokens
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS
from tests.server.conftest import Dial, HttpClientFactory, Serve


@pytest.mark.quick
@pytest.mark.parametrize(
    ("text", "exposure"),
    [
        ("unix:telha.sock", Exposure.OWNER),
        ("127.0.0.1:80", Exposure.MACHINE),
        ("localhost:80", Exposure.MACHINE),
        ("[::1]:80", Exposure.MACHINE),
        ("0.0.0.0:80", Exposure.NETWORK),
        ("[::]:80", Exposure.NETWORK),
        ("10.0.0.5:80", Exposure.NETWORK),
        ("queue.example:80", Exposure.NETWORK),
    ],
)
def test_address_exposure(text: str, exposure: Exposure) -> None:
    assert Address.parse(text, "/srv/jobs").exposure is exposure


@pytest.mark.quick
@pytest.mark.parametrize("text", ["", "80", ":80", "localhost", "localhost:x", "localhost:65536", "unix:", "unix:\0"])
def test_invalid_address_rejected(text: str) -> None:
    with pytest.raises(ConfigError):
        Address.parse(text, "/srv/jobs")
    with pytest.raises(ConfigError):
        Address.parse("unix:" + "x" * 108, "/srv/jobs")


def test_network_listener_requires_tls_and_token(serve: Serve, tokens: Tokens, certificate: str) -> None:
    with pytest.raises(ConfigError, match="certificate"):
        serve(http="0.0.0.0:0")
    with pytest.raises(ConfigError, match="token"):
        serve(http="0.0.0.0:0", tls_cert=certificate)
    tokens.create("bob", None, [Permission.READ])
    serve(http="0.0.0.0:0", tls_cert=certificate)


def test_tls_requires_trusted_certificate(
    serve: Serve, http_client: HttpClientFactory, certificate: str, ca: trustme.CA
) -> None:
    server = serve(tls_cert=certificate)
    context = ssl.create_default_context()
    ca.configure_trust(context)
    assert http_client(server=server, verify=context).get("/healthz").text == "ok\n"
    with pytest.raises(httpx2.ConnectError):
        http_client(server=server).get("/healthz")
    with pytest.raises(httpx2.TransportError):
        http_client(server=server, base_url=server.listeners[-1].address.replace("https", "http")).get("/healthz")


def test_unusable_certificate_reported(serve: Serve, tmp_path: Path) -> None:
    (tmp_path / "bad.pem").write_text("no certificate")
    for file in ("missing.pem", "bad.pem"):
        with pytest.raises(ConfigError, match=file):
            serve(tls_cert=str(tmp_path / file))


def test_socket_is_private_and_removed_on_close(jobs: Queue, http_client: HttpClientFactory, directory: Path) -> None:
    with Server(jobs, directory, ServerSettings(http="unix:http.sock")) as server:
        assert stat.S_IMODE((directory / "http.sock").stat().st_mode) == 0o600
        assert http_client(server=server).get("/readyz").text == "ready\n"
    assert not (directory / "http.sock").exists()


def test_only_stale_socket_is_replaced(serve: Serve, http_client: HttpClientFactory, directory: Path) -> None:
    path = directory / "http.sock"
    with socket.socket(socket.AF_UNIX) as dead:
        dead.bind(str(path))
    server = serve(http="unix:http.sock")
    assert http_client(server=server).get("/readyz").text == "ready\n"
    with pytest.raises(ConfigError, match="in use"):
        serve(http="unix:http.sock")
    assert http_client(server=server).get("/readyz").text == "ready\n"


def test_close_after_directory_move_keeps_successor_sockets(
    jobs: Queue, http_client: HttpClientFactory, directory: Path
) -> None:
    settings = ServerSettings(http="unix:http.sock")
    with ExitStack() as stack:
        with Server(jobs, directory, settings):
            directory.rename(directory.with_name("moved"))
            queue = stack.enter_context(Queue.open(directory, FAST_CONFIG))
            server = stack.enter_context(Server(queue, directory, settings))
        assert http_client(server=server).get("/readyz").text == "ready\n"
        with connect(server.listeners[0].address) as remote:
            assert remote.list() == []
    assert not [*directory.with_name("moved").glob("*.sock")]


@pytest.mark.quick
def test_snapshot_directory_is_sibling_of_queue(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    directory.mkdir()
    monkeypatch.chdir(directory)
    sibling = str(directory.with_name("queue.snapshots"))
    assert {Snapshots(path).path for path in (str(directory), f"{directory}/", ".", "../queue")} == {sibling}
    assert Snapshots(str(directory), "../kept").path == str(directory.with_name("kept"))


def test_regular_file_at_socket_path_is_preserved(serve: Serve, directory: Path) -> None:
    (directory / "http.sock").write_text("mine")
    with pytest.raises(ConfigError):
        serve(http="unix:http.sock")
    assert (directory / "http.sock").read_text() == "mine"


@pytest.mark.linux
def test_failed_start_does_not_block_next_start(serve: Serve, directory: Path) -> None:
    obstacle = directory / "telha.sock.local"
    obstacle.write_text("mine")
    with pytest.raises(ConfigError):
        serve(http=None)
    obstacle.unlink()
    assert serve(http=None).listeners[0].address


def test_port_in_use_reported(serve: Serve) -> None:
    address = serve().listeners[-1].address.removeprefix("http://")
    with pytest.raises(ConfigError, match=f"cannot listen at {address}"):
        serve(http=address, grpc=None)


def test_failed_start_leaves_queue_usable(jobs: Queue, serve: Serve, directory: Path) -> None:
    with pytest.raises(ConfigError):
        serve(http=None, grpc=None)
    assert os.listdir(directory)
    assert jobs.list() == []


@pytest.mark.parametrize(
    "wrong",
    [
        {"grace_secs": 0},
        {"max_connections": "5"},
        {"header_secs": float("nan")},
        {"tls_key": "k"},
        {"max_message_bytes": 2**40},
    ],
    ids=str,
)
def test_invalid_settings_rejected(wrong: dict[str, object]) -> None:
    with pytest.raises(ConfigError):
        ServerSettings(**wrong)  # type: ignore[arg-type]


def test_http_close_abandons_requests_after_its_grace_period(
    serve: Serve, dial: Dial, monkeypatch: pytest.MonkeyPatch
) -> None:
    started, released, finished = threading.Event(), threading.Event(), threading.Event()

    def paused(_: Session) -> list[object]:
        started.set()
        released.wait(TIMEOUT_SECS)
        finished.set()
        return []

    monkeypatch.setattr(Session, "paused", paused)
    server = serve(grpc=None, grace_secs=3600)
    dial(server).sendall(b"GET /v1/paused HTTP/1.1\r\nHost: localhost\r\n\r\n")
    assert started.wait(TIMEOUT_SECS)
    server.listeners[0].close(0.01)
    assert not finished.is_set()
    released.set()


def test_tcp_connections_send_without_delay(tmp_path: Path) -> None:
    listener = listen(Address.parse("127.0.0.1:0", str(tmp_path)), None)
    with listener, socket.create_connection(listener.getsockname()), listener.accept()[0] as connection:
        assert connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY)
