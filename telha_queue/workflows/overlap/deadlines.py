"""Finds the timers that may have ended a run, although the workflow's error does not show it.

A timer is stored with the next step. If the run fails first, the retry starts that timer again. A loop that polls until
it expires then stores further steps, which reset the job's attempts, and fails in the same way.
"""

from __future__ import annotations

from telha_queue.workflows.overlap.calls import Branch, Event
from telha_queue.workflows.steps import Step


class Deadlines:
    """A *deadline* is a timer that was pending when a new step ended, and has expired after the last one."""

    def __init__(self) -> None:
        self._steps_ended = 0
        self._keys: dict[int, list[int]] = {}
        """By the id of the branch that has started the timers."""

    def keys(self) -> list[int]:
        """Return the `Event.key` of each deadline."""
        return [key for keys in self._keys.values() for key in keys]

    def on_step_ended(self, step: Step) -> None:
        """Record that a new step has returned or raised."""
        if not step.spared:  # the deadline itself may have cancelled its task, or have ended the run
            self._steps_ended += 1
            self._keys.clear()

    def on_started(self, timer: Event, branch: Branch) -> None:
        """Record that a branch starts a timer."""
        timer.steps_ended = self._steps_ended
        if branch.parent is not None:  # a task that goes on to another timer, like a heartbeat, has not ended the run
            self._keys.pop(branch.id, None)

    def on_expired(self, timer: Event) -> None:
        """Record that a timer expires, other than in a replay."""
        if timer.starter is not None and timer.steps_ended < self._steps_ended:
            self._keys.setdefault(timer.starter.id, []).append(timer.key)
