"""Dashboard tests in Chromium: operator workflows, live updates and accessibility."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, ConsoleMessage, Page, expect, sync_playwright

from telha_queue.job import JobRecord, JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.testing import ManualClock
from tests.pages.browsers import chromium

ACME = Scope.named("acme")
TIMEOUT_MS = 20_000
ERROR = """Traceback (most recent call last):
  File "parser.py", line 84, in parse
TimeoutError: no answer from the parser within 300 s"""

expect.set_options(timeout=TIMEOUT_MS)


@pytest.fixture(scope="module")
def browser() -> Iterator[Browser]:
    """A browser shared by the module, because startup is slow."""
    found = chromium()
    if found is None and "TELHA_NEEDS_BROWSER" in os.environ:
        pytest.fail("no Chromium is on the PATH")
    if found is None:
        pytest.skip("no Chromium is on the PATH; scripts/system-packages.sh system chromium-headless-shell gets one")
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=found)
        yield browser
        browser.close()


@pytest.fixture
def open_page(browser: Browser, server: str) -> Iterator[Callable[..., Page]]:
    """Open a page in a new context: `open_page("/jobs", color_scheme="dark")`. Script errors fail the test."""
    errors: list[str] = []
    contexts = []

    def go(path: str, **options: object) -> Page:
        context = browser.new_context(base_url=server, **options)
        contexts.append(context)
        page = context.new_page()
        page.set_default_timeout(TIMEOUT_MS)
        page.on("pageerror", lambda error: errors.append(str(error)))
        page.on("console", lambda message: errors.extend(_console_errors(message, page)))
        page.goto(path)
        return page

    yield go
    for context in contexts:
        context.close()
    assert errors == []


def _console_errors(message: ConsoleMessage, page: Page) -> Iterator[str]:
    """Yield a console error, unless it reports the page's own HTTP status, as error pages do."""
    if message.type == "error" and message.location["url"] != page.url:
        yield message.text


def complete_next(queue: Queue) -> JobRecord:
    lease = queue.lease_next(ACME, worker_id="host-b:7")
    assert lease is not None
    return queue.complete(lease)


@pytest.mark.parametrize("has_scripts", [True, False], ids=["scripts", "no scripts"])
def test_find_inspect_and_retry_dead_job(
    has_scripts: bool, open_page: Callable[..., Page], queue: Queue, make_dead_job: Callable[..., JobRecord]
) -> None:
    job = make_dead_job("ingest:pdf", ERROR, payload=b'{"path": "q3.pdf"}')
    page = open_page("/", java_script_enabled=has_scripts)
    page.get_by_role("link", name="Dead letters").first.click()
    page.get_by_role("link", name="ingest:pdf").click()
    expect(page.get_by_role("heading", level=1)).to_contain_text("ingest:pdf dead")
    expect(page.get_by_role("region", name="Dead: not retryable")).to_contain_text("no answer from the parser")
    page.get_by_role("button", name="Retry this job").click()
    expect(page.get_by_role("heading", level=1)).to_contain_text("ingest:pdf pending")
    assert complete_next(queue).job_id == job.job_id
    if not has_scripts:
        page.reload()
    expect(page.get_by_role("heading", level=1)).to_contain_text("ingest:pdf completed")
    expect(page.get_by_role("list").last).to_contain_text("by dashboard")


def test_live_updates_and_persistent_toggle(open_page: Callable[..., Page], queue: Queue) -> None:
    page = open_page("/")
    pending = page.get_by_role("link", name="Pending")
    expect(pending).to_contain_text("0")
    queue.enqueue(ACME, "mail")
    expect(pending).to_contain_text("1")
    live = page.get_by_role("button", name="Live")
    live.click()
    expect(live).to_have_attribute("aria-pressed", "false")
    page.reload()
    expect(live).to_have_attribute("aria-pressed", "false")


def test_live_refresh_keeps_details_expanded_or_collapsed(
    open_page: Callable[..., Page], queue: Queue, make_dead_job: Callable[..., JobRecord]
) -> None:
    for _ in range(2):
        make_dead_job("mail", "mailbox is full")
        make_dead_job("index", "disk is full")
    page = open_page("/dead")
    page.get_by_text("Example jobs").first.click()  # Only the first cause starts expanded.
    page.get_by_text("Example jobs").last.click()
    make_dead_job("index", "disk is full")
    expect(page.get_by_text("3 jobs, most recent")).to_be_visible()
    expect(page.get_by_role("link", name="index")).to_have_count(0)
    expect(page.get_by_role("link", name="mail")).to_have_count(2)


def test_bulk_retry_shows_preview(
    open_page: Callable[..., Page], queue: Queue, make_dead_job: Callable[..., JobRecord]
) -> None:
    for number in range(3):
        make_dead_job("mail", f"mailbox {number} is full")
    page = open_page("/dead")
    page.get_by_role("link", name="Retry 3").click()
    expect(page.get_by_text("Nothing has been changed yet")).to_be_visible()
    assert queue.counts()[JobState.DEAD] == 3
    page.get_by_role("button", name="Retry 3 jobs").click()
    expect(page.get_by_role("status")).to_contain_text("3 jobs requeued")
    assert queue.counts()[JobState.PENDING] == 3


@pytest.mark.parametrize("scheme", ["light", "dark"])
@pytest.mark.matrix(keep=["light"])
def test_no_accessibility_violations(
    scheme: str,
    open_page: Callable[..., Page],
    queue: Queue,
    clock: ManualClock,
    make_dead_job: Callable[..., JobRecord],
) -> None:
    job = make_dead_job("ingest:pdf", ERROR, payload=b'{"path": "q3.pdf"}')
    make_dead_job("ingest:pdf", ERROR)
    for _ in range(2):
        blocked = queue.enqueue(ACME, "mail", group="customer-7")
    queue.lease_next(ACME, worker_id="host-a:1")
    queue.set_limit("smtp", by="group", running=1)
    queue.set_weight(ACME, 3)
    queue.pause(kind="mail")
    page = open_page("/", color_scheme=scheme)
    paths = [
        "/",
        "/?scope=acme",
        "/jobs",
        f"/jobs/{job.job_id}",
        "/dead",
        "/dead/retry",
        "/pauses",
        "/limits",
        f"/jobs/{blocked.job_id}",
        "/login",
        "/jobs/x",
    ]
    for path in paths:
        page.goto(path)
        found = Axe().run(page, options={} if scheme == "light" else {"runOnly": ["color-contrast"]})
        assert found.violations_count == 0, f"{path}: {found.generate_report()}"


def test_skip_link_focuses_content(open_page: Callable[..., Page], make_dead_job: Callable[..., JobRecord]) -> None:
    make_dead_job()
    page = open_page("/")
    page.keyboard.press("Tab")
    expect(page.get_by_role("link", name="Skip to content")).to_be_focused()
    page.keyboard.press("Enter")
    expect(page.get_by_role("main")).to_be_focused()
    page.keyboard.press("Tab")
    expect(page.get_by_role("link", name="Pending")).to_be_focused()
