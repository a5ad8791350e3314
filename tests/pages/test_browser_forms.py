"""In a browser, a form acts once, and only on what its page showed."""

from __future__ import annotations

import threading

import pytest
from playwright.sync_api import expect

from telha_queue import JobSpec, JobState, Scope
from telha_queue.schedules import edit_schedule, get_schedule, list_schedules, set_schedule
from telha_queue.server.pages.site import Site
from telha_queue.workflows import send_signal
from tests.conftest import TIMEOUT_SECS
from tests.pages.test_browser import ACME, VIEWPORTS, browser, fast_polling, open_page
from tests.workflows.harness import Run

__all__ = ["browser", "fast_polling", "open_page"]
EDIT = "/schedules/edit?name=nightly&schedule_scope=acme"


@pytest.fixture
def twice(monkeypatch):
    """`twice(action)` repeats an action of the user after the server has acted, but before it has responded."""
    respond, arrivals, has_repeated = Site._respond, threading.Semaphore(0), threading.Event()

    def respond_slowly(site, request, *arguments):
        response = respond(site, request, *arguments)
        if request.method == "POST":
            arrivals.release()
            has_repeated.wait(TIMEOUT_SECS)
        return response

    def run(action):
        monkeypatch.setattr(Site, "_respond", respond_slowly)
        for count in (1, 2):
            action()
            assert arrivals.acquire(timeout=TIMEOUT_SECS), f"request {count} was not sent"
        has_repeated.set()

    return run


def click_on(locator):
    """Return a function that clicks where an element is now."""
    locator.scroll_into_view_if_needed()
    box = locator.bounding_box()
    return lambda: locator.page.mouse.click(box["x"] + 5, box["y"] + 5)


@pytest.fixture
def approvals(queue):
    """A workflow that waits twice for the same signal, and its answers so far."""
    answers = {}

    def function(flow):
        for name in ("refund", "delete account"):
            answers[name] = flow.wait_any(name, ["approved"], bool)[1]

    run = Run(queue, function)
    run.run()
    return run, answers


@pytest.fixture
def nightly(queue):
    return set_schedule(queue, ACME, "nightly", JobSpec("report", b"{}"), cron="0 2 * * *")


def test_a_cause_and_each_of_its_messages_retry_only_their_jobs(open_page, queue, make_dead_jobs):
    down = make_dead_jobs(3, error="ApiError: {{'code': 503, 'message': 'down'}}")
    denied = make_dead_jobs(2, error="ApiError: {{'code': 401, 'message': 'down'}}")
    declined = make_dead_jobs(4, error="ApiError: {{'code': 'card_declined', 'message': 'no'}}")
    page = open_page("/dead")
    messages = page.get_by_role("list", name="Most frequent messages").get_by_role("listitem")
    expect(messages).to_contain_text(["3 ApiError: {'code': 503", "2 ApiError: {'code': 401"])
    messages.last.get_by_role("link", name="Retry 2 jobs").click()
    page.get_by_role("button", name="Retry 2 jobs").click()
    expect(page.get_by_role("status")).to_have_text("2 jobs requeued.")
    assert {job.job_id for job in queue.list(state=JobState.PENDING)} == {job.job_id for job in denied}
    page.get_by_role("link", name="Retry 3 jobs").click()
    page.get_by_role("button", name="Retry 3 jobs").click()
    expect(page.get_by_role("status")).to_have_text("3 jobs requeued.")
    assert {job.job_id for job in queue.list(state=JobState.DEAD)} == {job.job_id for job in declined}
    assert {queue.find(job.job_id).state for job in down} == {JobState.PENDING}


def test_a_live_update_does_not_aim_a_signal_form_at_the_next_wait(open_page, queue, approvals):
    run, answers = approvals
    page, idle = open_page(f"/jobs/{run.job_id}"), open_page(f"/jobs/{run.job_id}")
    page.get_by_label("Value (JSON)").focus()
    send_signal(queue, ACME, run.job_id, "approved", False)
    run.run()
    expect(idle.locator("#expects")).to_contain_text("For step 2 (delete account)")
    expect(page.locator(".steps")).to_contain_text("delete account")
    expect(page.locator("form.outdated")).to_contain_text("For step 1 (refund)")
    page.keyboard.press("Enter")
    expect(page.get_by_text("Nothing was done, because what the workflow waits for has changed")).to_be_visible()
    run.run()
    assert answers == {"refund": False}
    idle.get_by_role("button", name="Send signal").click()
    expect(idle.get_by_role("status")).to_contain_text("The signal was sent")
    run.run()
    assert answers == {"refund": False, "delete account": True}


