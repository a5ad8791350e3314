"""Where a server may listen, and how it says that it cannot."""

from __future__ import annotations

import os
import socket
import ssl
import stat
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
from telha_queue.server.settings import ServerSettings
from telha_queue.server.snapshots import Snapshots
from telha_queue.server.tokens import Tokens
from tests.conftest import QUICK
from tests.server.conftest import Call, Serve


@pytest.fixture(scope="module")
def authority() -> trustme.CA:
    """Who signs certificates."""
    return trustme.CA()


@pytest.fixture
def certificate(authority: trustme.CA, tmp_path: Path) -> str:
    """A file with a certificate of this machine and its key."""
    made = tmp_path / "server.pem"
    authority.issue_cert("localhost", "127.0.0.1").private_key_and_cert_chain_pem.write_to_path(str(made))
    return str(made)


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
def test_who_reaches_an_address(text: str, exposure: Exposure) -> None:
    assert Address.parse(text, "/srv/jobs").exposure is exposure


@pytest.mark.parametrize("text", ["", "80", ":80", "localhost", "localhost:x", "localhost:65536", "unix:", "unix:\0"])
def test_what_is_no_address_is_refused(text: str) -> None:
    with pytest.raises(ConfigError):
        Address.parse(text, "/srv/jobs")
    with pytest.raises(ConfigError):
        Address.parse("unix:" + "x" * 108, "/srv/jobs")


def test_others_are_served_by_tls_and_tokens_only(serve: Serve, tokens: Tokens, certificate: str) -> None:
    with pytest.raises(ConfigError, match="certificate"):
        serve(http="0.0.0.0:0")
    with pytest.raises(ConfigError, match="token"):
        serve(http="0.0.0.0:0", tls_cert=certificate)
    tokens.create("bob", None, [Permission.READ])
    serve(http="0.0.0.0:0", tls_cert=certificate)


def test_tls_is_spoken_with_those_who_trust_the_certificate(
    serve: Serve, call: Call, certificate: str, authority: trustme.CA
) -> None:
    server = serve(tls_cert=certificate)
    trusting = ssl.create_default_context()
    authority.configure_trust(trusting)
    assert call(server=server, verify=trusting).get("/healthz").text == "ok\n"
    with pytest.raises(httpx2.ConnectError):
        call(server=server).get("/healthz")
    with pytest.raises(httpx2.TransportError):
        call(server=server, base_url=server.doors[-1].address.replace("https", "http")).get("/healthz")


def test_a_certificate_that_cannot_be_used_is_told(serve: Serve, tmp_path: Path) -> None:
    (tmp_path / "bad.pem").write_text("no certificate")
    for file in ("missing.pem", "bad.pem"):
        with pytest.raises(ConfigError, match=file):
            serve(tls_cert=str(tmp_path / file))


def test_a_socket_is_its_owners_and_is_gone_with_the_server(jobs: Queue, call: Call, directory: Path) -> None:
    with Server(jobs, directory, ServerSettings(http="unix:http.sock")) as server:
        assert stat.S_IMODE((directory / "http.sock").stat().st_mode) == 0o600
        assert call(server=server).get("/readyz").text == "ready\n"
    assert not (directory / "http.sock").exists()


def test_a_dead_servers_socket_is_replaced_and_a_live_ones_is_not(serve: Serve, call: Call, directory: Path) -> None:
    path = directory / "http.sock"
    with socket.socket(socket.AF_UNIX) as dead:
        dead.bind(str(path))
    server = serve(http="unix:http.sock")
    assert call(server=server).get("/readyz").text == "ready\n"
    with pytest.raises(ConfigError, match="in use"):
        serve(http="unix:http.sock")
    assert call(server=server).get("/readyz").text == "ready\n"


def test_a_server_whose_directory_was_moved_leaves_its_successor_the_sockets(
    jobs: Queue, call: Call, directory: Path
) -> None:
    settings = ServerSettings(http="unix:http.sock")
    with ExitStack() as life:
        with Server(jobs, directory, settings):
            directory.rename(directory.with_name("moved"))
            queue = life.enter_context(Queue.open(directory, QUICK))
            server = life.enter_context(Server(queue, directory, settings))
        assert call(server=server).get("/readyz").text == "ready\n"
        with connect(server.doors[0].address) as far:
            assert far.list() == []
    assert not [*directory.with_name("moved").glob("*.sock")]


def test_snapshots_are_beside_the_queue_however_its_path_is_written(
    directory: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    directory.mkdir()
    monkeypatch.chdir(directory)
    beside = str(directory.with_name("queue.snapshots"))
    assert {Snapshots(path).path for path in (str(directory), f"{directory}/", ".", "../queue")} == {beside}
    assert Snapshots(str(directory), "../kept").path == str(directory.with_name("kept"))


def test_a_file_in_the_way_stays(serve: Serve, directory: Path) -> None:
    (directory / "http.sock").write_text("mine")
    with pytest.raises(ConfigError):
        serve(http="unix:http.sock")
    assert (directory / "http.sock").read_text() == "mine"


def test_a_door_that_does_not_open_leaves_nothing_behind_that_keeps_the_next_from_it(
    serve: Serve, directory: Path
) -> None:
    in_the_way = directory / "telha.sock.local"
    in_the_way.write_text("mine")
    with pytest.raises(ConfigError):
        serve(http=None)
    in_the_way.unlink()
    assert serve(http=None).doors[0].address


def test_a_port_in_use_is_told(serve: Serve) -> None:
    where = serve().doors[-1].address.removeprefix("http://")
    with pytest.raises(ConfigError, match=f"cannot listen at {where}"):
        serve(http=where, grpc=None)


def test_a_server_that_does_not_open_leaves_the_queue_as_it_was(jobs: Queue, serve: Serve, directory: Path) -> None:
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
def test_settings_out_of_their_range_are_refused(wrong: dict[str, object]) -> None:
    with pytest.raises(ConfigError):
        ServerSettings(**wrong)  # type: ignore[arg-type]
