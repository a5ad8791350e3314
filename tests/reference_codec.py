"""Reference implementation of the record format in docs/internals/format.md.

The compiled codec (ext/record/record.hpp) must match it byte for byte.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import msgpack

from telha_queue.errors import CorruptRecord, InvalidArgument, UnsupportedVersion
from telha_queue.job import JobEvent, JobState
from telha_queue.limits import MAX_COST
from telha_queue.model.record import PROGRESS_SCALE, ExtendedEvent, RecordFields

VALUE_VERSION = 1
JOB_ID_BYTES = 16
MAX_KIND_BYTES = 128
MAX_GROUP_BYTES = 255
MAX_DEPTH = 8
REQUIRED_FIELDS = 15
"""Every record has at least this many fields. Later fields take their default value if absent."""
WRITTEN_FIELDS = 22
"""This many fields are always written. After them, trailing nil fields are omitted."""


def encode(fields: RecordFields) -> bytes:
    """Encode a record in canonical form. Raises InvalidArgument if the result would not decode."""
    known: list[Any] = list(fields[:-1])
    while not fields.extra and len(known) > WRITTEN_FIELDS and known[-1] is None:
        known.pop()
    known[_EVENTS_INDEX] = [_event_values(event) for event in fields.events]
    try:
        value: bytes = bytes([VALUE_VERSION]) + msgpack.packb([*known, *fields.extra])
        decode(value)
    except (CorruptRecord, ValueError, TypeError, OverflowError) as error:
        raise InvalidArgument(f"not a record: {error}") from None
    return value


def decode(value: bytes) -> RecordFields:
    """Decode and validate a record. Raises CorruptRecord, or UnsupportedVersion for a newer release's format."""
    if not value:
        raise CorruptRecord("record: empty")
    if value[0] != VALUE_VERSION:
        raise UnsupportedVersion("record: written in a newer format version")
    try:
        values = msgpack.unpackb(value[1:], use_list=False)
    except (msgpack.UnpackException, ValueError, TypeError, RecursionError):
        # Drop the original exception, which could leak the record's contents.
        raise CorruptRecord("record: not msgpack") from None
    if type(values) is not tuple or len(values) < REQUIRED_FIELDS or not _is_plain(values, depth=0):
        raise CorruptRecord("record: not an array of fields")
    for (name, is_valid), field in zip(_FIELDS.items(), values, strict=False):
        if not is_valid(field):
            raise CorruptRecord(f"record: {name}")
    known = list(values[: len(_FIELDS)])
    known[_EVENTS_INDEX] = tuple(map(_event, known[_EVENTS_INDEX]))
    fields = RecordFields(*known)._replace(extra=values[len(_FIELDS) :])
    _check_state(fields)
    return fields


def _check_state(fields: RecordFields) -> None:
    """Check the cross-field invariants that the state machine relies on."""
    is_leased = fields.state == JobState.LEASED
    if is_leased != (fields.worker_id is not None) or is_leased != (fields.lease_deadline is not None):
        raise CorruptRecord("record: worker_id or lease_deadline does not match the state")
    if fields.dead_reason is not None and fields.state != JobState.DEAD:
        raise CorruptRecord("record: dead_reason does not match the state")


def _event(values: tuple[Any, ...]) -> JobEvent:
    return JobEvent(*values) if len(values) <= len(JobEvent._fields) else ExtendedEvent.of(values)


def _event_values(event: JobEvent) -> tuple[Any, ...]:
    """Return the values to store. `count` and `last_at` are stored only for merged heartbeats."""
    values = tuple(event)
    if isinstance(event, ExtendedEvent):
        return values + event.extra
    return values[:3] if values[3:] == (1, None) else values


def _is_plain(value: object, depth: int) -> bool:
    """Whether it is nil, a boolean, an integer, a string, a binary, or a shallow array of these."""
    if type(value) is tuple:
        return depth < MAX_DEPTH and all(_is_plain(item, depth + 1) for item in value)
    return value is None or type(value) in (bool, int, str, bytes)


def _is_event(value: object) -> bool:
    if type(value) is not tuple or len(value) < 3 or len(value) == 4:
        return False
    at, transition, detail, *merged = value
    if not (_is_time(at) and _is_text(transition) and _is_optional_text(detail)):
        return False
    return not merged or (_is_uint64(merged[0]) and _is_time(merged[1]))


def _is_uint(limit: int) -> Callable[[object], bool]:
    return lambda value: type(value) is int and 0 <= value < limit


def _is_optional(is_valid: Callable[[object], bool]) -> Callable[[object], bool]:
    return lambda value: value is None or is_valid(value)


def _is_text(value: object) -> bool:
    return type(value) is str


def _is_binary(value: object) -> bool:
    return type(value) is bytes


def _is_packed_ids(value: object) -> bool:
    return type(value) is bytes and len(value) % JOB_ID_BYTES == 0


_is_uint32 = _is_uint(2**32)
_is_uint64 = _is_uint(2**64)
_is_time = _is_uint(2**63)
_is_optional_text = _is_optional(_is_text)

_FIELDS: dict[str, Callable[[Any], bool]] = {
    "job_id": lambda value: _is_binary(value) and len(value) == JOB_ID_BYTES,
    "kind": lambda value: _is_text(value) and 0 < len(value.encode()) <= MAX_KIND_BYTES,
    "payload": _is_optional(_is_binary),
    "priority": _is_uint(256),
    "created_at": _is_time,
    "state": _is_uint(len(JobState)),
    "attempts": _is_uint32,
    "lease_generation": _is_uint64,
    "worker_id": _is_optional_text,
    "lease_deadline": _is_optional(_is_time),
    "not_before": _is_optional(_is_time),
    "idempotency_key": _is_optional_text,
    "max_attempts": _is_optional(_is_uint32),
    "continuation": _is_optional(_is_binary),
    "events": lambda value: type(value) is tuple and all(map(_is_event, value)),
    "payload_bytes": _is_uint64,
    "dead_reason": _is_optional_text,
    "reaped_worker_id": _is_optional_text,
    "events_dropped": _is_uint64,
    "crashes": _is_uint32,
    "lease_ttl_us": _is_optional(_is_time),
    "headers": _is_optional(lambda value: type(value) is tuple and len(value) % 2 == 0 and all(map(_is_text, value))),
    "expires_at": _is_optional(_is_time),
    "progress": _is_optional(_is_uint(PROGRESS_SCALE + 1)),
    "progress_text": _is_optional_text,
    "durable_continuation": _is_optional(_is_binary),
    "result": _is_optional(_is_binary),
    "result_bytes": _is_optional(_is_time),
    "unique_key": _is_optional_text,
    "unique_until": _is_optional(_is_time),
    "depends_on": _is_optional(_is_packed_ids),
    "dependency_policy": _is_optional(_is_time),
    "waits_for": _is_optional(_is_packed_ids),
    "held_not_before": _is_optional(_is_time),
    "has_dependents": _is_optional(_is_time),
    "group": _is_optional(lambda value: type(value) is str and 0 < len(value.encode()) <= MAX_GROUP_BYTES),
    "cost": _is_optional(lambda value: type(value) is int and 0 <= value <= MAX_COST),
    "replaced_by": _is_optional(lambda value: type(value) is str),
}
_EVENTS_INDEX = RecordFields._fields.index("events")
