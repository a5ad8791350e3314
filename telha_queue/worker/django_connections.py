"""Treats Django's database connections around a job as Django does around a request.

This module needs Django, so the worker imports it only in a process that has set Django up.
"""

from __future__ import annotations

from collections.abc import AsyncIterator, Iterator
from contextlib import (
    AbstractAsyncContextManager,
    AbstractContextManager,
    AsyncExitStack,
    ExitStack,
    asynccontextmanager,
    contextmanager,
)

from asgiref.sync import ThreadSensitiveContext, sync_to_async
from django.db import connections

from telha_queue._internal.django_state import has_test_outbox
from telha_queue.tasks.job import Job
from telha_queue.worker.execution.event_loop import around_thread_calls


def manage_connections(job: Job) -> AbstractContextManager[None] | AbstractAsyncContextManager[None]:
    """Middleware for the tasks and workflows of an `App`, or of a `Worker`, that use Django's ORM.

    A worker applies it, outside all other middleware, if `django.setup()` has run by the time the worker starts. List
    it in `middleware` to choose another position, or to apply it in `App.testing`. There, an async job would otherwise
    leave a connection open, which keeps a test runner from dropping its database.

    Before and after each job, it closes the connections that are broken, older than CONN_MAX_AGE, or not in their
    configured autocommit mode. It also clears the query log that DEBUG keeps. It sends neither `request_started` nor
    `request_finished`. A connection that is already inside `atomic()`, as under Django's `TestCase`, is left alone.

    As under ASGI, an async job's ORM calls and `sync_to_async` calls run in a thread of that job's own, so their
    connections are not persistent. Each call of `asyncio.to_thread`, and each `def` step of an async workflow, counts
    as one request. Async batch tasks instead share the one thread of `sync_to_async`, and must not query in another.
    """
    limits = job._task.limits
    if not limits.is_async:
        return like_request()
    # The context variables that middleware sets do not reach a batch's handler.
    return _like_async_request(has_own_thread=limits.batch is None)


@contextmanager
def like_request(*, ends_thread: bool = False) -> Iterator[None]:
    """Do for this thread what Django's own receivers of `request_started` and `request_finished` do."""
    callers = [each for each in connections.all(initialized_only=True) if each.in_atomic_block]
    for connection in connections.all(initialized_only=True):
        if not connection.force_debug_cursor:  # otherwise `assertNumQueries` is reading the log
            connection.queries_log.clear()
        if connection not in callers:
            connection.close_if_unusable_or_obsolete()
    try:
        yield
    finally:
        for connection in connections.all(initialized_only=True):
            if connection in callers or connection.connection is None:
                continue
            if ends_thread or has_test_outbox():  # a connection would keep a test runner from dropping its database
                connection.close()
            else:
                connection.close_if_unusable_or_obsolete()


@asynccontextmanager
async def _like_async_request(*, has_own_thread: bool) -> AsyncIterator[None]:
    async with AsyncExitStack() as stack:
        if has_own_thread:
            await stack.enter_async_context(ThreadSensitiveContext())
            stack.callback(around_thread_calls.reset, around_thread_calls.set(like_request))
        in_thread = ExitStack()
        stack.push_async_callback(sync_to_async(in_thread.close))
        await sync_to_async(in_thread.enter_context)(like_request(ends_thread=has_own_thread))
        yield
