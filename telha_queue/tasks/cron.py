"""The timing of periodic tasks and stored schedules: cron expressions (parsed with `cronsim`), intervals, misfires."""

from __future__ import annotations

import re
from bisect import bisect_left
from collections import deque
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from itertools import takewhile
from typing import Protocol
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from telha_queue._internal.extras import import_extra
from telha_queue._internal.times import secs_text
from telha_queue.errors import ConfigError
from telha_queue.render.text import duration
from telha_queue.scope import Scope

MISFIRE_POLICIES = ("one", "all", "none")
LATE_US = 60_000_000
"""A tick is missed if it first starts more than this late, or after the next tick is due."""
MAX_MISSED = 1000
"""misfire="all" catches up on at most this many of the most recent ticks."""
MAX_MISSED_US = 31 * 86_400 * 1_000_000
"""misfire="all" does not catch up on ticks older than this."""
_NICKNAMES = {
    "@yearly": "0 0 1 1 *",
    "@annually": "0 0 1 1 *",
    "@monthly": "0 0 1 * *",
    "@weekly": "0 0 * * 0",
    "@daily": "0 0 * * *",
    "@midnight": "0 0 * * *",
    "@hourly": "0 * * * *",
}
_FIELD_SIZES = {"second": 60, "minute": 60, "hour": 24, "day": 31, "month": 12, "weekday": 7}
_RANGE_TO_SUNDAY = re.compile(r"\b(MON|TUE|WED|THU|FRI|SAT|[1-6])-(?:SUN|0)\b(?=\S*\s*$)", re.IGNORECASE)
"""In the last field. The parser reads Sunday as 0, and so the range as a backward one, unless it is written as 7."""


class Schedule(Protocol):
    """A sequence of ticks, the times at which a task runs."""

    text: str
    """Identifies the schedule. Stored in job headers to detect schedule changes."""

    def after(self, at_us: int) -> Iterator[int]:
        """Yield the ticks after `at_us` in order, indefinitely. Times are microseconds since the epoch."""


