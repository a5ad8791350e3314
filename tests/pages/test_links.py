"""Links, redirects and cookies stay on this site, and under a reverse proxy's prefix."""

from __future__ import annotations

import html
import re
from collections.abc import Callable
from pathlib import Path

import pytest

from telha_queue import JobRecord, Queue
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.pages.client import DashboardClient
from tests.pages.conftest import ACME


def test_every_link_has_the_prefix(
    client: DashboardClient, queue: Queue, directory: Path, make_dead_job: Callable[..., JobRecord]
) -> None:
    client.headers["Authorization"] = f"Bearer {Tokens(directory).create('ops', None, [Permission.ADMIN])}"
    dead, _, pending = make_dead_job(), make_dead_job(), queue.enqueue(ACME, "mail", idempotency_key="no")
    queue.pause(ACME)
    pages = ["/", "/jobs?scope=acme", "/dead", "/dead/retry", "/pauses", "/limits", "/login", "/jobs/invalid"]
    pages += [
        "/workers",
        "/schedules",
        "/bulk/cancel?next=/jobs",
        "/find?q=no",
        f"/jobs/{dead.job_id}/copy",
        "/unknown",
    ]
    pages.append(f"/bulk/retry/selected?job={dead.job_id}")

    def links(page: str, prefix: str) -> list[str]:
        text = client.get(page, headers={"X-Forwarded-Prefix": prefix, "Accept": "text/html"}).text
        return re.findall(r'(?:href|src|action|data-live)="([^"#]+)', html.unescape(text))

    for page in (*pages, f"/jobs/{dead.job_id}", f"/jobs/{pending.job_id}"):
        assert links(page, "/jobs/") == [f"/jobs{link}" for link in links(page, "")] != []
    for header, prefix in {"/": "", "a": "/a", "/a, /b": "/a/b", "//host": "/host", '/\\"': "/%5C%22"}.items():
        assert links("/", header)[0].startswith(f"{prefix}/static/")


def test_redirects_and_cookie_have_the_prefix(client: DashboardClient, server: str, directory: Path) -> None:
    token = Tokens(directory).create("ann", None, [Permission.ADMIN])
    client.headers.update({"X-Forwarded-Prefix": "/telha", "Authorization": f"Bearer {token}"})
    assert client.get("/static/live.js").status_code == 200
    assert client.get("/openapi.json").json()["servers"] == [{"url": "/telha"}]
    assert client.get("/dead/").headers["location"] == f"{server}/telha/dead"
    assert client.submit_form("/pauses", "/pauses", kind="mail").headers["location"] == "/telha/pauses"
    del client.headers["Authorization"]
    assert client.get("/dead").headers["location"] == "/telha/login?next=%2Fdead%3F"
    client.headers["X-Forwarded-Proto"] = "https"
    login = client.submit_form("/login", "/login", token=token, next="/dead").headers
    client.headers["Cookie"] = login["set-cookie"].partition(";")[0]  # the client keeps a secure cookie for https
    logout = client.submit_form("/login", "/logout").headers
    assert (login["location"], logout["location"]) == ("/telha/dead", "/telha/")
    assert {"Path=/telha", "Secure"} <= set(login["set-cookie"].split("; "))
    assert "Path=/telha;" in logout["set-cookie"]


@pytest.mark.quick
def test_sign_in_ignores_next_with_control_characters(client: DashboardClient, directory: Path) -> None:
    token = Tokens(directory).create("ann", None, [Permission.READ])
    for target in ("/\t/host", "/\n/host", "/\r\\host"):
        assert client.submit_form("/login", "/login", token=token, next=target).headers["location"] == "/"
