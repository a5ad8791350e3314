"""Makes an engine's retry period count from the application's call, and end with that call's timeout."""

from __future__ import annotations

import math
import threading
import time
from collections.abc import Callable
from typing import TypeVar

from telha_queue.errors import ServerUnreachable, TooBusy

T = TypeVar("T")

LAST_ATTEMPT_SECS = 2.0
"""A call whose time is up still gets this long, because the server may be well and the process merely busy."""


class _Call(threading.local):
    queued_secs = 0.0
    deadline = math.inf


_call = _Call()


def remaining_secs(period_secs: float) -> float:
    """Return the part of a retry period that this thread's call may still use."""
    left_secs = min(period_secs - _call.queued_secs, _call.deadline - time.monotonic())
    return min(period_secs, max(left_secs, LAST_ATTEMPT_SECS))


def is_late() -> bool:
    """Return whether this thread's call has used up a notable part of its retry period while it was queued."""
    return _call.queued_secs > LAST_ATTEMPT_SECS


def run_until(deadline: float, work: Callable[..., T], *arguments: object) -> T:
    """Call `work`, whose retry periods end at a monotonic time."""
    previous = _call.deadline
    try:
        _call.deadline = deadline
        return work(*arguments)
    finally:
        _call.deadline = previous


class QueuedCalls:
    """Calls to one server that wait for a thread or a lock. Thread-safe.

    That wait is deducted from a call's retry period. If it took the whole period, and the call ahead has just failed to
    reach the server, the call fails without an attempt: otherwise the attempts of a long queue would add up.
    """

    def __init__(self) -> None:
        self.answered_at = -math.inf
        """The monotonic time at which a call last ended other than by running out of retries."""
        self._failed_at = -math.inf
        self._failure = ""
        self._period_secs = math.inf
        """How soon calls give up in the current outage. Infinite if there is none."""

    def run(self, queued_at: float, work: Callable[[], T]) -> T:
        """Call `work`, which has waited since a monotonic time."""
        previous_secs = _call.queued_secs
        called_at = queued_at - previous_secs
        queued_secs = time.monotonic() - called_at
        if called_at < self._failed_at and queued_secs >= self._period_secs:
            raise ServerUnreachable(self._failure)
        is_answered = True
        try:
            _call.queued_secs = queued_secs
            return work()
        except (ServerUnreachable, TooBusy) as error:
            is_answered = False
            if isinstance(error, ServerUnreachable) and _call.deadline == math.inf:
                self._failure, self._failed_at = str(error), time.monotonic()
                self._period_secs = min(self._period_secs, self._failed_at - called_at)
            raise
        finally:
            _call.queued_secs = previous_secs
            if is_answered:
                self.answered_at, self._period_secs = time.monotonic(), math.inf
