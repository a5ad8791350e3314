"""Ends a run that has halted, as it does for a suspension, a retry or a mismatch.

Suspended is raised in every call of the flow. That does not reach a main task that waits for the queue or the event of
a task that has then ended, so such a task is cancelled. Nothing shows what a task waits for, so the time decides.
"""

from __future__ import annotations

import asyncio

from telha_queue.workflows.overlap.branches import Branches
from telha_queue.workflows.overlap.waiting import Waiting
from telha_queue.workflows.replay import Suspended

STUCK_SECS = 0.1
CLEAN_UP_SECS = 30
"""Instead, while a timer or a thread is pending, or a task has run since the halt and has not ended."""


class Unwinding:
    """The main task creates it."""

    def __init__(self, waiting: Waiting, branches: Branches) -> None:
        self._waiting, self._branches, self._loop = waiting, branches, asyncio.get_running_loop()
        main_task = asyncio.current_task()
        assert main_task is not None
        self._main_task = main_task
        self._since: float | None = None
        self.cancellations = 0
        """How often it has cancelled the main task."""

    @property
    def cancels_at(self) -> float | None:
        """The loop's time at which to call `advance` again."""
        if self._since is None:
            return None
        may_clean_up = self._waiting.events or not all(each.done() for each in self._branches.resumed or ())
        return self._since + (CLEAN_UP_SECS if may_clean_up else STUCK_SECS)

    def advance(self) -> bool:
        """Raise Suspended or cancel, and return whether it has. The tasks must be idle, and no step may be running."""
        branches, requests, now = self._branches, [*self._waiting.new], self._loop.time()
        if branches.resumed is None:  # without a waiting call, the halt has already been raised in an unknown task
            branches.resumed = set() if requests else {self._main_task, *branches.tasks.values()}
        if requests or (cancels_at := self.cancels_at) is None:
            for request in requests:
                self._waiting.deliver(request, None, Suspended())
        elif now >= cancels_at:
            self.cancellations += self._main_task.cancel()
        else:
            return False
        self._since = now
        return True

    def withdraw_cancellations(self) -> None:
        """Restore the count of the main task, which outlives the run."""
        for _ in range(self.cancellations):
            self._main_task.uncancel()
