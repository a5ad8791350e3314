"""Render a pause as text or JSON, and warn about one that matches no job."""

from __future__ import annotations

from difflib import get_close_matches
from heapq import nsmallest
from typing import Any

from telha_queue.errors import PermissionDenied
from telha_queue.render import scopes
from telha_queue.render.source import Source
from telha_queue.render.text import duration
from telha_queue.reports import Pause
from telha_queue.scope import Scope

_MAX_SUGGESTIONS = 3
_MAX_COMPARED_NAMES = 100
"""Comparing two spellings can take a millisecond, and producers choose how many names there are."""


def label(pause: Pause) -> str:
    """Describe what is paused, such as "kind mail in scope acme"."""
    scope = "every scope" if pause.scope is None else f"scope {scopes.label(pause.scope)}"
    return scope if pause.kind is None else f"kind {pause.kind} in {scope}"


def end_label(until_us: int | None, now_us: int) -> str:
    """Say when a pause ends, such as "in 10 min"."""
    return "when resumed" if until_us is None else f"in {duration(max(until_us - now_us, 0))}"


def summary(pause: Pause, now_us: int) -> str:
    """Describe what is paused and, for a timed pause, when that ends."""
    return label(pause) + ("" if pause.until is None else f", ends {end_label(pause.until, now_us)}")


def as_json_of(pause: Pause) -> dict[str, Any]:
    """Return a pause as a JSON object. A null scope or kind matches all scopes or kinds."""
    return pause._asdict() | scopes.as_json(pause.scope)


def unmatched_warning(queue: Source, scope: Scope | None, kind: str | None) -> str | None:
    """Return a warning if a pause matches no live job in any state, with similar names if there are any.

    Reads only counts. Returns None if the pause matches a job, or if the caller may not read the counts.
    """
    try:
        kinds = queue.counts_by_kind(scope)
        if kinds and (kind is None or kind in kinds):
            return None
        if kinds and kind is not None:
            advice = _suggestion("a pause needs the exact kind", kind, list(kinds))
        elif scope is not None and scope.name is not None:
            advice = _suggestion("the scope is empty", scope.name, [scopes.label(known) for known in queue.scopes()])
        else:
            advice = ""
    except PermissionDenied:
        return None
    return f"no job matches the pause of {label(Pause(scope, kind, 0))} yet{advice}"


def _suggestion(reason: str, name: str, known: list[str]) -> str:
    similar = similar_names(name, known)
    return f"; {reason}: did you mean {' or '.join(similar)}?" if similar else ""


def similar_names(name: str, known: list[str]) -> list[str]:
    """Return the known names that start with `name`, ignoring case and wildcards, or else similar spellings."""
    stem = name.strip().rstrip("*").casefold()
    similar = sorted((other for other in known if stem and other.casefold().startswith(stem)), key=len)
    closest = nsmallest(_MAX_COMPARED_NAMES, known, key=lambda other: len(set(name).symmetric_difference(other)))
    return similar[:_MAX_SUGGESTIONS] or get_close_matches(name, closest, _MAX_SUGGESTIONS, cutoff=0.75)
