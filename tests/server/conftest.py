"""Server fixtures: a served queue, tokens, HTTP clients and raw sockets."""

from __future__ import annotations

import socket
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import httpx2
import pytest
import trustme

from telha_queue import Queue
from telha_queue.scope import Scope
from telha_queue.server.access import Permission
from telha_queue.server.serve import Server
from telha_queue.server.settings import ServerSettings
from telha_queue.server.tokens import Tokens
from telha_queue.testing import ManualClock
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
Serve = Callable[..., Server]
HttpClientFactory = Callable[..., httpx2.Client]
Dial = Callable[[Server], socket.socket]


@pytest.fixture
def directory(tmpfs_path: Path) -> Path:
    return tmpfs_path / "queue"


@pytest.fixture
def jobs(directory: Path, clock: ManualClock) -> Iterator[Queue]:
    """The served queue. Tests also call it directly, as code in the server process can."""
    with Queue.open(directory, FAST_CONFIG, clock) as queue:
        yield queue


@pytest.fixture
def tokens(jobs: Queue, directory: Path) -> Tokens:
    return Tokens(directory)


@pytest.fixture(scope="module")
def ca() -> trustme.CA:
    return trustme.CA()


@pytest.fixture
def certificate(ca: trustme.CA, tmp_path: Path) -> str:
    """Path of a PEM file with a localhost certificate and its private key."""
    path = tmp_path / "server.pem"
    ca.issue_cert("localhost", "127.0.0.1").private_key_and_cert_chain_pem.write_to_path(str(path))
    return str(path)


@pytest.fixture
def serve(jobs: Queue, directory: Path) -> Iterator[Serve]:
    """Start a server with the given settings, by default on a free port: `serve(header_secs=0.1)`."""
    with ExitStack() as stack:

        def start(**settings: Any) -> Server:
            options = {"http": "127.0.0.1:0", "grace_secs": 5, "header_secs": TIMEOUT_SECS, **settings}
            return stack.enter_context(Server(jobs, directory, ServerSettings(**options)))

        yield start


@pytest.fixture
def http_client(serve: Serve) -> Iterator[HttpClientFactory]:
    """Create an HTTP client: `http_client(token)`. Uses a shared default server unless `server` is passed."""
    with ExitStack() as stack:
        servers: list[Server] = []

        def client(token: str | None = None, *, server: Server | None = None, **options: Any) -> httpx2.Client:
            if server is None:
                server = servers[0] if servers else serve()
                servers.append(server)
            headers = {} if token is None else {"Authorization": f"Bearer {token}"}
            url = server.listeners[-1].address
            if url.startswith("unix:"):
                options |= {
                    "transport": httpx2.HTTPTransport(uds=url[5:], verify=False),
                    "base_url": "http://localhost",
                }
            if not url.startswith("https:"):
                options["verify"] = False  # loading the CA certificates takes longer than most tests
            new_client = httpx2.Client(
                **{"base_url": url, "headers": headers, "trust_env": False, "timeout": TIMEOUT_SECS, **options}
            )
            return stack.enter_context(new_client)

        yield client


@pytest.fixture
def make_token(tokens: Tokens) -> Callable[..., str]:
    """Create a token: `make_token("bob", ACME, permissions=[...])`. With no scopes, it covers all scopes."""

    def make(name: str, *scopes: Scope, permissions: Any = (Permission.READ,)) -> str:
        return tokens.create(name, scopes or None, permissions)

    return make


@pytest.fixture
def dial() -> Iterator[Dial]:
    """Open a raw socket to a server's last listener: `dial(server)`."""
    sockets: list[socket.socket] = []

    def connect(server: Server) -> socket.socket:
        address = server.listeners[-1].address
        if address.startswith("unix:"):
            sockets.append(socket.socket(socket.AF_UNIX))
            sockets[-1].settimeout(TIMEOUT_SECS)
            sockets[-1].connect(address[5:])
        else:
            url = urlsplit(f"//{address.rpartition('//')[2]}")
            sockets.append(socket.create_connection((url.hostname, url.port), TIMEOUT_SECS))
        return sockets[-1]

    yield connect
    for connection in sockets:
        connection.close()


def read_to_eof(connection: socket.socket) -> bytes:
    """Read until the peer closes or resets the connection."""
    data = b""
    try:
        while chunk := connection.recv(65536):
            data += chunk
    except ConnectionResetError:
        pass
    return data
