"""Encoding and decoding of the rows of limits, their keys and weights. See docs/internals/format.md."""

from __future__ import annotations

import struct
import sys
from collections.abc import Iterable

from telha_queue._internal._rocks import Store
from telha_queue.config import MAX_KINDS
from telha_queue.engines.interface import Kinds, LimitKey, LimitSpec, OverrideSpec, Weights
from telha_queue.job import ID_BYTES
from telha_queue.limits import MAX_COST, MAX_WEIGHT
from telha_queue.scope import SCOPE_BYTES

LIMIT_PREFIX = b"limit:"
BUDGET_PREFIX = b"budget:"
OVERRIDE_PREFIX = b"override:"
WEIGHT_PREFIX = b"weight:"
START_PREFIX = b"start:"
COST_PREFIX = b"cost:"
COOLDOWN_PREFIX = b"cooldown:"
NONCE_BYTES = 8

_HEADER = struct.Struct(">qqqq?B?")
_BUDGET = struct.Struct(">qq")
_OVERRIDE = struct.Struct(">qqqqqq")
_BY = ("group", "scope", "kind", "all")


def encode_limit(spec: LimitSpec) -> bytes:
    """Return the value of a limit's row."""
    bounds = _stored((spec.running, spec.rate_count, spec.rate_us, spec.waiting))
    value = _HEADER.pack(*bounds, spec.ordered, _BY.index(spec.by), spec.scope is not None) + (spec.scope or b"")
    for text, is_exact in spec.kinds or ():
        value += bytes([len(text.encode())]) + (b"=" if is_exact else b"^") + text.encode()
    return value


def decode_limit(key: bytes, value: bytes, budget: bytes = b"") -> LimitSpec | None:
    """Return the limit in a row, or None if it is invalid. Accepts the same rows as ext/cache/limit_rule.hpp.

    `budget` is the value of its budget row, which is ignored if invalid.
    """
    try:
        *bounds, ordered, by, has_scope = _HEADER.unpack_from(value)
        kinds_at = _HEADER.size + SCOPE_BYTES * has_scope
        name, kinds = key.removeprefix(LIMIT_PREFIX).decode(), _decode_kinds(value[kinds_at:])
    except (struct.error, ValueError):
        return None
    running, count, window_us, waiting = _loaded(bounds)
    if min(bounds) < -1 or by >= len(_BY) or len(value) < kinds_at or not _is_rate(count, window_us):
        return None
    scope = value[_HEADER.size : kinds_at] or None
    cost_count, cost_us = decode_budget(key, budget) or (None, None)
    return LimitSpec(name, scope, kinds, _BY[by], running, count, window_us, ordered, waiting, cost_count, cost_us)


def encode_budget(spec: LimitSpec) -> bytes | None:
    """Return the value of a limit's budget row, or None if it has none."""
    return _BUDGET.pack(spec.cost_count, spec.cost_us) if spec.cost_count else None


def decode_budget(key: bytes, value: bytes) -> tuple[int, int] | None:
    """Return the cost and the window in a budget row, or None if it is invalid."""
    count, window_us = _BUDGET.unpack(value) if len(value) == _BUDGET.size else (0, 0)
    return (count, window_us) if count > 0 and window_us > 0 else None


def pack_limit(spec: LimitSpec) -> bytes:
    """Return a limit as one value, for a copy: its budget row or as many zeros, and then its limit row."""
    return (encode_budget(spec) or bytes(_BUDGET.size)) + encode_limit(spec)


def unpack_limit(name: bytes, value: bytes) -> LimitSpec | None:
    """The inverse of `pack_limit`. Returns None if the limit is invalid."""
    return decode_limit(LIMIT_PREFIX + name, value[_BUDGET.size :], value[: _BUDGET.size])


def encode_override(spec: OverrideSpec) -> bytes | None:
    """Return the value of an override's row, or None if it has no numbers."""
    bounds = _stored((spec.running, spec.rate_count, spec.rate_us, spec.cost_count, spec.cost_us, spec.waiting))
    return _OVERRIDE.pack(*bounds) if max(bounds) >= 0 else None


