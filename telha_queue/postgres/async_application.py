"""Lends the transaction of an async caller to a thread that runs queue writes.

The caller may end that transaction meanwhile. On psycopg, the call holds the connection's lock from its first step, so
a commit or rollback waits for it. asyncpg has no lock, so each statement checks that the transaction is still the same.
"""

from __future__ import annotations

import asyncio
import sys
from collections.abc import Awaitable, Callable
from concurrent.futures import Future
from contextlib import closing, nullcontext, suppress
from functools import partial
from typing import Any, Generic, TypeVar
from weakref import WeakValueDictionary

import psycopg

from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.session import Session
from telha_queue.errors import InvalidArgument
from telha_queue.facade.caller_transaction import CallerTransaction
from telha_queue.postgres import application
from telha_queue.postgres.shared_lock import SharedLock

T = TypeVar("T")
_Cancel = Callable[[], Awaitable[None]]

_CANCEL_AFTER_SECS = 0.25
_LOCK_POLL_SECS = 0.001
_turns: WeakValueDictionary[int, asyncio.Lock] = WeakValueDictionary()
"""By the id of a session or an asyncpg connection in use. Neither allows concurrent calls."""


def is_async(source: object) -> bool:
    """Return whether `source` is an asynchronous connection or session."""
    is_sqlalchemy = application.is_async_session(source) or hasattr(source, "sync_connection")
    return is_sqlalchemy or isinstance(source, psycopg.AsyncConnection) or _is_asyncpg(source)


class Loan(Generic[T]):
    """One call in the caller's transaction. Even if cancelled, it ends only after its thread has left the connection.

    `open_database` and then `work` run through `in_thread`, which must not queue calls: those ahead may wait for this
    one's locks.
    """

    def __init__(
        self,
        caller: CallerTransaction,
        in_thread: Callable[[Callable[[], Any]], asyncio.Future[Any]],
        open_database: Callable[[], Database],
        work: Callable[[Session], T],
    ) -> None:
        self._caller = caller
        self._in_thread = in_thread
        self._open_database = open_database
        self._work = work

    async def of_async_connection(self) -> T:
        """Run the call on an asynchronous connection or session."""
        caller, source = self._caller, self._caller.source
        caller.begin()
        if application.is_async_session(source):
            async with _turn_on(source):
                caller.require_current()
                source = await source.connection()
        is_wrapped = hasattr(source, "sync_connection")
        connection = await source.run_sync(application.driver_connection) if is_wrapped else source
        if _is_asyncpg(connection):
            return await self._on_asyncpg(source, connection)
        if not isinstance(connection, psycopg.AsyncConnection):
            raise application.wrong_type(connection, "a psycopg 3 AsyncConnection or an asyncpg Connection")
        async with connection.lock:
            caller.require_current()
            return await self._run(partial(application.open_session, connection), connection.cancel_safe)

    async def of_blocking_connection(self) -> T:
        """Run the call on a blocking connection or session."""
        caller = self._caller

        def connect() -> psycopg.Connection[Any]:
            caller.require_current()
            return application.blocking_connection(caller.source)

        caller.begin()
        if not caller.is_connected():
            async with _turn_on(caller.source):
                await _finish(self._in_thread(connect), None)
        connection = connect()
        shared = SharedLock.of(connection)
        while not shared.try_join(self):  # another thread is running a statement
            await asyncio.sleep(_LOCK_POLL_SECS)
        try:
            caller.require_current()
            cancel = partial(self._in_thread, connection.cancel_safe)
            return await self._run(partial(application.open_session, connection), cancel, shared)
        finally:
            shared.leave(self)

    async def _on_asyncpg(self, source: Any, connection: Any) -> T:
        from telha_queue.postgres.asyncpg_session import AsyncpgSession

        with closing(AsyncpgSession(connection, self._caller)) as session:
            async with _turn_on(connection):  # one call's rollback to its savepoint could undo another's job
                self._caller.require_current()
                if source is not connection and not session.in_transaction():
                    await session.begin(source)
                if not session.in_transaction():
                    raise InvalidArgument(application.NO_TRANSACTION)
                return await self._run(session.for_database, session.cancel)

    async def _run(
        self, open_session: Callable[[Database], Session], cancel: _Cancel, shared: SharedLock | None = None
    ) -> T:
        start: Future[None] = Future()  # a call that is cancelled before this starts never touches the connection

        def run() -> T | None:
            try:
                database = self._open_database()
                with shared.turn if shared else nullcontext():
                    return self._work(open_session(database)) if start.set_running_or_notify_cancel() else None
            finally:
                if shared:  # in this thread, because a commit on the event loop may be waiting for it
                    shared.leave(self)

        result: T = await _finish(self._in_thread(run), cancel, start.cancel)
        return result


def _turn_on(source: object) -> asyncio.Lock:
    return _turns.setdefault(id(source), asyncio.Lock())


def _is_asyncpg(source: object) -> bool:
    return isinstance(source, getattr(sys.modules.get("asyncpg"), "Connection", ()))  # also true of a pool's proxy


async def _finish(call: asyncio.Future[T], cancel: _Cancel | None, withdraw: Callable[[], bool] = lambda: False) -> T:
    try:
        await asyncio.wait([call])
    except asyncio.CancelledError:
        if withdraw():
            call.cancel()
        else:
            await _stop(call, cancel)
        raise
    return call.result()


async def _stop(call: asyncio.Future[Any], cancel: _Cancel | None) -> None:
    """Wait until the thread has left the application's connection, cancelling its statement if that is blocked."""
    loop = asyncio.get_running_loop()
    while not call.done():
        # In a task of its own, because some frameworks cancel the caller again at every await.
        step = loop.create_task(_cancel_if_slow(call, cancel))
        while not step.done():
            with suppress(asyncio.CancelledError):
                await asyncio.wait([step])
    call.exception()  # marks it as retrieved


async def _cancel_if_slow(call: asyncio.Future[Any], cancel: _Cancel | None) -> None:
    await asyncio.wait([call], timeout=_CANCEL_AFTER_SECS)
    if cancel is not None and not call.done():
        with suppress(psycopg.Error):
            await cancel()
