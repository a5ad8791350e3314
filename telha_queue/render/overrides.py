"""Read a limit's overrides by page or by key."""

from __future__ import annotations

from typing import Any, NamedTuple

from telha_queue.errors import InvalidArgument, InvalidScope, short_repr
from telha_queue.limits import LimitOverride
from telha_queue.queue import MAX_LIST
from telha_queue.render.limits import override_json
from telha_queue.render.source import Source
from telha_queue.scope import Scope


class OverridePage(NamedTuple):
    """Overrides in key order."""

    rows: list[LimitOverride]
    after: str | None
    """The cursor of the next page, or None on the last page."""

    def as_json(self) -> dict[str, Any]:
        """Return the page as a JSON object."""
        return {"overrides": [*map(override_json, self.rows)], "next": self.after}


def read_page(source: Source, name: str, count: int, after: str | None = None) -> OverridePage:
    """Return up to `count` overrides that follow a cursor. Raises InvalidArgument for a malformed cursor."""
    rows: list[LimitOverride] = []
    last = _key_of(after) if after else None
    while len(rows) <= count:
        wanted = min(count + 1 - len(rows), MAX_LIST)
        batch = source.limit_overrides(name, limit=wanted, after=rows[-1] if rows else last)
        rows += batch
        if len(batch) < wanted:
            return OverridePage(rows, None)
    return OverridePage(rows[:count], _cursor_of(rows[count - 1]))


def _cursor_of(row: LimitOverride) -> str:
    return f"{'' if row.scope is None else row.scope.key.hex()}.{(row.key or '').encode().hex()}"


def _key_of(cursor: str) -> LimitOverride:
    try:
        scope, key = map(bytes.fromhex, cursor.split("."))
        return LimitOverride(Scope(scope) if scope else None, key.decode() or None)
    except (ValueError, InvalidScope):
        raise InvalidArgument(f"{short_repr(cursor)} is not a cursor; pass the one of the previous page") from None


def find(source: Source, name: str, scope: Scope | None, key: str | None) -> LimitOverride | None:
    """Return the override of one key. A queue has no such lookup, so this lists from a position shortly before it."""
    wanted = _order(LimitOverride(scope, key))
    after = _position_before(scope, key)
    while rows := source.limit_overrides(name, limit=1 if key is None else MAX_LIST, after=after):
        for row in rows:
            if _order(row) >= wanted:
                return row if _order(row) == wanted else None
        after = rows[-1]
    return None


def _order(row: LimitOverride) -> tuple[bytes, str]:
    return b"" if row.scope is None else row.scope.key, row.key or ""


def _position_before(scope: Scope | None, key: str | None) -> LimitOverride | None:
    if key is not None:
        stem = key[:-1]
        return LimitOverride(scope, stem if stem and stem.isprintable() else None)
    if scope is None or scope == Scope.SYSTEM:
        return None
    try:
        return LimitOverride(Scope((int.from_bytes(scope.key) - 1).to_bytes(len(scope.key))), None)
    except InvalidScope:  # only the system scope precedes it
        return None
