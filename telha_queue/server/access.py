"""Principals: authenticated callers, with their permissions and scopes."""

from __future__ import annotations

from typing import NamedTuple

from telha_queue.errors import InvalidArgument, PermissionDenied
from telha_queue.facade.operations import OPERATIONS, Permission
from telha_queue.scope import Scope

__all__ = ["NAME_SEPARATOR", "OWNER", "Permission", "Principal"]

NAME_SEPARATOR = "/"
"""Separates the token name from the rest of a worker id. Not allowed in token names."""


class Principal(NamedTuple):
    """An authenticated caller: a token holder or the queue's owner."""

    name: str
    """Recorded as the actor in event trails."""
    scopes: frozenset[Scope] | None
    """The accessible scopes, or None for all. Only None grants access to the system scope."""
    permissions: frozenset[Permission]

    def has_permission(self, permission: Permission) -> bool:
        """Return whether the principal has the permission, regardless of scope."""
        return permission in self.permissions or Permission.ADMIN in self.permissions

    @property
    def may_read(self) -> bool:
        """Whether replies may describe any job in the principal's scopes."""
        return self.has_permission(Permission.READ)

    def may(self, operation: str) -> bool:
        """Return whether the principal has the permissions declared for an operation, regardless of scope."""
        return self._missing_permission(operation) is None

    def require_operation(self, operation: str) -> None:
        """Raise PermissionDenied unless the principal has the permissions declared for an operation."""
        self.require(self._missing_permission(operation))

    def _missing_permission(self, operation: str) -> Permission | None:
        declared = OPERATIONS[operation]
        if declared.or_permission is not None and self.has_permission(declared.or_permission):
            return None
        for permission in (declared.permission, declared.and_permission):
            if permission is not None and not self.has_permission(permission):
                return permission
        return None

    def can_access(self, scope: Scope | None) -> bool:
        """Return whether the principal can access the scope. None means all scopes."""
        return self.scopes is None or scope in self.scopes

    def require(self, permission: Permission | None) -> None:
        """Raise PermissionDenied unless the principal has the permission. None requires nothing."""
        if permission is not None and not self.has_permission(permission):
            raise PermissionDenied(f'the token "{self.name}" lacks the permission {permission}')

    def require_scope(self, scope: Scope | None) -> None:
        """Raise PermissionDenied unless the principal can access the scope. None means all scopes."""
        if self.scopes is not None and scope not in self.scopes:
            target = "all scopes" if scope is None else f"scope {scope}"
            raise PermissionDenied(f'the token "{self.name}" does not grant access to {target}')

    def check(self, permission: Permission | None, scope: Scope | None) -> None:
        """Require both the permission and the scope. The error reveals nothing about the queue's contents."""
        self.require(permission)
        self.require_scope(scope)

    def scope_or_default(self, scope: Scope | None) -> Scope | None:
        """Default a missing scope to the principal's only scope, or to None (all) if it is unrestricted."""
        if scope is not None or self.scopes is None:
            return scope
        if len(self.scopes) != 1:
            raise InvalidArgument(f'specify a scope: the token "{self.name}" has access to {len(self.scopes)} scopes')
        return next(iter(self.scopes))

    def actor(self, requested: str | None) -> str:
        """Return the actor for the event trail: the principal's name. Only the owner may choose another, or ""."""
        return self.name if requested is None or self is not OWNER else requested

    def worker_id(self, requested: str) -> str:
        """Prefix a worker id with the token's name, so that one token cannot use another's leases."""
        prefix = f"{self.name}{NAME_SEPARATOR}"
        return requested if self is OWNER or not requested or requested.startswith(prefix) else prefix + requested


OWNER = Principal("owner", None, frozenset(Permission))
"""A caller that can open the server's Unix socket or read its terminal. Unrestricted, since it could read the files."""
