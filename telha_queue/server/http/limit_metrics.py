"""Prometheus gauges of limits. There is one series per limit, because a limit can have millions of keys."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from telha_queue.limits import Limit, LimitUsage
from telha_queue.queue import MAX_LIST
from telha_queue.render import limits
from telha_queue.server.session import Session

_HELP = {
    "keys": f"Keys in use, up to {MAX_LIST}. The other gauges of a limit cover only these.",
    "full_keys": "Keys that have used all their slots, all their starts or their whole budget.",
    "cooldown_keys": "Keys in cooldown.",
    "full_backlogs": "Keys that reject new jobs.",
    "budget": "Cost that a key without an override may start in one window.",
    "cost": "Cost started in the current window, summed over the keys.",
    "budget_used_ratio": "Highest share of its own budget that a key has used.",
    "oversized_jobs": "Due jobs that cost more than their key's whole budget.",
}


def limit_gauges(core: Any, session: Session) -> Iterable[Any]:
    """Return the gauges. `core` is the module `prometheus_client.core`."""
    gauges = {
        name: core.GaugeMetricFamily(f"telha_queue_limit_{name}", text, labels=["limit"])
        for name, text in _HELP.items()
    }
    for limit in session.limits():
        for name, value in _values(limit, session.limit_usage(limit.name, max_keys=MAX_LIST)).items():
            gauges[name].add_metric([limit.name], value)
    return gauges.values()


def _values(limit: Limit, keys: list[LimitUsage]) -> dict[str, float]:
    values: dict[str, float] = {
        "keys": len(keys),
        "full_keys": sum(limits.is_full(limit, key) for key in keys),
        "cooldown_keys": sum(key.cooldown_until is not None for key in keys),
    }
    if limit.waiting is not None:
        values["full_backlogs"] = sum(limits.has_full_backlog(limit, key) for key in keys)
    if limit.cost_rate is not None:
        values |= {
            "budget": limit.cost_rate[0],
            "cost": sum(key.cost for key in keys),
            "budget_used_ratio": max((limits.budget_share(limit, key) for key in keys), default=0),
            "oversized_jobs": sum(key.oversized for key in keys),
        }
    return values
