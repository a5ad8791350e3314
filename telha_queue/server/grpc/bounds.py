"""Limits on the number of items in a request, checked before protobuf parses it.

Two bytes on the wire can become a message of over a hundred bytes, and several hundred more as Python objects.
"""

from __future__ import annotations

from functools import cache, lru_cache
from typing import Any, NamedTuple

from google.protobuf.descriptor import FieldDescriptor
from google.protobuf.message import DecodeError

from telha_queue.config import MAX_BATCH_JOBS, MAX_FILTER_KINDS
from telha_queue.engines.long_filter import MAX_CACHED_FILTERS
from telha_queue.errors import InvalidArgument
from telha_queue.job import ID_BYTES
from telha_queue.wire.values import MAX_FILTER_BYTES

MAX_ITEMS = 25 * MAX_BATCH_JOBS
"""Messages, unknown fields and list items shorter than an id. A job with 16 headers and a unique key has 18."""
MAX_LIST_ITEMS = MAX_BATCH_JOBS + 1
"""One more than a batch may have, so that `Queue` reports its own limit for a list that is cut to this length."""
_KIND_LISTS = ("prefixes", "exact", "schedules")
_UNCHECKED_BYTES = 2 * MAX_BATCH_JOBS
"""A message of this size cannot exceed a limit."""
_VARINT, _LENGTH_DELIMITED = 0, 2
_FIXED_BYTES = {1: 8, 3: 0, 4: 0, 5: 4}
"""The size of a value for each of the other wire types."""
_TEXT_TYPES = (FieldDescriptor.TYPE_STRING, FieldDescriptor.TYPE_BYTES)


class _Field(NamedTuple):
    name: str
    message_type: Any
    is_repeated: bool
    is_text: bool
    max_items: int


def check_bounds(descriptor: Any, data: bytes) -> None:
    """Raise InvalidArgument if an encoded message has too many items. May raise DecodeError if it is malformed."""
    if len(data) > _UNCHECKED_BYTES:
        try:
            _scan(descriptor, data, 0, len(data), MAX_ITEMS)
        except (IndexError, KeyError):
            raise DecodeError from None


def _scan(descriptor: Any, data: bytes, at: int, end: int, remaining: int) -> int:
    """Count the items of the message in `data[at:end]`. Returns how many more are allowed."""
    fields = _fields_of(descriptor)
    lengths: dict[int, int] = {}
    while at < end:
        tag, at = _varint(data, at)
        field, wire_type, size = fields.get(tag >> 3), tag & 7, 0
        if wire_type == _LENGTH_DELIMITED:
            size, at = _varint(data, at)
        else:
            at = _varint(data, at)[1] if wire_type == _VARINT else at + _FIXED_BYTES[wire_type]
        if at + size > end:
            raise DecodeError
        if field is None or (wire_type == _LENGTH_DELIMITED) != (field.is_text or field.message_type is not None):
            remaining -= max(size, 1) if field is not None and field.is_repeated else 1  # packed numbers, or unknown
        elif field.name == "kinds" and field.message_type is not None and _UNCHECKED_BYTES < size <= MAX_FILTER_BYTES:
            remaining -= 1 + _filter_items(field.message_type, data[at : at + size])
        elif field.message_type is not None:
            remaining = _scan(field.message_type, data, at, at + size, remaining - 1)
        elif field.is_repeated and size < ID_BYTES:
            remaining -= 1
        if remaining < 0:
            raise InvalidArgument(f"{descriptor.name} has more items than any valid request")
        if field is not None and field.is_repeated:
            lengths[tag >> 3] = length = lengths.get(tag >> 3, 0) + 1
            if length > field.max_items + 1:
                raise InvalidArgument(f"{descriptor.name}.{field.name} has more than {field.max_items} items")
        at += size
    return remaining


@lru_cache(maxsize=MAX_CACHED_FILTERS)
def _filter_items(descriptor: Any, data: bytes) -> int:
    """Count the items of a long kind filter, which a worker repeats in every lease."""
    return MAX_ITEMS - _scan(descriptor, data, 0, len(data), MAX_ITEMS)


@cache
def _fields_of(descriptor: Any) -> dict[int, _Field]:
    return {
        field.number: _Field(
            field.name,
            field.message_type,
            field.is_repeated,
            field.type in _TEXT_TYPES,
            MAX_FILTER_KINDS if field.name in _KIND_LISTS else MAX_BATCH_JOBS,
        )
        for field in descriptor.fields
    }


def _varint(data: bytes, at: int) -> tuple[int, int]:
    """Return a number and the position after it."""
    if (value := data[at]) < 0x80:
        return value, at + 1
    value = 0
    for index in range(10):
        value |= (data[at + index] & 0x7F) << 7 * index
        if data[at + index] < 0x80:
            return value, at + index + 1
    raise DecodeError
