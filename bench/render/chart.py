"""Horizontal bar charts as SVG. They have a white background of their own, so they are legible on a dark page too."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple
from xml.sax.saxutils import escape

BLUE, GREY = "#20639b", "#9aa5b1"
AXIS_PX, ROW_PX, MARGIN_PX = 440, 22, 16
CHARACTER_PX = 7
"""A generous mean width at the chart's font size, because the viewer chooses the font."""


class Bar(NamedTuple):
    label: str
    value: float
    text: str
    """Printed after the bar."""
    colour: str


def draw(title: str, panels: Mapping[str, Sequence[Bar]]) -> str:
    """Return a chart whose panels, keyed by heading, each have a linear axis from zero."""
    bars = [bar for panel in panels.values() for bar in panel]
    left = 2 * MARGIN_PX + CHARACTER_PX * max((len(bar.label) for bar in bars), default=0)
    width = left + AXIS_PX + 2 * MARGIN_PX + CHARACTER_PX * max((len(bar.text) for bar in bars), default=0)
    y = MARGIN_PX + 14
    shapes = [f'<text x="{MARGIN_PX}" y="{y}" font-size="16" font-weight="bold">{escape(title)}</text>']
    for heading, panel in panels.items():
        y += ROW_PX + 6
        shapes.append(f'<text x="{left}" y="{y}" font-weight="bold">{escape(heading)}</text>')
        top = y + 6
        scale = AXIS_PX / max(bar.value for bar in panel)
        for bar in panel:
            y += ROW_PX
            length = bar.value * scale
            text_x = left + length + 6
            shapes += [
                f'<text x="{left - 8}" y="{y}" text-anchor="end">{escape(bar.label)}</text>',
                f'<rect x="{left}" y="{y - 12}" width="{length:.1f}" height="15" fill="{bar.colour}"/>',
                f'<text x="{text_x:.1f}" y="{y}">{escape(bar.text)}</text>',
            ]
        shapes.append(f'<path d="M{left} {top}V{y + 7}" stroke="#1f2328"/>')
    height = y + 7 + MARGIN_PX
    return "\n".join(
        [
            f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" '
            f'viewBox="0 0 {width} {height}" role="img" font-family="sans-serif" font-size="13" fill="#1f2328">',
            f"<title>{escape(title)}</title>",
            f'<rect width="{width}" height="{height}" rx="6" fill="white"/>',
            *shapes,
            "</svg>\n",
        ]
    )
