"""Waits for a state that no event announces."""

from __future__ import annotations

import asyncio
import threading
import time
from collections.abc import Callable
from typing import TypeVar

T = TypeVar("T")

TIMEOUT_SECS = 20
"""How long a test waits for something that should happen immediately."""


def wait_until(condition: Callable[[], T], timeout_secs: float = TIMEOUT_SECS, poll_secs: float = 0.005) -> T:
    """Return the first true value of `condition()`. Raises AssertionError after the timeout."""
    deadline = time.monotonic() + timeout_secs
    while not (value := condition()):
        if time.monotonic() > deadline:
            raise AssertionError(f"condition not met within {timeout_secs} s")
        threading.Event().wait(poll_secs)
    return value


async def run_ready_tasks() -> None:
    """Give the loop two turns. `asyncio.to_thread` would not do: on newer Pythons, it can return without a turn."""
    for _ in range(2):
        await asyncio.sleep(0)  # sleep: takes no time
