"""The tables and example requests in docs/guides/server.md and docs/reference/http.md match the code."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Callable
from typing import Any
from uuid import uuid4

from fastapi.routing import APIRoute

from telha_queue import Queue
from telha_queue.server import ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.http import errors, queue, work_items
from telha_queue.server.mcp.tools import TOOLS
from tests.checks.pages import commands, page, quoted, table
from tests.server.conftest import ACME, Call

SERVED = "http://127.0.0.1:8640"
HTTP = page("docs/reference/http.md")
JOB_ID = re.compile(r"[0-9a-f]{8}-[0-9a-f-]{27}")
FACT = re.compile(r'"(\w+)": (null|true|false|\d+|"[^"]*")')
BODIES = {"cancel": {}, "reschedule": {"priority": 5}}
"""What such a request takes; all others take a kind."""


def test_permissions_are_those_of_the_table() -> None:
    assert [quoted(row["permission"]) for row in table(page("docs/guides/server.md"), "permission")] == [
        [permission.value] for permission in Permission
    ]


def test_tools_for_agents_are_those_of_the_table() -> None:
    told = {
        quoted(row["tool"])[0]: quoted(row["permission"])[0] for row in table(page("docs/guides/server.md"), "tool")
    }
    assert told == {name: tool.permission for name, tool in TOOLS.items()}


def test_limits_are_those_of_the_table() -> None:
    for row in table(page("docs/guides/server.md"), "setting"):
        assert getattr(ServerSettings(), quoted(row["setting"])[0]) == int(row["default"])


def test_routes_are_those_of_the_table_and_take_its_permissions(call: Call, token_of: Callable[..., str]) -> None:
    rows = {quoted(row["request"])[0]: row for row in table(HTTP, "request")}
    routes = [route for part in (work_items, queue) for route in part.router.routes if isinstance(route, APIRoute)]
    assert rows.keys() == {f"{method} {route.path}" for route in routes for method in route.methods}
    for request, row in rows.items():
        needed = Permission(quoted(row["permission"])[0])
        others = [each for each in Permission if each not in (needed, Permission.ADMIN)]
        caller = call(token_of(request.replace("/", " "), may=others))
        method, path = request.format(job_id=uuid4()).split()
        given = BODIES.get(path.rpartition("/")[2], {"kind": "x"}) if method == "POST" else None
        answer = caller.request(method, path, json=given)
        assert (answer.status_code, answer.json()["error"]) == (403, "PermissionDenied"), request


def test_refusals_are_those_of_the_table() -> None:
    rows = table(HTTP, "status")
    told = {name: int(row["status"]) for row in rows for name in quoted(row["error"]) if name != "Retry-After"}
    known = {kind.__name__: code for kind, code in errors._STATUS_CODES}
    assert told == {name: code for name, code in known.items() if name != "LeaseConflict"}


def test_requests_get_the_answers_that_are_shown(jobs: Queue, call: Call) -> None:
    jobs.enqueue(ACME, "ingest:md", b"q3.md")
    lease = jobs.lease_next(ACME, worker_id="w")
    assert lease is not None
    jobs.fail(lease, "no such file: q3.md", retryable=False)
    tried = 0
    for command, shown in commands(HTTP):
        words = iter(shlex.split(JOB_ID.sub(str(lease.job_id), command.replace(SERVED, ""))))
        assert next(words) == "curl"
        request: dict[str, Any] = {"method": "GET", "headers": {}}
        for word in words:
            if word == "-X":
                request["method"] = next(words)
            elif word == "-H":
                name, _, value = next(words).partition(": ")
                request["headers"][name] = value
            elif word == "-d":
                request |= {"content": next(words), "method": "POST"}
            else:
                request["url"] = word
        answer = call().request(**request)
        assert answer.is_success, (command, answer.text)
        facts = FACT.findall(JOB_ID.sub(str(lease.job_id), shown))
        assert facts
        given = FACT.findall(json.dumps(answer.json()))
        assert set(facts) <= set(given), command
        tried += 1
    assert tried == HTTP.count("$ curl")
