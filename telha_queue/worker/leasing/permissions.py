"""Finds out what a worker's token allows, with calls that change nothing."""

from __future__ import annotations

from collections.abc import Callable
from uuid import UUID

from telha_queue.config import SIGNAL_KIND
from telha_queue.errors import ConfigError, JobError, PermissionDenied
from telha_queue.facade.operations import Permission
from telha_queue.queue import Queue
from telha_queue.scope import Scope

_NEEDED = {
    "workflows": (Permission.READ, Permission.WRITE, Permission.ENQUEUE),
    "output": (Permission.READ, Permission.WRITE),
    "on_dead": (Permission.ENQUEUE,),
}
"""The permissions that each feature needs besides that to lease."""
_NO_JOB = UUID(int=0)
_NO_TENANT = Scope.named("telha.permission-check")
"""Only a token for all scopes can access it. A server would replace None with a token's only scope."""


def scope_for_token(queue: Queue, default: Scope | None) -> Scope | None:
    """Return None if the token may lease from all scopes, and otherwise `default`. Raises ConfigError without one."""
    if _denial(lambda: queue.ready_ticket(_NO_TENANT)) is None:
        return None
    if default is None:
        raise ConfigError(
            "the token cannot lease from all scopes, and the app has no default scope; "
            "give the worker a scope (--scope) in which the token has the permission lease"
        )
    return default


def may_enqueue(queue: Queue, scope: Scope | None) -> bool:
    """Return False if a server denies a worker of this scope the permission to enqueue, which stored schedules need."""
    return not queue._engine.capabilities.remote or _denial(_probes(queue, scope)[Permission.ENQUEUE]) is None


def require_feature(queue: Queue, scope: Scope | None, feature: str) -> None:
    """Raise ConfigError unless the token lets a worker of this scope use "workflows", "output" or "on_dead"."""
    if not queue._engine.capabilities.remote:
        return
    if denial := _denial(lambda: queue.ready_ticket(scope)):  # first, since the scope may be at fault
        raise ConfigError(str(denial))
    needed, probes = _NEEDED[feature], _probes(queue, scope)
    if missing := [permission for permission in needed if _denial(probes[permission])]:
        raise ConfigError(
            f"the token lacks {' and '.join(missing)}, but a worker with {feature} needs {', '.join(needed)} and "
            f"{Permission.LEASE}; create one that has all of them with telha token create"
        )


def _probes(queue: Queue, scope: Scope | None) -> dict[Permission, Callable[[], object]]:
    probed = Scope((scope or Scope.SYSTEM).key)  # without its name, which an enqueue would store
    return {
        Permission.READ: lambda: queue.get(probed, _NO_JOB),
        Permission.WRITE: lambda: queue.retry(probed, _NO_JOB),
        Permission.ENQUEUE: lambda: queue.enqueue(probed, SIGNAL_KIND, depends_on=[_NO_JOB]),
    }


def _denial(call: Callable[[], object]) -> PermissionDenied | None:
    try:
        call()
    except JobError as error:  # others mean that the job does not exist, or that the server is unavailable
        return error if isinstance(error, PermissionDenied) else None
    return None
