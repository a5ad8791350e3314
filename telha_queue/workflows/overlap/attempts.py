"""Keeps a branch that goes on storing steps from giving a failed step or timeout unlimited attempts.

In a retry, the steps of a stretch reset the job's attempts only once the *first round* is over. That consists of the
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
    """Decides when the steps that a retry stores reset the job's attempts."""

    def __init__(self, job: Job, history: History, raised: RaisedErrors) -> None:
        self._job, self._history, self._raised = job, history, raised
        self._first_round: set[Hashable] | None = None
        """The keys of the first round's steps that are not yet stored."""
        self._error: Exception | None = None
        """The new error of the failed step, if that has attempts left."""
        self._final_error: Exception | None = None
        """The error of its last attempt."""
        self.is_reset_postponed = False
        """Whether a step would have reset the attempts, had that new error been handled."""

    def on_ended(self, step: Step, error: Exception | None, begun: set[FlowCall]) -> None:
        """Record the outcome of an overlapping step, given the calls whose steps have begun beside it."""
        failed, key = self._history.failed, key_of(step)
        failed_keys = () if failed is None or failed.is_marker else (key_of(failed),)
        if self._first_round is None:
            self._first_round = {*failed_keys, *(each.key for each in begun.copy())}
        if key in self._first_round and key in failed_keys:
            self._error, self._final_error = (None, error) if self._job.is_last_attempt else (error, None)
        self._first_round.discard(key)

    def record_cancelled_event(self, key: int) -> bool:
        """Record that an event is cancelled, and return whether it is the timeout that has failed."""
        if (failed := self._history.failed) is None or failed.timeout != key:
            return False
        self._history.failed = failed._replace(timeout=0)
        return True

    def forget_failure(self) -> None:
        """Record that the run, or the stretch in which the last one failed, has ended."""
        self._first_round, self._history.failed = set(), None
        self._error = self._final_error = None  # their tracebacks refer to the run

    @property
    def is_first_round_over(self) -> bool:
        """Whether the first round's steps are stored, and the block of its timeout has ended in time."""
        failed = self._history.failed
        return self._first_round == set() and (failed is None or not failed.timeout)

    def record_progress(self) -> bool:
        """Record that the workflow has made progress, and return whether that resets the attempts now."""
        if not self.is_first_round_over:
            return False
        self.is_reset_postponed = self._error is not None and self._raised.has(self._error)
        return not self.is_reset_postponed

    def raise_if_exhausted(self, ending: Exception) -> None:
        """Raise Permanent if a retry would repeat the step after its last attempt. The count may have been reset."""
        if (failed := self._history.failed) is None or self._final_error is None or self._job.is_last_attempt:
            return
        outcome = classify_exception(ending, self._job._task.limits.rules)
        is_repeated = any(error is self._final_error for error, _ in self._raised.to_repeat(ending))
        if is_repeated and isinstance(outcome, Failed) and outcome.retryable:
            problem = f"step {failed.name!r} has reached max_attempts; retry the job once its cause is fixed"
            raise Permanent(f"{summarize(ending)}; {problem}") from ending
