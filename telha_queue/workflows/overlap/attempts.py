"""Keeps a branch that goes on storing steps from giving a failed step or timeout unlimited attempts.

A stored step resets the job's attempts, unless its own error is unhandled or its task had been cancelled.

In a retry, the steps of a stretch reset the attempts only once the *first round* is over. That consists of the
step or timeout that has failed, and of the steps that are in progress when the first one ends, because any of those may
have crashed the worker.

If the step fails again, its error may end this run too, so the reset also waits until that error is handled. A batch
may take long to do that, and its other steps must not run out of attempts meanwhile:

- If one of them fails with an error that is retried, a reset that is waiting happens first.
- After the step's last attempt, the reset does not wait. If that error then ends the run, the workflow is dead.
"""

from __future__ import annotations

from collections.abc import Hashable

from telha_queue.tasks.job import Job
from telha_queue.tasks.outcome import Failed, summarize
from telha_queue.tasks.retry_classification import Permanent, classify_exception
from telha_queue.workflows.history import History
from telha_queue.workflows.overlap.calls import FlowCall
from telha_queue.workflows.overlap.errors import RaisedErrors
from telha_queue.workflows.overlap.journal import key_of
from telha_queue.workflows.steps import Step


class Attempts:
    """Decides which writes of an async workflow reset the job's attempts."""

    def __init__(self, job: Job, history: History, raised: RaisedErrors) -> None:
        self._job, self._history, self._raised = job, history, raised
        self._first_round: set[Hashable] | None = None
        """The keys of the first round's steps that are not yet stored."""
        self._error: Exception | None = None
        """The new error of the failed step, if that has attempts left."""
        self._final_error: Exception | None = None
        """The error of its last attempt."""
        self.skips_reset = False
        """True if the most recent step does not reset the attempts."""
        self._is_reset_postponed = False
        """Whether a step would have reset them, had that new error been handled."""
        self._has_block_ended = False
        """Whether the first round has ended with the block of its timeout, and not with a step."""

    def on_ended(self, step: Step, error: Exception | None, begun: set[FlowCall], *, is_in_stretch: bool) -> None:
        """Set `skips_reset` for a step that is about to be stored. `begun` holds the other calls in progress."""
        self.skips_reset = step.spared or (error is not None and self._raised.has(error))
        if not (is_in_stretch and self._job.record.attempts):
            return
        self._update_first_round(step, error, begun)
        if not self._is_first_round_over:
            self.skips_reset = True
        elif not self.skips_reset:
            self.skips_reset = self._is_reset_postponed = self._error is not None and self._raised.has(self._error)

    def _update_first_round(self, step: Step, error: Exception | None, begun: set[FlowCall]) -> None:
        failed, key = self._history.failed, key_of(step)
        failed_keys = () if failed is None or failed.is_marker else (key_of(failed),)
        if self._first_round is None:
            self._first_round = {*failed_keys, *(each.key for each in begun.copy())}
        if key in self._first_round and key in failed_keys:
            self._error, self._final_error = (None, error) if self._job.is_last_attempt else (error, None)
        self._first_round.discard(key)

    def on_event_cancelled(self, key: int) -> None:
        """Record that an event is cancelled. If it is the timeout that has failed, its block has ended in time."""
        if (failed := self._history.failed) is not None and failed.timeout == key:
            self._history.failed = failed._replace(timeout=0)
            self._has_block_ended = self._is_first_round_over

    @property
    def _is_first_round_over(self) -> bool:
        """Whether the first round's steps are stored, and the block of its timeout has ended in time."""
        failed = self._history.failed
        return self._first_round == set() and (failed is None or not failed.timeout)

    def before_new_step(self, *, is_in_stretch: bool) -> None:
        """Apply a skipped reset once the stretch has ended, or the timeout's block has ended in time. May block."""
        if self.skips_reset and (self._has_block_ended or not is_in_stretch):
            self.skips_reset = self._has_block_ended = False
            self._job._write_rows([], resets_attempts=True)

    def before_retry(self) -> None:
        """Apply a postponed reset before a step's error is retried, so that the step gets all attempts. May block."""
        if self._is_reset_postponed and self._job.record.attempts:
            self._job._write_rows([], resets_attempts=True)

    @property
    def gather_resets_attempts(self) -> bool:
        """Whether a gather's progress resets the attempts.

        After a failure other than a crash, it does not while an error is unhandled. Each retry for that error could
        start the gather afresh, and so the attempts would never run out.
        """
        has_failed = self._job.record.attempts > self._job.record.crashes
        return not (self.skips_reset or (has_failed and self._raised))

    def forget_failure(self) -> None:
        """Record that the run, or the stretch in which the last one failed, has ended."""
        self._first_round, self._history.failed = set(), None
        self._error = self._final_error = None  # their tracebacks refer to the run

    def raise_if_exhausted(self, ending: Exception) -> None:
        """Raise Permanent if a retry would repeat the step after its last attempt. The count may have been reset."""
        if (failed := self._history.failed) is None or self._final_error is None or self._job.is_last_attempt:
            return
        outcome = classify_exception(ending, self._job._task.limits.rules)
        is_repeated = any(error is self._final_error for error, _ in self._raised.to_repeat(ending))
        if is_repeated and isinstance(outcome, Failed) and outcome.retryable:
            problem = f"step {failed.name!r} has reached max_attempts; retry the job once its cause is fixed"
            raise Permanent(f"{summarize(ending)}; {problem}") from ending
