"""Decoding of pause rows. See docs/internals/format.md."""

from __future__ import annotations

from collections.abc import Callable

from telha_queue._internal._rocks import Store
from telha_queue._internal.clock import MAX_TIME_US
from telha_queue.reports import MAX_PAUSES, Pause
from telha_queue.scope import SCOPE_BYTES, Scope

PAUSE_PREFIX = b"pause:"
TIMED_PREFIX = b"timed:"
_EVERY_SCOPE, _ONE_SCOPE = b"\0", b"\1"
_TIME_BYTES = 8


def read_pauses(store: Store, scope_of: Callable[[bytes], Scope], now_us: int) -> list[Pause]:
    """Return the pauses that have not ended, in key order. Malformed rows are skipped; fsck reports them."""
    pauses: dict[bytes, Pause | None] = {}
    # Timed pauses are read first, so that one that loses its end meanwhile is not missed.
    for key, value in store.list_meta_rows(TIMED_PREFIX, TIMED_PREFIX, 2 * MAX_PAUSES):
        target, until = key.removeprefix(TIMED_PREFIX), int.from_bytes(value[:_TIME_BYTES])
        if is_timed_pause(key, value) and until > now_us and (pause := _decode(target, value[_TIME_BYTES:], scope_of)):
            pauses[target] = pause._replace(until=until)
    for key, value in store.list_meta_rows(PAUSE_PREFIX, PAUSE_PREFIX, 2 * MAX_PAUSES):
        target = key.removeprefix(PAUSE_PREFIX)
        pauses[target] = _decode(target, value, scope_of)
    return [pause for target in sorted(pauses) if (pause := pauses[target])]


def is_timed_pause(key: bytes, value: bytes) -> bool:
    """Whether the row of a timed pause is well formed."""
    times = value[:_TIME_BYTES], value[_TIME_BYTES : 2 * _TIME_BYTES]
    has_times = all(len(time) == _TIME_BYTES and int.from_bytes(time) <= MAX_TIME_US for time in times)
    return has_times and _decode_target(key.removeprefix(TIMED_PREFIX)) is not None


def _decode_target(target: bytes) -> tuple[bytes, str] | None:
    kind_offset = 1 + SCOPE_BYTES * target.startswith(_ONE_SCOPE)
    if not target.startswith((_EVERY_SCOPE, _ONE_SCOPE)) or len(target) < max(kind_offset, 2):
        return None
    try:
        return target[1:kind_offset], target[kind_offset:].decode()
    except UnicodeDecodeError:
        return None


def _decode(target: bytes, value: bytes, scope_of: Callable[[bytes], Scope]) -> Pause | None:
    if (parts := _decode_target(target)) is None:
        return None
    scope, kind = scope_of(parts[0]) if parts[0] else None, parts[1]
    at = int.from_bytes(value[:_TIME_BYTES])
    if at > MAX_TIME_US:  # the value is corrupt, but the pause still applies
        return Pause(scope, kind or None, 0)
    return Pause(scope, kind or None, at, value[_TIME_BYTES:].decode(errors="replace"))
