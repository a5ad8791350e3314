"""Dashboard tests over HTTP: content, forms, authorization and escaping."""

from __future__ import annotations

import re
from collections.abc import Callable
from html import unescape
from pathlib import Path
from uuid import uuid4

import pytest

from telha_queue.job import JobRecord, JobState, last_error
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.pages.client import DashboardClient

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
MARKUP = "</pre><script>alert(1)</script>'\""


@pytest.fixture
def sign_in(client: DashboardClient, directory: Path) -> Callable[..., object]:
    """Sign the client in with a new token: `sign_in("read:work_item", scope=ACME)`."""

    def enter(*permissions: str, scope: Scope | None = None) -> object:
        scopes = None if scope is None else [scope]
        token = Tokens(directory).create("alice", scopes, [Permission(name) for name in permissions])
        return client.submit_form("/login", "/login", token=token, next="/jobs")

    return enter


@pytest.mark.parametrize(
    "path", ["/", "/?scope=acme", "/jobs", "/jobs?state=dead", "/dead", "/dead/retry", "/pauses", "/limits"]
)
def test_job_content_is_escaped(
    path: str, client: DashboardClient, queue: Queue, make_dead_job: Callable[..., JobRecord]
) -> None:
    job = make_dead_job(MARKUP, f"{MARKUP}\u202e\x1b", payload=MARKUP.encode())
    queue.set_limit(MARKUP, kinds=MARKUP, by="group", running=1)
    queue.enqueue(ACME, MARKUP, group=MARKUP)
    blocked = queue.enqueue(ACME, MARKUP, group=MARKUP)
    queue.lease_next(ACME, worker_id=MARKUP)
    queue.pause(ACME, MARKUP, actor=MARKUP)
    for page in (client.get(path), client.get(f"/jobs/{job.job_id}"), client.get(f"/jobs/{blocked.job_id}")):
        assert page.status_code == 200
        assert "&lt;script&gt;alert(1)" in page.text
        assert "<script>alert" not in page.text
        assert not {"\u202e", "\x1b"} & set(page.text)


def test_content_security_policy(client: DashboardClient) -> None:
    for path in ("/", "/jobs/nonsense", "/login", f"/jobs/{uuid4()}"):
        policy = client.get(path).headers["content-security-policy"]
        assert "default-src 'none'" in policy
        assert "frame-ancestors 'none'" in policy
        assert "unsafe" not in policy


def test_payload_downloads_as_attachment(client: DashboardClient, make_dead_job: Callable[..., JobRecord]) -> None:
    job = make_dead_job(payload=b"<script>alert(1)</script>")
    response = client.get(f"/jobs/{job.job_id}/contents?what=payload")
    assert response.text == "<script>alert(1)</script>"
    assert response.headers["content-type"] == "application/octet-stream"
    assert response.headers["content-disposition"].startswith("attachment")
    assert client.get(f"/jobs/{job.job_id}/contents?what=key").status_code == 404


FORMS = ["/jobs/{}/retry", "/jobs/{}/cancel", "/dead/retry", "/pauses", "/pauses/resume", "/logout"]


@pytest.mark.parametrize("form", FORMS)
def test_forms_reject_csrf(
    form: str, client: DashboardClient, queue: Queue, make_dead_job: Callable[..., JobRecord]
) -> None:
    job = make_dead_job()
    for fields in ({}, {"form_token": "0" * 64}):
        assert client.post(form.format(job.job_id), data={"kind": "mail", **fields}).status_code == 403
    own = client.get("/pauses").text.partition('name="form_token" value="')[2][:64]
    request = {"data": {"kind": "mail", "form_token": own}, "headers": {"Origin": "http://evil.example"}}
    assert client.post(form.format(job.job_id), **request).status_code == 403
    assert queue.find(job.job_id) == job
    assert queue.paused() == []


def test_retry_and_cancel_forms(client: DashboardClient, queue: Queue, make_dead_job: Callable[..., JobRecord]) -> None:
    job = make_dead_job()
    page = f"/jobs/{job.job_id}"
    assert client.submit_form(page, f"{page}/retry").headers["location"] == page
    assert queue.find(job.job_id).state == JobState.PENDING
    assert client.submit_form(page, f"{page}/retry").status_code == 409  # Already retried.
    client.submit_form(page, f"{page}/cancel", reason="the customer has left")
    assert last_error(queue.find(job.job_id)) == "by dashboard: the customer has left"


def test_bulk_retry_preview_and_submit(
    client: DashboardClient, queue: Queue, make_dead_job: Callable[..., JobRecord]
) -> None:
    for number in range(3):
        make_dead_job("mail", f"mailbox {number} is full")
    other = make_dead_job("index", "disk is full")
    page = "/dead/retry?error=is+full&kind=mail"
    assert "Retry 3 jobs" in client.get(page).text
    assert queue.counts()[JobState.DEAD] == 4
    assert (
        client.submit_form(page, "/dead/retry", error="is full", kind="mail").headers["location"] == "/dead?retried=3"
    )
    assert [job.job_id for job in queue.list(state=JobState.DEAD)] == [other.job_id]
    assert "3 jobs requeued" in client.get("/dead?retried=3").text


def test_blocked_job_links_to_dependencies(client: DashboardClient, queue: Queue) -> None:
    first = queue.enqueue(ACME, "ingest")
    blocked = queue.enqueue(ACME, "index", depends_on=[first])
    assert f'href="/jobs/{first.job_id}"' in client.get(f"/jobs/{blocked.job_id}").text


