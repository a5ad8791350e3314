"""`ServerSettings(behind_proxy=True)`: plain HTTP that always requires a token."""

from __future__ import annotations

import os
import re
import shutil
import socket
import ssl
import subprocess
from contextlib import contextmanager
from textwrap import dedent

import grpc
import httpx2
import pytest

from telha_queue import Queue, connect, restore
from telha_queue.errors import ConfigError
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.tokens import FILE_NAME, Tokens
from tests.checks.pages import page
from tests.conftest import TIMEOUT_SECS
from tests.pages.client import DashboardClient
from tests.polling import wait_until
from tests.postgres import servers

NAME = "queue.example.com"
NGINX = shutil.which("nginx", path=f"{os.environ.get('PATH', '')}:/usr/sbin")
NGINX_CONFIG = """
daemon off; master_process off; pid nginx.pid; events {{}}
http {{
    access_log off;
    client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
    server {{
        listen unix:{socket} ssl;
        ssl_certificate {certificate};
        ssl_certificate_key {certificate};
        {location}
    }}
}}
"""


@pytest.fixture
def certificate(ca, tmp_path):
    ca.issue_cert(NAME).private_key_and_cert_chain_pem.write_to_path(str(tmp_path / "server.pem"))
    return str(tmp_path / "server.pem")


def pod_url(server: Server) -> str:
    """Only a wildcard listener answers at this loopback address."""
    return server.listeners[-1].address.replace("0.0.0.0", "127.0.0.2")


@pytest.mark.quick
@pytest.mark.parametrize("address", ["0.0.0.0:0", "127.0.0.1:0", "unix:http.sock"])
@pytest.mark.linux(tool="127.0.0.2")
def test_stays_closed_without_tokens(serve, http_client, tokens, make_token, directory, address):
    token = make_token("ann")
    server = serve(http=address, grpc=None, behind_proxy=True)
    options = {"server": server, "base_url": pod_url(server)}
    anonymous, holder = http_client(**options), http_client(token, **options)
    assert holder.get("/metrics").status_code == 200
    for change in (lambda: None, lambda: tokens.revoke("ann"), (directory / FILE_NAME).unlink):
        change()
        statuses = [anonymous.get(path).status_code for path in ("/healthz", "/readyz", "/metrics", "/jobs", "/live")]
        assert statuses == [200, 200, 401, 303, 204]
        assert anonymous.post("/mcp", json={}).status_code == 401
        assert anonymous.post("/v1/bulk/enqueue", json=[]).status_code == 401
    assert holder.get("/metrics").status_code == 401


def test_outage_does_not_tell_a_stranger_where_the_database_is(http_client, caplog):
    with servers.Server() as database, connect(database.dsn) as queue:
        Tokens(queue).create("ann", None, [Permission.READ])
        with Server(queue, None, ServerSettings(grpc=None, http="127.0.0.1:0", behind_proxy=True)) as server:
            stranger = http_client("guess", server=server)
            queue._engine.database.patience_secs = 0.1
            database.stop()
            responses = stranger.get("/v1/work-items"), stranger.get("/"), stranger.post("/mcp", json={})
    assert "ServerUnreachable" in responses[0].text
    for response in responses:
        assert (response.status_code, "postgres" in response.text) == (503, False)
    assert caplog.text.count("cannot check tokens: postgresql://") == 1


def test_start_requires_a_valid_token(jobs, serve, tokens, make_token, directory, monkeypatch):
    def assert_refused(remedy, queue=jobs, path=directory):
        with pytest.raises(ConfigError, match=f"requires a valid token.*telha token {remedy}"):
            Server(queue, path, ServerSettings(http="0.0.0.0:0", grpc=None, behind_proxy=True))

    assert_refused("create")
    make_token("ann")
    jobs.snapshot(directory.with_name("snapshot"))
    restore(directory.with_name("snapshot"), copy := directory.with_name("copy"))
    with Queue.open(copy) as restored:
        assert_refused("reinstate", restored, copy)
    tokens.revoke("ann")
    assert_refused("create")
    with monkeypatch.context() as patch:
        patch.setattr("time.time_ns", lambda: 0)
        tokens.create("expired", None, [Permission.READ], expires_secs=1)
    assert_refused("create")


