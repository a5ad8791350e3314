"""Kind filters as SQL parameters."""

from __future__ import annotations

from functools import lru_cache

from telha_queue.engines.interface import Kinds
from telha_queue.engines.long_filter import MAX_CACHED_FILTERS


@lru_cache(maxsize=MAX_CACHED_FILTERS)
def kind_bounds(kinds: Kinds) -> tuple[bytes, ...]:
    """Return the bounds of the sorted, disjoint, half-open ranges that a filter matches.

    A kind matches if `width_bucket(kind, bounds)` is odd. The empty kind of a corrupt row never does.
    """
    ranges = (
        (text.encode() or b"\0", text.encode() + (b"\0" if is_exact else b"\xff"))  # UTF-8 has no byte 0xff
        for text, is_exact in ((("", False),) if kinds is None else kinds)
    )
    bounds: list[bytes] = []
    for low, high in sorted(ranges):
        if bounds and low <= bounds[-1]:
            bounds[-1] = max(bounds[-1], high)
        else:
            bounds += low, high
    return tuple(bounds)