def test_search_by_id_or_kind_prefix(client: DashboardClient, make_dead_job: Callable[..., JobRecord]) -> None:
    job = make_dead_job()
    assert client.get(f"/find?q=+work_item:{job.job_id}").headers["location"] == f"/jobs/{job.job_id}"
    assert client.get("/find?q=ingest:&scope=acme").headers["location"] == "/jobs?scope=acme&kind=ingest%3A"
    assert client.get(f"/find?q={uuid4()}").status_code == 404


def test_pagination_covers_all_jobs(client: DashboardClient, queue: Queue) -> None:
    job_ids = {str(queue.enqueue(ACME, "mail").job_id) for _ in range(120)}
    path, seen, pages = "/jobs?kind=mail", set(), 0
    while path:
        text = client.get(path).text
        seen |= {job_id for job_id in job_ids if f"/jobs/{job_id}" in text}
        path = text.partition('rel="next"')[0].rpartition('<a href="')[2].partition('"')[0].replace("&amp;", "&")
        path, pages = (path if 'rel="next"' in text else ""), pages + 1
    assert (seen, pages) == (job_ids, 3)


def test_filters_are_applied_or_rejected(
    client: DashboardClient, queue: Queue, make_dead_job: Callable[..., JobRecord]
) -> None:
    dead, waiting = make_dead_job(), queue.enqueue(ACME, "mail")
    for query in ("state=dead", "state=failed", "status=dead", "status=failed"):
        text = client.get(f"/jobs?{query}").text
        assert (str(dead.job_id) in text, str(waiting.job_id) in text) == (True, False)
    for path in ("/jobs?state=daed", "/jobs?sate=dead", "/dead?state=dead", "/?kind=mail"):
        assert client.get(path).status_code == 422


def test_no_broken_links(client: DashboardClient, queue: Queue, make_dead_job: Callable[..., JobRecord]) -> None:
    for number in range(51):  # so that the list has a second page
        make_dead_job("mail" if number else "index", "disk is full", payload=b"x")
    queue.enqueue(ACME, "mail", b"x", depends_on=[queue.enqueue(ACME, "mail", b"x")])
    queue.pause(ACME, "mail")
    to_visit, seen = ["/", "/?scope=acme"], set()
    while to_visit:
        path = to_visit.pop()
        page = re.sub("[0-9a-f-]{36}", "ID", path)
        if page not in seen:
            seen.add(page)
            response = client.get(path)
            assert response.status_code in (200, 303), path
            to_visit += map(unescape, re.findall(r'href="(/[^"]*)"', response.text))
    assert {"/jobs?state=dead&after=ID", "/jobs/ID?scope=acme", "/jobs/ID/contents?what=payload"} <= seen


def test_pause_and_resume_forms(client: DashboardClient, queue: Queue) -> None:
    client.submit_form("/pauses", "/pauses", paused_scope="acme", kind="mail")
    assert [(pause.scope, pause.kind) for pause in queue.paused()] == [(ACME, "mail")]
    assert "kind mail in scope acme" in client.get("/").text
    client.submit_form("/pauses", "/pauses/resume", paused_scope="acme", kind="mail")
    assert queue.paused() == []


def test_sign_in_and_out(client: DashboardClient, sign_in: Callable[..., object]) -> None:
    response = sign_in("read:work_item")
    assert (response.status_code, response.headers["location"]) == (303, "/jobs")
    assert "HttpOnly" in response.headers["set-cookie"]
    assert client.get("/").status_code == 200
    client.submit_form("/", "/logout")
    assert client.get("/jobs?state=dead").headers["location"] == "/login?next=%2Fjobs%3Fstate%3Ddead"


def test_sign_in_rejects_bad_token_and_open_redirect(client: DashboardClient, sign_in: Callable[..., object]) -> None:
    sign_in("read:work_item")
    client.cookies.clear()
    response = client.submit_form("/login", "/login", token="telha_1234_5678")
    assert response.status_code == 401
    assert "set-cookie" not in response.headers
    for next_url in ("//evil.example", "/\\evil.example", "https://evil.example"):
        assert 'name="next" value="/"' in client.get(f"/login?next={next_url}").text


def test_read_only_token_cannot_retry(
    client: DashboardClient, sign_in: Callable[..., object], queue: Queue, make_dead_job: Callable[..., JobRecord]
) -> None:
    job = make_dead_job()
    page = f"/jobs/{job.job_id}"
    sign_in("read:work_item")
    assert "Retry" not in client.get(page).text
    assert client.submit_form(page, f"{page}/retry").status_code == 403
    assert queue.find(job.job_id) == job


def test_tenant_isolation(
    client: DashboardClient, sign_in: Callable[..., object], make_dead_job: Callable[..., JobRecord]
) -> None:
    own, foreign = make_dead_job("mail"), make_dead_job("secret", scope=GLOBEX)
    sign_in("read:work_item", "write:work_item", scope=ACME)
    for path in ("/", "/jobs", "/dead"):
        text = client.get(path).text
        assert "mail" in text
        assert "secret" not in text
        assert "globex" not in text
    assert client.get(f"/jobs/{own.job_id}").status_code == 200
    assert client.get("/jobs?scope=globex").status_code == 403
    unknown = uuid4()
    responses = [client.get(f"/jobs/{job_id}") for job_id in (foreign.job_id, unknown)]
    assert [response.status_code for response in responses] == [404, 404]
    assert responses[0].text.replace(str(foreign.job_id), "") == responses[1].text.replace(str(unknown), "")
