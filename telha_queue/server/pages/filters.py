"""Jinja filters that format numbers, times and states, and escape unprintable characters in job content."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

from markupsafe import Markup, escape

from telha_queue.causes import headline
from telha_queue.facade import framework_tasks
from telha_queue.job import listed_at
from telha_queue.render import kinds, limits, pauses, schedules, scopes, tracebacks, workers, workflows
from telha_queue.render.describe import error_line, state_label, status_note, task_note
from telha_queue.render.text import clipped, duration, printable, size, timestamp
from telha_queue.repair import describe_outcomes
from telha_queue.server.pages.contents import value_contents
from telha_queue.server.pages.jobs import job_version
from telha_queue.server.pages.pauses import pause_version
from telha_queue.server.pages.retry_notes import reported_ancestors
from telha_queue.server.pages.timeline import run_time_us

_MAX_PARAGRAPHS = 12
_SHORT_WORD_CHARS = 16
"""A word of this length fits into any column of a phone's screen."""
_LONG_RUN = re.compile(rf"([^ -]{{{_SHORT_WORD_CHARS + 1},}})")
"""Text in which a browser finds no place to break a line."""
_WORD_END = re.compile(r"(?<=[._:/@,=])(?=[^._:/@,=])")


def number(count: float) -> str:
    """Format a number, such as `1,234` or `3.4`."""
    return f"{count:,.0f}" if count >= 10 or count == int(count) else f"{count:.1f}"


def plural(count: int, noun: str) -> str:
    """Format a count with its noun, such as `1 job` or `2 jobs`."""
    return f"{number(count)} {noun}{'' if count == 1 else 's'}"


def lines(text: str) -> str:
    """Escape invisible characters, which could disguise the text, while preserving line breaks."""
    return "\n".join(printable(line.expandtabs(4)) for line in text.splitlines())


def paragraphs(text: str) -> str:
    """Like `lines`, but without blank lines and after a few lines cut off, so that a short text cannot fill a page."""
    kept = [line for line in text.splitlines() if line.strip()]
    return lines("\n".join(kept[:_MAX_PARAGRAPHS])) + (" …" if len(kept) > _MAX_PARAGRAPHS else "")


def verbatim(text: str) -> str:
    """Escape like `printable`, and keep right-to-left text from reordering its neighbours. Not for attributes."""
    return _in_own_direction(printable(text))


def isolated(text: str) -> str:
    """Like `verbatim`, for names and sentences that contain them: a long name breaks only after its punctuation."""
    parts = _LONG_RUN.split(printable(text))
    parts[1::2] = (Markup("<wbr>").join(map(_unbroken, _WORD_END.split(run))) for run in parts[1::2])
    return _in_own_direction(Markup().join(parts) if len(parts) > 1 else parts[0])


def _unbroken(word: str) -> str:
    """Mark a long word, which the style sheet ends with an ellipsis where it does not fit."""
    if len(word) <= _SHORT_WORD_CHARS:
        return escape(word)
    return Markup('<span class="long" title="{0}"><span>{0}</span></span>').format(word)


def _in_own_direction(shown: str) -> str:
    return shown if shown.isascii() else Markup("<bdi>{}</bdi>").format(shown)


def utc(at_us: int) -> str:
    """Format a timestamp for people: `2026-11-30 22:19:04 UTC`."""
    text = timestamp(at_us)
    return f"{text[:10]} {text[11:19]} UTC" if text.endswith("Z") else text


FILTERS: dict[str, Callable[..., Any]] = {
    "number": number,
    "plural": plural,
    "lines": lines,
    "paragraphs": paragraphs,
    "printable": printable,
    "isolated": isolated,
    "verbatim": verbatim,
    "run_time_us": run_time_us,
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
    "state": state_label,
    "listed_at": listed_at,
    "status_note": status_note,
    "listed_task": framework_tasks.listed_task,
    "task_note": task_note,
    "error_line": error_line,
    "headline": headline,
    "folded": tracebacks.folded,
    "usage_summary": workflows.usage_summary,
    "step_note": workflows.step_note,
    "value_contents": value_contents,
    "describe_outcomes": describe_outcomes,
    "reported_ancestors": reported_ancestors,
    "job_version": job_version,
    "pause_version": pause_version,
}
