"""Connection failures are diagnosed immediately: the error says what is at the address and how to fix it."""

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
from tests.client.conftest import RestartableServer
from tests.conftest import TIMEOUT_SECS

LONG_TIMEOUT_SECS = 10_000
"""Longer than any test may run, so a test passes only if it does not wait for the timeout."""


@pytest.fixture(autouse=True)
def long_probe_timeout(monkeypatch: pytest.MonkeyPatch) -> None:
    """Keep the diagnostic probe from timing out on a busy machine."""
    monkeypatch.setattr("telha_queue.client.address._PROBE_TIMEOUT_SECS", TIMEOUT_SECS)


@pytest.fixture
def certificate(tmp_path: Path) -> str:
    """Path of the server's key and certificate. Next to it, ca.pem is its issuer and other.pem an unrelated CA."""
    for name in ("ca", "other"):
        ca = trustme.CA()
        ca.cert_pem.write_to_path(str(tmp_path / f"{name}.pem"))
        issued = ca.issue_cert("127.0.0.1")
        issued.private_key_and_cert_chain_pem.write_to_path(str(tmp_path / f"server-{name}.pem"))
        issued.cert_chain_pems[0].write_to_path(str(tmp_path / f"leaf-{name}.pem"))
    return str(tmp_path / "server-ca.pem")


@pytest.fixture
def fake_service() -> Iterator[Callable[[bytes], str]]:
    """fake_service(response): return the address of a listener that sends `response` and disconnects."""
    with socket.create_server(("127.0.0.1", 0)) as listener:

        def serve(response: bytes) -> None:
            try:
                while True:
                    with listener.accept()[0] as connection:
                        connection.recv(4096)
                        connection.sendall(response)
            except OSError:
                pass

        def start(response: bytes) -> str:
            threading.Thread(target=serve, args=(response,), daemon=True).start()
            return f"127.0.0.1:{listener.getsockname()[1]}"

        yield start
        listener.shutdown(socket.SHUT_RDWR)


