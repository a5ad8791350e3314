"""Encodes statement parameters. They are untyped, so the server infers each type from the statement."""

from __future__ import annotations

from collections.abc import Sequence
from struct import Struct
from typing import Any

_TEXT, _BINARY = 0, 1
_BYTEA_OID = 17
_array_header = Struct("!5i").pack  # dimensions, flags, element type, length, lower bound
_length = Struct("!i").pack
_NULL = _length(-1)


def encode(parameters: Sequence[Any]) -> tuple[list[bytes | None], list[int]]:
    """Return the values and their libpq formats."""
    values: list[bytes | None] = []
    formats = []
    for value in parameters:
        value_format = _TEXT
        if value is None or type(value) is bytes:
            value_format = _BINARY
        elif isinstance(value, int):
            value = b"%d" % value
        elif isinstance(value, (list, tuple)):
            value, value_format = _array(value) if value else (b"{}", _TEXT)
        elif isinstance(value, str):
            value = _text(value)
        else:
            value, value_format = bytes(memoryview(value)), _BINARY
        values.append(value)
        formats.append(value_format)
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
    return _array_header(1, 0, _BYTEA_OID, len(items), 1) + b"".join(elements)


def _quoted(text: str) -> bytes:
    return b'"%b"' % _text(text).replace(b"\\", b"\\\\").replace(b'"', b'\\"')


def _text(text: str) -> bytes:
    if "\0" in text:  # libpq would silently truncate it
        raise ValueError("a text parameter cannot contain NUL; send it as bytes")
    return text.encode()
