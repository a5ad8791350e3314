"""What is paused, as a store's rows tell it: see docs/internals/format.md. A row that tells nothing is left to a check."""

from __future__ import annotations

from typing import TYPE_CHECKING

from telha_queue._clock import MAX_TIME_US
from telha_queue.reports import MAX_PAUSES, Pause
from telha_queue.scope import SCOPE_BYTES

if TYPE_CHECKING:
    from telha_queue.engines.rocks import RocksEngine

_PREFIX = b"pause:"
_EVERY_SCOPE, _ONE_SCOPE = b"\0", b"\1"
_TIME_BYTES = 8


def pauses_of(store: RocksEngine) -> list[Pause]:
    """Those of a store, in the order of its rows."""
    rows = store.list_notes(_PREFIX, _PREFIX, 2 * MAX_PAUSES)
    told = (_pause(key.removeprefix(_PREFIX), value, store) for key, value in rows)
    return [pause for pause in told if pause is not None]


def _pause(what: bytes, value: bytes, store: RocksEngine) -> Pause | None:
    kind_at = 1 + SCOPE_BYTES * what.startswith(_ONE_SCOPE)
    if not what.startswith((_EVERY_SCOPE, _ONE_SCOPE)) or len(what) < max(kind_at, 2):
        return None
    scope = store.scope_of(what[1:kind_at]) if kind_at > 1 else None
    try:
        kind = what[kind_at:].decode()
    except UnicodeDecodeError:
        return None
    at = int.from_bytes(value[:_TIME_BYTES])
    if at > MAX_TIME_US:  # a damaged value; what its key says is paused nevertheless
        return Pause(scope, kind or None, 0)
    return Pause(scope, kind or None, at, value[_TIME_BYTES:].decode(errors="replace"))
