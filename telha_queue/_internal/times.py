"""Converts `timedelta` and `datetime` to the queue's units. Other values pass through, for the caller to validate."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from typing import TypeVar

from telha_queue.errors import InvalidType

T = TypeVar("T")

EPOCH = datetime(1970, 1, 1, tzinfo=UTC)


def to_secs(duration: timedelta | T) -> float | T:
    """Convert a timedelta to seconds. A whole number is an int, because its text identifies a periodic schedule."""
    if not isinstance(duration, timedelta):
        return duration
    secs = duration.total_seconds()
    return int(secs) if secs.is_integer() else secs


def to_epoch_us(label: str, when: datetime | T) -> int | T:
    """Convert a datetime to microseconds since the epoch. Raises InvalidType if it is naive."""
    if not isinstance(when, datetime):
        return when
    if when.utcoffset() is None:
        raise InvalidType(
            f"{label} must have a time zone, but {when} has none; use datetime.now(UTC), or astimezone() for local time"
        )
    return (when - EPOCH) // timedelta(microseconds=1)