def test_a_wait_takes_no_second_signal_before_the_first_is_delivered(open_page, queue, approvals):
    run, answers = approvals
    page = open_page(f"/jobs/{run.job_id}", java_script_enabled=False)
    send_signal(queue, ACME, run.job_id, "approved", False)
    page.get_by_role("button", name="Send signal").click()
    expect(page.get_by_text("Nothing was done")).to_be_visible()
    run.run()
    assert answers == {"refund": False}


def test_pressing_enter_twice_sends_one_signal(open_page, approvals, twice):
    run, answers = approvals
    page = open_page(f"/jobs/{run.job_id}")
    page.get_by_label("Value (JSON)").focus()
    twice(lambda: (run.run(), page.keyboard.press("Enter")))
    expect(page.get_by_role("status")).to_contain_text("The signal was delivered to step 1 (refund).")
    run.run()
    assert answers == {"refund": True}


def test_an_empty_or_invalid_value_is_not_sent(open_page, queue, approvals):
    run, answers = approvals
    page = open_page(f"/jobs/{run.job_id}")
    value = page.get_by_label("Value (JSON)")
    for text, error in ((" ", "value is empty"), ("yes", "is not JSON")):
        value.fill(text)
        value.press("Enter")
        expect(page.locator("main").get_by_role("alert")).to_contain_text(error)
        expect(value).to_have_value(text)
    value.fill("")
    assert not value.evaluate("input => input.form.checkValidity()")
    run.run()
    assert answers == {}


@pytest.mark.parametrize(
    ("name", "value", "outcome", "is_green"),
    [
        ("approved ", "true", "was delivered to step 1 (refund)", True),
        ("approved", "[1]", "value was rejected by step 1 (refund)", False),
        ("aproved", "true", "is stored, but no wait has taken it", False),
    ],
)
def test_the_page_says_what_became_of_a_signal(open_page, approvals, name, value, outcome, is_green):
    run, _ = approvals
    page = open_page(f"/jobs/{run.job_id}")
    page.get_by_label("Signal name").fill(name)
    page.get_by_label("Value (JSON)").fill(value)
    page.get_by_role("button", name="Send signal").click()
    expect(page.get_by_role("status")).to_contain_text("The signal was sent")
    run.run()
    expect(page.get_by_role("status")).to_contain_text(outcome)
    expect(page.locator(".notice.good")).to_have_count(int(is_green))


def test_pauses_and_limits_apply_to_the_selected_scope(open_page, queue):
    queue.enqueue(ACME, "mail")
    page = open_page("/pauses?scope=acme")
    page.get_by_role("textbox", name="Kind").fill("mail")
    page.get_by_role("button", name="Pause").click()
    page.get_by_role("link", name="Limits").click()
    page.get_by_role("link", name="Add a limit").click()
    page.get_by_label("Name").fill("one")
    page.get_by_label("Running jobs").fill("1")
    page.get_by_role("button", name="Add the limit").click()
    expect(page.get_by_role("heading", name="Limits")).to_be_visible()
    assert [each.scope for each in (*queue.paused(), *queue.limits())] == [ACME, ACME]


def test_a_stale_schedule_form_undoes_no_other_edit(open_page, queue, nightly):
    page = open_page(EDIT)
    edited = edit_schedule(queue, ACME, "nightly", cron="0 5 * * *")
    page.get_by_label("Priority").fill("77")
    page.get_by_role("button", name="Save").click()
    expect(page.get_by_text("Nothing was done, because the schedule has changed")).to_be_visible()
    expect(page.locator("main dl")).to_contain_text("77")
    assert get_schedule(queue, ACME, "nightly").definition == edited.definition
    page.reload()
    expect(page.get_by_label("Cron expression")).to_have_value("0 5 * * *")


def test_a_form_for_an_earlier_state_of_a_job_is_refused(open_page, queue, make_dead_job):
    job = make_dead_job()
    page = open_page(f"/jobs/{job.job_id}", java_script_enabled=False)
    queue.retry(ACME, job.job_id)
    again = queue.fail(queue.lease_next(ACME, worker_id="w"), "charged twice", retryable=False)
    page.get_by_role("button", name="Retry this job").click()
    expect(page.get_by_text("the job's state has changed")).to_be_visible()
    assert queue.find(job.job_id) == again