def decode_override(key: bytes, value: bytes) -> list[int | None] | None:
    """Return the numbers in an override row, in the order of `OverrideSpec`, or None if it is invalid."""
    if len(value) != _OVERRIDE.size or b"\0" not in key or min(stored := _OVERRIDE.unpack(value)) < -1:
        return None
    bounds = _loaded(stored)
    return bounds if _is_rate(*bounds[1:3]) and _is_rate(*bounds[3:5]) else None


def decode_weight(key: bytes, value: bytes) -> tuple[bytes, int] | None:
    """Return the scope and weight in a row, or None if it is invalid."""
    scope, weight = key.removeprefix(WEIGHT_PREFIX), int.from_bytes(value)
    return (scope, weight) if (len(scope), len(value)) == (SCOPE_BYTES, 2) and 1 < weight <= MAX_WEIGHT else None


def is_start(key: bytes, value: bytes) -> bool:
    """Whether a start or cooldown row is well formed."""
    return _has_time_and_id(key, NONCE_BYTES)


def is_cost(key: bytes, value: bytes) -> bool:
    """Whether a cost row is well formed."""
    return _has_time_and_id(key, ID_BYTES + 8) and len(value) >= 8 and int.from_bytes(value[:8]) <= MAX_COST


def read_limits(store: Store) -> list[LimitSpec]:
    """Return the valid limits by name. They must not change meanwhile."""
    budgets = dict(store.list_meta_rows(BUDGET_PREFIX, BUDGET_PREFIX, sys.maxsize))
    rows = store.list_meta_rows(LIMIT_PREFIX, LIMIT_PREFIX, sys.maxsize)
    specs = (
        decode_limit(key, value, budgets.get(BUDGET_PREFIX + key[len(LIMIT_PREFIX) :], b"")) for key, value in rows
    )
    return [spec for spec in specs if spec]


def read_overrides(store: Store, limit: LimitSpec, count: int, after: LimitKey | None) -> list[OverrideSpec]:
    """Return up to `count` valid overrides of a limit that follow a key."""
    prefix = OVERRIDE_PREFIX + limit.name.encode() + b"\0"
    position = prefix if after is None else prefix + (after[0] or b"") + (after[1] or "").encode()
    found: list[OverrideSpec] = []
    while len(found) < count and (rows := store.list_meta_rows(prefix, position, count - len(found))):
        for row, value in rows:
            if (key := _decode_key(limit, row.removeprefix(prefix))) and (bounds := decode_override(row, value)):
                found.append(OverrideSpec(limit.name, *key, *bounds))
        position = rows[-1][0]
    return found


def read_weights(store: Store) -> Weights:
    """Return the valid weights by scope."""
    rows = store.list_meta_rows(WEIGHT_PREFIX, WEIGHT_PREFIX, sys.maxsize)
    return [weight for row in rows if (weight := decode_weight(*row))]


def _stored(bounds: Iterable[int | None]) -> list[int]:
    return [-1 if bound is None else bound for bound in bounds]


def _loaded(bounds: Iterable[int]) -> list[int | None]:
    return [None if bound == -1 else bound for bound in bounds]


def _is_rate(count: int | None, window_us: int | None) -> bool:
    return bool(count and window_us) or (count, window_us) == (None, None)


def _has_time_and_id(key: bytes, id_bytes: int) -> bool:
    rest = key.partition(b"\0")[2]
    return len(rest) == 8 + id_bytes and int.from_bytes(rest[:8], signed=True) >= 0


def _decode_key(limit: LimitSpec, data: bytes) -> LimitKey | None:
    """Return a key of the limit, or None if `data` has another shape."""
    scope_bytes = SCOPE_BYTES if limit.by in ("group", "scope") else 0
    if len(data) < scope_bytes or (len(data) > scope_bytes) != (limit.by in ("group", "kind")):
        return None
    return data[:scope_bytes] or None, data[scope_bytes:].decode(errors="replace") or None


def _decode_kinds(data: bytes) -> Kinds:
    kinds: list[tuple[str, bool]] = []
    while data:
        end = 2 + data[0]
        if len(data) < end or len(kinds) == MAX_KINDS:
            raise ValueError("invalid kind filter")
        kinds.append((data[2:end].decode(), data[1:2] == b"="))
        data = data[end:]
    return tuple(kinds) or None
