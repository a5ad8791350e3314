"""A job's timeline bar: consecutive segments for the time spent waiting, running and dead."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from telha_queue.facade.framework_tasks import is_running
from telha_queue.job import JobRecord, JobState

WIDTH = 1000
_MIN_WIDTH = 6
"""Keeps short segments visible."""
_WAIT_EVENTS = frozenset(("enqueued", "failed", "released", "reaped", "restored", "retried"))
_FINAL_EVENTS = frozenset(("completed", "dead", "cancelled", "expired"))


class Segment(NamedTuple):
    """A period that a job spent in one phase."""

    phase: str
    """In a job's bar: `waiting`, `running`, or `dead` (before a manual retry)."""
    duration_us: int
    x: float
    width: float

    def part(self, offset_us: int, duration_us: int) -> Segment:
        """Return the segment of a period within this one."""
        scale = self.width / (self.duration_us or 1)
        width = min(max(duration_us * scale, _MIN_WIDTH), self.width)
        x = self.x + min(offset_us * scale, self.width - width)
        return Segment(self.phase, duration_us, round(x, 1), round(width, 1))


class Timeline(NamedTuple):
    """The segments of the bar and their total durations."""

    segments: list[Segment]
    totals_us: dict[str, int]
    """Total duration per phase."""


def timeline_of(job: JobRecord, now_us: int, *, is_task: bool = False) -> Timeline:
    """Build the timeline from enqueue until the job finished, or until `now_us` if it is unfinished."""
    periods = _phases(job, now_us, is_task)
    segments = segments_of([(phase, duration_us) for phase, duration_us in periods if duration_us > 0])
    totals_us = {
        phase: sum(segment.duration_us for segment in segments if segment.phase == phase)
        for phase in ("waiting", "running", "dead")
    }
    return Timeline(segments, totals_us)


def run_time_us(job: JobRecord, now_us: int, *, is_task: bool = False) -> int | None:
    """Return how long the last attempt ran, or the current one has run. None if the event trail shows no start."""
    periods = _phases(job, now_us, is_task)
    latest_first = periods[-1:] if job.state == JobState.LEASED else periods[::-1]
    return next((max(duration_us, 0) for phase, duration_us in latest_first if phase == "running"), None)


def segments_of(periods: list[tuple[str, int]]) -> list[Segment]:
    """Lay phases with their durations end to end, so that they fill `WIDTH`."""
    total = sum(duration_us for _, duration_us in periods) or 1
    widths = [max(duration_us / total * WIDTH, _MIN_WIDTH) for _, duration_us in periods]
    scale, x, segments = WIDTH / (sum(widths) or 1), 0.0, []
    for (phase, duration_us), width in zip(periods, widths, strict=True):
        segments.append(Segment(phase, duration_us, round(x, 1), round(width * scale, 1)))
        x += width * scale
    return segments


def _phases(job: JobRecord, now_us: int, is_task: bool) -> list[tuple[str, int]]:
    """A framework's prefetched task is waiting. One that stores no start time is timed from its lease."""
    has_start = is_task and any(event.transition == "checkpoint" for event in job.events)
    periods = list(_periods(job, now_us, "checkpoint" if has_start else "leased"))
    if is_task and job.state == JobState.LEASED and not is_running(job):
        periods[-1] = "waiting", periods[-1][1]
    return periods


def _periods(job: JobRecord, now_us: int, start_event: str) -> Iterator[tuple[str, int]]:
    phase, since = "", 0
    for event in job.events:
        if event.transition == start_event:
            next_phase = "running"
        elif event.transition in _WAIT_EVENTS:
            next_phase = "waiting"
        elif event.transition in _FINAL_EVENTS:
            next_phase = "dead"
        else:
            continue  # This event does not change the phase.
        if phase:
            yield phase, event.at - since
        phase, since = next_phase, event.at
    if job.state in (JobState.PENDING, JobState.LEASED):
        yield phase, now_us - since
