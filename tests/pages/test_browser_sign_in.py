"""The sign-in link in Chromium."""

from __future__ import annotations

from pathlib import Path

from playwright.sync_api import Browser, Request, expect

from telha_queue import Queue
from telha_queue.server import Server, ServerSettings
from tests.pages.test_browser import browser  # noqa: F401

SECRET = "secret-of-the-link"


def test_link_signs_in_and_its_secret_goes_nowhere(browser: Browser, tmp_path: Path) -> None:  # noqa: F811
    settings = ServerSettings(grpc=None, http="127.0.0.1:0", anonymous=False)
    with Queue.open(tmp_path) as queue, Server(queue, tmp_path, settings) as server, browser.new_context() as context:
        home, link = f"{server.listeners[0].address}/", server._sign_in_link(SECRET)
        page = context.new_page()
        requests: list[Request] = []
        page.on("request", lambda request: requests.append(request))
        page.goto(home)
        expect(page.get_by_role("heading", name="Sign in")).to_be_visible()
        page.goto(link)
        assert page.url == home
        assert SECRET not in page.evaluate("document.cookie + document.referrer") + page.content()
        page.get_by_role("button", name="Sign out").click()
        expect(page.get_by_role("heading", name="Sign in")).to_be_visible()
        assert [each.url for each in requests if SECRET in each.url + each.headers.get("referer", "")] == [link]
        history = context.new_cdp_session(page).send("Page.getNavigationHistory")["entries"]
        assert not any(SECRET in entry["url"] for entry in history)
