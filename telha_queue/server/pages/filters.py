"""Jinja filters that format numbers, times and states, and escape unprintable characters in job content."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

from markupsafe import Markup

from telha_queue.causes import headline
from telha_queue.job import listed_at
from telha_queue.render import celery_tasks, kinds, limits, pauses, schedules, scopes, waiting, workers, workflows
from telha_queue.render.describe import error_line, state_of, status_note, task_note
from telha_queue.render.text import clipped, duration, printable, size, timestamp
from telha_queue.server.pages.contents import value_contents

_PIECE_CHARS = 4096


def number(count: float) -> str:
    """Format a number, such as `1,234` or `3.4`."""
    return f"{count:,.0f}" if count >= 10 or count == int(count) else f"{count:.1f}"


def plural(count: int, noun: str) -> str:
    """Format a count with its noun, such as `1 job` or `2 jobs`."""
    return f"{number(count)} {noun}{'' if count == 1 else 's'}"


def lines(text: str) -> str:
    """Escape invisible characters, which could disguise the text, while preserving line breaks."""
    return "\n".join(printable(line.expandtabs(4)) for line in text.splitlines())


def isolated(text: str) -> str:
    """Escape like `printable`, and keep right-to-left text from reordering its neighbours. Not for attributes."""
    shown = printable(text)
    return shown if shown.isascii() else Markup("<bdi>{}</bdi>").format(shown)


def utc(at_us: int) -> str:
    """Format a timestamp for people: `2026-11-30 22:19:04 UTC`."""
    text = timestamp(at_us)
    return f"{text[:10]} {text[11:19]} UTC" if text.endswith("Z") else text


def pieces(text: str) -> Iterator[str]:
    """Split a long text, so that escaping it needs little memory at a time."""
    return (text[start : start + _PIECE_CHARS] for start in range(0, len(text), _PIECE_CHARS))


FILTERS: dict[str, Callable[..., Any]] = {
    "number": number,
    "plural": plural,
    "lines": lines,
    "pieces": pieces,
    "printable": printable,
    "isolated": isolated,
    "clipped": clipped,
    "timestamp": timestamp,
    "utc": utc,
    "duration": duration,
    "size": size,
    "scope": scopes.label,
    "scope_or_all": workers.scope_label,
    "kind_pattern": kinds.pattern,
    "load_label": workers.load_label,
    "next_label": schedules.next_label,
    "pause": pauses.label,
    "pause_summary": pauses.summary,
    "pause_end": pauses.end_label,
    "limit_rules": limits.rules,
    "limit_target": limits.target,
    "key_label": limits.key_label,
    "override_rules": limits.override_rules,
    "usage_columns": limits.usage_columns,
    "usage_cells": limits.usage_cells,
    "usage_status": limits.status,
    "explain": waiting.explain,
    "state": state_of,
    "listed_at": listed_at,
    "status_note": status_note,
    "listed_task": celery_tasks.listed_task,
    "task_note": task_note,
    "error_line": error_line,
    "headline": headline,
    "step_note": workflows.step_note,
    "children_summary": workflows.children_summary,
    "value_contents": value_contents,
}
