"""The one deadline that bounds every wait for the queue while a worker stops.

A slow queue differs from a stuck one in that it keeps answering. The deadline is therefore the end of the grace period,
or an idle timeout after the latest answer, whichever is later. The grace period ends early once no job is left.
"""

from __future__ import annotations

import math
import threading
import time
from collections.abc import Callable

NETWORK_IDLE_SECS = 3.0
LOCAL_IDLE_SECS = 5.0
"""A local queue may be starting a new owner."""
MAX_OVERTIME_SECS = 10.0
"""How long after the grace period a queue that keeps answering is waited for."""
_EXIT_SECS = 0.4
"""Left for closing the queue and ending the process."""
_STEP_SECS = 0.01
_STEP_SLACK_SECS = 0.002


class StopDeadline:
    """One thread calls `begin` and waits. Any thread may call `note_answer`, also before that, and `hurry`."""

    def __init__(self, is_networked: bool) -> None:
        self.is_hurried = False
        self._idle_secs = NETWORK_IDLE_SECS if is_networked else LOCAL_IDLE_SECS
        self._grace_ends_at = self._overtime_ends_at = math.inf
        self._lag_secs = 0.0
        """How long the waiting thread could not run, as when a handler holds the GIL. Not counted as idle."""
        self._answered_at = 0.0
        self._has_passed = False

    def begin(self, grace_secs: float) -> None:
        """Start the grace period."""
        self._grace_ends_at = time.monotonic() + grace_secs
        self.note_answer()

    def end_grace(self) -> None:
        """End the grace period, because no handler or outcome needs it any more."""
        self._grace_ends_at = min(self._grace_ends_at, time.monotonic())

    def hurry(self) -> None:
        """End the grace period. Takes no lock."""
        self.is_hurried = True

    def note_answer(self) -> None:
        """Restart the idle timeout, because the queue has answered."""
        self._answered_at = self._now()

    def is_grace_over(self) -> bool:
        return self.is_hurried or time.monotonic() >= self._grace_ends_at

    def remaining_secs(self) -> float:
        """Return the time until the deadline, unless it is extended meanwhile. Once it has passed, this stays 0."""
        secs = min(self._answered_at + self._idle_secs, self._overtime_ends_at) - self._now()
        if not self.is_hurried:
            secs = max(secs, self._grace_ends_at - _EXIT_SECS - time.monotonic())
        self._has_passed = self._has_passed or secs <= 0
        return 0 if self._has_passed else secs

    def wait(
        self, step: Callable[[float], bool], limit_secs: float = math.inf, until: Callable[[], bool] = lambda: False
    ) -> bool:
        """Call `step` with a short timeout, at least once, until it returns True.

        Returns False if the deadline or `limit_secs` passes first, or if `until` returns True.
        """
        ends_at = self._now() + limit_secs
        while True:
            started_at = time.monotonic()
            is_done = step(_STEP_SECS)
            self._lag_secs += max(time.monotonic() - started_at - _STEP_SECS - _STEP_SLACK_SECS, 0)
            if self.is_grace_over():
                self._overtime_ends_at = min(self._overtime_ends_at, self._now() + MAX_OVERTIME_SECS)
            if is_done or until() or not self.remaining_secs() or self._now() >= ends_at:
                return is_done

    def join(
        self, thread: threading.Thread, limit_secs: float = math.inf, until: Callable[[], bool] = lambda: False
    ) -> bool:
        """Like `wait`, for a thread to exit."""

        def has_exited(timeout_secs: float) -> bool:
            thread.join(timeout_secs)
            return not thread.is_alive()

        return not thread.is_alive() or self.wait(has_exited, limit_secs, until)

    def _now(self) -> float:
        return time.monotonic() - self._lag_secs
