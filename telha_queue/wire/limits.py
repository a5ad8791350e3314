"""Conversion of limits, weights and wait reasons to and from messages."""

from __future__ import annotations

from typing import Any

from telha_queue.engines.interface import LimitSpec, kind_pairs
from telha_queue.job import Exact
from telha_queue.limits import Limit, LimitUsage, WaitReason
from telha_queue.scope import Scope
from telha_queue.wire import messages
from telha_queue.wire.values import US_PER_SEC, kinds_message, kinds_of, scope_message, secs_of


def limit_message(spec: LimitSpec, scope: Any) -> Any:
    """Encode a limit. `scope` is its `Scope` message, or None."""
    return messages.Limit(
        name=spec.name,
        scope=scope,
        kinds=kinds_message(spec.kinds),
        by=spec.by,
        running=spec.running,
        rate=None if spec.rate_count is None else messages.Rate(starts=spec.rate_count, window_us=spec.rate_us),
        ordered=spec.ordered,
        waiting=spec.waiting,
    )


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
    )


def rate_of(message: Any) -> tuple[int, float]:
    """Decode a rate as (starts, seconds)."""
    return message.starts, secs_of(message.window_us)


def limits_message(limits: list[Limit]) -> Any:
    """Encode the result of `Queue.limits`."""
    reply = messages.LimitList()
    for limit in limits:
        kinds = kind_pairs(limit.kinds)
        rate = limit.rate and messages.Rate(starts=limit.rate[0], window_us=round(limit.rate[1] * US_PER_SEC))
        reply.limits.add(
            **limit._asdict() | {"scope": _scope(limit.scope), "kinds": kinds_message(kinds), "rate": rate}
        )
    return reply


def usage_message(usages: list[LimitUsage]) -> Any:
    """Encode the result of `Queue.limit_usage`."""
    return messages.KeyUsages(keys=[usage._asdict() | {"scope": _scope(usage.scope)} for usage in usages])


def weights_message(weights: dict[Scope, int]) -> Any:
    """Encode the result of `Queue.weights`."""
    return messages.WeightList(weights=[{"scope": _scope(scope), "weight": n} for scope, n in weights.items()])


def reasons_message(reasons: list[WaitReason]) -> Any:
    """Encode the result of `Queue.why_waiting`."""
    reply = messages.WaitReasons()
    for reason, limit, until, jobs in reasons:
        reply.reasons.add(reason=reason, limit=limit, until=until, job_ids=[job_id.bytes for job_id in jobs])
    return reply


def _scope(scope: Scope | None) -> Any:
    return None if scope is None else scope_message(scope)
