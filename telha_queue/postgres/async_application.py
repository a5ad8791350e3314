"""Lends the application's asynchronous transaction, on psycopg or asyncpg, to a thread that runs queue writes."""

from __future__ import annotations

import asyncio
import sys
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Any, TypeVar
from weakref import WeakValueDictionary

import psycopg

from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.failures import translate
from telha_queue.engines.postgres.session import Session
from telha_queue.errors import InvalidArgument
from telha_queue.postgres import application

T = TypeVar("T")
_Cancel = Callable[[], Awaitable[None]]

_CANCEL_AFTER_SECS = 0.25
_asyncpg_locks: WeakValueDictionary[int, asyncio.Lock] = WeakValueDictionary()
"""By the id of a connection in use. If calls interleaved, one's rollback to its savepoint could undo another's job."""


def is_async(source: object) -> bool:
    """Return whether `source` is an asynchronous connection or session."""
    is_sqlalchemy = application.is_async_session(source) or hasattr(source, "sync_connection")
    return is_sqlalchemy or isinstance(source, psycopg.AsyncConnection) or _is_asyncpg(source)


async def lend(database: Database, source: Any, start: Callable[[Session], Awaitable[T]]) -> T:
    """Await `start`, which uses the current transaction of `source` in another thread.

    Even if cancelled, this returns only after the thread has left the connection.
    """
    if application.is_async_session(source):
        source = await source.connection()
    connection = await source.run_sync(application.driver_connection) if hasattr(source, "sync_connection") else source
    if _is_asyncpg(connection):
        from telha_queue.postgres.asyncpg_session import AsyncpgSession

        session = AsyncpgSession(connection, database.address)
        async with _asyncpg_locks.setdefault(id(connection), asyncio.Lock()):
            if source is not connection and not session.in_transaction():
                await source.exec_driver_sql(application.START_TRANSACTION)
            if not session.in_transaction():
                raise InvalidArgument(application.NO_TRANSACTION)
            return await _finish(start(session), session.cancel)
    if not isinstance(connection, psycopg.AsyncConnection):
        raise application.wrong_type(connection, "a psycopg 3 AsyncConnection or an asyncpg Connection")
    if application.needs_begin(connection):
        try:
            await connection.execute(application.START_TRANSACTION, prepare=False)
        except psycopg.Error as error:
            raise translate(error, database.name) from None
    async with connection.lock:
        return await _finish(start(Session(connection.pgconn, database.address)), connection.cancel_safe)


def _is_asyncpg(source: object) -> bool:
    return isinstance(source, getattr(sys.modules.get("asyncpg"), "Connection", ()))  # also true of a pool's proxy


async def _finish(started: Awaitable[T], cancel: _Cancel) -> T:
    call = asyncio.ensure_future(started)
    try:
        await asyncio.wait([call])
    except asyncio.CancelledError:
        await _stop(call, cancel)
        raise
    return call.result()


async def _stop(call: asyncio.Future[Any], cancel: _Cancel) -> None:
    """Wait until the thread has left the application's connection, cancelling its statement if that is blocked."""
    loop = asyncio.get_running_loop()
    while not call.done():
        # In a task of its own, because some frameworks cancel the caller again at every await.
        step = loop.create_task(_cancel_if_slow(call, cancel))
        while not step.done():
            with suppress(asyncio.CancelledError):
                await asyncio.wait([step])
    call.exception()  # marks it as retrieved


async def _cancel_if_slow(call: asyncio.Future[Any], cancel: _Cancel) -> None:
    await asyncio.wait([call], timeout=_CANCEL_AFTER_SECS)
    if not call.done():
        with suppress(psycopg.Error):
            await cancel()
