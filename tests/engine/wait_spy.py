"""An engine proxy that lets a test synchronize with a blocking call."""

from __future__ import annotations

import os
import signal
import threading
import time
from collections.abc import Callable
from typing import Any

import pytest

from telha_queue.engines.interface import Engine

LONG_SECS = 60
SOON_SECS = 10
"""Upper bound for a wakeup, even on a busy machine. A missed wakeup takes LONG_SECS."""


class WaitSpy:
    """Wraps an engine. Before each wait it records the timeout in `timeouts_us` and releases `blocked`."""

    def __init__(self, engine: Engine) -> None:
        self._engine = engine
        self.blocked = threading.Semaphore(0)
        self.timeouts_us: list[int] = []

    def __getattr__(self, name: str) -> Any:
        return getattr(self._engine, name)

    def wait_ready(self, *arguments: Any) -> None:
        """Record the wait, then block."""
        self.timeouts_us.append(arguments[-1])
        self.blocked.release()
        self._engine.wait_ready(*arguments)

    def wait_finished(self, *arguments: Any) -> None:
        """Record the wait, then block."""
        self.timeouts_us.append(arguments[-1])
        self.blocked.release()
        self._engine.wait_finished(*arguments)


def assert_interruptible(spy: WaitSpy, call: Callable[[], object]) -> None:
    """Send SIGINT once the call blocks, and assert that it promptly raises KeyboardInterrupt."""

    def interrupt() -> None:
        spy.blocked.acquire(timeout=SOON_SECS)
        os.kill(os.getpid(), signal.SIGINT)

    helper = threading.Thread(target=interrupt)
    helper.start()
    started = time.monotonic()
    with pytest.raises(KeyboardInterrupt):
        call()
    helper.join()
    assert time.monotonic() - started < SOON_SECS
