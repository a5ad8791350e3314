"""Conversion between limits or overrides and their rows, and between their keys and bytes."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from telha_queue.engines.interface import LimitKey, LimitSpec, OverrideSpec
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.parameters import kind_bounds
from telha_queue.scope import SCOPE_BYTES

LIMIT_COLUMNS = "name, scope, kinds, per, running, rate_count, rate_us, ordered, waiting, kind_bounds"
BUDGET_COLUMNS = "name, scope, per, kind_bounds, cost_count, cost_us"
OVERRIDE_NUMBERS = "running, rate_count, rate_us, cost_count, cost_us, waiting"
BUDGET_JOIN = "LEFT JOIN (SELECT name, cost_count, cost_us FROM {schema}.limit_budget) budget USING (name)"
"""Adds the columns `cost_count` and `cost_us` to `job_limit`."""


def limit_values(spec: LimitSpec) -> tuple[Any, ...]:
    """Return the values of `LIMIT_COLUMNS`."""
    kinds = None if spec.kinds is None else [(b"=" if exact else b"^") + text.encode() for text, exact in spec.kinds]
    return spec.name.encode(), spec.scope, kinds, *spec[3:9], [*kind_bounds(spec.kinds)]  # COPY needs a list


def budget_values(spec: LimitSpec) -> tuple[Any, ...]:
    """Return the values of `BUDGET_COLUMNS`."""
    return spec.name.encode(), spec.scope, spec.by, [*kind_bounds(spec.kinds)], spec.cost_count, spec.cost_us


def read_limit(values: Sequence[Any]) -> LimitSpec:
    """Decode the values of `LIMIT_COLUMNS`, which `cost_count` and `cost_us` may follow."""
    name, scope, kinds, *rules = *values[:9], *values[10:]
    if kinds is not None:
        kinds = tuple((kind[1:].decode(errors="replace"), kind.startswith(b"=")) for kind in kinds)
    return LimitSpec(name.decode(errors="replace"), scope, kinds, *rules)


def stored_limits(database: Database) -> list[LimitSpec]:
    """Return every limit, in name order."""
    query = f"SELECT {LIMIT_COLUMNS}, cost_count, cost_us FROM {{schema}}.job_limit {BUDGET_JOIN} ORDER BY name"
    return [read_limit(values) for values in database.read(query)]


def read_key(by: str, key: bytes) -> LimitKey:
    """Decode a result of the SQL function `limit_key_v1`."""
    text_at = SCOPE_BYTES if by in ("group", "scope") else 0
    return key[:text_at] or None, key[text_at:].decode(errors="replace") or None


def key_bytes(key: LimitKey) -> bytes:
    """The inverse of `read_key`."""
    return (key[0] or b"") + (key[1] or "").encode()


def read_override(name: str, by: str, key: bytes, numbers: Sequence[int | None]) -> OverrideSpec | None:
    """Decode a key and its `OVERRIDE_NUMBERS`. Returns None if it has none."""
    return OverrideSpec(name, *read_key(by, key), *numbers) if any(numbers) else None
