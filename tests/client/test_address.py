"""Addresses at which no server can be greeted: each says at once what is there in its place, and what to do."""

from __future__ import annotations

import asyncio
import logging
import socket
import ssl
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import trustme

from telha_queue import connect, connect_async
from telha_queue.client import connecting
from telha_queue.errors import ConfigError, InvalidType, ServerUnreachable
from tests.client.conftest import Served
from tests.conftest import PATIENCE_SECS

FOREVER = 10_000
"""Seconds that no test waits: what is said at once comes before them."""


@pytest.fixture(autouse=True)
def patience(monkeypatch: pytest.MonkeyPatch) -> None:
    """However busy the machine is, whoever is there is heard."""
    monkeypatch.setattr("telha_queue.client.address._PROBE_TIMEOUT_SECS", PATIENCE_SECS)


@pytest.fixture
def certificate(tmp_path: Path) -> str:
    """The server's; ca.pem beside it has who signed it, and other.pem somebody else."""
    for name in ("ca", "other"):
        authority = trustme.CA()
        authority.cert_pem.write_to_path(str(tmp_path / f"{name}.pem"))
        issued = authority.issue_cert("127.0.0.1")
        issued.private_key_and_cert_chain_pem.write_to_path(str(tmp_path / f"of-{name}.pem"))
        issued.cert_chain_pems[0].write_to_path(str(tmp_path / f"alone-{name}.pem"))
    return str(tmp_path / "of-ca.pem")


@pytest.fixture
def stranger() -> Iterator[Callable[[bytes], str]]:
    """stranger(b"..."): the address of somebody who says that to whoever comes, and hangs up."""
    with socket.create_server(("127.0.0.1", 0)) as listener:

        def greet(said: bytes) -> None:
            try:
                while True:
                    with listener.accept()[0] as connection:
                        connection.recv(4096)
                        connection.sendall(said)
            except OSError:
                pass

        def start(said: bytes) -> str:
            threading.Thread(target=greet, args=(said,), daemon=True).start()
            return f"127.0.0.1:{listener.getsockname()[1]}"

        yield start
        listener.shutdown(socket.SHUT_RDWR)


