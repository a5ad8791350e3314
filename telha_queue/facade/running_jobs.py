"""The jobs that an `App` runs here, whose handlers must not enqueue into a scope that has been erased.

Making each enqueue depend on the lease would cost a write. Instead, an enqueue makes one read if the worker has found
the lease lost, which takes it about a second. `Queue.erase` waits longer than that, and removes what has arrived.
"""

from __future__ import annotations

from contextvars import ContextVar
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from telha_queue.scope import Scope

running: ContextVar[Any] = ContextVar("telha_app_job")
"""A `Job`, or the list of a batch. Never reset, because the worker runs each handler in a context of its own."""


def lost_jobs() -> list[Any]:
    """Return the running jobs whose leases are known to have ended. Makes no read."""
    jobs = running.get(None)
    if isinstance(jobs, list):
        return [job for job in jobs if job._lost]
    return [jobs] if jobs is not None and jobs._lost else []


def require_not_erased(scope: Scope) -> None:
    """Raise JobNotFound if the caller is the handler of a job in this scope that has been deleted."""
    if running.get(None) is not None:
        for job in lost_jobs():
            if job.scope == scope:
                job._require_stored()


def check_enqueue(queue: object, scope: Scope, jobs: object) -> None:
    """Check the jobs that a handler enqueues."""
    require_not_erased(scope)
