"""Dashboard tests in Chromium: operator workflows, live updates and accessibility."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from pathlib import Path
from uuid import UUID

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, ConsoleMessage, Page, expect, sync_playwright

from telha_queue.job import JobRecord, JobSpec, JobState, Unique
from telha_queue.queue import Queue
from telha_queue.schedules import pause_schedule, set_schedule
from telha_queue.scope import Scope
from telha_queue.server.serve import Server
from telha_queue.server.settings import ServerSettings
from telha_queue.testing import ManualClock
from tests.metered_workload import metered_workload
from tests.pages.browsers import chromium
from tests.pages.workload import enqueue_ticks
from tests.sample_workflow import Ingest, hostile_workflow, long_workflow

ACME = Scope.named("acme")
TIMEOUT_MS = 20_000
ERROR = """Traceback (most recent call last):
  File "parser.py", line 84, in parse
TimeoutError: no answer from the parser within 300 s"""
LONG_ERROR = ERROR.replace("parse\n", "parse\n" + "    return parse(page)\n" * 60)
HEBREW = "\u05d3\u05d5\u05d0\u05e8"
VIEWPORTS = {"desktop": {"width": 1280, "height": 720}, "phone": {"width": 390, "height": 664}}
SHORT_TIMERS = """{
  const original = window.setTimeout;
  window.setTimeout = (run, ms, ...rest) => original(run, ms >= 1000 && ms < 20000 ? ms / 10 : ms, ...rest);
}"""
"""Shortens the pauses of live.js between refreshes and reconnections, but not its timeouts."""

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


@pytest.fixture(autouse=True)
def fast_polling(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("telha_queue.server.pages.live.POLL_SECS", 0.1)


@pytest.fixture
def open_page(browser: Browser, server: str) -> Iterator[Callable[..., Page]]:
    """Open a page in a new context: `open_page("/jobs", color_scheme="dark")`. Script errors fail the test."""
    errors: list[str] = []
    contexts = []

    def go(path: str, **options: object) -> Page:
        context = browser.new_context(base_url=server, **options)
        context.add_init_script(SHORT_TIMERS)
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
    expect(page.get_by_role("region", name="Dead: not retried automatically")).to_contain_text(
        "no answer from the parser"
    )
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


@pytest.mark.parametrize("viewport", VIEWPORTS.values(), ids=VIEWPORTS)
def test_operator_retries_a_new_incident_among_old_dead_jobs(
    viewport: dict[str, int], open_page: Callable[..., Page], queue: Queue, clock: ManualClock, make_dead_jobs
) -> None:
    for error in ("disk", "quota", "schema", "network", "parser"):
        make_dead_jobs(220, "index", f"{error} error")
    clock.advance(secs=30 * 86400)
    make_dead_jobs(103, "mail", "SMTPError: mailbox {} is full")
    clock.advance(secs=240)
    page = open_page("/", viewport=viewport)
    row = page.get_by_role("row").filter(has_text="SMTPError: mailbox … is full")
    expect(row).to_be_in_viewport(ratio=1)
    row.get_by_role("link", name="Retry 103").click()
    expect(page.get_by_text("Nothing has been changed yet")).to_be_visible()
    assert queue.counts()[JobState.DEAD] == 1203
    page.get_by_role("button", name="Retry 103 jobs").click()
    expect(page.get_by_role("status")).to_contain_text("103 jobs requeued")
    expect(page.get_by_role("link", name="Pending 103")).to_be_visible()
    queue.complete_many(queue.lease_many(ACME, 1000, worker_id="host-b:7"))
    expect(page.get_by_role("link", name="Completed 103")).to_be_visible()
    expect(page.get_by_role("link", name="Dead 1,100")).to_be_visible()


def test_focused_button_stays_with_its_job(
    open_page: Callable[..., Page], queue: Queue, clock: ManualClock, make_dead_job: Callable[..., JobRecord]
) -> None:
    gone, kept = (make_dead_job("mail", "mailbox is full") for _ in range(2))
    page = open_page("/dead")
    page.get_by_role("button", name=str(gone.job_id)).focus()
    queue.purge(ACME, [gone.job_id])
    make_dead_job("mail", "mailbox is full")
    clock.advance(secs=1)  # The counts are as before, so only the time shows that the page is stale.
    expect(page.get_by_text(str(gone.job_id))).to_have_count(0)
    expect(page.locator("button:focus")).to_have_count(0)

    button = page.get_by_role("button", name=str(kept.job_id))
    button.focus()
    clock.advance(secs=1)
    for error in ("mailbox is full", *["disk is full"] * 4):  # Both the row and its cause move down.
        make_dead_job("mail", error)
    expect(page.get_by_role("heading", level=2)).to_have_text(["disk is full", "mailbox is full"])
    for _ in range(2):  # The cause moves up again.
        make_dead_job("mail", "mailbox is full")
    expect(page.get_by_role("heading", level=2)).to_have_text(["mailbox is full", "disk is full"])
    expect(button).to_be_focused()
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", level=1)).to_contain_text("mail pending")
    assert [job.job_id for job in queue.list(state=JobState.PENDING)] == [kept.job_id]


def test_lost_connection_is_announced_until_the_server_returns(browser: Browser, queue: Queue, directory: Path) -> None:
    with browser.new_context() as context:
        context.add_init_script(SHORT_TIMERS)
        page = context.new_page()
        with Server(queue, directory, ServerSettings(grpc=None, http="127.0.0.1:0")) as server:
            address = server.listeners[0].address
            page.goto(address)
            expect(page.get_by_role("button", name="Live")).to_be_visible()
        expect(page.get_by_role("alert")).to_contain_text("Connection lost")
        queue.enqueue(ACME, "mail")
        with Server(queue, directory, ServerSettings(grpc=None, http=address.removeprefix("http://"))):
            expect(page.get_by_role("link", name="Pending 1")).to_be_visible()
            expect(page.get_by_text("Connection lost")).to_have_count(0)


def test_unedited_copy_has_the_same_payload(open_page: Callable[..., Page], queue: Queue) -> None:
    page = open_page("/login")
    for payload in (b"\na\r\nb\rc\n ", "\ufeffé\x85\u2028</textarea>&amp;".encode(), bytes(range(256)), b""):
        job = queue.enqueue(ACME, "mail", payload, headers={" a=b": "c "})
        page.goto(f"/jobs/{job.job_id}")
        page.get_by_role("link", name="Edit a copy").click()
        expect(page.get_by_role("button", name="Live")).to_be_hidden()
        page.get_by_label("Kind", exact=True).fill("sms")
        page.get_by_role("button", name="Enqueue the copy").click()
        expect(page.get_by_role("heading", level=1)).to_contain_text("sms pending")
        (copy,) = queue.list(newest=True, limit=1)
        assert (copy.kind, copy.payload, copy.headers) == ("sms", payload, job.headers)


def test_filter_form_leads_to_a_bulk_action(open_page: Callable[..., Page], queue: Queue) -> None:
    queue.enqueue_many(Scope.named("acme "), [JobSpec("mail"), JobSpec("mail"), JobSpec("mailer")])
    page = open_page("/jobs?scope=acme+&state=pending", java_script_enabled=False)
    page.get_by_text("Filter", exact=True).click()
    page.get_by_label("Kind", exact=True).fill(" mail ")
    page.get_by_label("Since").fill("yesterday")
    page.get_by_role("button", name="Apply filter").click()
    expect(page.get_by_role("main").get_by_role("alert")).to_contain_text("Since: invalid time 'yesterday'")
    page.get_by_label("Since").fill("1h")
    page.get_by_role("button", name="Apply filter").click()
    page.get_by_role("link", name="Cancel matching").click()
    page.get_by_role("button", name="Cancel 2 jobs").click()
    expect(page.get_by_role("status")).to_contain_text("2 jobs cancelled")
    assert [job.kind for job in queue.list(state=JobState.PENDING)] == ["mailer"]


def test_long_error_scrolls_with_the_keyboard(
    open_page: Callable[..., Page], make_dead_job: Callable[..., JobRecord]
) -> None:
    page = open_page(f"/jobs/{make_dead_job(error=LONG_ERROR).job_id}")
    page.get_by_role("link", name="Edit a copy").focus()
    page.keyboard.press("Tab")
    error = page.get_by_label("Error message")
    expect(error).to_be_focused()
    expect(page.get_by_role("paragraph").filter(has_text="TimeoutError")).to_be_in_viewport()
    page.keyboard.press("End")
    expect(error).not_to_have_js_property("scrollTop", 0)


def test_right_to_left_name_does_not_reorder_its_count(open_page: Callable[..., Page], make_dead_job) -> None:
    make_dead_job(HEBREW)
    chip = open_page("/dead").locator(".chip").first
    name, whole = chip.get_by_text(HEBREW, exact=True).bounding_box(), chip.bounding_box()
    assert name["x"] - whole["x"] < whole["x"] + whole["width"] - name["x"] - name["width"]


@pytest.fixture
def all_pages(queue: Queue, clock: ManualClock, make_dead_job: Callable[..., JobRecord]) -> dict[str, list[str]]:
    """The path of every page, by group, with contents that exercise its optional parts and its layout."""
    long_name = "billing.invoices.generate_monthly_statement_for_customer"
    job = make_dead_job("ingest:pdf", LONG_ERROR, payload=b'{"path": "q3.pdf"}')
    make_dead_job("ingest:pdf", LONG_ERROR)
    make_dead_job(long_name, "E" * 300, Scope.tenant(UUID(int=7), UUID(int=9)))
    make_dead_job(HEBREW, HEBREW)
    for _ in range(2):
        blocked = queue.enqueue(ACME, "mail", group="customer-7")
    queue.lease_next(ACME, worker_id=long_name)
    delayed = queue.enqueue(ACME, "index", delay_secs=60, depends_on=[job], unique=Unique("a"), idempotency_key="b")
    queue.enqueue_many(ACME, [JobSpec(f"report:{letter}") for letter in "abcdefghijkl"])
    queue.set_limit("smtp", by="group", running=1)
    queue.set_weight(ACME, 3)
    queue.pause(kind="mail")
    queue.pause(kind="ingest")
    schedule = enqueue_ticks(queue, "backup", ERROR)
    for name in (long_name, "nightly"):
        set_schedule(queue, ACME, name, JobSpec(HEBREW), cron="0 2 * * *", zone="Europe/Berlin")
    pause_schedule(queue, ACME, "nightly")
    clock.advance(secs=11)
    queue.announce_worker(None, [long_name, HEBREW], worker_id="host-b:7", started_at=1, schedules=[schedule])
    return {
        "incident": ["/", "/dead", f"/jobs/{job.job_id}"],
        "fix": ["/jobs?kind=i", "/bulk/retry"],
        "other": [
            *("/?scope=acme&retried=2", "/jobs", "/jobs?since=yesterday", "/find?q=in"),
            *(f"/jobs/{blocked.job_id}", f"/jobs/{delayed.job_id}", f"/jobs/{delayed.job_id}/copy"),
            *("/schedules/add", "/schedules/edit?name=nightly&schedule_scope=acme"),
            *("/workers", "/schedules", "/pauses", "/limits", "/login", "/jobs/x", "/unknown"),
        ],
    }


@pytest.mark.parametrize("scheme", ["light", "dark"])
@pytest.mark.parametrize("viewport", VIEWPORTS.values(), ids=VIEWPORTS)
@pytest.mark.parametrize("group", ["incident", "fix", "other"])
def test_pages_are_accessible_and_fit_the_screen(
    group: str, scheme: str, viewport: dict[str, int], open_page: Callable[..., Page], all_pages: dict[str, list[str]]
) -> None:
    page = open_page("/login", color_scheme=scheme, viewport=viewport)
    for path in all_pages[group]:
        check_layout(page, path)


def check_layout(page: Page, path: str) -> None:
    page.goto(path)
    page.locator("details").evaluate_all("all => all.forEach((details) => (details.open = true))")
    found = Axe().run(page)
    assert found.violations_count == 0, f"{path}: {found.generate_report()}"
    too_wide = "all => all.filter((box) => box.scrollWidth > box.clientWidth).map((box) => box.innerText)"
    assert page.locator("html, .card").evaluate_all(too_wide) == [], path


@pytest.mark.parametrize("scheme", ["light", "dark"])
@pytest.mark.parametrize("viewport", VIEWPORTS.values(), ids=VIEWPORTS)
def test_workflow_pages_are_accessible_and_fit_the_screen(
    scheme: str, viewport: dict[str, int], open_page: Callable[..., Page], queue: Queue, clock: ManualClock
) -> None:
    dead = Ingest(queue, clock, pages=12).signal("note", [LONG_ERROR]).finish()
    page = open_page("/login", color_scheme=scheme, viewport=viewport)
    for path in (f"{dead.job_id}?gather=2", hostile_workflow(queue).job_id, long_workflow(queue, 26).job_id):
        check_layout(page, f"/jobs/{path}")


@pytest.mark.parametrize("scheme", ["light", "dark"])
@pytest.mark.parametrize("viewport", VIEWPORTS.values(), ids=VIEWPORTS)
def test_limit_pages_are_accessible_and_fit_the_screen(
    scheme: str, viewport: dict[str, int], open_page: Callable[..., Page], queue: Queue
) -> None:
    metered_workload(queue)
    queue.set_limit("w" * 128, kinds="k" * 128, by="group", running=1)
    queue.set_limit_override("w" * 128, scope=ACME, group="g" * 200, running=2)
    page = open_page("/login", color_scheme=scheme, viewport=viewport)
    for path in ("", "/edit?name=llm", f"/overrides?name={'w' * 128}", "/key?name=llm&key_scope=acme"):
        check_layout(page, f"/limits{path}")
    check_layout(page, "/pauses")


def test_operator_adds_a_limit_and_overrides_a_key(open_page: Callable[..., Page], queue: Queue) -> None:
    page = open_page("/limits")
    page.get_by_role("link", name="Add a limit").click()
    page.get_by_label("Name").fill("llm")
    page.get_by_label("Kind 1", exact=True).fill("embed")
    page.get_by_label("Kind 1 is exact").check()
    page.get_by_label("Per scope").check()
    page.get_by_label("Cost budget").fill("90000")
    page.get_by_role("button", name="Add the limit").click()
    expect(page.get_by_role("main").get_by_role("alert")).to_contain_text("must be N/DURATION")
    page.get_by_label("Cost budget").fill("90000/1m")
    page.get_by_role("button", name="Add the limit").click()
    expect(page.get_by_role("region", name="llm")).to_contain_text("cost 90,000 in 1 min per scope, for embed ")
    page.get_by_role("link", name="Override or cool down a key").click()
    page.get_by_label("Scope", exact=True).fill("acme")
    page.get_by_role("button", name="Open").click()
    page.get_by_label("Cost budget").fill("500000/1m")
    page.get_by_role("button", name="Save the override").click()
    expect(page.get_by_role("button", name="Remove the override")).to_be_visible()
    page.get_by_label("Duration").fill("30s")
    page.get_by_role("button", name="Start a cooldown").click()
    expect(page.get_by_role("button", name="End the cooldown")).to_be_visible()
    page.get_by_role("link", name="See limits").click()
    expect(page.get_by_role("row", name="scope acme")).to_contain_text("cooldown ends in 30 s Override: cost 500,000")


def test_workflow_page_follows_its_children_and_sends_a_signal(
    open_page: Callable[..., Page], queue: Queue, clock: ManualClock
) -> None:
    run = Ingest(queue, clock).run(has_children=False)
    page = open_page(f"/jobs/{run.job_id}")
    for remaining in (2, 1):
        queue.complete(queue.lease_next(ACME, "embed", worker_id="w"), result=b"0")
        expect(page.get_by_role("main")).to_contain_text(f"waits for {remaining} of 3 children")
    run.run()
    expect(page.get_by_label("Signal name")).to_have_value("approved")
    page.get_by_label("Value (JSON)").fill('"yes"')
    page.get_by_role("button", name="Send signal").click()
    expect(page.get_by_role("status")).to_contain_text("The signal was sent")
    run.run()
    expect(page.get_by_role("region", name="Steps")).to_contain_text('received approved "yes"', use_inner_text=True)


def test_skip_link_focuses_content(open_page: Callable[..., Page], make_dead_job: Callable[..., JobRecord]) -> None:
    make_dead_job()
    page = open_page("/dead")
    page.keyboard.press("Tab")
    expect(page.get_by_role("link", name="Skip to content")).to_be_focused()
    page.keyboard.press("Enter")
    expect(page.get_by_role("main")).to_be_focused()
    page.keyboard.press("Tab")
    expect(page.get_by_role("link", name="5 minutes")).to_be_focused()
