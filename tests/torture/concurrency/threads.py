"""Thread utilities for the concurrency harnesses."""

from __future__ import annotations

import sys
import threading
import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager

TIMEOUT_SECS = 300
"""Only detects hangs; it is not a performance limit."""


def run_concurrently(calls: list[Callable[[], object]], timeout_secs: float = TIMEOUT_SECS) -> list[str]:
    """Start the calls simultaneously, one thread each, and return messages for any exceptions and hangs."""
    failures: list[str] = []
    start = threading.Barrier(len(calls))

    def run(call: Callable[[], object]) -> None:
        try:
            start.wait(timeout_secs)
            call()
        except Exception as error:  # noqa: BLE001  # any exception is a failure
            frame = traceback.extract_tb(error.__traceback__)[-1]
            failures.append(f"{type(error).__name__}: {error} (line {frame.lineno} of {frame.filename})")

    threads = [threading.Thread(target=run, args=(call,), daemon=True) for call in calls]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(timeout_secs)
    hanging = sum(thread.is_alive() for thread in threads)
    if hanging:
        failures.append(f"{hanging} of {len(threads)} threads hung")
    return failures


@contextmanager
def frequent_thread_switches() -> Iterator[None]:
    """Make the interpreter switch threads as often as possible."""
    interval_secs = sys.getswitchinterval()
    sys.setswitchinterval(1e-6)
    try:
        yield
    finally:
        sys.setswitchinterval(interval_secs)
