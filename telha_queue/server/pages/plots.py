"""Curves for SVG: numbers turned into paths in a box of 1000 by 100, which the page stretches as it needs."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import pairwise
from typing import NamedTuple

from telha_queue.render.text import duration
from telha_queue.server.pages.history import KEPT_SECS, Sample

WIDTH, HEIGHT = 1000, 100
_STEPS = (1, 2, 5)
_NOW = 6
"""Samples that make up now: half a minute."""
_SPANS_SECS = (1, 5, 10, 30, 60, 300, 600, 1800, 3600, 4 * 3600, 12 * 3600, 86400, 7 * 86400, 30 * 86400, 365 * 86400)

Points = Sequence[tuple[int, float]]


class Curve(NamedTuple):
    """A line, the area beneath it, and what it ends at."""

    line: str
    area: str
    now: float
    """Its mean over the newest samples."""


class Plot(NamedTuple):
    """Curves that share their axes."""

    curves: tuple[Curve, ...]
    top: str
    """What the upper edge stands for."""
    since: str
    """What the left edge stands for."""


def throughput(samples: Sequence[Sample]) -> Plot:
    """Jobs completed and attempts failed a second, between samples."""
    completed = _rates([(one.at_us, one.completed) for one in samples])
    failed = _rates([(one.at_us, one.failed) for one in samples])
    top = _round_top(max((rate for _, rate in (*completed, *failed)), default=0))
    return _plot((completed, failed), top, f"{top:,} a second")


def waits(samples: Sequence[Sample]) -> Plot:
    """How long the job had been ready, in seconds, that had been for longest."""
    points = [(one.at_us, one.wait_us / 1e6) for one in samples]
    highest = max((secs for _, secs in points), default=0)
    top = next((secs for secs in _SPANS_SECS if secs >= highest), highest)
    return _plot((points,), top, duration(round(top * 1e6)))


def _plot(curves: Iterable[Points], top: float, told: str) -> Plot:
    drawn = tuple(_curve(points, top) for points in curves)
    return Plot(drawn, told, f"{duration(KEPT_SECS * 1_000_000)} ago")


def _rates(totals: Points) -> Points:
    return [
        (at, max(total - before, 0) / (at - earlier) * 1e6)
        for (earlier, before), (at, total) in pairwise(totals)
        if at > earlier
    ]


def _curve(points: Points, top: float) -> Curve:
    if not points:
        return Curve("", "", 0.0)
    end = points[-1][0]
    corners = [
        (max(WIDTH - (end - at) * WIDTH / (KEPT_SECS * 1e6), 0), HEIGHT - min(value / top, 1) * HEIGHT)
        for at, value in points
    ]
    line = "L".join(f"{x:.1f} {y:.1f}" for x, y in corners)
    area = f"M{corners[0][0]:.1f} {HEIGHT}L{line}L{corners[-1][0]:.1f} {HEIGHT}Z"
    latest = [value for _, value in points[-_NOW:]]
    return Curve(f"M{line}", area, sum(latest) / len(latest))


def _round_top(highest: float) -> int:
    """The least of 1, 2, 5, 10, 20... that is not below it."""
    scale = 1
    while True:
        for step in _STEPS:
            if step * scale >= highest:
                return step * scale
        scale *= 10
