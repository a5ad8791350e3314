"""Conversion of limits, weights and wait reasons to and from messages."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from telha_queue.engines.interface import KeyUsages, LimitSpec, OverrideSpec, kind_pairs
from telha_queue.job import Exact
from telha_queue.limits import Limit, LimitOverride, LimitUsage, Rate, WaitReason
from telha_queue.scope import Scope
from telha_queue.wire import messages
from telha_queue.wire.values import US_PER_SEC, kinds_message, kinds_of, scope_message, scope_of, secs_of


def limit_message(spec: LimitSpec, scope: Any) -> Any:
    """Encode a limit. `scope` is its `Scope` message, or None."""
    return messages.Limit(
        name=spec.name,
        scope=scope,
        kinds=kinds_message(spec.kinds),
        by=spec.by,
        ordered=spec.ordered,
        **number_fields(spec),
    )


def number_fields(spec: LimitSpec | OverrideSpec) -> dict[str, Any]:
    """Encode the numbers of a limit or an override, as the fields that their requests share."""
    return {
        "running": spec.running,
        "rate": spec.rate_count and messages.Rate(starts=spec.rate_count, window_us=spec.rate_us),
        "cost_rate": spec.cost_count and messages.CostRate(cost=spec.cost_count, window_us=spec.cost_us),
        "waiting": spec.waiting,
    }


def limit_of(message: Any) -> LimitSpec:
    """Decode a limit that a server has stored."""
    kinds = sorted((str(kind), isinstance(kind, Exact)) for kind in kinds_of(message.kinds) or ())
    return LimitSpec(
        message.name,
        message.scope.key or None,
        tuple(kinds) or None,
        message.by,
        message.running or None,
        message.rate.starts or None,
        message.rate.window_us or None,
        message.ordered,
        message.waiting or None,
        message.cost_rate.cost or None,
        message.cost_rate.window_us or None,
    )


def override_of(name: str, message: Any, key_of: Callable[[Any], bytes]) -> OverrideSpec:
    """Decode an override that a server has stored. `key_of` decodes a scope."""
    return OverrideSpec(
        name,
        key_of(message.scope) if message.HasField("scope") else None,
        message.key or None,
        message.running or None,
        message.rate.starts or None,
        message.rate.window_us or None,
        message.cost_rate.cost or None,
        message.cost_rate.window_us or None,
        message.waiting or None,
    )


def position_of(message: Any) -> LimitOverride:
    """Decode the key of the override that ended the previous page."""
    return LimitOverride(scope_of(message.scope) if message.HasField("scope") else None, message.key or None)


def usages_of(name: str, reply: Any, key_of: Callable[[Any], bytes]) -> KeyUsages:
    """Decode the usage of a limit's keys. `key_of` decodes a scope."""
    return [
        (
            key_of(row.scope) if row.HasField("scope") else None,
            row.key or None,
            row.running,
            row.starts,
            row.cost,
            row.waiting,
            row.oversized,
            row.cooldown_until or None,
            override_of(name, row.override, key_of) if row.HasField("override") else None,
        )
        for row in reply.keys
    ]


def rate_of(message: Any) -> Rate:
    """Decode a rate as (starts, seconds)."""
    return message.starts, secs_of(message.window_us)


def cost_rate_of(message: Any) -> Rate:
    """Decode a budget as (cost, seconds)."""
    return message.cost, secs_of(message.window_us)


def limits_message(limits: list[Limit]) -> Any:
    """Encode the result of `Queue.limits`."""
    return messages.LimitList(
        limits=[_fields(limit) | {"kinds": kinds_message(kind_pairs(limit.kinds))} for limit in limits]
    )


def overrides_message(overrides: list[LimitOverride]) -> Any:
    """Encode the result of `Queue.limit_overrides`."""
    return messages.LimitOverrideList(overrides=map(_fields, overrides))


def usage_message(usages: list[LimitUsage]) -> Any:
    """Encode the result of `Queue.limit_usage`."""
    reply = messages.KeyUsages()
    for usage in usages:
        override = usage.override and _fields(usage.override)
        reply.keys.add(**usage._asdict() | {"scope": _scope(usage.scope), "override": override})
    return reply


def weights_message(weights: dict[Scope, int]) -> Any:
    """Encode the result of `Queue.weights`."""
    return messages.WeightList(weights=[{"scope": _scope(scope), "weight": n} for scope, n in weights.items()])


def reasons_message(reasons: list[WaitReason]) -> Any:
    """Encode the result of `Queue.why_waiting`."""
    reply = messages.WaitReasons()
    for reason, limit, until, jobs in reasons:
        reply.reasons.add(reason=reason, limit=limit, until=until, job_ids=[job_id.bytes for job_id in jobs])
    return reply


def _fields(value: Limit | LimitOverride) -> dict[str, Any]:
    rate, cost_rate = value.rate, value.cost_rate
    return value._asdict() | {
        "scope": _scope(value.scope),
        "rate": rate and messages.Rate(starts=rate[0], window_us=round(rate[1] * US_PER_SEC)),
        "cost_rate": cost_rate and messages.CostRate(cost=cost_rate[0], window_us=round(cost_rate[1] * US_PER_SEC)),
    }


def _scope(scope: Scope | None) -> Any:
    return None if scope is None else scope_message(scope)
