"""Render limits, their usage and overrides, and fairness weights as text or JSON."""

from __future__ import annotations

from typing import Any

from telha_queue._internal.overriding import with_override
from telha_queue.engines.interface import LimitSpec
from telha_queue.engines.rules.limits import limit_key
from telha_queue.facade.arguments import kind_filter
from telha_queue.job import JobRecord
from telha_queue.limits import Limit, LimitOverride, LimitUsage, Rate
from telha_queue.render import kinds, scopes
from telha_queue.render.text import duration, plural
from telha_queue.scope import Scope

RULES = ("running", "rate", "cost_rate", "waiting")
"""The fields that a limit and an override have in common."""


def rules(limit: Limit) -> str:
    """Describe what a limit allows, such as "2 running, 600 starts in 1 min per group"."""
    return numbers(limit) + ("" if limit.by == "all" else f" per {limit.by}")


def numbers(source: Limit | LimitOverride) -> str:
    """Describe the rules that a limit or an override sets."""
    parts = []
    if source.running is not None:
        parts.append(f"{source.running} running{' (ordered)' if isinstance(source, Limit) and source.ordered else ''}")
    if source.rate is not None:
        parts.append(f"{plural(source.rate[0], 'start')} in {_window(source.rate)}")
    if source.cost_rate is not None:
        parts.append(f"cost {source.cost_rate[0]:,} in {_window(source.cost_rate)}")
    if source.waiting is not None:
        parts.append(f"{source.waiting} waiting")
    return ", ".join(parts)


def _window(rate: Rate) -> str:
    return duration(round(rate[1] * 1e6))


def overridable(limit: Limit) -> list[str]:
    """Return the rules that an override can set. If it has others, because the limit has changed, they are ignored."""
    fixed = RULES if limit.by == "all" else ("running",) if limit.ordered else ()
    return [rule for rule in RULES if getattr(limit, rule) is not None and rule not in fixed]


def override_rules(limit: Limit, override: LimitOverride) -> str:
    """Describe the numbers of an override, and mark those that have no effect."""
    cleared: dict[str, Any] = dict.fromkeys(overridable(limit))
    ignored = numbers(override._replace(**cleared))
    return numbers(override) + (f" (ignored: {ignored})" if ignored else "")


def target(limit: Limit) -> str:
    """Describe the jobs that a limit matches, such as "mail, sync:* in scope acme". An asterisk marks a prefix."""
    jobs = "all jobs" if limit.kinds is None else kinds.label(limit.kinds) or "no jobs"
    return jobs if limit.scope is None else f"{jobs} in scope {scopes.label(limit.scope)}"


def covers(limit: Limit, job: JobRecord) -> bool:
    """Whether a limit's rules for leases apply to a job."""
    scope, no_rules = None if limit.scope is None else limit.scope.key, (None, None, None, False, None)
    spec = LimitSpec(limit.name, scope, kind_filter(limit.kinds), limit.by, *no_rules)
    return limit_key(spec, job.scope.key, job.kind, job.group) is not None


def key_label(row: LimitUsage | LimitOverride) -> str:
    """Name the key that a row of usage or an override belongs to."""
    if row.scope is None:
        return "all matching jobs" if row.key is None else f"kind {row.key}"
    scope = f"scope {scopes.label(row.scope)}"
    return scope if row.key is None else f"group {row.key} in {scope}"


def usage_columns(*limits: Limit) -> list[str]:
    """Return the fields of `LimitUsage` that are worth a column in a table of these limits."""
    rules = {"starts": "rate", "cost": "cost_rate", "waiting": "waiting"}
    return ["running", *(field for field, rule in rules.items() if any(getattr(each, rule) for each in limits))]


def usage_cells(limit: Limit, usage: LimitUsage) -> dict[str, str]:
    """Compare a key's usage with its bounds, as in "1 of 2", by field of `LimitUsage`."""
    own = with_override(limit, usage.override)
    return {
        "running": str(usage.running) if own.running is None else f"{usage.running} of {own.running}",
        "starts": "" if own.rate is None else f"{usage.starts} of {own.rate[0]}",
        "cost": "" if own.cost_rate is None else f"{usage.cost:,} of {own.cost_rate[0]:,}",
        "waiting": "" if own.waiting is None else f"{usage.waiting} of {own.waiting}",
    }


def budget_share(limit: Limit, usage: LimitUsage) -> float:
    """Return the share of its budget that a key has used, or 0 without a budget. Reported costs can exceed 1."""
    budget = with_override(limit, usage.override).cost_rate
    return 0 if budget is None else usage.cost / budget[0]


def is_full(limit: Limit, usage: LimitUsage) -> bool:
    """Return whether a key has used all its slots, all its starts or its whole budget."""
    own = with_override(limit, usage.override)
    bounds = (own.running, own.rate and own.rate[0], own.cost_rate and own.cost_rate[0])
    amounts = (usage.running, usage.starts, usage.cost)
    return any(bound and amount >= bound for amount, bound in zip(amounts, bounds, strict=True))


def has_full_backlog(limit: Limit, usage: LimitUsage) -> bool:
    """Return whether a key rejects new jobs."""
    bound = with_override(limit, usage.override).waiting
    return bound is not None and usage.waiting >= bound


def status(limit: Limit, usage: LimitUsage, now_us: int) -> str:
    """List what holds back or rejects a key's jobs, such as "full, 2 oversized". May be empty."""
    notes = {
        "full": is_full(limit, usage),
        "backlog full": has_full_backlog(limit, usage),
        f"{usage.oversized} oversized": usage.oversized,
        f"cooldown ends in {duration(max((usage.cooldown_until or 0) - now_us, 0))}": usage.cooldown_until,
    }
    return ", ".join(note for note, applies in notes.items() if applies)


def as_json_of(limit: Limit) -> dict[str, Any]:
    """Return a limit as a JSON object. A null scope or kinds matches all; a null bound is not limited."""
    return limit._asdict() | scopes.as_json(limit.scope) | _rates_json(limit) | {"kinds": kinds.as_json(limit.kinds)}


def override_json(override: LimitOverride) -> dict[str, Any]:
    """Return an override as a JSON object. A null bound is inherited."""
    return override._asdict() | scopes.as_json(override.scope) | _rates_json(override)


def _rates_json(source: Limit | LimitOverride) -> dict[str, Any]:
    rate, budget = source.rate, source.cost_rate
    return {
        "rate": None if rate is None else {"starts": rate[0], "secs": rate[1]},
        "cost_rate": None if budget is None else {"cost": budget[0], "secs": budget[1]},
    }


def usage_json(usage: LimitUsage) -> dict[str, Any]:
    """Return one key's usage as a JSON object."""
    override = None if usage.override is None else override_json(usage.override)
    return usage._asdict() | scopes.as_json(usage.scope) | {"override": override}


def weight_json(scope: Scope, weight: int) -> dict[str, Any]:
    """Return a scope's weight as a JSON object."""
    return {**scopes.as_json(scope), "weight": weight}
