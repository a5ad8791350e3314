"""HTTP client for testing the dashboard without a browser."""

from __future__ import annotations

import re

import httpx2


class DashboardClient(httpx2.Client):
    """A client that keeps cookies and can submit forms."""

    def submit_form(self, page: str, path: str, **fields: str) -> httpx2.Response:
        """POST `fields` to `path` with the CSRF token found on `page`."""
        match = re.search(r'name="form_token" value="(\w+)"', self.get(page).text)
        return self.post(path, data={"form_token": match[1] if match else "", **fields})
