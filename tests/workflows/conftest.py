"""Fixtures that several of the workflow tests use."""

import pytest

from telha_queue.workflows import history


@pytest.fixture(params=["cached", "uncached"])
def any_history(request, monkeypatch):
    """A workflow may resume in another process, which must read all its steps."""
    if request.param == "uncached":
        monkeypatch.setattr(history, "MAX_CACHE_BYTES", 0)


@pytest.fixture
def short_stall(monkeypatch):
    """For a workflow that does something else in a replay on purpose."""
    monkeypatch.setattr("telha_queue.workflows.overlap.stored.STALL_SECS", 0.02)
