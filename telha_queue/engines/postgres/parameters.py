"""Encodes statement parameters, including kind filters. They are untyped, so the server infers each type."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from functools import lru_cache
from struct import Struct
from typing import Any

from telha_queue._internal._postgres import pack_elements
from telha_queue.engines.interface import Kinds
from telha_queue.engines.long_filter import MAX_CACHED_FILTERS

BOOLEAN, BYTEA, BIGINT = 16, 17, 20  # type OIDs

_ANY_USER_TYPE = 16384
"""User-defined types have no stable OIDs, so since version 14 the server does not compare those of array elements."""

_TEXT, _BINARY = 0, 1
_array_header = Struct("!5i").pack  # dimensions, flags, element type, length, lower bound
_length = Struct("!i").pack
_NULL = _length(-1)


def encode(parameters: Sequence[Any]) -> tuple[list[bytes | None], list[int]]:
    """Return the values and their libpq formats."""
    values, formats = list(parameters), [_BINARY] * len(parameters)
    for index, value in enumerate(parameters):
        if type(value) is bytes or value is None:
            continue
        if isinstance(value, int):
            values[index], formats[index] = b"%d" % value, _TEXT
        elif isinstance(value, (list, tuple)):
            values[index], formats[index] = _array(value) if value else (b"{}", _TEXT)
        elif isinstance(value, str):
            values[index], formats[index] = _text(value), _TEXT
        else:
            values[index] = bytes(memoryview(value))
    return values, formats


def _array(items: Sequence[Any]) -> tuple[bytes, int]:
    sample = items[0] if items[0] is not None else next((item for item in items if item is not None), 0)
    if isinstance(sample, int):
        return b"{%b}" % b",".join([b"NULL" if item is None else b"%d" % item for item in items]), _TEXT
    if isinstance(sample, str):
        return b"{%b}" % b",".join([b"NULL" if item is None else _quoted(item) for item in items]), _TEXT
    return bytea_array(items), _BINARY


def bytea_array(items: Sequence[bytes | None]) -> bytes:
    """Return a `bytea[]` in the binary format, which can be passed as a parameter without being encoded again."""
    elements = [_NULL if item is None else _length(len(item)) + item for item in items]
    return _array_header(1, 0, BYTEA, len(items), 1) + b"".join(elements)


def array_of(elements: Sequence[bytes]) -> bytes | None:
    """Join packed composite values into a binary array. Returns None if there are none."""
    return b"".join([_array_header(1, 0, _ANY_USER_TYPE, len(elements), 1), *elements]) if elements else None


def pack_rows(rows: Collection[Sequence[Any]], *types: int) -> bytes | None:
    """Pack rows whose fields have the given types. Returns None if there are none."""
    if not rows:
        return None
    return pack_elements(_array_header(1, 0, _ANY_USER_TYPE, len(rows), 1), rows, types)


def _quoted(text: str) -> bytes:
    return b'"%b"' % _text(text).replace(b"\\", b"\\\\").replace(b'"', b'\\"')


def _text(text: str) -> bytes:
    if "\0" in text:  # libpq would silently truncate it
        raise ValueError("a text parameter cannot contain NUL; send it as bytes")
    return text.encode()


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
