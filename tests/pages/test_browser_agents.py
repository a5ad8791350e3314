"""A finished, a hung, a waiting and a dead agent in Chromium: what each did, why it stopped and what to press."""

# ruff: noqa: F811 - the imported fixtures are parameters

from __future__ import annotations

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.pages.test_browser import VIEWPORTS, browser, check_layout, fast_polling, open_page  # noqa: F401 - fixtures
from tests.polling import wait_until
from tests.sample_agent import hostile_agent

pytestmark = pytest.mark.parametrize("viewport", VIEWPORTS.values(), ids=VIEWPORTS)


@pytest.fixture
def support(queue, clock):
    from tests.pages.agents import Support  # not during collection, because pydantic-ai takes seconds to import

    return Support(queue, clock)


@pytest.fixture
def page(open_page, viewport) -> Page:
    return open_page("/login", viewport=viewport)


def show(page: Page, job_id: object) -> Locator:
    """Check the layout of a job's page, and return its steps as they first appear."""
    check_layout(page, f"/jobs/{job_id}")
    page.reload()
    return page.get_by_role("region", name="Steps")


def expect_state(page: Page, state: str) -> None:
    expect(page.get_by_role("heading", level=1)).to_contain_text(f"answer {state}")


def test_finished_agent(page, support):
    steps = show(page, support.finished().job_id)
    expect_state(page, "completed")
    expect(steps).to_contain_text("Total: 1,797 input and 147 output tokens.")
    conversation = [
        "My kettle (order 7041) arrived",
        "Let me check your order",
        "find_order(order=7041)",
        'read_policy(topic="damaged goods")',
        'send_label(parcel="7041-A")',
        "The label was sent.",
        "You are entitled to a full refund of €49.90.",
    ]
    expect(steps.get_by_role("definition")).to_contain_text(conversation)


def test_hung_agent(page, support, clock):
    with support.hung() as job:
        page.goto(f"/jobs/{job.job_id}")
        expect(page.get_by_text("is running past step 4")).to_be_visible()
        clock.advance(10)  # the page refreshes only as the clock moves, so the worker must record the step in between
        wait_until(lambda: "has been running" in page.request.get(page.url).text())
        clock.advance(10)
        expect(page.get_by_text('has been running the step "support: track_parcel" for 20 s')).to_be_in_viewport()
        steps = show(page, job.job_id)
        expect(steps.get_by_role("listitem").last).to_have_text("support: track_parcel running 20 s so far")
        clock.advance(10)
        expect(steps).to_contain_text("30 s so far")
    expect_state(page, "completed")
    expect(steps).to_contain_text("delivered")
    expect(steps).not_to_contain_text("running")


def test_waiting_agent(page, support):
    steps = show(page, support.waiting().job_id)
    expect(steps).to_contain_text("refund(order=7041, euros=49.9)")
    page.get_by_role("link", name="Send the signal").click()
    value = page.get_by_label("Value (JSON)")
    expect(value).to_be_in_viewport()
    expect(value).to_be_empty()
    expect(page.get_by_role("region", name="Signals")).to_contain_text('Approval {"approved": bool, "note": str')
    value.fill('{"approved": true}')
    page.get_by_role("button", name="Send signal").click()
    expect(page.get_by_text("The signal was sent")).to_be_visible()
    support.resume()
    expect_state(page, "completed")
    expect(steps.get_by_role("definition")).to_contain_text(["refunded", "You are entitled"])


def test_dead_agent(page, support):
    steps = show(page, support.dead().job_id)
    expect(steps.locator(".state.dead")).to_have_text(["rejected"] * 2)
    expect(steps).to_contain_text("The carrier has no record of parcel 7041-A.")
    error = page.get_by_role("group", name="Error message", exact=True)
    expect(error).to_contain_text("frames in pydantic_ai")
    expect(error).not_to_contain_text("site-packages")
    first_action = page.locator(".heading .actions > *").first
    expect(first_action).to_have_text("Retry from step 7…")
    first_action.click()
    again = page.get_by_role("region", name="1 step will run again")
    expect(again.get_by_role("listitem")).to_contain_text(["support: send_label"])
    check_layout(page, page.url)
    support.labels_are_down = False
    page.get_by_role("button", name="Retry from step 7").click()
    expect_state(page, "pending")
    support.resume()
    expect_state(page, "completed")


def test_hostile_texts_fit_the_screen(page, queue):
    job_id = hostile_agent(queue).job_id
    expect(show(page, job_id)).to_contain_text(r"<b>\x1b[2J")
    check_layout(page, f"/jobs/{job_id}/steps/1/retry")
