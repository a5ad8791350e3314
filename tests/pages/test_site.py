"""Dashboard tests over HTTP: content, forms, authorization and escaping."""

from __future__ import annotations

import re
from collections.abc import Callable
from html import unescape
from pathlib import Path
from urllib.parse import parse_qsl, quote
from uuid import uuid4

import pytest

from telha_queue.job import JobRecord, JobState, shown_error
from telha_queue.queue import Queue
from telha_queue.reports import WorkerSchedule
from telha_queue.scope import Scope
from telha_queue.server.access import Permission
from telha_queue.server.pages.site import POST_VIEWS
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


PAGES = ["/", "/?scope=acme", "/jobs", "/jobs?state=dead", "/dead", "/dead/retry", "/pauses", "/limits"]
PAGES += ["/workers", "/schedules", "/bulk/cancel", f"/find?q={quote(MARKUP)}", "/jobs?header=<script>alert(1)"]


def test_job_content_is_escaped(client: DashboardClient, queue: Queue, make_dead_job: Callable[..., JobRecord]) -> None:
    job = make_dead_job(MARKUP, f"{MARKUP}\u202e\x1b", payload=MARKUP.encode())
    queue.set_limit(MARKUP, kinds=MARKUP, by="group", running=1)
    queue.enqueue(ACME, MARKUP, group=MARKUP)
    blocked = queue.enqueue(ACME, MARKUP, group=MARKUP)
    queue.lease_next(ACME, worker_id=MARKUP)
    queue.pause(ACME, MARKUP, actor=MARKUP)
    queue.announce_worker(ACME, MARKUP, worker_id="w", started_at=1, schedules=[WorkerSchedule(MARKUP, ACME, MARKUP)])
    for path in (*PAGES, f"/jobs/{job.job_id}", f"/jobs/{blocked.job_id}", f"/jobs/{job.job_id}/copy"):
        page = client.get(path)
        assert page.status_code == 200
        assert "&lt;script&gt;alert(1)" in page.text, path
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


FORMS = [path.format(job_id="{}", action="retry", number=1) for path in POST_VIEWS]


def test_forms_reject_csrf(client: DashboardClient, queue: Queue, make_dead_job: Callable[..., JobRecord]) -> None:
    job = make_dead_job()
    own = client.get("/pauses").text.partition('name="form_token" value="')[2].partition('"')[0]
    for form in FORMS:
        for fields in ({}, {"form_token": "0" * 64}):
            assert client.post(form.format(job.job_id), data={"kind": "mail", **fields}).status_code == 403, form
        request = {"data": {"kind": "mail", "form_token": own}, "headers": {"Origin": "http://evil.example"}}
        assert client.post(form.format(job.job_id), **request).status_code == 403, form
    assert queue.list() == [job]
    assert queue.paused() == []


def test_retry_and_cancel_forms(client: DashboardClient, queue: Queue, make_dead_job: Callable[..., JobRecord]) -> None:
    job = make_dead_job()
    page = f"/jobs/{job.job_id}"
    assert client.submit_form(page, f"{page}/retry").headers["location"] == page
    assert queue.find(job.job_id).state == JobState.PENDING
    assert client.submit_form(page, f"{page}/retry").status_code == 409  # Already retried.
    client.submit_form(page, f"{page}/cancel", reason="the customer has left")
    assert shown_error(queue.find(job.job_id)) == "by dashboard: the customer has left"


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
        page, _, query = re.sub("/[0-9a-f-]{36}", "/ID", path).partition("?")
        names = {(page, name) for name, _ in parse_qsl(query)} | {(page, "")}
        if not names <= seen:
            seen |= names
            response = client.get(path)
            assert response.status_code in (200, 303), path
            to_visit += map(unescape, re.findall(r'href="(/[^"]*)"', response.text))
    assert {("/jobs", "after"), ("/jobs/ID", "scope"), ("/jobs/ID/contents", "what"), ("/bulk/retry", "cause")} <= seen


def test_pause_and_resume_forms(client: DashboardClient, queue: Queue) -> None:
    client.submit_form("/pauses", "/pauses", paused_scope="acme", kind="mail")
    assert [(pause.scope, pause.kind) for pause in queue.paused()] == [(ACME, "mail")]
    assert "kind mail in scope acme" in client.get("/").text
    client.submit_form("/pauses", "/pauses/resume", paused_scope="acme", kind="mail")
    assert queue.paused() == []


def test_pause_that_matches_nothing_warns(client: DashboardClient, queue: Queue) -> None:
    queue.enqueue(ACME, "mail:send")
    client.submit_form("/pauses", "/pauses", kind="mail:send")
    assert "Warning" not in client.text_of("/pauses")
    client.submit_form("/pauses", "/pauses", kind="mail")
    assert re.search(r"Warning: no job matches the pause of kind mail in .*mail:send", client.text_of("/pauses"))


