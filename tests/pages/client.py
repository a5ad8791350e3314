"""HTTP client for testing the dashboard without a browser."""

from __future__ import annotations

import re
from html import unescape

import httpx2

_INSIDE_WORDS = r'<wbr>|<span class="long"[^>]*><span>([^<]*)</span></span>'


class DashboardClient(httpx2.Client):
    """A client that keeps cookies and can submit forms."""

    def submit_form(self, page: str, path: str, **fields: str) -> httpx2.Response:
        """POST `fields` to `path`, with the CSRF token of `page` and the version in its first form for that path."""
        html = self.get(page).text
        token = re.search(r'name="form_token" value="(\w+)"', html)
        version = re.search(rf'action="{re.escape(path)}".*name="version" value="(\w+)"', html)
        hidden = {"form_token": token[1] if token else "", "version": version[1] if version else ""}
        return self.post(path, data=hidden | fields)

    def text_of(self, page: str) -> str:
        """Return the text of a page without its markup."""
        html = re.sub(_INSIDE_WORDS, r"\1", self.get(page).raise_for_status().text)
        return " ".join(unescape(re.sub(r"<[^>]*>", " ", html)).split())

    def link(self, page: str, label: str) -> str | None:
        """Return the target of the first link on `page` whose text is `label`."""
        match = re.search(rf'href="([^"]*)"[^>]*>{re.escape(label)}</a>', self.get(page).raise_for_status().text)
        return match and unescape(match[1])

    def job_ids(self, page: str) -> list[str]:
        """Return the ids of the jobs that `page` lists, in order."""
        return re.findall(r'data-key="([0-9a-f-]{36})"', self.get(page).raise_for_status().text)

    def preview(self, page: str) -> tuple[str, str]:
        """Return the label and the target of the button that confirms a bulk action."""
        text = self.get(page).raise_for_status().text
        match = re.search(r'(?s)method="post" action="(/bulk/[^"]*)".*?<button class="main">([^<]*)', text)
        return match[2], unescape(match[1])

    def confirm(self, target: str, **fields: str) -> str:
        """Confirm a bulk action, and return the URL of the next page."""
        return self.submit_form("/pauses", target, **fields).headers["location"]
