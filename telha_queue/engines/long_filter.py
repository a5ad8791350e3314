"""Kind filters with more than `MAX_KINDS` patterns, which are too long to hash, encode or scan in every call."""

from __future__ import annotations

import zlib
from bisect import bisect_right
from collections.abc import Callable, Iterable
from functools import lru_cache
from hashlib import sha256
from operator import itemgetter
from typing import Any

from telha_queue._internal.locks import cached_property
from telha_queue.config import MAX_FILTER_KINDS, MAX_KIND_BYTES, MAX_KINDS
from telha_queue.errors import InvalidArgument
from telha_queue.job import Exact

Pair = tuple[str, bool]
MAX_CACHED_FILTERS = 32
"""The size of each cache of long filters. The longest filter takes about 1 MiB in all its forms."""
_MAX_ARGUMENT_BYTES = 16 << 20
_MAX_TEXT_BYTES = MAX_FILTER_KINDS * (MAX_KIND_BYTES + 2)


class LongFilter(tuple[Pair, ...]):
    """Sorted (text, is_exact) pairs, no two of which match the same kind. Create it with `shortened`."""

    def __init__(self, _: Iterable[Pair]) -> None:
        entries = [bytes([len(text.encode())]) + (b"=" if exact else b"^") + text.encode() for text, exact in self]
        width = max(map(len, entries))
        rows = bytes([width]) + b"".join(entry.ljust(width, b"\0") for entry in entries)
        self.digest = sha256(rows).digest()
        self.table = b"\xff" + self.digest + rows
        """The form that ext/cache/kind_filter.hpp searches."""

    def __hash__(self) -> int:
        return hash(self.digest)

    @cached_property
    def patterns(self) -> tuple[str, ...]:
        """The argument of `Queue` methods. It is always the same tuple, so they validate it once."""
        return tuple(Exact(text) if is_exact else text for text, is_exact in self)

    @cached_property
    def compressed(self) -> bytes:
        """The form in which the shared-mode protocol sends it."""
        return zlib.compress("\0".join(("=" if is_exact else "^") + text for text, is_exact in self).encode())

    def matches(self, kind: str) -> bool:
        """Return whether any pattern matches `kind`."""
        return _matches(self[bisect_right(self, kind, key=itemgetter(0)) - 1], kind)


@lru_cache(maxsize=MAX_CACHED_FILTERS)
def shortened(pairs: tuple[Pair, ...]) -> tuple[Pair, ...]:
    """Drop the redundant patterns of a valid filter. Returns a `LongFilter` if more than `MAX_KINDS` remain."""
    kept: list[Pair] = []
    for pair in sorted(pairs):
        if not kept or not _matches(kept[-1], pair[0]):
            kept.append(pair)
    return LongFilter(kept) if len(kept) > MAX_KINDS else tuple(kept)


def decompress(data: bytes) -> list[str]:
    """Return the patterns in an untrusted `LongFilter.compressed`. They still need validating."""
    stream = zlib.decompressobj()
    try:
        entries = stream.decompress(data, _MAX_TEXT_BYTES).decode().split("\0")
    except (zlib.error, UnicodeDecodeError):
        entries = [""]
    if not stream.eof or stream.unused_data or not all(entry.startswith(("=", "^")) for entry in entries):
        raise InvalidArgument(f"the compressed kind filter is malformed, or expands beyond {_MAX_TEXT_BYTES} bytes")
    return [Exact(entry[1:]) if entry[0] == "=" else entry[1:] for entry in entries]


def bounded_cache(function: Callable[[Any], Any], filter_of: Callable[[Any], object]) -> Callable[[Any], Any]:
    """Cache up to 1,024 results that each hold a filter. A hit runs no Python code.

    Many workers can share one long filter. The cache is emptied when its arguments and distinct long filters are large.
    """
    digests: set[bytes] = set()
    argument_bytes = 0

    def measured(argument: Any) -> Any:
        nonlocal argument_bytes
        result = function(argument)
        if isinstance(kinds := filter_of(result), LongFilter):
            digests.add(kinds.digest)
        argument_bytes += len(argument) * (1 if isinstance(argument, bytes) else MAX_KIND_BYTES)
        if len(digests) > MAX_CACHED_FILTERS or argument_bytes > _MAX_ARGUMENT_BYTES:
            cached.cache_clear()
            digests.clear()
            argument_bytes = 0
        return result

    cached = lru_cache(maxsize=1024, typed=True)(measured)
    return cached


def _matches(pair: Pair, kind: str) -> bool:
    text, is_exact = pair
    return kind == text if is_exact else kind.startswith(text)
