"""How the end of a task or a delivery is recorded in its job."""

from __future__ import annotations

import json
from typing import Any, NamedTuple

from celery import states
from celery.exceptions import Ignore, Reject, Retry, TimeLimitExceeded

from telha_queue.causes import headline
from telha_queue.render.text import clipped

_MAX_RESULT_CHARS = 256
_REPLACED = "Replaced by new task"  # the argument of the Ignore that `Task.replace` raises


class Outcome(NamedTuple):
    """A job with an `error` is dead, or pending if it is also `requeued`. Any other is released or completed."""

    result: bytes | None = None
    error: str | None = None
    requeued: bool = False
    cause: str = "error"
    is_logged: bool = False
    """Whether Celery logs this failure itself."""


ACKNOWLEDGED = Outcome()
RELEASED = Outcome(requeued=True)


def completed(state: str, **details: object) -> Outcome:
    """Describe a task that ended without failing."""
    texts = {name: clipped(str(value), _MAX_RESULT_CHARS) for name, value in details.items() if value is not None}
    return Outcome(json.dumps({"state": state, **texts}).encode())


def interrupted(reason: str, cause: str = "error") -> Outcome:
    """Describe a task that started, and whose result is unknown."""
    return Outcome(error=f"task interrupted: {reason}; it may have run in part or in full", cause=cause)


WORKER_LOST = interrupted("its worker was killed or lost its lease", "crash")
SHUT_DOWN = interrupted("its worker was shut down")
UNREPORTED = interrupted("the pool did not report an outcome")


def timed_out(limit_secs: float) -> Outcome:
    """Describe a task that was stopped at its hard time limit."""
    return Outcome(
        error=f"TimeLimitExceeded: the hard time limit of {limit_secs} s was exceeded", cause="timeout", is_logged=True
    )


def raised(info: Any) -> Outcome:
    """Describe the exception in a billiard `ExceptionInfo`."""
    error = info.exception
    if type(error).__name__ == "ExceptionWithTraceback":
        error = error.exc
    if isinstance(error, Retry):
        return completed(states.RETRY, reason=error)
    if isinstance(error, Ignore):
        return completed("REPLACED" if error.args == (_REPLACED,) else states.IGNORED)
    if isinstance(error, TimeLimitExceeded) and error.args:
        return timed_out(error.args[0])
    summary = f"rejected by the task: {error.reason!r}" if isinstance(error, Reject) else headline(info.traceback)
    return Outcome(error=f"{summary}\n{info.traceback}", is_logged=True)
