"""Retrying jobs and waiting workflows, in a browser."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from tests.pages.test_browser import VIEWPORTS, browser, check_layout, fast_polling, open_page
from tests.pages.test_waiting import fail_once
from tests.sample_workflow import Ingest

__all__ = ["browser", "fast_polling", "open_page"]


@pytest.mark.parametrize("viewport", VIEWPORTS.values(), ids=VIEWPORTS)
def test_follow_a_new_error_and_filter_by_signal(viewport, open_page, queue, clock):
    Ingest(queue, clock).run()
    page = open_page("/", viewport=viewport)
    fail_once(queue, "SMTPConnectError: the relay is down")
    error = page.get_by_role("region", name="Being retried").get_by_role("link", name="SMTPConnectError")
    expect(error).to_be_visible()
    check_layout(page, "/")
    error.click()
    expect(page.locator("tbody tr")).to_contain_text(["failed once"])
    check_layout(page, "/jobs")
    page.goto("/jobs")
    page.locator("summary", has_text="Filter").click()
    page.get_by_label("Awaited signal").fill("approved")
    page.get_by_role("button", name="Apply filter").click()
    expect(page.locator("tbody tr")).to_have_count(1)
    expect(page.locator("tbody tr")).to_contain_text("waits for signal approved")
