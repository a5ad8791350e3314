"""Importing pydantic-ai takes seconds, so the quick suite runs only the first example of docs/guides/agents.md."""

import gc
import logging
import os

import pytest

from telha_queue import QueueConfig
from telha_queue.testing import ManualClock, memory_queue
from tests import selection

os.environ.setdefault("PYDANTIC_AI_NO_BANNER", "1")


def pytest_ignore_collect():
    return True if selection.is_quick else None


@pytest.fixture
def clock():
    return ManualClock()


@pytest.fixture
def queue(clock):
    with memory_queue(QueueConfig(max_attempts=3, backoff_base_secs=0), clock) as queue:
        yield queue


@pytest.fixture(autouse=True)
def quiet_log(caplog):
    """Suspending a workflow unwinds the library's tasks, none of which may be left with an unread exception."""
    yield
    gc.collect()
    records = caplog.get_records("call") + caplog.records
    noise = [each for each in records if each.levelno >= logging.WARNING and not each.name.startswith("telha_queue")]
    assert [each.getMessage() for each in noise] == []
