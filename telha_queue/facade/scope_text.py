"""Convert between a scope and the text that people read and type."""

from __future__ import annotations

import re
from uuid import UUID

from telha_queue.errors import InvalidScope, short_repr
from telha_queue.scope import Scope

UUID_TEXT = re.compile(r"[0-9a-f]{8}-?([0-9a-f]{4}-?){3}[0-9a-f]{12}", re.IGNORECASE)
_LIKE_A_UUID = re.compile(r"[0-9a-f]{6,}(-[0-9a-f]*){3,}|[0-9a-f]{24,}", re.IGNORECASE)


def scope_of(text: str) -> Scope:
    """Parse `system`, a tenant UUID, `tenant/space` or a scope name. Raises InvalidScope."""
    if text == "system":
        return Scope.SYSTEM
    parts = text.split("/")
    if len(parts) <= 2 and all(UUID_TEXT.fullmatch(part) for part in parts):
        return Scope.tenant(*map(UUID, parts))
    if any(UUID_TEXT.fullmatch(part) or _LIKE_A_UUID.fullmatch(part) for part in parts):
        # Treating a mistyped UUID as a name would silently select a different scope.
        raise InvalidScope(
            f"scope {short_repr(text)} looks like a UUID but is malformed; use system, UUID, UUID/UUID or a name"
        )
    return Scope.named(text)


def key_form(scope: Scope) -> str:
    """Return `system`, the tenant UUID or `tenant/space`, ignoring any name."""
    return str(Scope(scope.key))


def label(scope: Scope) -> str:
    """Return a string that parses back to the same scope: its name if that does, otherwise its key form."""
    try:
        return str(scope if scope_of(str(scope)) == scope else Scope(scope.key))
    except InvalidScope:  # a name that looks like a UUID
        return key_form(scope)
