"""The possible outcomes of an attempt, and the error text that is stored with a failure."""

from __future__ import annotations

import gc
import os
import re
import traceback
from pathlib import Path
from types import FrameType, TracebackType
from typing import NamedTuple

from telha_queue.errors import InvalidArgument, JobError, PermissionDenied, UnsupportedByEngine

REJECTIONS = (InvalidArgument, PermissionDenied, UnsupportedByEngine)
"""Errors with which the queue or server permanently rejects an outcome while the lease remains valid."""
MAX_ERROR_CHARACTERS = 3500
"""Limit on the stored error text. An event in the job's trail holds at most 4 KiB."""
_SUMMARY_CHARACTERS = 1000
_MAX_EXCEPTIONS = 8
RUNTIME_DIRS = tuple(os.path.join(Path(__file__).parents[2], name, "") for name in ("app", "worker", "workflows"))


class Done(NamedTuple):
    """The handler returned."""

    result: bytes | None = None
    """The encoded return value, if the task has `keeps_result`."""


class Failed(NamedTuple):
    """The attempt failed. The fields are arguments of `Queue.fail`."""

    error: str
    retryable: bool = True
    delay_secs: float | None = None
    cause: str = "error"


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
        return Failed(f"the result is {len(outcome.result)} bytes; the limit is {limit_bytes} bytes", retryable=False)
    return outcome


def rejection_failure(outcome: Outcome, error: JobError) -> Failed:
    """Return the failure to record in place of a rejected outcome, which would otherwise count as a crash."""
    if isinstance(outcome, Done):
        return Failed(f"the result was rejected: {summarize(error)}", retryable=False)
    if isinstance(outcome, Failed):
        original = outcome.error[:_SUMMARY_CHARACTERS]
        return Failed(f"the failure was rejected: {summarize(error)}\n{original}", retryable=False)
    # Shutdown releases jobs without a delay, and such a job is not at fault.
    return Failed(f"the release was rejected: {summarize(error)}", retryable=outcome.delay_secs == 0)


def format_error(error: BaseException) -> str:
    """Describe an exception, then its group members and causes, in at most MAX_ERROR_CHARACTERS.

    Each has its type, message and notes, followed by as much of the end of its traceback as fits.
    """
    related = _related_errors(error)
    omitted = len(related) - _MAX_EXCEPTIONS
    if omitted > 0:  # keep both ends: the root cause comes last
        del related[_MAX_EXCEPTIONS // 2 : -_MAX_EXCEPTIONS // 2]
    sections: list[str] = []
    remaining = MAX_ERROR_CHARACTERS
    for index, (label, member) in enumerate(related):
        gap = f"({omitted} more exceptions)\n" if omitted > 0 and index == _MAX_EXCEPTIONS // 2 else ""
        sections.append(_format_section(gap + label, member, remaining // (len(related) - index)))
        remaining -= len(sections[-1]) + 1
    return "\n".join(sections)


def parse_error(text: str) -> list[tuple[str, str, list[tuple[str, ...]]]]:
    """Split an error text into exceptions: the class name or "", the message, and (path, line, function, source)s."""
    errors = []
    for section in re.split(r"\n(?:Caused by|While handling|Group member) ", text):
        summary = section.partition("\n")[0]
        name, _, message = summary.partition(": ")
        frames = re.findall(r'\n  File "(.*)", line (\d+), in (.*)(?:\n    (.*))?', section)
        errors.append(("", summary, frames) if " " in name else (name, message, frames))
    return errors


def free_locals(error: BaseException) -> None:
    """Drop the variables of the finished calls that a reported exception keeps alive. Its traceback stays printable.

    Any such variable that refers to the exception forms a cycle, and the collector counts objects rather than bytes.
    """
    cleared: set[FrameType] = set()
    for _, member in _related_errors(error):
        frame: FrameType | None
        for frame, _ in traceback.walk_tb(member.__traceback__):
            # CPython tracks a frame once its call has ended. `traceback.clear_frames` would also close suspended
            # coroutines, which may belong to other jobs.
            while frame is not None and frame not in cleared and gc.is_tracked(frame):
                cleared.add(frame)
                frame.clear()
                frame = frame.f_back


def _related_errors(error: BaseException) -> list[tuple[str, BaseException]]:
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


def _format_section(label: str, error: BaseException, limit: int) -> str:
    text = label + summarize(error)[: limit // 2]
    notes = vars(error).get("__notes__")
    if isinstance(notes, (list, tuple)):
        text += "".join(f"\n{note}" for note in notes if isinstance(note, str))[: limit // 4]
    if error.__traceback__ is None:
        return text
    frames = "".join(traceback.format_tb(skip_worker_frames(error.__traceback__))).rstrip()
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
