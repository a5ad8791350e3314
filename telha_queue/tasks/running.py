"""The running handler's job, and the scope that the jobs it enqueues inherit."""

from __future__ import annotations

from contextvars import ContextVar

from telha_queue.errors import InvalidArgument
from telha_queue.job import JobRecord
from telha_queue.scope import Scope

current_job: ContextVar[JobRecord | None] = ContextVar("telha_job", default=None)
"""The job whose handler is running in this thread or asyncio task."""

batch_scopes: ContextVar[frozenset[Scope]] = ContextVar("telha_batch_scopes", default=frozenset())
"""The scopes of the jobs in the running batch. A batch of several jobs has no `current_job`."""


def is_in_handler() -> bool:
    """Whether this thread or asyncio task runs a job or a batch."""
    return current_job.get() is not None or bool(batch_scopes.get())


def running_scope() -> Scope | None:
    """Return the scope of the running job or batch, or None outside a handler.

    Raises InvalidArgument if the batch has jobs of several scopes.
    """
    if (record := current_job.get()) is not None:
        return record.scope
    if not (scopes := batch_scopes.get()):
        return None
    if len(scopes) > 1:
        raise InvalidArgument(
            "this batch has jobs of several scopes, so the call needs its own; take job.scope from current_jobs(), "
            "as in task.options(scope=job.scope).enqueue(...)"
        )
    return next(iter(scopes))