def test_unknown_url_is_html_only_for_browsers(client: DashboardClient) -> None:
    browser = {"Accept": "text/html,*/*;q=0.8"}
    for path in ("/nope", "/jobs/a/b/", "/<b>"):
        page = client.get(path, headers=browser, follow_redirects=True)
        assert (page.status_code, page.headers["content-type"]) == (404, "text/html; charset=utf-8")
        assert "Page not found" in page.text
        assert "<b>" not in page.text
        assert client.get(path).json()["error"] == "NotFound"
    assert client.get("/dead/", headers=browser).headers["location"].endswith("/dead")
    assert client.get("/logout", headers=browser).status_code == 405
    assert client.post("/nope", headers=browser).status_code == 404


def test_times_have_a_zone(client: DashboardClient, queue: Queue, make_dead_job: Callable[..., JobRecord]) -> None:
    jobs = make_dead_job(), queue.enqueue(ACME, "mail", delay_secs=60, expires_secs=3600)
    for path in ("/bulk/retry?since=1h", *(f"/jobs/{job.job_id}" for job in jobs)):
        assert set(re.findall(r"\d\d:\d\d:\d\d[.\d]* ?(\w*)", client.text_of(path))) == {"UTC"}


def test_overview_pages_through_kinds_and_scopes(client: DashboardClient, queue: Queue) -> None:
    for number in range(25):
        queue.enqueue(Scope.named(f"tenant{number:02}"), f"kind{number:02}")
    page = client.link(client.link(client.link("/", "More kinds"), "More scopes"), "More kinds")
    text = client.text_of(page)
    assert re.findall(r"kind\d+", text) == ["kind24"]
    assert re.findall(r"tenant\d+", text) == [f"tenant{number}" for number in range(12, 24)]
    assert client.link(page, "More kinds") is None
    assert "kind12" in client.text_of(client.link(page, "Previous kinds"))
    assert "kind24" in client.text_of("/?kinds_page=99")
    assert client.get("/?kinds_page=two").status_code == 422


def test_sign_in_and_out(client: DashboardClient, sign_in: Callable[..., object]) -> None:
    response = sign_in("read:work_item")
    assert (response.status_code, response.headers["location"]) == (303, "/jobs")
    assert "HttpOnly" in response.headers["set-cookie"]
    assert client.get("/").status_code == 200
    forged = client.post("/logout")
    assert (forged.status_code, "Sign out" in forged.text, client.get("/").status_code) == (403, True, 200)
    assert [client.submit_form("/", "/logout").headers["location"] for _ in range(2)] == ["/", "/"]
    assert client.get("/jobs?state=dead").headers["location"] == "/login?next=%2Fjobs%3Fstate%3Ddead"


@pytest.mark.quick
def test_a_token_that_cannot_read_is_not_signed_in(sign_in: Callable[..., object]) -> None:
    response = sign_in(Permission.ENQUEUE.value)
    assert "needs a token with the permission read:work_item" in response.text
    assert "set-cookie" not in response.headers


def test_error_pages_have_the_navigation(client: DashboardClient, sign_in: Callable[..., object]) -> None:
    sign_in("read:work_item", scope=ACME)
    for path in (f"/jobs/{uuid4()}", "/?scope=globex", "/limits/add", "/nope"):
        html = client.get(path, headers={"Accept": "text/html"}).text
        assert ("card failure" in html, "Dead letters" in html, "Sign out" in html) == (True, True, True), path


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
    for path in (page, "/", "/jobs", "/dead"):
        assert not re.search(r"Retry\b|matching…|Edit a copy", client.text_of(path))
    for form in (f"{page}/retry", f"{page}/run", "/bulk/retry", "/bulk/archive"):
        assert client.submit_form(page, form).status_code == 403
    assert client.submit_form(page, f"{page}/priority", priority="1").status_code == 403
    assert client.submit_form(page, f"{page}/copy").status_code == 403
    assert queue.list() == [job]


def test_tenant_isolation(
    client: DashboardClient, sign_in: Callable[..., object], make_dead_job: Callable[..., JobRecord]
) -> None:
    own, foreign = make_dead_job("mail"), make_dead_job("secret", scope=GLOBEX)
    sign_in("read:work_item", "write:work_item", scope=ACME)
    for path in ("/", "/jobs", "/dead", "/bulk/retry", "/jobs?worker=host"):
        text = client.get(path).text
        assert "mail" in text
        assert "secret" not in text
        assert "globex" not in text
    assert client.get(f"/jobs/{own.job_id}").status_code == 200
    denied = client.get("/jobs?scope=globex")
    assert (denied.status_code, "<b>Scope:</b>" in denied.text) == (403, True)
    for text in ("globex", "secret", foreign.job_id, foreign.job_id.hex[:-1]):
        assert client.get(f"/find?q={text}").status_code == 404
    assert client.submit_form("/", "/bulk/retry?scope=globex&preview=1~~~1").status_code == 403
    unknown = uuid4()
    responses = [client.get(f"/jobs/{job_id}") for job_id in (foreign.job_id, unknown)]
    assert [response.status_code for response in responses] == [404, 404]
    assert len({re.sub(rf"{foreign.job_id}|{unknown}|\w{{96}}", "", response.text) for response in responses}) == 1
