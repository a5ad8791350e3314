"""The scope that the jobs which a handler enqueues inherit."""

from __future__ import annotations

from telha_queue.errors import InvalidArgument
from telha_queue.facade.running_jobs import RunningBatch, running
from telha_queue.scope import Scope


def is_in_handler() -> bool:
    """Whether this thread or asyncio task runs a job or a batch."""
    return running.get() is not None


def running_scope() -> Scope | None:
    """Return the scope of the running job or batch, or None outside a handler.

    Raises InvalidArgument if the batch has jobs of several scopes.
    """
    current = running.get()
    if type(current) is not RunningBatch:
        return None if current is None else current.record.scope
    if len(current.by_scope) > 1:
        raise InvalidArgument(
            "this batch has jobs of several scopes, so the call needs its own; take job.scope from current_jobs(), "
            "as in task.options(scope=job.scope).enqueue(...)"
        )
    return next(iter(current.by_scope))
