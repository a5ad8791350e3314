"""Request methods as RFC 9110 defines them."""

from __future__ import annotations

import pytest

from tests.server.conftest import HttpClientFactory

pytestmark = pytest.mark.quick

ALLOWED = {
    "/v1/work-items": "GET, HEAD, POST, OPTIONS",
    "/pauses": "GET, HEAD, POST, OPTIONS",
    "/v1/pause": "POST, OPTIONS",
    "/healthz": "GET, HEAD, OPTIONS",
    "/static/live.js": "GET, HEAD, OPTIONS",
}


def test_allow_lists_every_method(http_client: HttpClientFactory) -> None:
    client = http_client(headers={"X-Forwarded-Prefix": "/v1"})
    for path, allow in ALLOWED.items():
        responses = client.put(path), client.options(path)
        assert [(each.status_code, each.headers["allow"]) for each in responses] == [(405, allow), (204, allow)]
    assert client.options("/missing").status_code == 404
    assert client.request("BREW", "/healthz").status_code == 501
    assert http_client().options("/", extensions={"target": b"*"}).status_code == 204


def test_head_is_get_without_body(http_client: HttpClientFactory) -> None:
    client = http_client()
    assert client.head("/live").status_code == 200  # An endless response would block the next request.
    for path in (*ALLOWED, "/readyz", "/jobs?misspelled=1"):
        head, get = client.head(path), client.get(path)
        assert (head.status_code, int(head.headers["content-length"])) == (get.status_code, len(get.content))
