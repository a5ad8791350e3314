"""Render limits, their usage and fairness weights as text or JSON."""

from __future__ import annotations

from typing import Any

from telha_queue.limits import Limit, LimitUsage
from telha_queue.render import kinds, scopes
from telha_queue.render.text import duration, plural
from telha_queue.scope import Scope


def rules(limit: Limit) -> str:
    """Describe what a limit allows, such as "2 running, 600 starts in 1 min per group"."""
    parts = []
    if limit.running is not None:
        parts.append(f"{limit.running} running{' (ordered)' if limit.ordered else ''}")
    if limit.rate is not None:
        starts, window_secs = limit.rate
        parts.append(f"{plural(starts, 'start')} in {duration(round(window_secs * 1e6))}")
    if limit.waiting is not None:
        parts.append(f"{limit.waiting} waiting")
    return ", ".join(parts) + ("" if limit.by == "all" else f" per {limit.by}")


def target(limit: Limit) -> str:
    """Describe the jobs that a limit matches, such as "mail, sync:* in scope acme". An asterisk marks a prefix."""
    jobs = "all jobs" if limit.kinds is None else kinds.label(limit.kinds) or "no jobs"
    return jobs if limit.scope is None else f"{jobs} in scope {scopes.label(limit.scope)}"


def key_label(usage: LimitUsage) -> str:
    """Name the key that a row of usage belongs to."""
    if usage.scope is None:
        return "all matching jobs" if usage.key is None else f"kind {usage.key}"
    scope = f"scope {scopes.label(usage.scope)}"
    return scope if usage.key is None else f"group {usage.key} in {scope}"


def usage_cells(limit: Limit, usage: LimitUsage) -> tuple[str, str, str]:
    """Return a key's running jobs, its recent starts, and "full" if either prevents another lease."""
    has_no_slot = limit.running is not None and usage.running >= limit.running
    has_no_start = limit.rate is not None and usage.starts >= limit.rate[0]
    return (
        str(usage.running) if limit.running is None else f"{usage.running} of {limit.running}",
        "" if limit.rate is None else f"{usage.starts} of {limit.rate[0]}",
        "full" if has_no_slot or has_no_start else "",
    )


def as_json_of(limit: Limit) -> dict[str, Any]:
    """Return a limit as a JSON object. A null scope or kinds matches all; a null bound is not limited."""
    return {
        "name": limit.name,
        **scopes.as_json(limit.scope),
        "kinds": kinds.as_json(limit.kinds),
        "by": limit.by,
        "running": limit.running,
        "rate": None if limit.rate is None else {"starts": limit.rate[0], "secs": limit.rate[1]},
        "ordered": limit.ordered,
        "waiting": limit.waiting,
    }


def usage_json(usage: LimitUsage) -> dict[str, Any]:
    """Return one key's usage as a JSON object."""
    return usage._asdict() | scopes.as_json(usage.scope)


def weight_json(scope: Scope, weight: int) -> dict[str, Any]:
    """Return a scope's weight as a JSON object."""
    return {**scopes.as_json(scope), "weight": weight}
