"""Format timestamps, durations and sizes, and escape untrusted text for terminals."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

from telha_queue._internal.text import clipped as clipped
from telha_queue._internal.text import printable as printable
from telha_queue._internal.text import size as size
from telha_queue._internal.times import EPOCH, to_epoch_us

_MAX_DATETIME_US = (datetime.max.replace(tzinfo=UTC) - EPOCH) // timedelta(microseconds=1)


def plural(count: int, noun: str) -> str:
    """Format a count with its noun: 1 job, 2 jobs."""
    return f"{count} {noun}" if count == 1 else f"{count} {noun}s"


def excerpt(text: str, chars: int) -> str:
    """Truncate, and escape lone surrogates, which JSON can hold and UTF-8 cannot."""
    return clipped(text, chars).encode(errors="backslashreplace").decode()


def timestamp(at_us: int) -> str:
    """Format a timestamp in UTC to the millisecond: 2026-11-30T22:19:04.125Z."""
    if at_us > _MAX_DATETIME_US:
        return f"{at_us} µs"  # beyond the year 9999
    when = EPOCH + timedelta(microseconds=at_us)
    return when.replace(tzinfo=None).isoformat(timespec="milliseconds") + "Z"


def iso_time(at_us: int) -> str:
    """Format a timestamp for programs, as ISO 8601 in UTC: 2026-11-30T22:19:04.125000Z.

    Times before 1970 or after 9999 are clamped, so that every parser accepts the result.
    """
    when = EPOCH + timedelta(microseconds=min(max(at_us, 0), _MAX_DATETIME_US))
    return when.replace(tzinfo=None).isoformat(timespec="microseconds") + "Z"


def microseconds(when: datetime) -> int:
    """Convert to microseconds since the epoch, treating a naive datetime as UTC."""
    aware = when if when.tzinfo is not None else when.replace(tzinfo=UTC)
    return to_epoch_us("the time", aware)


def duration(us: int) -> str:
    """Format a duration in at most two units: 0.4 ms, 250 ms, 1.2 s, 3 min 4 s, 5 h 10 min, 12 d 4 h."""
    if us < 0:
        return f"-{duration(-us)}"
    if us < 9_950:
        return f"{us / 1000:.1f} ms"
    if us < 999_500:
        return f"{us / 1000:.0f} ms"
    if us < 59_950_000:
        return f"{us / 1_000_000:.1f}".removesuffix(".0") + " s"
    secs = round(us / 1_000_000)
    if secs < 3600:
        return _two_units(secs, "min", 60, "s", 1)
    if secs < 86400:
        return _two_units(secs, "h", 3600, "min", 60)
    return _two_units(secs, "d", 86400, "h", 3600)


def _two_units(secs: int, large: str, large_secs: int, small: str, small_secs: int) -> str:
    count, rest = divmod(secs, large_secs)
    return f"{count} {large} {rest // small_secs} {small}" if rest >= small_secs else f"{count} {large}"


def age(us: int) -> str:
    """Format a duration for a narrow column: 12s, 3m, 5h, 12d."""
    secs = max(us, 0) // 1_000_000
    for unit, unit_secs in (("d", 86400), ("h", 3600), ("m", 60)):
        if secs >= unit_secs:
            return f"{secs // unit_secs}{unit}"
    return f"{secs}s"
