"""The names from which scope keys were derived."""

from __future__ import annotations

import math
import time
from functools import cached_property
from uuid import UUID

from telha_queue.engines.interface import ScopeNames
from telha_queue.engines.postgres.base import EngineBase
from telha_queue.errors import JobError
from telha_queue.scope import Scope, scope_as_stored, warn_if_lookalike

_MAX_CACHED_SCOPES = 16_384
_UNNAMED_SECS = 1.0
"""How long the absence of a name is cached. Another process may store one at any time."""

_STORE = "INSERT INTO {schema}.scope VALUES ($1, $2) ON CONFLICT (scope) DO UPDATE SET name = excluded.name"
_SCOPES = """
    SELECT DISTINCT scope, name FROM {schema}.list_scopes_v1() used(scope) LEFT JOIN {schema}.scope USING (scope)
    ORDER BY scope"""


class Scopes(EngineBase):
    """The scope operations of `Engine`."""

    def set_scope_name(self, scope: bytes, name: str) -> None:
        if self._read_scope(scope).name != name:
            warn_if_lookalike(name, self._read_scope)
            self.database.write(_STORE, (scope, name.encode()))
        self._cache_scope(scope_as_stored(scope, name))

    def scope_of(self, scope: bytes) -> Scope:
        cached = self._scope_cache.get(scope)
        if cached is not None and time.monotonic() < cached[1]:
            return cached[0]
        try:
            return self._cache_scope(self._read_scope(scope) if _may_have_name(scope) else Scope(scope))
        except JobError:  # for example, the queue is closed; the key alone still identifies the scope
            return Scope(scope)

    def scopes(self) -> ScopeNames:
        return [(scope, name and name.decode(errors="replace")) for scope, name in self.database.read(_SCOPES)]

    @cached_property
    def _scope_cache(self) -> dict[bytes, tuple[Scope, float]]:
        """Scopes by key, each with the monotonic time at which the entry expires."""
        return {}

    def _cache_scope(self, scope: Scope) -> Scope:
        if len(self._scope_cache) >= _MAX_CACHED_SCOPES:
            self._scope_cache.clear()
        may_change = scope.name is None and _may_have_name(scope.key)
        self._scope_cache[scope.key] = scope, time.monotonic() + _UNNAMED_SECS if may_change else math.inf
        return scope

    def _read_scope(self, scope: bytes) -> Scope:
        rows = self.database.read("SELECT name FROM {schema}.scope WHERE scope = $1", (scope,))
        return scope_as_stored(scope, rows[0][0].decode(errors="replace") if rows else None)


def _may_have_name(scope: bytes) -> bool:
    """Whether the key has the form of a named scope's: a UUIDv5, then zeros."""
    return not any(scope[16:]) and UUID(bytes=scope[:16]).version == 5
