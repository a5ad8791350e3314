"""The possible outcomes of an attempt, and the error text that is stored with a failure."""

from __future__ import annotations

import gc
import os
import traceback
from collections.abc import Sequence
from pathlib import Path
from types import FrameType, TracebackType
from typing import NamedTuple

from telha_queue.errors import InvalidArgument, JobError, PermissionDenied, UnsupportedByEngine
from telha_queue.facade.arguments import too_large

REJECTIONS = (InvalidArgument, PermissionDenied, UnsupportedByEngine)
"""Errors with which the queue or server permanently rejects an outcome while the lease remains valid."""
MAX_ERROR_CHARACTERS = 3500
"""Limit on the stored error text. An event in the job's trail holds at most 4 KiB."""
_SUMMARY_CHARACTERS = 1000
_MAX_EXCEPTIONS = 8
MAX_FRAMES = 50
_SOURCE_CHARACTERS = 200
_RUNTIME_PACKAGES = "app", "schedules", "tasks", "worker", "workflows"
RUNTIME_DIRS = tuple(os.path.join(Path(__file__).parents[1], name, "") for name in _RUNTIME_PACKAGES)


class Done(NamedTuple):
    """The handler returned."""

    result: bytes | None = None
    """The encoded return value, if the task has `keeps_result`."""


class Frame(NamedTuple):
    """One call in a traceback."""

    path: str
    line: int
    function: str
    source: str


class Raised(NamedTuple):
    """An exception, in a form that can leave its process."""

    name: str
    """The class, or "" if the worker describes the failure in its own words."""
    message: str
    frames: tuple[Frame, ...] = ()


class Failed(NamedTuple):
    """The attempt failed. The first four fields are arguments of `Queue.fail`."""

    error: str
    retryable: bool = True
    delay_secs: float | None = None
    cause: str = "error"
    raised: tuple[Raised, ...] = ()
    """For monitoring: the exception, then its group members and causes."""

    def exceptions(self) -> tuple[Raised, ...]:
        """Return `raised`, or one entry with the summary if there was no exception."""
        return self.raised or (Raised("", self.error.partition("\n")[0].removeprefix(f"{self.cause}: ")),)

    def with_stack(self, stack: Sequence[traceback.FrameSummary]) -> Failed:
        """Add the place where a handler was when it timed out."""
        text = f"{self.error}\n{''.join(traceback.format_list(stack))}".rstrip()
        return self._replace(error=text, raised=(self.exceptions()[0]._replace(frames=_frames(stack)),))

    def prefixed(self, prefix: str) -> Failed:
        """Begin the error with the worker's own explanation."""
        text = prefix + self.error
        first, *others = self.exceptions()
        return self._replace(error=text, raised=(Raised("", text.partition("\n")[0], first.frames), *others))


class Requeued(NamedTuple):
    """The job returns to the queue through `Queue.release`, without using up an attempt."""

    delay_secs: float = 0
    is_throttled: bool = False
    """Whether it goes through `Queue.throttle` instead."""
    limit: str | None = None


Outcome = Done | Failed | Requeued
DONE = Done()
"""The outcome of a handler that returned and keeps no result."""
CANCELLED = Failed("the handler was cancelled")


def limit_result_size(outcome: Outcome, limit_bytes: int) -> Outcome:
    """Turn an oversized result into a permanent failure, since a retry would produce the same result."""
    if isinstance(outcome, Done) and outcome.result is not None and len(outcome.result) > limit_bytes:
        return Failed(str(too_large("the result", len(outcome.result), limit_bytes)), retryable=False)
    return outcome


def rejection_failure(outcome: Outcome, error: JobError) -> Failed:
    """Return the failure to record in place of a rejected outcome, which would otherwise count as a crash."""
    if isinstance(outcome, Done):
        return Failed(f"the result was rejected: {summarize(error)}", retryable=False)
    if isinstance(outcome, Failed):
        original = Failed(outcome.error[:_SUMMARY_CHARACTERS], retryable=False, raised=outcome.raised)
        return original.prefixed(f"the failure was rejected: {summarize(error)}\n")
    # Shutdown releases jobs without a delay, and such a job is not at fault.
    return Failed(f"the release was rejected: {summarize(error)}", retryable=outcome.delay_secs == 0)


def is_fatal(dead_reason: str | None) -> bool:
    """Whether a job has died of its stored failure. One that a newer job has replaced is cancelled instead."""
    return dead_reason not in (None, "cancelled")


