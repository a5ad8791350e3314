"""A job's life as a bar: how long it waited and was worked on, in the order in which that was."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from telha_queue.job import JobRecord, JobState

WIDTH = 1000
_LEAST = 6
"""A stretch is never drawn narrower than that: one that is not seen is missed."""
_WAITS = frozenset(("enqueued", "failed", "released", "reaped", "restored", "retried"))
_ENDS = frozenset(("completed", "dead", "cancelled", "expired"))


class Stretch(NamedTuple):
    """A time in which nothing changed."""

    what: str
    """`waiting`, `at work`, or `dead` until somebody retried it."""
    us: int
    x: float
    width: float


class Timeline(NamedTuple):
    """The bar, and how long it comes to."""

    stretches: list[Stretch]
    sums: dict[str, int]
    """µs, by what it was."""


def timeline_of(job: JobRecord, now_us: int) -> Timeline:
    """From when it was enqueued until it ended, or until now."""
    spans = [(what, us) for what, us in _spans(job, now_us) if us > 0]
    total = sum(us for _, us in spans)
    widths = [max(us / total * WIDTH, _LEAST) for _, us in spans]
    scale, x, drawn = WIDTH / (sum(widths) or 1), 0.0, []
    for (what, us), width in zip(spans, widths, strict=True):
        drawn.append(Stretch(what, us, round(x, 1), round(width * scale, 1)))
        x += width * scale
    sums = {what: sum(one.us for one in drawn if one.what == what) for what in ("waiting", "at work", "dead")}
    return Timeline(drawn, sums)


def _spans(job: JobRecord, now_us: int) -> Iterator[tuple[str, int]]:
    what, since = "", 0
    for event in job.events:
        if event.transition == "leased":
            then = "at work"
        elif event.transition in _WAITS:
            then = "waiting"
        elif event.transition in _ENDS:
            then = "dead"
        else:
            continue  # it went on as it was
        if what:
            yield what, event.at - since
        what, since = then, event.at
    if job.state in (JobState.PENDING, JobState.LEASED):
        yield what, now_us - since