def test_certificate_is_for_grpc_only(serve, make_token, certificate):
    make_token("ann")
    for settings, message in (
        ({"http": "0.0.0.0:0"}, "or pass --behind-proxy"),
        ({"behind_proxy": True, "grpc": "0.0.0.0:0"}, "provide a TLS certificate, or listen on loopback$"),
        ({"behind_proxy": True, "http": None}, "applies only to HTTP"),
        ({"behind_proxy": True, "tls_cert": certificate}, "no gRPC address would use the certificate"),
        ({"behind_proxy": "false"}, "must be True or False"),
    ):
        with pytest.raises(ConfigError, match=message):
            serve(**settings)
    server = serve(behind_proxy=True, grpc="0.0.0.0:0", tls_cert=certificate)
    assert server.listeners[-1].address.startswith("http://")


@pytest.mark.linux(tool="127.0.0.2")
def test_cookie_is_secure_except_on_a_forwarded_port(serve, make_token):
    token, server = make_token("ann"), serve(http="0.0.0.0:0", grpc=None, behind_proxy=True, hosts=(NAME,))
    for host, origin, is_secure in ((NAME, f"https://{NAME}", True), ("localhost:1", "http://localhost:1", False)):
        headers = {"Host": host, "Origin": origin, "X-Forwarded-Proto": "http"}
        with DashboardClient(base_url=pod_url(server), headers=headers, verify=False, trust_env=False) as client:
            assert ("Secure" in client.submit_form("/login", "/login", token=token).headers["set-cookie"]) is is_secure


@pytest.mark.quick
@pytest.mark.parametrize("address", ["127.0.0.1:0", "unix:http.sock"])
def test_forwarded_request_needs_a_token_without_the_flag(serve, http_client, make_token, dial, address):
    server = serve(http=address, grpc=None, anonymous=True, hosts=(NAME,))
    client = http_client(server=server)
    for host in ("localhost", "LOCALHOST:1", "127.0.0.1:1", "[::1]:1"):
        assert client.get("/v1/counts", headers={"Host": host}).status_code == 200
    signs = [{name: "a"} for name in ("Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Real-IP", "Via")]
    for headers in (*signs, {"Host": NAME}, {"Host": "192.0.2.1"}):
        response = client.get("/v1/counts", headers=headers)
        assert response.status_code == 401
        assert re.search("which a local client can .*--behind-proxy", response.text)
        assert [client.get(path, headers=headers).status_code for path in ("/jobs", "/healthz")] == [303, 200]
        assert client.post("/mcp", json={}, headers=headers).status_code == 401
    assert f"'{NAME}'" in client.get("/v1/counts", headers={"Host": NAME}).text
    for path, status in (("/v1/counts", b"401"), ("/healthz", b"200"), ("/readyz", b"200")):
        connection = dial(server)
        connection.sendall(f"GET {path} HTTP/1.0\r\nHost: localhost\r\n\r\n".encode())
        assert connection.recv(12).endswith(status)
    assert http_client(make_token("ann"), server=server).get("/v1/counts", headers=signs[0]).status_code == 200


@pytest.mark.quick
def test_forwarded_grpc_call_needs_a_token(serve):
    with grpc.insecure_channel(serve(http=None).listeners[0].address) as channel:
        call = channel.unary_unary("/telha.jobs.v1.Jobs/Counts")
        call(b"", timeout=TIMEOUT_SECS)
        with pytest.raises(grpc.RpcError, match="x-forwarded-for, which a local client can omit"):
            call(b"", timeout=TIMEOUT_SECS, metadata=[("x-forwarded-for", "192.0.2.1")])


