"""Finds out what a worker's token allows, with calls that change nothing."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from uuid import UUID

from telha_queue.config import SIGNAL_KIND
from telha_queue.errors import ConfigError, JobError, PermissionDenied
from telha_queue.queue import Queue
from telha_queue.scope import Scope

_NO_JOB = UUID(int=0)


def is_limited_to_scopes(queue: Queue) -> bool:
    """Return whether the server refuses to lease from all scopes at once."""
    return _is_denied(lambda: queue.ready_ticket(None))


def require_workflow_permissions(queue: Queue, scope: Scope | None) -> None:
    """Raise ConfigError unless the token may store steps and enqueue children. `Worker.start` checks leasing."""
    if _is_denied(lambda: queue.ready_ticket(scope)):
        return  # the scope may be at fault, which would make every probe fail
    scope = scope or Scope.SYSTEM
    probes: dict[str, Callable[[], object]] = {
        "read": lambda: queue.get(scope, _NO_JOB),
        "write": lambda: queue.retry(scope, _NO_JOB),
        "enqueue": lambda: queue.enqueue(Scope(scope.key), SIGNAL_KIND, depends_on=[_NO_JOB]),
    }
    if missing := [permission for permission, probe in probes.items() if _is_denied(probe)]:
        raise ConfigError(
            f"the token lacks {' and '.join(missing)}, but a worker with workflows needs read, write, enqueue and "
            "lease; create one that has all four with telha token create"
        )


def _is_denied(call: Callable[[], object]) -> bool:
    with suppress(JobError):  # the job does not exist, or the server is unavailable, which the worker handles
        try:
            call()
        except PermissionDenied:
            return True
    return False
