"""Decoding of pause rows. See docs/internals/format.md."""

from __future__ import annotations

from collections.abc import Callable

from telha_queue._internal._rocks import Store
from telha_queue._internal.clock import MAX_TIME_US
from telha_queue.reports import MAX_PAUSES, Pause
from telha_queue.scope import SCOPE_BYTES, Scope

_PREFIX = b"pause:"
_EVERY_SCOPE, _ONE_SCOPE = b"\0", b"\1"
_TIME_BYTES = 8


def read_pauses(store: Store, scope_of: Callable[[bytes], Scope]) -> list[Pause]:
    """Return the pauses in key order. Rows with a malformed key are skipped; fsck reports them."""
    rows = store.list_meta_rows(_PREFIX, _PREFIX, 2 * MAX_PAUSES)
    pauses = (_decode(key.removeprefix(_PREFIX), value, scope_of) for key, value in rows)
    return [pause for pause in pauses if pause is not None]


def _decode(target: bytes, value: bytes, scope_of: Callable[[bytes], Scope]) -> Pause | None:
    kind_offset = 1 + SCOPE_BYTES * target.startswith(_ONE_SCOPE)
    if not target.startswith((_EVERY_SCOPE, _ONE_SCOPE)) or len(target) < max(kind_offset, 2):
        return None
    scope = scope_of(target[1:kind_offset]) if kind_offset > 1 else None
    try:
        kind = target[kind_offset:].decode()
    except UnicodeDecodeError:
        return None
    at = int.from_bytes(value[:_TIME_BYTES])
    if at > MAX_TIME_US:  # the value is corrupt, but the pause still applies
        return Pause(scope, kind or None, 0)
    return Pause(scope, kind or None, at, value[_TIME_BYTES:].decode(errors="replace"))