@contextmanager
def through_nginx(location, ca, certificate, tmpfs_path):
    """Yield a client of nginx, which terminates TLS."""
    if NGINX is None:
        pytest.skip("nginx is not installed")
    path, config = str(tmpfs_path / "nginx.sock"), tmpfs_path / "nginx.conf"
    config.write_text(NGINX_CONFIG.format(socket=path, certificate=certificate, location=location))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    ca.configure_trust(context)

    def is_listening():
        with socket.socket(socket.AF_UNIX) as sock:
            return sock.connect_ex(path) == 0

    with subprocess.Popen([NGINX, "-e", "stderr", "-p", tmpfs_path, "-c", config]) as nginx:
        try:
            wait_until(is_listening)
            transport = httpx2.HTTPTransport(uds=path, verify=context)
            with DashboardClient(base_url=f"https://{NAME}:8443", transport=transport, timeout=TIMEOUT_SECS) as client:
                yield client
        finally:
            nginx.kill()


@pytest.fixture
def browser(serve, make_token, ca, certificate, tmpfs_path):
    """A client of nginx with the `location` block of the guide."""
    make_token("first")
    server = serve(http="0.0.0.0:0", grpc=None, behind_proxy=True, hosts=(NAME,))
    [location] = re.findall(r"^    location .*?^    }", page("docs/guides/server.md"), re.MULTILINE | re.DOTALL)
    location = dedent(location).replace("http://127.0.0.1:8640", pod_url(server))
    with through_nginx(location, ca, certificate, tmpfs_path) as client:
        yield client


@pytest.mark.parametrize("setting", ["proxy_http_version 1.0;", "proxy_http_version 1.1; proxy_set_header Host $host;"])
def test_nginx_does_not_open_a_socket_to_its_clients(serve, ca, certificate, tmpfs_path, setting):
    address = serve(http=f"unix:{tmpfs_path}/http.sock", grpc=None).listeners[0].address
    location = f"location / {{ proxy_pass http://{address}:/; {setting} }}"
    with through_nginx(location, ca, certificate, tmpfs_path) as client:
        response = client.get("/v1/counts")
    assert (response.status_code, "--behind-proxy" in response.text) == (401, True)


@pytest.mark.linux(tool="127.0.0.2")
def test_dashboard_through_nginx(jobs, browser, make_token):
    origin = browser.headers["Origin"] = f"https://{NAME}:8443"
    assert browser.get("/telha/dead").headers["location"] == "/telha/login?next=%2Fdead%3F"
    assert browser.get("/telha/dead/").headers["location"] == f"{origin}/telha/dead"
    token = make_token("ops", permissions=[Permission.ADMIN])
    login = browser.submit_form("/telha/login", "/telha/login", token=token, next="/dead").headers
    assert login["location"] == "/telha/dead"
    assert {"Path=/telha", "Secure", "HttpOnly"} <= set(login["set-cookie"].split("; "))
    links = re.findall(r'(?:href|src)="([^"#]+)', browser.get("/telha/").text)
    assert {browser.get(link).status_code for link in links} == {200}
    with browser.stream("GET", "/telha/live") as live:
        assert live.status_code == 200
        assert next(live.iter_raw())

    assert browser.post("/telha/pauses", data={"kind": "mail"}).status_code == 403  # without the CSRF token
    for other in ("https://other.example.com", f"https://{NAME}", f"http://{NAME}:8443", "null"):
        assert browser.get("/telha/", headers={"Origin": other}).status_code == 403
    del browser.headers["Origin"]
    assert "--host" in browser.get("/telha/", headers={"Host": "other.example.com"}).text
    assert jobs.paused() == []
    browser.headers["Origin"] = origin
    assert browser.submit_form("/telha/pauses", "/telha/pauses", kind="mail").headers["location"] == "/telha/pauses"
    assert len(jobs.paused()) == 1
    browser.submit_form("/telha/pauses", "/telha/logout")
    assert browser.get("/telha/").status_code == 303