def failure_of(error: BaseException, *, retryable: bool = True, delay_secs: float | None = None) -> Failed:
    """Describe an exception, then its group members and causes, in at most MAX_ERROR_CHARACTERS.

    Each has its type, message and notes, followed by as much of the end of its traceback as fits.
    """
    related = related_errors(error)
    omitted = len(related) - _MAX_EXCEPTIONS
    if omitted > 0:  # keep both ends: the root cause comes last
        del related[_MAX_EXCEPTIONS // 2 : -_MAX_EXCEPTIONS // 2]
    sections: list[str] = []
    raised = []
    remaining = MAX_ERROR_CHARACTERS
    for index, (label, member) in enumerate(related):
        stack = traceback.extract_tb(member.__traceback__ and skip_worker_frames(member.__traceback__))
        message = error_message(member)[:_SUMMARY_CHARACTERS].partition("\n")[0]
        raised.append(Raised(type(member).__qualname__, message, _frames(stack)))
        gap = f"({omitted} more exceptions)\n" if omitted > 0 and index == _MAX_EXCEPTIONS // 2 else ""
        sections.append(_format_section(gap + label, member, stack, remaining // (len(related) - index)))
        remaining -= len(sections[-1]) + 1
    return Failed("\n".join(sections), retryable, delay_secs, raised=tuple(raised))


def _frames(stack: Sequence[traceback.FrameSummary]) -> tuple[Frame, ...]:
    return tuple(
        Frame(each.filename, each.lineno or 0, each.name, (each.line or "")[:_SOURCE_CHARACTERS])
        for each in stack[-MAX_FRAMES:]
    )


def format_error(error: BaseException) -> str:
    """Return the text of `failure_of`."""
    return failure_of(error).error


def free_locals(error: BaseException) -> None:
    """Drop the variables of the finished calls that a reported exception keeps alive. Its traceback stays printable.

    Any such variable that refers to the exception forms a cycle, and the collector counts objects rather than bytes.
    """
    cleared: set[FrameType] = set()
    for _, member in related_errors(error):
        frame: FrameType | None
        for frame, _ in traceback.walk_tb(member.__traceback__):
            # CPython tracks a frame once its call has ended. `traceback.clear_frames` would also close suspended
            # coroutines, which may belong to other jobs.
            while frame is not None and frame not in cleared and gc.is_tracked(frame):
                cleared.add(frame)
                frame.clear()
                frame = frame.f_back


def related_errors(error: BaseException) -> list[tuple[str, BaseException]]:
    """List the exception, its group members and its causes depth first, each once and with a label."""
    found: dict[int, tuple[str, BaseException]] = {}
    stack = [("", error)]
    while stack:
        label, error = stack.pop()
        if id(error) in found:
            continue
        found[id(error)] = label, error
        if error.__cause__ is not None:
            stack.append(("Caused by ", error.__cause__))
        elif error.__context__ is not None and not error.__suppress_context__:
            stack.append(("While handling ", error.__context__))
        if isinstance(error, BaseExceptionGroup):
            stack.extend(("Group member ", member) for member in reversed(error.exceptions))
    return list(found.values())


def _format_section(label: str, error: BaseException, stack: traceback.StackSummary, limit: int) -> str:
    text = label + summarize(error)[: limit // 2]
    notes = vars(error).get("__notes__")
    if isinstance(notes, (list, tuple)):
        text += "".join(f"\n{note}" for note in notes if isinstance(note, str))[: limit // 4]
    if error.__traceback__ is None:
        return text
    frames = "".join(stack.format()).rstrip()
    remaining = limit - len(text) - 1
    return f"{text}\n{frames if len(frames) <= remaining else '...' + frames[3 - remaining :]}"


def summarize(error: BaseException) -> str:
    """Return the type and message of an exception."""
    name, message = type(error).__qualname__, error_message(error)
    return (f"{name}: {message}" if message else name)[:_SUMMARY_CHARACTERS]


def error_message(error: BaseException) -> str:
    """Return `str(error)`, or a placeholder if that raises."""
    try:
        return str(error)
    except Exception:  # noqa: BLE001  # a broken __str__ must not hide the original error
        return "(its text cannot be shown)"


def skip_worker_frames(frames: TracebackType) -> TracebackType:
    """Drop the runtime's leading frames, so that the traceback starts at the handler."""
    while frames.tb_next is not None and frames.tb_frame.f_code.co_filename.startswith(RUNTIME_DIRS):
        frames = frames.tb_next
    return frames
