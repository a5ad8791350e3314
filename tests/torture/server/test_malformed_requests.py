"""A short run of the `server` harness."""

from __future__ import annotations

from tests.torture import runner
from tests.torture.server import malformed_requests


def test_malformed_requests_cannot_cross_scopes():
    runner.check(malformed_requests.HARNESS)
