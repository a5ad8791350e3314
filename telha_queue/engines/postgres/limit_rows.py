"""Conversion between limits and rows of the `job_limit` table, and between their keys and bytes."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from telha_queue.engines.interface import LimitSpec
from telha_queue.engines.postgres.filters import kind_bounds
from telha_queue.engines.rules.limits import LimitKey
from telha_queue.scope import SCOPE_BYTES

LIMIT_COLUMNS = "name, scope, kinds, per, running, rate_count, rate_us, ordered, waiting, kind_bounds"


def limit_values(spec: LimitSpec) -> tuple[Any, ...]:
    """Return the values of `LIMIT_COLUMNS`."""
    kinds = None if spec.kinds is None else [(b"=" if exact else b"^") + text.encode() for text, exact in spec.kinds]
    return spec.name.encode(), spec.scope, kinds, *spec[3:], [*kind_bounds(spec.kinds)]  # COPY needs a list


def read_limit(values: Sequence[Any]) -> LimitSpec:
    """Decode the values of `LIMIT_COLUMNS`."""
    name, scope, kinds, *rules, _ = values
    if kinds is not None:
        kinds = tuple((kind[1:].decode(errors="replace"), kind.startswith(b"=")) for kind in kinds)
    return LimitSpec(name.decode(errors="replace"), scope, kinds, *rules)


def read_key(by: str, key: bytes) -> LimitKey:
    """Decode a result of the SQL function `limit_key_v1`."""
    text_at = SCOPE_BYTES if by in ("group", "scope") else 0
    return key[:text_at] or None, key[text_at:].decode(errors="replace") or None
