"""Formatting of figures, tables and sentences."""

from __future__ import annotations

import textwrap
from collections.abc import Callable, Iterable, Sequence

from bench.load import Measurement
from bench.published import Data

SUBJECT = "telha-queue"
BUSY = "busy, so these results are provisional"
BUSY_CORES = 0.25
NOISE = 1.15
"""The rounds of one system often differ by this factor, so a smaller difference between two systems is not a lead."""


def number(figure: float) -> str:
    return f"{figure:,.0f}" if figure >= 100 else f"{figure:.2f}"


def verdict(ratio: float) -> str:
    """Return the mark of a comparison, judged by its ratio as printed. A clear lead has none."""
    printed = round(ratio, 2)
    if printed < 1 / NOISE:
        return ", **slower**"
    return ", level" if printed <= NOISE else ""


def compared(figure: float, ratio: float) -> str:
    return f"{figure:,.0f} ({ratio:.2f}x){verdict(ratio)}"


def failures(results: Data) -> list[str]:
    return [f"These turns failed and have no figures: {'; '.join(each)}."] if (each := results.get("failures")) else []


def value(result: Measurement) -> str:
    return f"{number(result.value)} {result.unit}"


def bound(result: Measurement) -> str:
    if result.bound is None:
        return ""
    return f"{'at least' if result.at_least else 'at most'} {result.bound:g}{'' if result.passes else ' (outside)'}"


def pair(result: Measurement) -> list[str]:
    """Return the queue's figure and that of its reference, if the result has them."""
    return [f"{rate:,}/s" for rate in result.rates] or [f"{delay:,g} ms" for delay in result.delays_ms]


def details(result: Measurement) -> str:
    return "; ".join(filter(None, [" vs ".join(pair(result)), result.detail]))


def is_busy(run: Data) -> bool:
    return run["other_load"] > BUSY_CORES


def conditions(run: Data) -> str:
    return (
        "version {version}, commit {commit}, {software}, {cores} x {cpu}, Linux {linux}, Python {python}, "
        "other load {other_load:.2f} cores"
    ).format_map(run) + (f" ({BUSY})" if is_busy(run) else "")


def span(figures: Iterable[float], show: Callable[[float], str] = number) -> str:
    ordered = sorted(figures)
    return " to ".join(dict.fromkeys([show(ordered[0]), show(ordered[-1])]))


def join(names: Iterable[str]) -> str:
    """List the distinct names in a sentence."""
    *others, last = dict.fromkeys(names)
    return f"{', '.join(others)} and {last}" if others else last


def table(head: Sequence[str], *rows: Sequence[str]) -> str:
    head_line, *lines = (f"| {' | '.join(cells)} |" for cells in (head, *rows))
    return "\n".join([head_line, "|" + "---|" * len(head), *lines])


def paragraphs(blocks: Iterable[str]) -> str:
    """Join blocks of Markdown, and wrap those that are not tables or images."""
    wrapper = textwrap.TextWrapper(120, break_long_words=False, break_on_hyphens=False)
    return "\n\n".join(block if block.startswith(("|", "!")) else wrapper.fill(block) for block in blocks)
