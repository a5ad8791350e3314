"""Packs arrays of composite values in PostgreSQL's binary format."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from struct import Struct
from typing import Any

BOOLEAN, BYTEA, BIGINT = 16, 17, 20  # type OIDs

_ANY_USER_TYPE = 16384
"""User-defined types have no stable OIDs, so since version 14 the server does not compare those of array elements."""

_array_header = Struct("!5i").pack  # dimensions, has nulls, element type, length, lower bound
_pair = Struct("!ii").pack  # an element's size and field count, or a field's type and size
_bigint = Struct("!iiq").pack
_boolean = Struct("!ii?").pack


def array_of(elements: Sequence[bytes]) -> bytes | None:
    """Join packed elements into an array. Returns None if there are none."""
    return _array_header(1, 0, _ANY_USER_TYPE, len(elements), 1) + b"".join(elements) if elements else None


def pack_rows(rows: Collection[Sequence[Any]], *types: int) -> bytes | None:
    """Pack rows whose fields have the given types. Returns None if there are none."""
    elements = []
    for row in rows:
        fields = b"".join(map(_field, types, row))
        elements.append(_pair(len(fields) + 4, len(types)) + fields)
    return array_of(elements)


def _field(oid: int, value: Any) -> bytes:
    if value is None:
        return _pair(oid, -1)
    if oid == BYTEA:
        return _pair(oid, len(value)) + bytes(value)
    return _bigint(oid, 8, value) if oid == BIGINT else _boolean(oid, 1, value)
