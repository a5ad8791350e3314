"""Converts samples to SVG paths in a 1000 by 100 view box, which the page scales to fit."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import pairwise
from typing import NamedTuple

from telha_queue.render.text import duration
from telha_queue.server.pages.history import RETENTION_SECS, Sample

WIDTH, HEIGHT = 1000, 100
_STEPS = (1, 2, 5)
_RECENT_SAMPLES = 6
"""Samples averaged for the current value: 30 seconds."""
_SCALES_SECS = (1, 5, 10, 30, 60, 300, 600, 1800, 3600, 4 * 3600, 12 * 3600, 86400, 7 * 86400, 30 * 86400, 365 * 86400)

Points = Sequence[tuple[int, float]]


class Curve(NamedTuple):
    """SVG paths for a line and the area under it."""

    line: str
    area: str
    now: float
    """Mean of the most recent samples."""


class Plot(NamedTuple):
    """Curves that share their axes."""

    curves: tuple[Curve, ...]
    top: str
    """Label for the maximum of the y axis."""
    since: str
    """Label for the start of the x axis."""


def throughput(samples: Sequence[Sample]) -> Plot:
    """Plot completed jobs and failed attempts per second."""
    completed = _rates([(sample.at_us, sample.completed) for sample in samples])
    failed = _rates([(sample.at_us, sample.failed) for sample in samples])
    top = _round_top(max((rate for _, rate in (*completed, *failed)), default=0))
    return _plot((completed, failed), top, f"{top:,} per second")


def waits(samples: Sequence[Sample]) -> Plot:
    """Plot the wait time of the oldest ready job, in seconds."""
    points = [(sample.at_us, sample.wait_us / 1e6) for sample in samples]
    highest = max((secs for _, secs in points), default=0)
    top = next((secs for secs in _SCALES_SECS if secs >= highest), highest)
    return _plot((points,), top, duration(round(top * 1e6)))


def _plot(series: Iterable[Points], top: float, top_label: str) -> Plot:
    curves = tuple(_curve(points, top) for points in series)
    return Plot(curves, top_label, f"{duration(RETENTION_SECS * 1_000_000)} ago")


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
    vertices = [
        (max(WIDTH - (end - at) * WIDTH / (RETENTION_SECS * 1e6), 0), HEIGHT - min(value / top, 1) * HEIGHT)
        for at, value in points
    ]
    line = "L".join(f"{x:.1f} {y:.1f}" for x, y in vertices)
    area = f"M{vertices[0][0]:.1f} {HEIGHT}L{line}L{vertices[-1][0]:.1f} {HEIGHT}Z"
    latest = [value for _, value in points[-_RECENT_SAMPLES:]]
    return Curve(f"M{line}", area, sum(latest) / len(latest))


def _round_top(highest: float) -> int:
    """Round up to the next value in the sequence 1, 2, 5, 10, 20 and so on."""
    scale = 1
    while True:
        for step in _STEPS:
            if step * scale >= highest:
                return step * scale
        scale *= 10
