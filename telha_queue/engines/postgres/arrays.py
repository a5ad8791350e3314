"""Packs arrays of composite values in PostgreSQL's binary format, which is several times cheaper than adapting them."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from struct import Struct
from typing import Any

from telha_queue.engines.postgres.rows import Columns

BOOLEAN, BYTEA, BIGINT, _SMALLINT = 16, 17, 20, 21  # type OIDs

_ANY_USER_TYPE = 16384
"""User-defined types have no stable OIDs, so since version 14 the server does not compare those of array elements."""

_array_header = Struct("!5i").pack  # dimensions, has nulls, element type, length, lower bound
_pair = Struct("!ii").pack  # an element's size and field count, or a field's type and size
_bigint = Struct("!iiq").pack
_boolean = Struct("!ii?").pack
_version = Struct("!ii ii16s iiq").pack
_JOB_START = Struct("!ii ii16s ii32s ii25s iih ii? ii? iiq iiq iiq iiq iiq ii")
_JOB_FIXED_BYTES = _JOB_START.size - 4 + 2 * 8  # without the size itself, with the headers of the last two fields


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


def pack_version(job_id: bytes, version: int) -> bytes:
    """Pack an element of type `version_v1`. Elements sort by id."""
    return _version(44, 2, BYTEA, 16, job_id, BIGINT, 8, version)


def pack_job(columns: Columns, transition: bytes) -> bytes:
    """Pack an element of type `job_v1`."""
    job_id, scope, kind, place, state, archived, ready, moved_at, size, due, expires_at, deadline, record = columns
    start = _JOB_START.pack(
        _JOB_FIXED_BYTES + len(kind) + len(transition) + len(record), 14,
        BYTEA, 16, job_id,
        BYTEA, 32, scope,
        BYTEA, 25, place,
        _SMALLINT, 2, state,
        BOOLEAN, 1, archived,
        BOOLEAN, 1, ready,
        BIGINT, 8, moved_at,
        BIGINT, 8, size,
        BIGINT, 8, -1 if due is None else due,
        BIGINT, 8, -1 if expires_at is None else expires_at,
        BIGINT, 8, -1 if deadline is None else deadline,
        BYTEA, len(kind),
    )  # fmt: skip
    return b"".join((start, kind, _pair(BYTEA, len(transition)), transition, _pair(BYTEA, len(record)), record))


def _field(oid: int, value: Any) -> bytes:
    if value is None:
        return _pair(oid, -1)
    if oid == BYTEA:
        return _pair(oid, len(value)) + bytes(value)
    return _bigint(oid, 8, value) if oid == BIGINT else _boolean(oid, 1, value)
