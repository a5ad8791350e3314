"""Converts `timedelta` and `datetime` to the queue's units, and back for error messages.

Other values pass through, for the caller to validate. Validation sees only numbers, so its errors give both forms.
"""

from __future__ import annotations

from datetime import UTC, date, datetime, timedelta
from typing import TypeVar

from telha_queue.errors import InvalidType, short_repr

T = TypeVar("T")

EPOCH = datetime(1970, 1, 1, tzinfo=UTC)


def to_secs(duration: timedelta | T) -> float | T:
    """Convert a timedelta to seconds. A whole number is an int, because its text identifies a periodic schedule."""
    if not isinstance(duration, timedelta):
        return duration
    secs = duration.total_seconds()
    return int(secs) if secs.is_integer() else secs


def to_epoch_us(label: str, when: datetime | T) -> int | T:
    """Convert a datetime to microseconds since the epoch. Raises InvalidType if it is naive, or only a date."""
    if not isinstance(when, datetime):
        if isinstance(when, date):
            raise InvalidType(f"{label} must be a datetime with a time zone, not the date {when}")
        return when
    if when.utcoffset() is None:
        raise InvalidType(
            f"{label} must have a time zone, but {when} has none; use datetime.now(UTC), or astimezone() for local time"
        )
    return (when - EPOCH) // timedelta(microseconds=1)


def secs_text(secs: object) -> str:
    """Describe a duration for an error message: 30 seconds, or 7200 seconds (2 hours)."""
    if not isinstance(secs, int | float) or isinstance(secs, bool) or not abs(secs) <= timedelta.max.total_seconds():
        return short_repr(secs)
    for unit, unit_secs in ("day", 86_400), ("hour", 3600), ("minute", 60):
        if abs(secs) >= unit_secs:
            return f"{secs} seconds ({secs / unit_secs:g} {unit}{'' if abs(secs) == unit_secs else 's'})"
    return f"{secs} second{'' if abs(secs) == 1 else 's'}"


def time_text(at_us: int) -> str:
    """Describe a time for an error message, as a datetime in UTC if it fits in one."""
    try:
        return (EPOCH + timedelta(microseconds=at_us)).isoformat(" ", "seconds")
    except OverflowError:
        return f"{short_repr(at_us)} microseconds since the epoch"
