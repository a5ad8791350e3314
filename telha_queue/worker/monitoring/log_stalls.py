"""Detects a stalled log, such as a pipe that is not read. A log call then blocks its thread without any error.

The outcome writer times its log calls, because no outcome is stored while one of them blocks. The times are kept for
the whole process, whose workers all share one logger.
"""

from __future__ import annotations

import logging
import select
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Any

from telha_queue._internal.platform import after_fork
from telha_queue.worker.logs import all_loggers

STALL_SECS = 15.0
_OUTPUT_DESCRIPTORS = 1, 2

_started_at: dict[object, float] = {}
"""The monotonic start time of each timed call that is in progress."""
after_fork(_started_at.clear)


@contextmanager
def timed_log_call() -> Iterator[None]:
    """Count the block as one log call of the outcome writer. It must not call the queue, which may be slow too."""
    call = object()
    _started_at[call] = time.monotonic()
    try:
        yield
    finally:
        _started_at.pop(call, None)


class TimedLogger(logging.LoggerAdapter[logging.Logger]):
    """Makes each call a `timed_log_call`."""

    def log(self, level: int, msg: object, *args: object, stacklevel: int = 1, **options: Any) -> None:
        with timed_log_call():
            self.logger.log(level, msg, *args, stacklevel=stacklevel + 1, **options)


def has_stalled_call() -> bool:
    """Return whether a timed call has been in progress for `STALL_SECS`."""
    now = time.monotonic()
    return any(now - started_at >= STALL_SECS for started_at in _started_at.copy().values())


def would_block() -> bool:
    """Return whether logging or printing would have to wait at this moment. This function never waits."""
    handlers = [handler for logger in all_loggers() for handler in logger.handlers]
    return any(map(_is_full, _OUTPUT_DESCRIPTORS)) or any(map(_is_busy, [*handlers, logging.lastResort]))


def _is_full(descriptor: int) -> bool:
    with suppress(OSError):  # it is closed, or this is Windows, which can poll only sockets
        _, writable, _ = select.select([], [descriptor], [], 0)
        return not writable
    return False


def _is_busy(handler: object) -> bool:
    """Return whether another thread holds the lock under which the handler writes its records."""
    if (lock := getattr(handler, "lock", None)) is None:
        return False
    if not lock.acquire(blocking=False):
        return True
    lock.release()
    return False