def test_a_form_from_before_a_restart_opens_again_on_reload(open_page, queue):
    page = open_page("/pauses")
    page.get_by_role("button", name="Live").click()
    page.locator("[name=form_token]").evaluate("input => (input.value = 'of the last server')")
    page.get_by_role("textbox", name="Kind").fill("mail")
    page.get_by_role("button", name="Pause").click()
    expect(page.get_by_text("before a restart")).to_be_visible()
    page.reload()
    expect(page.get_by_role("heading", name="Pauses")).to_be_visible()
    assert queue.paused() == []


def test_a_double_click_runs_a_schedule_once(open_page, queue, nightly, twice):
    page = open_page("/schedules")
    twice(click_on(page.get_by_role("button", name="Run now")))
    expect(page.get_by_role("heading", level=1)).to_contain_text("report pending")
    assert len(queue.list(kinds="report")) == 1


def test_a_double_click_reports_a_bulk_retry_truly(open_page, make_dead_jobs, twice):
    make_dead_jobs(60)
    page = open_page("/bulk/retry")
    twice(click_on(page.get_by_role("button", name="Retry 60 jobs")))
    expect(page.get_by_role("status")).to_have_text("60 jobs requeued.")


def test_a_double_click_reports_a_retry_truly(open_page, make_dead_job, twice):
    page = open_page(f"/jobs/{make_dead_job().job_id}")
    twice(click_on(page.get_by_role("button", name="Retry this job")))
    expect(page.get_by_role("heading", level=1)).to_contain_text("mail pending")


def test_removing_a_schedule_takes_a_confirmation(open_page, queue, nightly):
    page = open_page(EDIT)
    page.get_by_text("Remove the schedule").click()
    assert len(list_schedules(queue)) == 1
    page.get_by_role("button", name="Remove nightly").click()
    expect(page.get_by_text("No schedules are stored")).to_be_visible()


def test_a_doubtful_schedule_needs_a_confirmation(open_page, queue):
    queue.enqueue(ACME, "report")
    page = open_page("/schedules/add?scope=acme")
    for label, text in {"Name": "nightly", "Or an interval": "1h", "Kind": "reprot", "Payload": "{to: 1}"}.items():
        page.get_by_label(label).fill(text)
    add, alert = page.get_by_role("button", name="Add the schedule"), page.locator("main").get_by_role("alert")
    add.click()
    expect(alert).to_contain_text("Did you mean report? The payload is not valid JSON")
    page.get_by_label("This is intended").check()
    page.get_by_label("Payload").fill("")
    add.click()
    expect(alert).not_to_contain_text("payload")
    assert list_schedules(queue) == []  # the box confirmed other doubts
    page.get_by_label("This is intended").check()
    add.click()
    expect(page.get_by_role("heading", name="Stored schedules")).to_be_visible()
    assert get_schedule(queue, ACME, "nightly").definition.job == JobSpec("reprot", b"{}")


def test_a_limit_for_a_mistyped_scope_needs_a_confirmation(open_page, queue):
    queue.enqueue(ACME, "mail")
    page = open_page("/limits/add")
    for label, text in {"Name": "one", "Scope": "acmee", "Running jobs": "1"}.items():
        page.get_by_label(label, exact=True).fill(text)
    page.get_by_role("button", name="Add the limit").click()
    expect(page.locator("main").get_by_role("alert")).to_contain_text("'acmee' has no jobs. Did you mean acme?")
    assert queue.limits() == []


def test_the_navigation_is_large_enough_to_tap(open_page):
    page = open_page("/", viewport=VIEWPORTS["phone"])
    links = page.get_by_role("navigation", name="Pages").get_by_role("link").all()
    assert {link.bounding_box()["height"] for link in links} == {44}


def test_erasing_a_scope_takes_its_name(open_page, queue, nightly):
    queue.enqueue(ACME, "mail")
    other = queue.enqueue(Scope.named("globex"), "mail")
    page = open_page("/?scope=acme")
    page.get_by_role("link", name="Erase this scope").click()
    expect(page.get_by_role("region", name="Preview")).to_contain_text("2, including 0 running and 1 stored schedule")
    name = page.get_by_label("type the scope's name")
    name.fill("globex")
    name.press("Enter")
    expect(page.get_by_text("nothing was erased")).to_be_visible()
    assert len(queue.list()) == 3
    name.fill("acme")
    name.press("Enter")
    expect(page.get_by_text("The scope was erased, with 2 jobs.")).to_be_visible()
    assert queue.list() == [other]
