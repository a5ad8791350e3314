"""Encoding and decoding of limit and weight rows. See docs/internals/format.md."""

from __future__ import annotations

import struct
import sys

from telha_queue._internal._rocks import Store
from telha_queue.config import MAX_KINDS
from telha_queue.engines.interface import Kinds, LimitSpec, Weights
from telha_queue.limits import MAX_WEIGHT
from telha_queue.scope import SCOPE_BYTES

LIMIT_PREFIX = b"limit:"
WEIGHT_PREFIX = b"weight:"
START_PREFIX = b"start:"
NONCE_BYTES = 8

_HEADER = struct.Struct(">qqqq?B?")
_BY = ("group", "scope", "kind", "all")


def encode_limit(spec: LimitSpec) -> bytes:
    """Return the value of a limit's row."""
    bounds = [-1 if bound is None else bound for bound in (spec.running, spec.rate_count, spec.rate_us, spec.waiting)]
    value = _HEADER.pack(*bounds, spec.ordered, _BY.index(spec.by), spec.scope is not None) + (spec.scope or b"")
    for text, is_exact in spec.kinds or ():
        value += bytes([len(text.encode())]) + (b"=" if is_exact else b"^") + text.encode()
    return value


def decode_limit(key: bytes, value: bytes) -> LimitSpec | None:
    """Return the limit in a row, or None if it is invalid. Accepts the same rows as ext/cache/limits.hpp."""
    try:
        *bounds, ordered, by, has_scope = _HEADER.unpack_from(value)
        kinds_at = _HEADER.size + SCOPE_BYTES * has_scope
        name, kinds = key.removeprefix(LIMIT_PREFIX).decode(), _decode_kinds(value[kinds_at:])
    except (struct.error, ValueError):
        return None
    running, count, window_us, waiting = (None if bound == -1 else bound for bound in bounds)
    has_valid_rate = (count and window_us) or (count, window_us) == (None, None)
    if min(bounds) < -1 or by >= len(_BY) or len(value) < kinds_at or not has_valid_rate:
        return None
    scope = value[_HEADER.size : kinds_at] or None
    return LimitSpec(name, scope, kinds, _BY[by], running, count, window_us, ordered, waiting)


def decode_weight(key: bytes, value: bytes) -> tuple[bytes, int] | None:
    """Return the scope and weight in a row, or None if it is invalid."""
    scope, weight = key.removeprefix(WEIGHT_PREFIX), int.from_bytes(value)
    return (scope, weight) if (len(scope), len(value)) == (SCOPE_BYTES, 2) and 1 < weight <= MAX_WEIGHT else None


def decode_start(key: bytes, value: bytes) -> tuple[bytes, int, bytes] | None:
    """Return the limit's name, the time and the limit's key in a start row, or None if it is invalid."""
    name, _, rest = key.removeprefix(START_PREFIX).partition(b"\0")
    at_us = int.from_bytes(rest[:8], signed=True)
    return (name, at_us, value) if len(rest) == 8 + NONCE_BYTES and at_us >= 0 else None


def read_limits(store: Store) -> list[LimitSpec]:
    """Return the valid limits by name."""
    rows = store.list_meta_rows(LIMIT_PREFIX, LIMIT_PREFIX, sys.maxsize)
    return [spec for row in rows if (spec := decode_limit(*row))]


def read_weights(store: Store) -> Weights:
    """Return the valid weights by scope."""
    rows = store.list_meta_rows(WEIGHT_PREFIX, WEIGHT_PREFIX, sys.maxsize)
    return [weight for row in rows if (weight := decode_weight(*row))]


def _decode_kinds(data: bytes) -> Kinds:
    kinds: list[tuple[str, bool]] = []
    while data:
        end = 2 + data[0]
        if len(data) < end or len(kinds) == MAX_KINDS:
            raise ValueError("invalid kind filter")
        kinds.append((data[2:end].decode(), data[1:2] == b"="))
        data = data[end:]
    return tuple(kinds) or None
