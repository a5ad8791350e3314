"""Access by default: every TCP address needs a token, and a terminal gets a link that signs a browser in."""

from __future__ import annotations

import os
import re
import shlex
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import grpc
import httpx2
import pytest
from grpc_health.v1.health_pb2 import HealthCheckRequest, HealthCheckResponse
from grpc_health.v1.health_pb2_grpc import HealthStub

from telha_queue import Queue, connect
from telha_queue.errors import ConfigError, Unauthenticated
from telha_queue.server import Server, ServerSettings
from telha_queue.server.sign_in import sign_in_advice
from tests.owners import end_owners
from tests.polling import TIMEOUT_SECS
from tests.server.conftest import ACME, HttpClientFactory, Serve

ITEMS = "/v1/work-items"
TELHA = [sys.executable, "-m", "telha_queue.cli"]
TASKS = "from telha_queue import App\napp = App('jobs')\n@app.task\ndef work() -> None: ...\n"
COMMANDS = {"serve": ("serve", "--path", "jobs", "--create"), "dev": ("dev", "tasks:app")}


@pytest.fixture(autouse=True)
def default_access(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("TELHA_ANONYMOUS")


@pytest.fixture
def link_of(monkeypatch: pytest.MonkeyPatch) -> Callable[[Server], str]:
    """Return the last word of what a terminal is told about a server."""

    def link(server: Server) -> str:
        monkeypatch.setattr(sys.stderr, "isatty", lambda: True)
        return str(sign_in_advice(server, "jobs")).split()[-1]

    return link


@pytest.mark.quick
def test_loopback_needs_a_token_except_for_probes(jobs: Queue, serve: Serve, http_client: HttpClientFactory) -> None:
    job = jobs.enqueue(ACME, "reset_password", b"493817")
    server = serve(grpc=("127.0.0.1:0", "unix:telha.sock"))
    tcp, socket, _ = (listener.address for listener in server.listeners)
    client = http_client(server=server)
    assert [client.get(path).status_code for path in (f"{ITEMS}/{job.job_id}", "/metrics")] == [401, 401]
    assert [client.post(path, json={"kind": "refund"}).status_code for path in (ITEMS, "/mcp")] == [401, 401]
    assert client.get(f"/jobs/{job.job_id}").headers["location"].startswith("/login?")
    assert [client.get(path).status_code for path in ("/healthz", "/readyz")] == [200, 200]
    with pytest.raises(Unauthenticated, match="telha token create"):
        connect(tcp)
    with grpc.insecure_channel(tcp, [("grpc.enable_http_proxy", 0)]) as channel:
        assert HealthStub(channel).Check(HealthCheckRequest()).status == HealthCheckResponse.SERVING
    with connect(socket) as owner:
        assert [each.job_id for each in owner.list()] == [job.job_id]
        assert [each["status"] for each in owner._engine.diagnose() if each["check"] == "open_server"] == ["passed"]


@pytest.mark.quick
def test_anonymous_access_lasts_until_the_first_token(
    serve: Serve, http_client: HttpClientFactory, make_token: Callable[..., str]
) -> None:
    server = serve(grpc=None, anonymous=True)
    client = http_client(server=server)
    assert sign_in_advice(server, "jobs") is None
    assert client.get("/", headers={"Cookie": f"telha_token_{client.base_url.port}=stale"}).status_code == 200
    make_token("first")
    assert client.get(ITEMS).status_code == 401


@pytest.mark.quick
def test_anonymous_variable(monkeypatch: pytest.MonkeyPatch) -> None:
    for value, expected in ("", False), ("0", False), ("1", True):
        monkeypatch.setenv("TELHA_ANONYMOUS", value)
        assert ServerSettings().anonymous is expected
    assert not ServerSettings(anonymous=False).anonymous
    with pytest.raises(ConfigError, match="anonymous must be True or False, not 'no'"):
        ServerSettings(anonymous="no")
    monkeypatch.setenv("TELHA_ANONYMOUS", "no")
    with pytest.raises(ConfigError, match="TELHA_ANONYMOUS must be 1 or 0, not 'no'"):
        ServerSettings()


def test_link_signs_in_and_reveals_nothing(
    serve: Serve,
    http_client: HttpClientFactory,
    make_token: Callable[..., str],
    link_of: Callable[[Server], str],
    caplog: pytest.LogCaptureFixture,
) -> None:
    server = serve(grpc=None)
    client, link = http_client(server=server), link_of(server)
    secret = link.partition("=")[2]
    for wrong in (f"{link}x", link.replace(secret, "\u00e9"), link.replace(secret, make_token("stored"))):
        response = client.get(wrong)
        assert (response.status_code, "this link is not valid" in response.text) == (401, True)
        assert secret not in response.text
    assert not client.cookies
    response = client.get(link)
    assert (response.status_code, response.headers["location"]) == (303, "/")
    assert "HttpOnly" in response.headers["set-cookie"]
    page = client.get("/")
    assert (page.status_code, secret in page.text) == (200, False)
    assert http_client(secret, server=server).post(ITEMS, json={"kind": "mail"}).status_code == 201
    assert not any(secret in each.getMessage() for each in caplog.records if not each.name.startswith("http"))


def test_one_browser_stays_signed_in_to_two_servers(serve: Serve, http_client: HttpClientFactory) -> None:
    first, second = serve(grpc=None), serve(grpc=None)
    client = http_client(server=first)
    links = first._sign_in_link("one"), second._sign_in_link("two")
    assert client.get(links[0].replace("=one", "=two")).status_code == 401
    for link in links:
        client.get(link)
    assert [client.get(each.listeners[0].address).status_code for each in (first, second)] == [200, 200]


def test_only_loopback_http_gets_a_link(
    serve: Serve, make_token: Callable[..., str], link_of: Callable[[Server], str]
) -> None:
    assert sign_in_advice(serve(http="unix:http.sock"), "jobs") is None
    assert link_of(serve(grpc="127.0.0.1:0", http=None)) == os.path.abspath("jobs")
    make_token("operator")
    assert link_of(serve(grpc=None, behind_proxy=True)) == os.path.abspath("jobs")


@pytest.fixture
def start(tmp_path: Path) -> Iterator[Callable[..., Callable[[str], str]]]:
    """Start a command in a project. The result reads its standard error up to a pattern, and returns its group."""
    (tmp_path / "tasks.py").write_text(TASKS)
    with ExitStack() as stack:
        stack.callback(end_owners, tmp_path)

        def run(*args: str, is_terminal: bool) -> Callable[[str], str]:
            reader, writer = os.openpty() if is_terminal else os.pipe()
            lines = stack.enter_context(open(reader))
            command = [*TELHA, *args, "--http", "127.0.0.1:0"]
            process = stack.enter_context(subprocess.Popen(command, cwd=tmp_path, stderr=writer))
            stack.callback(process.terminate)
            os.close(writer)
            return lambda pattern: next(found[1] for line in lines if (found := re.search(pattern, line)))

        yield run


@pytest.mark.parametrize("command", COMMANDS)
def test_terminal_gets_a_link(start: Callable[..., Callable[[str], str]], command: str) -> None:
    link = start(*COMMANDS[command], is_terminal=True)(r"sign in .*(http://\S+)")
    with httpx2.Client(trust_env=False, follow_redirects=True, timeout=TIMEOUT_SECS) as client:
        assert client.get(link.partition("/login")[0]).url.path == "/login"
        assert client.get(link).url.path == "/"


@pytest.mark.parametrize("command", COMMANDS)
def test_log_gets_a_command_that_works(start: Callable[..., Callable[[str], str]], command: str) -> None:
    read = start(*COMMANDS[command], is_terminal=False)
    url = read(r"dashboard at (\S+)") + ITEMS
    advice = read(r"(.*token.*)")
    assert "http" not in advice
    token = subprocess.check_output([*TELHA, *shlex.split(advice.partition(": telha ")[2])], text=True).strip()
    assert httpx2.get(url, headers={"Authorization": f"Bearer {token}"}, trust_env=False).status_code == 200


@pytest.mark.parametrize("command", COMMANDS)
def test_anonymous_flag(start: Callable[..., Callable[[str], str]], command: str) -> None:
    url = start(*COMMANDS[command], "--anonymous", is_terminal=False)(r"dashboard at (\S+)")
    assert httpx2.get(url + ITEMS, trust_env=False).status_code == 200
