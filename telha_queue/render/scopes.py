"""Render a scope as text or JSON, using its name where one is stored."""

from __future__ import annotations

from typing import TYPE_CHECKING

from telha_queue.errors import PermissionDenied
from telha_queue.scope import Scope
from telha_queue.scope import key_form as key_form
from telha_queue.scope import label as label

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from telha_queue.queue import Queue


class ScopeNames:
    """The scopes that have jobs, used to resolve a scope's name from its key."""

    def __init__(self, scopes: Iterable[Scope]) -> None:
        self._scopes = {scope: scope for scope in scopes}  # scopes compare by key; the values carry the names

    @classmethod
    def of(cls, queue: Queue) -> ScopeNames:
        """Read the scopes of an open queue. The result is empty without read permission."""
        try:
            return cls(queue.scopes())
        except PermissionDenied:
            return cls([])

    def __getitem__(self, scope: Scope) -> Scope:
        """Return the same scope, with its name if known."""
        return self._scopes.get(scope, scope)

    def __iter__(self) -> Iterator[Scope]:
        return iter(self._scopes)

    def __contains__(self, scope: Scope) -> bool:
        """Return whether the scope has jobs."""
        return scope in self._scopes


def fields(scope: Scope) -> list[tuple[str, str]]:
    """Return the scope's rows for `telha jobs show`. Tenant and space are separate, to fit in 80 columns."""
    if scope.space_id.int:
        return [("tenant", str(scope.tenant_id)), ("space", str(scope.space_id))]
    name = label(scope)
    return [("scope", name)] if name == key_form(scope) else [("scope", name), ("tenant", key_form(scope))]


def as_json(scope: Scope | None) -> dict[str, str | None]:
    """Return the scope fields included in JSON objects. Both are null for None, which stands for all scopes."""
    if scope is None:
        return {"scope": None, "scope_name": None}
    return {"scope": key_form(scope), "scope_name": scope.name}
