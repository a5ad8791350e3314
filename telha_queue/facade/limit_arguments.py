"""Validation of limits, their keys and their overrides, in the manner of arguments.py."""

from __future__ import annotations

from telha_queue.config import MAX_KIND_BYTES, MAX_KINDS
from telha_queue.engines.interface import LimitKey, LimitSpec, OverrideSpec
from telha_queue.errors import InvalidArgument, InvalidType, short_repr
from telha_queue.facade import arguments as check
from telha_queue.job import KindArgument
from telha_queue.limits import (
    LIMIT_KEYS,
    MAX_BUDGET,
    MAX_COST,
    MAX_LIMIT_JOBS,
    MAX_LIMIT_NAME_BYTES,
    MAX_RATE_COUNT,
    MAX_THROTTLE_SECS,
    LimitOverride,
    Rate,
)
from telha_queue.scope import Scope

_KEY_PARTS = {"group": ["scope", "group"], "scope": ["scope"], "kind": ["kind"], "all": []}


def limit_name(value: str) -> str:
    """Validate a limit name of 1 to 128 bytes."""
    return check.name("a limit name", value, MAX_LIMIT_NAME_BYTES)


def limit_spec(
    name: str,
    scope: Scope | None,
    kinds: KindArgument,
    by: str,
    running: int | None,
    rate: Rate | None,
    ordered: bool,
    waiting: int | None,
    cost_rate: Rate | None = None,
) -> LimitSpec:
    """Validate the arguments of `Queue.set_limit`."""
    spec = LimitSpec(
        limit_name(name),
        None if scope is None else check.scope_key(scope),
        check.kind_filter(kinds, MAX_KINDS),
        check.choice("by", by, {key: key for key in LIMIT_KEYS}),
        _jobs("running", running),
        *_rate(rate),
        check.flag("ordered", ordered),
        _jobs("waiting", waiting),
        *_cost_rate(cost_rate),
    )
    if ordered and running != 1:
        raise InvalidArgument(f"ordered requires running=1, not running={running}")
    if running is None and rate is None and waiting is None and cost_rate is None:
        raise InvalidArgument("nothing to limit: specify running, rate, cost_rate or waiting")
    # Sorted, so that passing a set, whose order varies between processes, does not reset the recorded starts.
    return spec._replace(kinds=spec.kinds and tuple(sorted(set(spec.kinds))))


def limit_key(limit: LimitSpec, scope: Scope | None, group: str | None, kind: str | None) -> LimitKey:
    """Validate the arguments that name one key of a limit. The scope defaults to the limit's own."""
    needed = _KEY_PARTS[limit.by]
    key = None if scope is None else check.scope_key(scope)
    if "scope" in needed and limit.scope is not None:
        if key not in (None, limit.scope):
            raise InvalidArgument(f"limit {limit.name!r} applies only to another scope than {scope}; omit the scope")
        key = limit.scope
    given = [part for part, value in {"scope": key, "group": group, "kind": kind}.items() if value is not None]
    if given != needed:
        remedy = f"specify only the {' and '.join(needed)}" if needed else "specify no scope, group or kind"
        raise InvalidArgument(f"limit {limit.name!r} is by {limit.by}, so {remedy}")
    return key, check.group_name(group) if kind is None else check.name("kind", kind, MAX_KIND_BYTES)


def page_key(after: LimitOverride | None) -> LimitKey | None:
    """Validate the last override of the previous page."""
    if after is None:
        return None
    if not isinstance(after, LimitOverride):
        raise InvalidType(f"after must be a LimitOverride, not {type(after).__name__}")
    return None if after.scope is None else check.scope_key(after.scope), check.group_name(after.key)


def override_spec(
    name: str, key: LimitKey, running: int | None, rate: Rate | None, cost_rate: Rate | None, waiting: int | None
) -> OverrideSpec:
    """Validate the numbers of an override."""
    return OverrideSpec(
        name, *key, _jobs("running", running), *_rate(rate), *_cost_rate(cost_rate), _jobs("waiting", waiting)
    )


def require_overridable(limit: LimitSpec, override: OverrideSpec) -> None:
    """Raise unless the override replaces at least one number, and only numbers that the limit has."""
    if limit.by == "all":
        raise InvalidArgument(f"limit {limit.name!r} has a single key, so change the limit instead of overriding it")
    fields = {"running": "running", "rate": "rate_count", "cost_rate": "cost_count", "waiting": "waiting"}
    rules = [rule for rule, field in fields.items() if getattr(override, field) is not None]
    if not rules:
        raise InvalidArgument("nothing to override: specify running, rate, cost_rate or waiting")
    for rule in rules:
        if getattr(limit, fields[rule]) is None:
            raise InvalidArgument(f"limit {limit.name!r} has no {rule} to override; add one to the limit first")
    if limit.ordered and override.running is not None:
        raise InvalidArgument(f"limit {limit.name!r} is ordered, which requires running=1 for every key")


def reported_cost(cost: int) -> int:
    """Validate the actual cost of a lease."""
    return check.integer("cost", cost, 0, MAX_COST)


def throttle_us(delay_secs: float) -> int:
    """Validate the delay of `Queue.throttle`."""
    delay_us = check.duration_us("delay_secs", delay_secs)
    if delay_secs > MAX_THROTTLE_SECS:
        raise InvalidArgument(f"delay_secs of a throttle must be at most {MAX_THROTTLE_SECS}, not {delay_secs}")
    return delay_us


def _jobs(label: str, count: int | None) -> int | None:
    return None if count is None else check.integer(label, count, 1, MAX_LIMIT_JOBS)


def _rate(rate: Rate | None) -> tuple[int | None, int | None]:
    return _per_window("rate", "starts", rate, MAX_RATE_COUNT)


def _cost_rate(rate: Rate | None) -> tuple[int | None, int | None]:
    return _per_window("cost_rate", "cost", rate, MAX_BUDGET)


def _per_window(label: str, unit: str, rate: Rate | None, high: int) -> tuple[int | None, int | None]:
    if rate is None:
        return None, None
    if type(rate) not in (tuple, list) or len(rate) != 2:
        raise InvalidType(f"{label} must be a ({unit}, seconds) pair, such as (600, 60), not {short_repr(rate)}")
    count = check.integer(f"a {label}'s {unit}", rate[0], 1, high)
    window_us = check.duration_us(f"a {label}'s window", rate[1])
    if window_us == 0:
        raise InvalidArgument(f"a {label}'s window must be at least a microsecond, not {rate[1]} seconds")
    return count, window_us
