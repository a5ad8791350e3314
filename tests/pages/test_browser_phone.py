"""The first screen of the dashboard on a phone, in Chromium."""

# ruff: noqa: F811 - the imported fixtures are parameters

from __future__ import annotations

from pathlib import Path

from playwright.sync_api import expect

from telha_queue.server.tokens import Tokens
from tests.pages.test_browser import VIEWPORTS, browser, open_page  # noqa: F401 - fixtures


def test_first_job_is_on_the_first_screen(open_page, directory: Path, make_dead_jobs) -> None:
    make_dead_jobs(120)
    token = Tokens(directory).create("ann", None, ["admin"])
    page = open_page("/jobs", viewport=VIEWPORTS["phone"])
    page.get_by_label("Token").fill(token)
    page.get_by_role("button", name="Sign in").click()
    expect(page.locator("tbody tr").first).to_be_in_viewport(ratio=1)
    button = page.get_by_role("button", name="Sign out").bounding_box()
    links = page.get_by_role("navigation", name="Pages").bounding_box()
    assert links["y"] <= button["y"] < links["y"] + links["height"]
