"""Lookup and validation of stored scope names.

A name is valid if it hashes to its scope's key. This check is in Python because the compiled core has no SHA-1.
"""

from __future__ import annotations

from telha_queue._internal._rocks import Store
from telha_queue.errors import InvalidScope, JobError
from telha_queue.scope import SCOPE_BYTES, Scope, scope_as_stored

PREFIX = b"scope:"
_MAX_CACHED_SCOPES = 1024
"""Each entry takes about 500 bytes. When the cache is full it is cleared, and refills on demand."""


class ScopeCache:
    """A thread-safe cache from scope key to named `Scope`."""

    def __init__(self) -> None:
        self._scopes: dict[bytes, Scope] = {}

    def get(self, key: bytes, store: Store) -> Scope:
        """Return the scope for a key. It has no name if none is stored or the store cannot be read."""
        scope = self._scopes.get(key)
        if scope is None:
            try:
                stored = scope_as_stored(key, _stored_name(key, store))
            except JobError:  # for example, the store is closed; the key alone still identifies the scope
                return Scope(key)
            self._clear_if_full()
            scope = self._scopes.setdefault(key, stored)  # another thread may have added the name meanwhile
        return scope

    def put(self, key: bytes, name: str) -> None:
        """Cache a name that was just stored."""
        self._clear_if_full()
        self._scopes[key] = scope_as_stored(key, name)

    def delete(self, key: bytes, store: Store) -> None:
        """Delete a name from the store and the cache."""
        if (name := _stored_name(key, store)) is not None:
            store.delete_meta_row(PREFIX + key, name.encode())
        self._scopes.pop(key, None)

    def _clear_if_full(self) -> None:
        if len(self._scopes) >= _MAX_CACHED_SCOPES:
            self._scopes.clear()


def _stored_name(scope: bytes, store: Store) -> str | None:
    before = (int.from_bytes(scope) - 1).to_bytes(SCOPE_BYTES) if any(scope) else b""
    for key, name in store.list_meta_rows(PREFIX, PREFIX + before, 1):
        if key == PREFIX + scope:
            return name.decode(errors="replace")  # a corrupt name is rejected later
    return None


def is_valid_name(key: bytes, name: bytes) -> bool:
    """Return whether the name in a row hashes to the scope in its key."""
    try:
        return Scope.named(name.decode()).key == key.removeprefix(PREFIX)
    except (UnicodeDecodeError, InvalidScope):
        return False
