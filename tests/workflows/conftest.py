"""Fixtures that several of the workflow tests use."""

import pytest

from telha_queue.workflows import history


@pytest.fixture(params=["cached", "uncached"])
def any_history(request, monkeypatch):
    """A workflow may resume in another process, which must read all its steps."""
    if request.param == "uncached":
        monkeypatch.setattr(history, "MAX_CACHE_BYTES", 0)