def test_connect_warns_and_waits_for_server_to_start(
    served: RestartableServer,
    run_concurrently: Callable[..., Any],
    caplog: pytest.LogCaptureFixture,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    served.stop()
    warned = threading.Event()
    monkeypatch.setattr(logging.getLogger("telha_queue.client"), "warning", lambda *_: warned.set())

    def start() -> None:
        assert warned.wait(TIMEOUT_SECS)
        served.start()

    queue, _ = run_concurrently(lambda: connect(served.address, patience_secs=LONG_TIMEOUT_SECS), start)
    assert queue.list() == []
    queue.close()


def test_missing_server_error_explains_how_to_start_one(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, request: pytest.FixtureRequest
) -> None:
    reserved = socket.socket()  # bound but not listening, so that no other test's server gets the port
    request.addfinalizer(reserved.close)
    reserved.bind(("127.0.0.1", 0))
    port = reserved.getsockname()[1]
    (tmp_path / "dead.sock").touch()
    with socket.socket(socket.AF_UNIX) as dead:
        dead.bind(str(tmp_path / "left.sock"))
    for address, message in (
        (f"unix:{tmp_path}/no.sock", f"there is no socket {tmp_path}/no.sock; telha serve --path DIR creates"),
        (f"unix:{tmp_path}/left.sock", "connection refused; start a server with telha serve --path DIR"),
        (
            f"127.0.0.1:{port}",
            f"connection refused; start a server with telha serve --path DIR --grpc 127.0.0.1:{port}",
        ),
    ):
        with pytest.raises(ServerUnreachable, match=f"cannot connect to {address}: {message}"):
            connect(address, patience_secs=0.1)
        assert message in caplog.messages[-1]
        with pytest.raises(ServerUnreachable, match=message):
            asyncio.run(_enter(address))


async def _enter(address: str) -> None:
    async with connect_async(address, patience_secs=0.1):
        pass


def test_http_address_error_names_grpc_address(
    served: RestartableServer, certificate: str, tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    served.stop()
    served.start(http="127.0.0.1:0")
    message = f"this address is for HTTP; telha_queue.connect takes {served.address}$"
    with pytest.raises(ServerUnreachable, match=message):
        connect(served.http, patience_secs=LONG_TIMEOUT_SECS)
    served.stop()
    served.start(http="127.0.0.1:0", tls_cert=certificate)
    for trusted in (False, str(tmp_path / "ca.pem")):
        with pytest.raises(ServerUnreachable, match=message):
            connect(served.http, tls=trusted, patience_secs=LONG_TIMEOUT_SECS)
    assert [line for line in caplog.messages if "denied" in line] == []
    with pytest.raises(ConfigError, match="that is an HTTP URL: use the gRPC address printed by telha serve"):
        connect(f"http://{served.http}")


def test_tls_mismatch_is_diagnosed(served: RestartableServer, certificate: str, tmp_path: Path) -> None:
    served.stop()
    served.start(grpc="127.0.0.1:0")
    with pytest.raises(ServerUnreachable, match="the server does not use TLS: omit tls"):
        connect(served.address, tls=True, patience_secs=LONG_TIMEOUT_SECS)
    served.stop()
    served.start(grpc="127.0.0.1:0", tls_cert=certificate)
    with pytest.raises(ServerUnreachable, match="the server requires TLS: pass tls=True"):
        connect(served.address, patience_secs=LONG_TIMEOUT_SECS)
    with pytest.raises(ServerUnreachable, match="its certificate is not trusted: "):
        connect(served.address, tls=str(tmp_path / "other.pem"), patience_secs=LONG_TIMEOUT_SECS)
    with connect(served.address, tls=str(tmp_path / "leaf-ca.pem")) as queue:  # A pinned leaf needs no CA.
        assert queue.list() == []


@pytest.mark.parametrize(
    ("response", "message"),
    [
        (b"-ERR unknown command\r\n", "another service is listening"),
        (b"HTTP/1.1 400 Bad Request\r\n\r\n", "this is an HTTP server"),
        (b'HTTP/1.1 421 No\r\n\r\n{"error": "MisdirectedRequest", "message": 5}', "this is an HTTP server"),
        (b'HTTP/1.1 421 No\r\n\r\n{"error": "MisdirectedRequest", "message": "\\u001b[2J"}', r"\\x1b\[2J"),
    ],
)
def test_other_service_at_address_is_diagnosed(
    fake_service: Callable[[bytes], str], response: bytes, message: str
) -> None:
    address = fake_service(response)
    for tls in (False, True):
        with pytest.raises(ServerUnreachable, match=message):
            connect(address, tls=tls, patience_secs=LONG_TIMEOUT_SECS)


def test_http_proxy_is_ignored(
    served: RestartableServer, fake_service: Callable[[bytes], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    served.stop()
    served.start(grpc="127.0.0.1:0")
    proxy = fake_service(b"HTTP/1.1 403 Forbidden\r\n\r\n")
    monkeypatch.setenv("http_proxy", f"http://{proxy}")
    with connect(served.address, patience_secs=TIMEOUT_SECS) as queue:
        assert queue.list() == []


@pytest.mark.quick
def test_unawaited_connect_async_raises_usage_hint(served: RestartableServer) -> None:
    pending: Any = connect_async(served.address)
    with pytest.raises(AttributeError, match="await connect_async"):
        pending.counts()
    with pytest.raises(InvalidType, match="async with"), pending:
        pass


@pytest.mark.parametrize("missing", ["grpc", "greenlet"])
@pytest.mark.parametrize("statement", ["from telha_queue.client import LeaseStream", "telha_queue.connect('unix:s')"])
def test_missing_client_extra_is_named(missing: str, statement: str) -> None:
    program = f"import sys; sys.modules[{missing!r}] = None; import telha_queue; {statement}"
    result = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=False, timeout=20)
    message = result.stderr.splitlines()[-1]
    assert "ConfigError: client dependencies are missing (" in message
    assert "'grpcio>=" in message


def test_tls_uses_system_ca_certificates(
    served: RestartableServer, certificate: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The roots bundled with gRPC would not include a company's private CA."""
    served.stop()
    served.start(grpc="127.0.0.1:0", tls_cert=certificate)
    monkeypatch.setenv("SSL_CERT_FILE", str(Path(certificate).with_name("ca.pem")))
    with connect(served.address, tls=True, patience_secs=TIMEOUT_SECS) as queue:
        assert queue.list() == []


@pytest.mark.quick
def test_ca_lookup_ignores_working_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "ca-certificates.crt").write_text("untrusted")
    monkeypatch.chdir(tmp_path)
    no_paths = ssl.get_default_verify_paths()._replace(cafile=None, capath=None)
    monkeypatch.setattr(ssl, "get_default_verify_paths", lambda: no_paths)
    assert connecting._system_ca_certificates() is None
