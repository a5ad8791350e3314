"""Fixtures that several of the workflow tests use."""

import asyncio

import pytest

from telha_queue.workflows import history
from tests.workflows.harness import SECS


@pytest.fixture(params=["cached", "uncached"])
def any_history(request, monkeypatch):
    """A workflow may resume in another process, which must read all its steps."""
    if request.param == "uncached":
        monkeypatch.setattr(history, "MAX_CACHE_BYTES", 0)


@pytest.fixture
def short_stall(monkeypatch):
    """For a workflow that does something else in a replay on purpose."""
    monkeypatch.setattr("telha_queue.workflows.overlap.stored.STALL_SECS", 0.02)


@pytest.fixture
def expire(monkeypatch):
    """Return a function that moves the loop's clock past a timer of `SECS`, so that no test depends on its speed."""

    def move():
        loop = asyncio.get_running_loop()
        monkeypatch.setattr(loop, "time", lambda time=loop.time: time() + SECS)

    return move