class Cron:
    """A cron expression, or a nickname such as @daily, in a time zone.

    The five fields are minute, hour, day, month and weekday. An optional sixth field comes first, and means seconds.

    When the clock changes, ticks in the skipped time run once, right after it, and a tick in the repeated time runs
    only the first time. An expression instead keeps its rate, and ticks whenever the clock matches it, if it has all 24
    hours, or has the minutes of some `*/N` (N < 60) in the affected hour and the next. Its spelling does not matter.
    """

    def __init__(self, expression: str, zone: str = "UTC") -> None:
        self._cronsim = import_extra("cronsim", "worker")
        if not isinstance(expression, str) or not isinstance(zone, str):
            raise ConfigError(f"a cron expression and its zone must be strings, not {expression!r} and {zone!r}")
        zone = zone.strip()
        try:
            self._zone = UTC if zone == "UTC" else ZoneInfo(zone)  # minimal images have no time zone database
        except (ZoneInfoNotFoundError, ValueError, OSError):
            raise ConfigError(
                f"unknown time zone {zone!r}; use an IANA name such as 'Europe/Berlin', "
                "and install tzdata if the system has no time zone database"
            ) from None
        if not expression.isprintable():  # otherwise keep the spacing, which is part of the stored keys of ticks
            expression = " ".join(expression.split())
        in_full = _NICKNAMES.get(expression.strip().lower(), expression)
        self._expression = _RANGE_TO_SUNDAY.sub(r"\1-7", in_full)
        self.text = f"{in_full} {zone}"
        try:
            fields = self._cronsim.CronSim(self._expression, datetime.now(UTC))
            next(fields)
        except self._cronsim.CronSimError as error:
            raise ConfigError(
                f"invalid cron expression {expression!r}: {error}; "
                f"use five fields (six with leading seconds) or one of {', '.join(_NICKNAMES)}"
            ) from None
        except StopIteration:
            raise ConfigError(f"cron expression {expression!r} matches no date; check its day and weekday") from None
        hours, minutes = fields.hours, sorted(fields.minutes)
        is_steady = len(hours) == 24 or (len(minutes) > 1 and minutes == [*range(0, 60, minutes[1])])
        self._steady_hours = {hour for hour in hours if is_steady and (hour + 1) % 24 in hours}

    def after(self, at_us: int) -> Iterator[int]:
        for tick_secs in self._ticks_near(at_us // 1_000_000):
            if tick_secs * 1_000_000 > at_us:
                at_us = tick_secs * 1_000_000
                yield at_us

    def _ticks_near(self, at_secs: int) -> Iterator[int]:
        """Yield ticks in seconds, in order, with duplicates. The first ones may precede `at_secs`.

        cronsim gets only local times without a zone, because its own rule for clock changes depends on the spelling.
        """
        start = self._local(at_secs)
        start -= timedelta(seconds=self._secs(start, fold=1) - at_secs)  # the clock may be about to go back
        repeats: deque[int] = deque()
        for local in self._cronsim.CronSim(self._expression, start):
            first, second = self._secs(local, fold=0), self._secs(local, fold=1)
            if first > second:  # the clock skips this time, at some moment between the two
                if local.hour in self._steady_hours:
                    continue
                first = second + bisect_left(range(second, first), local, key=self._local)
            elif first < second and local.hour in self._steady_hours:
                repeats.append(second)
            while repeats and repeats[0] < first:
                yield repeats.popleft()
            yield first

    def _local(self, at_secs: int) -> datetime:
        return datetime.fromtimestamp(at_secs, self._zone).replace(tzinfo=None)

    def _secs(self, local: datetime, fold: int) -> int:
        return int(local.replace(tzinfo=self._zone, fold=fold).timestamp())


class Interval:
    """A fixed interval, aligned to the epoch so that all workers compute the same ticks."""

    def __init__(self, secs: float) -> None:
        if not 1 <= secs <= 366 * 86_400:
            raise ConfigError(f"every_secs must be from 1 second to 366 days, not {secs_text(secs)}")
        self._interval_us = round(secs * 1_000_000)
        self.text = f"every {secs} s"

    def after(self, at_us: int) -> Iterator[int]:
        tick_us = at_us - at_us % self._interval_us
        while True:
            tick_us += self._interval_us
            yield tick_us


def ticks_around(schedule: Schedule, at_us: int) -> tuple[int, int, int]:
    """Return the latest tick up to `at_us`, or 0 if there is none since the epoch, and the two ticks after it."""
    following = schedule.after(at_us)
    previous_us, span_us = 0, 1_000_000
    while not previous_us and span_us < 2 * at_us:  # searching forwards yields exactly the ticks that are enqueued
        recent = takewhile(lambda tick_us: tick_us <= at_us, schedule.after(max(at_us - span_us, 0)))
        previous_us, span_us = max(recent, default=0), 2 * span_us
    return previous_us, next(following), next(following)


def check_steps(expression: str) -> None:
    """Raise ConfigError if a valid cron expression has a step beyond its field, as `*/120` for minutes does.

    `Cron` accepts such a step, so that a stored schedule that has one keeps running.
    """
    for field, (name, size) in zip(reversed(expression.split()), reversed(_FIELD_SIZES.items()), strict=False):
        for step in map(int, re.findall(r"/([0-9]+)", field)):
            if step > size:
                raise ConfigError(
                    f"cron expression {expression!r} has the step {step} in its {name} field, which starts again after "
                    f"{size}; put the step in a larger field, as in '0 */2 * * *', or use every_secs"
                )


def check_misfire(misfire: str) -> None:
    """Raise ConfigError unless `misfire` names a policy."""
    if misfire not in MISFIRE_POLICIES:
        raise ConfigError(f"misfire must be one of {', '.join(MISFIRE_POLICIES)}, not {misfire!r}")


def missed_ticks(schedule: Schedule, since_us: int, now_us: int) -> list[int]:
    """Return the ticks after `since_us` and up to `now_us` that misfire="all" catches up on."""
    since_us, span_us = max(since_us, now_us - MAX_MISSED_US), MAX_MISSED * 1_000_000
    while True:  # widen the search, since a month can have millions of ticks
        start_us = max(since_us, now_us - span_us)
        ticks_us = [*takewhile(lambda tick_us: tick_us <= now_us, schedule.after(start_us))]
        if start_us == since_us or len(ticks_us) >= MAX_MISSED:
            return ticks_us[-MAX_MISSED:]
        span_us *= 4


def lateness(schedule: Schedule, tick_us: int, started_us: int) -> str | None:
    """Return why misfire="none" skips a tick that starts at `started_us`, or None if it is on time."""
    if started_us < min(tick_us + LATE_US + 1, next(schedule.after(tick_us))):
        return None
    return f"it is {duration(started_us - tick_us)} late and misfire is 'none'"


class Recurrence:
    """The settings that `@periodic` attaches to a task."""

    __slots__ = ("misfire", "schedule", "scope")

    def __init__(self, schedule: Schedule, misfire: str, scope: Scope | None) -> None:
        check_misfire(misfire)
        self.schedule = schedule
        self.misfire = misfire
        self.scope = scope
