"""Makes an engine's retry period count from the application's call, and end with that call's timeout."""

from __future__ import annotations

import math
import threading
import time
from collections.abc import Callable
from contextvars import ContextVar
from typing import TypeVar

from telha_queue.errors import NotEnded, ServerUnreachable, TooBusy

T = TypeVar("T")

DEFAULT_PERIOD_SECS = 30
LAST_ATTEMPT_SECS = 2.0
"""A call whose time is up still gets this long, because the server may be well and the process merely busy."""


class Unanswered(NotEnded):
    """A timeout that ended a retry period. It is also the error being retried, because programs may expect either."""

    @staticmethod
    def class_for(error: Exception | None) -> type[Unanswered]:
        """Return the subclass for the last attempt's error, or for None if that attempt has not ended."""
        return _Busy if isinstance(error, TooBusy) else _Unreachable


class _Unreachable(Unanswered, ServerUnreachable):
    """A timeout during an outage."""


class _Busy(Unanswered, TooBusy):
    """A timeout while the server or the pool has no capacity."""


class _Call(threading.local):
    queued_secs = 0.0


_call = _Call()
_deadlines: ContextVar[dict[int, float] | None] = ContextVar("telha_deadlines", default=None)
"""Per context, because tasks and greenlets share a thread. Keyed by thread, because a new one may copy the context."""


def remaining_secs(period_secs: float) -> float:
    """Return the part of a retry period that this thread's call may still use."""
    left_secs = min(period_secs - _call.queued_secs, current_deadline() - time.monotonic())
    return min(period_secs, max(left_secs, LAST_ATTEMPT_SECS))


def is_late() -> bool:
    """Return whether this thread's call has used up a notable part of its retry period while it was queued."""
    return _call.queued_secs > LAST_ATTEMPT_SECS


def current_deadline() -> float:
    """Return the deadline of the enclosing `run_until`, or infinity."""
    deadlines = _deadlines.get()
    return deadlines.get(threading.get_ident(), math.inf) if deadlines else math.inf


def run_until(deadline: float, work: Callable[..., T], *arguments: object) -> T:
    """Call `work`, whose retry periods end at a monotonic time."""
    previous, own = _deadlines.get(), {threading.get_ident(): deadline}
    try:
        _deadlines.set(own)
        return work(*arguments)
    finally:
        own.clear()  # a task that `work` has started may outlive it
        _deadlines.set(previous)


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
            if isinstance(error, ServerUnreachable) and current_deadline() == math.inf:
                self._failure, self._failed_at = str(error), time.monotonic()
                self._period_secs = min(self._period_secs, self._failed_at - called_at)
            raise
        finally:
            _call.queued_secs = previous_secs
            if is_answered:
                self.answered_at, self._period_secs = time.monotonic(), math.inf
