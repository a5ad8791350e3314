"""Ends a run that has halted, as it does for a suspension, a retry or a mismatch.

Suspended is raised in every call of the flow. That does not reach a main task that waits for the queue or the event of
a task that has then ended, so such a task is cancelled. Nothing distinguishes that wait from clean-up, so any main
task first gets `UNWIND_SECS`.
"""

from __future__ import annotations

import asyncio

from telha_queue.workflows.overlap.waiting import Waiting
from telha_queue.workflows.replay import Suspended

UNWIND_SECS = 10


class Unwinding:
    """The main task creates it."""

    def __init__(self, waiting: Waiting) -> None:
        self._waiting, self._loop = waiting, asyncio.get_running_loop()
        main_task = asyncio.current_task()
        assert main_task is not None
        self._main_task = main_task
        self.cancels_at: float | None = None
        """The loop's time at which to call `advance` again."""
        self.cancellations = 0
        """How often it has cancelled the main task."""

    def advance(self) -> bool:
        """Raise Suspended or cancel, and return whether it has. The tasks must be idle, and no step may be running."""
        now, requests = self._loop.time(), [*self._waiting.new]
        if self.cancels_at is None:
            self.cancels_at = now + UNWIND_SECS
        elif now >= self.cancels_at:
            self.cancels_at = now + UNWIND_SECS
            self.cancellations += self._main_task.cancel()
            return True
        for request in requests:
            self._waiting.deliver(request, None, Suspended())
        return bool(requests)

    def withdraw_cancellations(self) -> None:
        """Restore the count of the main task, which outlives the run."""
        for _ in range(self.cancellations):
            self._main_task.uncancel()
