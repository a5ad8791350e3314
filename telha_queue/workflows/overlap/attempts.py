"""Decides which stored steps of an async workflow reset the job's attempts.

A stored step resets them, unless its own error is unhandled or its task had been cancelled.

In a retry, the steps of a stretch reset the attempts only once the *first round* is over. That consists of the step
that has failed, and of the steps that are in progress when the first one ends, because any of those may have crashed
the worker. The attempts are then reset if any of those steps has returned. If the round ends with a cancellation, that
happens when the next step begins. `failure_counts` limits a failure that recurs although the attempts are reset.
"""

from __future__ import annotations

from collections.abc import Hashable

from telha_queue.tasks.job import Job
from telha_queue.workflows.history import History
from telha_queue.workflows.overlap.calls import FlowCall
from telha_queue.workflows.overlap.errors import RaisedErrors
from telha_queue.workflows.overlap.journal import key_of
from telha_queue.workflows.steps import Step


class Attempts:
    """Tracks whether the next stored step resets the attempts."""

    def __init__(self, job: Job, history: History, raised: RaisedErrors) -> None:
        self._job, self._history, self._raised = job, history, raised
        self._first_round: set[Hashable] | None = None
        """The keys of the first round's steps that are not yet stored."""
        self._has_progress = False
        """Whether this retry has stored a step that resets the attempts once that round is over."""
        self.skips_reset = False
        """True if the most recent step does not reset the attempts."""

    @property
    def _is_reset_due(self) -> bool:
        return self._has_progress and not self._first_round

    def on_ended(self, step: Step, error: Exception | None, begun: set[FlowCall], *, is_in_stretch: bool) -> None:
        """Set `skips_reset` for a step that is about to be stored. `begun` holds the other calls in progress."""
        self.skips_reset = step.spared or (error is not None and self._raised.has(error))
        if not (is_in_stretch and self._job.record.attempts):
            return
        if self._first_round is None:
            self._first_round = {each.key for each in begun.copy()}
            if (failed := self._history.failed) is not None and not failed.is_marker:
                self._first_round.add(key_of(failed))
        self._first_round.discard(key_of(step))
        self._has_progress |= not self.skips_reset
        self.skips_reset = not self._is_reset_due

    def on_cancelled(self, step: Step) -> None:
        """Take a cancelled step, such as the loser of a race, out of the first round.

        The reset waits for the next step, because the end of the run, as after the job's timeout, cancels steps too.
        """
        if self._first_round:
            self._first_round.discard(key_of(step))

    def before_new_step(self, *, is_in_stretch: bool) -> None:
        """Apply a skipped reset once the first round or the stretch has ended. May block."""
        is_due = self._is_reset_due and self._job.record.attempts
        if self.skips_reset and (is_due or not is_in_stretch):
            self.skips_reset = False
            self._job._write_rows([], resets_attempts=True)

    def forget_failure(self) -> None:
        """Record that the stretch in which the last run failed has ended."""
        self._first_round, self._history.failed = set(), None
