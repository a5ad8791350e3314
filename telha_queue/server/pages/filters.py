"""What templates call things: numbers, times and states in words. Whatever a job holds is made safe to be seen here."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from telha_queue.render import pauses, scopes
from telha_queue.render.describe import age_of, error_line, headline, state_of, status_note
from telha_queue.render.text import clipped, duration, printable, size, timestamp


def number(count: float) -> str:
    """1,234 or 3.4."""
    return f"{count:,.0f}" if count >= 10 or count == int(count) else f"{count:.1f}"


def plural(count: int, noun: str) -> str:
    """1 job, 2 jobs."""
    return f"{number(count)} {noun}{'' if count == 1 else 's'}"


def lines(text: str) -> str:
    """Text of several lines, without characters that nobody sees: they could make it read as something else."""
    return "\n".join(printable(line.expandtabs(4)) for line in text.splitlines())


FILTERS: dict[str, Callable[..., Any]] = {
    "number": number,
    "plural": plural,
    "lines": lines,
    "said": printable,
    "clipped": clipped,
    "instant": timestamp,
    "span": duration,
    "size": size,
    "scope": scopes.label,
    "pause": pauses.label,
    "state": state_of,
    "age_of": age_of,
    "outlook": status_note,
    "error_line": error_line,
    "headline": headline,
}
"""Filters of the templates, by name."""