def test_who_comes_before_the_server_is_told_at_once_and_waits_for_it(
    served: Served, together: Callable[..., Any], caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    served.stop()
    told = threading.Event()
    monkeypatch.setattr(logging.getLogger("telha_queue.client"), "warning", lambda *_: told.set())

    def start() -> None:
        assert told.wait(PATIENCE_SECS)
        served.start()

    queue, _ = together(lambda: connect(served.address, patience_secs=FOREVER), start)
    assert queue.list() == []
    queue.close()


def test_where_nobody_listens_it_says_how_one_is_started(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    (tmp_path / "dead.sock").touch()
    with socket.socket(socket.AF_UNIX) as dead:
        dead.bind(str(tmp_path / "left.sock"))
    for address, why in (
        (f"unix:{tmp_path}/no.sock", f"there is no socket {tmp_path}/no.sock; telha serve --path DIR creates"),
        (f"unix:{tmp_path}/left.sock", "connection refused; start a server with telha serve --path DIR"),
        (
            f"127.0.0.1:{port}",
            f"connection refused; start a server with telha serve --path DIR --grpc 127.0.0.1:{port}",
        ),
    ):
        with pytest.raises(ServerUnreachable, match=f"cannot connect to {address}: {why}"):
            connect(address, patience_secs=0.1)
        assert why in caplog.messages[-1]
        with pytest.raises(ServerUnreachable, match=why):
            asyncio.run(_enter(address))


async def _enter(address: str) -> None:
    async with connect_async(address, patience_secs=0.1):
        pass


def test_at_the_address_for_http_it_says_which_one_is_meant(
    served: Served, certificate: str, tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    served.stop()
    served.start(http="127.0.0.1:0")
    meant = f"this address is for HTTP; telha_queue.connect takes {served.address}$"
    with pytest.raises(ServerUnreachable, match=meant):
        connect(served.http, patience_secs=FOREVER)
    served.stop()
    served.start(http="127.0.0.1:0", tls_cert=certificate)
    for trusted in (False, str(tmp_path / "ca.pem")):
        with pytest.raises(ServerUnreachable, match=meant):
            connect(served.http, tls=trusted, patience_secs=FOREVER)
    assert [line for line in caplog.messages if "denied" in line] == []
    with pytest.raises(ConfigError, match="that is an HTTP URL: use the gRPC address printed by telha serve"):
        connect(f"http://{served.http}")


def test_tls_on_one_side_alone_is_told(served: Served, certificate: str, tmp_path: Path) -> None:
    served.stop()
    served.start(grpc="127.0.0.1:0")
    with pytest.raises(ServerUnreachable, match="the server does not use TLS: omit tls"):
        connect(served.address, tls=True, patience_secs=FOREVER)
    served.stop()
    served.start(grpc="127.0.0.1:0", tls_cert=certificate)
    with pytest.raises(ServerUnreachable, match="the server requires TLS: pass tls=True"):
        connect(served.address, patience_secs=FOREVER)
    with pytest.raises(ServerUnreachable, match="its certificate is not trusted: "):
        connect(served.address, tls=str(tmp_path / "other.pem"), patience_secs=FOREVER)
    with connect(served.address, tls=str(tmp_path / "alone-ca.pem")) as queue:  # trusted by itself, whoever signed it
        assert queue.list() == []


@pytest.mark.parametrize(
    ("said", "why"),
    [
        (b"-ERR unknown command\r\n", "another service is listening"),
        (b"HTTP/1.1 400 Bad Request\r\n\r\n", "this is an HTTP server"),
        (b'HTTP/1.1 421 No\r\n\r\n{"error": "MisdirectedRequest", "message": 5}', "this is an HTTP server"),
        (b'HTTP/1.1 421 No\r\n\r\n{"error": "MisdirectedRequest", "message": "\\u001b[2J"}', r"\\x1b\[2J"),
    ],
)
def test_strangers_are_told_of(stranger: Callable[[bytes], str], said: bytes, why: str) -> None:
    address = stranger(said)
    for tls in (False, True):
        with pytest.raises(ServerUnreachable, match=why):
            connect(address, tls=tls, patience_secs=FOREVER)


def test_http_proxy_is_ignored(
    served: Served, stranger: Callable[[bytes], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    served.stop()
    served.start(grpc="127.0.0.1:0")
    proxy = stranger(b"HTTP/1.1 403 Forbidden\r\n\r\n")
    monkeypatch.setenv("http_proxy", f"http://{proxy}")
    with connect(served.address, patience_secs=PATIENCE_SECS) as queue:
        assert queue.list() == []


def test_what_is_not_awaited_says_so(served: Served) -> None:
    coming: Any = connect_async(served.address)
    with pytest.raises(AttributeError, match="await connect_async"):
        coming.counts()
    with pytest.raises(InvalidType, match="async with"), coming:
        pass


@pytest.mark.parametrize("missing", ["grpc", "greenlet"])
@pytest.mark.parametrize("use", ["from telha_queue.client import LeaseStream", "telha_queue.connect('unix:s')"])
def test_without_its_extra_every_way_in_names_it(missing: str, use: str) -> None:
    program = f"import sys; sys.modules[{missing!r}] = None; import telha_queue; {use}"
    ran = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=False, timeout=20)
    assert (
        "ConfigError: client dependencies are missing: pip install 'telha-queue[client]'" in ran.stderr.splitlines()[-1]
    )


def test_what_this_system_trusts_is_trusted(served: Served, certificate: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """And not a list that came with gRPC, in which no authority of a company is."""
    served.stop()
    served.start(grpc="127.0.0.1:0", tls_cert=certificate)
    monkeypatch.setenv("SSL_CERT_FILE", str(Path(certificate).with_name("ca.pem")))
    with connect(served.address, tls=True, patience_secs=PATIENCE_SECS) as queue:
        assert queue.list() == []


def test_where_the_system_has_no_authorities_a_file_in_the_folder_is_none(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "ca-certificates.crt").write_text("a stranger's")
    monkeypatch.chdir(tmp_path)
    nowhere = ssl.get_default_verify_paths()._replace(cafile=None, capath=None)
    monkeypatch.setattr(ssl, "get_default_verify_paths", lambda: nowhere)
    assert connecting._system_ca_certificates() is None
