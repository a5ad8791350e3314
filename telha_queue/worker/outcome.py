"""The possible outcomes of an attempt, and the error text that is stored with a failure."""

from __future__ import annotations

import os
import traceback
from types import TracebackType
from typing import NamedTuple

MAX_ERROR_CHARACTERS = 3500
"""Limit on the stored error text. An event in the job's trail holds at most 4 KiB."""
_SUMMARY_CHARACTERS = 1000
_PACKAGE_DIR = os.path.dirname(__file__)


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


Outcome = Done | Failed | Requeued


def limit_result_size(outcome: Outcome, limit_bytes: int) -> Outcome:
    """Turn an oversized result into a permanent failure, since a retry would produce the same result."""
    if isinstance(outcome, Done) and outcome.result is not None and len(outcome.result) > limit_bytes:
        return Failed(f"the result is {len(outcome.result)} bytes; the limit is {limit_bytes} bytes", retryable=False)
    return outcome


def format_error(error: BaseException) -> str:
    """Return the exception's type and message, followed by as much of the end of its traceback as fits."""
    message = error_message(error)
    name = type(error).__qualname__
    summary = (f"{name}: {message}" if message else name)[:_SUMMARY_CHARACTERS]
    if error.__traceback__ is None:
        return summary
    frames = "".join(traceback.format_tb(_skip_worker_frames(error.__traceback__))).rstrip()
    remaining = MAX_ERROR_CHARACTERS - len(summary)
    return f"{summary}\n{frames if len(frames) <= remaining else '...' + frames[3 - remaining :]}"


def error_message(error: BaseException) -> str:
    """Return `str(error)`, or a placeholder if that raises."""
    try:
        return str(error)
    except Exception:  # noqa: BLE001  # a broken __str__ must not hide the original error
        return "(its text cannot be shown)"


def _skip_worker_frames(frames: TracebackType) -> TracebackType:
    """Drop this package's leading frames, so that the traceback starts at the handler."""
    while frames.tb_next is not None and frames.tb_frame.f_code.co_filename.startswith(_PACKAGE_DIR):
        frames = frames.tb_next
    return frames
