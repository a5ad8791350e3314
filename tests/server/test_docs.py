"""The tables and example requests in the pages on the server and its HTTP API match the code."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Callable
from typing import Any
from uuid import uuid4

import pytest

from telha_queue import Queue
from telha_queue.server import ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.http import errors
from telha_queue.server.mcp.tools import TOOLS
from tests.checks.pages import commands, page, quoted, table
from tests.server.conftest import ACME, HttpClientFactory

BASE_URL = "http://127.0.0.1:8640"
HTTP = page("docs/reference/http.md")
JOB_ID = re.compile(r"[0-9a-f]{8}-[0-9a-f-]{27}")
JSON_FIELD = re.compile(r'"(\w+)": (null|true|false|\d+|"[^"]*")')
BODIES = {
    "enqueue": [],
    "erase": {"scope": "acme", "confirm": "acme"},
    "retry": {},
    "cancel": {},
    "archive": {},
    "reschedule": {"priority": 5},
    "signals": {"name": "approved"},
    "limits": {"name": "x", "running": 1},
    "overrides": {"name": "x", "scope": "acme", "running": 1},
    "cooldown": {"name": "x", "secs": 1},
    "remove": {"name": "x"},
    "schedules": {"name": "x", "kind": "x", "every_secs": 60},
    "weights": {"scope": "acme", "weight": 2},
}
"""Request bodies by route suffix. Other POST routes are sent a kind."""


@pytest.mark.quick
def test_permission_table() -> None:
    assert [quoted(row["permission"]) for row in table(page("docs/guides/server.md"), "permission")] == [
        [permission.value] for permission in Permission
    ]


@pytest.mark.quick
def test_mcp_tool_table() -> None:
    documented = {
        quoted(row["tool"])[0]: quoted(row["permission"])[0] for row in table(page("docs/reference/server.md"), "tool")
    }
    assert documented == {name: tool.permission for name, tool in TOOLS.items()}


@pytest.mark.quick
def test_settings_table() -> None:
    for row in table(page("docs/reference/server.md"), "setting"):
        assert getattr(ServerSettings(), quoted(row["setting"])[0]) == int(row["default"])


def test_routes_require_the_documented_permissions(
    http_client: HttpClientFactory, make_token: Callable[..., str]
) -> None:
    rows = {quoted(row["request"])[0]: row for row in table(HTTP, "request")}
    for request, row in rows.items():
        needed = [*map(Permission, quoted(row["permission"]))]
        others = [each for each in Permission if each not in (*needed, Permission.ADMIN)]
        caller = http_client(make_token(request.replace("/", " "), permissions=others))
        method, path = request.format(job_id=uuid4(), number=1).split()
        body = BODIES.get(path.rpartition("/")[2], {"kind": "x"}) if method == "POST" else None
        if body and path.startswith("/v1/schedules/"):
            body = {"name": "x"}
        if path in ("/v1/bulk/retry", "/v1/bulk/cancel", "/v1/bulk/archive"):
            body = {"all": True}
        response = caller.request(
            method,
            path,
            json=body,
            params={"name": "x"} if path.endswith(("usage", "show", "overrides")) and not body else None,
        )
        assert (response.status_code, response.json()["error"]) == (403, "PermissionDenied"), request


def test_error_table() -> None:
    rows = table(HTTP, "status")
    documented = {name: int(row["status"]) for row in rows for name in quoted(row["error"]) if name != "Retry-After"}
    known = {kind.__name__: code for kind, code in errors._STATUS_CODES}
    assert documented == {name: code for name, code in known.items() if name != "LeaseConflict"}


def test_curl_examples(jobs: Queue, http_client: HttpClientFactory, make_token: Callable[..., str]) -> None:
    auth = f"Authorization: Bearer {make_token('operator', permissions=[Permission.ADMIN])}"
    jobs.enqueue(ACME, "ingest:md", b"q3.md")
    lease = jobs.lease_next(ACME, worker_id="w")
    assert lease is not None
    jobs.fail(lease, "no such file: q3.md", retryable=False)
    count = 0
    for command, printed in commands(HTTP):
        args = iter(shlex.split(JOB_ID.sub(str(lease.job_id), command.replace(BASE_URL, "").replace("$AUTH", auth))))
        assert next(args) == "curl"
        request: dict[str, Any] = {"method": "GET", "headers": {}}
        for arg in args:
            if arg == "-X":
                request["method"] = next(args)
            elif arg == "-H":
                name, _, value = next(args).partition(": ")
                request["headers"][name] = value
            elif arg == "-d":
                request |= {"content": next(args), "method": "POST"}
            else:
                request["url"] = arg
        response = http_client().request(**request)
        assert response.is_success, (command, response.text)
        expected = JSON_FIELD.findall(JOB_ID.sub(str(lease.job_id), printed))
        assert expected
        actual = JSON_FIELD.findall(json.dumps(response.json()))
        assert set(expected) <= set(actual), command
        count += 1
    assert count == HTTP.count("$ curl")
