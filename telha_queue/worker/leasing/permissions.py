"""Finds out what a worker's token and queue allow, with calls that change nothing."""

from __future__ import annotations

from collections.abc import Callable
from uuid import UUID

from telha_queue.config import SIGNAL_KIND
from telha_queue.errors import ConfigError, JobError, PermissionDenied, UnsupportedByEngine
from telha_queue.facade.operations import Permission
from telha_queue.job import Lease
from telha_queue.queue import Queue
from telha_queue.scope import Scope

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
    """Raise ConfigError unless a worker of this scope can use "workflows" or "output"."""
    if queue._engine.capabilities.remote:
        _require_permissions(queue, scope, feature)
    _require_support(queue, scope, feature)


def _require_permissions(queue: Queue, scope: Scope | None, feature: str) -> None:
    """Raise ConfigError unless the token may lease jobs and store rows, and for "workflows" enqueue children."""
    if denial := _denial(lambda: queue.ready_ticket(scope)):  # first, since the scope may be at fault
        raise ConfigError(str(denial))
    probes = _probes(queue, scope)
    if feature != "workflows":
        del probes[Permission.ENQUEUE]
    if missing := [permission for permission, probe in probes.items() if _denial(probe)]:
        raise ConfigError(
            f"the token lacks {' and '.join(missing)}, but a worker with {feature} needs {', '.join(probes)} and "
            f"{Permission.LEASE}; create one that has all of them with telha token create"
        )


def _require_support(queue: Queue, scope: Scope | None, feature: str) -> None:
    """Raise ConfigError if the server or the queue's owner cannot store rows under a lease, before a job runs."""
    try:
        with queue.transaction() as tx:
            tx.extend(Lease(Scope((scope or Scope.SYSTEM).key), _NO_JOB, "probe", 1))
    except JobError as error:  # normally because the job does not exist
        if isinstance(error, UnsupportedByEngine):
            raise ConfigError(f"this queue does not support {feature}: {error}") from None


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
