"""Finds the timers and threads that may have ended a run, although the workflow's error does not show it.

An event is stored with the next step. If the run fails first, the retry waits for that event again. A loop that polls
until it occurs then stores further steps, which reset the job's attempts, and fails in the same way.
"""

from __future__ import annotations

from telha_queue.workflows.overlap.calls import Event
from telha_queue.workflows.steps import Step


class Deadlines:
    """A *deadline* is an event that was pending when this run stored its last step, and has occurred since."""

    def __init__(self) -> None:
        self.steps_stored = 0
        self.keys: list[int] = []
        """The `Event.key` of each deadline."""
        self.has_handled_error = False
        """Whether this run has handled an error after replaying its stored steps."""
        self.is_pending = False
        """In a test with `replay=True`, whether a possible deadline was pending at the last call of this stretch."""
        self._has_timed_out = False
        """Whether any timeout has expired since the last step was stored, even one that began after it."""

    @property
    def would_restart(self) -> bool:
        """Whether an interruption of the run would make it wait again for a deadline, or for an expired timeout."""
        return bool(self.keys) or self.is_pending or self._has_timed_out

    def on_stored(self, step: Step) -> None:
        """Record that this run has stored a step."""
        if not step.spared:  # the deadline itself may have cancelled its task, or have ended the run
            self.steps_stored += 1
            self.keys.clear()
            self._has_timed_out = False

    def on_event(self, event: Event) -> None:
        """Record an event that is not replayed."""
        self._has_timed_out |= event.is_timeout
        if self.is_deadline(event):
            self.keys.append(event.key)

    def is_deadline(self, event: Event) -> bool:
        """Whether an event is a deadline, or would be one if it occurred now."""
        return event.steps_stored < self.steps_stored
